/* test_goal.c - the stages of the liveness phase, with scripted nodes that settle, stay and transfer
 * leadership when the test says so. */
#include <criterion/criterion.h>
#include <string.h>

#include "cluster/liveness/goal.h"
#include "cluster/liveness/liveness.h"
#include "node/catalog/nodes.h"
#include "world_fixture.h"

enum { VOTERS = 5, SPARE = VOTERS + 1, LEADER = 2, TERM = 5, LAST = 8 };

/* That many of the longest election timeouts on the slowest clock. */
static uint64_t elections_us(uint32_t count) {
    return UINT64_C(2) * QUIET_US * count / 1000 * (1000 + world->config.drift);
}

/* Begins the liveness phase with the given choices of stages. */
static void begin_with(uint32_t stay, node_id transfer, uint32_t drift) {
    struct cluster_config config = quiet(VOTERS);
    config.spares = 1;
    config.drift = drift;
    begin_run(config);
    world->clock_us = 1000;
    forced[CHOICE_STAY] = stay;
    forced[CHOICE_FINAL_TRANSFER] = transfer;
    cluster_begin_liveness(world);
}

static void begin(uint32_t stay, node_id transfer) { begin_with(stay, transfer, 0); }

/* Makes all nodes follow the leader in that term, with the same log, committed and applied. */
static void settle(node_id leader, uint64_t term) {
    world->clients[0].has_written = true;
    for (node_id id = 1; id <= VOTERS; id++) {
        struct node_view *v = &scripts[id].view;
        v->term = term;
        v->last = v->commit = LAST;
        v->last_term = term;
        v->role = id == leader ? NODE_LEADER : NODE_FOLLOWER;
        world->processes[id].view = *v;
        world->processes[id].applied = LAST;
        scripts[leader].peers[id].match = LAST;
    }
    cr_assert(liveness_has_converged(world));
}

/* Makes one node lag behind with its applied entries. */
static void unsettle(void) {
    world->processes[1].applied = LAST - 1;
    cr_assert(!liveness_has_converged(world));
}

/* The stage of the liveness phase after that time. */
static enum goal_stage after(uint64_t us) {
    world->clock_us += us;
    goal_advance(world);
    return world->goal.stage;
}

/* Handles an EVENT_OPERATOR; returns the events that the leader then gets. Other nodes must get
 * none. */
static const char *tick(void) {
    heard_count = 0;
    happen_now(EVENT_OPERATOR, 0);
    for (node_id id = 1; id <= SPARE; id++)
        if (id != LEADER) cr_assert_str_eq(heard_by(id), "");
    return heard_by(LEADER);
}

/* Makes the live quorum settle, and lets the quiet time and GOAL_STAY pass. */
static enum goal_stage pass_stay(void) {
    settle(LEADER, TERM);
    after(0);
    after(elections_us(1));
    if (world->goal.stage == GOAL_STAY) after(elections_us(8) + 1);
    return world->goal.stage;
}

/* ---- the stages ---- */

static void check_settling(bool is_last) {
    struct goal *g = &world->goal;
    uint64_t lateness_us = 10000 + 10000 + 5000 + 2 * LATENCY_US;
    cr_assert(g->stage == GOAL_SETTLE);
    uint64_t pauses_us = UINT64_C(20) * cluster_count(world) * world->config.client_us;
    cr_assert_geq(world->config.client_us, 1000000); /* Clients that ask seldom get their time. */
    cr_assert(g->due_us ==
              world->clock_us + elections_us(360) + 4 * RETRY_US + lateness_us + pauses_us);
    cr_assert(after(1) == GOAL_SETTLE && pending(EVENT_OPERATOR, 0) == 0);
    settle(LEADER, TERM);
    cr_assert(after(1) == (is_last ? GOAL_REACHED : GOAL_QUIET));
    if (is_last) return;
    cr_assert(g->quiet_us == world->clock_us + elections_us(1));
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us);
    cr_assert_str_eq(tick(), "");
    cr_assert(after(elections_us(1) - 1) == GOAL_QUIET);
    unsettle();
    cr_assert(after(1) == GOAL_QUIET); /* The stage continues. */
    settle(LEADER, TERM);
}

