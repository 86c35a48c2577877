/* differential_output.c - lists new, undecided, fixed and old signatures. */
#include "differential_output.h"

#include <inttypes.h>
#include <string.h>

#include "benchmark_output.h"
#include "last_line.h"
#include "output.h"

/* Each status has a table, and so have the undecided signatures that were not examined. */
enum { TABLE_UNEXAMINED = DIFF_COUNT, TABLE_COUNT };

static int table_of(const struct differential *d, const struct compared *row) {
    const enum diff_status status = differential_status(d, row);
    return status == DIFF_UNDECIDED && !differential_is_examined(row) ? TABLE_UNEXAMINED
                                                                      : (int)status;
}

static const char *table_name(int table) {
    return table == TABLE_UNEXAMINED ? "not examined" : diff_status_name((enum diff_status)table);
}

const char *differential_status_text(const struct differential *d, const struct compared *row) {
    return table_name(table_of(d, row));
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
    }
}

void differential_print(FILE *out, const struct differential *d, bool lists_all) {
    int width = 24;
    size_t counts[TABLE_COUNT] = {0};
    bool has_more = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row)) continue;
        const int table = table_of(d, row), length = (int)strlen(row->signature);
        if (!lists_all && table != DIFF_NEW) has_more = true;
        else if (length > width) width = length;
        counts[table]++;
    }
    if (lists_all) benchmark_pairs_print(out, d->benchmarks);
    /* The lines that matter most come last, next to the verdict. */
    for (int i = lists_all ? TABLE_COUNT - 1 : DIFF_NEW; i >= 0; i--) print_table(out, d, i, width);
    fputs("\nbase ", out);
    output_printable(out, d->base);
    fprintf(out, ", %" PRIu64 " seed%s; signatures:", d->base_runs, plural(d->base_runs));
    for (int i = 0; i < TABLE_COUNT; i++)
        if (i != TABLE_UNEXAMINED || counts[i] > 0)
            fprintf(out, "%s %zu %s", i > 0 ? "," : "", counts[i], table_name(i));
    fputs(has_more ? " (-v lists them)\n" : "\n", out);
    benchmark_pairs_print_counts(out, d->benchmarks);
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
    if (row->scenario != NULL) text_add(t, "; see %s", row->scenario);
    else if (row->again != NULL) text_add(t, "; reproduce: %s", row->again);
    else text_add(t, "; see seed %" PRIu64, row->seed);
}

void differential_add_notices(const struct differential *d, bool warnings_are_errors,
                              struct verdict *v) {
    const enum exit_code warning = warnings_are_errors ? EXIT_UNREACHED : EXIT_PASSED;
    benchmark_pairs_add_notices(d->benchmarks, warning, v);
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        char evidence[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(evidence, sizeof evidence);
        enum diff_status status = differential_status(d, row);
        add_evidence(&t, row);
        if (status == DIFF_NEW && !row->is_shown)
            verdict_add(v, exit_code_of(row->kind), "new-finding", "new finding: %s", evidence);
        else if (status == DIFF_UNDECIDED && differential_is_suspicious(d, row))
            verdict_add(v, warning, "undecided-finding", "this finding may be new or old: %s",
                        evidence);
    }
}
