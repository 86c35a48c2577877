/* differential.c - the rules by which a signature is new, old, fixed or undecided. */
#include "differential.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "search/campaign/exit_code.h"
#include "search/campaign/known_rate.h"

enum {
    SCENARIOS_MAX = 4, /* For each signature. Each may take seconds to shrink. */
    /* The timing counts as the same if the builds share this many findings for each one that only
     * the base has. */
    KEPT_PER_MOVED = 8,
    /* Any change of the timing alters the rate of an old bug, but seldom by this factor. */
    EXCESS_FACTOR = 2,
    /* No change of the timing excuses this factor. */
    GROSS_FACTOR = 10,
    /* One in 32 old signatures with this many seeds has them all in the node. */
    SUSPICIOUS_SEEDS = 5
};

size_t differential_row(struct differential *d, const char *signature, enum finding_kind kind) {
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
    for (size_t i = 0; i < BENCHMARK_COUNT; i++)
        free(d->benchmarks[i].needs), free(d->benchmarks[i].crash), free(d->benchmarks[i].again);
}

const char *diff_status_name(enum diff_status status) {
    static const char *const names[] = {[DIFF_NEW] = "new",
                                        [DIFF_UNDECIDED] = "undecided",
                                        [DIFF_FIXED] = "fixed",
                                        [DIFF_OLD] = "old"};
    return names[status];
}

/* ---- the counts ---- */

struct totals {
    uint64_t both, only_node, only_base;
};

static struct totals totals_of(const struct differential *d) {
    struct totals t = {0};
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        t.both += row->both;
        t.only_node += row->only_node;
        t.only_base += row->only_base;
    }
    return t;
}

/* True if the change has left the timing alone, which shows in that the node has the base's
 * findings in the same seeds. While seeds remain, that needs a minimum of shared findings. After
 * the last seed it also holds for a base without any findings. */
static bool has_same_timing(const struct differential *d) {
    const struct totals t = totals_of(d);
    if (d->has_more_seeds && t.both < KEPT_PER_MOVED) return false;
    return KEPT_PER_MOVED * t.only_base <= t.both;
}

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

static bool is_frequent(const struct differential *d, const struct compared *row) {
    return is_significant(d, row->only_node, row->only_base);
}

static bool base_lacks(const struct compared *row) {
    return row->both + row->only_base + row->search_hits == 0;
}

/* Each further seed with a hang would take the whole time limit, so one must be enough. */
static bool is_new_hang(const struct compared *row) {
    return row->kind == FINDING_HUNG && row->only_node > 0 && base_lacks(row);
}

static uint64_t scenarios_of(const struct compared *row) {
    uint64_t count = 0;
    for (int i = 0; i < BASE_OUTCOME_COUNT; i++) count += row->outcomes[i];
    return count;
}

/* A signature that the base has too may still belong to a new bug, if it has gained seeds. */
static bool may_be_new(const struct differential *d, const struct compared *row) {
    if (row->only_node == 0) return false;
    if (base_lacks(row) || is_frequent(d, row)) return true;
    return row->search_hits == 0 && has_same_timing(d) && row->only_node > 2 * row->only_base;
}

/* ---- verdicts ---- */

/* True if no change of the timing is likely to have given the signature its seeds. A change that affects
 * few runs shows only late, and can add a seed to any signature of the base. */
static bool is_undisturbed(const struct differential *d, const struct compared *row) {
    if (d->has_more_seeds) return false;
    return base_lacks(row) ? has_same_timing(d) : totals_of(d).only_base == 0;
}

/* Returns the number of scenarios that show that the base lacks the bug. If the timing has changed,
 * the base often cannot follow the scenario even of an old bug, so only the scenarios that it
 * completes count. With the same timing, a deviation counts too. Almost any change can disturb a
 * long scenario, so one counts only if the base lacks the signature, and the node has all of the
 * base's findings. */
static uint64_t count_passes(const struct differential *d, const struct compared *row) {
    const uint64_t completed = row->outcomes[BASE_COMPLETES];
    if (!is_undisturbed(d, row)) return completed;
    const bool counts_long_runs = base_lacks(row) && totals_of(d).only_base == 0;
    return completed + row->outcomes[BASE_DEVIATES] +
           (counts_long_runs ? row->outcomes[BASE_UNTESTED] : 0);
}

static uint64_t passes_needed(const struct differential *d, const struct compared *row) {
    return is_undisturbed(d, row) ? 1 : 2;
}

static bool is_proven_by_scenarios(const struct differential *d, const struct compared *row) {
    const uint64_t passes = count_passes(d, row);
    return passes >= passes_needed(d, row) && passes > row->outcomes[BASE_FAILS];
}

/* If the base has the bug too, hidden seeds prove nothing: the change may have fixed what ended those runs,
 * or given their stall another diagnosis. */
static uint64_t gained_seeds(const struct compared *row) {
    return row->only_node > row->hidden ? row->only_node - row->hidden : 0;
}

static bool has_excess(const struct differential *d, const struct compared *row) {
    return row->both + gained_seeds(row) >= EXCESS_FACTOR * (row->both + row->only_base) &&
           is_frequent(d, row) && is_significant(d, gained_seeds(row), 0);
}

bool differential_is_more_frequent(const struct differential *d, const struct compared *row) {
    const uint64_t fails = row->outcomes[BASE_FAILS];
    return fails > 0 && 2 * fails >= scenarios_of(row) && has_excess(d, row);
}

/* Smaller batches can double the rate of an old bug of replication, and yet leave most findings in their
 * seeds. So the same timing blames the change only for a bug of safety. */
