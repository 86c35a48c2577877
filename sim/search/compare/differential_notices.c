/* differential_notices.c - adds the decisions about the signatures to the verdict. */
#include "differential_notices.h"

#include <inttypes.h>

#include "base/os/terminal/output.h"
#include "benchmark_notices.h"
#include "search/campaign/pattern.h"

void differential_add_answer(struct text *t, const char *before, const struct compared *row) {
    static const char *const verbs[] = {[ANSWER_FAILS] = "also fails",
                                        [ANSWER_FAILS_VARIED] = "fails only a variation of",
                                        [ANSWER_DEVIATES] = "cannot complete",
                                        [ANSWER_COMPLETES] = "passes"};
    if (row->scenario == nullptr) return;
    if (row->answer == ANSWER_NONE) text_add(t, "%ssee %s", before, row->scenario);
    else text_add(t, "%sthe base %s %s", before, verbs[row->answer], row->scenario);
}

const struct seed_counts *differential_seeds_shown(const struct compared *row) {
    return row->is_judged_by_defaults ? &row->defaults : &row->all;
}

const char *differential_options_text(const struct compared *row) {
    return row->is_judged_by_defaults ? " with default options" : "";
}

static void add_example(struct text *t, const struct compared *row) {
    if (row->scenario != nullptr) differential_add_answer(t, "; ", row);
    else if (row->again != nullptr) text_add(t, "; reproduce: %s", row->again);
    else text_add(t, "; see seed %" PRIu64, row->seed);
}

static void add_evidence(struct text *t, const struct compared *row) {
    const struct seed_counts *seeds = differential_seeds_shown(row);
    text_add(t, "%s occurs in %" PRIu64 " seed%s%s, against %" PRIu64 " in the base",
             row->signature, seed_counts_node(seeds), plural(seed_counts_node(seeds)),
             differential_options_text(row), seed_counts_base(seeds));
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
                              bool is_stopped, check_set named, struct verdict *v) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        if (is_stopped && !row->is_shown) continue;
        char evidence[OUTPUT_COMMAND_MAX];
        struct text t = text_begin(evidence, sizeof evidence);
        const struct decision decision = row->decision;
        const enum exit_code code =
            decision.status == DIFF_NEW
                ? exit_code_of_kind(row->kind, named & pattern_check(row->signature))
                : EXIT_PASSED;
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
    benchmark_pairs_add_notices(&d->benchmarks, v);
    if (!is_stopped) check_passes(d, result, v);
}
