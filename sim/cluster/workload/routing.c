/* routing.c - follows redirects, and passes over nodes that are down or overloaded. */
#include "routing.h"

#include "cluster/world/client_load.h"

static node_id after(const struct cluster *c, node_id id) {
    return (node_id)(id % cluster_count(c) + 1);
}

/* True if the client asks the same node again, whatever that node has answered. */
static bool stays(struct cluster *c, const struct client *client) {
    uint16_t number = (uint16_t)(client - c->clients);
    return choice_take(c->choices, CHOICE_CLIENT_STAY, number, 2) != 0;
}

/* The client follows at most one redirect in a row, then goes on to the next node in turn: two
 * nodes that name each other as leader would otherwise be asked for ever. */
void routing_follow(struct cluster *c, struct client *client, node_id named) {
    if (stays(c, client)) return;
    client->is_named = !client->is_named && named >= 1 && named <= cluster_count(c);
    client->leader = client->is_named ? named : after(c, client->turn);
}

/* A node that reports no commit index shows a commit only by applying a command, so its other entries
 * would count for ever. */
static bool has_many_uncommitted(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    const uint64_t limit = c->log_max[id] / 4;
    uint64_t count = v->last - v->commit;
    for (uint64_t i = v->last; i > v->commit && count > limit && !node_knows_commit(c->impl); i--)
        count -= c->impl->entry(cluster_node(c, id), i).type != NODE_COMMAND;
    return count > limit;
}

/* A log without limit would outgrow the simulator's if clients continued while nothing is committed.
 * Clients also wait for a hosted node that is slower than they are, because its heartbeats queue up
 * behind their requests. A leader without an entry of its term gets one in spite of uncommitted
 * entries, since it can commit nothing else (5.4.2). */
bool client_may_ask(const struct cluster *c, node_id id) {
    constexpr int BACKLOG_MAX = 4;
    if (cluster_backlog(c, id) > BACKLOG_MAX || client_load_is_full(c, id) ||
        cluster_reserves_log(c, id))
        return false;
    const struct node_view *v = cluster_view(c, id);
    return !node_facts(c->impl)->has_unbounded_log || v->role != NODE_LEADER ||
           v->last_term != v->term || !has_many_uncommitted(c, id);
}

/* A node outside the live quorum may be blocked by its disk for ever, so no client waits for it. Nor
 * does one wait for a node that leaves its requests open. */
static bool is_stuck(const struct cluster *c, node_id id) {
    if (client_load_is_full(c, id)) return true;
    return c->is_liveness_phase && !node_set_has(c->live_quorum, id) && cluster_backlog(c, id) > 0;
}

bool routing_find_target(struct cluster *c, uint32_t number, node_id *out) {
    struct client *client = &c->clients[number];
    uint32_t bound = cluster_count(c) + 1;
    uint32_t chosen = choice_take(c->choices, CHOICE_CLIENT_TARGET, (uint16_t)number, bound);
    if (chosen != 0) client->is_named = false;
    if (chosen != 0) client->leader = (node_id)chosen;
    if (!client->is_named) client->turn = client->leader;
    *out = client->leader;
    if (cluster_listens(c, *out) && !is_stuck(c, *out))
        return !cluster_stops_clients(c, *out) && client_may_ask(c, *out);
    cluster_cover(c, COVERAGE_UNHEARD);
    routing_follow(c, client, 0);
    return false;
}

/* In the liveness phase a client waits for as long as an election may take: a client that gives up
 * sooner would never be served. */
uint64_t routing_patience_us(const struct cluster *c) {
    uint32_t election_us = c->config.election_us_max, retry_us = c->config.retry_us;
    return c->is_liveness_phase && election_us > retry_us ? election_us : retry_us;
}

void routing_move_on(struct cluster *c) {
    struct client *client = &c->clients[0];
    if (client->retry_us > c->clock_us) return;
    routing_follow(c, client, 0);
    client->retry_us = c->clock_us + routing_patience_us(c);
}

void routing_redirect(struct cluster *c, uint32_t number, node_id leader) {
    struct client *client = &c->clients[number];
    client->leader = client->turn = leader;
    client->is_named = false;
    client->retry_us = number == 0 ? c->clock_us + routing_patience_us(c) : 0;
    if (client->wait == CLIENT_READ) client->wait = CLIENT_IDLE;
}
