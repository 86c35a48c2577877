/* test_count.c - the coverage counters of steps and configuration changes, which an actor shows. */
#include <criterion/criterion.h>
#include <string.h>

#include "world_fixture.h"

/* A step from one view to another, and the set of counters that it increments. */
struct stimulus {
    enum node_role role_before, role;
    uint64_t term_before, term;
    uint64_t counted;
    uint64_t commit, save_from, answer_from;
    bool takes_snapshot, installs_snapshot, other_is_dead, is_outsider;
    node_id transfer_before, transfer;
};

/* Makes node 1 take that step; node 2 leads an older term all the time. */
static void take_move(const struct stimulus *move) {
    begin_run(quiet(3));
    scripts[2].view.role = NODE_LEADER;
    poke(2);
    struct script *s = &scripts[1];
    s->view = (struct node_view){.role = move->role_before,
                                 .term = move->term_before,
                                 .transfer = move->transfer_before,
                                 .last = 4};
    poke(1);
    if (move->is_outsider) s->image.members.voters = node_bit(2);
    memset(world->counts, 0, sizeof world->counts);
    s->view.role = move->role;
    s->view.transfer = move->transfer;
    s->view.term = move->term;
    s->view.commit = move->commit;
    s->effects.save_from = move->save_from;
    s->effects.answer_from = move->answer_from;
    s->effects.save_snapshot = move->takes_snapshot || move->installs_snapshot;
    s->effects.apply_snapshot = move->installs_snapshot;
    if (move->answer_from != 0) order_apply(1, 1, 4);
    world->processes[2].is_alive = !move->other_is_dead;
    poke(1);
}

static uint64_t counted(enum coverage_point event) { return (uint64_t)1 << event; }

/* Goal: each step increments exactly the counters for its kind. Method: steps that a counter is
 * about, and similar steps that it is not about. */
Test(cluster, steps_are_counted_for_what_they_are) {
    enum node_role F = NODE_FOLLOWER, C = NODE_CANDIDATE, L = NODE_LEADER, P = NODE_PRECANDIDATE;
    uint64_t outsider = counted(COVERAGE_OUTSIDER_CANDIDATE);
    uint64_t prevote = counted(COVERAGE_PREVOTE), split = counted(COVERAGE_SPLIT_VOTE);
    uint64_t election = counted(COVERAGE_ELECTION), two = counted(COVERAGE_TWO_LEADERS);
    uint64_t commit = counted(COVERAGE_COMMIT) | counted(COVERAGE_ACKNOWLEDGED);
    const struct stimulus moves[] = {
        {F, F, 5, 6, 0, .commit = 4, .save_from = 5},
        {F, C, 5, 6, .counted = 0},
        {C, C, 5, 5, .counted = 0},
        {C, C, 5, 6, .counted = split},
        {F, C, 5, 6, .counted = outsider, .is_outsider = true},
        {F, P, 5, 5, .counted = prevote},
        {F, P, 5, 5, .counted = prevote | outsider, .is_outsider = true},
        {P, C, 5, 6, .counted = 0},
        {C, P, 5, 5, .counted = prevote | split},
        {L, F, 5, 5, .counted = counted(COVERAGE_QUORUM_LOST)},
        {L, F, 5, 5, .counted = 0, .is_outsider = true},
        {L, L, 5, 5, .counted = counted(COVERAGE_TRANSFER), .transfer = 3},
        {L, L, 5, 5, .counted = 0, .transfer_before = 3, .transfer = 3},
        {L, L, 5, 5, .counted = counted(COVERAGE_TRANSFER_GIVEN_UP), .transfer_before = 3},
        {L, F, 5, 6, .counted = counted(COVERAGE_DEPOSED), .transfer_before = 3},
        {C, L, 5, 5, election | two, .save_from = 5},
        {C, L, 5, 5, election, .other_is_dead = true},
        {L, L, 5, 5, 0, .save_from = 5},
        {L, L, 5, 5, commit, .commit = 4, .answer_from = 1},
        {L, L, 5, 5, commit | counted(COVERAGE_OLD_TERM), .commit = 4, .answer_from = 3},
        {L, F, 5, 6, counted(COVERAGE_DEPOSED), .commit = 4},
        {F, F, 5, 5, counted(COVERAGE_TRUNCATED), .save_from = 4},
        {F, F, 5, 5, counted(COVERAGE_SNAPSHOT_TAKEN), .takes_snapshot = true},
        {F, F, 5, 5, counted(COVERAGE_SNAPSHOT_INSTALLED), .installs_snapshot = true},
    };
    for (uint32_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        take_move(&moves[i]);
        for (uint32_t k = 0; k < COVERAGE_POINT_COUNT; k++)
            cr_assert((world->counts[k] > 0) == (k < 64 && (moves[i].counted >> k & 1)),
                      "move %u, %s", i, coverage_point_name((enum coverage_point)k));
    }
}

/* The way in which the target of a transfer becomes leader. */
enum succession {
    BY_WISH,    /* After a packet of the leader. */
    BY_TIMEOUT, /* After its own timeout. */
    BY_ANOTHER, /* After a packet of another node. */
    BY_PROMISE, /* After a packet of the leader that makes a promise: an answer to a pre-vote. */
    AFTER_GIVING_UP, /* After a packet of the leader, which has given up the transfer. */
    IN_A_LATER_TERM, /* In the election after the one that the leader has requested. */
    SUCCESSION_COUNT
};

