/* The rules that a capability of host.h enables fire on a scripted bug. They are silent on the legal
 * behaviour that resembles it, and without the capability. */
#include <stddef.h>

#include "cluster/world/command.h"
#include "node/host/payload.h"
#include "scripted_raft.h"

constexpr int MS = 1000;
constexpr int LEASE_US = 100 * MS;

/* n1 leads term 1, and all nodes are in that term. */
static void begin_with(uint32_t capabilities) {
    declare(3)->capabilities |= capabilities;
    begin(3);
    node(1)->status.next[2] = node(1)->status.next[3] = 1;
    elect(3);
}

/* The node's clock jumps to that timer. */
static void fire_after(node_id id, uint64_t delay_us, enum host_role role) {
    EVENT(id, TIMER(0, delay_us));
    node(id)->status.role = role;
    if (role == HOST_PRE_CANDIDATE)
        cr_assert(ACT(TIMER, id, SEND(3))); /* It asks for a pre-vote. */
    else cr_assert(ACT(TIMER, id, NOTHING));
}

/* ---- HOST_NEXT_INDEXES ---- */

Test(next, is_above_match) {
    enum { TOO_LOW, ABOVE, UNDECLARED, VARIANTS };
    for (int variant = TOO_LOW; variant < VARIANTS; variant++) {
        begin_with(variant == UNDECLARED ? 0 : HOST_NEXT_INDEXES);
        replicate(2, 1);
        node(1)->status.match[2] = 1;
        node(1)->status.next[2] = 3;
        EVENT(1, NOTHING);
        EXPECT("");
        node(1)->status.next[2] = variant == ABOVE ? 2 : 1; /* The match index stays. */
        EVENT(1, NOTHING);
        EXPECT(variant == TOO_LOW ? "next-above-match/next-too-low" : "");
    }
}

/* ---- HOST_TIMER_RESETS ---- */

Test(hosted_contact, a_reply_to_the_leader_resets_the_election_timer) {
    enum { EARLY, AFTER_SYNC, FROM_INBOX, FIRST_TICK, NO_REPLY, NO_LEADER, UNDECLARED, VARIANTS };
    for (int variant = EARLY; variant < VARIANTS; variant++) {
        begin_with(variant == UNDECLARED ? 0 : HOST_TIMER_RESETS);
        const node_id sender = variant == NO_LEADER ? 3 : 1;
        EVENT(sender, SEND(2));
        if (variant == FROM_INBOX) {
            EVENT(2, SAVE, SYNC);
            deliver(1, 2);
            complete(2);
            cr_assert(ACT(CONTINUE, 2, SEND(1)));
        } else if (variant == AFTER_SYNC) {
            RECEIVE(1, 2, SAVE, SYNC, SEND(1));
            complete(2);
        } else {
            RECEIVE(sender, 2, SEND(variant == NO_REPLY ? 3 : sender));
        }
        fire_after(2, MS, HOST_FOLLOWER); /* A tick is no reset. */
        const uint64_t rest_us =
            cluster->config.election_us_min - cluster->config.heartbeat_us - MS;
        fire_after(2, rest_us - (variant != FIRST_TICK), HOST_PRE_CANDIDATE);
        EXPECT(variant <= FROM_INBOX ? "contact/election-timer-not-reset" : "");
    }
}

/* n2 reports its vote for itself at once, but its role only with its next timer. */
Test(hosted_contact, an_election_begins_with_the_own_vote) {
    for (int is_requested = 0; is_requested <= 1; is_requested++) {
        begin_with(HOST_TIMER_RESETS);
        EVENT(1, SEND(2), SEND(2));
        RECEIVE(1, 2, SEND(1), TIMER(0, MS));
        node(2)->status.term = node(2)->status.vote = 2;
        if (is_requested) RECEIVE(1, 2, NOTHING);
        if (is_requested) node(2)->status.role = HOST_CANDIDATE;
        ACT(TIMER, 2, NOTHING);
        EXPECT(is_requested ? "" : "contact/election-timer-not-reset");
    }
}

