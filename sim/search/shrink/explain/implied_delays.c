/* implied_delays.c - compares the time that has passed with what a cluster without faults does in it. */
#include "implied_delays.h"

static uint64_t at_least(uint64_t value, uint64_t least) { return value > least ? value : least; }

static uint64_t own_clock_us(const struct cluster *c, node_id id) {
    return c->driver->event_clocks(c, id).monotonic_us;
}

static bool is_timer_statement(enum action_type type) {
    return type == ACTION_TIMEOUT || type == ACTION_HEARTBEAT || type == ACTION_TIMER;
}

/* A node with timers of its own has moved its clock to the one that fired. Any other timer was set no
 * earlier than the last one fired, and has at least its shortest length. */
static void fire_timer(struct implied_delays *t, const struct cluster *c, const struct action *a) {
    struct timing_node *node = &t->nodes[a->node];
    uint64_t own_us = at_least(own_clock_us(c, a->node), node->own_fired_us);
    uint64_t length_us = own_us - node->own_fired_us;
    if (!node_facts(c->impl)->has_own_timers)
        length_us = a->type == ACTION_TIMEOUT ? c->config.election_us_min : c->config.heartbeat_us;
    t->now_us = at_least(t->now_us, node->fired_us + length_us);
    node->fired_us = t->now_us;
    node->own_fired_us = own_us;
}

/* Without faults, a packet or a sync takes much less than the interval of heartbeats. */
static bool is_late(const struct implied_delays *t, const struct cluster *c, uint64_t since_us) {
    return t->now_us - since_us > c->config.heartbeat_us;
}

static bool can_arrive(const struct cluster *c, const struct packet *p) {
    return c->processes[p->target].is_alive && !network_is_cut(&c->network, p->source, p->target);
}

/* `delivered` has left the network in this action; nullptr: no packet has. */
static bool has_late_packet(const struct implied_delays *t, const struct cluster *c,
                            struct timing_mark mark, const struct packet *delivered) {
    const struct network *n = &c->network;
    if (!is_late(t, c, mark.at_us)) return false;
    if (delivered != nullptr && delivered->order < mark.order) return true;
    uint32_t slot = network_after(n, 0);
    for (; slot != 0 && n->packets[slot].order < mark.order;
         slot = network_after(n, n->packets[slot].order))
        if (can_arrive(c, &n->packets[slot])) return true;
    return false;
}

/* True if the node has given up on a leader that is alive and reaches it, but of which it has heard
 * nothing for an election timeout. */
static bool misses_heartbeats(const struct implied_delays *t, const struct cluster *c,
                              const struct action *a) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, a->node);
    uint64_t heard_us = t->nodes[a->node].own_heard_us;
    bool is_silent = a->type == ACTION_TIMEOUT ||
                     own_clock_us(c, a->node) >= heard_us + c->config.election_us_min;
    /* A node that waits for the sync of its new term does not show its role yet. */
    bool stands = after->role != NODE_FOLLOWER || c->processes[a->node].is_behind;
    node_id leader = cluster_leader(c, cluster_ids(c) & ~node_bit(a->node));
    return is_silent && stands && leader != 0 && before->role == NODE_FOLLOWER &&
           before->term <= cluster_view(c, leader)->term &&
           !network_is_cut(&c->network, leader, a->node);
}

/* A node that runs has a packet or a timer within the longest election timeout, on the slowest clock
 * that the setting `drift` allows. A spare node may wait for its first packet. */
static bool is_paused(const struct implied_delays *t, const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    uint64_t longest_us = at_least(c->config.election_us_max, p->timer_us);
    bool has_timer = p->is_alive && p->timer != NODE_TIMER_KEEP && id <= c->config.nodes;
    return has_timer && t->now_us - t->nodes[id].stepped_us > longest_us + longest_us / 10;
}

/* A disk that hangs is a fault of its own. */
static bool is_syncing(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    return p->is_alive && p->hung_us <= c->clock_us && c->disks[id].pending > 0;
}

/* A start resets the node's timers. Its own clock goes on. */
static void note_facts(struct implied_delays *t, const struct cluster *c,
                       const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        struct timing_node *node = &t->nodes[f->node];
        if (f->type == FACT_START) {
            uint64_t own_us = own_clock_us(c, f->node);
            *node = (struct timing_node){.stepped_us = t->now_us,
                                         .fired_us = t->now_us,
                                         .own_fired_us = own_us,
                                         .own_heard_us = own_us};
        }
        if (f->type == FACT_STEP) node->stepped_us = t->now_us;
        if (f->type == FACT_STEP && p->action->type == ACTION_DELIVER)
            node->own_heard_us = own_clock_us(c, f->node);
    }
}

uint32_t implied_delays_observe(struct implied_delays *t, const struct cluster *c,
                                const struct performed *p) {
    const struct action *a = p->action;
    if (!c->is_manual) return 0; /* Then time passes for all nodes and packets alike. */
    bool is_delay = false, is_pause = false;
    t->now_us += at_least(c->clock_us, t->clock_us) - t->clock_us;
    t->clock_us = at_least(c->clock_us, t->clock_us);
    if (is_timer_statement(a->type) && p->fact_count > 0) {
        is_delay = misses_heartbeats(t, c, a);
        fire_timer(t, c, a);
        t->nodes[a->node].stepped_us = t->now_us;
    }
    FOR_EACH_NODE (id, cluster_ids(c)) {
        struct timing_node *node = &t->nodes[id];
        bool starts = a->type == ACTION_RESTART && a->node == id;
        is_pause = is_pause || (!starts && is_paused(t, c, id));
        is_delay = is_delay || (node->is_syncing && is_late(t, c, node->synced_us));
        if (!node->is_syncing || (a->type == ACTION_SYNC && a->node == id))
            node->synced_us = t->now_us;
        node->is_syncing = is_syncing(c, id);
    }
    const struct packet *delivered =
        a->type == ACTION_DELIVER && p->fact_count > 0 ? p->packet : nullptr;
    is_delay = is_delay || has_late_packet(t, c, t->older, delivered) ||
               has_late_packet(t, c, t->last, delivered);
    t->last = (struct timing_mark){network_newest(&c->network), t->now_us};
    if (t->older.at_us == t->now_us || is_late(t, c, t->older.at_us)) t->older = t->last;
    note_facts(t, c, p);
    return (uint32_t)is_delay << FAULT_DELAY | (uint32_t)is_pause << FAULT_PAUSE;
}
