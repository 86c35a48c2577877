/* planned_faults.c - counts the packets that leave, until each fault has its own. */
#include "planned_faults.h"

#include <string.h>

#include "cluster/world/schedule.h"
#include "cluster/world/transport.h"
#include "packet_type.h"

const char *planned_faults_add(struct planned_faults *planned, const struct cluster *c,
                               const struct statement *s, uint64_t time_us) {
    if (c->is_manual) return "it needs 'mode timed'";
    if (s->source == s->node) return "there is no such link";
    if (planned->count == PLANNED_FAULTS_MAX) return "too many faults wait for their packets";
    planned->faults[planned->count++] = (struct planned_fault){.form = s->form,
                                                               .source = s->source,
                                                               .target = s->node,
                                                               .nth = s->nth == 0 ? 1 : s->nth,
                                                               .after = network_newest(&c->network),
                                                               .time_us = time_us};
    return nullptr;
}

/* Returns the slot of the fault's packet, or 0 if that has not left yet. */
static uint32_t find_planned_packet(struct planned_fault *f, const struct cluster *c) {
    const struct packet_name link = {f->source, f->target, 0, 1};
    for (uint32_t slot; (slot = packet_find_after(c, &link, f->after)) != 0;) {
        const bool counts =
            f->form == FORM_DELAY_LINK || c->network.packets[slot].is_copy == f->is_of_copy;
        if (counts && f->nth == 1) return slot;
        f->nth -= counts;
        f->after = c->network.packets[slot].order;
    }
    return 0;
}

/* With links=tcp, the packets behind it wait too. */
static void delay_packet(struct cluster *c, const struct packet *delayed, uint64_t delay_us) {
    for (uint32_t position = c->queue.count; position-- > 0;) {
        const struct event event = queue_at(&c->queue, position);
        if (event.key != event_key(EVENT_PACKET, delayed->target)) continue;
        const struct packet *p = &c->network.packets[event.item];
        const bool is_behind = transport_is_ordered(c, delayed) && transport_is_ordered(c, p) &&
                               p->source == delayed->source && p->order > delayed->order;
        if ((p != delayed && !is_behind) || event.due_us >= c->clock_us + delay_us) continue;
        queue_take(&c->queue, position);
        schedule_item(c, p->target, EVENT_PACKET, event.item, delay_us);
    }
}

/* Returns true once the fault has ended. A loss or a duplication puts its action into `out`. */
static bool apply(struct planned_fault *f, struct cluster *c, struct action *out) {
    if (f->form == FORM_DELAY_RESET) {
        if (c->processes[f->target].resets != 0 && f->time_us > c->clock_us)
            schedule_again(c, f->target, EVENT_DISCONNECT, f->time_us - c->clock_us);
        return true;
    }
    if (f->form == FORM_DELAY_LINK && f->time_us <= c->clock_us) return true;
    uint32_t slot;
    while ((slot = find_planned_packet(f, c)) != 0 && f->form == FORM_DELAY_LINK) {
        delay_packet(c, &c->network.packets[slot], f->time_us - c->clock_us);
        f->after = c->network.packets[slot].order;
    }
    if (slot == 0) return false;
    if (f->form == FORM_DELAY_NEXT) delay_packet(c, &c->network.packets[slot], f->time_us);
    else
        *out = (struct action){.type = grammar_table[f->form].action,
                               .slot = slot,
                               .source = f->source,
                               .node = f->target};
    if (f->form != FORM_DUPLICATE_NEXT) return true;
    f->form = FORM_DELAY_NEXT;
    f->is_of_copy = true;
    f->after = network_newest(&c->network);
    return false;
}

bool planned_faults_take(struct planned_faults *planned, struct cluster *c, struct action *out) {
    /* All faults count the new packets before one of those is dropped. */
    for (uint32_t i = 0; i < planned->count; i++) find_planned_packet(&planned->faults[i], c);
    out->slot = 0;
    for (uint32_t i = 0; i < planned->count && out->slot == 0;) {
        struct planned_fault *f = &planned->faults[i];
        if (apply(f, c, out)) memmove(f, f + 1, (--planned->count - i) * sizeof *f);
        else i++;
    }
    return out->slot != 0;
}