static void check_staying(void) {
    struct goal *g = &world->goal;
    cr_assert(after(0) == GOAL_STAY && g->leader == LEADER && g->term == TERM);
    cr_assert(g->due_us == world->clock_us + elections_us(8));
    unsettle(); /* Clients may still write. */
    cr_assert(after(elections_us(8)) == GOAL_STAY && world->counts[COVERAGE_STAY] == 0);
    settle(LEADER, TERM);
    after(1);
    cr_assert(g->stage != GOAL_STAY && world->counts[COVERAGE_STAY] == 1);
}

static void check_transfer(node_id target) {
    struct goal *g = &world->goal;
    cr_assert(after(0) == GOAL_MATCH && g->transfer.target == target);
    cr_assert(g->leader == LEADER && g->term == TERM);
    cr_assert(g->due_us == world->clock_us + elections_us(2));
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us);
    cr_assert(*tick() == 't' && g->stage == GOAL_TRANSFER);
    cr_assert(after(1) == GOAL_TRANSFER && world->counts[COVERAGE_FINAL_TRANSFER] == 0);
    world->processes[target].view.role = NODE_LEADER;
    world->processes[target].view.term = TERM + 1;
    cr_assert(after(1) == GOAL_NEW_LEADER && world->counts[COVERAGE_FINAL_TRANSFER] == 1);
    cr_assert(g->due_us > world->clock_us + elections_us(360));
    cr_assert(after(1) == GOAL_NEW_LEADER);
    settle(target, TERM + 1);
    cr_assert(after(1) == GOAL_NEW_LEADER); /* The new leader has yet to end its read. */
    cr_assert(after(elections_us(8)) == GOAL_QUIET && g->no_election_us == UINT64_MAX);
    cr_assert(after(elections_us(1)) == GOAL_REACHED && g->no_election_us == 0);
}

/* Goal: the chosen stages follow each other in order, each with its own time. Method: all
 * combinations of stages, with two speeds of the clocks; the state at the beginning of each stage,
 * just before its end, and after it. */
Test(cluster, stages_come_in_order) {
    for (uint32_t bits = 0; bits < 8; bits++) {
        bool has_stay = bits & 1, has_transfer = bits & 2;
        begin_with(has_stay, has_transfer ? 3 : 0, bits & 4 ? 100 : 0);
        cr_assert(asked[CHOICE_STAY] == 1 && asked[CHOICE_FINAL_TRANSFER] == 1);
        cr_assert(bound_asked[CHOICE_FINAL_TRANSFER] == SPARE + 1);
        check_settling(!has_stay && !has_transfer);
        if (has_stay) check_staying();
        if (has_transfer) check_transfer(3);
        cr_assert(after(1) == GOAL_REACHED && after(elections_us(200)) == GOAL_REACHED);
        cr_assert(world->counts[COVERAGE_STAY] == has_stay);
        cr_assert(world->counts[COVERAGE_FINAL_TRANSFER] == has_transfer);
    }
}

/* Goal: an implementation without transfers is not asked for one. Method: naive nodes, and choices
 * that would ask for a transfer. */
Test(cluster, nobody_transfers_who_cannot) {
    struct cluster *naive = cluster_new(&node_naive);
    cr_assert(naive != NULL);
    begin(1, 3); /* Sets the choices for the naive nodes. */
    choice_ask_all(&forced_choices);
    struct cluster_config config = quiet(3);
    cluster_reset(naive, &config, &forced_choices);
    asked[CHOICE_STAY] = asked[CHOICE_FINAL_TRANSFER] = 0;
    cluster_begin_liveness(naive);
    cr_assert(asked[CHOICE_STAY] == 1 && naive->goal.has_stay);
    cr_assert(asked[CHOICE_FINAL_TRANSFER] == 0 && !naive->goal.has_transfer);
    cluster_free(naive);
}

/* ---- removed nodes ---- */

/* Begins a liveness phase with node 4 in the live quorum, but in no configuration. */
static void remove_4(void) {
    begin(1, 0);
    settle(LEADER, TERM);
    for (node_id id = 1; id <= VOTERS; id++)
        scripts[id].image.members.voters = cluster_voters(world) & ~node_bit(4);
}

