/* test_known_rate.c - the test of a rate has the stated risk of a false alarm, and still finds an
 * excess. */
#include "search/campaign/known_rate.h"

#include <criterion/criterion.h>

#include "node/catalog/nodes.h"

static double probability(uint64_t rate_runs, uint64_t rate_seeds, uint64_t runs, uint64_t seeds) {
    return known_rate_probability(&(struct known_rate){.runs = rate_runs, .seeds = rate_seeds},
                                  runs, seeds);
}

/* The first two are the tea-tasting tables of four cups each: 1/70 and 17/70. */
Test(known_rate, equals_the_exact_sums) {
    cr_expect_float_eq(probability(0, 4, 4, 4), 1.0 / 70, 1e-12);
    cr_expect_float_eq(probability(1, 4, 3, 4), 17.0 / 70, 1e-12);
    cr_expect_float_eq(probability(0, 90, 2, 10), 10.0 * 9 / (100 * 99), 1e-12);
    cr_expect_eq(probability(10, 100, 1, 10), 1);
    cr_expect_eq(probability(100, 100, 10, 10), 1);
    cr_expect_lt(probability(1, 1000000000, 1000000000, 1000000000), 1e-50);
    cr_expect_gt(probability(500000000, 1000000000, 500000001, 1000000000), 0.49);
}

constexpr int ENTRIES = 20;
constexpr int RATE_SEEDS = 600;
constexpr int SEEDS = 300;

static void fill_binomial(double *weights, int count, double share) {
    weights[0] = 1;
    for (int i = 0; i < count; i++) weights[0] *= 1 - share;
    for (int i = 0; i < count; i++)
        weights[i + 1] = weights[i] * (count - i) / (i + 1) * share / (1 - share);
}

/* Sums over all pairs of a measured rate and a count. */
static double risk_of_failing(double measured_share, double share) {
    static struct known_entry entries[ENTRIES];
    static char options[] = "";
    const struct known_list list = {.entries = entries, .count = ENTRIES, .options = options};
    double measured[RATE_SEEDS + 1], counted[SEEDS + 1], risk = 0;
    fill_binomial(measured, RATE_SEEDS, measured_share);
    fill_binomial(counted, SEEDS, share);
    for (int i = 0; i < ENTRIES; i++)
        entries[i].rate = (struct known_rate){.seeds = RATE_SEEDS, .options = options};
    for (int before = 0; before <= RATE_SEEDS; before++) {
        for (int now = 0; now <= SEEDS; now++) {
            entries[0].rate.runs = (uint64_t)before;
            entries[0].count = (uint64_t)now;
            if (measured[before] * counted[now] < 1e-15) continue;
            if (known_rate_is_exceeded(&list, entries, (struct known_sample){.seeds = SEEDS}))
                risk += measured[before] * counted[now];
        }
    }
    return risk;
}

Test(known_rate, all_entries_together_fail_less_than_one_campaign_in_a_thousand) {
    const double shares[] = {0.0005, 0.002, 0.01, 0.05, 0.2, 0.5};
    for (size_t i = 0; i < sizeof shares / sizeof shares[0]; i++)
        cr_expect_lt(ENTRIES * risk_of_failing(shares[i], shares[i]), 0.001, "%g", shares[i]);
    cr_expect_gt(ENTRIES * risk_of_failing(0.5, 0.5), 0.0005, "the test is needlessly weak");
}

Test(known_rate, a_doubled_share_fails) { cr_expect_gt(risk_of_failing(0.2, 0.4), 0.98); }
