/* summary_output.c - prints the end of a campaign: groups of findings, totals, notices and verdict. */
#include "summary_output.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "app/output/differential_output.h"
#include "app/output/finding_advice.h"
#include "app/output/format.h"
#include "base/common/json_writer.h"
#include "base/common/setting.h"
#include "base/common/text.h"
#include "base/os/terminal/line_wrap.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "search/judge/fuzz_campaign.h"

/* The signature comes last, so that a long one does not push the numbers off the screen. */
static void summary_print_groups(const struct finding_table *t) {
    if (t->count == 0) return;
    int width = (int)strlen("verdict");
    for (const struct finding_row *row = t->rows; row < t->rows + t->count; row++)
        if ((int)strlen(outcome_kind_name(row->kind)) > width)
            width = (int)strlen(outcome_kind_name(row->kind));
    printf("\n%8s  first seed  %-*s  finding\n", "seeds", width, "verdict");
    for (const struct finding_row *row = t->rows; row < t->rows + t->count; row++) {
        if (row->findings > 0) printf("%8" PRIu64, row->findings);
        else printf("%8s", "search");
        printf("  %10" PRIu64 "  %-*s", row->first_seed, width, outcome_kind_name(row->kind));
        output_unbroken(stdout, "  ", row->signature);
    }
}

/* ---- the totals ---- */

void summary_print_coverage(FILE *out, const struct campaign_result *result) {
    const struct tally *t = &result->tally;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) {
        if (t->counts[i] == 0 && (i >= COVERAGE_WANTED_COUNT || result->scope.is_point_off[i]))
            continue;
        fprintf(out, "  %-36s", coverage_point_label((enum coverage_point)i));
        if (t->counts[i] == 0) fprintf(out, "%14s\n", "never");
        else fprintf(out, "%14" PRIu64 "\n", t->counts[i]);
    }
    for (const struct result_count *r = t->results.items; r < t->results.items + t->results.count;
         r++) {
        fprintf(out, "  %-36s%14" PRIu64, r->name, r->successes);
        if (r->failures > 0) fprintf(out, "; %" PRIu64 " failed", r->failures);
        if (r->errors[0].count > 0) fprintf(out, ", most often with: %s", r->errors[0].text);
        fputc('\n', out);
    }
}

static void print_kinds(FILE *out, const struct tally *t) {
    fprintf(out, "\n%-17s %9s %9s %9s  %s\n", "kinds of run", "seeds", "findings", "reached",
            "aim");
    for (int i = 0; i < PROFILE_COUNT; i++) {
        const struct profile_row *row = &profile_table[i];
        const struct kind_counts *k = &t->kinds[i];
        if (k->runs == 0) continue;
        fprintf(out, "  %-15s %9" PRIu64 " %9" PRIu64 " %9" PRIu64, row->name, k->runs, k->findings,
                k->reached);
        for (uint32_t p = 0, shown = 0; p < row->aim_count; p++)
            if (k->aim >> p & 1)
                fprintf(out, "%s %s", shown++ == 0 ? " " : ",", coverage_point_label(row->aim[p]));
        fputc('\n', out);
    }
}

static void print_cases(FILE *out, const struct case_counts *counts) {
    fprintf(out, "\ncases that the rules have judged\n");
    for (int i = 0; i < CASE_COUNT; i++)
        if (counts->of[i] > 0)
            fprintf(out, "%14" PRIu64 "  %s\n", counts->of[i], case_table[i].meaning);
}

static void print_exemption_counts(FILE *out, const struct exemption_counts *counts) {
    fprintf(out, "\nexemptions that were used\n");
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++)
        if (exemption_uses(counts, i) > 0)
            fprintf(out, "  %-36s%14" PRIu64 "\n", exemption_table[i].name,
                    exemption_uses(counts, i));
}

/* For a sequence that never completed, the table shows the first step that was not reached. */
static void print_sequences(FILE *out, const struct tally *t) {
    fprintf(out, "\nsequences\n");
    for (int i = 0; i < SEQUENCE_COUNT; i++) {
        const struct sequence *s = &sequence_table[i];
        fprintf(out, "  %-42s", s->name);
        if (t->completions[i] > 0) fprintf(out, "%8" PRIu64 "\n", t->completions[i]);
        else
            fprintf(out, "  %u of %u; never: %s\n", (unsigned)t->most[i], sequence_length(s),
                    s->conditions[t->most[i]].text);
    }
}

void summary_print_known(FILE *out, const struct known_list *list) {
    if (list == nullptr) return;
    for (size_t i = 0; i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (e->count == 0) continue;
        fprintf(out, "known: %" PRIu64 " x ", e->count);
        output_printable(out, e->name);
        output_line(out, ": ", e->reason);
    }
}

