/* command_clients.h - what only the workload of commands offers. */
#ifndef COMMAND_CLIENTS_H
#define COMMAND_CLIENTS_H

#include "cluster/world/cluster.h"

/* The client, which has a session, sends its next request or retry to that node in the present event. */
void client_ask_now(struct cluster *c, uint32_t number, node_id leader);
/* True if replies of the wrong node keep the clients of a stalled liveness phase waiting. */
bool client_waits_for_misdirected_reply(const struct cluster *c);

#endif
