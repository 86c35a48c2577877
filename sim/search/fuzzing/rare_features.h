/* rare_features.h - counts the runs that reach each feature: an edge of the node's code, a coverage point,
 * or a sequence of changes. */
#ifndef RARE_FEATURES_H
#define RARE_FEATURES_H

#include "cluster/world/cluster.h"
#include "counters.h"

constexpr int FEATURES_REGIONS_MAX = 16;

struct features {
    struct counters regions[FEATURES_REGIONS_MAX];
    size_t region_count;
    uint64_t run_count;
    uint64_t *runs; /* By feature, numbered through all regions: the runs that have reached it. */
};

struct novelty {
    bool has_new;  /* No earlier run has reached one of its features. */
    double rarity; /* Each feature adds about the number of runs in which it occurs once. */
};

/* Takes the counters of the loaded code, the coverage points of the cluster, and `more`. */
void features_begin(struct features *f, const struct cluster *c, struct counters more);
void features_free(struct features *f);
/* Counts the features of the run that has just ended. */
struct novelty features_end_run(struct features *f);

#endif
