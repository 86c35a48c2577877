/* status.h - what a hosted node has reported of itself, in the terms of node.h. */
#ifndef STATUS_H
#define STATUS_H

#include "calls.h"

struct status {
    struct node_view view;
    struct node_members members;
    /* The last configuration that the last update showed as both committed and compacted. It has no
     * voters if there was none. */
    struct node_members compacted_members;
    uint64_t match[NODE_MAX + 1], next[NODE_MAX + 1];
    uint64_t changed_from; /* The first entry that the last update changed; 0: none. */
    /* The last file operation of the event in which the term or vote, or an entry, first appeared. */
    uint64_t vote_written, written[NODE_LOG_MAX];
    /* The same for the last snapshot beyond the log. The entries up to its index were never reported. */
    uint64_t skipped_index, skipped_written;
    struct node_entry entries[NODE_LOG_MAX]; /* By index modulo NODE_LOG_MAX, as is `written`. */
    struct host_status
        given;         /* As the node gave it, but counted from 1; it may be ahead of the rest. */
    bool has_reported; /* This incarnation has given a status. */
    uint32_t deferred_count; /* The events whose status was deferred, since the last full update. */
    bool has_written;        /* An event since the last full update has changed a file. */
};

/* Makes the report that of a node which has revealed nothing. */
void status_reset(struct status *r, const struct host_config *config);
/* Reads r->given from the node. False: the node has panicked, or has broken a rule of host.h. */
[[nodiscard]] bool status_read(struct status *r, const struct host_impl *impl, void *node,
                               struct calls *calls);
/* Updates the rest from that status and from the node's log, unless it is deferred. `has_written`: the
 * event has changed a file. False: as above, and the view is unchanged. */
[[nodiscard]] bool status_update(struct status *r, const struct host_impl *impl, void *node,
                                 struct calls *calls, bool has_written);

static inline const struct node_entry *status_entry(const struct status *r, uint64_t index) {
    return &r->entries[index % NODE_LOG_MAX];
}

/* The last file operation that the entry may need, or the term and vote for index 0. */
static inline uint64_t status_written(const struct status *r, uint64_t index) {
    if (index == 0) return r->vote_written;
    if (index > r->view.last) return UINT64_MAX;
    return index <= r->skipped_index ? r->skipped_written : r->written[index % NODE_LOG_MAX];
}

#endif
