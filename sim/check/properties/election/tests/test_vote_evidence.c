/* Goal: a finding about elections, votes, configurations, reads or panics names both sides, cites the
 * steps in which they came about, and accuses only a node that the facts convict. Method: that of
 * evidence_cases.h, on nodes of host.h. */
#include "check/rules/tests/evidence_cases.h"
#include "check/rules/tests/scripted_raft.h"
#include "cluster/world/command.h"
#include "node/host/payload.h"

constexpr int MS = 1000;

/* ---- elections ---- */

/* n1 starts an election in term 1 (s), and sends its requests (q). */
static void stand(void) {
    vote(1, 1, 1);
    store(1);
    mark('s');
    EVENT(1, SEND(2), SEND(3));
    mark('q');
}

/* n1 wins on the oldest packet of n2. */
static void win(void) {
    node(1)->status.role = HOST_LEADER;
    cr_assert(deliver(2, 1));
}

/* n2 votes and replies in one event (v), in which it makes these calls first. */
#define VOTE_AFTER(...)                                                                            \
    do {                                                                                           \
        stand();                                                                                   \
        vote(2, 1, 1);                                                                             \
        RECEIVE(1, 2, __VA_ARGS__);                                                                \
        mark('v');                                                                                 \
    } while (0)

static void vote_is_not_written(void) {
    begin_at(1);
    VOTE_AFTER(SEND(1));
    win();
}

static void vote_is_not_synced(void) {
    begin_at(1);
    VOTE_AFTER(SAVE, SEND(1));
    win();
}

static void vote_is_reset_at_the_start(void) {
    begin_at(1);
    has_forgetful_start = true;
    VOTE_AFTER(SAVE, SYNC, SEND(1));
    complete(2);
    mark('w');
    win();
}

static void vote_is_lost_in_a_crash(void) {
    begin_at(1);
    VOTE_AFTER(SAVE, SEND(1));
    crash(2, 0);
    restart(2);
    mark('r');
    win();
}

/* n2 correctly waits for its sync before it replies. */
static void candidate_does_not_wait(void) {
    begin_at(1);
    VOTE_AFTER(SAVE, SYNC, SEND(1));
    lead(1);
}

static void refusal_is_counted(void) {
    begin_at(1);
    vote(2, 1, 2);
    store(2);
    mark('o');
    stand();
    RECEIVE(1, 2, SEND(1));
    mark('v');
    win();
}

static void duplicate_is_counted(void) {
    declare(1);
    begin(5);
    VOTE_AFTER(SAVE, SYNC, SEND(1));
    complete(2);
    mark('w');
    struct action duplicate = {.type = ACTION_DUPLICATE, .source = 2, .node = 1, .nth = 1};
    cr_assert(perform_with(duplicate, nullptr) && deliver(2, 1));
    win();
}

/* n2 loses its vote only after the probe of the first election. */
static void voter_elects_two_leaders(void) {
    begin_at(1);
    VOTE_AFTER(SAVE, SYNC, SEND(1));
    complete(2);
    mark('w');
    win();
    mark('e');
    crash(2, 0);
    has_forgetful_start = true;
    restart(2);
    has_forgetful_start = false;
    for (node_id id = 3; id >= 2; id--) {
        vote(id, 1, 3);
        store(id);
    }
    mark('d');
    lead(3);
}

static void second_leader_has_no_votes(void) {
    begin_at(1);
    stand();
    vote(2, 1, 1);
    store(2);
    mark('v');
    lead(1);
    mark('e');
    vote(3, 1, 3);
    lead(3);
}

static void vote_changes(void) {
    begin_at(1);
    VOTE_AFTER(SEND(1));
    EVENT(3, SEND(2));
    mark('p');
    vote(2, 1, 3);
    deliver(3, 2);
}

static void vote_is_cleared_on_stepping_down(void) {
    begin_at(1);
    stand();
    vote(2, 1, 1);
    store(2);
    lead(1);
    mark('e');
    vote(1, 1, 0);
    EVENT(1, NOTHING);
}

