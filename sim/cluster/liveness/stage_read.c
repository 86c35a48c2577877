/* stage_read.c - the reads that the operator sends in several stages. The check `read-completion`
 * reports one that does not end. */
#include "stage.h"

#include <assert.h>

#include "cluster/workload/client.h"
#include "cluster/world/schedule.h"

bool stage_has_reads(const struct cluster *c) {
    return node_has(c->impl, HOST_READS) && cluster_has_clients(c);
}

/* GOAL_STAY lasts long enough for all of its reads, so it waits for none. */
void stage_send_read(struct cluster *c) {
    struct goal *g = &c->goal;
    assert(g->unread != 0);
    const node_id id = node_set_first(g->unread);
    g->unread &= ~node_bit(id);
    if (g->unread != 0) schedule_event(c, 0, EVENT_OPERATOR, c->config.latency_us_max);
    c->workload->send(c, ACTION_READ, id);
    if (g->stage != GOAL_STAY) g->read = command_of(0, c->clients[0].number);
}

void stage_allow_read(struct cluster *c) {
    c->goal.read_due_us = c->clock_us + stage_elections_us(c, STAY_ELECTIONS);
}

void stage_observe_read(struct cluster *c) {
    for (uint32_t i = 0; c->record.has_answers && i < c->effects.read_count; i++)
        if (c->effects.reads[i].handle == c->goal.read) c->goal.read = 0;
}

bool stage_awaits_read(const struct cluster *c) {
    const struct goal *g = &c->goal;
    return (g->unread != 0 || g->read != 0) && c->clock_us <= g->read_due_us;
}
