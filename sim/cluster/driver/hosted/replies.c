/* replies.c - remembers which nodes have received each recent request, and which requests are open. */
#include "replies.h"

#include <string.h>

#include "cluster/world/client_load.h"
#include "cluster/world/command.h"

static bool forwards(const struct cluster *c) {
    return (c->impl->host->variations & HOST_FORWARDS) != 0;
}

void replies_clear(struct cluster *c) {
    memset(hosted_state(c)->requests, 0, sizeof hosted_state(c)->requests);
    FOR_EACH_NODE (id, cluster_ids(c)) c->open_requests[id].count = 0;
}

/* ---- open requests ---- */

static struct open_request *find_open(struct open_requests *list, uint64_t request) {
    for (struct open_request *r = list->items; r < list->items + list->count; r++)
        if (r->id == request) return r;
    return nullptr;
}

/* Returns the capability that promises a reply, or 0 if there is none for the event. */
static uint32_t identify(const struct cluster *c, const struct node_event *e, uint64_t *request) {
    *request = request_id(REQUEST_OPERATOR, c->record.number);
    switch (e->type) {
    case NODE_TRANSFER: return HOST_ENDS_TRANSFERS;
    case NODE_CHANGE: return HOST_ENDS_CHANGES;
    case NODE_READ: *request = request_id(REQUEST_READ, e->u.read); return HOST_ENDS_READS;
    case NODE_PROPOSE:
        *request = request_id(REQUEST_COMMAND, e->u.propose.command);
        return e->u.propose.type == NODE_COMMAND ? HOST_ENDS_COMMANDS : 0;
    default: return 0;
    }
}

/* Without a declaration, only a command that a leader gets in a burst can become due. A client may
 * repeat a request, and one reply then ends all copies. */
static void open_request(struct cluster *c, node_id id, const struct node_event *event) {
    struct open_requests *list = &c->open_requests[id];
    const struct node_view *v = cluster_view(c, id);
    uint64_t request;
    uint32_t capability = identify(c, event, &request);
    bool is_declared = (c->impl->host->capabilities & capability) != 0;
    bool is_of_burst = c->goal.burst.targets != 0 && capability == HOST_ENDS_COMMANDS &&
                       client_of(event->u.propose.command) == 0 && v->role == NODE_LEADER;
    if (!is_declared && !is_of_burst) return;
    if (list->start_count != c->processes[id].start_count) list->count = 0;
    list->start_count = c->processes[id].start_count;
    if (list->count == OPEN_REQUESTS_MAX || find_open(list, request) != nullptr) return;
    list->items[list->count++] = (struct open_request){.id = request,
                                                       .type = event->type,
                                                       .is_declared = is_declared,
                                                       .step = c->record.number,
                                                       .at_us = c->clock_us,
                                                       .term = v->term,
                                                       .role = v->role};
}

/* A node may give up a command silently once its client has, which is after an election timeout. */
void replies_note_apply(struct cluster *c, node_id id, uint64_t command) {
    if (!c->is_liveness_phase) return;
    struct open_request *r = find_open(&c->open_requests[id], request_id(REQUEST_COMMAND, command));
    if (r != nullptr && c->clock_us - r->at_us < c->config.election_us_min) r->is_applied = true;
}

static void close_request(struct cluster *c, node_id id, uint64_t request) {
    FOR_EACH_NODE (asked, forwards(c) ? cluster_ids(c) : node_bit(id)) {
        struct open_requests *list = &c->open_requests[asked];
        struct open_request *r = find_open(list, request);
        if (r == nullptr) continue;
        list->count--;
        memmove(r, r + 1, (size_t)(list->items + list->count - r) * sizeof *r);
    }
}

/* ---- the nodes that a client has asked ---- */

/* A later request may take the slot of an earlier one, whose replies then count. */
static struct request_record *slot_of(struct cluster *c, uint64_t operation) {
    constexpr int CLIENT_STRIDE = HOSTED_REQUESTS_MAX / (CONFIG_CLIENTS_MAX + 2);
    uint64_t position = number_of(operation) + (uint64_t)client_of(operation) * CLIENT_STRIDE;
    return &hosted_state(c)->requests[position % HOSTED_REQUESTS_MAX];
}

void replies_note_request(struct cluster *c, node_id id, const struct node_event *event) {
    if (event->type == NODE_TRANSFER || event->type == NODE_CHANGE) open_request(c, id, event);
    if (event->type != NODE_PROPOSE && event->type != NODE_READ) return;
    open_request(c, id, event);
    uint64_t operation = event->type == NODE_READ ? event->u.read : event->u.propose.command;
    struct request_record *r = slot_of(c, operation);
    if (r->operation != operation) *r = (struct request_record){.operation = operation};
    r->nodes |= node_bit(id);
    client_load_add(c, id);
}

void replies_note_reply(struct cluster *c, node_id id, uint64_t request) {
    close_request(c, id, request);
    if (request_type(request) == REQUEST_OPERATOR) return;
    const struct request_record *r = slot_of(c, request_operation(request));
    bool is_for_others =
        forwards(c) && r->operation == request_operation(request) && !node_set_has(r->nodes, id);
    FOR_EACH_NODE (asked, is_for_others ? r->nodes : node_bit(id)) client_load_remove(c, asked);
}

bool replies_reach_client(struct cluster *c, node_id id, uint64_t operation) {
    const struct request_record *r = slot_of(c, operation);
    if (forwards(c)) return true;
    if (r->operation != operation || r->nodes == 0 || node_set_has(r->nodes, id)) return true;
    c->reports.misdirected_reply =
        (struct misdirected_reply){id, node_set_first(r->nodes), c->clock_us, c->steps + 1};
    return false;
}
