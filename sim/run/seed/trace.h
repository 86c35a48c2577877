/* trace.h - the trace of a run: one entry per action, written as the run proceeds.
 *
 *     step       time  action => what it caused
 *       12   0.012345  deliver n1 -> n2 append 2/4 prev 2/3 commit 3 term 2 => appends 2/4
 *                      n1 L2 v1 c3 2/4    n2 F2 v1 c3 *2/4
 *
 * The nodes follow if a value of theirs has changed: role and term, vote, commit index, last log
 * entry as term/index. Below level 2 the applied index replaces what the node does not reveal. The
 * log lines of a hosted node follow its action, after a `|`. On request, each Raft log that has changed
 * comes last (log_text.h). The trace is an observer of the cluster and changes nothing. To see more of a
 * run, run it again. */
#ifndef TRACE_H
#define TRACE_H

#include <stdio.h>

#include "base/common/json_writer.h"
#include "check/describe/describe.h"
#include "check/describe/log_text.h"
#include "check/describe/run_history.h"
#include "cluster/engine/engine.h"

constexpr int TRACE_LINE_MAX = 8192;
constexpr int TRACE_LAST_MAX = 1000;

enum trace_format {
    TRACE_TEXT,  /* A value that changed is marked with a '*'. */
    TRACE_COLOR, /* A value that changed is bold. */
    TRACE_JSON   /* One object a line. */
};

/* An action with what it caused, and the nodes after it. */
struct trace_entry {
    /* The action and the log lines of its node, which may grow by escapes; JSON: an object. */
    char line[TRACE_LINE_MAX + 3 * PERFORMED_LOGS_MAX];
    char nodes[TRACE_LINE_MAX]; /* Each line begins with a '\n'; JSON: "". */
    bool has_changed;           /* A node has changed; otherwise `nodes` need not be printed. */
    /* With `has_logs`, the logs of all nodes and of those that have changed, as `nodes` has lines. */
    char logs[TRACE_LINE_MAX], changed_logs[TRACE_LINE_MAX];
};

/* The last entries of a trace, which may lie in shared memory. */
struct trace_ring {
    uint32_t capacity;
    uint64_t count; /* All entries so far; the last `capacity` of them are kept. */
    struct trace_entry entries[];
};
size_t trace_ring_size(uint32_t capacity);
void trace_ring_print(const struct trace_ring *ring, FILE *out);
/* Writes the entries as an array. REQUIRES: their format is TRACE_JSON. */
void trace_ring_put(const struct trace_ring *ring, struct json_writer *w, const char *key);

struct trace {
    struct observer observer; /* First: the observer is the trace. */
    enum trace_format format;
    uint64_t from;           /* Nothing is written before that step. */
    bool is_resumed;         /* Another trace has ended with the first action of that step. */
    uint64_t until;          /* Nothing is written after that step; 0: no limit. */
    node_set nodes;          /* Only these nodes and their actions; 0: all. */
    bool has_logs;           /* The log of a node is shown whenever it changes. */
    FILE *out;               /* Gets each entry at once; nullptr: none. */
    struct trace_ring *ring; /* Gets each entry; nullptr: none. */
    struct operation_names names;
    bool has_begun;
    /* The nodes after the last entry. */
    struct trace_cell {
        bool is_alive;
        bool has_sent_role; /* Decoded messages have shown the role and the term. */
        enum node_role role;
        node_id vote;
        uint64_t term, commit, last, last_term, applied;
    } cells[NODE_MAX + 1];
    char logs[NODE_MAX + 1][LOG_TEXT_LINE_SIZE]; /* With `has_logs`; "": not yet read. */
    struct apply_history history;
    struct run_history run;
    node_set doomed; /* The nodes for which a crash within a step is planned. */
};

/* Initialises a trace. The caller then sets the fields from `format` to `names`. */
void trace_begin(struct trace *t);
/* After the run: adds the packets and faults to the evidence of its violation, and writes the logs that explain
 * it, as violation_logs_write() does. */
void trace_explain(const struct trace *t, const struct cluster *c, struct violation *v,
                   struct description *out);

#endif
