/* replies.h - follows the requests of hosted nodes: whether a reply reaches its client, and which
 * requests have none yet (request_state.h).
 *
 * A client waits on its connection to the node that it has asked, so the reply of another node is
 * lost, unless the nodes declare that they forward requests. Such a reply is harmless by itself, and
 * many nodes reply to every command that they apply. It is reported only if no client gets any other. */
#ifndef REPLIES_H
#define REPLIES_H

#include "hosted_state.h"

void replies_clear(struct cluster *c);
/* The node gets the event, which may be a request of a client or of the operator. */
void replies_note_request(struct cluster *c, node_id id, const struct node_event *event);
/* The node applies the command. */
void replies_note_apply(struct cluster *c, node_id id, uint64_t command);
/* The node replies to the request with that id of host.h. */
void replies_note_reply(struct cluster *c, node_id id, uint64_t request);
/* The node replies to the request for that operation. False: the client does not get the reply. */
[[nodiscard]] bool replies_reach_client(struct cluster *c, node_id id, uint64_t operation);

#endif
