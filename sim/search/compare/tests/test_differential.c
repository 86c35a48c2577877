/* test_differential.c - the status that each combination of counts gives a signature. */
#include "search/compare/differential.h"

#include <criterion/criterion.h>
#include <stdio.h>

#include "node/catalog/nodes.h"

/* The other findings of a campaign. */
static const struct compared none = {0}, in_place = {.both = 200},
                             moved = {.both = 20, .only_node = 180, .only_base = 180};

static enum diff_status status(struct compared others, struct compared row) {
    struct compared rows[] = {row, others};
    return differential_status(&(struct differential){.count = 2, .rows = rows}, &rows[0]);
}

static struct compared seeds(uint64_t both, uint64_t only_node, uint64_t only_base) {
    return (struct compared){.both = both, .only_node = only_node, .only_base = only_base};
}

static struct compared with(struct compared row, enum base_outcome outcome, uint64_t count) {
    row.outcomes[outcome] = count;
    return row;
}

Test(differential, one_scenario_decides_while_old_findings_stay_in_place) {
    const struct compared backgrounds[] = {none, in_place};
    for (size_t i = 0; i < 2; i++) {
        cr_expect_eq(status(backgrounds[i], seeds(0, 1, 0)), DIFF_UNDECIDED);
        cr_expect_eq(status(backgrounds[i], with(seeds(0, 1, 0), BASE_COMPLETES, 1)), DIFF_NEW);
        cr_expect_eq(status(backgrounds[i], with(seeds(0, 1, 0), BASE_DEVIATES, 1)), DIFF_NEW);
        cr_expect_eq(status(backgrounds[i], with(seeds(0, 1, 0), BASE_FAILS, 1)), DIFF_OLD);
    }
}

Test(differential, a_run_that_does_not_shrink_is_weak_evidence) {
    cr_expect_eq(status(in_place, with(seeds(3, 1, 0), BASE_UNTESTED, 1)), DIFF_UNDECIDED);
    cr_expect_eq(status(in_place, with(seeds(3, 4, 0), BASE_UNTESTED, 4)), DIFF_UNDECIDED);
    cr_expect_eq(status(seeds(200, 1, 1), with(seeds(0, 2, 0), BASE_UNTESTED, 2)), DIFF_UNDECIDED);
    cr_expect_eq(status(in_place, with(seeds(0, 1, 0), BASE_UNTESTED, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(0, 4, 0), BASE_UNTESTED, 4)), DIFF_UNDECIDED);
    cr_expect_eq(status(none, with(seeds(0, 1, 0), BASE_UNTESTED, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(0, 11, 0), BASE_UNTESTED, 1)), DIFF_NEW);
}

Test(differential, moved_findings_demand_two_completed_scenarios) {
    cr_expect_eq(status(moved, with(seeds(0, 3, 0), BASE_COMPLETES, 1)), DIFF_UNDECIDED);
    cr_expect_eq(status(moved, with(seeds(0, 3, 0), BASE_DEVIATES, 3)), DIFF_UNDECIDED);
    cr_expect_eq(status(moved, with(seeds(0, 3, 0), BASE_COMPLETES, 2)), DIFF_NEW);
    cr_expect_eq(status(moved, with(with(seeds(0, 3, 0), BASE_COMPLETES, 1), BASE_FAILS, 1)),
                 DIFF_OLD);
}

Test(differential, a_frequent_signature_that_the_base_lacks_is_new_once_it_is_confirmed) {
    cr_expect_eq(status(moved, seeds(0, 11, 0)), DIFF_UNDECIDED);
    cr_expect_eq(status(moved, with(seeds(0, 11, 0), BASE_DEVIATES, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(0, 11, 0), BASE_FAILS, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(0, 9, 0), BASE_DEVIATES, 1)), DIFF_UNDECIDED);
}

