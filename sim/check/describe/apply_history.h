/* apply_history.h - what the state machines of all nodes did last. Below level 2 that is all that is
 * known of their logs. The cluster does not keep it, so an observer that shows logs does. */
#ifndef APPLY_HISTORY_H
#define APPLY_HISTORY_H

#include "cluster/world/cluster.h"

constexpr int APPLY_HISTORY_MAX = 4096;

enum apply_kind {
    APPLY_UNKNOWN, /* The node has not reached the index, or the history has forgotten it. */
    APPLY_NOTHING, /* The node has passed the index without a command. */
    APPLY_COMMAND,
    APPLY_IGNORED, /* The command was a duplicate, or its session had expired. */
    APPLY_RESTORE, /* A snapshot has covered the index. */
    APPLY_START    /* Only in records: an incarnation begins at the index. */
};

struct apply_record {
    enum apply_kind kind;
    node_id node;
    uint64_t index, command;
};

/* All zeros is an empty history. */
struct apply_history {
    uint64_t count; /* All records so far; the last APPLY_HISTORY_MAX of them are kept. */
    struct apply_record records[APPLY_HISTORY_MAX];
};

/* Must get every action of the run. */
void apply_history_add(struct apply_history *h, const struct cluster *c, const struct performed *p);
/* Returns what the node did at the index when it last passed it, in any incarnation. */
struct apply_record apply_history_find(const struct apply_history *h, node_id id, uint64_t index);

#endif
