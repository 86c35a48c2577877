/* conformance_session.h - what raftsim check-node prints of the conformance tests. */
#ifndef CONFORMANCE_SESSION_H
#define CONFORMANCE_SESSION_H

#include "search/judge/node_check.h"

/* Calls node_check_conformance() with its printers, and ends the results. */
void conformance_session_run(struct node_check *c);

#endif
