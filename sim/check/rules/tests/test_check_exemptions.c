/* An exemption lets a legal behaviour of a node of host.h pass, and not the wrong one that resembles it.
 * tests/dialects shows for each of them that a whole correct Raft needs it. */
#include "cluster/world/command.h"
#include "node/host/payload.h"
#include "scripted_raft.h"

constexpr int MS = 1000;
constexpr int LEASE_US = 100 * MS;
constexpr int DEFERS = HOST_TASKS | HOST_DEFERRED_STATUS;

static uint64_t uses(enum exemption_id exemption) {
    return exemption_uses(&checks_cases(scripted_checks())->exemptions, exemption);
}

static void begin_with(uint32_t capabilities, uint32_t variations) {
    struct host_impl *impl = declare(3);
    impl->capabilities |= capabilities;
    impl->variations = variations;
    begin(3);
}

static void defer_all(bool is_deferred) {
    for (node_id id = 1; id <= 3; id++) node(id)->status.is_deferred = is_deferred;
}

/* ---- votes ---- */

Test(votes, only_a_candidate_that_has_given_up_takes_back_its_vote) {
    enum { GIVES_UP, STILL_STANDS, HAS_LED, OTHER_VOTE, VARIANTS };
    for (int variant = GIVES_UP; variant < VARIANTS; variant++) {
        begin_at(1);
        if (variant == HAS_LED) elect(2);
        else vote(1, 1, variant == OTHER_VOTE ? 2 : 1);
        store(1);
        vote(1, 1, 0);
        if (variant == STILL_STANDS) node(1)->status.role = HOST_CANDIDATE;
        store(1);
        EXPECT(variant == GIVES_UP ? "" : "vote-once/vote-forgotten");
        cr_assert_eq(uses(EXEMPTION_WITHDRAWN_CANDIDACY), variant == GIVES_UP);
    }
}

Test(votes, a_second_vote_may_go_only_to_the_winner) {
    for (int has_won = 0; has_won <= 1; has_won++) {
        declare(3);
        begin(5);
        for (node_id id = 1; id <= 5; id++) {
            vote(id, 1, id <= 3 ? 1 : 5);
            store(id);
            if (id != 1 && id != 5) EVENT(id, GRANT(id <= 3 ? 1 : 5));
        }
        if (has_won) lead(1);
        EVENT(4, GRANT(1));
        EXPECT(has_won ? "" : "vote-once/second-vote-sent@without-restart");
    }
}

/* n4 has voted for n5, but has stored n1 instead by the time that its reply leaves. */
Test(votes, a_reply_may_wait_until_the_winner_has_replaced_its_vote) {
    for (int has_won = 0; has_won <= 1; has_won++) {
        declare(3);
        begin(5);
        for (node_id id = 1; id <= 5; id++) {
            vote(id, 1, id <= 4 ? 1 : 5);
            store(id);
        }
        if (has_won) lead(1);
        EVENT(4, GRANT(5));
        cr_assert_eq(outcome()[0] == 0, has_won, "%s", outcome());
    }
}

/* ---- pre-votes ---- */

/* n1 enters term 1 as a candidate, and all that comes before may be deferred. */
Test(prevotes, an_election_needs_them_even_if_it_is_the_first_or_unseen) {
    enum { GRANTED, IN_FLIGHT, NOT_ASKED, VARIANTS };
    for (int is_deferred = 0; is_deferred <= 1; is_deferred++)
        for (int variant = GRANTED; variant < VARIANTS; variant++) {
            begin_with(HOST_PRE_VOTE, is_deferred ? DEFERS : 0);
            cluster->processes[1].has_pre_vote = true;
            defer_all(is_deferred);
            EVENT(1, SEND(2));
            if (variant != NOT_ASKED) RECEIVE(1, 2, PRE_VOTE(1, 0));
            if (variant == GRANTED) deliver(2, 1);
            defer_all(false);
            vote(1, 1, 1);
            store(1);
            EXPECT(variant == GRANTED ? "" : "pre-vote/too-few-pre-votes@pre-votes-missing");
        }
}

