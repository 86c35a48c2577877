/* differential_output.c - lists new, undecided, fixed and old signatures. */
#include "differential_output.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/text/benchmark_output.h"
#include "base/os/terminal/output.h"
#include "search/compare/differential_notices.h"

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
    if (table == DIFF_UNSEEN) return "not seen in the new build";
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
    const struct seed_counts *seeds = differential_seeds_shown(row);
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    if (seeds->only_node == 0) return;
    text_add(&t, "seeds%s: %" PRIu64 " gained, %" PRIu64 " lost, %" PRIu64 " in both",
             differential_options_text(row), seeds->only_node, seeds->only_base, seeds->both);
    add_scenarios(&t, row);
    output_line(out, "    ", line);
    t = text_begin(line, sizeof line);
    differential_add_answer(&t, "", row);
    if (t.length > 0) output_line(out, "    ", line);
}

static void print_table(FILE *out, const struct differential *d, int table, int width,
                        bool lists_all) {
    bool has_heading = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (!is_listed(row, lists_all) || table_of(row) != table) continue;
        if (!has_heading)
            fprintf(out, "\n%-*s %-9s %8s %8s  rule  seed\n", width + 2, table_name(table),
                    "verdict", "node", "base");
        has_heading = true;
        fputs("  ", out);
        output_printable(out, row->signature);
        fprintf(out, "%*s %-9s %8" PRIu64 " %8" PRIu64 "  %4d  %" PRIu64 "\n",
                width - (int)strlen(row->signature), "", outcome_kind_name(row->kind),
                seed_counts_node(&row->all), seed_counts_base(&row->all), (int)row->decision.rule,
                row->seed);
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
    if (lists_all) benchmark_pairs_print(out, &d->benchmarks);
    /* The lines that matter most come last, next to the verdict. */
    for (int i = TABLE_COUNT - 1; i >= 0; i--) print_table(out, d, i, width, lists_all);
    fputs("\nbase ", out);
    output_printable(out, d->base);
    fprintf(out, ", %" PRIu64 " seed%s; signatures:", d->base_runs, plural(d->base_runs));
    for (int i = 0; i < TABLE_COUNT; i++)
        if (i <= DIFF_OLD || counts[i] > 0)
            fprintf(out, "%s %zu %s", i > 0 ? "," : "", counts[i], table_name(i));
    fputs(has_more ? " (-v lists them)\n" : "\n", out);
    benchmark_pairs_print_counts(out, &d->benchmarks);
}
