/* known_bug_session.h - what raftsim check-node --known-bugs prints. */
#ifndef KNOWN_BUG_SESSION_H
#define KNOWN_BUG_SESSION_H

#include "search/judge/node_check.h"

/* Calls node_check_known_bugs() with its printer, and ends the results. `node_name` is the argument that has named the node. */
void known_bug_session_run(struct node_check *c, const char *node_name);

#endif
