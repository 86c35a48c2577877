/* near_edit.c - an edit draws its nodes, packets and duration from its own random number. It makes only faults
 * that every Raft must survive, and requests that the node has declared. */
#include "near_edit.h"

#include <stdio.h>
#include <string.h>

#include "run/scenario/conditions/condition.h"

/* ---- drawing ---- */

static bool one_in(uint64_t *random, uint32_t count) { return random_below(random, count) == 0; }

/* Returns 0 for the empty set. */
static node_id draw_node(node_set set, uint64_t *random) {
    if (set == 0) return 0;
    for (uint32_t nth = random_below(random, node_set_count(set)); nth > 0; nth--) set &= set - 1;
    return node_set_first(set);
}

static node_set running(const struct cluster *c) {
    node_set set = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->processes[id].is_alive && c->processes[id].resume_us <= c->clock_us)
            set |= node_bit(id);
    return set;
}

static node_set leaders(const struct cluster *c) {
    node_set set = 0;
    FOR_EACH_NODE (id, running(c))
        if (cluster_view(c, id)->role == NODE_LEADER) set |= node_bit(id);
    return set;
}

/* Deposed leaders are as interesting as the newest one. Other nodes may forward a request. */
static node_id draw_asked(const struct cluster *c, uint64_t *random) {
    return draw_node(leaders(c) != 0 && !one_in(random, 6) ? leaders(c) : running(c), random);
}

/* Returns the node and some others, mostly a bare majority. */
static node_set draw_group(const struct cluster *c, node_id id, uint64_t *random) {
    node_set group = node_bit(id);
    if (one_in(random, 4)) return cluster_ids(c);
    while (node_set_count(group) <= cluster_count(c) / 2 && (running(c) & ~group) != 0)
        group |= node_bit(draw_node(running(c) & ~group, random));
    return group;
}

static bool can_arrive(const struct cluster *c, uint32_t slot) {
    const struct packet *p = &c->network.packets[slot];
    return c->processes[p->target].is_alive && !network_is_cut(&c->network, p->source, p->target);
}

constexpr int ARRIVING_WEIGHT = 8;

/* Returns a slot, or 0 if no packet is in flight. Packets pile up for a node that is down, but seldom matter. */
static uint32_t draw_packet(const struct near_run *r, uint64_t *random) {
    const struct network *n = &r->cluster->network;
    uint32_t drawn = 0, sum = 0;
    if (r->next_slot != 0 && n->packets[r->next_slot].order != 0 && one_in(random, 2))
        return r->next_slot;
    for (uint32_t slot = 1; slot <= n->used; slot++) {
        if (n->packets[slot].order == 0) continue;
        const uint32_t weight = can_arrive(r->cluster, slot) ? ARRIVING_WEIGHT : 1;
        sum += weight;
        if (random_below(random, sum) < weight) drawn = slot;
    }
    return drawn;
}

/* Returns a later point, or the end. Each power of two is equally likely as a bound of the distance. */
static uint64_t draw_due(const struct near_run *r, uint64_t *random) {
    if (one_in(random, 3)) return UINT64_MAX;
    const uint32_t bound = 2u << random_below(random, r->cluster->is_manual ? 6 : 9);
    return r->point_count + 1 + random_below(random, bound);
}

/* Returns a later time of the scenario, up to four election timeouts ahead. */
static uint64_t draw_time(const struct near_run *r, uint64_t *random) {
    const uint64_t bound = 4 * (uint64_t)r->player.written_us >> random_below(random, 7);
    return near_written_us(r, r->cluster->clock_us) + 1 + random_below(random, bound);
}

static bool act(struct near_run *r, enum form form, node_id id) {
    return id != 0 && near_do(r, (struct statement){.form = form, .node = id});
}

static void defer(struct near_run *r, uint64_t due, struct statement s) {
    near_defer(r, (struct near_deferred){.due = due, .statement = s});
}

/* ---- packets ---- */

static void hold_back(struct near_run *r, uint32_t slot, uint64_t *random) {
    const struct statement delivery = near_packet_statement(r, FORM_DELIVER, slot);
    const uint64_t order = r->cluster->network.packets[slot].order;
    if (near_defer(r, (struct near_deferred){.due = draw_due(r, random), .order = order}))
        near_note(r, "delayed", &delivery);
}

/* In mode timed, a packet in flight already has its time, so only a later one can be late. */
static void make_next_late(struct near_run *r, enum form form, uint64_t *random) {
    const struct cluster *c = r->cluster;
    struct statement s = {.form = form, .source = draw_node(running(c), random)};
    s.node = draw_node(cluster_ids(c) & ~node_bit(s.source), random);
    s.time_us = draw_time(r, random) - near_written_us(r, c->clock_us);
    if (s.source != 0 && s.node != 0) near_do(r, s);
}