/* Goal: removed nodes are shut down before GOAL_STAY begins. Method: a node of the live quorum that is not
 * in the leader's configuration, or is a learner in it, or is removed while the live quorum has not
 * settled. Only in the first case the operator shuts it down at the beginning of the quiet time. */
Test(cluster, removed_nodes_leave_in_the_quiet_time) {
    for (uint32_t variant = 0; variant < 3; variant++) {
        remove_4();
        if (variant == 1) scripts[LEADER].image.members.learners = node_bit(4);
        node_set live = world->live_quorum;
        cr_assert(after(1) == GOAL_QUIET && pending(EVENT_OPERATOR, 0) == world->clock_us);
        if (variant == 2) unsettle();
        cr_assert(world->processes[4].is_alive);
        tick();
        bool leaves = variant == 0;
        cr_assert(world->processes[4].is_alive == !leaves &&
                  world->gone == (leaves ? node_bit(4) : 0));
        cr_assert(world->live_quorum == (leaves ? live & ~node_bit(4) : live));
        cr_assert(world->reach == world->live_quorum);
        cr_assert(world->counts[COVERAGE_RETIRED] == leaves);
        cr_assert(pending(EVENT_RESTART, 4) == 0);
    }
}

Test(cluster, a_pre_candidate_delays_the_stay_by_at_most_one_timeout) {
    for (uint32_t follows_again = 0; follows_again < 2; follows_again++) {
        begin(1, 0);
        settle(LEADER, TERM);
        cr_assert(after(1) == GOAL_QUIET);
        world->processes[1].view.role = NODE_PRECANDIDATE;
        cr_assert(after(elections_us(1)) == GOAL_QUIET);
        if (follows_again) world->processes[1].view.role = NODE_FOLLOWER;
        cr_assert(after(1) == (follows_again ? GOAL_STAY : GOAL_QUIET));
        cr_assert(after(elections_us(1)) == GOAL_STAY);
    }
}

/* A change that the leader's view does not show yet may need the node that looks removed. */
Test(cluster, no_node_leaves_while_the_leader_waits_for_a_sync) {
    remove_4();
    world->has_changed = true;
    cr_assert(after(1) == GOAL_QUIET);
    world->processes[LEADER].is_behind = true;
    tick();
    cr_assert(world->processes[4].is_alive);
    world->processes[LEADER].is_behind = false;
    cr_assert(after(1) == GOAL_QUIET);
    tick();
    cr_assert(!world->processes[4].is_alive);
}

/* Goal: GOAL_STAY does not begin while a removed node is alive. Method: a settled live quorum is disturbed
 * before the operator shuts the node down. When the live quorum settles again, there is another quiet
 * time, in which the node is shut down. */
Test(cluster, quiet_time_begins_again) {
    remove_4();
    after(1);
    unsettle();
    tick();
    world->processes[1].applied = LAST;
    cr_assert(after(elections_us(1)) == GOAL_QUIET);
    cr_assert(world->goal.quiet_us == world->clock_us + elections_us(1));
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us);
    tick();
    cr_assert(!world->processes[4].is_alive);
    cr_assert(after(elections_us(1)) == GOAL_STAY);
}

/* Goal: a node that is removed after the operator's tick is also shut down before GOAL_STAY. Method:
 * the leader's configuration loses a node during the quiet time. */
Test(cluster, late_removal_gets_another_quiet_time) {
    begin(1, 0);
    settle(LEADER, TERM);
    after(1);
    tick();
    cr_assert(world->processes[4].is_alive);
    scripts[LEADER].image.members.voters = cluster_voters(world) & ~node_bit(4);
    cr_assert(after(elections_us(1)) == GOAL_QUIET);
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us);
    tick();
    cr_assert(!world->processes[4].is_alive);
    cr_assert(after(elections_us(1) - 1) == GOAL_QUIET);
    cr_assert(after(1) == GOAL_STAY);
}

/* ---- the transfer ---- */

