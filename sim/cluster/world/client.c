/* client.c - the clients, which send requests, follow redirects to the leader, wait, and retry. */
#include "client.h"

#include <assert.h>
#include <string.h>

#include "client_load.h"
#include "cluster/world/kv/kv_audit.h"
#include "cluster/world/kv/kv_requests.h"
#include "cluster/world/kv/kv_workload.h"
#include "perform.h"
#include "schedule.h"

static bool supports(const struct cluster *c, enum node_support feature) {
    return (c->impl->supports & (uint32_t)feature) != 0;
}

uint32_t client_last(const struct cluster *c) {
    return supports(c, NODE_HAS_SESSIONS) ? c->config.clients : 0;
}

static bool is_final(const struct cluster *c) { return goal_has_final_requests(&c->goal); }

bool client_is_done(const struct cluster *c, uint32_t number) {
    const struct client *client = &c->clients[number];
    if (number != 0 && is_final(c)) return true;
    if (node_is_store(c->impl) && is_final(c))
        return client->has_written && kv_audit_unfinished(c) == 0;
    const bool must_read = supports(c, NODE_HAS_READS) && (number != 0 || is_final(c));
    return client->has_written && (client->has_read || !must_read);
}

bool client_all_are_done(const struct cluster *c) {
    if (!cluster_has_clients(c)) return true;
    for (uint32_t number = 0; number <= client_last(c); number++)
        if (!client_is_done(c, number)) return false;
    return true;
}

/* ---- the node that a client asks ---- */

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
static void follow(struct cluster *c, struct client *client, node_id named) {
    if (stays(c, client)) return;
    client->is_named = !client->is_named && named >= 1 && named <= cluster_count(c);
    client->leader = client->is_named ? named : after(c, client->turn);
}

/* A log without limit would outgrow the simulator's if clients continued while nothing is committed.
 * Clients also wait for a hosted node that is slower than they are, because its heartbeats queue up
 * behind their requests. A leader without an entry of its term gets one in spite of uncommitted
 * entries, since it can commit nothing else (5.4.2). */
bool client_may_ask(const struct cluster *c, node_id id) {
    enum { BACKLOG_MAX = 4 };
    if (cluster_backlog(c, id) > BACKLOG_MAX || client_load_is_full(c, id) ||
        cluster_reserves_log(c, id))
        return false;
    const struct node_view *v = cluster_view(c, id);
    return !supports(c, NODE_LOGS_WITHOUT_LIMIT) || v->role != NODE_LEADER ||
           v->last - v->commit <= c->log_max[id] / 4 || v->last_term != v->term;
}

/* A node outside the live quorum may be blocked by its disk for ever, so no client waits for it. Nor
 * does one wait for a node that leaves its requests open. */
static bool is_stuck(const struct cluster *c, node_id id) {
    if (client_load_is_full(c, id)) return true;
    return c->is_liveness_phase && !node_set_has(c->live_quorum, id) && cluster_backlog(c, id) > 0;
}

/* Chooses the node to ask. False: no request reaches that node, and the client will ask the next
 * one. */
static bool find_target(struct cluster *c, uint32_t number, node_id *out) {
    struct client *client = &c->clients[number];
    uint32_t bound = cluster_count(c) + 1;
    uint32_t chosen = choice_take(c->choices, CHOICE_CLIENT_TARGET, (uint16_t)number, bound);
    if (chosen != 0) client->is_named = false;
    if (chosen != 0) client->leader = (node_id)chosen;
    if (!client->is_named) client->turn = client->leader;
    *out = client->leader;
    if (cluster_listens(c, *out) && !is_stuck(c, *out)) return client_may_ask(c, *out);
    cluster_cover(c, COVERAGE_UNHEARD);
    follow(c, client, 0);
    return false;
}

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
    follow(c, client, c->effects.leader);
    return true;
}

/* ---- the wait for an answer ---- */

/* In the liveness phase a client waits for as long as an election may take: a client that gives up
 * sooner would never be served. */
static uint64_t patience_us(const struct cluster *c) {
    uint32_t election_us = c->config.election_us_max, retry_us = c->config.retry_us;
    return c->is_liveness_phase && election_us > retry_us ? election_us : retry_us;
}

/* ---- client 0 ---- */

static struct action new_request(struct cluster *c, enum action_type type, node_id id) {
    return (struct action){
        .type = type, .node = id, .u.request.command = command_of(0, ++c->clients[0].number)};
}

