/* pending.c - writes the queue and the clients as statements, and restores them. */
#include "pending.h"

#include "cluster/engine/engine.h"
#include "cluster/workload/client.h"
#include "cluster/world/command.h"
#include "cluster/world/schedule.h"
#include "run/scenario/player_alias.h"

/* These are in the order of the argument EVENT. The liveness phase schedules all other events anew. */
static const enum event_type node_events[] = {EVENT_TIMER, EVENT_SYNC, EVENT_COMPACT,
                                              EVENT_CONTINUE, EVENT_DISCONNECT};

/* ---- writing ---- */

static text_id add_operation(struct scenario *s, uint64_t operation) {
    char name[40];
    struct text t = text_begin(name, sizeof name);
    text_add(&t, "c%u.%llu", client_of(operation), (unsigned long long)number_of(operation));
    return scenario_add_text(s, name, t.length);
}

static void write_client(const struct cluster *c, const struct client_history *history,
                         uint32_t number, struct scenario *out) {
    const struct client *client = &c->clients[number];
    struct statement s = {.form = FORM_CLIENT,
                          .name = add_operation(out, command_of(number, client->number + 1)),
                          .serial = client->serial,
                          .word = (uint8_t)client->wait,
                          .time_us = client->retry_us};
    for (uint32_t i = 0; i < history->opened_count; i++)
        if (history->opened[i].index == client->session)
            s.value = add_operation(out, history->opened[i].operation);
    scenario_add(out, &s);
}

/* The form is FORM_NONE if the event needs no statement. */
static struct statement statement_of(const struct cluster *c, struct event event) {
    const node_id id = event_node(event);
    if (event_type(event) == EVENT_PACKET)
        return (struct statement){.form = FORM_DUE_PACKET,
                                  .source = c->network.packets[event.item].source,
                                  .node = id,
                                  .nth = network_age(&c->network, event.item)};
    if (event_type(event) == EVENT_CLIENT) {
        const struct client *client = &c->clients[event.item];
        return (struct statement){.form = FORM_DUE_CLIENT,
                                  .client = event.item,
                                  .node = client->leader,
                                  .source = client->turn != client->leader ? client->turn : 0,
                                  .has_option = client->is_named};
    }
    for (size_t i = 0; i < sizeof node_events / sizeof node_events[0]; i++)
        if (node_events[i] == event_type(event))
            return (struct statement){.form = FORM_DUE, .node = id, .word = (uint8_t)(i + 1)};
    return (struct statement){.form = FORM_NONE};
}

void pending_write(const struct cluster *c, const struct client_history *history,
                   struct scenario *out) {
    /* The liveness phase of a scenario would start the spares of the setting `reserve`. */
    FOR_EACH_NODE (id, c->gone)
        if (c->processes[id].start_count == 0)
            scenario_add(out, &(struct statement){.form = FORM_STOP, .node = id});
    for (uint32_t position = 0; position < c->queue.count; position++) {
        const struct event event = queue_at(&c->queue, position);
        struct statement s = statement_of(c, event);
        s.time_us = event.due_us > c->clock_us ? event.due_us - c->clock_us : 0;
        if (s.form != FORM_NONE) scenario_add(out, &s);
    }
    for (uint32_t number = 0; number <= client_last(c); number++)
        write_client(c, history, number, out);
}

/* ---- restoring ---- */

/* The event goes after those of the same time, so the order of the statements becomes that of the queue. */
static void move_event(struct cluster *c, node_id id, enum event_type type, uint32_t item,
                       uint64_t delay_us) {
    for (uint32_t position = 0; position < c->queue.count; position++) {
        const struct event event = queue_at(&c->queue, position);
        if (event.key != event_key(type, id) || event.item != item) continue;
        queue_take(&c->queue, position);
        schedule_item(c, id, type, item, delay_us);
        return;
    }
}

/* The statement may come from another run, in which the node had another timer. So no timer fires before
 * `own_us`, for which it was set, and the checks learn that a later one is late. Only an election timeout that
 * the simulator draws has no such time. */
