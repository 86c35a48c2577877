/* rare_features.h - counts the runs that reach each feature, which is an edge of the node's code or a coverage
 * point, and notes the step at which a run first reaches a rare one. */
#ifndef RARE_FEATURES_H
#define RARE_FEATURES_H

#include "cluster/world/cluster.h"
#include "counters.h"

/* A feature is rare while at most one in so many counted runs has reached it. */
enum { FEATURES_RARE_ONE_IN = 16, FEATURES_REGIONS_MAX = 16 };

/* The moment at which a run has first reached a rare feature. */
struct arrival {
    uint32_t feature;
    uint32_t step;       /* Where a phase of a plan must begin to keep the run up to here. */
    uint32_t busy_steps; /* Those that count toward the length of the plan. */
};

struct features {
    struct counters regions[FEATURES_REGIONS_MAX];
    size_t region_count;
    size_t count;       /* The features are numbered through all regions. */
    uint64_t run_count; /* The counted runs. */
    uint64_t *runs;     /* By feature: the counted runs that have reached it. */
    uint8_t *awaited; /* By feature: all bits are set if it is rare and this run lacks it so far. */

    /* Of the present run. */
    struct arrival *arrivals;
    size_t arrival_count;
    uint32_t
        *reached; /* After features_end_run(): its rare features, also those after its faults. */
    size_t reached_count;
};

/* Takes the counters of the loaded code, and the coverage points of the cluster. */
void features_begin(struct features *f, const struct cluster *c);
void features_free(struct features *f);

static inline bool features_is_rare(const struct features *f, size_t feature) {
    return f->runs[feature] <= f->run_count / FEATURES_RARE_ONE_IN;
}

void features_begin_run(struct features *f);
/* Adds the arrivals since the last call. The time that it takes grows with `count`. */
void features_poll(struct features *f, const struct cluster *c);
/* Only independent runs may be counted, because others would make a feature look common. Returns true if
 * this is the first counted run that has reached some feature. */
bool features_end_run(struct features *f, bool is_counted);

#endif
