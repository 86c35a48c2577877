/* client.h - the clients of the cluster. Part of the cluster: other modules only include command.h,
 * which says what a command means.
 *
 * Client 0 has no session. It proposes new commands without waiting for answers, and never repeats
 * a command, which could then be executed twice. The other clients open a session and perform one
 * operation after the other; each operation is repeated at other nodes until it is answered (D
 * 6.3). Sometimes such a client has two commands in flight, and the later one comes first.
 *
 * A key-value store has only client 0, which sends the requests of kv_workload.h and kv_audit.h. */
#ifndef CLIENT_H
#define CLIENT_H

#include "cluster.h"
#include "command.h"

/* Begins the run of all clients. */
void client_begin(struct cluster *c);
/* Lets the client send a request or repeat one, and schedules its next event. */
void client_occasion(struct cluster *c, uint32_t number);
/* Sends a new command or read of client 0 to the node. If that is 0, the request only uses up its number. */
void client_send(struct cluster *c, enum action_type type, node_id id);
/* False: the node has too many pending requests or uncommitted entries for another command. */
bool client_may_ask(const struct cluster *c, node_id id);
/* Delays the next event of each client, except one that is being handled. */
void client_pause(struct cluster *c, uint64_t more_us);
/* All clients stop waiting, and send their next request or retry to that node at once. */
void client_redirect_all(struct cluster *c, node_id leader);
/* The same for one client with a session, whose request is part of the present event. */
void client_ask_now(struct cluster *c, uint32_t number, node_id leader);
/* Delivers the answers and the ends of reads that are in the step record. To be called after a
 * step. */
void client_hear(struct cluster *c);
/* True if the client has written and, where reads are supported, read in the liveness phase. */
bool client_is_done(const struct cluster *c, uint32_t number);
bool client_all_are_done(const struct cluster *c);
/* Begins the final requests, even in a run without clients. Client 0 alone writes until a new command is
 * acknowledged as executed, and then, if the node has reads, reads until a new read is served. */
void client_begin_final_requests(struct cluster *c);
/* Client 0 is no longer done, and writes until another command is acknowledged. */
void client_write_again(struct cluster *c);
/* The highest number of a client; the lowest is 0. */
uint32_t client_last(const struct cluster *c);
/* True if replies of the wrong node keep the clients of a stalled liveness phase waiting. */
bool client_waits_for_misdirected_reply(const struct cluster *c);

#endif