static void move_timer(struct cluster *c, node_id id, uint64_t own_us, uint64_t delay_us) {
    struct process *p = &c->processes[id];
    const uint64_t due_us = c->clock_us + delay_us;
    p->timer_at_us = p->timer == NODE_TIMER_ELECTION && p->timer_us == 0 ? due_us : own_us;
    p->is_timer_late = due_us > p->timer_at_us;
    move_event(c, id, EVENT_TIMER, 0, p->is_timer_late ? delay_us : p->timer_at_us - c->clock_us);
}

static void restore_event(struct player *p, const struct statement *s, const uint64_t *timers_us) {
    struct cluster *c = p->simulator->cluster;
    const node_id id = s->node, source = s->source;
    const uint64_t delay_us = player_us(p, s->time_us);
    if (id > cluster_count(c) || source > cluster_count(c)) return;
    if (s->form == FORM_DUE_PACKET) {
        move_event(c, id, EVENT_PACKET, network_find(&c->network, source, id, s->nth), delay_us);
    } else if (s->form == FORM_DUE && node_events[s->word - 1] == EVENT_TIMER) {
        move_timer(c, id, timers_us[id], delay_us);
    } else if (s->form == FORM_DUE) {
        move_event(c, id, node_events[s->word - 1], 0, delay_us);
    } else if (s->client <= client_last(c)) {
        struct client *client = &c->clients[s->client];
        client->leader = id;
        client->turn = source != 0 ? source : id;
        client->is_named = s->has_option;
        move_event(c, 0, EVENT_CLIENT, (uint32_t)s->client, delay_us);
    }
}

/* A client uses no number twice, has only a session that is open, and waits no longer than in any run. */
static void restore_client(struct player *p, const struct statement *s) {
    struct cluster *c = p->simulator->cluster;
    const uint64_t next = client_history_recorded(scenario_text(p->scenario, s->name));
    const uint64_t session =
        client_history_recorded_session(&p->history, scenario_text(p->scenario, s->value));
    const bool needs_session = s->word == CLIENT_COMMAND || s->word == CLIENT_OVERTAKEN;
    if (client_of(next) > client_last(c) || (needs_session && session == 0)) return;
    struct client *client = &c->clients[client_of(next)];
    if (number_of(next) <= client->number) return;
    const uint64_t retry_us = player_us(p, s->time_us), last_us = c->clock_us + c->config.retry_us;
    client->number = number_of(next) - 1;
    client->session = session;
    client->serial = s->serial;
    client->wait = (enum client_wait)s->word;
    client->retry_us = retry_us < last_us ? retry_us : last_us;
}

/* Clients of the workload continue with the numbers of recorded ones. */
static void continue_numbers(struct player *p) {
    struct client *clients = p->simulator->cluster->clients;
    for (int i = 0; i <= CONFIG_CLIENTS_MAX; i++)
        if (clients[i].number < p->history.recorded[i].number)
            clients[i].number = p->history.recorded[i].number;
}

void pending_hold_workload(struct player *p) {
    if (scenario_find(p->scenario, FORM_FINALLY_WORKLOAD) == nullptr) return;
    while (queue_remove(&p->simulator->cluster->queue, event_key(EVENT_CLIENT, 0))) continue;
}

void pending_release_workload(struct player *p) {
    struct cluster *c = p->simulator->cluster;
    if (!c->is_liveness_phase && scenario_find(p->scenario, FORM_FINALLY_WORKLOAD) != nullptr)
        client_begin(c);
    continue_numbers(p);
}

void pending_release(struct player *p) {
    struct cluster *c = p->simulator->cluster;
    uint64_t timers_us[NODE_MAX + 1] = {0};
    FOR_EACH_NODE (id, cluster_ids(c)) timers_us[id] = c->processes[id].timer_at_us;
    cluster_release(c, &p->choices);
    continue_numbers(p);
    for (size_t i = 0; i < p->next; i++) {
        struct statement s = p->scenario->statements[i];
        if (!statement_has(&s, TRAIT_PENDING) || player_resolve(p, &s) != nullptr) continue;
        if (s.form == FORM_CLIENT) restore_client(p, &s);
        else restore_event(p, &s, timers_us);
    }
}
