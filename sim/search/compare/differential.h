/* differential.h - counts the findings of a node and of its base, which is the build before a change.
 *
 * Each signature has a row. Its status (decision.h) follows from the counts of all rows, so a merge can add up
 * the counts of shards, and decide again. */
#ifndef DIFFERENTIAL_H
#define DIFFERENTIAL_H

#include "benchmark_pair.h"
#include "decision.h"
#include "search/campaign/campaign.h"

/* The base_outcome as it is reported, for a scenario of any length. A later value makes a better example. */
enum base_answer {
    ANSWER_NONE, /* There is no scenario. */
    ANSWER_FAILS,
    ANSWER_FAILS_VARIED,
    ANSWER_DEVIATES,
    ANSWER_COMPLETES,
    ANSWER_COUNT
};

/* The seeds in which both builds have a signature, or only one. */
struct seed_counts {
    uint64_t both, only_node, only_base;
    /* The seeds of only_node in which the base's run has ended at a finding that the node lacks. That
     * finding may have hidden this one. */
    uint64_t hidden;
    uint64_t hidden_in_node; /* The same for the seeds of only_base. */
};

static inline uint64_t seed_counts_node(const struct seed_counts *c) {
    return c->both + c->only_node;
}
static inline uint64_t seed_counts_base(const struct seed_counts *c) {
    return c->both + c->only_base;
}

struct compared {
    char signature[OUTCOME_SIGNATURE_MAX];
    enum outcome_kind kind;
    /* A bug under one option must not excuse it under the defaults, so those seeds also have their own counts. */
    struct seed_counts all, defaults;
    /* The seeds of all.only_node in which it is the first signature that the base lacks. */
    uint64_t runs;
    uint64_t outcomes[BASE_OUTCOME_COUNT];
    uint64_t searches, search_hits; /* Those of base_search.h, and those that have found it. */
    uint64_t seed; /* The seed of the example: the one that was examined, or else the first. */
    char *again, *scenario;  /* Its command, and the path of its scenario; owned, or nullptr. */
    enum base_answer answer; /* What the base does in that scenario. */
    bool is_shown;           /* It has been reported as a new finding, so its decision is final. */
    /* These are valid after differential_conclude(). */
    struct decision decision;
    bool is_judged_by_defaults;
};

/* An empty comparison is all zeros. */
struct differential {
    char *base, *build;  /* The name and the build of the base; owned. */
    uint64_t base_runs;  /* The seeds that the base has run. */
    uint64_t affected;   /* The seeds in which the node has any finding. */
    uint64_t uncompared; /* Those of them that an interrupt has kept the base from running. */
    /* The seeds that both builds pass, and those of them whose runs end at the same virtual time. */
    uint64_t passed, same_end;
    bool
        is_merged; /* The base cannot be searched any more, so the shards' examination counts as its search. */
    bool has_more_seeds; /* The counts are not final. */
    size_t count;
    struct compared *rows; /* Owned. */
    /* The runs in which the node has a finding, after differential_conclude(). Each counts once. */
    struct affected_runs {
        uint64_t failed, unexamined, undecided, old;
    } runs;
    struct recovery_times base_recovery;
    struct benchmark_pairs benchmarks;
};

/* Returns the place after the last row. C allows no arithmetic on the nullptr of an empty comparison. */
static inline const struct compared *differential_end(const struct differential *d) {
    return d->count > 0 ? d->rows + d->count : d->rows;
}

/* Returns the index of the row, which is added if there is none. Adding one invalidates all
 * pointers to rows. */
size_t differential_row(struct differential *d, const char *signature, enum outcome_kind kind);
void differential_free(struct differential *d);

const char *diff_status_name(enum diff_status status);

/* Returns the row's counts by which it is judged: those of all seeds, unless the defaults show more. */
const struct seed_counts *differential_judged_seeds(const struct differential *d,
                                                    const struct compared *row);
struct decision_evidence differential_evidence(const struct differential *d,
                                               const struct compared *row);
struct decision differential_decide(const struct differential *d, const struct compared *row);
static inline bool differential_is_examined(const struct compared *row) {
    return decision_count_scenarios(row->outcomes) > 0;
}

/* These are true if the base has hung in any run, and if only the node has. */
bool differential_has_old_hang(const struct differential *d);
bool differential_has_new_hang(const struct differential *d);

/* Returns the checks that the node has violated in any seed. */
check_set differential_violated_checks(const struct differential *d);
/* Returns the signatures that the base has with default options, followed by nullptr. The caller frees only the
 * array. */
const char **differential_base_signatures(const struct differential *d);
/* True if neither build has the signature any more, because its findings did not repeat. */
bool differential_is_empty(const struct compared *row);

/* Stores each decision. Counts the runs with a new finding and the nondeterministic ones as failures, and those with only old
 * findings as known. */
void differential_conclude(struct differential *d, uint64_t nondeterministic,
                           struct campaign_result *result);

#endif
