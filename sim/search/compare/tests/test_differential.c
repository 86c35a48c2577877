/* test_differential.c - the evidence that the counts of a campaign give. test_decision.c has the rules. */
#include "search/compare/differential.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>

static struct compared seeds(uint64_t both, uint64_t only_node, uint64_t only_base) {
    return (struct compared){.all = {.both = both, .only_node = only_node, .only_base = only_base}};
}

static struct decision_evidence beside(struct compared other, struct compared row) {
    struct compared rows[] = {row, other};
    return differential_evidence(&(struct differential){.count = 2, .rows = rows}, &rows[0]);
}

static struct decision_evidence alone(struct compared row) { return beside(seeds(0, 0, 0), row); }

Test(differential, a_gain_is_graded_by_chance_and_by_its_factor) {
    cr_expect_eq(alone(seeds(40, 0, 0)).gain, GAIN_NONE);
    cr_expect_eq(alone(seeds(2, 40, 30)).gain, GAIN_NONE);
    cr_expect_eq(alone(seeds(0, 2, 1)).gain, GAIN_NONE);
    cr_expect_eq(alone(seeds(0, 3, 1)).gain, GAIN_SOME);
    cr_expect_eq(alone(seeds(0, 9, 0)).gain, GAIN_SOME);
    cr_expect_eq(alone(seeds(50, 90, 30)).gain, GAIN_SIGNIFICANT);
    cr_expect_eq(alone(seeds(0, 300, 200)).gain, GAIN_SIGNIFICANT);
    cr_expect_eq(alone(seeds(2, 90, 30)).gain, GAIN_DOUBLE);
    cr_expect_eq(alone(seeds(0, 11, 0)).gain, GAIN_DOUBLE);
}

Test(differential, a_fix_that_uncovers_an_old_bug_is_no_excess) {
    struct compared row = seeds(2, 90, 0);
    row.all.hidden = 90;
    cr_expect_eq(alone(row).gain, GAIN_SIGNIFICANT);
    row.all.both = 0;
    cr_expect_eq(alone(row).gain, GAIN_DOUBLE);
    row.outcomes[BASE_FAILS] = 1;
    cr_expect_eq(alone(row).gain, GAIN_SIGNIFICANT);
}

Test(differential, a_bug_under_another_option_does_not_excuse_the_defaults) {
    struct compared row = seeds(0, 100, 100);
    cr_expect_eq(alone(row).gain, GAIN_NONE);
    row.defaults.only_node = 100;
    cr_expect_eq(alone(row).gain, GAIN_DOUBLE);
    row = seeds(100, 2, 0);
    cr_expect(alone(row).is_in_base);
    row.defaults.only_node = 2;
    cr_expect_not(alone(row).is_in_base);
}

Test(differential, only_a_crash_with_default_options_excuses_that_of_a_benchmark) {
    struct compared rows[] = {seeds(5, 0, 0), seeds(5, 0, 0)};
    rows[1].defaults.both = 1;
    const char **old =
        differential_base_signatures(&(struct differential){.count = 2, .rows = rows});
    cr_expect_eq(old[0], rows[1].signature);
    cr_expect_null(old[1]);
    free((void *)old);
}

Test(differential, a_merge_does_not_wait_for_a_search) {
    struct compared row = seeds(0, 1, 0);
    struct differential d = {.count = 1, .rows = &row, .is_merged = true};
    cr_expect_not(differential_evidence(&d, &row).has_search);
    row.outcomes[BASE_UNTESTED] = 1;
    cr_expect(differential_evidence(&d, &row).has_search);
    cr_expect_not(alone(row).has_search);
}

Test(differential, a_signature_is_gone_only_if_chance_cannot_have_removed_it) {
    const struct compared in_place = seeds(200, 0, 0), moved = seeds(20, 180, 180);
    cr_expect_not(beside(in_place, seeds(0, 0, 9)).is_gone);
    cr_expect(beside(in_place, seeds(0, 0, 10)).is_gone);
    cr_expect_not(beside(moved, seeds(0, 0, 2)).is_gone);
    cr_expect(beside(moved, seeds(0, 0, 30)).is_gone);
    cr_expect_not(beside(in_place, seeds(1, 0, 30)).is_gone);
}

Test(differential, a_run_that_another_finding_has_ended_shows_no_fix) {
    struct compared row = seeds(0, 0, 30);
    row.all.hidden_in_node = 21;
    cr_expect(alone(row).is_only_in_base);
    cr_expect_not(alone(row).is_gone);
}

Test(differential, a_rule_of_availability_is_not_about_safety) {
    struct compared row = seeds(0, 1, 0);
    snprintf(row.signature, sizeof row.signature, "commit-quorum/too-few-copies@deleted");
    cr_expect(alone(row).is_about_safety);
    snprintf(row.signature, sizeof row.signature, "next-above-match/next-too-low");
    cr_expect_not(alone(row).is_about_safety);
}
