/* client.h - the clients of the cluster, in any workload. */
#ifndef CLIENT_H
#define CLIENT_H

#include "cluster/world/command.h"
#include "routing.h"
#include "workload.h"

/* Begins the run of all clients. */
void client_begin(struct cluster *c);
/* Lets the client send a request or repeat one, and schedules its next event. */
void client_occasion(struct cluster *c, uint32_t number);
/* Delays the next event of each client, except one that is being handled. */
void client_pause(struct cluster *c, uint64_t more_us);
/* All clients stop waiting, and send their next request or retry to that node at once. */
void client_redirect_all(struct cluster *c, node_id leader);
bool client_all_are_done(const struct cluster *c);
/* Begins the final requests, even in a run without clients. Client 0 alone writes until a new command is
 * acknowledged as executed, and then, if the node has reads, reads until a new read is served. */
void client_begin_final_requests(struct cluster *c);
/* Client 0 is no longer done, and writes until another command is acknowledged. */
void client_write_again(struct cluster *c);

#endif
