/* known_bug_session.h - raftsim check-node --known-bugs: tries to reproduce the bugs of other Rafts. */
#ifndef KNOWN_BUG_SESSION_H
#define KNOWN_BUG_SESSION_H

#include "search/triage/common_options.h"

/* `node_name` is the argument that has named the node. */
enum exit_code known_bug_session_run(const struct common_options *o, const struct node_impl *impl,
                                     const char *node_name);

#endif
