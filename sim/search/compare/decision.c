/* decision.c - the rules by which a signature is new, old, fixed or undecided, and the evidence that they need.
 *
 * A red job for an old bug costs little, and a green job over a new one may cost data. So doubt about a safety bug that
 * the base never shows fails the job, and doubt about availability is a warning. */
#include "decision.h"

#include <assert.h>

enum {
    SCENARIOS_MAX = 4, /* For each signature. Each may take seconds to shrink. */
    /* One in 32 old signatures with this many seeds has them all in the node, and the search finds most of those. */
    SUSPICIOUS_SEEDS = 5
};

uint64_t decision_count_scenarios(const uint64_t scenarios[BASE_OUTCOME_COUNT]) {
    uint64_t count = 0;
    for (int i = 0; i < BASE_OUTCOME_COUNT; i++) count += scenarios[i];
    return count;
}

static enum decision_rule first_rule(const struct decision_evidence *e) {
    const uint64_t passes = e->scenarios[BASE_COMPLETES];
    const bool is_only_in_node = !e->is_in_base && e->has_search;
    if (e->is_only_in_base) return RULE_ONLY_IN_BASE;
    if (e->gain == GAIN_NONE) return RULE_OLD;
    if (e->is_about_safety && passes > 0) return RULE_BASE_PASSES;
    /* Each further seed with a hang would take the whole time limit, so one must be enough. */
    if (is_only_in_node && (e->is_about_safety || e->is_hang)) return RULE_UNSAFE_ONLY_IN_NODE;
    if (is_only_in_node && (e->gained_seeds >= SUSPICIOUS_SEEDS || passes >= 2))
        return RULE_UNAVAILABLE_ONLY_IN_NODE;
    /* Even a proof by counts needs one examined seed, which shows that the finding repeats. */
    if (e->is_in_base && e->gain == GAIN_DOUBLE && decision_count_scenarios(e->scenarios) > 0)
        return RULE_MORE_FREQUENT;
    if (!e->is_in_base || e->gain == GAIN_DOUBLE ||
        (e->is_about_safety && e->scenarios[BASE_FAILS] == 0))
        return RULE_IN_DOUBT;
    return RULE_OLD;
}

struct decision decision_make(const struct decision_evidence *e) {
    if (e->is_gone) assert(e->is_only_in_base);
    if (e->is_only_in_base) assert(e->gain == GAIN_NONE);
    assert(e->is_in_base || e->scenarios[BASE_FAILS] + e->scenarios[BASE_FAILS_VARIED] == 0);
    const enum decision_rule rule = first_rule(e);
    if (rule == RULE_ONLY_IN_BASE)
        return (struct decision){rule, e->is_gone ? DIFF_FIXED : DIFF_UNSEEN, .warns = false};
    if (rule == RULE_OLD) return (struct decision){rule, DIFF_OLD, .warns = false};
    if (rule == RULE_IN_DOUBT) return (struct decision){rule, DIFF_UNDECIDED, .warns = true};
    if (rule != RULE_MORE_FREQUENT) return (struct decision){rule, DIFF_NEW, .warns = false};
    return (struct decision){rule, e->is_about_safety ? DIFF_NEW : DIFF_OLD,
                             .warns = !e->is_about_safety, .is_more_frequent = true};
}

/* One signature may cover both an old bug and a new one. A scenario that the base fails therefore ends the examination
 * only if chance can explain the gain. */
enum decision_need decision_need(const struct decision_evidence *e) {
    const uint64_t examined = decision_count_scenarios(e->scenarios);
    const enum decision_rule rule = decision_make(e).rule;
    if (rule == RULE_IN_DOUBT && examined > 0 && !e->is_in_base && !e->has_search)
        return NEEDS_SEARCH;
    const uint64_t fails = e->scenarios[BASE_FAILS] + e->scenarios[BASE_FAILS_VARIED];
    const bool is_open =
        rule == RULE_IN_DOUBT || (rule == RULE_OLD && e->is_about_safety && e->gain != GAIN_NONE);
    return is_open && examined < SCENARIOS_MAX && (fails == 0 || e->gain >= GAIN_SIGNIFICANT)
               ? NEEDS_SCENARIO
               : NEEDS_NOTHING;
}
