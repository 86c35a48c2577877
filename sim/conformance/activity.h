/* activity.h - an observer that notes what the nodes did at all in a conformance test. It shows
 * whether the subject of the test has happened, and why the test may have failed. */
#ifndef ACTIVITY_H
#define ACTIVITY_H

#include "cluster.h"

/* Each flag is about any node, at any time of one run. */
struct activity {
    struct observer observer; /* First, so that its function finds the rest. */
    bool has_timer, has_sent, has_applied, has_replied;
    bool has_written, has_synced;                     /* After its start. */
    bool has_term, has_leader, has_entry, has_commit; /* In its status. */
    bool has_committed_command;
    bool has_snapshot; /* Of a state machine that has applied something. */
    bool has_installed,
        has_loaded; /* It restored a snapshot of a peer; its own one at a restart. */
    bool has_restarted;
    bool has_skipped_load; /* It restarted after a snapshot of its own, and restored none. */
    /* The nodes that were asked for a snapshot, have taken one, and have yet to load it. */
    node_set asked, compacted, restarting;
};

/* `a` must be in shared memory if the run is in a child process. */
void activity_begin(struct activity *a);

#endif