static void print_range(FILE *out, uint64_t first, uint64_t last) {
    if (first != last) fprintf(out, "%" PRIu64 "..", first);
    fprintf(out, "%" PRIu64, last);
}

static void print_time_use(FILE *out, const struct time_use *use) {
    static const char *const names[] = {[TIME_RUNS] = "runs",
                                        [TIME_PROBES] = "their probes",
                                        [TIME_STALLS] = "stalls",
                                        [TIME_REPETITIONS] = "repetitions",
                                        [TIME_SHRINKING] = "shrinking and reports"};
    double total = 0;
    for (int i = 0; i < TIME_PURPOSE_COUNT; i++) total += use->seconds[i];
    if (total <= 0) return;
    fprintf(out, "time of all workers: %.1f s", total);
    for (int i = 0; i < TIME_PURPOSE_COUNT; i++)
        fprintf(out, "%s %.0f %% %s", i == 0 ? ";" : ",", 100 * use->seconds[i] / total, names[i]);
    fputc('\n', out);
}

/* Nodes below level 1 show no elections, so a count of 0 is left out, except that of the writes. */
void summary_print_achieved(FILE *out, const struct tally *t) {
    static const struct {
        enum coverage_point point;
        const char *one, *many;
    } items[] = {{COVERAGE_ACKNOWLEDGED, "write", "writes"},
                 {COVERAGE_READ_SERVED, "read", "reads"},
                 {COVERAGE_ELECTION, "election", "elections"},
                 {COVERAGE_CRASH, "crash", "crashes"},
                 {COVERAGE_SNAPSHOT_INSTALLED, "installed snapshot", "installed snapshots"}};
    if (t->runs == 0) return;
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        const uint64_t count = t->counts[items[i].point];
        if (i == 0 || count > 0)
            fprintf(out, "%s %" PRIu64 " %s", i == 0 ? "achieved:" : ",", count,
                    count == 1 ? items[i].one : items[i].many);
    }
    for (uint32_t i = 0, shown = 0; i < t->results.count; i++)
        if (!result_is_warning(&t->results.items[i]))
            fprintf(out, "%s %s %" PRIu64, shown++ == 0 ? "; successes of" : ",",
                    t->results.items[i].name, t->results.items[i].successes);
    fputc('\n', out);
}

static void print_recovery(FILE *out, const struct recovery_times *r) {
    if (r->runs == 0) return;
    fputs("recovery (for information): ", out);
    if (r->runs > 1) fprintf(out, "median %.1f, worst ", recovery_times_median(r));
    fprintf(out, "%.1f election timeouts (seed %" PRIu64 ")", recovery_timeouts(r->worst),
            r->worst_seed);
    if (r->longest_wait != 0)
        fprintf(out, "; longest wait for an answer %.1f (seed %" PRIu64 ")",
                recovery_timeouts(r->longest_wait), r->longest_wait_seed);
    fputc('\n', out);
}

