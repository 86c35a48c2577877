/* server_node.h - an implementation of host.h whose nodes each run an unchanged server and its client, as two
 * simulated processes. To the rest of the simulator it is a key-value store of level 0. */
#ifndef SERVER_NODE_H
#define SERVER_NODE_H

#include "base/common/usage.h"
#include "server_description.h"

/* Reads a description, and starts no program. The result is valid until the process ends, or nullptr with a problem. */
const struct server_description *server_open(const char *path, struct text *problem);
bool server_is_segment(const void *packet);
bool server_is_rejection(const void *packet);
usage_measure server_measure; /* It leaves out the client. */
/* Returns the process of that node's server, even if its program has died; nullptr: it has none. */
struct server_process *server_process_of(uint32_t id);
/* Returns the last error of that node's client that was too long for the history, or "". */
const char *server_long_error_of(uint32_t id);

#endif
