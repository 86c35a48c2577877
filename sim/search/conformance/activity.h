/* activity.h - an observer that notes what the nodes did at all in a conformance test. It shows
 * whether the subject of the test has happened, and why the test may have failed. */
#ifndef ACTIVITY_H
#define ACTIVITY_H

#include "cluster/world/cluster.h"
#include "search/campaign/job.h"
#include "search/campaign/scenario_batch.h"

/* Each flag is about any node, at any time of one run. */
struct activity {
    struct observer observer; /* First, so that its function finds the rest. */
    bool has_timer, has_sent, has_applied, has_replied;
    bool has_sent_late;           /* No node sent within the first four election timeouts. */
    bool has_written, has_synced; /* After its start. */
    bool has_term, has_leader, has_entry, has_commit; /* In its status. */
    bool has_committed_command;
    bool has_snapshot; /* Of a state machine that has applied something. */
    bool has_installed,
        has_loaded; /* It restored a snapshot of a peer; its own one at a restart. */
    /* An empty state machine has applied another command than the first one of the run: */
    bool has_forgotten;       /* after a restart, although no node has a snapshot; */
    bool has_skipped_load;    /* after a restart, although the node has a snapshot of its own; */
    bool has_skipped_install; /* without a restart, although only its peers have snapshots. */
    uint64_t first_command;
    /* The nodes that were asked for a snapshot, have taken one, and have yet to load it. */
    node_set asked, compacted, restarting;
    node_set filled; /* Those that have applied or restored something since their start. */
};

/* Runs the job with this observer. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool activity_of_job(struct job job, struct job_result *result, struct activity *out);

/* Runs the batch as a suite. Its function `finished` gets a struct activity as the observer. */
[[nodiscard]] bool activity_of_suite(struct scenario_batch batch);

#endif