static void term_decreases(void) {
    begin_at(1);
    vote(2, 3, 0);
    store(2);
    mark('t');
    VOTE_AFTER(SEND(1));
}

static void stale_log_gets_a_vote(void) {
    begin_at(2);
    elect(2);
    replicate(2, 1);
    mark('a');
    vote(3, 2, 3);
    EVENT(3, SEND(2));
    mark('s');
    vote(2, 2, 3);
    RECEIVE(3, 2, SAVE, SYNC);
    mark('p');
    complete(2);
}

/* ---- promises ---- */

static void vote_leaves_before_its_sync(void) {
    begin_at(3);
    VOTE_AFTER(SAVE, GRANT(1), SYNC);
}

static void entry_is_acknowledged_before_its_sync(void) {
    begin_at(3);
    elect(2);
    append(1, 1);
    EVENT(1, SEND(2));
    mark('a');
    append(2, 1);
    RECEIVE(1, 2, SAVE, ACK(1, 1, 1));
}

/* ---- pre-votes ---- */

static void begin_pre_vote(void) {
    declare(3)->capabilities |= HOST_PRE_VOTE;
    begin(3);
    elect(3);
    cluster->processes[3].has_pre_vote = true;
}

static void timeout_now_arrives_late(void) {
    begin_pre_vote();
    EVENT(1, SEND(3));
    mark('p');
    vote(3, 2, 0);
    store(3);
    mark('t');
    RECEIVE(1, 3, SAVE,
            SYNC_ASYNC(1)); /* As in a node with tasks, the new term shows only after it. */
    mark('d');
    vote(3, 3, 3);
    complete(3);
}

static void stale_log_gets_a_pre_vote(void) {
    begin_pre_vote();
    replicate(2, 1);
    node(3)->status.role = HOST_PRE_CANDIDATE;
    EVENT(3, SEND(2));
    mark('q');
    RECEIVE(3, 2, PRE_VOTE(3, 1));
    mark('g');
    vote(3, 2, 3);
    deliver(2, 3);
}

/* ---- configurations ---- */

static void changes_overlap(void) {
    begin_change(0, 0x6, 1);
    mark('a');
    append(1, 0);
    node(1)->log[3].members.voters = node(1)->status.members.voters = 0x2;
    EVENT(1, NOTHING);
}

static void configuration_outlasts_its_entry(void) {
    begin_change(0, 0x6, 2);
    node(2)->status.last = 1;
    EVENT(2, NOTHING);
}

/* ---- reads, leases and timers ---- */

static void begin_leading(uint32_t capabilities) {
    declare(3)->capabilities |= capabilities;
    begin(5);
    elect(5);
}

static void read_with(enum host_outcome outcome, uint64_t number, bool is_served) {
    const uint64_t handle = command_of(1, number);
    struct action read = {.type = ACTION_READ, .node = 1, .u.request.command = handle};
    const struct op *serve = OPS(REPLY(request_id(REQUEST_READ, handle), outcome));
    cr_assert(perform_with(read, is_served ? serve : OPS(SEND(2))));
}

/* The reply of n3 is on its way when the first read of the run begins. */
static void stale_reply_confirms_a_read(void) {
    begin_leading(0);
    EVENT(1, SEND(3));
    mark('h');
    RECEIVE(1, 3, SEND(1));
    read_with(HOST_OK, 1, false);
    mark('r');
    RECEIVE(1, 2, SEND(1));
    deliver(2, 1);
    mark('f');
    RECEIVE(3, 1, SERVE);
}

/* n1 gives n2 a read index without asking anybody, and the two are no quorum. */
static void follower_trusts_an_unconfirmed_leader(void) {
    declare(2);
    begin(5);
    elect(3);
    struct action read = {.type = ACTION_READ, .node = 2, .u.request.command = command_of(1, 1)};
    cr_assert(perform_with(read, OPS(SEND(1))));
    mark('r');
    RECEIVE(2, 1, SEND(2));
    mark('a');
    RECEIVE(1, 2, SERVE);
}

