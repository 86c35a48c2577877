/* stall.h - measures for how long the liveness phase has made no progress, and decides when that is a
 * stall. A watch only reads the cluster, so it changes no run.
 *
 * Progress is what brings the live quorum nearer to its goal: a new stage, a client that is served,
 * or a node that stores, commits or applies more entries. Only the entries that existed when the
 * stage began count, and the first one after them. Later entries and new terms do not count,
 * because a stalled cluster may elect leaders and append entries for ever.
 *
 * Under a stable leader, progress does not depend on chance, so the limit is short. Elections are
 * random, so a cluster without a stable leader has until the deadline of the stage (goal.c).
 * Nodes that do not report their roles have a stable leader while they keep executing new commands,
 * or answering the heartbeats of one node. Executables also have the short limit while their requests get no new error. */
#ifndef STALL_H
#define STALL_H

#include "cluster/world/cluster.h"

/* The nodes may cause this many events each in the liveness phase, apart from `excused_events`.
 * More are a storm of messages, which could run for hours before its virtual time is over. Correct
 * nodes take up to 820 events (20,000 seeds of 1 to 9 nodes); nodes that stall until the deadline
 * take 11,000 (mutant T03). Events also count as time: a tenth of this number counts as a tenth of
 * the deadline. */
constexpr int STALL_STORM_EVENTS = 50000;

constexpr int STALL_ERRORS_MAX = 64; /* Any further kind of error always counts as a new one. */

enum stall_limit {
    STALL_NO_LIMIT,
    STALL_TIME_LIMIT,
    STALL_EVENT_LIMIT /* There is a storm. */
};

struct progress_point {
    uint64_t step, clock_us;
    /* The events that count toward a storm. Each accepted request excuses some, so the number can
     * fall. */
    int64_t events;
};

/* The highest last, commit and applied index of a node. Each has the step in which the node reached
 * it, or in which the stage began. */
struct stall_marks {
    struct stall_mark {
        uint64_t index, step;
    } last, commit, applied;
};

struct stall_watch {
    uint64_t node_events; /* The limit of events for each node. */
    uint64_t idle_steps;  /* The idle steps of the fault phase. */
    uint64_t event_ns;    /* The time for which one event counts. */
    uint64_t timeout_us;  /* The longest election timeout. */
    uint64_t search_us;   /* The time that a client needs to find the leader. */
    /* The limits of the time without progress: under a stable leader, and in any case. */
    uint64_t stable_limit_us, limit_us;
    /* A storm reaches `stable_limit_us` once its events count for this many election timeouts more
     * than have passed. */
    uint32_t storm_elections;

    enum goal_stage stage;
    uint32_t requests;  /* The operator's requests for the present removal. */
    uint64_t due_us;    /* The deadline of the stage. It changes with the goal. */
    uint64_t index_max; /* A mark that has reached it makes no more progress. */
    struct stall_marks marks[NODE_MAX + 1];
    uint64_t terms[NODE_MAX + 1];
    uint32_t served_clients;
    /* These two apply without roles: the highest applied index, and the event that has applied it. */
    uint64_t executed_index;
    struct progress_point executed;
    node_id leader; /* The presumed one, while its heartbeats are answered. */
    /* For each kind of error of an executable's requests, the first request that has failed with it. */
    kv_id errors[STALL_ERRORS_MAX];
    uint32_t error_count;

    struct progress_point progress; /* The last progress. */
    struct progress_point stable;   /* The last progress, election or removal request. */
    struct progress_point middle;   /* The last event in the first half of `stable_limit_us`. */
    uint64_t waited_us, stable_waited_us; /* Since `progress`, and since `stable`. */
};

/* `is_screening` selects the much shorter limits with which the shrinker tests its candidates. A
 * few correct runs in a thousand exceed those. REQUIRES: the liveness phase has begun. */
void stall_begin(struct stall_watch *w, const struct cluster *c, bool is_screening);
/* Follows one event, after goal_advance(). */
void stall_observe(struct stall_watch *w, const struct cluster *c);

/* True if there has been no progress for that many election timeouts, apart from the time that a
 * client needs to find the leader. */
static inline bool stall_has_lasted(const struct stall_watch *w, uint32_t timeouts) {
    return w->waited_us >= w->search_us + timeouts * w->timeout_us;
}

/* The events that count toward a storm so far, for each node. */
uint64_t stall_node_events(const struct stall_watch *w, const struct cluster *c);
enum stall_limit stall_reached_limit(const struct stall_watch *w, const struct cluster *c);
/* Like stall_reached_limit(), but with a quarter of the time limits. It decides whether a run that
 * cannot continue, for example because a log is full, is a stall. */
enum stall_limit stall_near_limit(const struct stall_watch *w, const struct cluster *c);

#endif