Test(hosted_contact, only_a_packet_that_leaves_alone_is_surely_a_reply) {
    enum { ALONE, ONE_OF_TWO, BEFORE_SYNC, VARIANTS };
    for (int variant = ALONE; variant < VARIANTS; variant++) {
        begin_with(HOST_TIMER_RESETS);
        EVENT(1, SEND(2));
        if (variant == ALONE) RECEIVE(1, 2, SEND(1), SEND(3));
        if (variant == ONE_OF_TWO) RECEIVE(1, 2, SEND(1), SEND(1));
        if (variant == BEFORE_SYNC) RECEIVE(1, 2, SEND(1), SAVE, SYNC_ASYNC(1));
        deliver(2, 1);
        fire_after(1, MS, HOST_FOLLOWER);
        EXPECT(variant == ALONE ? "contact/step-down-despite-quorum" : "");
    }
}

Test(hosted_contact, a_leader_that_hears_from_a_quorum_stays) {
    enum { HEARD, NO_REPLY, EARLIER, LONG_AGO, IN_INBOX, HUNG_DISK, UNDECLARED, VARIANTS };
    for (int variant = HEARD; variant < VARIANTS; variant++) {
        begin_with(variant == UNDECLARED ? 0 : HOST_TIMER_RESETS);
        EVENT(1, SEND(2));
        if (variant == NO_REPLY) EVENT(2, SEND(1));
        else RECEIVE(1, 2, SEND(1));
        if (variant == IN_INBOX) { /* The timer is handled before the reply. */
            EVENT(1, TIMER(0, MS));
            node(1)->status.role = HOST_FOLLOWER;
            ACT(TIMER, 1, SAVE, SYNC);
            deliver(2, 1);
            complete(1);
        } else {
            deliver(2, 1);
            if (variant == EARLIER) fire_after(1, MS, HOST_LEADER);
            if (variant == HUNG_DISK) EVENT(1, SAVE, SYNC_ASYNC(1));
            fire_after(1, variant == LONG_AGO ? cluster->config.election_us_min : MS,
                       HOST_FOLLOWER);
        }
        EXPECT(variant == HEARD ? "contact/step-down-despite-quorum" : "");
    }
}

static void read_by_lease(uint64_t number) {
    const uint64_t handle = command_of(1, number);
    cr_assert(
        perform_with((struct action){.type = ACTION_READ, .node = 1, .u.request.command = handle},
                     OPS(REPLY(request_id(REQUEST_READ, handle), HOST_BY_LEASE))));
}

/* n1 gets a lease by the reply of n2, and uses it. */
static void use_lease(void) {
    cluster->config.lease_us = LEASE_US;
    cluster->stamps.is_on = true;
    EVENT(1, SEND(2));
    RECEIVE(1, 2, SEND(1));
    deliver(2, 1);
    read_by_lease(1);
    EXPECT("");
}

Test(lease, a_voter_keeps_its_promise) {
    enum { EARLY, AFTER_TICK, AFTER_RESTART, EXPIRED, TRANSFER, UNDECLARED, VARIANTS };
    for (int variant = EARLY; variant < VARIANTS; variant++) {
        begin_with(variant == UNDECLARED ? 0 : HOST_TIMER_RESETS);
        use_lease();
        if (variant == AFTER_TICK) fire_after(2, LEASE_US - 1, HOST_FOLLOWER);
        if (variant == EXPIRED) fire_after(2, LEASE_US, HOST_FOLLOWER);
        if (variant == AFTER_RESTART) crash(2, 0);
        if (variant == AFTER_RESTART) restart(2);
        node(1)->status.transfer = variant == TRANSFER ? 3 : 0;
        EVENT(1, NOTHING);
        vote(3, 2, 3);
        EVENT(3, SEND(2));
        vote(2, 2, 3);
        RECEIVE(3, 2, SAVE, SYNC);
        complete(2);
        EXPECT(variant <= AFTER_RESTART ? "lease-promise/vote-within-lease" : "");
    }
}

