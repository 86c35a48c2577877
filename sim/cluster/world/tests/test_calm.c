/* test_calm.c - the calm phase with configurations in the logs: the choice of the core, the nodes
 * outside, and removed nodes. The logs of the actors differ, and a naive twin finds the
 * configurations that still matter. */
#include <criterion/criterion.h>
#include <string.h>

#include "cluster/world/active_members.h"
#include "cluster/world/process.h"
#include "short_actions.h"
#include "world_fixture.h"

static uint32_t roll(uint64_t *random, uint32_t bound) {
    return (uint32_t)((random_next(random) >> 32) * bound >> 32);
}

enum { VOTERS = 5, SPARES = 3, COUNT = VOTERS + SPARES, LOG_LAST = 12 };

static void begin(void) {
    struct cluster_config config = quiet(VOTERS);
    config.spares = SPARES;
    begin_run(config);
}

static node_set nodes(node_id a, node_id b, node_id c) {
    return (node_bit(a) | node_bit(b) | node_bit(c)) & ~(node_set)1;
}

static struct node_members any_members(uint64_t *random) {
    struct node_members m = {0};
    while (m.voters == 0)
        for (node_id id = 1; id <= COUNT; id++) m.voters |= roll(random, 2) != 0 ? node_bit(id) : 0;
    if (roll(random, 3) == 0) m.outgoing = nodes((node_id)(1 + roll(random, COUNT)), 1, 2);
    if (roll(random, 3) == 0) m.learners = node_bit((node_id)(1 + roll(random, COUNT))) & ~m.voters;
    return m;
}

/* ---- the twin ---- */

enum { HOLDING_MAX = 4 };

/* The configurations in the log of a node, and how much of the log is committed. */
struct holding {
    bool is_alive;
    uint64_t base, commit;
    struct node_members base_members;
    uint32_t count;
    uint64_t indexes[HOLDING_MAX];
    struct node_members members[HOLDING_MAX];
};

/* Finds all configurations that still matter, and returns whether the set holds a quorum of each.
 */
static bool twin_is_quorum(const struct holding h[COUNT + 1], node_set set, node_set *named) {
    uint32_t ahead = 1;
    for (uint32_t id = 2; id <= COUNT; id++)
        if (h[id].commit > h[ahead].commit) ahead = id;
    uint64_t commit = h[ahead].commit;
    struct node_members now = h[ahead].base_members;
    if (now.voters == 0) now.voters = cluster_voters(world);
    for (uint32_t i = 0; i < h[ahead].count; i++)
        if (h[ahead].indexes[i] <= commit) now = h[ahead].members[i];
    bool is_quorum = node_is_quorum(&now, set);
    *named = node_members_all(&now);
    for (uint32_t id = 1; id <= COUNT; id++)
        for (uint32_t i = 0; i < h[id].count; i++) {
            if (h[id].indexes[i] <= commit) continue;
            *named |= node_members_all(&h[id].members[i]);
            is_quorum = is_quorum && node_is_quorum(&h[id].members[i], set);
        }
    return is_quorum;
}

/* Draws a log with up to three configurations, of which a part is committed. */
static void draw_holding(uint64_t *random, node_id id, struct holding *h) {
    *h = (struct holding){.is_alive = roll(random, 4) != 0};
    if (id <= VOTERS) h->base_members.voters = cluster_voters(world);
    if (roll(random, 3) == 0) {
        h->base = 1 + roll(random, 4);
        h->base_members = any_members(random);
    }
    for (uint64_t i = h->base + 1; i <= LOG_LAST && h->count < 3; i++) {
        if (roll(random, 4) != 0) continue;
        h->indexes[h->count] = i;
        h->members[h->count++] = any_members(random);
    }
    h->commit = h->is_alive ? h->base + roll(random, LOG_LAST - (uint32_t)h->base + 1) : h->base;
}

/* Gives the node that log, in memory or, if it is down, on its disk. */
static void place(node_id id, const struct holding *h) {
    struct process *p = &world->processes[id];
    struct script *s = &scripts[id];
    struct disk *d = &world->disks[id];
    s->image.members = h->base_members;
    for (uint32_t i = 0; i < h->count; i++)
        script_set_entry(&scripts[id], h->indexes[i],
                         (struct node_entry){.type = NODE_MEMBERS, .members = h->members[i]});
    s->view = (struct node_view){.snapshot.index = h->base, .commit = h->commit, .last = LOG_LAST};
    p->view = s->view;
    if (h->is_alive) return;
    crash_now(id);
    d->snapshot.index = h->base;
    d->image = s->image;
    d->entry_count = (uint32_t)(LOG_LAST - h->base);
    memset(d->entries, 0, d->entry_count * sizeof d->entries[0]);
    for (uint32_t i = 0; i < h->count; i++) {
        struct node_entry *e = &d->entries[h->indexes[i] - h->base - 1];
        e->type = NODE_MEMBERS;
        e->members = h->members[i];
    }
}

