/* describe.h - the state of a cluster in words: one line for each node, and what a liveness phase still
 * waits for. The texts do not influence a run. */
#ifndef DESCRIBE_H
#define DESCRIBE_H

#include "cluster/world/cluster.h"

constexpr int DESCRIPTION_LOGS_SIZE = 4096;

/* The texts consist of whole lines. A text that is too long is cut off and ends with the line
 * "...". */
struct description {
    char state[16384];    /* A line for each node. */
    char waits_for[4096]; /* A line for each thing that keeps the liveness phase from its goal. */
    char backtrace[8192]; /* The frames of a panic or a crash, or the stacks of tasks. */
    /* The logs that explain a violation. Only a traced run has them (trace_explain). */
    char logs[DESCRIPTION_LOGS_SIZE];
    char log_lines[4096]; /* What the blamed node has logged last (log_history.h). */
};

struct text;
/* Adds the text of a node as printable lines, each with its end. If `out` is full, its last line
 * ends with "...". */
void describe_lines(const char *text, struct text *out);

/* Describes the cluster as it is now. */
void describe_cluster(const struct cluster *c, struct description *out);
/* The same after a liveness failure, with the stacks of the nodes' tasks. */
void describe_stall(const struct cluster *c, struct description *out);

/* A line for each thing that keeps the liveness phase from its goal, each with its end. At least one
 * until the goal is reached. */
void describe_goal(const struct cluster *c, char *text, size_t size);
/* The kind of the first of these lines. Stalls of different kinds have different causes. */
enum waiting_for {
    WAITING_ELECTION,
    WAITING_TRANSFER,
    WAITING_MEMBERSHIP_CHANGE,
    WAITING_REPLIES, /* Commands are applied, but not answered. */
    WAITING_REPLICATION,
    WAITING_CLIENTS,
    WAITING_QUIESCENCE,
    WAITING_SHUTDOWN,
    WAITING_COUNT
};
enum waiting_for describe_waiting(const struct cluster *c);
/* Returns the name of that kind, which is part of the signature of a stall. */
const char *describe_waiting_for(const struct cluster *c);
/* Returns the kinds of all of these lines as a set, so that stalls can be compared in more detail. */
uint32_t describe_waits(const struct cluster *c);

/* True if the node is a learner in its leader's configuration or, if no node leads, in its own. A
 * learner that has never been served does not know that it is one. */
bool describe_is_learner(const struct cluster *c, node_id id);
/* "voters {n1 n2 n3}, learners {n4}" */
void describe_members(struct text *t, const struct node_members *m);

#endif
