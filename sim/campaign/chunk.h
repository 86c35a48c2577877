/* chunk.h - consecutive seeds of a campaign, which one worker runs, and the results of their runs. */
#ifndef CHUNK_H
#define CHUNK_H

#include "campaign_plan.h"
#include "finding.h"
#include "tally.h"

struct chunk {
    uint64_t seed, last;        /* The seeds that remain, from the one that is running. */
    struct cluster_place place; /* Within the run of `seed`. */
    struct tally tally;
    uint32_t finding_count;
    struct finding findings[]; /* One per seed, and one for a death after the last run. */
};

/* Runs the remaining seeds. REQUIRES: the process is a worker, which always passes the same
 * campaign and the same address. */
void chunk_run(const struct campaign *campaign, struct chunk *chunk);

/* Advances to the next seed, or returns false if none needs to run. `finding` is that of the
 * current seed, or NULL. */
bool chunk_advance(const struct campaign *campaign, struct chunk *chunk,
                   const struct finding *finding);

#endif
