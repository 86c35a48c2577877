/* shard_merge.c - emits one group for each signature, and applies the rules of a campaign to the totals. */
#include "shard_merge.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "conclusion.h"
#include "search/compare/differential_merge.h"
#include "search/triage/finding.h"
#include "search/triage/known_policy.h"
#include "search/triage/printer.h"
#include "search/triage/repro_command.h"

bool shard_merge_stem(const char *out_dir, const char *name, char path[PATH_MAX],
                      struct store_error *error) {
    struct text t = text_begin(path, PATH_MAX);
    text_add(&t, "%s/merged%s%s", out_dir, name[0] != 0 ? "-" : "", name);
    if (!t.is_cut && store_make_directories(path)) return true;
    snprintf(error->text, sizeof error->text, "cannot create %.200s: %s", out_dir,
             strerror(t.is_cut ? ENAMETOOLONG : errno));
    return false;
}

void merged_finding_relate(const struct merge *m, const struct merged_finding *f,
                           struct finding_known *out) {
    finding_relate(m->input->known, f->signature, &f->outcome.result.circumstances, out);
    if (f->known_line != nullptr) snprintf(out->line, sizeof out->line, "%s", f->known_line);
}

/* Stored shards may give one signature several words, and then the worst counts. */
static enum outcome_kind worst_kind(const struct merged_group *g) {
    const struct listed_finding *worst = g->findings;
    for (const struct listed_finding *f = g->findings; f < g->findings + g->count; f++)
        if (worst->kind != OUTCOME_VIOLATED &&
            (f->kind == OUTCOME_VIOLATED || f->kind == OUTCOME_STALLED))
            worst = f;
    return worst->kind;
}

static void add_merged_row(struct finding_table *groups, const struct merged_group *g) {
    const struct merged_finding *example = g->example;
    for (const struct listed_finding *f = g->findings; f < g->findings + g->count; f++)
        (f->found_after != nullptr ? finding_table_add_later
                                   : finding_table_add)(groups, f->signature, f->seed);
    struct finding_row *row = finding_table_find(groups, example->signature);
    row->kind = worst_kind(g);
    finding_set(&row->message, example->text);
    finding_set(&row->again, example->again);
    finding_set(&row->report, example->report);
    finding_set(&row->scenario, example->scenario);
}

static void report_groups(const struct common_options *o, struct merge *m,
                          struct finding_table *groups) {
    for (size_t i = 0, count; i < m->finding_count; i += count) {
        const struct listed_finding *shortest;
        struct merged_finding example;
        struct store_error error;
        char path[PATH_MAX];
        count = merge_group(m, i, &shortest);
        merged_finding_load(&example, shortest);
        struct merged_group group = {m, m->findings + i, count, &example, nullptr};
        const bool has_scenario = example.scenario != nullptr && !shortest->is_listed;
        if (has_scenario && shard_merge_stem(o->out_dir, shortest->stem, path, &error) &&
            store_scenario(path, example.scenario, &error))
            group.scenario = path;
        else if (has_scenario)
            verdict_add(&m->verdict, EXIT_INTERNAL, "output", "--out: %s", error.text);
        if (!shortest->is_listed) o->printer->merged(&group);
        add_merged_row(groups, &group);
        merged_finding_free(&example);
    }
    finding_table_sort(groups);
}

struct merge_advice {
    const struct common_options *options;
    const struct merge *merge;
};

/* A merge loads no node, so it cannot shrink. */
static void advise(void *context, const struct known_entry *entry, struct text *out) {
    const struct merge_advice *a = context;
    known_policy_advise(a->options->program, &a->merge->campaign, entry, out);
}

enum exit_code shard_merge_run(const struct common_options *o, char **files, size_t file_count,
                               bool (*read_options)(char *words, struct campaign *c)) {
    struct merge m;
    struct known_list known;
    if (!known_policy_load(o, &known)) return EXIT_USAGE;
    const struct merge_input input = {.files = files,
                                      .known = &known,
                                      .file_count = file_count,
                                      .read_options = read_options,
                                      .warn = output_remark};
    bool is_merged = merge_read(&m, &input);
    struct differential counts = {0};
    if (is_merged && merge_has_base(&m)) is_merged = differential_merge(&counts, &m);
    const bool has_totals = is_merged && m.shard_count > 0;
    if (has_totals)
        known_policy_apply_rates(o, &m.campaign, &m.result, &m.verdict, advise,
                                 &(struct merge_advice){o, &m});
    struct finding_table groups = {0};
    if (is_merged) report_groups(o, &m, &groups);
    const struct summary summary = {.kind = SUMMARY_MERGE,
                                    .campaign = &m.campaign,
                                    .groups = &groups,
                                    .is_empty = !has_totals,
                                    .result = &m.result,
                                    .differential =
                                        has_totals && merge_has_base(&m) ? &counts : nullptr,
                                    .build = m.build,
                                    .options = has_totals ? repro_options(&m.campaign) : nullptr,
                                    .seconds = m.seconds,
                                    .merge = is_merged ? &m : nullptr};
    if (has_totals) conclusion_draw(o, &summary, &m.verdict);
    else verdict_conclude(&m.verdict, o->warnings_are_errors);
    o->printer->summary(&summary, &m.verdict);
    const enum exit_code code = m.verdict.code;
    known_free(&known);
    differential_free(&counts);
    finding_table_free(&groups);
    merge_free(&m);
    return code;
}