/* ---- the core ---- */

static void check_links(void) {
    for (node_id s = 1; s <= COUNT; s++)
        for (node_id t = 1; t <= COUNT; t++) {
            bool is_linked =
                s == t || ((world->live_quorum >> s & 1) && (world->live_quorum >> t & 1));
            cr_assert(network_is_cut(&world->network, s, t) == !is_linked, "%u to %u", s, t);
        }
}

/* Goal: the core can elect and commit with any logs, and contains no node that could stay outside.
 * Method: random logs, snapshots and commits of nodes that are up or down. Each node that is chosen
 * to stay outside does so, unless the others would not hold a quorum of all configurations that the
 * twin finds. */
Test(cluster, core_holds_every_quorum) {
    static struct holding h[COUNT + 1];
    uint32_t parts = 0, kept = 0;
    for (uint64_t seed = 1; seed <= 3000; seed++) {
        uint64_t random = seed;
        begin();
        for (node_id id = 1; id <= COUNT; id++) {
            draw_holding(&random, id, &h[id]);
            place(id, &h[id]);
        }
        outside = random_next(&random) & random_next(&random);
        memset(world->counts, 0, sizeof world->counts);
        cluster_begin_liveness(world);
        node_set named, rest;
        cr_assert(twin_is_quorum(h, world->live_quorum, &named) &&
                  (world->live_quorum & ~named) == 0);
        cr_assert((named & ~world->live_quorum & ~outside) == 0, "nobody chose that");
        for (rest = world->live_quorum & outside; rest != 0; rest &= rest - 1, kept++)
            cr_assert(!twin_is_quorum(h, world->live_quorum & ~(rest & -rest), &named));
        cr_assert(world->counts[COVERAGE_PARTIAL_LIVE_QUORUM] == (world->live_quorum != named));
        parts += world->live_quorum != named;
        check_links();
    }
    cr_assert(parts > 500 && kept > 500, "%u parts, %u kept", parts, kept);
}

/* Goal: spare nodes that were never added are not in the core. Method: the core consists of all
 * other nodes. */
Test(cluster, spares_stay_outside) {
    begin();
    cluster_begin_liveness(world);
    cr_assert(world->live_quorum == cluster_voters(world));
    cr_assert(world->counts[COVERAGE_PARTIAL_LIVE_QUORUM] == 0);
    check_links();
}

/* Goal: a configuration that only a packet holds does not matter, and late packets do not disturb
 * the goals. Method: packets in flight survive into the calm phase, unless a configuration was
 * appended in the run, or the leader must stay or hand over. */
Test(cluster, packets_that_matter_do_not_survive) {
    enum { PLAIN, CHANGED, STAY, HANDOVER, WAYS };
    for (uint32_t way = PLAIN; way < WAYS; way++) {
        begin();
        scripts[1].view.role = NODE_LEADER;
        poke(1);
        if (way == CHANGED) order_change(1, 1, (struct node_members){.voters = nodes(1, 2, 6)});
        poke(1);
        for (node_id target = 2; target <= 4; target++) order_packet(1, target, 7, 0);
        poke(1);
        run_for(0);
        forced[CHOICE_STAY] = way == STAY;
        forced[CHOICE_FINAL_TRANSFER] = way == HANDOVER ? 3 : 0;
        cluster_begin_liveness(world);
        cr_assert(slots_in_use(&world->network) == (way == PLAIN ? 3 : 0));
        cr_assert(world->counts[COVERAGE_LOSS] == (way == PLAIN ? 0 : 3));
        heard_count = 0;
        run_for(2 * LATENCY_US);
        for (node_id id = 2; id <= 4; id++)
            cr_assert_str_eq(heard_by(id), way == PLAIN ? "receive:7" : "");
        cr_assert(slots_in_use(&world->network) == 0);
    }
}

/* ---- the others ---- */

