/* player_settle.c - deliveries come first, then steps that a node has asked for, syncs, and resets. */
#include "player_settle.h"

#include "cluster/world/transport.h"
#include "run/scenario/conditions/condition.h"
#include "variation.h"

static bool stays(const struct player *p, const struct settling *g, const struct packet *packet) {
    return packet->order <= g->order || packet->order <= p->held[packet->source][packet->target] ||
           (g->withholds != nullptr && g->withholds(g->context, packet));
}

static bool is_of_same_step(const struct packet *a, const struct packet *b) {
    return a->source == b->source && a->sent_step == b->sent_step;
}

/* Returns the oldest packet that may arrive, or in a variation another packet of the same step; 0: there is none.
 * On a connection, a packet that stays holds up those behind it. */
static uint32_t find_packet(const struct player *p, const struct settling *g) {
    const struct cluster *c = p->simulator->cluster;
    const struct network *n = &c->network;
    node_set blocked[NODE_MAX + 1] = {0};
    uint32_t slot, first = 0;
    for (uint64_t order = 0; (slot = network_after(n, order)) != 0;
         order = n->packets[slot].order) {
        const struct packet *packet = &n->packets[slot];
        if (first != 0 && !is_of_same_step(packet, &n->packets[first])) break;
        if (!node_set_has(g->sources, packet->source) || !node_set_has(g->targets, packet->target))
            continue;
        if (stays(p, g, packet)) {
            blocked[packet->source] |= node_bit(packet->target);
            continue;
        }
        if (node_set_has(blocked[packet->source], packet->target) &&
            transport_is_ordered(c, packet))
            continue;
        if (!p->is_varied) return slot;
        if (first == 0 ||
            variation_prefers(p->setup.seed, packet->target, n->packets[first].target))
            first = slot;
    }
    return first;
}

/* The type is ACTION_TYPE_COUNT if nothing waits. */
static struct action find_action(const struct player *p, const struct settling *g) {
    const struct cluster *c = p->simulator->cluster;
    const uint32_t slot = find_packet(p, g);
    if (slot != 0) return (struct action){.type = ACTION_DELIVER, .slot = slot};
    FOR_EACH_NODE (id, g->targets)
        if (c->processes[id].has_more) return (struct action){.type = ACTION_CONTINUE, .node = id};
    FOR_EACH_NODE (id, g->targets) {
        const struct process *process = &c->processes[id];
        if (process->is_alive && process->hung_us <= c->clock_us && c->disks[id].pending > 0)
            return (struct action){ACTION_SYNC, .node = id, .u.count = c->disks[id].pending};
    }
    FOR_EACH_NODE (id, g->targets) {
        const node_set peers = c->processes[id].resets;
        if (peers != 0)
            return (struct action){ACTION_DISCONNECT, .node = id, .source = node_set_first(peers)};
    }
    return (struct action){.type = ACTION_TYPE_COUNT};
}

bool player_next_settling(struct player *p, const struct settling *g, struct action *out) {
    if (g->until != nullptr && condition_holds(p, g->until)) return false;
    *out = find_action(p, g);
    return out->type != ACTION_TYPE_COUNT;
}

const char *player_settle(struct player *p, node_set nodes, const struct statement *until) {
    constexpr int ACTIONS_MAX = 100000;
    const struct settling g = {cluster_ids(p->simulator->cluster), nodes, .until = until};
    struct action next;
    for (uint32_t i = 0; i < ACTIONS_MAX && !p->has_ended; i++) {
        if (!player_next_settling(p, &g, &next)) return nullptr;
        const bool delivers = next.type == ACTION_DELIVER;
        if (player_act(p, &next) != ACTION_OK && !delivers) return nullptr;
    }
    return p->has_ended ? nullptr
                        : "the cluster does not settle: messages keep causing new messages";
}
