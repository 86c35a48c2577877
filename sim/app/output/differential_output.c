/* differential_output.c - lists new, undecided, fixed and old signatures. */
#include "differential_output.h"

#include <inttypes.h>
#include <string.h>

#include "benchmark_output.h"
#include "last_line.h"
#include "output.h"

/* Each status has a table. So have the old bugs that have become more frequent, whether or not they fail
 * the job, and the undecided signatures that were not examined. */
enum { TABLE_MORE_FREQUENT = DIFF_COUNT, TABLE_UNEXAMINED, TABLE_COUNT };

static int table_of(const struct compared *row) {
    const struct decision decision = row->decision;
    if (decision.is_more_frequent) return TABLE_MORE_FREQUENT;
    if (decision.status == DIFF_UNDECIDED && !differential_is_examined(row))
        return TABLE_UNEXAMINED;
    return (int)decision.status;
}

static const char *table_name(int table) {
    if (table == TABLE_MORE_FREQUENT) return "more frequent";
    return table == TABLE_UNEXAMINED ? "not examined" : diff_status_name((enum diff_status)table);
}

const char *differential_status_text(const struct compared *row) {
    return table_name(table_of(row));
}

static bool is_listed(const struct compared *row, bool lists_all) {
    const struct decision decision = row->decision;
    if (differential_is_empty(row)) return false;
    return lists_all || decision.status == DIFF_NEW ||
           (decision.warns && differential_is_examined(row));
}

static void add_answer(struct text *t, const char *before, const struct compared *row) {
    static const char *const verbs[] = {[ANSWER_FAILS] = "also fails",
                                        [ANSWER_FAILS_VARIED] = "fails only a variation of",
                                        [ANSWER_DEVIATES] = "cannot complete",
                                        [ANSWER_COMPLETES] = "passes"};
    if (row->scenario == NULL) return;
    if (row->answer == ANSWER_NONE) text_add(t, "%ssee %s", before, row->scenario);
    else text_add(t, "%sthe base %s %s", before, verbs[row->answer], row->scenario);
}

static const struct seed_counts *judged_seeds(const struct compared *row) {
    return row->is_judged_by_defaults ? &row->defaults : &row->all;
}

static const char *options_of(const struct compared *row) {
    return row->is_judged_by_defaults ? " with default options" : "";
}

static void add_scenarios(struct text *t, const struct compared *row) {
    static const char *const results[] = {[BASE_FAILS] = "failed",
                                          [BASE_FAILS_VARIED] = "failed in a variation",
                                          [BASE_COMPLETES] = "passed",
                                          [BASE_DEVIATES] = "not completed",
                                          [BASE_UNTESTED] = "too long"};
    const char *before = "; scenarios on the base: ";
    for (int i = 0; i < BASE_OUTCOME_COUNT; i++) {
        if (row->outcomes[i] == 0) continue;
        text_add(t, "%s%" PRIu64 " %s", before, row->outcomes[i], results[i]);
        before = ", ";
    }
    if (row->searches > 0)
        text_add(t, "; a search of the base %s it", row->search_hits > 0 ? "found" : "missed");
}

/* Prints the facts that the rules of decision.h have used. */
static void print_evidence(FILE *out, const struct compared *row) {
    const struct seed_counts *seeds = judged_seeds(row);
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    if (seeds->only_node == 0) return;
    text_add(&t, "seeds%s: %" PRIu64 " gained, %" PRIu64 " lost, %" PRIu64 " in both",
             options_of(row), seeds->only_node, seeds->only_base, seeds->both);
    add_scenarios(&t, row);
    output_line(out, "    ", line);
    t = text_begin(line, sizeof line);
    add_answer(&t, "", row);
    if (t.length > 0) output_line(out, "    ", line);
}

