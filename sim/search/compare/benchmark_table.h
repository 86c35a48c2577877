/* benchmark_table.h - the benchmarks: each activity under each lasting condition, and a few scenarios that fit no such cell.
 *
 * In every cell n1 leads, n2 is the member that a condition strikes, and n3 is the follower that an activity needs. A leader that
 * goes through its peers in order thus meets n2 first. The texts of both rows alternate in the scenario:
 *
 *     set-up     elect n1, a write, activity.probe, condition.history, activity.history
 *     lead-in    condition.onset, a wait, activity.absence, condition.last
 *     measured   activity.steps
 *
 * A run that fails between `setup` and `end setup` is skipped. One that fails elsewhere has not recovered. */
#ifndef BENCHMARK_TABLE_H
#define BENCHMARK_TABLE_H

#include "base/common/embedded_text.h"
#include "node/catalog/node_facts.h"

enum {
    BENCHMARK_ACTIVITY_COUNT = 11,
    BENCHMARK_CONDITION_COUNT = 12,
    BENCHMARK_CELL_COUNT = BENCHMARK_ACTIVITY_COUNT * BENCHMARK_CONDITION_COUNT,
    BENCHMARK_FILE_COUNT = 5,
    /* An index counts the cells, activity by activity, and then the files. */
    BENCHMARK_COUNT = BENCHMARK_CELL_COUNT + BENCHMARK_FILE_COUNT,
    /* These are the healthy cells of the first and the last activity. */
    BENCHMARK_WRITES = 0,
    BENCHMARK_IDLE = BENCHMARK_CELL_COUNT - BENCHMARK_CONDITION_COUNT
};

/* A text that is nullptr adds nothing. */
struct benchmark_activity {
    const char *name, *title;
    uint32_t rank; /* See benchmark_is_selected(). */
    /* The cluster has five nodes, so that it keeps a quorum without n2 and one more. */
    bool has_spare_voters;
    /* Its links take 0.6 ms, so that a wait for the next heartbeat shows, even if heartbeats are frequent. The others take 3.5 ms,
     * so that each needless round trip shows. */
    bool has_fast_links;
    const char *settings;
    const char *costly_settings; /* They replace those for a node whose steps are costly. */
    const char *needs;           /* What the probe shows. It completes "needs ...". */
    const char *probe, *history, *absence;
    /* Each text is repeated, with the number of the repetition for `$`. */
    struct benchmark_step {
        uint32_t count;
        const char *text;
    } steps[4];

    /* What it may cost any Raft, even in a healthy cluster (service.c). */
    uint32_t elections;
    uint32_t refusals; /* So many requests arrive at once, and may be refused; 0: any may be. */
    uint32_t timeouts; /* Its time varies by so many of the longest election timeouts. */
    /* It is no more work than so many writes in a row; 0: it cannot be compared with them. */
    uint32_t round_trips;
    bool may_overload; /* Its requests wait for no reply, so they may overload a slower cluster. */
    bool is_forwarded; /* A request travels to another node, and is lost with its packet. */
};

struct benchmark_condition {
    const char *name, *title;
    uint32_t rank;
    const char
        *symptom; /* What poor service under it means. Related conditions share the pointer. */
    const char *settings;
    const char *history, *onset, *last;

    /* What it may cost any Raft. */
    /* The factor by which every quorum takes longer, and the same with has_fast_links; 0 means 1. */
    uint32_t slowdown, fast_slowdown;
    uint32_t loss_percent; /* Of the packets that every quorum needs. */
};

/* The files of scenarios/recovery, in the order of meson.build. */
extern const struct embedded_text benchmark_files[];

/* REQUIRES, in these four: the index is that of a cell. */
const struct benchmark_activity *benchmark_activity(size_t index);
const struct benchmark_condition *benchmark_condition(size_t index);
/* Returns the cell with the same activity in a healthy cluster. */
static inline size_t benchmark_healthy(size_t index) {
    return index - index % BENCHMARK_CONDITION_COUNT;
}

/* Returns the size of the cell's cluster. */
uint32_t benchmark_nodes(const struct node_impl *impl, size_t index);

/* That of a cell joins the names of its rows, as in "writes-silent". A healthy cell has only that of its activity. */
struct benchmark_name {
    char text[40];
};
struct benchmark_name benchmark_name(size_t index);

/* True if its events are slow, or if it is a whole server, which has many more of them. */
bool benchmark_is_costly(const struct node_impl *impl);
/* A node whose steps are costly gets only the cells whose ranks add up to at most 2. Each row still occurs among them. A node that
 * cannot form a cluster of five lacks the cells that would have no quorum in one of three. */
bool benchmark_is_selected(const struct node_impl *impl, size_t index);
/* Returns the number of cells that the node gets. */
size_t benchmark_cell_count(const struct node_impl *impl);

#endif
