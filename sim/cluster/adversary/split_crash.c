/* split_crash.c - counts the syncs of a node, and plans its crash for the step after the chosen one. */
#include "split_crash.h"

#include "cluster/faults/fault.h"
#include "group.h"
#include "held_packets.h"

static void plan_crash(struct cluster *c, node_id id) {
    c->processes[id].crash_before =
        1 + choice_take(c->choices, CHOICE_SPLIT_POINT, id, FAULT_CRASH_POINTS - 1);
    c->disk_driver->plan_tears(c, id);
}

/* A later term, a snapshot and a conflict each take more than one write. */
static bool may_need_several_writes(const struct cluster *c, const struct packet *p) {
    const struct node_view *source = cluster_view(c, p->source), *own = cluster_view(c, p->target);
    if (source->term > own->term) return true;
    return source->role == NODE_LEADER &&
           (source->snapshot.index > own->last ||
            (own->last > own->commit && own->last_term != source->last_term &&
             own->last >= source->last));
}

static void choose_crash(struct cluster *c, uint32_t slot) {
    static const uint32_t syncs[] = {1, 0, 2, 3};
    const struct packet *p = network_packet(&c->network, slot);
    const node_id id = p->target;
    if (!c->processes[id].is_alive || p->is_copy || !node_may_crash(c->impl)) return;
    if (!may_need_several_writes(c, p) || !adversary_chooses(c, CHOICE_SPLIT, id)) return;
    struct split_crash *split = &c->adversary.split;
    split->node = id;
    split->start_count = c->processes[id].start_count;
    split->syncs =
        syncs[choice_take(c->choices, CHOICE_SPLIT_SYNCS, id, sizeof syncs / sizeof *syncs)];
    if (c->config.links != LINKS_TCP && adversary_chooses(c, CHOICE_SPLIT_RETRY, id))
        held_packets_copy(c, slot, WITHHELD_RETRY);
    if (split->syncs == 0) plan_crash(c, id);
}

void split_crash_before(struct cluster *c, struct event event) {
    struct split_crash *split = &c->adversary.split;
    if (split->node == 0 && event_type(event) == EVENT_PACKET) choose_crash(c, event.item);
    else if (event.key == event_key(EVENT_SYNC, split->node) && split->syncs > 0 &&
             --split->syncs == 0)
        plan_crash(c, split->node);
}

bool split_crash_end(struct cluster *c) {
    struct split_crash *split = &c->adversary.split;
    const node_id id = split->node;
    if (id == 0) return false;
    split->node = 0;
    held_packets_release(c, WITHHELD_RETRY);
    if (c->processes[id].is_alive && c->processes[id].start_count == split->start_count)
        return false;
    cluster_cover(c, COVERAGE_SPLIT_CRASH);
    split->survivor = id;
    return true;
}
