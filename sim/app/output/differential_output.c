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

static int table_of(const struct differential *d, const struct compared *row) {
    if (differential_is_more_frequent(d, row)) return TABLE_MORE_FREQUENT;
    const enum diff_status status = differential_status(d, row);
    return status == DIFF_UNDECIDED && !differential_is_examined(row) ? TABLE_UNEXAMINED
                                                                      : (int)status;
}

static const char *table_name(int table) {
    if (table == TABLE_MORE_FREQUENT) return "more frequent";
    return table == TABLE_UNEXAMINED ? "not examined" : diff_status_name((enum diff_status)table);
}

const char *differential_status_text(const struct differential *d, const struct compared *row) {
    return table_name(table_of(d, row));
}

static bool is_always_listed(int table) {
    return table == DIFF_NEW || table == TABLE_MORE_FREQUENT;
}

static void add_answer(struct text *t, const char *before, const struct compared *row) {
    static const char *const verbs[] = {[ANSWER_FAILS] = "also fails",
                                        [ANSWER_FAILS_VARIED] = "fails only a variation of",
                                        [ANSWER_DEVIATES] =
                                            "lacks this finding, but cannot complete",
                                        [ANSWER_COMPLETES] = "passes"};
    if (row->scenario == NULL) return;
    if (row->answer == ANSWER_NONE) text_add(t, "%ssee %s", before, row->scenario);
    else text_add(t, "%sthe base %s %s", before, verbs[row->answer], row->scenario);
}

static void print_answer(FILE *out, const struct compared *row) {
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    add_answer(&t, "", row);
    if (t.length > 0) output_line(out, "    ", line);
}

static void print_table(FILE *out, const struct differential *d, int table, int width) {
    bool has_heading = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row) || table_of(d, row) != table) continue;
        if (!has_heading)
            fprintf(out, "\n%-*s %8s %8s  seed\n", width + 2, table_name(table), "node", "base");
        has_heading = true;
        fputs("  ", out);
        output_printable(out, row->signature);
        fprintf(out, "%*s %8" PRIu64 " %8" PRIu64 "  %" PRIu64 "\n",
                width - (int)strlen(row->signature), "", row->both + row->only_node,
                row->both + row->only_base, row->seed);
        if (differential_status(d, row) == DIFF_NEW) print_answer(out, row);
    }
}

void differential_print(FILE *out, const struct differential *d, bool lists_all) {
    int width = 24;
    size_t counts[TABLE_COUNT] = {0};
    bool has_more = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row)) continue;
        const int table = table_of(d, row), length = (int)strlen(row->signature);
        if (!lists_all && !is_always_listed(table)) has_more = true;
        else if (length > width) width = length;
        counts[table]++;
    }
    if (lists_all) benchmark_pairs_print(out, d->benchmarks);
    /* The lines that matter most come last, next to the verdict. */
    for (int i = TABLE_COUNT - 1; i >= 0; i--)
        if (lists_all || is_always_listed(i)) print_table(out, d, i, width);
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
    const uint64_t completed = row->outcomes[BASE_COMPLETES], others = row->outcomes[BASE_DEVIATES];
    text_add(t, "%s occurs in %" PRIu64 " seed%s in which the base lacks it", row->signature,
             row->only_node, plural(row->only_node));
    if (row->both + row->only_base > 0)
        text_add(t, "; the base has it in %" PRIu64, row->both + row->only_base);
    if (completed > 0)
        text_add(t, "; the base passes %" PRIu64 " scenario%s", completed, plural(completed));
    if (others > 0)
        text_add(t, "; %" PRIu64 " run%s cannot be replayed on the base", others, plural(others));
    if (row->outcomes[BASE_UNTESTED] > 0)
        text_add(t, "; %" PRIu64 " did not shrink to a short scenario",
                 row->outcomes[BASE_UNTESTED]);
    add_example(t, row);
}

static void add_more_frequent(const struct compared *row, enum exit_code code, struct verdict *v) {
    char example[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(example, sizeof example);
    add_example(&t, row);
    verdict_add(v, code, "more-frequent",
                "an old bug has become more frequent: %s occurs in %" PRIu64
                " seeds, against %" PRIu64 " in the base%s",
                row->signature, row->both + row->only_node, row->both + row->only_base, example);
}

/* A run with an old finding may hide any new bug, so only the others are evidence. */
static void check_passes(const struct differential *d, const struct campaign_result *r,
                         enum exit_code warning, struct verdict *v) {
    const uint64_t runs = r->tally.runs;
    if (r->tally.failures == 0 && d->affected > 0 && d->affected + r->undecided >= runs)
        verdict_add(v, EXIT_UNREACHED, "inconclusive",
                    "the comparison is inconclusive: no seed has passed, and any finding may hide "
                    "a new bug");
    else if (2 * r->known > runs)
        verdict_add(v, warning, "known",
                    "%" PRIu64 " of %" PRIu64 " runs have old findings, which may hide a new bug",
                    r->known, runs);
}

void differential_add_notices(const struct differential *d, const struct campaign_result *result,
                              bool is_stopped, bool warnings_are_errors, struct verdict *v) {
    const enum exit_code warning = warnings_are_errors ? EXIT_UNREACHED : EXIT_PASSED;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (is_stopped && !row->is_shown) continue;
        char evidence[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(evidence, sizeof evidence);
        enum diff_status status = differential_status(d, row);
        add_evidence(&t, row);
        if (differential_is_more_frequent(d, row))
            add_more_frequent(row, status == DIFF_NEW ? exit_code_of(row->kind) : warning, v);
        else if (status == DIFF_NEW && !row->is_shown)
            verdict_add(v, exit_code_of(row->kind), "new-finding", "new finding: %s", evidence);
        else if (status == DIFF_UNDECIDED && differential_is_suspicious(d, row))
            verdict_add(v, warning, "undecided-finding", "this finding may be new or old: %s",
                        evidence);
    }
    benchmark_pairs_add_notices(d->benchmarks, warning, v);
    if (!is_stopped) check_passes(d, result, warning, v);
}
