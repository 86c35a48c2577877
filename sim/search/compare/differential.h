/* differential.h - decides which findings of a node are new, compared with its base, which is the
 * build before a change.
 *
 * Each signature has a row. Its status follows from the counts of all rows, so a merge can add up
 * the counts of shards, and decide again.
 *
 * A change of the timing moves old bugs to other seeds, so a rare old bug may occur in only one
 * build by chance. That happens to both builds equally often. The number of findings that only the
 * base has therefore shows how much the timing has changed, and so how much evidence is needed that
 * a finding of only the node is new. */
#ifndef DIFFERENTIAL_H
#define DIFFERENTIAL_H

#include "benchmark_pair.h"
#include "search/campaign/campaign.h"

/* DIFF_NEW fails the job. An old bug gets it too, if only the change can have made it so frequent. */
enum diff_status { DIFF_NEW, DIFF_UNDECIDED, DIFF_FIXED, DIFF_OLD, DIFF_COUNT };

/* How strongly the counts of its seeds indicate that a signature is new. */
enum diff_confidence {
    CONFIDENCE_LOW, /* It has gained only a few seeds. */
    /* It has gained significantly many seeds; or the base lacks it, and it has enough seeds for a
     * proof by scenarios. */
    CONFIDENCE_HIGH,
    CONFIDENCE_CERTAIN /* It is new, unless the base turns out to have its bug. */
};

/* What the base does in the shrunk scenario of a finding of the node. */
enum base_outcome {
    /* It has the same signature, in that scenario or a variation of it; or both builds stall in it. */
    BASE_FAILS,
    BASE_COMPLETES, /* It performs every action, without that signature. */
    BASE_DEVIATES,  /* An action is impossible, or another finding ends the run. */
    /* It lacks the signature, but the scenario is so long that it only repeats the seed. */
    BASE_UNTESTED,
    BASE_OUTCOME_COUNT
};

/* The same as it is reported, for a scenario of any length. A later value makes a better example. */
enum base_answer {
    ANSWER_NONE, /* There is no scenario. */
    ANSWER_FAILS,
    ANSWER_FAILS_VARIED,
    ANSWER_DEVIATES,
    ANSWER_COMPLETES,
    ANSWER_COUNT
};

struct compared {
    char signature[FINDING_SIGNATURE_MAX];
    enum finding_kind kind;
    uint64_t both, only_node, only_base; /* The seeds in which these builds have the signature. */
    /* The seeds of only_node in which it is the first signature that the base lacks. */
    uint64_t runs;
    /* The seeds of only_node in which the base's run has ended at a finding that the node lacks. That
     * finding may have hidden this one. */
    uint64_t hidden;
    uint64_t outcomes[BASE_OUTCOME_COUNT];
    uint64_t searches, search_hits; /* Those of base_search.h, and those that have found it. */
    uint64_t seed; /* The seed of the example: the one that was examined, or else the first. */
    char *again, *scenario;  /* Its command, and the path of its scenario; owned, or NULL. */
    enum base_answer answer; /* What the base does in that scenario. */
    bool is_shown;           /* It has been reported as a new finding, which is final. */
};

/* An empty comparison is all zeros. */
struct differential {
    char *base, *build;  /* The name and the build of the base; owned. */
    uint64_t base_runs;  /* The seeds that the base has run. */
    uint64_t affected;   /* The seeds in which the node has any finding. */
    uint64_t uncompared; /* Those of them that an interrupt has kept the base from running. */
    bool has_more_seeds; /* The counts are not final. */
    size_t count;
    struct compared *rows; /* Owned. */
    struct recovery_times base_recovery;
    struct benchmark_pair benchmarks[BENCHMARK_COUNT];
};

/* Returns the place after the last row. C allows no arithmetic on the NULL of an empty comparison. */
static inline const struct compared *differential_end(const struct differential *d) {
    return d->count > 0 ? d->rows + d->count : d->rows;
}

/* Returns the index of the row, which is added if there is none. Adding one invalidates all
 * pointers to rows. */
size_t differential_row(struct differential *d, const char *signature, enum finding_kind kind);
void differential_free(struct differential *d);

const char *diff_status_name(enum diff_status status);
enum diff_status differential_status(const struct differential *d, const struct compared *row);
/* True if the node has the signature at least twice as often, but the base fails its scenarios too. */
bool differential_is_more_frequent(const struct differential *d, const struct compared *row);
/* True if a search of the base (base_search.h) could still show that the signature is old. */
bool differential_wants_search(const struct differential *d, const struct compared *row);
/* These are true if the base has hung in any run, and if only the node has. */
bool differential_has_old_hang(const struct differential *d);
bool differential_has_new_hang(const struct differential *d);
/* True if the scenario of another seed could change the status. */
bool differential_wants_scenario(const struct differential *d, const struct compared *row);
enum diff_confidence differential_confidence(const struct differential *d,
                                             const struct compared *row);
/* True if an old bug could miss its scenario on the base merely because the timing has changed. */
bool differential_doubts_timing(const struct differential *d, const struct compared *row);
/* True if an undecided signature has more evidence than a harmless change usually produces. */
bool differential_is_suspicious(const struct differential *d, const struct compared *row);
bool differential_is_examined(const struct compared *row);
/* True for a crash, and for the violation of a rule that is not about progress or availability. */
bool differential_is_about_safety(const struct compared *row);

/* Returns the signatures that the base has, followed by NULL. The caller frees only the array. */
const char **differential_base_signatures(const struct differential *d);
/* True if neither build has the signature any more, because its findings did not repeat. */
bool differential_is_empty(const struct compared *row);

/* The runs in which the node has a finding. Each counts once. */
struct affected_runs {
    uint64_t failed, unexamined, undecided, old;
};
struct affected_runs differential_affected_runs(const struct differential *d);
/* Counts the runs with a new finding and the nondeterministic ones as failures, and those with only old
 * findings as known. */
void differential_count_runs(const struct differential *d, uint64_t nondeterministic,
                             struct campaign_result *result);

#endif
