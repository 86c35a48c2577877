/* tracing.h - the traces of the commands run and replay. */
#ifndef TRACING_H
#define TRACING_H

#include "common_options.h"

/* Either each action is printed at once, or the last ones are kept in memory that is shared with the child, and are printed at the end. */
struct tracing {
    struct trace trace;
    struct trace_ring *ring; /* The last actions; nullptr: each is printed at once, or no memory. */
};

/* Without --trace, the last actions are kept for the report of a finding. */
void tracing_begin(struct tracing *t, const struct common_options *o);
/* After the run: prints the last actions if the options ask for them. */
void tracing_end(struct tracing *t, const struct common_options *o);
/* The last actions, to be shown with a finding; nullptr if the trace was printed already. */
const struct trace_ring *tracing_of_finding(const struct tracing *t,
                                            const struct common_options *o);

#endif