void client_send(struct cluster *c, enum action_type type, node_id id) {
    const struct action request = new_request(c, type, id);
    if (id == 0) return;
    if (node_is_store(c->impl)) kv_workload_send(c, type == ACTION_READ ? KV_GET : KV_PUT, id);
    else action_perform(c, &request);
}

/* Client 0 reads, too, if no other client does. It does not wait for the answer, but its last
 * read counts as pending until it ends, so that it can be repeated (fault.c). */
static bool reads_alone(struct cluster *c) {
    if (c->is_liveness_phase || client_last(c) > 0 || !supports(c, NODE_HAS_READS)) return false;
    return choice_take(c->choices, CHOICE_CLIENT_READ, 0, 2) != 0;
}

static void move_on_if_unanswered(struct cluster *c) {
    struct client *client = &c->clients[0];
    if (client->retry_us > c->clock_us) return;
    follow(c, client, 0);
    client->retry_us = c->clock_us + patience_us(c);
}

/* Returns true if the next request follows at once. Slow final reads are accompanied by a few puts, because
 * a new leader may need an entry of its term (5.4.2, D 6.4). */
static bool ask_store(struct cluster *c) {
    enum { PATIENCES = 3 };
    if (c->clients[0].has_written) {
        const uint64_t written_us = kv_at(&c->kv_history, c->kv.last_write)->ended.at_us;
        if (kv_audit_next(c)) return true;
        if (c->clock_us < written_us + PATIENCES * patience_us(c)) return false;
    }
    move_on_if_unanswered(c);
    node_id target;
    return find_target(c, 0, &target) && kv_workload_next(c, target);
}

static void propose_next(struct cluster *c) {
    struct client *client = &c->clients[0];
    move_on_if_unanswered(c);
    struct action request = new_request(c, reads_alone(c) ? ACTION_READ : ACTION_PROPOSE, 0);
    client->wait = CLIENT_IDLE;
    if (!find_target(c, 0, &request.node)) return;
    if (request.type == ACTION_READ) client->wait = CLIENT_READ;
    send_request(c, client, &request);
}

/* A read may add an entry to the log, so the client waits for each one, as those with a session do. */
static void read_finally(struct cluster *c) {
    struct client *client = &c->clients[0];
    if (client->wait == CLIENT_READ) {
        if (client->retry_us > c->clock_us) return;
        client->wait = CLIENT_IDLE;
        follow(c, client, 0);
    }
    node_id target;
    if (!find_target(c, 0, &target)) return;
    client->wait = CLIENT_READ;
    client->retry_us = c->clock_us + patience_us(c);
    client_send(c, ACTION_READ, target);
}

/* ---- clients with a session ---- */