/* The candidate n1 times out, and defers its status while it stores the next term. */
Test(prevotes, a_candidate_needs_them_again_even_if_it_defers_its_status) {
    begin_with(HOST_PRE_VOTE, DEFERS);
    cluster->processes[1].has_pre_vote = true;
    EVENT(1, SEND(2));
    RECEIVE(1, 2, PRE_VOTE(1, 0));
    deliver(2, 1);
    vote(1, 1, 1);
    store(1);
    EXPECT("");
    node(1)->status.is_deferred = true;
    EVENT(1, NOTHING);
    node(1)->status.is_deferred = false;
    vote(1, 2, 1);
    store(1);
    EXPECT("pre-vote/too-few-pre-votes@pre-votes-missing");
}

/* ---- reads and leases ---- */

#define READ(number, ...)                                                                          \
    cr_assert(perform_with((struct action){.type = ACTION_READ,                                    \
                                           .node = 1,                                              \
                                           .u.request.command = command_of(1, number)},            \
                           OPS(__VA_ARGS__)))
#define ANSWER(number, outcome) REPLY(request_id(REQUEST_READ, command_of(1, number)), outcome)

Test(reads, need_a_quorum_also_after_a_sync_or_with_a_deferred_status) {
    for (int is_deferred = 0; is_deferred <= 1; is_deferred++)
        for (int is_confirmed = 0; is_confirmed <= 1; is_confirmed++) {
            begin_with(0, is_deferred ? DEFERS : 0);
            elect(3);
            defer_all(is_deferred);
            READ(1, SEND(2));
            RECEIVE(1, 2, SEND(1));
            if (is_confirmed) deliver(2, 1);
            EVENT(1, SAVE, SYNC, ANSWER(1, HOST_OK));
            complete(1);
            EXPECT(is_confirmed ? "" : "read-quorum/leader-not-confirmed@replies-missing");
        }
}

/* n1 has a lease by the acknowledgement of n2, and has used it. */
static void begin_lease(void) {
    begin_with(0, DEFERS);
    elect(3);
    cluster->config.lease_us = LEASE_US;
    cluster->stamps.is_on = true;
    EVENT(1, SEND(2));
    node(2)->status.is_deferred = true;
    RECEIVE(1, 2, ACK(1, 0, 0));
    node(2)->status.is_deferred = false;
    deliver(2, 1);
    READ(1, ANSWER(1, HOST_BY_LEASE));
    EXPECT("");
}

Test(leases, an_acknowledgement_is_a_promise_also_with_tasks) {
    for (int has_expired = 0; has_expired <= 1; has_expired++) {
        begin_lease();
        if (has_expired) cluster->clock_us += LEASE_US;
        vote(2, 2, 3);
        store(2);
        EVENT(2, GRANT(3));
        EXPECT(has_expired ? "" : "lease-promise/vote-within-lease");
    }
}

Test(leases, a_reply_may_be_late_only_if_its_read_began_in_time) {
    for (int is_in_time = 0; is_in_time <= 1; is_in_time++) {
        begin_lease();
        if (is_in_time) READ(2, NOTHING);
        for (node_id id = 3; id >= 2; id--) {
            vote(id, 2, 3);
            store(id);
        }
        node(3)->status.role = HOST_LEADER;
        EVENT(3, NOTHING);
        if (is_in_time) EVENT(1, ANSWER(2, HOST_BY_LEASE));
        else READ(2, ANSWER(2, HOST_BY_LEASE));
        EXPECT(is_in_time ? "" : "contact/stale-lease");
    }
}

/* ---- timers ---- */

Test(timers, a_node_with_tasks_is_checked_while_it_is_at_rest) {
    for (int is_syncing = 0; is_syncing <= 1; is_syncing++) {
        begin_with(HOST_TIMER_RESETS, HOST_TASKS);
        elect(3);
        if (is_syncing) EVENT(2, SAVE, SYNC_ASYNC(1));
        EVENT(1, SEND(2));
        RECEIVE(1, 2, SEND(1), TIMER(0, MS));
        if (is_syncing) complete(2);
        node(2)->status.role = HOST_PRE_CANDIDATE;
        ACT(TIMER, 2, SEND(3));
        EXPECT(is_syncing ? "" : "contact/election-timer-not-reset");
    }
}

