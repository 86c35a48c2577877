/* client.c - schedules the events of the clients. */
#include "client.h"

#include <string.h>

#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"

bool client_all_are_done(const struct cluster *c) {
    if (!cluster_has_clients(c)) return true;
    for (uint32_t number = 0; number <= client_last(c); number++)
        if (!c->workload->is_done(c, number)) return false;
    return true;
}

static void schedule(struct cluster *c, uint32_t number, uint64_t more_us) {
    uint32_t bound = c->config.client_us + 1;
    more_us += choice_take(c->choices, CHOICE_CLIENT_TIME, (uint16_t)number, bound);
    schedule_item(c, 0, EVENT_CLIENT, number, c->config.client_us + more_us);
}

void client_write_again(struct cluster *c) { c->clients[0].has_written = false; }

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

void client_redirect_all(struct cluster *c, node_id leader) {
    struct event events[CONFIG_CLIENTS_MAX + 1];
    uint32_t count = take_events(c, events);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t number = events[i].item;
        routing_redirect(c, number, leader);
        schedule_item(c, 0, EVENT_CLIENT, number, 0);
    }
}

void client_begin_final_requests(struct cluster *c) {
    struct event events[CONFIG_CLIENTS_MAX + 1];
    const node_id leader = leader_presumed(c, c->live_quorum);
    c->goal.final =
        (struct final_requests){.first = c->clients[0].number + 1, .begun_us = c->clock_us};
    c->workload->begin_final_requests(c);
    take_events(c, events);
    client_write_again(c);
    routing_redirect(c, 0, leader != 0 ? leader : 1);
    schedule_item(c, 0, EVENT_CLIENT, 0, 0);
}

/* A client that has found no leader waits longer before its next request. */
void client_occasion(struct cluster *c, uint32_t number) {
    constexpr int PATIENCE = 7;
    if (c->goal.is_idle && number != 0) return;
    if (number == 0 && choice_take(c->choices, CHOICE_CLIENT_PAUSE, 0, 2) != 0) {
        uint64_t more_us =
            choice_take(c->choices, CHOICE_CLIENT_PAUSE_TIME, 0, c->config.pause_us_max);
        cluster_cover(c, COVERAGE_CLIENTS_PAUSE);
        client_pause(c, more_us);
        schedule(c, 0, more_us);
        return;
    }
    const bool is_final = goal_has_final_requests(&c->goal);
    const bool is_load = number == 0 && c->goal.stage == GOAL_LOAD;
    const bool is_idle = (c->goal.is_idle && !is_final) || c->episode.pauses_clients;
    const bool is_hurried = c->workload->next_request(c, number, !is_idle);
    const struct client *client = &c->clients[number];
    bool is_lost = client->leader != client->turn && !client->is_named;
    uint64_t more_us = is_lost ? (uint64_t)PATIENCE * c->config.client_us : 0;
    if (is_hurried) schedule_item(c, 0, EVENT_CLIENT, number, 0);
    else schedule(c, number, more_us + (is_load || is_final ? load_wait_us(c) : 0));
}

void client_begin(struct cluster *c) {
    memset(c->clients, 0, sizeof c->clients);
    if (c->config.client_us == 0) return;
    for (uint32_t number = 0; number <= client_last(c); number++) {
        c->clients[number] = (struct client){.leader = 1, .turn = 1};
        if (number == 0) c->clients[number].retry_us = routing_patience_us(c);
        uint64_t shift_us = (uint64_t)c->config.client_us * number / (client_last(c) + 1);
        schedule(c, number, shift_us); /* The clients begin one after the other. */
    }
}