static bool wants_read(struct cluster *c, uint32_t number) {
    if (!supports(c, NODE_HAS_READS)) return false;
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
    follow(c, client, 0);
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
    client->retry_us = c->clock_us + patience_us(c);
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
    if (!find_target(c, number, &target)) return;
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
    c->answerer = fact->node;
    if (number > CONFIG_CLIENTS_MAX) return; /* A node made it up. */
    struct client *client = &c->clients[number];
    bool is_awaited = client->wait != CLIENT_IDLE && client->wait != CLIENT_READ;
    if (number == 0) {
        if (is_final(c)) {
            if (number_of(command) < c->goal.final.first || fact->u.applied.verdict == NODE_EXPIRED)
                return;
            c->goal.final.written_us = c->clock_us;
        }
        client->has_written = c->is_liveness_phase;
        client->retry_us = c->clock_us + patience_us(c);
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
    follow(c, client, refusal->leader);
    if (number != 0) client->retry_us = 0;
    /* A session that has moved on may never know what has become of an earlier serial number. */
    if (client->wait == CLIENT_OVERTAKEN && !refusal->is_definite) stop_waiting(client);
}

static void hear_read_end(struct cluster *c, node_id id, const struct node_read *read) {
    uint32_t number = client_of(read->handle);
    if (number > CONFIG_CLIENTS_MAX) return; /* A node made it up. */
    struct client *client = &c->clients[number];
    /* A final read counts even if it is so slow that the client has sent another one. */
    if (number == 0 && is_final(c) && number_of(read->handle) >= c->goal.final.first &&
        read->is_served)
        client->has_read = true;
    if (client->wait != CLIENT_READ || client->number != number_of(read->handle)) return;
    if (number == 0) {
        client->wait = CLIENT_IDLE;
        if (is_final(c) && !read->is_served) follow(c, client, cluster_view(c, id)->leader);
        return;
    }
    stop_waiting(client);
    if (read->is_served) client->has_read = c->is_liveness_phase;
    else follow(c, client, cluster_view(c, id)->leader);
}

/* Each final read follows the reply to the one before it at once. */
static void hear_store(struct cluster *c, const struct fact *fact) {
    const struct kv_operation *o = kv_of_fact(c, fact);
    struct client *client = &c->clients[0];
    if (c->kv.audit.put != 0 && o->type != KV_PUT) schedule_again(c, 0, EVENT_CLIENT, 0);
    if (o->type < KV_LOCAL_GET && o->result >= KV_REFUSED && o->node == client->leader) {
        cluster_cover(c, COVERAGE_REFUSED);
        follow(c, client, (node_id)o->leader);
    }
    if (!kv_has_written(o)) return;
    c->answerer = client->leader = client->turn = fact->node;
    client->is_named = false;
    client->retry_us = c->clock_us + patience_us(c);
    if (!c->is_liveness_phase || client->has_written ||
        (is_final(c) && fact->u.operation <= c->kv.audit.last_before))
        return;
    client->has_written = true;
    if (is_final(c)) kv_audit_begin(c, fact->u.operation);
}

void client_hear(struct cluster *c) {
    const struct fact *fact = c->record.facts, *end = fact + c->record.fact_count;
    for (; fact < end; fact++)
        if (fact->type == FACT_ANSWER) hear_answer(c, fact);
        else if (fact->type == FACT_REFUSE) hear_refusal(c, fact);
        else if (fact->type == FACT_KV) hear_store(c, fact);
    for (uint32_t i = 0; i < c->effects.read_count; i++)
        hear_read_end(c, c->record.node, &c->effects.reads[i]);
}

/* ---- time ---- */

static void schedule(struct cluster *c, uint32_t number, uint64_t more_us) {
    uint32_t bound = c->config.client_us + 1;
    more_us += choice_take(c->choices, CHOICE_CLIENT_TIME, (uint16_t)number, bound);
    schedule_item(c, 0, EVENT_CLIENT, number, c->config.client_us + more_us);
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

void client_write_again(struct cluster *c) { c->clients[0].has_written = false; }

/* Without the logs, it is not known whether the leader has an entry of its term. So client 0 writes
 * again if the nodes have not converged long after its last command. A read may need that entry, too
 * (D 6.4). Those writes become ever rarer, so that a stall shows that it waits for the read. */
static void write_again_if_unsettled(struct cluster *c) {
    enum { PATIENCES = 3 };
    struct client *client = &c->clients[0];
    if (!goal_is_settling(&c->goal) || c->goal.stage == GOAL_QUIET || !client->has_written) return;
    const struct final_requests *f = &c->goal.final;
    const uint64_t from_us =
        client_is_done(c, 0) ? client->retry_us : 2 * f->written_us - f->begun_us;
    if (c->clock_us > from_us + PATIENCES * patience_us(c)) client_write_again(c);
}

/* The additional wait between two commands of the load or the final requests. A stage may last 360
 * election timeouts, and at this rate the checks can still remember all of its entries. */
static uint64_t load_wait_us(const struct cluster *c) {
    uint32_t least_us = c->config.election_us_max / GOAL_LOAD_RATE;
    return least_us > c->config.client_us ? least_us - c->config.client_us : 0;
}

/* Takes the events of all clients from the queue, and returns their number. */
static uint32_t take_events(struct cluster *c, struct event events[CONFIG_CLIENTS_MAX + 1]) {
    uint32_t count = 0;
    for (uint32_t position = c->queue.count; position-- > 0;)
        if (event_type(queue_at(&c->queue, position)) == EVENT_CLIENT)
            events[count++] = queue_take(&c->queue, position);
    return count;
}

/* Clients that never stop writing keep each node that was cut off from winning later, since its log
 * is behind. */
void client_pause(struct cluster *c, uint64_t more_us) {
    struct event paused[CONFIG_CLIENTS_MAX + 1];
    uint32_t count = take_events(c, paused);
    for (uint32_t i = 0; i < count; i++) {
        paused[i].due_us += more_us;
        bool has_room = queue_push(&c->queue, paused[i]);
        assert(has_room);
    }
}

static void redirect(struct cluster *c, uint32_t number, node_id leader) {
    struct client *client = &c->clients[number];
    client->leader = client->turn = leader;
    client->is_named = false;
    client->retry_us = number == 0 ? c->clock_us + patience_us(c) : 0;
    if (client->wait == CLIENT_READ) client->wait = CLIENT_IDLE;
}

void client_ask_now(struct cluster *c, uint32_t number, node_id leader) {
    redirect(c, number, leader);
    pursue(c, number);
}

void client_redirect_all(struct cluster *c, node_id leader) {
    struct event events[CONFIG_CLIENTS_MAX + 1];
    uint32_t count = take_events(c, events);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t number = events[i].item;
        redirect(c, number, leader);
        schedule_item(c, 0, EVENT_CLIENT, number, 0);
    }
}

void client_begin_final_requests(struct cluster *c) {
    struct event events[CONFIG_CLIENTS_MAX + 1];
    const node_id leader = cluster_presumed_leader(c, c->live_quorum);
    c->goal.final =
        (struct final_requests){.first = c->clients[0].number + 1, .begun_us = c->clock_us};
    if (node_is_store(c->impl)) c->kv.audit = (struct kv_audit){.last_before = c->kv_history.last};
    take_events(c, events);
    client_write_again(c);
    redirect(c, 0, leader != 0 ? leader : 1);
    schedule_item(c, 0, EVENT_CLIENT, 0, 0);
}

/* A client that has found no leader waits longer before its next request. */
void client_occasion(struct cluster *c, uint32_t number) {
    enum { PATIENCE = 7 };
    if (c->goal.is_idle && number != 0) return;
    if (number == 0 && choice_take(c->choices, CHOICE_CLIENT_PAUSE, 0, 2) != 0) {
        uint64_t more_us =
            choice_take(c->choices, CHOICE_CLIENT_PAUSE_TIME, 0, c->config.pause_us_max);
        cluster_cover(c, COVERAGE_CLIENTS_PAUSE);
        client_pause(c, more_us);
        schedule(c, 0, more_us);
        return;
    }
    if (c->level < LEVEL_LOG && !node_is_store(c->impl)) write_again_if_unsettled(c);
    bool is_load = number == 0 && c->goal.stage == GOAL_LOAD;
    bool is_asked = is_load || (number == 0 && c->is_liveness_phase && needs_proposal(c));
    bool is_idle = (c->goal.is_idle && !is_final(c)) || c->episode.pauses_clients;
    bool is_hurried = false;
    if ((!client_is_done(c, number) && !is_idle) || is_asked) {
        if (node_is_store(c->impl)) is_hurried = ask_store(c);
        else if (number != 0) pursue(c, number);
        else if (is_asked || !c->clients[0].has_written) propose_next(c);
        else read_finally(c);
    }
    const struct client *client = &c->clients[number];
    bool is_lost = client->leader != client->turn && !client->is_named;
    uint64_t more_us = is_lost ? (uint64_t)PATIENCE * c->config.client_us : 0;
    if (is_hurried) schedule_item(c, 0, EVENT_CLIENT, number, 0);
    else schedule(c, number, more_us + (is_load || is_final(c) ? load_wait_us(c) : 0));
}

void client_begin(struct cluster *c) {
    memset(c->clients, 0, sizeof c->clients);
    if (c->config.client_us == 0) return;
    for (uint32_t number = 0; number <= client_last(c); number++) {
        c->clients[number] = (struct client){.leader = 1, .turn = 1};
        if (number == 0) c->clients[number].retry_us = patience_us(c);
        uint64_t shift_us = (uint64_t)c->config.client_us * number / (client_last(c) + 1);
        schedule(c, number, shift_us); /* The clients begin one after the other. */
    }
}

/* After a change of the leader, the new one may reply to the requests of the old one. Such replies
 * have long ended when the limit of the liveness phase passes, unless every reply is misdirected. */
bool client_waits_for_misdirected_reply(const struct cluster *c) {
    enum { RECENT_TIMEOUTS = 32 };
    const struct misdirected_reply *reply = &c->reports.misdirected_reply;
    if (reply->node == 0 || !c->is_liveness_phase) return false;
    return !c->clients[0].has_written &&
           c->clock_us - reply->at_us < (uint64_t)RECENT_TIMEOUTS * c->config.election_us_max;
}