/* n2 and n3 reply to a heartbeat (a, b), whose replies arrive at once (c, d). */
static void begin_lease(void) {
    begin_leading(HOST_TIMER_RESETS);
    cluster->config.lease_us = 100 * MS;
    cluster->stamps.is_on = true;
    EVENT(1, SEND(2), SEND(3));
    for (node_id id = 2; id <= 3; id++) {
        RECEIVE(1, id, SEND(1));
        mark(id == 2 ? 'a' : 'b');
        deliver(id, 1);
        mark(id == 2 ? 'c' : 'd');
    }
    read_with(HOST_BY_LEASE, 1, true);
}

static void lease_has_expired(void) {
    begin_lease();
    cluster->clock_us += 400 * MS;
    read_with(HOST_BY_LEASE, 2, true);
}

static void restart_forgets_a_lease(void) {
    begin_lease();
    crash(2, 0);
    mark('k');
    restart(2);
    cluster->clock_us += 30 * MS;
    vote(4, 2, 4);
    EVENT(4, SEND(2));
    mark('p');
    vote(2, 2, 4);
    deliver(4, 2);
}

static void timer_is_not_reset(void) {
    begin_lease();
    EVENT(2, TIMER(0, 20 * MS));
    vote(2, 2, 2);
    ACT(TIMER, 2, NOTHING);
}

/* ---- panics and the contract ---- */

static void probe_panics(void) {
    begin_at(1);
    has_panicking_probe = true;
    vote(1, 1, 1);
    EVENT(1, SAVE);
    vote(2, 1, 1);
    store(2);
    lead(1);
}

static void packet_causes_a_panic(void) {
    begin_at(0);
    EVENT(2, SAVE);
    crash(2, 0);
    mark('k');
    restart(2);
    EVENT(2, SAVE, SYNC);
    EVENT(1, SEND(2));
    mark('p');
    deliver(1, 2);
    mark('d');
    complete(2);
    ACT(CONTINUE, 2, PANIC);
}

static void command_is_cut(void) {
    begin_at(0);
    EVENT(1, APPLY_CUT(7, 1));
}

static void log_ends_before_its_base(void) {
    begin_at(2);
    node(1)->status.base = 5;
    node(1)->status.last = 4;
    EVENT(1, NOTHING);
}

