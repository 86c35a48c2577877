/* differential_output.c - lists new, undecided, fixed and old signatures. */
#include "differential_output.h"

#include <inttypes.h>
#include <string.h>

#include "last_line.h"
#include "output.h"

static void print_status(FILE *out, const struct differential *d, enum diff_status status,
                         int width) {
    bool has_heading = false;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row) || differential_status(d, row) != status) continue;
        if (!has_heading)
            fprintf(out, "\n%-*s %8s %8s  seed\n", width + 2, diff_status_name(status), "node",
                    "base");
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
    size_t counts[DIFF_COUNT] = {0};
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (differential_is_empty(row)) continue;
        const enum diff_status status = differential_status(d, row);
        const int length = (int)strlen(row->signature);
        if (length > width && (lists_all || status == DIFF_NEW)) width = length;
        counts[status]++;
    }
    /* The lines that matter most come last, next to the verdict. */
    for (int i = lists_all ? DIFF_COUNT - 1 : DIFF_NEW; i >= 0; i--)
        print_status(out, d, (enum diff_status)i, width);
    fputs("\nbase ", out);
    output_printable(out, d->base);
    fprintf(out, ", %" PRIu64 " seed%s; signatures:", d->base_runs, plural(d->base_runs));
    for (int i = 0; i < DIFF_COUNT; i++)
        fprintf(out, "%s %zu %s", i > 0 ? "," : "", counts[i],
                diff_status_name((enum diff_status)i));
    const bool has_more =
        !lists_all && counts[DIFF_UNDECIDED] + counts[DIFF_FIXED] + counts[DIFF_OLD] > 0;
    fputs(has_more ? " (-v lists them)\n" : "\n", out);
}

static void add_evidence(struct text *t, const struct compared *row) {
    const uint64_t completed = row->outcomes[BASE_COMPLETES], others = row->outcomes[BASE_DEVIATES];
    text_add(t, "%s occurs in %" PRIu64 " seed%s in which the base lacks it", row->signature,
             row->only_node, plural(row->only_node));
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

static void check_recovery(const struct differential *d, const struct recovery_times *times,
                           enum exit_code code, struct verdict *v) {
    const uint32_t percent = recovery_times_find_slowdown(times, &d->base_recovery);
    if (percent == 0) return;
    verdict_add(v, code, "slow-recovery",
                "recovery has become much slower: %u %% of the runs need at least %.1f election "
                "timeouts, against %.1f in the base; the slowest is seed %" PRIu64 "%s%s",
                percent, recovery_times_of_slowest(times, percent),
                recovery_times_of_slowest(&d->base_recovery, percent), times->worst_seed,
                d->slow_scenario != NULL ? "; see " : "",
                d->slow_scenario != NULL ? d->slow_scenario : "");
}

void differential_add_notices(const struct differential *d, const struct recovery_times *times,
                              bool warnings_are_errors, struct verdict *v) {
    const enum exit_code warning = warnings_are_errors ? EXIT_UNREACHED : EXIT_PASSED;
    check_recovery(d, times, warning, v);
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        char evidence[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(evidence, sizeof evidence);
        enum diff_status status = differential_status(d, row);
        add_evidence(&t, row);
        if (status == DIFF_NEW && !row->is_shown)
            verdict_add(v, exit_code_of(row->kind), "new-finding", "new finding: %s", evidence);
        else if (status == DIFF_UNDECIDED)
            verdict_add(v, warning, "undecided-finding", "this finding may be new or old: %s",
                        evidence);
    }
}