/* The ways to stay outside, in the order of CHOICE_OUTSIDE. */
enum { CUT_OFF, LINKED, HUNG };

/* Begins a run in which nodes 1 to 5 are voters, the two options are on for the given nodes, and
 * all nodes outside stay outside in the given way. */
static void begin_outside(uint32_t pre_vote, uint32_t check_quorum, uint32_t way) {
    struct cluster_config config = quiet(VOTERS);
    config.spares = SPARES;
    config.pre_vote = pre_vote;
    config.check_quorum = check_quorum;
    begin_run(config);
    forced[CHOICE_OUTSIDE] = way;
}

static bool is_linked(node_id a, node_id b) {
    bool is_cut = network_is_cut(&world->network, a, b);
    cr_assert(network_is_cut(&world->network, b, a) == is_cut, "n%u and n%u", a, b);
    return !is_cut;
}

/* The nodes that the node can reach. */
static node_set links_of(node_id id) {
    node_set set = 0;
    for (node_id other = 1; other <= COUNT; other++)
        if (other != id && is_linked(id, other)) set |= node_bit(other);
    return set;
}

/* Goal: a node outside keeps exactly one link. Method: each node of the core is chosen as its other
 * end; no other link to the core exists. */
Test(cluster, outside_node_keeps_a_link) {
    for (uint32_t nth = 0; nth < 4; nth++) {
        begin_outside(CONFIG_OPTION_ALL, CONFIG_OPTION_ALL, LINKED);
        outside = node_bit(2);
        forced[CHOICE_OUTSIDE_LINK] = nth;
        cluster_begin_liveness(world);
        const node_id core[] = {1, 3, 4, 5};
        const node_set all = node_bit(2) | nodes(6, 7, 8); /* Spare nodes are outside. */
        cr_assert(world->live_quorum == 0x3a && world->reach == world->live_quorum);
        for (node_id id = 6; id <= 8; id++) cr_assert(links_of(id) == node_bit(core[nth]));
        cr_assert(links_of(2) == node_bit(core[nth]));
        cr_assert(world->counts[COVERAGE_OUTSIDE_LINKED] == 4);
        for (uint32_t i = 0; i < 4; i++) {
            node_set others = world->live_quorum & ~node_bit(core[i]);
            cr_assert(links_of(core[i]) == (others | (i == nth ? all : 0)));
        }
        cr_assert(asked[CHOICE_OUTSIDE_LINK] == 4 && bound_asked[CHOICE_OUTSIDE_LINK] == 4);
    }
}

/* Goal: a node outside and the node that it reaches are never a quorum, and never become one.
 * Method: one disk or one log holds a configuration in which nodes 1, 2 and 5 are the voters, or
 * will be when a joint configuration is left. Node 5 may keep a link to 3 or 4, but not to 1 or 2.
 */
Test(cluster, outside_pair_is_no_quorum) {
    static const node_set outgoing[] = {0, 0x3e};
    for (node_id id = 1; id <= 4; id++)
        for (uint32_t way = 0; way < 4; way++) {
            begin_outside(CONFIG_OPTION_ALL, CONFIG_OPTION_ALL, LINKED);
            order_change(
                4, 1,
                (struct node_members){.voters = nodes(1, 2, 5), .outgoing = outgoing[way / 2]});
            poke(4);
            run_for(2 * SYNC_US);
            if (way % 2 != 0) crash_now(4);
            outside = node_bit(5);
            forced[CHOICE_OUTSIDE_LINK] = id - 1u;
            cluster_begin_liveness(world);
            cr_assert(world->live_quorum == 0x1e);
            cr_assert(links_of(5) == (id >= 3 ? node_bit(id) : 0), "n%u", id);
            cr_assert(world->counts[COVERAGE_OUTSIDE_LINKED] >= (id >= 3));
        }
}

/* The links of node 5, which is outside, in the calm phase of an implementation without these
 * features. */
static node_set links_without(uint32_t features) {
    const struct node_impl *whole = world->impl;
    struct node_impl part = *whole;
    part.supports &= ~features;
    world->impl = &part;
    outside = node_bit(5);
    cluster_begin_liveness(world);
    world->impl = whole;
    return links_of(5);
}

/* Goal: a node outside keeps a link only if all nodes have pre-vote and check-quorum, and keeps all
 * links with a disk that hangs only if all nodes have check-quorum. It could otherwise disturb the
 * core, or lead, for ever. Method: each option is off for one node, or not supported. */
