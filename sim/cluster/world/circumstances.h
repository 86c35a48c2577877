/* circumstances.h - what a run has been through so far: its settings, the sizes of its
 * configurations, and the faults and events that each node has met. The conditions of known findings
 * (known_condition.h) are tested against them. They decide nothing within a run.
 *
 * A seeded run and its recording as a scenario must have the same circumstances. Loss, delay,
 * partitions and pauses are left out, because a shrunk scenario freely replaces one by another. */
#ifndef CIRCUMSTANCES_H
#define CIRCUMSTANCES_H

#include "base/common/config.h"
#include "raftsim/node.h"

struct violation;

/* ROW(id, name) */
#define MET_ROWS(ROW)                                                                              \
    ROW(CRASH, "crash")                                                                            \
    ROW(POWER_LOSS, "power-loss")                                                                  \
    ROW(SNAPSHOT, "snapshot")                                                                      \
    ROW(INSTALL, "install")                                                                        \
    ROW(TRANSFER, "transfer")                                                                      \
    ROW(MEMBERSHIP_CHANGE, "membership-change")                                                    \
    ROW(REMOVAL, "removal")                                                                        \
    ROW(LEARNER, "learner")                                                                        \
    ROW(JOINT, "joint")                                                                            \
    ROW(STEP_DOWN, "step-down")                                                                    \
    ROW(DUPLICATE, "duplicate")                                                                    \
    ROW(REORDER, "reorder")                                                                        \
    ROW(DISK_ERROR, "disk-error")                                                                  \
    ROW(CORRUPTION, "corruption")                                                                  \
    ROW(CLOCK_FAULT, "clock-fault")                                                                \
    ROW(TASK_DELAY, "task-delay")                                                                  \
    ROW(CREATION_CRASH, "creation-crash")

#define MET_ID(id, name) MET_##id,
enum met_event { MET_ROWS(MET_ID) MET_COUNT };
extern const char *const met_names[MET_COUNT];

/* All zeros: they are unknown. */
struct circumstances {
    struct cluster_config config;
    struct option_values
        defaults;            /* Of all options of the node; `config` lists the other values. */
    uint64_t voter_counts;   /* Bit i: some configuration had i voters. */
    node_set voters;         /* The nodes that were voters in some configuration. */
    node_set met[MET_COUNT]; /* The nodes that have met each event. */
    node_set involved;       /* The nodes that the finding names; 0 while there is no finding. */
    uint32_t
        opt_in_faults; /* The capabilities whose fault has happened. No condition tests them. */
};

/* Returns false if the node has no such option. */
bool circumstances_option(const struct circumstances *run, const char *name, uint32_t *value);

/* Returns the circumstances of a violation. A stall involves all nodes, and so does a violation that
 * names none. */
struct circumstances circumstances_of(const struct circumstances *run, const struct violation *v);
/* Returns those of a crash or a hang in the call of that node; 0: outside such a call. */
struct circumstances circumstances_of_death(const struct circumstances *run, node_id id);

/* Returns those of a finding that involves these nodes, or all if the set is empty. */
struct circumstances circumstances_of_nodes(const struct circumstances *run, node_set nodes);

#endif
