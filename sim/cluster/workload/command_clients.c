/* command_clients.c - the workload of a node that has a state machine: commands and reads.
 *
 * Client 0 has no session. It proposes new commands without waiting for answers, and never repeats
 * a command, which could then be executed twice. The other clients open a session and perform one
 * operation after the other; each operation is repeated at other nodes until it is answered (D
 * 6.3). Sometimes such a client has two commands in flight, and the later one comes first. */
#include "command_clients.h"

#include "cluster/world/command.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "routing.h"
#include "workload.h"

/* Sends the request. True if the node refuses it. A read is never refused by the result of the
 * step: it ends, served or not, with the effects of this step or a later one. */
static bool send_request(struct cluster *c, struct client *client, const struct action *request) {
    bool has_answer = action_perform(c, request) == ACTION_OK && request->type != ACTION_READ;
    if (!has_answer || !c->effects.refused) {
        client->is_named = false; /* The node took the request. */
        client->turn = client->leader;
        return false;
    }
    cluster_cover(c, COVERAGE_REFUSED);
    routing_follow(c, client, c->effects.leader);
    return true;
}

/* ---- client 0 ---- */

static struct action new_request(struct cluster *c, enum action_type type, node_id id) {
    return (struct action){
        .type = type, .node = id, .u.request.command = command_of(0, ++c->clients[0].number)};
}

static void send(struct cluster *c, enum action_type type, node_id id) {
    const struct action request = new_request(c, type, id);
    if (id != 0) action_perform(c, &request);
}

/* Client 0 reads, too, if no other client does. It does not wait for the answer, but its last
 * read counts as pending until it ends, so that it can be repeated (fault.c). */
static bool reads_alone(struct cluster *c) {
    if (c->is_liveness_phase || client_last(c) > 0 || !node_has(c->impl, HOST_READS)) return false;
    return choice_take(c->choices, CHOICE_CLIENT_READ, 0, 2) != 0;
}

static void propose_next(struct cluster *c) {
    struct client *client = &c->clients[0];
    routing_move_on(c);
    struct action request = new_request(c, reads_alone(c) ? ACTION_READ : ACTION_PROPOSE, 0);
    client->wait = CLIENT_IDLE;
    if (!routing_find_target(c, 0, &request.node)) return;
    if (request.type == ACTION_READ) client->wait = CLIENT_READ;
    send_request(c, client, &request);
}

/* A read may add an entry to the log, so the client waits for each one, as those with a session do. */
static void read_finally(struct cluster *c) {
    struct client *client = &c->clients[0];
    if (client->wait == CLIENT_READ) {
        if (client->retry_us > c->clock_us) return;
        client->wait = CLIENT_IDLE;
        routing_follow(c, client, 0);
    }
    node_id target;
    if (!routing_find_target(c, 0, &target)) return;
    client->wait = CLIENT_READ;
    client->retry_us = c->clock_us + routing_patience_us(c);
    send(c, ACTION_READ, target);
}

/* ---- clients with a session ---- */

static bool wants_read(struct cluster *c, uint32_t number) {
    if (!node_has(c->impl, HOST_READS)) return false;
    if (c->is_liveness_phase) return c->clients[number].has_written;
    return choice_take(c->choices, CHOICE_CLIENT_READ, (uint16_t)number, 2) != 0;
}

/* True if the client has two commands in flight, and the later one comes first. */
static bool sends_ahead(struct cluster *c, uint32_t number) {
    if (c->is_liveness_phase) return false;
    return choice_take(c->choices, CHOICE_CLIENT_AHEAD, (uint16_t)number, 2) != 0;
}

/* True if the operation is a command that has overtaken the one before it. */
static bool begin_operation(struct cluster *c, uint32_t number) {
    struct client *client = &c->clients[number];
    client->number++;
    if (client->session == 0) {
        client->wait = CLIENT_SESSION;
    } else if (wants_read(c, number)) {
        client->wait = CLIENT_READ;
    } else {
        bool is_ahead = sends_ahead(c, number);
        client->wait = CLIENT_COMMAND;
        client->serial += is_ahead ? 2 : 1;
        return is_ahead;
    }
    return false;
}

/* The client does not wait for the answer to a command that has overtaken another one. It sends
 * that other one next, under the serial before, and waits for the answer. */
static void fall_back(struct client *client) {
    client->wait = CLIENT_OVERTAKEN;
    client->number++;
    client->retry_us = 0;
}

static void stop_waiting(struct client *client) {
    client->wait = CLIENT_IDLE;
    client->retry_us = 0;
}

/* The client has waited too long and will retry. A read is retried under a new number. */
static void give_up(struct cluster *c, struct client *client) {
    cluster_cover(c, COVERAGE_RETRY);
    routing_follow(c, client, 0);
    client->retry_us = 0;
    if (client->wait == CLIENT_READ) stop_waiting(client);
}