Test(cluster, outside_nodes_need_the_options) {
    const struct {
        uint32_t pre_vote, check_quorum, lacks;
        bool may_link, may_hang;
    } rows[] = {
        {255, 255, 0, true, true},
        {254, 255, 0, false, true},
        {255, 127, 0, false, false},
        {255, 255, NODE_HAS_PRE_VOTE, false, true},
        {255, 255, NODE_HAS_CHECK_QUORUM, false, false},
        {255, 255, NODE_HAS_PENDING_WRITES, true, false},
    };
    for (uint32_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin_outside(rows[i].pre_vote, rows[i].check_quorum, LINKED);
        cr_assert(links_without(rows[i].lacks) == (rows[i].may_link ? node_bit(1) : 0), "%u", i);
        begin_outside(rows[i].pre_vote, rows[i].check_quorum, HUNG);
        cr_assert(links_without(rows[i].lacks) == (rows[i].may_hang ? 0x1e : 0), "%u", i);
        cr_assert(world->counts[COVERAGE_OUTSIDE_HUNG] == rows[i].may_hang);
        cr_assert((world->processes[5].hung_us == UINT64_MAX) == rows[i].may_hang);
        begin_outside(rows[i].pre_vote, rows[i].check_quorum, CUT_OFF);
        cr_assert(links_without(rows[i].lacks) == 0);
    }
}

/* Goal: one live node outside keeps its links to the core and the clients, but none of its writes
 * becomes durable. Method: two voters and the spares are outside, and all are alive or the first
 * one is down. One write is pending before the calm phase, and another one is issued later. */
Test(cluster, outside_node_hangs) {
    for (node_id hung = 4; hung <= 5; hung++) {
        begin_outside(0, CONFIG_OPTION_ALL, HUNG);
        if (hung == 5) crash_now(4);
        order_write(hung, 1);
        poke(hung);
        outside = node_bit(4) | node_bit(5);
        cluster_begin_liveness(world);
        cr_assert(world->live_quorum == 0xe &&
                  world->reach == (world->live_quorum | node_bit(hung)));
        for (node_id id = 4; id <= COUNT; id++)
            cr_assert(links_of(id) == (id == hung ? world->live_quorum : 0), "n%u", id);
        cr_assert(world->counts[COVERAGE_OUTSIDE_HUNG] == 1);
        run_for(0); /* Node 4 starts again. */
        world->clients[0].leader = hung;
        cr_assert_str_eq(ask_client(hung), "propose:1");
        order_write(hung, 2);
        poke(hung);
        order_packet(1, hung, 7, 0);
        poke(1);
        heard_count = 0;
        run_for(QUIET_US / 2);
        cr_assert_str_eq(heard_by(hung), "receive:7");
        cr_assert(world->disks[hung].pending == 2 && world->disks[hung].term == 0);
    }
}

/* Goal: a disk that hangs works again in the calm phase. Method: a disk that would hang for long,
 * or for ever, with a write that was issued before or after the beginning of the hang. */
Test(cluster, calm_phase_ends_a_hang) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        begin();
        uint64_t until_us = bits & 1 ? QUIET_US : UINT64_MAX;
        if (bits & 2) do_hang(world, 2, until_us);
        order_write(2, 1);
        order_packet(2, 3, 7, 1);
        poke(2);
        if (!(bits & 2)) do_hang(world, 2, until_us);
        run_for(2 * SYNC_US);
        cr_assert(world->disks[2].pending == 1);
        heard_count = 0;
        cluster_begin_liveness(world);
        run_for(SYNC_US);
        cr_assert_str_eq(heard_by(2), "saved:1");
        cr_assert(world->disks[2].pending == 0 && world->disks[2].term == 1);
        run_for(LATENCY_US);
        cr_assert_str_eq(heard_by(3), "receive:7");
    }
}

/* Goal: nodes that apply configurations can elect a leader among the core. Method: all logs have the
 * next configuration, and only node 1 has committed it; the others act on the first one. */
Test(cluster, core_knows_what_nodes_act_on) {
    static struct node_impl applying;
    begin();
    for (node_id id = 1; id <= COUNT; id++) {
        struct holding h = {.is_alive = true, .commit = id == 1, .count = 1, .indexes = {1}};
        h.base_members.voters = cluster_voters(world);
        h.members[0].voters = nodes(1, 2, 3);
        place(id, &h);
    }
    node_set two = node_bit(1) | node_bit(2);
    cr_assert(active_members_find(world, two).is_quorum);
    applying = *world->impl;
    applying.supports |= NODE_APPLIES_MEMBERS;
    const struct node_impl *before = world->impl;
    world->impl = &applying;
    cr_assert(!active_members_find(world, two).is_quorum);
    cr_assert(active_members_find(world, cluster_voters(world)).is_quorum);
    world->impl = before;
}

