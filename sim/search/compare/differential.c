/* differential.c - turns the counts of a comparison into the evidence of decision.h. */
#include "differential.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"
#include "search/campaign/known_rate.h"
#include "search/campaign/pattern.h"

size_t differential_row(struct differential *d, const char *signature, enum outcome_kind kind) {
    for (size_t i = 0; i < d->count; i++)
        if (strcmp(d->rows[i].signature, signature) == 0) return i;
    d->rows = exit_if_null(realloc(d->rows, (d->count + 1) * sizeof d->rows[0]));
    struct compared *row = &d->rows[d->count];
    *row = (struct compared){.kind = kind};
    snprintf(row->signature, sizeof row->signature, "%s", signature);
    return d->count++;
}

void differential_free(struct differential *d) {
    for (size_t i = 0; i < d->count; i++) free(d->rows[i].again), free(d->rows[i].scenario);
    free(d->rows), free(d->base), free(d->build);
    benchmark_pairs_free(&d->benchmarks);
}

const char *diff_status_name(enum diff_status status) {
    static const char *const names[] = {[DIFF_NEW] = "new",
                                        [DIFF_UNDECIDED] = "undecided",
                                        [DIFF_FIXED] = "fixed",
                                        [DIFF_OLD] = "old",
                                        [DIFF_UNSEEN] = "not-seen"};
    return names[status];
}

/* ---- the counts of a signature ---- */

/* A sign test on the seeds in which only one build has a signature: true if `more` exceeds `fewer`
 * by more than chance. While seeds remain, the test is repeated after each batch, and can wait for more
 * evidence, so the accepted probability of a false alarm is divided among all signatures. */
static bool is_significant(const struct differential *d, uint64_t more, uint64_t fewer) {
    /* With samples this large, Fisher's exact test becomes the sign test. */
    const uint64_t seeds = UINT32_MAX;
    const struct known_rate rate = {.runs = fewer, .seeds = seeds};
    const double tests = (double)((d->has_more_seeds ? d->count : 1) * KNOWN_RATE_CAMPAIGNS);
    return known_rate_probability(&rate, more, seeds) * tests < 1;
}

static bool is_in_base(const struct compared *row, const struct seed_counts *c) {
    return seed_counts_base(c) + row->search_hits + row->outcomes[BASE_FAILS] +
               row->outcomes[BASE_FAILS_VARIED] >
           0;
}

static enum gain gain_of(const struct differential *d, const struct compared *row,
                         const struct seed_counts *c) {
    if (!is_significant(d, c->only_node, c->only_base))
        return c->only_node > 2 * c->only_base ? GAIN_SOME : GAIN_NONE;
    /* Only a bug that the base is known to have can be hidden in it. Such seeds prove nothing: the change may have fixed what
     * ended those runs, or given their stall another diagnosis. */
    const uint64_t hidden = is_in_base(row, c) ? c->hidden : 0;
    const uint64_t gained = c->only_node > hidden ? c->only_node - hidden : 0;
    return c->both + gained >= 2 * seed_counts_base(c) && is_significant(d, gained, 0)
               ? GAIN_DOUBLE
               : GAIN_SIGNIFICANT;
}

const struct seed_counts *differential_judged_seeds(const struct differential *d,
                                                    const struct compared *row) {
    const struct seed_counts *all = &row->all, *defaults = &row->defaults;
    if (defaults->only_node == 0 || memcmp(all, defaults, sizeof *all) == 0) return all;
    const enum gain of_all = gain_of(d, row, all), of_defaults = gain_of(d, row, defaults);
    if (of_all != of_defaults) return of_all > of_defaults ? all : defaults;
    return seed_counts_base(defaults) == 0 && seed_counts_base(all) > 0 ? defaults : all;
}

/* Even a harmless change of timing moves a rare bug to seeds that the campaign lacks. */
static bool is_gone(const struct differential *d, const struct seed_counts *c) {
    return seed_counts_node(c) == 0 && c->only_base > c->hidden_in_node &&
           is_significant(d, c->only_base - c->hidden_in_node, 0);
}