/* Goal: the target of the transfer is a voter in the live quorum, and not the leader; it replaces any
 * other chosen node. Method: each node is chosen, among them the leader, a voter outside the live quorum,
 * a learner, and a node outside the configuration. */
Test(cluster, target_can_become_leader) {
    for (node_id chosen = 1; chosen <= SPARE; chosen++) {
        outside = node_bit(4);
        begin(0, chosen);
        outside = 0;
        world->live_quorum &= ~node_bit(4);
        scripts[LEADER].image.members =
            (struct node_members){.voters = 0x1e, .outgoing = 0, .learners = node_bit(5)};
        cr_assert(pass_stay() == GOAL_MATCH);
        cr_assert(world->goal.transfer.target == (chosen == 3 ? 3 : 1), "n%u", chosen);
    }
}

/* Goal: there is no transfer without a suitable target and room in the log. Method: no other voter,
 * no other voter in the live quorum, and a log with too little room above its snapshot; then just enough
 * of each. */
Test(cluster, transfer_needs_room_and_a_target) {
    enum { NO_VOTER, NONE_LIVE, NO_ROOM, ONE_VOTER, SOME_ROOM, WAYS };
    for (uint32_t way = 0; way < WAYS; way++) {
        begin(0, 1);
        settle(LEADER, TERM);
        after(0);
        struct node_members *m = &scripts[LEADER].image.members;
        if (way == NO_VOTER) m->voters = node_bit(LEADER);
        if (way == ONE_VOTER) m->voters = node_bit(LEADER) | node_bit(4);
        m->learners =
            cluster_voters(world) & ~m->voters; /* A removal would restart the quiet time. */
        if (way == NONE_LIVE) world->live_quorum = node_bit(LEADER);
        uint64_t room = way == NO_ROOM ? NODE_LOG_MAX / 2 : NODE_LOG_MAX / 2 - 1;
        for (node_id id = 1; id <= VOTERS && (way == NO_ROOM || way == SOME_ROOM); id++) {
            struct node_view *v = &world->processes[id].view;
            v->snapshot.index = 100;
            v->last = v->commit = world->processes[id].applied = 100 + room;
        }
        bool is_possible = way == ONE_VOTER || way == SOME_ROOM;
        cr_assert(after(elections_us(1)) == (is_possible ? GOAL_MATCH : GOAL_REACHED), "%u", way);
        cr_assert(!is_possible || world->goal.transfer.target == (way == ONE_VOTER ? 4 : 1));
        if (!is_possible) cr_assert(world->goal.transfer.target == 0);
    }
}

/* Goal: the leader is asked when it knows that the target has all entries, and not earlier. Method:
 * the match index is too low by one several times. The operator tries again after a heartbeat, and
 * the deadline counts from the request. */
Test(cluster, transfer_waits_for_the_match) {
    begin(0, 3);
    cr_assert(pass_stay() == GOAL_MATCH);
    uint64_t due_us = world->goal.due_us;
    scripts[LEADER].peers[3].match = LAST - 1;
    for (uint32_t i = 0; i < 3; i++) {
        cr_assert_str_eq(tick(), "");
        cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us + HEARTBEAT_US);
        cr_assert(world->goal.stage == GOAL_MATCH && world->goal.due_us == due_us);
        world->clock_us += HEARTBEAT_US;
    }
    scripts[LEADER].peers[3].match = LAST;
    cr_assert_str_eq(tick(), "transfer:3");
    cr_assert(world->goal.stage == GOAL_TRANSFER && !world->goal.transfer.is_refused);
    cr_assert(world->goal.due_us == world->clock_us + elections_us(2));
}

/* Goal: the old leader gets commands until it steps down, but a bounded number. */
Test(cluster, transfer_has_load) {
    enum { PROPOSALS = 16 };
    for (uint32_t leading = PROPOSALS - 1; leading <= PROPOSALS + 1; leading++) {
        uint32_t count = 0;
        begin(0, 3);
        pass_stay();
        cr_assert_str_eq(tick(), "transfer:3");
        cr_assert_eq(pending(EVENT_OPERATOR, 0), world->clock_us + (LATENCY_US + SYNC_US) / 2);
        for (uint32_t i = 0; i <= PROPOSALS; i++) {
            if (i == leading) world->processes[LEADER].view.role = NODE_FOLLOWER;
            count += strstr(tick(), "propose") != NULL;
        }
        cr_assert_eq(count, leading < PROPOSALS ? leading : PROPOSALS);
    }
}