Test(lease, the_packet_with_which_a_node_enters_the_term_may_be_a_request) {
    for (int replies_later = 0; replies_later <= 1; replies_later++) {
        declare(3)->capabilities |= HOST_TIMER_RESETS;
        begin(3);
        elect(2);
        use_lease();
        node(3)->status.term = 1;
        for (int i = 0; i <= replies_later; i++) {
            EVENT(1, SEND(3));
            RECEIVE(1, 3, SEND(1));
        }
        vote(2, 2, 2);
        EVENT(2, SEND(3));
        vote(3, 2, 2);
        RECEIVE(2, 3, SAVE, SYNC);
        complete(3);
        EXPECT(replies_later ? "lease-promise/vote-within-lease" : "");
    }
}

Test(lease, ends_when_the_target_of_a_transfer_starts_its_election) {
    for (int is_requested = 0; is_requested <= 1; is_requested++) {
        begin_with(HOST_TIMER_RESETS);
        use_lease();
        EVENT(1, SEND(3));
        vote(3, 2, 3);
        if (is_requested) RECEIVE(1, 3, SAVE, SYNC);
        else EVENT(3, SAVE, SYNC);
        complete(3);
        read_by_lease(2);
        EXPECT(is_requested ? "leader-lease/used-after-transfer" : "");
    }
}

/* ---- HOST_RECOVERY ---- */

/* Flips the lowest bit of that byte of the saved status of n2. */
static void corrupt_status(size_t offset) {
    cr_assert(
        perform_with((struct action){.type = ACTION_CORRUPT,
                                     .node = 2,
                                     .nth = (uint32_t)(1 + offset / FILES_SECTOR),
                                     .u.sector.bit = (uint32_t)(1 + offset % FILES_SECTOR * 8)},
                     nullptr));
}

/* n1 commits entry 1 with the copy of n2. That node loses it, and restarts as a recovering node. */
static void lose_entry(uint32_t capabilities) {
    begin_with(capabilities);
    replicate(2, 1);
    node(1)->status.match[2] = 1;
    commit(1);
    crash(2, 0);
    corrupt_status(offsetof(struct host_status, is_recovering));
    corrupt_status(offsetof(struct host_status, last));
    restart(2);
}

Test(hosted_recovery, a_node_may_lose_entries_while_it_recovers) {
    enum { RECOVERS, ENDS_EARLY, VOTES, UNDECLARED, VARIANTS };
    for (int variant = RECOVERS; variant < VARIANTS; variant++) {
        lose_entry(variant == UNDECLARED ? 0 : HOST_RECOVERY);
        node(1)->status.match[2] = 0;
        EVENT(1, NOTHING);
        if (variant != UNDECLARED) EXPECT("");
        if (variant == VOTES) EVENT(2, GRANT(1));
        if (variant == RECOVERS) append(2, 1);
        node(2)->status.is_recovering = false;
        if (variant != VOTES) store(2);
        EXPECT(variant == RECOVERS ? ""
               : variant == VOTES  ? "contract/vote-while-recovering"
                                   : "committed-durability/electable-without-entry@lost-in-crash");
    }
}

Test(hosted_recovery, ends_when_that_is_durable) {
    lose_entry(HOST_RECOVERY);
    append(2, 1);
    node(2)->status.is_recovering = false;
    EVENT(2, SAVE, SYNC_ASYNC(1));
    cr_assert_not(node_set_has(cluster_electors(cluster), 2));
    complete(2);
    cr_assert(node_set_has(cluster_electors(cluster), 2));
    EXPECT("");
}

Test(hosted_recovery, is_no_excuse_without_corruption) {
    begin_with(HOST_RECOVERY);
    replicate(2, 1);
    commit(1);
    node(2)->status.is_recovering = true;
    store(2);
    crash(2, 0);
    has_forgetful_start = true;
    restart(2);
    cr_assert_str_neq(outcome(), "");
    cr_assert(node_set_has(cluster_electors(cluster), 2));
}