/* True for a crash, and for the violation of a rule that is not about progress or availability. */
static bool is_about_safety(const struct compared *row) {
    const size_t length = strcspn(row->signature, VARIANT_SEPARATOR);
    if (!outcome_breaks_rule(row->kind)) return row->kind == OUTCOME_ABORTED;
    for (enum message_id id = 0; id < MESSAGE_COUNT; id++) {
        if (message_table[id].class != CLASS_AVAILABILITY) continue;
        const struct message_signature name = message_signature(id);
        if (strlen(name.text) == length && memcmp(name.text, row->signature, length) == 0)
            return false;
    }
    return true;
}

struct decision_evidence differential_evidence(const struct differential *d,
                                               const struct compared *row) {
    const struct seed_counts *seeds = differential_judged_seeds(d, row);
    struct decision_evidence e = {
        .gain = gain_of(d, row, seeds),
        .is_only_in_base = seed_counts_node(&row->all) == 0 && row->all.only_base > 0,
        .is_gone = is_gone(d, &row->all),
        .is_in_base = is_in_base(row, seeds),
        .has_search = row->searches > 0 || (d->is_merged && differential_is_examined(row)),
        .is_hang = row->kind == OUTCOME_HUNG,
        .is_about_safety = is_about_safety(row),
        .gained_seeds = seeds->only_node};
    memcpy(e.scenarios, row->outcomes, sizeof e.scenarios);
    return e;
}

struct decision differential_decide(const struct differential *d, const struct compared *row) {
    if (row->is_shown) return row->decision;
    const struct decision_evidence e = differential_evidence(d, row);
    return decision_make(&e);
}

/* ---- all signatures ---- */

bool differential_has_old_hang(const struct differential *d) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (row->kind == OUTCOME_HUNG && is_in_base(row, &row->all)) return true;
    return false;
}

bool differential_has_new_hang(const struct differential *d) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (row->kind == OUTCOME_HUNG && row->all.only_node > 0 && !is_in_base(row, &row->all))
            return true;
    return false;
}

check_set differential_violated_checks(const struct differential *d) {
    check_set checks = 0;
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (seed_counts_node(&row->all) > 0) checks |= pattern_check(row->signature);
    return checks;
}

const char **differential_base_signatures(const struct differential *d) {
    const char **list = (const char **)exit_if_null(calloc(d->count + 1, sizeof list[0]));
    size_t count = 0;
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (seed_counts_base(&row->defaults) > 0) list[count++] = row->signature;
    return list;
}

bool differential_is_empty(const struct compared *row) {
    return !is_in_base(row, &row->all) && row->all.only_node == 0;
}

/* ---- runs ---- */

/* Subtracts up to `wanted` runs, and returns their number. */
static uint64_t take_runs(uint64_t *runs, uint64_t wanted) {
    const uint64_t taken = wanted < *runs ? wanted : *runs;
    *runs -= taken;
    return taken;
}

/* A run belongs to its first signature that the base lacks. Yet every seed that a new signature has gained
 * has failed, even if another signature precedes it there. */
static struct affected_runs count_affected_runs(const struct differential *d) {
    struct affected_runs r = {.old = d->affected};
    uint64_t failed_min = 0;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        const enum diff_status status = row->decision.status;
        if (status == DIFF_NEW) {
            r.failed += take_runs(&r.old, row->runs);
            if (row->all.only_node > failed_min) failed_min = row->all.only_node;
        } else if (status == DIFF_UNDECIDED) {
            uint64_t *runs = differential_is_examined(row) ? &r.undecided : &r.unexamined;
            *runs += take_runs(&r.old, row->runs);
        }
    }
    uint64_t *const others[] = {&r.unexamined, &r.undecided, &r.old};
    for (size_t i = 0; i < sizeof others / sizeof others[0] && r.failed < failed_min; i++)
        r.failed += take_runs(others[i], failed_min - r.failed);
    r.unexamined += take_runs(&r.old, d->uncompared);
    return r;
}

void differential_conclude(struct differential *d, uint64_t nondeterministic,
                           struct campaign_result *result) {
    for (struct compared *row = d->rows; row != differential_end(d); row++) {
        row->decision = differential_decide(d, row);
        row->is_judged_by_defaults = differential_judged_seeds(d, row) == &row->defaults;
    }
    d->runs = count_affected_runs(d);
    result->tally.failures = d->runs.failed + nondeterministic;
    result->known = d->runs.old;
}
