/* chunk.h - consecutive seeds of a campaign, which one worker runs, and the results of their runs. */
#ifndef CHUNK_H
#define CHUNK_H

#include "campaign_plan.h"
#include "finding.h"
#include "tally.h"

/* The finished runs of a chunk. Their seeds are its first `tally.runs` ones. */
struct chunk_results {
    struct tally tally;
    uint32_t finding_count;
    double seconds;
};

struct chunk {
    uint64_t first, last;       /* Seeds, both included. */
    uint64_t seed;              /* The one that is running. */
    struct cluster_place place; /* Within the run of `seed`. */
    double start_time;          /* Of that run, by clock_seconds(); 0: no run is in progress. */
    /* With --check-determinism: the seed's first run is over, and chunk_current() has its result. */
    _Atomic bool is_repeating;
    /* The parent may kill the worker at any instruction. The worker therefore updates the copy that
     * is not in use, and then switches to it. */
    struct chunk_results results[2];
    _Atomic uint32_t version;
    struct finding findings[]; /* One per seed, and one for a death after the last run. */
};

/* Runs the remaining seeds. REQUIRES: the process is a worker, which always passes the same
 * campaign and the same address. */
void chunk_run(const struct campaign *campaign, struct chunk *chunk);

const struct chunk_results *chunk_results(const struct chunk *chunk);
/* Returns the place for the result of the current seed, which is a finding if it fails. */
struct finding *chunk_current(struct chunk *chunk);
/* Adds that result to the finished runs. `sequences` has observed the run; it may be NULL. */
void chunk_add_run(struct chunk *chunk, bool has_failed, const struct sequence_watch *sequences);

/* Advances to the next seed, or returns false if none needs to run. `finding` is that of the
 * current seed, or NULL. */
bool chunk_advance(const struct campaign *campaign, struct chunk *chunk,
                   const struct finding *finding);

#endif
