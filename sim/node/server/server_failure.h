/* server_failure.h - reports why a program has ended, and what it waits for in a stall. */
#ifndef SERVER_FAILURE_H
#define SERVER_FAILURE_H

#include "server_state.h"

enum blame { BLAME_SERVER, BLAME_SIMULATOR, BLAME_DESCRIPTION };

void server_fail(struct server_node *, struct program *, enum blame, const char *kind,
                 const char *reason);
enum blame server_blame_for_exit(const struct server_node *, const struct program *);
void server_report_exit(struct server_node *, struct program *, const struct link_call *);
/* The callback `stacks` of host.h. A stall cites its notes (panic_text.h). */
const char *server_stacks(void *node);

#endif
