/* server_passes.c - the passes for an executable, which each remove much with one replay. */
#include "timed_passes.h"

#include "search/shrink/explain/annotate.h"
#include "search/shrink/passes/drop.h"
#include "search/shrink/passes/pass_order.h"
#include "search/shrink/passes/simplify.h"
#include "timed_variant.h"

/* ---- the end ---- */

/* The liveness phase takes the place of all actions from that one on. */
static size_t edit_end(struct shrinker *k, const void *context, size_t cut) {
    (void)context;
    if (k->scenario.statements[cut].clause != CLAUSE_AT) return 0;
    shrink_copy(k);
    shrink_copy_end(k)[-1] =
        (struct statement){FORM_LIVENESS, CLAUSE_AT, .clause_us = k->candidate[cut].clause_us};
    for (struct statement *s = k->candidate + cut; s < shrink_copy_end(k); s++)
        if (!shrink_is_frame(s)) s->form = FORM_REMOVED;
    return shrink_close_gaps(k, k->scenario.statement_count);
}

/* A lost write or a stuck node shows only in the final requests, long after its cause. These candidates repeat the
 * run exactly up to their cut. */
static void remove_end(struct shrinker *k) {
    constexpr int ROUNDS = 3;
    constexpr int FIRST_PART = 8;
    size_t low = k->scenario.statement_count - shrink_length(&k->scenario),
           high = k->scenario.statement_count - 1;
    size_t step = (high - low) / FIRST_PART + 1;
    for (int round = 0; round < ROUNDS && low + 1 < high;) {
        const bool halves = 2 * step >= high - low;
        const size_t cut = low + (halves ? (high - low) / 2 : step);
        if (shrink_search(k, edit_end, nullptr, cut, cut + 1) == cut)
            high = k->scenario.statement_count - 1;
        else low = cut;
        round += halves;
        step *= 2;
    }
}

/* Only the last statement stays, in case a later candidate fails later. */
static void remove_unplayed(struct shrinker *k) {
    shrink_copy(k);
    for (struct statement *s = k->candidate + k->failing_statement + 1; s + 1 < shrink_copy_end(k);
         s++)
        if (s->clause == CLAUSE_AFTER) s->form = FORM_REMOVED;
    const size_t count = shrink_close_gaps(k, k->scenario.statement_count);
    if (count < k->scenario.statement_count) shrink_try(k, count);
}

/* The failure may precede the liveness phase. */
static void omit_liveness(struct shrinker *k) {
    shrink_copy(k);
    if (shrink_copy_end(k)[-1].form != FORM_LIVENESS || k->failure.check == CHECK_PROGRESS) return;
    shrink_copy_end(k)[-1] =
        (struct statement){FORM_RUN, .time_us = k->simulator->cluster->config.election_us_max};
    shrink_try_copy(k);
}

/* ---- classes of statements ---- */

enum statement_class {
    CLASS_REFUSED,
    CLASS_SETTINGS,
    CLASS_NOISE,
    CLASS_OTHER,
    CLASS_READS,
    CLASS_CRASHES,
    CLASS_CUTS,
    CLASS_WRITES,
    CLASS_KEPT
};

constexpr int MINOR_CLASSES = (1 << CLASS_READS) - 1; /* A failure seldom needs them. */

static enum statement_class class_of(const struct shrinker *k, size_t i) {
    static const char *const timing[] = {"election-timeout", "latency",    "sync-time",
                                         "node-seed",        "dial-model", "kernel-model",
                                         "client",           "down-max",   "fast-links"};
    const struct statement *s = &k->scenario.statements[i];
    for (size_t j = 0; j < sizeof timing / sizeof timing[0]; j++)
        if (shrink_is_setting(k, s, timing[j])) return CLASS_KEPT;
    if (s->form == FORM_SET || s->form == FORM_SET_NODE) return CLASS_SETTINGS;
    if (shrink_is_frame(s) || s->form == FORM_RUN || s->form == FORM_END_FAULTS ||
        s->form == FORM_ELECT)
        return CLASS_KEPT;
    if (statement_has(s, TRAIT_REQUEST)) {
        if (k->played[i].is_refused) return CLASS_REFUSED;
        if (s->form == FORM_KV_GET || s->form == FORM_KV_LOCAL_GET)
            return s->key == k->failing_key ? CLASS_KEPT : CLASS_READS;
        return k->played[i].is_in_setup || s->key == k->failing_key ? CLASS_KEPT : CLASS_WRITES;
    }
    if (timed_is_noise(k, s)) return CLASS_NOISE;
    if (statement_effect(s) == EFFECT_DOWN || s->form == FORM_RESTART ||
        statement_performs(s, ACTION_TEAR_FILE))
        return CLASS_CRASHES;
    return statement_effect(s) == EFFECT_LINKS || s->form == FORM_HEAL ? CLASS_CUTS : CLASS_OTHER;
}