static void edit_delay(struct near_run *r, uint64_t *random) {
    const struct cluster *c = r->cluster;
    const uint32_t slot = draw_packet(r, random);
    const node_id id = draw_node(running(c), random);
    if (c->is_manual && slot != 0) hold_back(r, slot, random);
    if (c->is_manual || id == 0) return;
    if (one_in(random, 3))
        near_do(
            r, (struct statement){.form = FORM_PAUSE, .node = id, .time_us = draw_time(r, random)});
    else make_next_late(r, FORM_DELAY_NEXT, random);
}

static bool act_on_packet(struct near_run *r, enum form form, uint64_t *random) {
    const uint32_t slot = draw_packet(r, random);
    return slot != 0 && near_do(r, near_packet_statement(r, form, slot));
}

static void edit_duplicate(struct near_run *r, uint64_t *random) {
    const struct network *n = &r->cluster->network;
    const uint64_t newest = network_newest(n);
    if (!r->cluster->is_manual) make_next_late(r, FORM_DUPLICATE_NEXT, random);
    if (!r->cluster->is_manual || !act_on_packet(r, FORM_DUPLICATE, random)) return;
    const uint32_t copy = network_after(n, newest);
    if (copy != 0) hold_back(r, copy, random);
}

static void drop_others(struct near_run *r) {
    uint32_t slot;
    do slot = near_find_packet(r, (struct packet_name){0}, 0);
    while (slot != 0 && near_do(r, near_packet_statement(r, FORM_DROP, slot)));
}

/* A late packet often does harm only if no newer one repairs it, so a loss may take all others. */
static void edit_drop(struct near_run *r, uint64_t *random) {
    if (one_in(random, 3)) drop_others(r);
    else act_on_packet(r, FORM_DROP, random);
}

static void edit_deliver(struct near_run *r, uint64_t *random) {
    r->next_slot = 0;
    act_on_packet(r, FORM_DELIVER, random);
}

static void settle_around(struct near_run *r, node_id id, uint64_t *random) {
    if (id == 0) return;
    const node_set group = draw_group(r->cluster, id, random);
    near_settle(r, (struct settling){.sources = group, .targets = group});
}

static void edit_settle(struct near_run *r, uint64_t *random) {
    settle_around(r, draw_node(running(r->cluster), random), random);
}

/* ---- timers ---- */

/* A timer that fires early is a clock that runs fast, which no lease survives. */
static bool fire(struct near_run *r, node_id id) {
    const struct cluster *c = r->cluster;
    return c->config.lease_us == 0 &&
           act(r, node_set_has(leaders(c), id) ? FORM_HEARTBEAT : FORM_TIMEOUT, id);
}

static void edit_timer(struct near_run *r, uint64_t *random) {
    const node_id id = draw_node(running(r->cluster), random);
    if (fire(r, id) && one_in(random, 2)) settle_around(r, id, random);
}

/* A node tries to win the votes of a group. Its first attempt may only teach it the present term. Before
 * the last one, its peers time out too, so that they no longer stick to their leader. */
static void edit_elect(struct near_run *r, uint64_t *random) {
    constexpr int ATTEMPTS = 3;
    const struct cluster *c = r->cluster;
    const struct statement leads = {.form = FORM_LEADER, .node = draw_node(running(c), random)};
    if (leads.node == 0) return;
    const node_set nodes = draw_group(c, leads.node, random);
    struct settling group = {.sources = nodes, .targets = nodes};
    const bool may_overtake = c->config.links != LINKS_TCP, has_roles = c->level >= LEVEL_ROLE;
    const uint32_t attempts = has_roles ? ATTEMPTS : 1 + random_below(random, ATTEMPTS);
    if (has_roles && one_in(random, 3)) group.until = &leads;
    for (uint32_t i = 1; i <= attempts; i++) {
        if (has_roles && condition_holds(&r->player, &leads)) return;
        if (i == ATTEMPTS)
            FOR_EACH_NODE (id, nodes & running(c) & ~leaders(c)) fire(r, id);
        if (may_overtake && (i == ATTEMPTS || one_in(random, 2)))
            group.order = network_newest(&c->network);
        if (!fire(r, leads.node)) return;
        near_settle(r, group);
    }
}

/* ---- faults ---- */