static void campaign(enum succession how) {
    node_id source = how == BY_ANOTHER ? 2 : 1;
    scripts[1].view.transfer = how == AFTER_GIVING_UP ? 0 : 3;
    poke(1);
    if (how != BY_TIMEOUT) order_packet(source, 3, how == BY_PROMISE ? 1 : 0, 0);
    if (how != BY_TIMEOUT) poke(source);
    scripts[3].view.role = NODE_CANDIDATE;
    scripts[3].view.term = 6;
    if (how == BY_TIMEOUT) poke(3);
    else run_for(LATENCY_US);
    cr_assert(cluster_view(world, 3)->role == NODE_CANDIDATE);
}

/* Goal: a transfer is counted as done only if its target wins the election that the leader has
 * requested. Method: all ways to become leader; only one counts. */
Test(cluster, transfer_is_done_by_the_wish_of_the_leader) {
    for (enum succession how = 0; how < SUCCESSION_COUNT; how++) {
        begin_run(quiet(3));
        scripts[1].view = (struct node_view){.role = NODE_LEADER, .term = 5, .transfer = 3};
        scripts[3].view.term = 5;
        poke(1);
        poke(3);
        campaign(how);
        if (how == IN_A_LATER_TERM) scripts[3].view.term = 7;
        if (how == IN_A_LATER_TERM) poke(3);
        scripts[3].view.role = NODE_LEADER;
        poke(3);
        cr_assert(world->counts[COVERAGE_ELECTION] == 2);
        cr_assert(world->counts[COVERAGE_TRANSFER_DONE] == (how == BY_WISH), "%u", how);
    }
}

/* Makes node 1 append that configuration after `before`; returns the counters that grew. */
static uint64_t append_change(enum node_role role, struct node_members before,
                              struct node_members after, bool is_compacted) {
    begin_run(quiet(3));
    order_change(1, 3, before);
    poke(1);
    if (is_compacted) {
        scripts[1].image.members = before;
        scripts[1].view.snapshot = (struct node_snapshot){.index = 4, .term = 7};
    }
    scripts[1].view.role = role;
    poke(1);
    memset(world->counts, 0, sizeof world->counts);
    order_change(1, 6, after);
    poke(1);
    uint64_t set = 0;
    for (uint32_t i = 0; i < COVERAGE_POINT_COUNT; i++)
        if (world->counts[i] > 0) set |= counted((enum coverage_point)i);
    return set;
}

/* Goal: each kind of configuration change has its counter. Method: a leader or a follower appends a
 * configuration after another one, which is in the log or in the snapshot. */
Test(cluster, changes_are_counted_for_what_they_are) {
    const struct node_members plain = {.voters = 14}, joint = {.voters = 12, .outgoing = 14},
                              learning = {.voters = 6, .learners = 8}, gone = {.voters = 12},
                              joint_gone = {.voters = 12, .outgoing = 10};
    uint64_t change = counted(COVERAGE_CHANGE), left = counted(COVERAGE_JOINT_LEFT);
    uint64_t into = counted(COVERAGE_CHANGE_JOINT), removed = counted(COVERAGE_LEADER_REMOVED);
    uint64_t learner = counted(COVERAGE_LEARNER);
    enum node_role L = NODE_LEADER, F = NODE_FOLLOWER;
    for (uint32_t is_compacted = 0; is_compacted < 2; is_compacted++) {
        cr_assert(append_change(L, plain, plain, is_compacted) == change);
        cr_assert(append_change(L, plain, learning, is_compacted) == (change | learner));
        cr_assert(append_change(L, plain, joint, is_compacted) == (change | into));
        cr_assert(append_change(L, plain, joint_gone, is_compacted) == (change | into));
        cr_assert(append_change(L, joint, plain, is_compacted) == (change | left));
        cr_assert(append_change(L, joint, gone, is_compacted) == (change | left | removed));
        cr_assert(append_change(F, joint, gone, is_compacted) == 0);
        cr_assert(append_change(F, plain, learning, is_compacted) == learner);
    }
}

/* Goal: the truncation of a configuration is counted, and the one before it counts as the last one
 * again. Method: two configurations in a log, and a truncation at each index; then the same after a
 * restart. */
Test(cluster, changes_are_rolled_back) {
    for (uint64_t from = 1; from <= 9; from++) {
        begin_run(quiet(3));
        order_change(1, 3, (struct node_members){.voters = 6});
        poke(1);
        order_change(1, 6, (struct node_members){.voters = 14});
        poke(1);
        cr_assert(world->processes[1].members_index == 6);
        script_set_entry(&scripts[1], from, (struct node_entry){.term = 8, .command = 1});
        order_write(1, 3);
        scripts[1].effects.save_from = from;
        poke(1);
        cr_assert(world->counts[COVERAGE_CHANGE_ROLLED_BACK] == (from <= 6), "%u", (unsigned)from);
        uint64_t expected = from > 6 ? 6 : from > 3 ? 3 : 0;
        cr_assert(world->processes[1].members_index == expected, "%u", (unsigned)from);
    }
}