static void print_table(FILE *out, const struct differential *d, int table, int width,
                        bool lists_all) {
    bool has_heading = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (!is_listed(row, lists_all) || table_of(row) != table) continue;
        if (!has_heading)
            fprintf(out, "\n%-*s %8s %8s  rule  seed\n", width + 2, table_name(table), "node",
                    "base");
        has_heading = true;
        fputs("  ", out);
        output_printable(out, row->signature);
        fprintf(out, "%*s %8" PRIu64 " %8" PRIu64 "  %4d  %" PRIu64 "\n",
                width - (int)strlen(row->signature), "", seed_counts_node(&row->all),
                seed_counts_base(&row->all), (int)row->decision.rule, row->seed);
        print_evidence(out, row);
    }
}

void differential_print(FILE *out, const struct differential *d, bool lists_all) {
    int width = 24;
    size_t counts[TABLE_COUNT] = {0};
    bool has_more = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row)) continue;
        const int length = (int)strlen(row->signature);
        const bool has_row = is_listed(row, lists_all);
        has_more |= !has_row;
        if (has_row && length > width) width = length;
        counts[table_of(row)]++;
    }
    if (lists_all) benchmark_pairs_print(out, d->benchmarks);
    /* The lines that matter most come last, next to the verdict. */
    for (int i = TABLE_COUNT - 1; i >= 0; i--) print_table(out, d, i, width, lists_all);
    fputs("\nbase ", out);
    output_printable(out, d->base);
    fprintf(out, ", %" PRIu64 " seed%s; signatures:", d->base_runs, plural(d->base_runs));
    for (int i = 0; i < TABLE_COUNT; i++)
        if (i < DIFF_COUNT || counts[i] > 0)
            fprintf(out, "%s %zu %s", i > 0 ? "," : "", counts[i], table_name(i));
    fputs(has_more ? " (-v lists them)\n" : "\n", out);
    benchmark_pairs_print_counts(out, d->benchmarks);
}

/* ---- notices ---- */

static void add_example(struct text *t, const struct compared *row) {
    if (row->scenario != NULL) add_answer(t, "; ", row);
    else if (row->again != NULL) text_add(t, "; reproduce: %s", row->again);
    else text_add(t, "; see seed %" PRIu64, row->seed);
}

static void add_evidence(struct text *t, const struct compared *row) {
    const struct seed_counts *seeds = judged_seeds(row);
    text_add(t, "%s occurs in %" PRIu64 " seed%s%s, against %" PRIu64 " in the base",
             row->signature, seed_counts_node(seeds), plural(seed_counts_node(seeds)),
             options_of(row), seed_counts_base(seeds));
    add_example(t, row);
}

/* A run with an old finding may hide any new bug, so only the others are evidence. */
static void check_passes(const struct differential *d, const struct campaign_result *r,
                         struct verdict *v) {
    const uint64_t runs = r->tally.runs;
    if (r->tally.failures == 0 && d->affected > 0 && d->affected + r->undecided >= runs)
        verdict_add(v, EXIT_UNREACHED, "inconclusive",
                    "the comparison is inconclusive: no seed has passed, and any finding may hide "
                    "a new bug");
    else if (2 * r->known > runs)
        verdict_add(v, EXIT_PASSED, "known",
                    "%" PRIu64 " of %" PRIu64 " runs have old findings, which may hide a new bug",
                    r->known, runs);
}

void differential_add_notices(const struct differential *d, const struct campaign_result *result,
                              bool is_stopped, struct verdict *v) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (is_stopped && !row->is_shown) continue;
        char evidence[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(evidence, sizeof evidence);
        const struct decision decision = row->decision;
        const enum exit_code code =
            decision.status == DIFF_NEW ? exit_code_of(row->kind) : EXIT_PASSED;
        add_evidence(&t, row);
        if (decision.is_more_frequent)
            verdict_add(v, code, "more-frequent", "an old bug has become more frequent: %s",
                        evidence);
        else if (decision.status == DIFF_NEW && !row->is_shown)
            verdict_add(v, code, "new-finding", "new finding: %s", evidence);
        else if (decision.warns)
            verdict_add(v, code, "undecided-finding", "this finding may be new or old: %s",
                        evidence);
    }
    benchmark_pairs_add_notices(d->benchmarks, v);
    if (!is_stopped) check_passes(d, result, v);
}
