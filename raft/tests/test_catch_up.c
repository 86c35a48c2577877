/* test_catch_up.c - a follower catches up although its log is full, or although clients keep writing
 * while it receives a snapshot (7). */
#include <criterion/criterion.h>

#include "group.h"

enum { FOLLOWER_MAX = RAFT_LOG_MAX - RAFT_TAIL_MAX, LEADER_MAX = RAFT_LOG_MAX - RAFT_LOG_MAX / 4 };

static raft_index length_of(const struct raft *r) { return r->last - r->snapshot.index; }

/* ---- a full log ---- */

static void commit_up_to(struct group *c, raft_index last) {
    while (c->nodes[1].raft.last < last) {
        group_propose(c, 1, c->nodes[1].raft.last);
        cr_assert_eq(c->refusal, RAFT_ACCEPTED);
        group_settle(c);
    }
    group_run(c, 1, 1);
}

/* Goal: two nodes of three commit although the follower's log is full and its server never compacts.
 * Method: the leader restarts and forgets its commit index, so that the follower's state machine is
 * ahead of the leader's snapshot. Chunks have several sizes. */
Test(catch_up, full_follower_gets_the_snapshot) {
    for (uint32_t chunk = 7; chunk <= SNAPSHOT_SIZE; chunk += 31) {
        static struct group c;
        group_start(&c, 3, (struct start){.config.chunk_max = chunk});
        group_run(&c, 1, 2);
        commit_up_to(&c, RAFT_LOG_MAX / 2 - 2);
        group_compact(&c, 1);
        group_compact(&c, 3);
        commit_up_to(&c, RAFT_LOG_MAX / 2 - 1);
        c.cut = ids("2");
        commit_up_to(&c, FOLLOWER_MAX + 1);
        c.cut = ids("3");
        group_restart(&c, 1);
        group_elect(&c, 1);
        group_run(&c, 1, 3);
        cr_assert_eq(c.nodes[2].raft.snapshot.index, RAFT_LOG_MAX / 2 - 2);
        cr_assert_eq(c.nodes[2].raft.commit, FOLLOWER_MAX + 2);
        group_assert_converged(&c);
    }
}

static void start_full(struct node *n, unsigned length, raft_index commit, raft_index applied) {
    char log[RAFT_LOG_MAX + 1];
    log_repeat(log, '1', length);
    node_start(n, (struct start){.term = 1, .log = log, .applied = applied});
    struct raft_message heartbeat = message_append(2, 1, log, length + 1, length);
    heartbeat.commit = commit;
    node_receive(n, heartbeat);
}

/* Goal: the snapshot replaces only the beginning of a full log, and the state machine ends at the
 * commit index. Method: the commit index is below, at and above the snapshot, with and without a
 * durable state machine that is ahead of it. */
Test(catch_up, snapshot_keeps_the_rest_of_a_full_log) {
    for (raft_index commit = 4; commit <= 7; commit++) {
        for (raft_index applied = 0; applied <= 9; applied += 9) {
            struct node n;
            start_full(&n, FOLLOWER_MAX, commit, applied);
            node_receive(&n, message_snapshot(2, 1, 5, 1));
            const struct raft_effects *e = &n.effects;
            cr_assert(e->save_chunk && e->save_snapshot && e->apply_snapshot);
            cr_assert_eq(e->save_from, 0);
            cr_assert_eq(n.raft.last, FOLLOWER_MAX);
            cr_assert_eq(e->apply_from, commit > 5 ? 6 : 0);
            cr_assert_eq(e->apply_to, commit > 5 ? commit : 0);
            cr_assert_eq(sent_alone(&n, RAFT_CHUNK_REPLY, 2)->after, e->write);
        }
    }
}

/* Goal: a log with room needs no snapshot of entries that it holds. */
Test(catch_up, log_with_room_declines_the_snapshot) {
    struct node n;
    start_full(&n, FOLLOWER_MAX - 1, 7, 0);
    node_receive(&n, message_snapshot(2, 1, 5, 1));
    cr_assert(!n.effects.save_chunk && !n.effects.apply_snapshot);
    cr_assert(sent_alone(&n, RAFT_CHUNK_REPLY, 2)->message.accepted);
}

/* Goal: only a leader that a quorum has answered for 16 election timeouts uses the last two slots of a
 * log, its own or a follower's. A follower asks for a snapshot meanwhile. */
Test(catch_up, last_slots_wait_for_a_stable_leader) {
    enum { STABLE_ROUNDS = 16 * 3 };
    for (unsigned length = RAFT_LOG_MAX - 3; length < RAFT_LOG_MAX; length++) {
        char log[RAFT_LOG_MAX + 1];
        struct node leader, follower;
        log_repeat(log, '1', length);
        node_start(&leader, (struct start){.term = 1, .log = log});
        node_start(&follower, (struct start){.term = 1, .log = log});
        node_elect(&leader);
        struct raft_message noop = {.type = RAFT_APPEND,
                                    .source = 2,
                                    .term = 2,
                                    .index = length,
                                    .index_term = 1,
                                    .entry_count = 1,
                                    .entries[0].term = 2};
        for (uint64_t round = 1; round <= STABLE_ROUNDS + 1; round++) {
            bool has_room = length < RAFT_LOG_MAX - 2 || round > STABLE_ROUNDS;
            struct raft_message answer = message_accepted(2, 2, length);
            noop.tag = answer.tag = round;
            node_receive(&leader, answer);
            node_receive(&follower, noop);
            cr_assert_eq(leader.raft.last, length + has_room);
            cr_assert_eq(follower.raft.last, length + has_room);
            cr_assert_eq(sent_alone(&follower, RAFT_APPEND_REPLY, 2)->message.hint, !has_room);
            node_timeout(&leader);
        }
    }
}

