/* slice.h - consecutive seeds of a campaign, which one worker runs, and the results of their runs. */
#ifndef SLICE_H
#define SLICE_H

#include "campaign_parameters.h"
#include "outcome.h"
#include "tally.h"
#include "time_use.h"

constexpr int SLICE_SEEDS_MAX = 64;
constexpr int SLICE_TEXTS_SIZE = 1 << 17;

/* The finished runs of a slice. They are the runs of its first `tally.runs` seeds. */
struct slice_results {
    uint32_t finding_count;
    double seconds;
    struct tally tally;
};

struct slice {
    uint64_t first, last;       /* Seeds, both included. */
    uint64_t seed;              /* The one that is running. */
    struct cluster_place place; /* Within the run of `seed`. */
    double start_time;          /* Of that run, by clock_seconds(); 0: no run is in progress. */
    bool is_timed;              /* The worker fills in `time_use`. */
    struct time_use time_use;
    /* With --check-determinism: the seed's first run is over, and slice_current() has its result. */
    _Atomic bool is_repeating;
    /* The parent may kill the worker at any instruction. The worker therefore updates the copy that
     * is not in use, and then switches to it. */
    struct slice_results results[2];
    _Atomic uint32_t version;
    /* A node may keep state between runs, so a finding may depend on the worker's earlier seeds. */
    struct seed_list earlier; /* Those before `first`. */
    bool is_before_first;     /* The worker runs `early_seed`, which is one of campaign->after. */
    uint64_t early_seed;
    struct slice_details {
        uint64_t from;  /* The first seed of this slice that the failing process ran. */
        uint32_t texts; /* The offset of its description, plus 1; 0: it has none. */
    } details[SLICE_SEEDS_MAX + 1];
    /* For each run: the known entries whose harmless findings it has continued past, by their indexes. */
    struct slice_harmless {
        uint32_t count;
        uint32_t entries[IGNORED_MAX];
        struct ignored ignored; /* The signatures of those findings, in their order. */
    } harmless[SLICE_SEEDS_MAX + 1];
    uint64_t ends_us[SLICE_SEEDS_MAX + 1]; /* The virtual time of each run; 0: it has failed. */
    struct ignored ignored;                /* In the run of `seed`. */
    bool has_other_bytes; /* Two runs of a seed have differed only in the bytes of packets. */
    uint32_t texts_size;
    char texts[SLICE_TEXTS_SIZE]; /* The strings of the descriptions, one after the other. */
    struct outcome findings[];    /* One per seed, and one for a death after the last run. */
};

/* Runs the remaining seeds. REQUIRES: the process is a worker, which always passes the same
 * campaign and the same address. */
void slice_run(const struct campaign *campaign, struct slice *slice);

/* Runs the seeds of campaign->after, as a worker does. `seed` shows the one in progress. */
void slice_run_after(const struct campaign *campaign, struct simulator *s, uint64_t *seed);

const struct slice_results *slice_results(const struct slice *slice);
/* Returns the place for the result of the current seed, which is a finding if it fails. */
struct outcome *slice_current(struct slice *slice);
/* Adds that result to the finished runs. `sequences` has observed the run in the cluster `c`; each may be
 * nullptr. */
void slice_add_run(const struct campaign *campaign, struct slice *slice, bool has_failed,
                   const struct sequence_watch *sequences, const struct cluster *c);

/* Fills in what the worker knew of findings[index]. The description may be empty. */
void slice_explain(const struct campaign *campaign, const struct slice *slice, uint32_t index,
                   struct outcome_origin *out);

/* Advances to the next seed, or returns false if none needs to run. `finding` is that of the
 * current seed, or nullptr. */
[[nodiscard]] bool slice_advance(const struct campaign *campaign, struct slice *slice,
                                 const struct outcome *outcome);

#endif