static bool has_inexcusable_excess(const struct differential *d, const struct compared *row) {
    if (!has_excess(d, row)) return false;
    if (has_same_timing(d) && differential_is_about_safety(row)) return true;
    /* The base gets one more seed, because a count near 0 is mostly chance. */
    return row->both + gained_seeds(row) >= GROSS_FACTOR * (row->both + row->only_base + 1);
}

static bool is_proven_by_counts(const struct differential *d, const struct compared *row) {
    if (is_new_hang(row)) return true;
    if (base_lacks(row) && row->outcomes[BASE_FAILS] == 0) return is_frequent(d, row);
    if (differential_is_more_frequent(d, row)) return has_inexcusable_excess(d, row);
    return has_excess(d, row);
}

/* Even a proof by counts needs one examined seed, which shows that the finding repeats. */
static bool is_proven(const struct differential *d, const struct compared *row) {
    return is_proven_by_counts(d, row) ? scenarios_of(row) > 0 : is_proven_by_scenarios(d, row);
}

static bool is_fixed(const struct differential *d, const struct compared *row) {
    if (row->both + row->only_node > 0 || row->only_base == 0) return false;
    return totals_of(d).only_node == 0 || is_significant(d, row->only_base, 0);
}

enum diff_status differential_status(const struct differential *d, const struct compared *row) {
    if (row->is_shown) return DIFF_NEW;
    if (is_fixed(d, row)) return DIFF_FIXED;
    if (!may_be_new(d, row)) return DIFF_OLD;
    if (is_proven(d, row)) return DIFF_NEW;
    return row->outcomes[BASE_FAILS] > 0 ? DIFF_OLD : DIFF_UNDECIDED;
}

/* A signature that has gained many seeds may cover both an old bug and a new one, so the majority of its
 * scenarios decides. One is enough if the base does not fail it, and the job fails in any case. */
bool differential_wants_scenario(const struct differential *d, const struct compared *row) {
    const uint64_t fails = row->outcomes[BASE_FAILS], others = scenarios_of(row) - fails;
    if (fails + others >= SCENARIOS_MAX) return false;
    if (differential_status(d, row) == DIFF_UNDECIDED) return true;
    if (!is_frequent(d, row) || 2 * fails >= SCENARIOS_MAX || 2 * others > SCENARIOS_MAX)
        return false;
    return fails > 0 || !(base_lacks(row) || has_inexcusable_excess(d, row));
}

/* A hit would not excuse a signature that has significantly many seeds. */
bool differential_wants_search(const struct differential *d, const struct compared *row) {
    return row->searches == 0 && base_lacks(row) && !is_frequent(d, row);
}

bool differential_has_old_hang(const struct differential *d) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (row->kind == FINDING_HUNG && !base_lacks(row)) return true;
    return false;
}

bool differential_has_new_hang(const struct differential *d) {
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (is_new_hang(row)) return true;
    return false;
}

/* If the timing has changed, one in four old signatures occurs in two seeds of the node before it
 * occurs in any of the base. While seeds remain, high confidence therefore takes a third one. */
enum diff_confidence differential_confidence(const struct differential *d,
                                             const struct compared *row) {
    if (is_proven_by_counts(d, row)) return CONFIDENCE_CERTAIN;
    const uint64_t seeds_min = passes_needed(d, row) + d->has_more_seeds;
    const bool is_high = is_frequent(d, row) || (base_lacks(row) && row->only_node >= seeds_min);
    return is_high ? CONFIDENCE_HIGH : CONFIDENCE_LOW;
}

/* If the base has the signature too, an edit could reach an old bug that merely shares it, and
 * so hide a new one. Edits are then tried only if the timing has changed. */
bool differential_doubts_timing(const struct differential *d, const struct compared *row) {
    return base_lacks(row) || !has_same_timing(d);
}

/* After a change of the timing, some rare old bugs always occur in the node alone. */
bool differential_is_suspicious(const struct differential *d, const struct compared *row) {
    if (has_same_timing(d) || row->only_node >= SUSPICIOUS_SEEDS) return true;
    return row->outcomes[BASE_COMPLETES] > 0 && differential_is_about_safety(row);
}

bool differential_is_examined(const struct compared *row) { return scenarios_of(row) > 0; }

bool differential_is_about_safety(const struct compared *row) {
    const size_t length = strcspn(row->signature, VARIANT_SEPARATOR);
    if (row->kind != FINDING_VIOLATED) return row->kind == FINDING_ABORTED;
    for (enum message_id id = 0; id < MESSAGE_COUNT; id++) {
        if (message_table[id].class != CLASS_AVAILABILITY) continue;
        const struct message_signature name = message_signature(id);
        if (strlen(name.text) == length && memcmp(name.text, row->signature, length) == 0)
            return false;
    }
    return true;
}

const char **differential_base_signatures(const struct differential *d) {
    const char **list = (const char **)exit_if_null(calloc(d->count + 1, sizeof list[0]));
    size_t count = 0;
    for (const struct compared *row = d->rows; row != differential_end(d); row++)
        if (!base_lacks(row)) list[count++] = row->signature;
    return list;
}

bool differential_is_empty(const struct compared *row) {
    return base_lacks(row) && row->only_node == 0;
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
struct affected_runs differential_affected_runs(const struct differential *d) {
    struct affected_runs r = {.old = d->affected};
    uint64_t failed_min = 0;
    for (const struct compared *row = d->rows; row != differential_end(d); row++) {
        const enum diff_status status = differential_status(d, row);
        if (status == DIFF_NEW) {
            r.failed += take_runs(&r.old, row->runs);
            if (row->only_node > failed_min) failed_min = row->only_node;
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

void differential_count_runs(const struct differential *d, uint64_t nondeterministic,
                             struct campaign_result *result) {
    const struct affected_runs runs = differential_affected_runs(d);
    result->tally.failures = runs.failed + nondeterministic;
    result->known = runs.old;
}