/* Goal: if no leader lasts, one in 64 terms may use the last slots. */
Test(catch_up, last_slots_are_tried_after_many_terms) {
    for (raft_term term = 64; term <= 65; term++) {
        char log[RAFT_LOG_MAX + 1];
        struct node n;
        node_start(&n, (struct start){.term = term, .log = log_repeat(log, '1', RAFT_LOG_MAX - 1)});
        node_elect(&n);
        node_receive(&n, message_accepted(2, term + 1, RAFT_LOG_MAX - 1));
        cr_assert_eq(n.raft.last, term == 65 ? RAFT_LOG_MAX : RAFT_LOG_MAX - 1);
    }
}

/* ---- steady writes ---- */

/* Node 2 needs a snapshot of SNAPSHOT_SIZE chunks; node 3 is up to date. */
static void start_transfer(struct node *n) {
    node_start(n, (struct start){.config.chunk_max = 1, .term = 1, .log = "1111"});
    node_elect(n);
    node_save(n);
    node_receive(n, message_accepted(3, 2, 5));
    node_compact(n, 5);
    node_save(n);
    node_receive(n, message_rejected(2, 2, 4, 0, 0));
    cr_assert_eq(n->raft.peers[2].flow, RAFT_INSTALL);
}

/* Commits commands until the leader refuses one, and returns their number. The server offers a
 * snapshot only after it has applied an entry. */
static unsigned write_until_refused(struct node *n) {
    unsigned count = 0;
    for (; count < RAFT_LOG_MAX; count++) {
        node_propose(n, 77);
        if (n->effects.refusal != RAFT_ACCEPTED) break;
        node_save(n);
        node_receive(n, message_accepted(3, 2, n->raft.last));
        node_compact(n, n->raft.commit);
        node_save(n);
    }
    return count;
}

/* Goal: a transfer and the entries after it finish under any load, and clients are served in every
 * part of it. Method: clients write as much as they may after each chunk. */
Test(catch_up, transfer_finishes_under_load) {
    struct node n;
    unsigned served[2] = {0};
    start_transfer(&n);
    node_receive(&n, message_chunk_reply(2, 2, 5, false, 1));
    cr_assert_eq(write_until_refused(&n), RAFT_LOG_MAX / 2);
    for (uint64_t offset = 2; offset < SNAPSHOT_SIZE; offset++) {
        node_timeout(&n);
        node_receive(&n, message_chunk_reply(2, 2, 5, false, offset));
        cr_assert_eq(sent_to(&n, RAFT_CHUNK, 2)->message.chunk.offset, offset);
        served[2 * offset / SNAPSHOT_SIZE] += write_until_refused(&n);
    }
    cr_assert(served[0] > 0 && served[1] > 0);
    node_receive(&n, message_chunk_reply(2, 2, 5, true, 0));
    write_until_refused(&n);
    cr_assert_eq(length_of(&n.raft), LEADER_MAX - 1);
    for (raft_index match = 6; match < n.raft.last; match++) {
        node_timeout(&n);
        node_receive(&n, message_accepted(2, 2, match));
        node_compact(&n, n.raft.commit);
        cr_assert_eq(n.raft.snapshot.index, 5, "node 2 still needs entry %u", (unsigned)match + 1);
    }
    node_receive(&n, message_accepted(2, 2, n.raft.last));
    cr_assert_eq(write_until_refused(&n), RAFT_LOG_MAX);
}

/* Goal: after a transfer of many chunks the entries above the snapshot are kept for the peer, even in
 * a short log. Method: the transfer has 8 or 9 chunks. */
Test(catch_up, entries_are_kept_after_a_long_transfer) {
    for (uint64_t chunks = 8; chunks <= 9; chunks++) {
        struct node n;
        start_transfer(&n);
        node_receive(&n, message_chunk_reply(2, 2, 5, false, chunks - 1));
        node_propose(&n, 77);
        node_save(&n);
        node_receive(&n, message_accepted(3, 2, 6));
        node_receive(&n, message_chunk_reply(2, 2, 5, true, 0));
        node_compact(&n, 6);
        cr_assert_eq(n.raft.snapshot.index, chunks == 8 ? 6 : 5);
    }
}

/* Goal: a peer that stops advancing throttles clients for about two election timeouts. Method: the
 * peer falls silent, or keeps restarting the transfer. */
Test(catch_up, failed_peer_stops_throttling) {
    for (int restarts = 0; restarts < 2; restarts++) {
        struct node n;
        start_transfer(&n);
        node_receive(&n, message_chunk_reply(2, 2, 5, false, SNAPSHOT_SIZE - 1));
        cr_assert_lt(write_until_refused(&n), LEADER_MAX);
        for (unsigned beat = 0; beat <= 2u * n.raft.config.patience; beat++) {
            cr_assert_eq(write_until_refused(&n), 0);
            if (restarts) node_receive(&n, message_chunk_reply(2, 2, 5, false, beat % 3));
            node_timeout(&n);
        }
        cr_assert_eq(write_until_refused(&n), RAFT_LOG_MAX);
    }
}