static void edit_crash(struct near_run *r, uint64_t *random) {
    const struct cluster *c = r->cluster;
    struct statement crash = {.form = FORM_CRASH, .node = draw_node(cluster_ids(c), random)};
    const struct statement restart = {.form = FORM_RESTART, .node = crash.node};
    if (!c->processes[crash.node].is_alive) {
        near_do(r, restart);
        return;
    }
    if (one_in(random, 4)) {
        crash.form = FORM_CRASH_BEFORE;
        crash.word = (uint8_t)(CRASH_SAVE + random_below(random, CRASH_END));
    } else {
        crash.count = random_below(random, c->disk_driver->unsynced(c, crash.node) + 1);
    }
    if (!near_do(r, crash)) return;
    if (crash.form == FORM_CRASH && one_in(random, 2)) near_do(r, restart);
    else defer(r, draw_due(r, random), restart);
}

/* Only the links that the edit has cut are healed later, so that a partition of the start remains. */
static void edit_cut(struct near_run *r, uint64_t *random) {
    const struct cluster *c = r->cluster;
    const node_id id = draw_node(cluster_ids(c), random);
    node_set peers = cluster_ids(c) & ~node_bit(id) & ~c->network.cut[id];
    if (peers == 0) return;
    if (one_in(random, 3)) peers = node_bit(draw_node(peers, random));
    const enum form form = one_in(random, 4) ? FORM_CUT_SETS : FORM_PARTITION;
    const uint64_t due = draw_due(r, random);
    if (!near_do(r, (struct statement){.form = form, .set = node_bit(id), .other = peers})) return;
    FOR_EACH_NODE (peer, due != UINT64_MAX ? peers : 0)
        defer(r, due, (struct statement){.form = FORM_HEAL_LINK, .source = id, .node = peer});
}

/* In mode manual, time stands still until the edit lets the hang end. */
static void edit_disk(struct near_run *r, uint64_t *random) {
    constexpr int MANUAL_US = 1000;
    const struct cluster *c = r->cluster;
    const node_id id = draw_node(running(c), random);
    const uint64_t until_us =
        c->is_manual ? near_written_us(r, c->clock_us) + MANUAL_US : draw_time(r, random);
    if (id == 0 || node_requires(c->impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES)) return;
    if (!near_do(r, (struct statement){.form = FORM_SYNC_HANG, .node = id, .time_us = until_us}))
        return;
    const uint64_t due = draw_due(r, random);
    if (!c->is_manual || due == UINT64_MAX) return;
    defer(r, due, (struct statement){.clause = CLAUSE_AT, .clause_us = until_us});
    defer(r, due, (struct statement){.form = FORM_SYNC, .node = id});
}

/* ---- requests ---- */

/* Returns a name that the scenario does not have. The format has a place for a number. */
__attribute__((format(printf, 2, 0))) static text_id new_name(struct near_run *r,
                                                              const char *format) {
    struct scenario *s = &r->start->scenario;
    char name[24];
    size_t length;
    do length = (size_t)snprintf(name, sizeof name, format, ++r->name_count);
    while (memmem(s->text, s->text_size, name, length + 1) != nullptr);
    return scenario_add_text(s, name, length);
}

static bool request(struct near_run *r, node_id id, bool is_write, uint64_t *random) {
    struct statement s = {.form = is_write ? FORM_PROPOSE : FORM_READ, .node = id};
    if (node_has_kv(r->cluster->impl, KV_PUT) && !r->start->has_commands) {
        s.form = is_write ? FORM_KV_PUT : FORM_KV_GET;
        s.key = 1 + random_below(random, r->start->key_max);
        if (is_write) s.written = r->start->value_max + ++r->name_count;
        if (r->name_count > NEAR_VALUES_MAX || s.written > KV_NUMBER_MAX) return false;
    } else if (is_write) {
        s.name = new_name(r, "\"x=%u\"");
    } else {
        s.value = new_name(r, "r%u");
    }
    return near_do(r, s);
}

static void edit_propose(struct near_run *r, uint64_t *random) {
    const node_id id = draw_asked(r->cluster, random);
    if (id == 0) return;
    do request(r, id, true, random);
    while (one_in(random, 3));
    if (one_in(random, 2)) settle_around(r, id, random);
}

static bool request_snapshot(struct near_run *r, node_id id) {
    const struct cluster *c = r->cluster;
    const bool may_compact = node_facts(c->impl)->has_own_snapshots
                                 ? node_has(c->impl, HOST_SNAPSHOTS)
                                 : cluster_may_compact(c, id);
    return may_compact && c->processes[id].applied > cluster_view(c, id)->snapshot.index &&
           act(r, FORM_SNAPSHOT, id);
}

