/* replies.c - remembers which nodes have received each recent request. */
#include "replies.h"

#include <string.h>

#include "command.h"

/* A later request may take the slot of an earlier one, whose replies then count. */
static struct request_record *slot_of(struct cluster *c, uint64_t operation) {
    enum { CLIENT_STRIDE = HOSTED_REQUESTS_MAX / (CONFIG_CLIENTS_MAX + 2) };
    uint64_t position = number_of(operation) + (uint64_t)client_of(operation) * CLIENT_STRIDE;
    return &hosted_state(c)->requests[position % HOSTED_REQUESTS_MAX];
}

void replies_clear(struct cluster *c) {
    memset(hosted_state(c)->requests, 0, sizeof hosted_state(c)->requests);
}

void replies_note_request(struct cluster *c, node_id id, const struct node_event *event) {
    if (event->type != NODE_PROPOSE && event->type != NODE_READ) return;
    uint64_t operation = event->type == NODE_READ ? event->u.read : event->u.propose.command;
    struct request_record *r = slot_of(c, operation);
    if (r->operation != operation) *r = (struct request_record){.operation = operation};
    r->nodes |= node_bit(id);
}

bool replies_reach_client(struct cluster *c, node_id id, uint64_t operation) {
    const struct request_record *r = slot_of(c, operation);
    if (c->impl->host->variations & HOST_FORWARDS) return true;
    if (r->operation != operation || r->nodes == 0 || node_set_has(r->nodes, id)) return true;
    c->reports.misdirected_reply =
        (struct misdirected_reply){id, node_set_first(r->nodes), c->clock_us, c->steps + 1};
    return false;
}