/* Goal: the target gets a read as it takes office, and the phase lasts until that read ends. */
Test(cluster, successor_gets_a_read) {
    begin(0, 3);
    pass_stay();
    tick();
    settle(3, TERM + 1);
    cr_assert(after(1) == GOAL_NEW_LEADER && pending(EVENT_OPERATOR, 0) == world->clock_us);
    happen_now(EVENT_OPERATOR, 0);
    cr_assert_not_null(strstr(heard_by(3), "read"));
    cr_assert_eq(after(1), GOAL_NEW_LEADER);
    scripts[3].effects.read_count = 1;
    scripts[3].effects.reads[0] = (struct node_read){.handle = scripts[3].event.u.read};
    poke(3);
    cr_assert_eq(after(1), GOAL_QUIET);
}

/* Goal: idle clients send nothing and are not waited for, unless the phase has load. A leader still
 * gets the command that it needs to commit earlier entries. */
Test(cluster, clients_may_be_idle) {
    for (uint32_t variant = 0; variant < 3; variant++) {
        struct cluster_config config = quiet(VOTERS);
        config.liveness_load = variant == 2;
        begin_run(config);
        forced[CHOICE_IDLE] = variant != 0;
        cluster_begin_liveness(world);
        settle(LEADER, TERM);
        world->clients[0] =
            (struct client){.leader = LEADER, .turn = LEADER, .retry_us = UINT64_MAX};
        cr_assert_eq(*ask_client(LEADER) == 0, variant == 1);
        cr_assert_eq(after(1) == GOAL_REACHED, variant == 1);
        world->processes[LEADER].view.last_term = TERM - 1;
        cr_assert_not_null(strstr(ask_client(LEADER), "propose"));
    }
}

/* Goal: a refusal is recorded for the check. Method: the leader refuses. */
Test(cluster, refused_transfer_is_noted) {
    begin(0, 3);
    pass_stay();
    scripts[LEADER].effects.refused = true;
    cr_assert_str_eq(tick(), "transfer:3");
    cr_assert(world->goal.stage == GOAL_TRANSFER && world->goal.transfer.is_refused);
}

/* Goal: only a leader is asked to transfer leadership. Method: the leader has stepped down. A target that has
 * become leader without a request does not end the stage. */
Test(cluster, only_the_leader_is_asked) {
    begin(0, 3);
    pass_stay();
    world->processes[LEADER].view.role = NODE_FOLLOWER;
    world->processes[3].view.role = NODE_LEADER;
    cr_assert_str_eq(tick(), "");
    cr_assert(world->goal.stage == GOAL_MATCH && pending(EVENT_OPERATOR, 0) == 0);
    cr_assert(after(1) == GOAL_MATCH);
}

/* Goal: with liveness-load a client keeps writing until every member has committed a new entry.
 * Method: the cluster looks settled at the old commit index; then all members but one advance. */
Test(cluster, load_ends_when_all_members_have_advanced) {
    struct cluster_config config = quiet(VOTERS);
    config.liveness_load = 1;
    begin_run(config);
    settle(LEADER, TERM);
    cluster_begin_liveness(world);
    world->clients[0] = (struct client){
        .leader = LEADER, .turn = LEADER, .retry_us = UINT64_MAX, .has_written = true};
    for (node_id id = 1; id <= VOTERS; id++) {
        cr_assert_eq(after(1), GOAL_LOAD);
        cr_assert_not_null(strstr(ask_client(LEADER), "propose"), "n%u has not advanced", id);
        struct node_view *v = &scripts[id].view;
        v->last = v->commit = world->processes[id].applied = LAST + 1;
        world->processes[id].view = *v;
    }
    cr_assert_eq(after(1), GOAL_REACHED);
    cr_assert_str_eq(ask_client(LEADER), "");
}