Test(differential, a_signature_of_the_base_is_examined_only_if_it_has_gained_seeds) {
    cr_expect_eq(status(moved, seeds(2, 40, 30)), DIFF_OLD);
    cr_expect_eq(status(moved, seeds(0, 3, 1)), DIFF_OLD);
    cr_expect_eq(status(moved, seeds(50, 90, 30)), DIFF_UNDECIDED);
    cr_expect_eq(status(moved, with(seeds(50, 90, 30), BASE_FAILS, 2)), DIFF_OLD);
    cr_expect_eq(status(moved, with(seeds(50, 90, 30), BASE_COMPLETES, 2)), DIFF_NEW);
    cr_expect_eq(status(in_place, seeds(40, 2, 2)), DIFF_OLD);
    cr_expect_eq(status(in_place, with(seeds(40, 2, 0), BASE_COMPLETES, 1)), DIFF_NEW);
}

Test(differential, a_significant_excess_of_an_old_signature_is_new) {
    cr_expect_eq(status(moved, with(seeds(0, 17, 2), BASE_UNTESTED, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(2, 90, 30), BASE_DEVIATES, 1)), DIFF_NEW);
    cr_expect_eq(status(moved, with(seeds(0, 12, 2), BASE_UNTESTED, 1)), DIFF_OLD);
    cr_expect_eq(status(moved, with(seeds(0, 300, 200), BASE_FAILS, 1)), DIFF_OLD);
}

Test(differential, a_more_frequent_old_bug_fails_only_if_no_other_timing_can_explain_it) {
    cr_expect_eq(status(moved, with(seeds(2, 90, 30), BASE_FAILS, 2)), DIFF_OLD);
    cr_expect_eq(status(moved, with(seeds(2, 400, 30), BASE_FAILS, 2)), DIFF_NEW);
    struct compared row = with(seeds(15, 21, 0), BASE_FAILS, 2);
    cr_expect_eq(status(in_place, row), DIFF_NEW);
    snprintf(row.signature, sizeof row.signature, "next-above-match/next-too-low");
    cr_expect_eq(status(in_place, row), DIFF_OLD);
}

static bool wants_scenario(struct compared row, uint64_t fails, uint64_t completes) {
    struct compared rows[] = {with(with(row, BASE_FAILS, fails), BASE_COMPLETES, completes), moved};
    return differential_wants_scenario(&(struct differential){.count = 2, .rows = rows}, &rows[0]);
}

Test(differential, the_majority_of_four_scenarios_decides_about_an_excess) {
    cr_expect(wants_scenario(seeds(2, 90, 30), 0, 2));
    cr_expect(wants_scenario(seeds(2, 90, 30), 1, 2));
    cr_expect_not(wants_scenario(seeds(2, 90, 30), 0, 3));
    cr_expect_not(wants_scenario(seeds(2, 90, 30), 2, 0));
    cr_expect_not(wants_scenario(seeds(2, 400, 30), 0, 1));
    cr_expect_not(wants_scenario(seeds(0, 90, 0), 0, 1));
    cr_expect_not(wants_scenario(with(seeds(0, 6, 0), BASE_DEVIATES, 4), 0, 0));
}

Test(differential, one_more_seed_of_an_old_signature_proves_nothing_if_any_finding_has_moved) {
    const struct compared few_moved = seeds(200, 3, 3);
    cr_expect_eq(status(few_moved, with(seeds(5, 1, 0), BASE_COMPLETES, 1)), DIFF_UNDECIDED);
    cr_expect_eq(status(few_moved, with(seeds(5, 2, 0), BASE_COMPLETES, 2)), DIFF_NEW);
}

Test(differential, a_hit_of_the_search_excuses_only_a_rare_signature) {
    struct compared row = with(seeds(0, 2, 0), BASE_COMPLETES, 2);
    row.search_hits = 1;
    cr_expect_eq(status(in_place, row), DIFF_OLD);
    row.only_node = 20;
    cr_expect_eq(status(in_place, row), DIFF_NEW);
}