/* ---- commands ---- */

Test(commands, one_that_the_leader_got_itself_was_not_forwarded_twice) {
    const uint64_t command = command_of(0, 4);
    for (node_id asked = 1; asked <= 2; asked++) {
        declare(1)->variations = HOST_FORWARDS;
        begin(3);
        elect(3);
        struct action propose = {
            .type = ACTION_PROPOSE, .node = asked, .u.request.command = command};
        cr_assert(perform_with(propose, OPS(NOTHING)));
        EVENT(1, APPLY(1, command), APPLY(2, command));
        EXPECT(asked == 1 ? "exactly-once/executed-twice" : "");
    }
}

/* The crash hides the commit, unless the leader's status has none either. */
Test(commands, a_leader_may_acknowledge_a_commit_and_crash_before_its_view) {
    for (int has_committed = 0; has_committed <= 1; has_committed++) {
        begin_at(2);
        elect(3);
        replicate(3, 1);
        node(1)->status.commit = has_committed;
        struct action plan = {
            .type = ACTION_CRASH_BEFORE, .node = 1, .nth = 1, .u.crash.point = CRASH_SEND};
        cr_assert(perform_with(plan, nullptr));
        EVENT(1, REPLY(1, HOST_OK), SEND(2));
        cr_assert_not(cluster->processes[1].is_alive);
        EXPECT(has_committed ? "" : "acknowledged/acknowledged-unexecuted");
    }
}

/* ---- configurations ---- */

/* Two majorities of {n1 n2 n3} and {n1} need not meet, but three of three voters meet any quorum. */
Test(members, quorums_overlap_by_their_declared_sizes) {
    for (int is_unanimous = 0; is_unanimous <= 1; is_unanimous++) {
        struct host_impl *impl = declare(2);
        impl->capabilities |= HOST_MEMBERSHIP;
        impl->change = refuse_change;
        if (is_unanimous) impl->election_quorum[3] = impl->commit_quorum[3] = 3;
        begin(3);
        for (node_id id = 1; id <= 3; id++) node(id)->status.members.voters = 0xe;
        elect(3);
        replicate(3, 0);
        commit(1);
        append(1, 0);
        node(1)->log[2].members.voters = node(1)->status.members.voters = 0x2;
        store(1);
        EXPECT(is_unanimous ? "" : "configuration/disjoint-quorums");
    }
}

/* n1 lowers its match index for n3 in a status that shows two new configurations. */
Test(members, a_peer_that_is_added_again_between_two_views_is_new) {
    for (int is_removed = 0; is_removed <= 1; is_removed++) {
        struct host_impl *impl = declare(3);
        impl->capabilities |= HOST_MEMBERSHIP;
        impl->change = refuse_change;
        begin(3);
        for (node_id id = 1; id <= 3; id++) node(id)->status.members.voters = 0xe;
        elect(3);
        replicate(3, 0);
        node(1)->status.match[2] = node(1)->status.match[3] = 1;
        commit(1);
        append(2, 0);
        node(2)->log[2].members = node(2)->status.members =
            (struct host_members){.voters = 0x6, .learners = is_removed ? 0 : 0x8};
        store(2);
        append(1, 0);
        append(1, 0);
        node(1)->log[2] = node(2)->log[2];
        node(1)->log[3].members = node(1)->status.members =
            (struct host_members){.voters = 0x6, .learners = 0x8};
        node(1)->status.match[3] = 0;
        store(1);
        EXPECT(is_removed ? "" : "monotonic/match-decreased");
    }
}

Test(members, a_wiped_node_has_the_first_configuration_of_its_host) {
    for (node_id voters = 1; voters <= 2; voters++) {
        begin_at(2);
        crash(1, 0);
        cr_assert(ACT(WIPE, 1, NOTHING));
        restart(1);
        elect(voters);
        EXPECT(voters == 2 ? "" : "election-safety/too-few-votes@votes-missing");
    }
}
