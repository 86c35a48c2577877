/* proposal_session.h - raftsim check-node --propose: finds the flags that a node can declare. */
#ifndef PROPOSAL_SESSION_H
#define PROPOSAL_SESSION_H

#include "search/triage/common_options.h"

/* The node must be one of host.h. */
enum exit_code proposal_session_run(const struct common_options *o, const struct node_impl *impl);

#endif
