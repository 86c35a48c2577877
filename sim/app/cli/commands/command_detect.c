/* command_detect.c - raftsim detect: measures how soon each mutant is detected. */
#include <stdlib.h>

#include "app/output/detect_table.h"
#include "app/output/results.h"
#include "base/os/interrupt.h"
#include "base/os/terminal/output.h"
#include "base/os/terminal/progress_line.h"
#include "commands.h"
#include "search/judge/other_verdicts.h"
#include "search/triage/shrink_progress.h"

/* ---- the rows ---- */

/* The model checker needs the checkpoints of node.h. Returns false after an error message. */
static bool add_rows(const struct options *o, const struct mutant *mutant,
                     struct detect_experiment *rows, uint32_t *count) {
    for (uint32_t method = 0; method < METHOD_COUNT; method++) {
        if (!(o->methods >> method & 1)) continue;
        if (method == METHOD_EXPLORE && mutant->stepped_name == nullptr) continue;
        bool prefers_hosted = method != METHOD_EXPLORE && !o->is_node_h;
        bool is_hosted =
            mutant->stepped_name == nullptr || (prefers_hosted && mutant->hosted_name != nullptr);
        struct node_problem problem;
        const struct node_impl *impl =
            mutant_open(is_hosted ? mutant->hosted_name : mutant->stepped_name, &problem);
        if (impl == nullptr) return output_fail("%s", problem.text);
        struct detect_experiment *row = &rows[(*count)++];
        *row = (struct detect_experiment){.mutant = mutant,
                                          .is_hosted = is_hosted,
                                          .method = method,
                                          .campaign = o->common.campaign};
        campaign_set_node(&row->campaign, impl);
        if (method < PROFILE_COUNT) row->campaign.request.profile = (enum profile)method;
    }
    return true;
}

/* Without names, all mutants take part, and the correct node, in which no check may fire. */
static bool make_rows(const struct options *o, struct detect_experiment *rows, uint32_t *count) {
    for (size_t i = 0; i <= mutant_count; i++)
        if ((!o->has_mutants || o->mutants[i]) && !add_rows(o, &mutant_table[i], rows, count))
            return false;
    return true;
}

/* ---- progress ---- */

struct watch {
    bool is_quiet;
    struct progress_line line;
};

static void show_detect_progress(void *context, uint32_t done, uint32_t trials) {
    struct watch *w = context;
    if (w->is_quiet || !progress_line_is_due(&w->line)) return;
    progress_line_show(&w->line, "%u of %u trials", done, trials);
}

/* ---- shrinking ---- */

/* The statements that are left of the run in which the bug was seen; 0: it could not be shrunk. */
static uint32_t shrink_run(const struct campaign *c, const struct detect_sample *s) {
    struct shrink_result reduced;
    struct shrink_input run = {.impl = c->impl,
                               .reference = &node_raft,
                               .enabled = c->enabled,
                               .budget = SHRINK_BUDGET,
                               .workers = c->workers};
    campaign_draw(c, s->seed, nullptr, &run.config, &run.choices);
    bool is_shrunk = shrink_and_save(&run, nullptr, &reduced) && reduced.text != nullptr;
    uint32_t statements = is_shrunk ? (uint32_t)reduced.state->length : 0;
    if (reduced.is_cut_short && !reduced.is_interrupted)
        fprintf(stderr,
                "raftsim: %s, seed %llu: shrinking used up its budget, so its number of "
                "statements is an upper bound\n",
                c->impl->name, (unsigned long long)s->seed);
    shrink_result_free(&reduced);
    return statements;
}

static void shrink_samples(const struct detection *d) {
    for (uint32_t row = 0; row < d->row_count; row++) {
        if (d->rows[row].method >= PROFILE_COUNT) continue; /* Its runs have no seeds. */
        for (uint32_t trial = 0; trial < d->shrunk_trials && trial < d->trials; trial++) {
            struct detect_sample *s = detect_sample_at(d, row, trial, ORACLE_ANY);
            if (s->is_detected && !interrupt_signal)
                s->statements = shrink_run(&d->rows[row].campaign, s);
        }
    }
}

/* ---- the command ---- */

static enum exit_code run_benchmark(const struct options *o, struct detection *d) {
    if (d->row_count == 0) {
        fprintf(stderr, "raftsim: --method explore needs node.h, but these mutants need host.h\n");
        return EXIT_USAGE;
    }
    for (const struct detect_experiment *row = d->rows; row < d->rows + d->row_count; row++) {
        const struct profile_request request = campaign_request(&row->campaign);
        const char *need = profile_unmet_need(&request, request.profile).text;
        if (need == nullptr) continue;
        fprintf(stderr, "raftsim: --method %s needs %s\n", profile_table[request.profile].name,
                need);
        return EXIT_USAGE;
    }
    struct watch watch = {.is_quiet = o->common.is_quiet};
    d->progress = show_detect_progress;
    d->context = &watch;
    interrupt_catch();
    progress_line_begin(&watch.line);
    const char *problem = detect_run(d);
    if (problem == nullptr) shrink_samples(d);
    progress_line_clear(&watch.line);
    if (problem != nullptr) {
        fprintf(stderr, "raftsim: %s\n", problem);
        return EXIT_INTERNAL;
    }
    detect_table_print(d, o->printing.format);
    struct verdict v = {0};
    verdict_add_detection(&v, d);
    return results_end_without_counts(&v);
}

enum exit_code command_detect(const struct options *o) {
    if ((o->methods >> METHOD_FUZZ & 1) && !fuzzer_is_built()) {
        fprintf(stderr, "raftsim: --method fuzz needs libFuzzer: " FUZZER_INSTALL_ADVICE "\n");
        return EXIT_USAGE;
    }
    size_t rows_max = (mutant_count + 1) * METHOD_COUNT;
    struct detect_experiment *rows = calloc(rows_max, sizeof *rows);
    struct detect_sample *samples = calloc(rows_max * o->trials * ORACLE_COUNT, sizeof *samples);
    struct detection d = {.rows = rows,
                          .trials = o->trials,
                          .workers = o->common.campaign.workers,
                          .has_client = o->has_client,
                          .shrunk_trials = o->shrunk_trials,
                          .samples = samples};
    enum exit_code code = EXIT_INTERNAL;
    if (rows != nullptr && samples != nullptr) {
        code = make_rows(o, rows, &d.row_count) ? run_benchmark(o, &d) : EXIT_USAGE;
    } else {
        fprintf(stderr, "raftsim: cannot allocate the results: out of memory\n");
    }
    free(samples);
    free(rows);
    return code;
}