Test(differential, a_fix_that_uncovers_an_old_bug_is_no_excess) {
    struct compared row = with(seeds(2, 90, 0), BASE_FAILS, 1);
    row.hidden = 90;
    cr_expect_eq(status(moved, row), DIFF_OLD);
}

static bool is_suspicious(struct compared others, struct compared row, const char *signature) {
    struct compared rows[] = {row, others};
    snprintf(rows[0].signature, sizeof rows[0].signature, "%s", signature);
    return differential_is_suspicious(&(struct differential){.count = 2, .rows = rows}, &rows[0]);
}

Test(differential, after_a_change_of_the_timing_a_few_seeds_deserve_no_warning) {
    const char *safety = "commit-quorum/too-few-copies@deleted";
    const char *speed = "progress/catch-up-waits-for-heartbeats";
    cr_expect(is_suspicious(in_place, seeds(0, 1, 0), speed));
    cr_expect(is_suspicious(moved, seeds(0, 5, 0), speed));
    cr_expect(is_suspicious(moved, with(seeds(0, 1, 0), BASE_COMPLETES, 1), safety));
    cr_expect_not(is_suspicious(moved, with(seeds(0, 1, 0), BASE_COMPLETES, 1), speed));
    cr_expect_not(is_suspicious(moved, with(seeds(0, 4, 0), BASE_DEVIATES, 4), safety));
}

Test(differential, a_signature_is_fixed_only_if_chance_cannot_have_removed_it) {
    cr_expect_eq(status(in_place, seeds(0, 0, 1)), DIFF_FIXED);
    cr_expect_eq(status(moved, seeds(0, 0, 2)), DIFF_OLD);
    cr_expect_eq(status(moved, seeds(0, 0, 30)), DIFF_FIXED);
    cr_expect_eq(status(in_place, seeds(1, 0, 30)), DIFF_OLD);
}

static enum diff_confidence confidence(bool has_more_seeds, struct compared others,
                                       struct compared row) {
    struct compared rows[] = {row, others};
    const struct differential d = {.has_more_seeds = has_more_seeds, .count = 2, .rows = rows};
    return differential_confidence(&d, &rows[0]);
}

Test(differential, confidence_is_high_once_the_seeds_could_prove_a_signature_new) {
    cr_expect_eq(confidence(true, in_place, seeds(0, 1, 0)), CONFIDENCE_LOW);
    cr_expect_eq(confidence(false, in_place, seeds(0, 1, 0)), CONFIDENCE_HIGH);
    cr_expect_eq(confidence(true, moved, seeds(0, 2, 0)), CONFIDENCE_LOW);
    cr_expect_eq(confidence(true, moved, seeds(0, 3, 0)), CONFIDENCE_HIGH);
    cr_expect_eq(confidence(false, moved, seeds(0, 1, 0)), CONFIDENCE_LOW);
    cr_expect_eq(confidence(false, moved, seeds(0, 2, 0)), CONFIDENCE_HIGH);
    cr_expect_eq(confidence(true, moved, seeds(0, 11, 0)), CONFIDENCE_CERTAIN);
    cr_expect_eq(confidence(false, in_place, seeds(1, 1, 0)), CONFIDENCE_LOW);
    cr_expect_eq(confidence(true, moved, seeds(50, 90, 30)), CONFIDENCE_HIGH);
}

Test(differential, a_base_without_findings_shows_its_timing_only_after_the_last_seed) {
    struct compared row = with(seeds(0, 3, 0), BASE_DEVIATES, 3);
    struct differential d = {.has_more_seeds = true, .count = 1, .rows = &row};
    cr_expect_eq(differential_status(&d, &row), DIFF_UNDECIDED);
    row.outcomes[BASE_COMPLETES] = 2;
    cr_expect_eq(differential_status(&d, &row), DIFF_NEW);
    row.outcomes[BASE_COMPLETES] = 0;
    d.has_more_seeds = false;
    cr_expect_eq(differential_status(&d, &row), DIFF_NEW);
}