static struct action request_of(const struct cluster *c, uint32_t number) {
    const struct client *client = &c->clients[number];
    struct action a = {.u.request.command = command_of(number, client->number)};
    switch (client->wait) {
    case CLIENT_SESSION: a.type = ACTION_OPEN; return a;
    case CLIENT_COMMAND:
    case CLIENT_OVERTAKEN:
        a.type = ACTION_PROPOSE;
        a.u.request.session = client->session;
        a.u.request.serial = client->serial - (client->wait == CLIENT_OVERTAKEN);
        return a;
    case CLIENT_READ: a.type = ACTION_READ; return a;
    case CLIENT_IDLE: break;
    }
    assert(false);
    return a;
}

static void ask(struct cluster *c, uint32_t number, node_id target) {
    struct client *client = &c->clients[number];
    struct action request = request_of(c, number);
    request.node = target;
    client->retry_us = c->clock_us + routing_patience_us(c);
    if (send_request(c, client, &request)) client->retry_us = 0;
}

static void pursue(struct cluster *c, uint32_t number) {
    struct client *client = &c->clients[number];
    if (choice_take(c->choices, CHOICE_CLIENT_FORGET, (uint16_t)number, 2) != 0) {
        client->session = 0;
        stop_waiting(client);
    }
    if (client->retry_us > c->clock_us) return;
    if (client->retry_us != 0) give_up(c, client);
    node_id target;
    if (!routing_find_target(c, number, &target)) return;
    bool is_ahead = client->wait == CLIENT_IDLE && begin_operation(c, number);
    ask(c, number, target);
    if (is_ahead) fall_back(client);
}

/* ---- answers ---- */

/* The operation that the client waits for has ended, as `fact` says. A command that was overtaken
 * may have expired alone: the next one tells whether the session has, too. */
static void finish(struct cluster *c, struct client *client, const struct fact *fact) {
    if (client->wait == CLIENT_SESSION) {
        cluster_cover(c, COVERAGE_SESSION_OPENED);
        client->session = fact->u.applied.index;
        client->serial = 0;
    } else if (fact->u.applied.verdict == NODE_EXPIRED) {
        if (client->wait != CLIENT_OVERTAKEN) client->session = 0;
    } else {
        client->has_written = c->is_liveness_phase;
    }
    stop_waiting(client);
}

static void hear_answer(struct cluster *c, const struct fact *fact) {
    uint64_t command = fact->u.applied.entry.command;
    uint32_t number = client_of(command);
    if (fact->u.applied.is_misdirected) return;
    if (fact->u.applied.verdict != NODE_EXPIRED && fact->u.applied.entry.type == NODE_COMMAND)
        cluster_count_acknowledged(c);
    leader_note_write(c, fact->node);
    if (number > CONFIG_CLIENTS_MAX) return; /* A node made it up. */
    struct client *client = &c->clients[number];
    bool is_awaited = client->wait != CLIENT_IDLE && client->wait != CLIENT_READ;
    if (number == 0) {
        if (goal_has_final_requests(&c->goal)) {
            if (number_of(command) < c->goal.final.first || fact->u.applied.verdict == NODE_EXPIRED)
                return;
            c->goal.final.written_us = c->clock_us;
        }
        client->has_written = c->is_liveness_phase;
        client->retry_us = c->clock_us + routing_patience_us(c);
    } else if (is_awaited && client->number == number_of(command)) {
        finish(c, client, fact);
    }
}

/* The client has moved on if it asks another node, or waits for another operation. */
static void hear_refusal(struct cluster *c, const struct fact *fact) {
    const struct refusal *refusal = &fact->u.refusal;
    uint32_t number = client_of(refusal->operation);
    if (!refusal->is_late || number > CONFIG_CLIENTS_MAX) return;
    struct client *client = &c->clients[number];
    if (client->leader != fact->node) return;
    if (number != 0 &&
        (client->wait == CLIENT_IDLE || client->number != number_of(refusal->operation)))
        return;
    cluster_cover(c, COVERAGE_REFUSED);
    routing_follow(c, client, refusal->leader);
    if (number != 0) client->retry_us = 0;
    /* A session that has moved on may never know what has become of an earlier serial number. */
    if (client->wait == CLIENT_OVERTAKEN && !refusal->is_definite) stop_waiting(client);
}

static void hear_read_end(struct cluster *c, node_id id, const struct node_read *read) {
    uint32_t number = client_of(read->handle);
    if (number > CONFIG_CLIENTS_MAX) return; /* A node made it up. */
    struct client *client = &c->clients[number];
    /* A final read counts even if it is so slow that the client has sent another one. */
    if (number == 0 && goal_has_final_requests(&c->goal) &&
        number_of(read->handle) >= c->goal.final.first && read->is_served)
        client->has_read = true;
    if (client->wait != CLIENT_READ || client->number != number_of(read->handle)) return;
    if (number == 0) {
        client->wait = CLIENT_IDLE;
        if (goal_has_final_requests(&c->goal) && !read->is_served)
            routing_follow(c, client, cluster_view(c, id)->leader);
        return;
    }
    stop_waiting(client);
    if (read->is_served) client->has_read = c->is_liveness_phase;
    else routing_follow(c, client, cluster_view(c, id)->leader);
}

