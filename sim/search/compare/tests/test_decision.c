/* test_decision.c - each rule of ../README.md applies to its evidence, and not to slightly less. */
#include "search/compare/decision.h"

#include <criterion/criterion.h>

#define FAILS .is_in_base = true, .scenarios[BASE_FAILS]
#define VARIED .is_in_base = true, .scenarios[BASE_FAILS_VARIED]
#define COMPLETES .scenarios[BASE_COMPLETES]
#define DEVIATES .scenarios[BASE_DEVIATES]
#define LONG .scenarios[BASE_UNTESTED]
#define SHARED .is_in_base = true
#define SEARCHED .has_search = true
#define SAFETY .is_about_safety = true
#define HANG .is_hang = true
#define SOME .gain = GAIN_SOME
#define SIGNIFICANT .gain = GAIN_SIGNIFICANT
#define DOUBLE .gain = GAIN_DOUBLE

static const struct {
    int rule;
    enum decision_need need;
    struct decision_evidence evidence;
} rows[] = {
    {1, NEEDS_NOTHING, {SHARED, .is_only_in_base = true, .is_gone = true}},
    {1, NEEDS_NOTHING, {SHARED, .is_only_in_base = true}},

    {2, NEEDS_NOTHING, {SOME, SAFETY, COMPLETES = 1}},
    {2, NEEDS_NOTHING, {SOME, SAFETY, COMPLETES = 1, FAILS = 3}},
    {6, NEEDS_SCENARIO, {SOME, SAFETY, SHARED, DEVIATES = 1}},
    {6, NEEDS_NOTHING, {SOME, SAFETY, SHARED, LONG = 4}},
    {6, NEEDS_NOTHING, {SOME, SAFETY, VARIED = 1}},
    {7, NEEDS_NOTHING, {SOME, SHARED, COMPLETES = 4}},

    {3, NEEDS_NOTHING, {SOME, SAFETY, SEARCHED, LONG = 1}},
    {3, NEEDS_NOTHING, {SOME, SAFETY, SEARCHED, DEVIATES = 1}},
    {3, NEEDS_NOTHING, {SOME, HANG, SEARCHED, LONG = 1}},
    {6, NEEDS_SCENARIO, {DOUBLE, SAFETY}},
    {6, NEEDS_SEARCH, {DOUBLE, SAFETY, LONG = 1}},
    {7, NEEDS_NOTHING, {SOME, HANG, SHARED, SEARCHED, LONG = 1}},

    {4, NEEDS_NOTHING, {SOME, SEARCHED, LONG = 1, .gained_seeds = 5}},
    {6, NEEDS_SCENARIO, {SOME, SEARCHED, LONG = 1, .gained_seeds = 4}},
    {4, NEEDS_NOTHING, {SOME, SEARCHED, COMPLETES = 2}},
    {6, NEEDS_SEARCH, {SOME, COMPLETES = 1}},
    {6, NEEDS_SCENARIO, {SOME, SEARCHED, COMPLETES = 1}},
    {6, NEEDS_NOTHING, {SOME, SEARCHED, COMPLETES = 1, DEVIATES = 3}},

    {5, NEEDS_NOTHING, {DOUBLE, SAFETY, FAILS = 1}},
    {5, NEEDS_NOTHING, {DOUBLE, SHARED, COMPLETES = 1}},
    {6, NEEDS_SCENARIO, {DOUBLE, SHARED}},

    {7, NEEDS_NOTHING, {SAFETY, SHARED}},
    {7, NEEDS_NOTHING, {SOME, SAFETY, FAILS = 1}},
    {7, NEEDS_SCENARIO, {SIGNIFICANT, SAFETY, FAILS = 3}},
    {7, NEEDS_NOTHING, {SIGNIFICANT, SAFETY, FAILS = 4}},
    {7, NEEDS_NOTHING, {SIGNIFICANT, SHARED}},
};

Test(decision, the_first_rule_that_applies_decides) {
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        cr_expect_eq((int)decision_make(&rows[i].evidence).rule, rows[i].rule, "row %zu", i);
}

Test(decision, the_job_collects_only_evidence_that_could_matter) {
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        cr_expect_eq(decision_need(&rows[i].evidence), rows[i].need, "row %zu", i);
}

Test(decision, each_rule_has_the_effect_that_the_manual_states) {
    bool is_tested[RULE_OLD + 1] = {false};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct decision d = decision_make(&rows[i].evidence);
        const int rule = d.rule;
        const bool is_tolerated = rule == 5 && !rows[i].evidence.is_about_safety;
        is_tested[rule] = true;
        cr_expect_eq(d.status == DIFF_FIXED, rows[i].evidence.is_gone);
        cr_expect_eq(d.status == DIFF_UNSEEN, rule == 1 && !rows[i].evidence.is_gone);
        cr_expect_eq(d.status == DIFF_NEW, rule >= 2 && rule <= 5 && !is_tolerated);
        cr_expect_eq(d.status == DIFF_OLD, rule == 7 || is_tolerated);
        cr_expect_eq(d.warns, rule == 6 || is_tolerated);
        cr_expect_eq(d.is_more_frequent, rule == 5);
    }
    for (int rule = RULE_ONLY_IN_BASE; rule <= RULE_OLD; rule++)
        cr_expect(is_tested[rule], "rule %d", rule);
}