static const struct evidence_case cases[] = {
    {vote_is_not_written,
     "promise-durable/elected-by-volatile-votes\n"
     "n1 became leader in term 1, but only 1 of 3 voters would remember their vote after a "
     "crash: n2 has not written its vote\n"
     "step $s: n1 started an election in term 1\n"
     "step $v: n2 voted for n1 in term 1\n"
     "step $z: n1 was handling a packet that n2 had sent in step $v\n"
     "n2 would restart in term 0 with no vote, even if its unsynced writes survived\n"
     "n3 is follower in term 0, with no vote\n"},
    {vote_is_not_synced,
     "promise-durable/elected-by-volatile-votes\n"
     "n1 became leader in term 1, but only 1 of 3 voters would remember their vote after a "
     "crash: n2 has written its vote, but not synced it\n"
     "step $s: n1 started an election in term 1\n"
     "step $v: n2 voted for n1 in term 1\n"
     "step $z: n1 was handling a packet that n2 had sent in step $v\n"
     "n2 would restart in term 0 with no vote after a power loss, which would lose the "
     "directory entry \"state\"; state bytes 0..1760\n"
     "n3 is follower in term 0, with no vote\n"},
    {vote_is_reset_at_the_start,
     "promise-durable/elected-by-volatile-votes\n"
     "n1 became leader in term 1, but only 0 of 3 voters would remember their vote after a "
     "crash: n2 either has not written its vote, or does not restore it when it starts\n"
     "step $s: n1 started an election in term 1\n"
     "step $w: n2 voted for n1 in term 1\n"
     "step $z: n1 was handling a packet that n2 had sent in step $w\n"
     "n1 would restart in term 0 with no vote, although it has synced all that it has written\n"
     "n2 would restart in term 0 with no vote, although it has synced all that it has written\n"
     "n3 is follower in term 0, with no vote\n"},
    {vote_is_lost_in_a_crash,
     "election-safety/too-few-votes@vote-forgotten\n"
     "n1 became leader in term 1 with votes from only 1 of 3 voters: n2 had voted for it, but "
     "has forgotten that vote in a crash\n"
     "step $s: n1 started an election in term 1\n"
     "step $v: n2 voted for n1 in term 1\n"
     "step $v: n2 crashed, and lost unsynced changes of its files: the directory entry \"state\"; "
     "state bytes 0..1760\n"
     "step $r: n2 started in term 0 with no vote\n"
     "step $z: n1 was handling a packet that n2 had sent in step $v\n"
     "n3 is follower in term 0, with no vote\n"},
    {candidate_does_not_wait,
     "promise-durable/elected-by-volatile-votes@votes-missing\n"
     "n1 became leader in term 1 without a quorum: of 3 voters, only the votes of n1 can "
     "have reached it\n"
     "step $s: n1 started an election in term 1\n"
     "n3 is follower in term 0, with no vote\n"
     "no packet that could hold a vote of n2 in this term has reached n1\n"},
    {refusal_is_counted, "election-safety/too-few-votes@votes-missing\n"
                         "n1 became leader in term 1 with votes from only 1 of 3 voters\n"
                         "step $o: n2 started an election in term 1\n"
                         "step $s: n1 started an election in term 1\n"
                         "step $z: n1 was handling a packet that n2 had sent in step $v\n"
                         "n3 is follower in term 0, with no vote\n"},
    {duplicate_is_counted,
     "election-safety/too-few-votes@votes-missing\n"
     "n1 became leader in term 1 with votes from only 2 of 5 voters\n"
     "step $s: n1 started an election in term 1\n"
     "step $w: n2 voted for n1 in term 1\n"
     "step $z: n1 was handling a duplicate of a packet that n2 had sent in step $w\n"
     "n3 is follower in term 0, with no vote\n"
     "n4 is follower in term 0, with no vote\n"
     "n5 is follower in term 0, with no vote\n"},
    {voter_elects_two_leaders,
     "election-safety/two-leaders@double-vote\n"
     "n1 and n3 were both elected leader in term 1, and n2 voted for both\n"
     "step $w: n2 voted for n1 in term 1\n"
     "step $e: n1 became leader in term 1\n"
     "step $e: n2 crashed, and lost no write\n"
     "step $e: n2 started in term 0 with no vote\n"
     "step $d: n2 voted for n3 in term 1\n"
     "step $z: n3 became leader in term 1\n"},
    {second_leader_has_no_votes,
     "election-safety/two-leaders@no-quorum\n"
     "n1 and n3 were both elected leader in term 1; no quorum has voted for n3\n"
     "step $v: n2 voted for n1 in term 1\n"
     "step $e: n1 became leader in term 1\n"
     "step $z: n3 became leader in term 1\n"},
    {vote_changes, "vote-once/vote-changed@without-restart\n"
                   "n2 changed its vote in term 1 from n1 to n3\n"
                   "step $v: n2 voted for n1 in term 1\n"
                   "step $z: n2 was handling a packet that n3 had sent in step $p\n"
                   "step $z: n2 voted for n3 in term 1\n"},
    {vote_is_cleared_on_stepping_down,
     "vote-once/vote-forgotten\n"
     "n1 forgot its vote for n1 in term 1 when it became follower\n"
     "step $s: n1 started an election in term 1\n"
     "step $e: n1 became leader in term 1\n"
     "step $z: n1 was handling a request for a snapshot\n"},
    {term_decreases, "monotonic/term-decreased\n"
                     "the term of n2 decreased from 3 to 1\n"
                     "step $t: n2 entered term 3 with no vote\n"
                     "step $z: n2 was handling a packet that n1 had sent in step $q\n"},
    {stale_log_gets_a_vote,
     "leader-completeness/vote-for-stale-log\n"
     "in term 2, n2 voted for n3, whose log (last entry 0 of term 0) is less up-to-date than "
     "its own (last entry 1 of term 1)\n"
     "step $a: n2 appended c0.1 of term 1 at index 1 (as follower in term 1)\n"
     "step $s: n3 started an election in term 2, with last entry 0 of term 0\n"
     "step $p: n2 received a packet that n3 had sent in step $s, and was handling it in step "
     "$z\n"
     "step $z: n2 voted for n3 in term 2\n"},
    {vote_leaves_before_its_sync,
     "promise-durable/vote-not-durable@not-synced\n"
     "n2 sent a vote for n1 in term 1, but could forget it in a crash: n2 has written that "
     "vote, but not synced it\n"
     "step $z: n2 was handling a packet that n1 had sent in step $q\n"
     "step $z: n2 sent its vote for n1 in term 1\n"
     "n2 would restart in term 0 with no vote after a power loss, which would lose the "
     "directory entry \"state\"; state bytes 0..1760\n"},
    {entry_is_acknowledged_before_its_sync,
     "promise-durable/entry-not-durable@not-synced\n"
     "n2 acknowledged entry 1 of term 1 to the leader of term 1 before the entry was durable: "
     "n2 has written that entry, but not synced it\n"
     "step $z: n2 was handling a packet that n1 had sent in step $a\n"
     "step $z: n2 appended c0.1 of term 1 at index 1 (as follower in term 1, on a packet from "
     "n1)\n"
     "n2 would restart with a log that ends at index 0 after a power loss, which would lose "
     "state bytes 0..1760\n"},
    {timeout_now_arrives_late,
     "pre-vote/too-few-pre-votes@late-timeout-now\n"
     "n3 started an election in term 3 with valid pre-votes from only 1 of 3 voters: it was in "
     "term 2, and its last input was a packet that n1 had sent as leader of term 1, such as a late "
     "TimeoutNow\n"
     "step $t: n3 entered term 2 with no vote\n"
     "step $d: n3 received a packet that n1 had sent in step $p, its last input before step $z\n"},
    {stale_log_gets_a_pre_vote,
     "pre-vote/too-few-pre-votes@wrong-grant\n"
     "n3 started an election in term 2 with valid pre-votes from only 1 of 3 voters: n2 "
     "granted one although its own log is more up-to-date\n"
     "step $q: n3 asked for pre-votes, with at best last entry 0 of term 0\n"
     "step $g: n2 granted n3 a pre-vote while in term 1, with a vote for n1 and last entry 1 "
     "of term 1\n"
     "step $z: n3 was handling a packet that n2 had sent in step $g\n"},
    {changes_overlap,
     "configuration/concurrent-change\n"
     "n1 appended a configuration at index 3 before the one at index 2 was committed: {voters "
     "n1} follows {voters n1 n2}, but its commit index is 1\n"
     "step $a: n1 appended the configuration {voters n1 n2} of term 1 at index 2 (as leader in "
     "term 1)\n"
     "step $z: n1 appended the configuration {voters n1} of term 1 at index 3 (as leader in term "
     "1)\n"},
    {configuration_outlasts_its_entry,
     "configuration/differs-from-log@at-truncation\n"
     "n2 uses the configuration {voters n1 n2}, but the latest one in its log (1..1) is "
     "{voters n1 n2 n3}\n"
     "step $z: n2 removed its entries from index 2 on\n"
     "step $z: n2 was handling a request for a snapshot\n"},
    {stale_reply_confirms_a_read,
     "read-quorum/leader-not-confirmed@old-replies\n"
     "leader n1 of term 1 served a read of client 1, but only 2 of 5 voters have confirmed its"
     " leadership since the read began\n"
     "step $r: the read began at n1\n"
     "step $f: n1 received its last reply from n2, to a packet of step $r: counted\n"
     "step $z: n1 received its last reply from n3, to a packet of step $h or earlier: too old to "
     "count\n"
     "step $z: n1 served the read\n"
     "n1 has received no packet from n4\n"
     "n1 has received no packet from n5\n"},
    {follower_trusts_an_unconfirmed_leader,
     "read-quorum/follower-not-confirmed@replies-missing\n"
     "n2 served a read of client 1 in term 1 after hearing from leader n1, which no quorum had "
     "confirmed since the read began\n"
     "step $r: the read began at n2\n"
     "step $a: n1 received its last packet from n2, which is no reply: not counted\n"
     "step $z: n2 received its last packet from leader n1, sent in step $a\n"
     "step $z: n2 served the read\n"
     "n1 has received no packet from n3\n"
     "n1 has received no packet from n4\n"
     "n1 has received no packet from n5\n"},
    {lease_has_expired,
     "leader-lease/expired\n"
     "leader n1 of term 1 served a read under its lease, but no quorum has replied to a "
     "message that it sent in the last 0.15 s\n"
     "step $c: n1 received its last packet from n2, which has replied to nothing that n1 sent "
     "in the last 0.4 s\n"
     "step $d: n1 received its last packet from n3, which has replied to nothing that n1 sent "
     "in the last 0.4 s\n"
     "step $z: the read began at n1\n"
     "step $z: n1 served the read\n"
     "n4 has replied to no packet of n1\n"
     "n5 has replied to no packet of n1\n"},
    {restart_forgets_a_lease,
     "lease-promise/vote-within-lease\n"
     "n2 voted for n4 in term 2 only 0.03 s after replying to leader n1 of term 1, whose lease"
     " may still be valid\n"
     "step $a: n2 received a packet from leader n1, and its reply granted a lease of 0.1 s\n"
     "step $k: n2 crashed, and lost no write\n"
     "step $k: n2 started in term 1 with a vote for n1\n"
     "step $z: n2 was handling a packet that n4 had sent in step $p\n"},
    {timer_is_not_reset,
     "contact/election-timer-not-reset\n"
     "n2 timed out in term 1, although a message from leader n1 should have reset its election"
     " timer 0.02 s earlier\n"
     "step $a: n2 received a packet from leader n1, and replied to it\n"
     "step $z: a timer made n2 a candidate in term 2\n"
     "the shortest election timeout is 0.15 s\n"},
    {probe_panics,
     "panic/after-power-loss/Corrupt\n"
     "n1 would panic after a power loss, with Corrupt: bad record\n"
     "a power loss of n1 would lose the directory entry \"state\"; state bytes 0..1760\n"},
    {packet_causes_a_panic,
     "panic/panicked/Key-Error\n"
     "n2 panicked with Key Error: no such key\n"
     "step $k: n2 crashed, and lost 2 unsynced writes\n"
     "step $d: n2 received a packet that n1 had sent in step $p, and was handling it in step "
     "$z\n"},
    {command_is_cut, "contract/host-invalid-command\n"
                     "n1 applied 23 bytes that no client has proposed, at index 7\n"
                     "step $z: n1 was handling a request for a snapshot\n"},
    {log_ends_before_its_base,
     "contract/host-invalid-last\n"
     "n1 gave status.last = 4, but host.h requires at least status.base, which is 5\n"
     "step $z: n1 was handling a request for a snapshot\n"},
};

Test(vote_evidence, names_both_sides_and_their_steps) {
    evidence_cases_run(cases, sizeof cases / sizeof cases[0]);
}