/* Asks the leader to remove the other node if that is a voter, and otherwise to make it one. */
static bool request_change(struct near_run *r, node_id id, node_id other) {
    const struct cluster *c = r->cluster;
    if (c->level < LEVEL_LOG || c->level != node_level(c->impl)) return false;
    const struct node_members m = cluster_members(c, id);
    return m.outgoing == 0 &&
           near_do(r, (struct statement){.form = FORM_RECONFIGURE,
                                         .source = id,
                                         .set = m.voters ^ node_bit(other),
                                         .other = m.learners & ~node_bit(other)});
}

static bool try_request(struct near_run *r, node_id id, uint64_t *random) {
    const struct cluster *c = r->cluster;
    const node_id other = draw_node(cluster_ids(c), random);
    const bool leads = node_set_has(leaders(c), id);
    switch (random_below(random, 4)) {
    case 0: return request_snapshot(r, draw_node(running(c), random));
    case 1: return leads && request_change(r, id, other);
    case 2:
        return leads && other != id &&
               near_do(r, (struct statement){.form = FORM_TRANSFER, .source = id, .node = other});
    default: return request(r, id, false, random);
    }
}

static void edit_request(struct near_run *r, uint64_t *random) {
    constexpr int ATTEMPTS = 6; /* Most nodes support only some requests. */
    const node_id id = draw_asked(r->cluster, random);
    for (int i = 0; i < ATTEMPTS && id != 0; i++) {
        if (!try_request(r, id, random)) continue;
        if (one_in(random, 2)) settle_around(r, id, random);
        return;
    }
}

/* ---- the statements of the start ---- */

/* Other statements may define a name that later ones use. */
static bool is_action(const struct statement *s) {
    const struct grammar_row *row = &grammar_table[s->form];
    return row->kind == KIND_ACTION && row->action != ACTION_TYPE_COUNT;
}

static struct statement without_time(struct statement s) {
    s.clause = CLAUSE_PLAIN;
    s.clause_us = 0;
    return s;
}

static void edit_omit(struct near_run *r, uint64_t *random) {
    const struct statement *s = &r->start->body[r->statement];
    const bool settles = s->form == FORM_SETTLE || s->form == FORM_SETTLE_SOME;
    (void)random;
    if (r->is_omitted || (!is_action(s) && !settles)) return;
    r->is_omitted = true;
    near_note(r, settles ? "cut short" : "omitted", s);
}

static void edit_postpone(struct near_run *r, uint64_t *random) {
    const struct statement *s = &r->start->body[r->statement];
    if (r->is_omitted || !is_action(s) || r->cluster->config.lease_us > 0) return;
    r->is_omitted = true;
    near_note(r, "delayed", s);
    defer(r, draw_due(r, random), without_time(*s));
}

/* Raft survives the loss of data only on some nodes, and the scenario's author has chosen them. */
static bool may_lose_data(const struct statement *s) {
    const struct action_row *row = &action_table[grammar_table[s->form].action];
    return (row->needs_down && grammar_table[s->form].action != ACTION_RESTART) ||
           row->fails == FILES_LASTING_READ;
}

/* Repeats an earlier action, often at another node. That reaches the commands and faults that no other
 * edit knows. A read, a session and a recorded operation have a name that cannot be used twice. */
static void edit_repeat(struct near_run *r, uint64_t *random) {
    struct statement s = without_time(r->start->body[random_below(random, r->statement + 1)]);
    if (!is_action(&s) || r->cluster->config.lease_us > 0) return;
    if (s.value != 0 || client_history_recorded(scenario_text(&r->start->scenario, s.name)) != 0)
        return;
    if (may_lose_data(&s)) return;
    if (s.node != 0 && s.source == 0 && one_in(random, 2))
        s.node = draw_node(cluster_ids(r->cluster), random);
    near_do(r, s);
}

/* near_play() has given the run its other seed. A node with tasks also gets another schedule. */
static void edit_reseed(struct near_run *r, uint64_t *random) {
    const node_id id = draw_node(running(r->cluster), random);
    if (id != 0 && node_has_tasks(r->cluster->impl))
        near_do(r, (struct statement){.form = FORM_SHUFFLE,
                                      .node = id,
                                      .count = 1 + random_below(random, UINT16_MAX)});
}

void near_edit_apply(struct near_run *r, const struct near_edit *edit) {
#define KIND_FUNCTION(kind, name, ...) edit_##name,
    static void (*const functions[])(struct near_run *, uint64_t *) = {NEAR_KINDS(KIND_FUNCTION)};
    functions[edit->kind](r, &(uint64_t){edit->random});
}
