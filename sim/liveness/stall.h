/* stall.h - measures for how long the liveness phase has made no progress, and projects which of its
 * limits it will reach. A watch only reads the cluster, so it changes no run.
 *
 * Progress is what brings the live quorum nearer to its goal: a new stage, a client that is served,
 * or a node that stores, commits or applies more of the entries that existed when the stage began,
 * or the first one after them. Later entries and new terms do not count, because a stalled cluster
 * may elect leaders and append entries for ever. */
#ifndef STALL_H
#define STALL_H

#include "cluster.h"

/* The nodes may cause this many events each in the liveness phase, apart from `excused_events`. More
 * are a storm of messages, which could run for hours before its virtual time is over. Correct nodes
 * take up to 820 events (20,000 seeds of 1 to 9 nodes); nodes that stall until their time is over
 * take 11,000 (mutant T03). */
enum { STALL_STORM_EVENTS = 50000 };

/* The time without progress is counted in parts. A part lasts for one election timeout, or in a storm
 * for this fraction of the limit of events, so that a stall reaches either limit after about as many
 * parts. The first part also lasts for as long as a client needs to find the leader. */
enum { STALL_PARTS = 360 };

enum stall_limit {
    STALL_NO_LIMIT,
    STALL_TIME_LIMIT, /* The stage is overdue. */
    STALL_EVENT_LIMIT /* There is a storm. */
};

struct stall_point {
    uint64_t step, clock_us;
    int64_t events; /* Those that count toward a storm. Allowances can make them fall. */
};

/* The highest indexes of a node, and the steps since which it has had them, at the latest. */
struct stall_marks {
    struct stall_mark {
        uint64_t index, step;
    } last, commit, applied;
};

struct stall_watch {
    uint64_t node_events; /* The limit of events for each node. */
    uint64_t idle_steps;  /* Those of the fault phase. */

    uint64_t due_us;    /* That of the stage, which it identifies. */
    uint64_t index_max; /* Marks that rise from here on are no progress. */
    struct stall_marks marks[NODE_MAX + 1];
    uint32_t served_clients;

    uint64_t part_us, search_us;
    uint32_t parts; /* The parts that have ended since the last progress. */
    struct stall_point ends[STALL_PARTS + 1]; /* The ends of those parts; 0 is that progress. */
};

/* REQUIRES: the liveness phase has begun. */
void stall_begin(struct stall_watch *w, const struct cluster *c);
/* Follows one event, after goal_advance(). Returns true if a part ends with it. */
bool stall_observe(struct stall_watch *w, const struct cluster *c);

/* The events that count toward a storm so far, for each node. */
uint64_t stall_node_events(const struct stall_watch *w, const struct cluster *c);
enum stall_limit stall_reached_limit(const struct stall_watch *w, const struct cluster *c);
/* The limit that the stage will reach if the cluster continues as it has since its last progress.
 * There is none if the operator will intervene, if the stage ends by itself, or if it is unclear. */
enum stall_limit stall_expected_limit(const struct stall_watch *w, const struct cluster *c);

#endif
