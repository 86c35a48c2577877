/* test_benchmark_pair.c - which runs of the two builds make a benchmark worse, or a finding. */
#include "search/compare/benchmark_pair.h"

#include <criterion/criterion.h>
#include <stdlib.h>

/* Of 32 runs, `stalls` take 30 seconds, and the others the usual time. */
struct times {
    uint64_t usual_ms;
    uint32_t stalls;
};

static struct benchmark runs_of(struct times times) {
    struct benchmark b = {.seeds = BENCHMARK_SEEDS_MAX, .run_count = BENCHMARK_SEEDS_MAX};
    for (uint32_t i = 0; i < b.run_count; i++)
        b.runs[i].figures[FIGURE_TIME] = 1000 * (i < times.stalls ? 30000 : times.usual_ms);
    return b;
}

static bool is_worse(struct times node, struct times base) {
    const struct benchmark_timing timing = {150000, 300000, 50000};
    const struct benchmark_builds builds = {.node = {timing, {runs_of(node)}},
                                            .base = {timing, {runs_of(base)}}};
    struct benchmark_pair pair;
    benchmark_pair_judge(&builds, 0, &pair);
    return pair.is_worse;
}

Test(benchmark_pair, a_third_more_is_worse_and_a_quarter_more_is_not) {
    cr_expect(is_worse((struct times){.usual_ms = 400}, (struct times){.usual_ms = 300}));
    cr_expect_not(is_worse((struct times){.usual_ms = 375}, (struct times){.usual_ms = 300}));
}

Test(benchmark_pair, less_than_one_more_heartbeat_does_not_matter) {
    cr_expect_not(is_worse((struct times){.usual_ms = 60}, (struct times){.usual_ms = 20}));
}

Test(benchmark_pair, an_old_stall_does_not_hide_that_the_other_runs_are_slower) {
    cr_expect(is_worse((struct times){1700, .stalls = 1}, (struct times){1000, .stalls = 1}));
}

Test(benchmark_pair, a_mean_that_a_few_more_stalls_have_tripled_may_be_chance) {
    cr_expect_not(is_worse((struct times){310, .stalls = 4}, (struct times){300, .stalls = 1}));
}

Test(benchmark_pair, stalls_in_half_of_the_runs_are_not_chance) {
    cr_expect(is_worse((struct times){300, .stalls = 16}, (struct times){300, .stalls = 1}));
}

Test(benchmark_pair, another_election_is_worse_unless_only_the_node_recovers) {
    const struct benchmark_timing timing = {150000, 300000, 50000};
    const struct benchmark runs = runs_of((struct times){.usual_ms = 300});
    struct benchmark_builds builds = {.node = {timing, {runs}}, .base = {timing, {runs}}};
    for (int base_recovers = 0; base_recovers < 2; base_recovers++) {
        for (uint32_t i = 0; i < runs.run_count; i++) {
            builds.node.benchmarks[0].runs[i].figures[FIGURE_ELECTIONS] = 100;
            builds.node.benchmarks[0].runs[i].has_recovered = true;
            builds.base.benchmarks[0].runs[i].has_recovered = base_recovers;
        }
        struct benchmark_pair pair;
        benchmark_pair_judge(&builds, 0, &pair);
        cr_expect_eq(pair.is_worse, base_recovers);
    }
}

/* One of the node's runs panics. */
static bool is_finding(struct benchmark of_base, const char *of_campaign) {
    const char *const old[] = {of_campaign, nullptr};
    struct benchmark_builds builds = {.base.benchmarks[1] = of_base, .old_signatures = old};
    builds.node.benchmarks[0] =
        (struct benchmark){.failure_count = 1, .failures = {{.seed = 7, .signature = "panic/a"}}};
    struct benchmark_pair pair;
    benchmark_pair_judge(&builds, 0, &pair);
    const bool has_crash = pair.crash != nullptr;
    free(pair.crash), free(pair.needs);
    return has_crash;
}

Test(benchmark_pair, one_crash_is_a_finding_although_the_base_has_others) {
    cr_expect(is_finding(
        (struct benchmark){.failure_count = 1, .failures = {{.seed = 7, .signature = "panic/b"}}},
        "panic/c"));
}

Test(benchmark_pair, a_crash_of_the_base_in_another_benchmark_or_the_campaign_is_old) {
    cr_expect_not(is_finding(
        (struct benchmark){.failure_count = 1, .failures = {{.seed = 2, .signature = "panic/a"}}},
        nullptr));
    cr_expect_not(is_finding((struct benchmark){0}, "panic/a"));
}