static size_t edit_classes(struct shrinker *k, const void *classes, size_t variant) {
    size_t first = SIZE_MAX;
    shrink_copy(k);
    for (size_t i = k->scenario.statement_count; i-- > 0;)
        if (*(const unsigned *)classes >> class_of(k, i) & 1)
            k->candidate[first = i].form = FORM_REMOVED;
    return first == SIZE_MAX ? 0 : timed_vary(k, first, variant);
}

static void remove_classes(struct shrinker *k, unsigned classes, size_t variants) {
    shrink_search(k, edit_classes, &classes, 0, variants);
}

/* Noise is most of a recording, and no other pass gets far before it is gone. */
static void remove_each_class(struct shrinker *k, size_t variants) {
    constexpr int NOISE_FACTOR = 6;
    remove_classes(k, MINOR_CLASSES, variants);
    if (shrink_is_long(k)) remove_classes(k, 1u << CLASS_NOISE, NOISE_FACTOR * variants);
    for (unsigned class = 0; class < CLASS_KEPT; class++) remove_classes(k, 1u << class, variants);
}

/* ---- bursts and cuts ---- */

constexpr int BURST_MAX = 8;

/* A server may send its entries in batches, so that only the removal of a whole batch keeps the failure. */
static size_t edit_burst(struct shrinker *k, const void *position, size_t index) {
    const size_t first = *(const size_t *)position, end = first + BURST_MAX - index;
    shrink_copy(k);
    for (size_t i = first; i < end; i++) {
        if (i >= k->scenario.statement_count || k->candidate[i].form != FORM_KV_PUT) return 0;
        k->candidate[i].form = FORM_REMOVED;
    }
    return timed_vary(k, first, 0);
}

static void shorten_bursts(struct shrinker *k) {
    for (size_t i = 1; i < k->scenario.statement_count; i++)
        if (k->scenario.statements[i - 1].form != FORM_KV_PUT)
            shrink_search(k, edit_burst, &i, 0, BURST_MAX - 1);
}

/* A cut that directly follows a `heal` takes the place of the previous cut. */
static size_t edit_cuts(struct shrinker *k, const void *context, size_t heal) {
    const struct statement *all = k->scenario.statements;
    size_t previous = heal;
    (void)context;
    if (all[heal].form != FORM_HEAL || statement_effect(&all[heal + 1]) != EFFECT_LINKS) return 0;
    while (previous > 0 && statement_effect(&all[previous]) != EFFECT_LINKS) previous--;
    if (previous == 0) return 0;
    shrink_copy(k);
    k->candidate[previous] = all[heal + 1];
    k->candidate[previous].clause = all[previous].clause;
    k->candidate[previous].cause = all[previous].cause;
    k->candidate[previous].clause_us = all[previous].clause_us;
    k->candidate[heal].form = k->candidate[heal + 1].form = FORM_REMOVED;
    return timed_vary(k, previous, 0);
}

static void join_cuts(struct shrinker *k) {
    for (size_t i = 0; i + 1 < k->scenario.statement_count;)
        i = shrink_search(k, edit_cuts, nullptr, i, k->scenario.statement_count - 1);
}

/* ---- times ---- */

/* In this time, an election ends with almost any seed. */
static uint64_t election_allowance_us(const struct shrinker *k) {
    constexpr int TIMEOUTS = 6;
    return (uint64_t)TIMEOUTS * k->simulator->cluster->config.election_us_min;
}

/* If no node leads before the final `run`, the failure may need an election, whose time depends on the seed. */
static void widen_final_run(struct shrinker *k) {
    const size_t last = k->scenario.statement_count - 1;
    const struct statement *s = &k->scenario.statements[last];
    if (s->form != FORM_RUN || k->played[last].leader != 0) return;
    if (s->time_us >= election_allowance_us(k)) return;
    shrink_copy(k);
    k->candidate[last].time_us = election_allowance_us(k);
    shrink_try_copy(k);
}

