/* diagnosis.h - suggests which mistake of an adapter has failed a conformance test.
 *
 * Most failures of a new adapter have a simple cause: it never makes one of the calls of host.h, or
 * never fills in a field. An observer notes what the nodes did at all in the test. */
#ifndef DIAGNOSIS_H
#define DIAGNOSIS_H

#include "cluster.h"

/* Each flag is about any node, at any time of one run. */
struct evidence {
    struct observer observer; /* First, so that its function finds the rest. */
    bool has_sent, has_applied, has_replied;
    bool has_written, has_synced;                     /* After its start. */
    bool has_term, has_leader, has_entry, has_commit; /* In its status. */
    bool has_snapshot, has_restored;
    bool has_restarted;
    bool has_skipped_restore; /* It restarted after a snapshot of its own, and restored none. */
    node_set compacted, restarting;
};

/* `e` must be in shared memory if the run is in a child process. */
void evidence_begin(struct evidence *e);

/* Returns the likely mistake as a literal sentence, or NULL. It assumes that the run has failed, with
 * that violation or without one, and that all earlier tests have passed. */
const char *diagnosis_find(const struct evidence *e, const struct host_impl *impl,
                           const struct violation *v);

#endif