/* Goal: the files of a node that is still starting count, and not its memory. Method: node 1 has one
 * configuration in its snapshot and another in its log, and has loaded neither. */
Test(cluster, core_knows_the_files_of_a_starting_node) {
    begin();
    struct holding h = {.base = 1, .count = 1, .indexes = {2}};
    h.base_members.voters = nodes(1, 2, 3);
    h.members[0].voters = nodes(1, 2, 4);
    place(1, &h);
    world->processes[1].is_alive = world->processes[1].lacks_view = true;
    world->processes[1].view = (struct node_view){0};
    scripts[1].image.members.voters = cluster_voters(world);
    script_set_entry(&scripts[1], 2, (struct node_entry){0});
    cr_assert(active_members_find(world, 0).named == (nodes(1, 2, 3) | node_bit(4)));
}

/* Goal: a forgotten commit index does not make the quorum depend on nodes that are lost. Method: node 1
 * has a configuration in which it is the sole voter, and has reported its commit before a restart. */
Test(cluster, core_remembers_a_forgotten_commit) {
    begin();
    struct holding h = {.base = 1, .count = 1, .indexes = {2}};
    h.base_members.voters = nodes(1, 2, 3);
    h.members[0].voters = node_bit(1);
    place(1, &h);
    world->unrecoverable = node_bit(2) | node_bit(3);
    cr_assert(!active_members_find(world, node_bit(1)).is_quorum);
    world->reports.commit_max = 2;
    cr_assert(active_members_find(world, node_bit(1)).is_quorum);
    world->reports.commit_max = 1000; /* No log holds that entry any more. */
    cr_assert(!active_members_find(world, node_bit(1)).is_quorum);
}

/* Goal: while every node can return, the configuration before a forgotten commit stays active.
 * Method: as above, but no node is lost. */
Test(cluster, forgotten_commit_leaves_the_earlier_voters_active) {
    begin();
    struct holding h = {.base = 1, .count = 1, .indexes = {2}};
    h.base_members.voters = nodes(1, 2, 3);
    h.members[0].voters = node_bit(1);
    place(1, &h);
    world->reports.commit_max = 2;
    cr_assert(!active_members_find(world, node_bit(1)).is_quorum);
    cr_assert(active_members_find(world, node_bit(1) | node_bit(2)).is_quorum);
}

/* Goal: if logs disagree at a forgotten commit index, each of their configurations counts, because
 * either may be the committed one. Method: nodes 1 and 2 each end their log with a configuration in
 * which they are the sole voter. */
Test(cluster, forgotten_commit_counts_every_log_that_reaches_it) {
    begin();
    for (node_id id = 1; id <= 2; id++) {
        struct holding h = {.base = 1, .count = 1, .indexes = {LOG_LAST}};
        h.base_members.voters = nodes(1, 2, 3);
        h.members[0].voters = node_bit(id);
        place(id, &h);
    }
    world->unrecoverable = node_bit(3);
    world->reports.commit_max = LOG_LAST;
    cr_assert(active_members_find(world, 0).named == (node_bit(1) | node_bit(2)));
    cr_assert(!active_members_find(world, node_bit(1)).is_quorum);
    cr_assert(!active_members_find(world, node_bit(2)).is_quorum);
    cr_assert(active_members_find(world, node_bit(1) | node_bit(2)).is_quorum);
}

/* Goal: what a pause has postponed happens when the faults end, also in a script. Method: the timer
 * of a node fires during a pause that would last for long. */
Test(cluster, end_of_faults_ends_a_pause) {
    begin();
    struct action pause = {.type = ACTION_PAUSE, .node = 2, .u.until_us = 3 * QUIET_US};
    cr_assert(cluster_perform(world, &pause) == ACTION_OK);
    run_for(2 * QUIET_US);
    cr_assert_str_eq(heard_by(2), "");
    struct action end = {.type = ACTION_END_FAULTS, .at_us = world->clock_us};
    cr_assert(cluster_perform(world, &end) == ACTION_OK);
    run_for(0);
    cr_assert_str_eq(heard_by(2), "timeout");
}

