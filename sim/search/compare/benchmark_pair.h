/* benchmark_pair.h - runs the recovery benchmarks on a node and on its base, and decides which have become worse.
 *
 * Each benchmark begins with a few seeds, in proportion to those of the campaign. Their number doubles while
 * any figure of the node looks worse, so only a suspicious benchmark costs much. */
#ifndef BENCHMARK_PAIR_H
#define BENCHMARK_PAIR_H

#include "benchmark.h"

/* The benchmarks begin with one seed for so many of the campaign. A shorter campaign runs none. */
constexpr int CAMPAIGN_SEEDS_PER_BENCHMARK_SEED = 200;

struct benchmark_builds {
    struct {
        struct benchmark_timing timing;
        struct benchmark benchmarks[BENCHMARK_COUNT];
    } node, base;
    /* The signatures that the base has shown with default options, followed by nullptr. */
    const char *const *old_signatures;
    uint32_t seeds_max; /* For each benchmark. */
};

struct benchmark_pair {
    struct benchmark_name name;
    size_t index; /* Only the process that has run the benchmark knows it. */
    struct benchmark_figures node, base;
    char *needs;     /* Why it was skipped; owned, or nullptr. */
    char *crash;     /* The signature of a failure that only the node has; owned, or nullptr. */
    bool is_checked; /* As in struct benchmark_failure. */
    bool is_worse;
    enum figure figure; /* The first one that is worse. */
    uint64_t seed;      /* That of the failure, or the node's worst seed by that figure. */
    char *again;        /* The command that replays it; owned, or nullptr. */
};

/* The benchmarks that have run, in the order of their names. Those of a shard's file may have any names. All zeros: none. */
struct benchmark_pairs {
    struct benchmark_pair *items;
    size_t count;
};

/* Takes over what the pair owns. */
void benchmark_pairs_add(struct benchmark_pairs *pairs, const struct benchmark_pair *pair);
void benchmark_pairs_free(struct benchmark_pairs *pairs);

void benchmark_pair_judge(const struct benchmark_builds *b, size_t index,
                          struct benchmark_pair *out);
/* Runs the benchmarks of the campaign's shard, which has run that many seeds, and which a finding may have
 * stopped. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool benchmark_pairs_run(const struct campaign *node, const struct campaign *base,
                                       uint64_t seeds, bool is_stopped,
                                       const char *const *old_signatures,
                                       struct benchmark_pairs *out);

#endif