static void hear(struct cluster *c) {
    const struct fact *fact = c->record.facts, *end = fact + c->record.fact_count;
    for (; fact < end; fact++)
        if (fact->type == FACT_ANSWER) hear_answer(c, fact);
        else if (fact->type == FACT_REFUSE) hear_refusal(c, fact);
    for (uint32_t i = 0; i < c->effects.read_count; i++)
        hear_read_end(c, c->record.node, &c->effects.reads[i]);
}

/* ---- the liveness phase ---- */

static bool is_done(const struct cluster *c, uint32_t number) {
    const struct client *client = &c->clients[number];
    const bool is_final = goal_has_final_requests(&c->goal);
    if (number != 0 && is_final) return true;
    const bool must_read = node_has(c->impl, HOST_READS) && (number != 0 || is_final);
    return client->has_written && (client->has_read || !must_read);
}

/* True if client 0 must propose even after it has written once. Either the leader's last entry is
 * of an earlier term, so that nothing can be committed before there is another entry (5.4.2); or
 * the leader is the node outside the live quorum whose disk hangs, which shows only when it writes; or
 * only an applied command can show that the leader has committed its last configuration. */
static bool needs_proposal(const struct cluster *c) {
    if (c->level < LEVEL_LOG) return false;
    node_id leader = cluster_leader(c, c->reach);
    if (leader == 0) return false;
    const struct node_view *v = cluster_view(c, leader);
    if (!node_set_has(c->live_quorum, leader) || v->last_term != v->term) return true;
    return v->commit < c->processes[leader].members_index &&
           cluster_commit_bound(c, leader) == v->last;
}

/* Without the logs, it is not known whether the leader has an entry of its term. So client 0 writes
 * again if the nodes have not converged long after its last command. A read may need that entry, too
 * (D 6.4). Those writes become ever rarer, so that a stall shows that it waits for the read. */
static void write_again_if_unsettled(struct cluster *c) {
    constexpr int PATIENCES = 3;
    struct client *client = &c->clients[0];
    if (!goal_is_settling(&c->goal) || c->goal.stage == GOAL_QUIET || !client->has_written) return;
    const struct final_requests *f = &c->goal.final;
    const uint64_t from_us = is_done(c, 0) ? client->retry_us : 2 * f->written_us - f->begun_us;
    if (c->clock_us > from_us + PATIENCES * routing_patience_us(c)) client->has_written = false;
}

void client_ask_now(struct cluster *c, uint32_t number, node_id leader) {
    routing_redirect(c, number, leader);
    pursue(c, number);
}

/* After a change of the leader, the new one may reply to the requests of the old one. Such replies
 * have long ended when the limit of the liveness phase passes, unless every reply is misdirected. */
bool client_waits_for_misdirected_reply(const struct cluster *c) {
    constexpr int RECENT_TIMEOUTS = 32;
    const struct misdirected_reply *reply = &c->reports.misdirected_reply;
    if (reply->node == 0 || !c->is_liveness_phase) return false;
    return !c->clients[0].has_written &&
           c->clock_us - reply->at_us < (uint64_t)RECENT_TIMEOUTS * c->config.election_us_max;
}

static bool next_request(struct cluster *c, uint32_t number, bool may_ask) {
    if (c->level < LEVEL_LOG) write_again_if_unsettled(c);
    const bool is_asked =
        number == 0 && (c->goal.stage == GOAL_LOAD || (c->is_liveness_phase && needs_proposal(c)));
    if (!is_asked && (!may_ask || is_done(c, number))) return false;
    if (number != 0) pursue(c, number);
    else if (is_asked || !c->clients[0].has_written) propose_next(c);
    else read_finally(c);
    return false;
}

/* Their numbers tell them from earlier ones. */
static void begin_final_requests(struct cluster *c) { (void)c; }

static void describe_wait(const struct cluster *c, struct text *t) {
    static const char *const asks[] = {[CLIENT_IDLE] = "has not retried",
                                       [CLIENT_SESSION] = "has no reply to its session request",
                                       [CLIENT_COMMAND] = "has no reply to a command",
                                       [CLIENT_READ] = "has no reply to a read",
                                       [CLIENT_OVERTAKEN] = "has no reply to a command"};
    for (uint32_t i = 0; i <= client_last(c); i++) {
        const struct client *client = &c->clients[i];
        if (is_done(c, i)) continue;
        /* Client 0 sends one command after the other, without waiting for any. */
        const char *own = client->has_written ? "has had no read served" : asks[CLIENT_COMMAND];
        text_add(t, "client %u %s", i, i == 0 ? own : asks[client->wait]);
        if (client->leader != 0) text_add(t, ", it asks n%u", client->leader);
        text_add(t, "\n");
    }
}

const struct workload command_workload = {
    next_request, send, hear, begin_final_requests, is_done, describe_wait, .shows_progress = true};