void summary_print_settings(FILE *out, const struct summary *s) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    const struct tally *t = &r->tally;
    if (t->runs == r->has_trial) {
        fputs(r->has_trial ? "only the trial" : "no seeds", out);
    } else {
        fprintf(out, "seed%s ", c->first == r->seed_last ? "" : "s");
        print_range(out, c->first, r->seed_last);
    }
    if (c->shards > 1) fprintf(out, ", shard %u/%u", c->shard, c->shards);
    fprintf(out, ", profile %s, node ", profile_table[c->request.profile].name);
    output_printable(out, c->impl->name);
    fputs(", ", out);
    print_range(out, c->request.nodes_min, c->request.nodes_max);
    fprintf(out, " node%s, ", plural(c->request.nodes_max));
    if (!has_default_steps(&c->request))
        fputs("up to ", out); /* A limit may end the faults sooner. */
    print_range(out, c->request.steps_min > 0 ? c->request.steps_min : c->request.steps,
                c->request.steps);
    fprintf(out, " step%s with faults", plural(c->request.steps));
    for (uint32_t i = 0; i < c->override_count; i++)
        fprintf(out, ", %s %s", c->overrides[i].field->name,
                setting_show(c->overrides[i].field, c->overrides[i].value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        fprintf(out, ", %s %u", c->option_overrides.items[i].name,
                c->option_overrides.items[i].value);
    for (const struct node_need *need = node_needs; need->field != nullptr; need++)
        if (node_requires(c->impl, need->requirement))
            fprintf(out, ", %s %s", need->field,
                    setting_show(config_find(need->field), need->value));
    if (node_facts(c->impl)->needs_sectors) fputs(", disk sectors", out);
    if (needs_equal_pre_vote(c->impl))
        fputs(needs_pre_vote(c->impl) ? ", pre-vote on" : ", pre-vote equal", out);
    if (node_requires(c->impl, HOST_NO_CREATION_CRASH)) fputs(", creation-crash off", out);
    if (printing.is_verbose) fprintf(out, ", digest %016" PRIx64, t->digest);
    fputc('\n', out);
}

static void print_totals(const struct summary *s, const struct verdict *v) {
    const struct campaign_result *r = s->result;
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    if (s->differential != nullptr) differential_print(out, s->differential, printing.is_verbose);
    else if (r->findings > 0 || printing.has_coverage || s->campaign->has_sequences)
        fputc('\n', out);
    summary_print_settings(out, s);
    summary_print_achieved(out, &r->tally);
    print_recovery(out, &r->tally.recovery);
    if (r->time_use != nullptr) print_time_use(out, r->time_use);
    summary_print_known(out, s->campaign->known);
    claims_print(out, v, printing.is_verbose);
    output_buffer_print(&lines, stdout);
}

/* ---- the end ---- */

static uint64_t count_failed_runs(const struct finding_table *t) {
    uint64_t runs = 0;
    for (size_t i = 0; i < t->count; i++) runs += t->rows[i].findings;
    return runs;
}

/* Several findings often are a few bugs. */
static void print_overview(const struct summary *s, const char *overview) {
    const uint64_t runs = count_failed_runs(s->groups);
    const bool is_merge = s->kind == SUMMARY_MERGE;
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    if ((is_merge || runs > 1) && s->differential == nullptr) summary_print_groups(s->groups);
    if (is_merge) output_line(stdout, "report of all findings: ", overview);
    if (is_merge || runs <= 1) return;
    if (s->groups->rows[0].findings > 1 && s->differential == nullptr)
        puts("only the first finding of each signature is shown");
    if (overview == nullptr || printing.options->is_quiet) return;
    text_add_quoted(&t, printing.options->program);
    text_add(&t, " report ");
    text_add_quoted(&t, overview);
    output_unbroken(stdout, "for an overview in HTML: ", command);
}

void summary_print_seeds(const struct summary *s, const struct verdict *v, const char *overview) {
    const struct tally *t = &s->result->tally;
    print_overview(s, overview);
    if (printing.options->is_quiet || s->is_empty) return;
    if (printing.has_coverage) {
        puts("\ncoverage points");
        summary_print_coverage(stdout, s->result);
        print_kinds(stdout, t);
        print_cases(stdout, &t->cases);
        print_exemption_counts(stdout, &t->cases.exemptions);
    }
    if (s->campaign->has_sequences) print_sequences(stdout, t);
    print_totals(s, v);
}

/* The last row of a single failed run is that of the failure after its warning. */
void summary_repeat_headline(const struct summary *s) {
    const struct finding_table *t = s->groups;
    if ((t->count != 1 && count_failed_runs(t) != 1) || line_wrap_width(stdout) == SIZE_MAX) return;
    const char *message = t->rows[t->count - 1].message;
    if (message != nullptr)
        advice_print_line(wording_of(s->campaign->impl->name), "failed: ", message);
}

void summary_print_fuzzing(const struct summary *s, const struct verdict *v) {
    const struct fuzz_summary *f = s->fuzzing;
    const struct campaign *c = s->campaign;
    if (v->counts.failed > 0) putchar('\n');
    for (size_t i = 0; i < s->groups->count && v->counts.failed > 1; i++) {
        const struct finding_row *row = &s->groups->rows[i];
        if (row->findings > 0)
            printf("failed: %" PRIu64 " x %s", row->findings, outcome_kind_name(row->kind));
        else printf("found by a search: %s", outcome_kind_name(row->kind));
        output_line(stdout, " ", row->signature);
    }
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    fprintf(out, "seed %" PRIu64 ", node ", f->seed);
    output_printable(out, c->impl->name);
    if (f->starts->files.count > 0)
        fprintf(out, ", near %zu scenario%s", f->starts->fitting, plural(f->starts->fitting));
    if (f->has_random_runs) {
        fprintf(out, ", random runs of %u", c->request.nodes_min);
        if (c->request.nodes_max > c->request.nodes_min) fprintf(out, "..%u", c->request.nodes_max);
        fprintf(out, " node%s", plural(c->request.nodes_max));
    }
    for (const struct campaign_override *set = c->overrides; set < c->overrides + c->override_count;
         set++)
        fprintf(out, ", %s=%s", set->field->name, setting_show(set->field, set->value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        fprintf(out, ", %s=%u", c->option_overrides.items[i].name,
                c->option_overrides.items[i].value);
    fprintf(out, ", %" PRIu64 " input%s", f->inputs, plural(f->inputs));
    output_line(out, " in ", f->corpus);
    summary_print_known(out, c->known);
    claims_print(out, v, printing.is_verbose);
    output_buffer_print(&lines, stdout);
}