/* Limits each gap to the time for an election. With `widens`, each gap with an election has that length, so that the election also
 * ends in time with another seed. */
static void even_gaps(struct shrinker *k, bool widens) {
    const uint64_t long_us = election_allowance_us(k);
    struct statement last = {0};
    uint64_t at_us = 0;
    shrink_copy(k);
    for (struct statement *s = k->candidate; s < shrink_copy_end(k); s++) {
        if (s->clause != CLAUSE_AT) continue;
        const uint64_t gap_us = s->clause_us - last.clause_us;
        const bool has_election = s->leader != 0 && s->leader != last.leader;
        at_us += (widens ? has_election && gap_us < long_us : gap_us > long_us) ? long_us : gap_us;
        last = *s;
        timed_move(s, at_us);
    }
    if (at_us != last.clause_us) shrink_try_copy(k);
}

/* Candidate 0 has no gap, and the next ones have ever finer units. */
static size_t edit_gap(struct shrinker *k, const void *position, size_t index) {
    static const uint64_t units_us[] = {0, 100000, 10000, 1000};
    const uint64_t unit_us = units_us[index];
    shrink_copy(k);
    struct statement *s = &k->candidate[*(const size_t *)position];
    if (index == 0) s->clause = CLAUSE_PLAIN;
    s->clause_us = index == 0 ? 0 : (s->clause_us + unit_us / 2) / unit_us * unit_us;
    return index == 0 || s->clause_us != 0 ? k->scenario.statement_count : 0;
}

static void force_elections(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        if (k->scenario.statements[i].form != FORM_TIMEOUT) continue;
        shrink_copy(k);
        k->candidate[i].form = FORM_ELECT;
        shrink_try_copy(k);
    }
}

static void simplify_gaps(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        struct statement *s = &k->scenario.statements[i];
        if (s->clause == CLAUSE_AFTER && s->clause_us == 0) s->clause = CLAUSE_PLAIN;
        if (s->clause == CLAUSE_AFTER) shrink_search(k, edit_gap, &i, 0, 4);
    }
}

/* ---- the order of the passes ---- */

static bool has_fixed_times(const struct scenario *s) {
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].clause == CLAUSE_AT) return true;
    return false;
}

void shrink_server_run(struct shrinker *k) {
    constexpr int SERVER_VARIANTS_MAX = 4;
    constexpr int SHORT_STATEMENTS = 10;
    constexpr int LONG_STATEMENTS = 25;
    for (size_t variants = 1; variants <= SERVER_VARIANTS_MAX && !shrink_is_over(k);) {
        const size_t before = shrink_length(&k->scenario);
        remove_unplayed(k);
        remove_classes(k, MINOR_CLASSES, 2 * variants);
        if (before > SHORT_STATEMENTS) timed_remove_beginning(k, variants);
        if (shrink_length(&k->scenario) > LONG_STATEMENTS) remove_end(k);
        remove_each_class(k, variants);
        simplify_nodes(k);
        if (shrink_is_long(k) && 2 * shrink_length(&k->scenario) < before) continue;
        if (!shrink_is_long(k)) simplify_arguments(k);
        timed_sweep(k, variants);
        if (!shrink_is_long(k)) join_cuts(k);
        if (!shrink_is_long(k)) shorten_bursts(k);
        even_gaps(k, false);
        if (shrink_length(&k->scenario) < before) continue;
        if (before <= SHORT_STATEMENTS) break;
        variants *= 2;
    }
    if (shrink_is_long(k)) return;
    k->trials.is_ending = true;
    omit_liveness(k);
    timed_name_places(k);
    even_gaps(k, true);
    k->trials.is_ending = false;
    drop_settings(k);
    k->trials.is_ending = true;
    if (!has_fixed_times(&k->scenario)) {
        force_elections(k);
        k->options.follows_leaders = false;
        simplify_gaps(k);
        widen_final_run(k);
        timed_join_nodes(k);
        annotate_names(k);
    } else {
        timed_round_times(k);
        timed_use_roles(k);
    }
    k->trials.is_ending = false;
}
