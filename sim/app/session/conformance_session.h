/* conformance_session.h - raftsim check-node: the conformance tests. */
#ifndef CONFORMANCE_SESSION_H
#define CONFORMANCE_SESSION_H

#include "search/triage/common_options.h"

enum exit_code conformance_session_run(const struct common_options *o,
                                       const struct node_impl *impl);

#endif
