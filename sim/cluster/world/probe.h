/* probe.h - finds out what a node would know after a restart, by starting a throw-away copy of it.
 * The checks need this for a node whose writes are opaque. A probe has no influence on the run. */
#ifndef PROBE_H
#define PROBE_H

#include "cluster.h"

struct text;

struct probe {
    struct node_view view;
    struct node_members members;
    struct node_entry entries[NODE_LOG_MAX]; /* From view.snapshot.index + 1 on. */
    bool has_failed;                         /* The copy has panicked, and the rest is empty. */
    bool is_too_long;       /* It has failed only because the simulator cannot hold its log. */
    bool has_exited;        /* It has called exit() in its start. */
    const char *state_file; /* It has failed because it has read this file in TMPDIR; or nullptr. */
    char kind[64], reason[200];
    char backtrace[8192]; /* The text of its panic after the first line. */
};

/* The caller frees the result. nullptr: there is no memory. */
struct probes *probes_new(void);
/* Forgets the results of the last run. */
void probes_clear(struct cluster *c);
/* From now on, `watch` is called before and after each copy runs, so that it can measure them. */
void probes_watch(struct cluster *c, void (*watch)(bool is_begin));

/* The node after a power loss that keeps only what is durable now. Borrowed until the next call. */
const struct probe *probe_durable(const struct cluster *c, node_id id);
/* The node after a crash that loses none of its writes, not even those that its present event has yet
 * to carry out. Borrowed until the next call of any probe. */
const struct probe *probe_written(const struct cluster *c, node_id id);
/* The node after a wipe. Borrowed until the next call of any probe. */
const struct probe *probe_empty(const struct cluster *c, node_id id);
/* The last probe_durable() that has failed, if that was since the last step; else nullptr. */
const struct probe *probe_last_failure(const struct cluster *c);
/* Adds the writes that probe_durable() leaves out, in the words of files_lost(). */
void probe_add_losses(struct text *t, const struct cluster *c, node_id id);
/* True if the live node has synced all that it had written when it first reported its entry at
 * `index`, or its term and vote for index 0. That suggests the result of a probe, at no cost. */
static inline bool probe_is_synced(const struct cluster *c, node_id id, uint64_t index) {
    return c->disk_driver->is_synced(c, id, index);
}
/* Fills c->disks[id] with what a hosted node that has crashed will start from. */
void probe_fill_disk(struct cluster *c, node_id id);

#endif
