/* raft_trace.h - a run as lines of JSON in the shape of the traces of etcd/raft (state_trace.go),
 * which its TLA+ specification replays.
 *
 *     {"level":"debug","ts":1000000000.000000001,"caller":"raftsim","msg":"trace","tag":"trace",
 *      "event":{"name":"BecomeCandidate","nid":"1","state":{"term":1,"vote":"1","commit":0},...}}
 *
 * Only the shape is the same: a specification of raftsim's own behaviour is needed to replay them.
 * Messages that etcd/raft does not trace, such as pre-votes, are left out, and so is all that the
 * network does. */
#ifndef RAFT_TRACE_H
#define RAFT_TRACE_H

#include <stdio.h>

#include "event.h"

struct raft_trace {
    FILE *out;
    bool has_begun;
    uint64_t time_ns; /* It grows with each line, so that the lines can be sorted. */
};

void raft_trace_begin(struct raft_trace *t, FILE *out);
/* The `emit` of an event source, with a raft_trace as its context. */
void raft_trace_write_event(void *context, const struct cluster *c,
                            const struct report_event *event);

#endif