/* Goal: nodes that are gone stay away, unless the others are no quorum without them. Method: a
 * spare node and two or three of five voters have stopped for good. If three have, the voters start
 * again. */
Test(cluster, gone_nodes_stay_away_unless_needed) {
    for (uint32_t count = 2; count <= 3; count++) {
        begin_outside(CONFIG_OPTION_ALL, CONFIG_OPTION_ALL, LINKED);
        for (node_id id = 1; id <= count; id++) fault_stop(world, id);
        fault_stop(world, 7);
        cluster_begin_liveness(world);
        bool are_needed = count == 3;
        cr_assert(world->live_quorum == (are_needed ? 0x3e : 0x38));
        cr_assert(world->gone == ((are_needed ? 0 : 0x6) | node_bit(7)));
        cr_assert(links_of(7) == 0 && (are_needed || links_of(1) == 0));
        run_for(QUIET_US / 2);
        for (node_id id = 1; id <= count; id++)
            cr_assert(world->processes[id].is_alive == are_needed);
        cr_assert(!world->processes[7].is_alive);
    }
}

/* ---- removed nodes ---- */

/* In the calm phase, node 1 leads, has removed node 5, and commits up to `commit`. */
static void commit_removal(uint64_t commit, bool is_wanted_again) {
    struct node_members without = {.voters = 0x1e}, with = {.voters = 0x3e};
    begin();
    scripts[1].view.role = NODE_LEADER;
    poke(1);
    order_change(1, 3, without);
    poke(1);
    if (is_wanted_again) order_change(2, 4, with);
    if (is_wanted_again) poke(2);
    cluster_begin_liveness(world);
    cr_assert(world->live_quorum == 0x3e);
    scripts[1].view.commit = commit;
    heard_count = 0;
    poke(1);
}

/* Goal: a node is shut down when its removal is committed, not earlier, and not if a later
 * configuration contains it. Method: the leader commits up to the entry before the removal, and
 * then the removal; in some cases another log adds the node again. A node that was shut down gets
 * no more events, and the core does not wait for it. */
Test(cluster, removed_nodes_retire) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        bool is_committed = bits & 1, is_wanted = bits & 2, retires = is_committed && !is_wanted;
        commit_removal(is_committed ? 3 : 2, is_wanted);
        cr_assert(world->counts[COVERAGE_RETIRED] == retires);
        cr_assert(world->live_quorum == (retires ? 0x1e : 0x3e));
        cr_assert(world->processes[5].is_alive == !retires);
        cr_assert_str_eq(facts(&world->record), retires ? "step crash" : "step");
        order_packet(1, 5, 7, 0);
        poke(1);
        run_for(QUIET_US / 2);
        cr_assert_str_eq(heard_by(5), retires ? "" : "receive:7");
        cr_assert(world->processes[5].is_alive == !retires && pending(EVENT_RESTART, 5) == 0);
    }
}

/* Goal: a leader that has removed itself is shut down. Method: it commits its removal and steps
 * down in one step. */
Test(cluster, removed_leader_retires) {
    begin();
    scripts[1].view.role = NODE_LEADER;
    poke(1);
    order_change(1, 3, (struct node_members){.voters = 0x3c});
    poke(1);
    cluster_begin_liveness(world);
    scripts[1].view.commit = 3;
    scripts[1].view.role = NODE_FOLLOWER;
    poke(1);
    cr_assert(!world->processes[1].is_alive && world->live_quorum == 0x3c);
    cr_assert(pending(EVENT_RESTART, 1) == 0 && world->counts[COVERAGE_RETIRED] == 1);
}

/* Goal: a node that is down can be shut down for good. Method: the removed node has crashed, and a
 * restart is pending. */
Test(cluster, dead_nodes_retire) {
    begin();
    scripts[1].view.role = NODE_LEADER;
    poke(1);
    order_change(1, 3, (struct node_members){.voters = 0x1e});
    poke(1);
    crash_now(5);
    cluster_begin_liveness(world);
    cr_assert(queue_reset(&world->queue,
                          (struct event){.due_us = 9000, .key = event_key(EVENT_RESTART, 5)}));
    scripts[1].view.commit = 3;
    poke(1);
    cr_assert(world->counts[COVERAGE_RETIRED] == 1 && world->live_quorum == 0x1e);
    run_for(QUIET_US / 2);
    cr_assert(!world->processes[5].is_alive);
}
