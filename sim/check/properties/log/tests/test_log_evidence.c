/* Goal: a finding about logs, commits, state machines or clients names both sides, and cites the steps in
 * which they came about. Method: that of evidence_cases.h, on nodes of host.h. */
#include "check/rules/tests/evidence_cases.h"
#include "check/rules/tests/scripted_raft.h"
#include "cluster/world/command.h"

static void deliver_with(node_id source, node_id target, const struct op *ops) {
    EVENT(source, SEND(target));
    struct action action = {.type = ACTION_DELIVER, .source = source, .node = target, .nth = 1};
    cr_assert(perform_with(action, ops));
}

static void append_of(node_id id, uint64_t term, uint64_t command) {
    append(id, command);
    node(id)->log[node(id)->status.last].term = term;
}

/* n1 leads term 1 (e), appends c0.1 (a), and commits it (c) once n2 has it too (b). */
static void begin_committed(uint32_t level) {
    begin_at(level);
    elect(3);
    mark('e');
    append(1, 1);
    store(1);
    mark('a');
    append(2, 1);
    store(2);
    mark('b');
    commit(1);
    mark('c');
}

/* n1 leads term 1 and has appended c0.1 (a) and c0.2 (b) alone. n2 leads term 2 (e), and has appended
 * c0.3 at index 1 (d). */
static void begin_diverged(void) {
    begin_at(2);
    elect(3);
    append(1, 1);
    store(1);
    mark('a');
    append(1, 2);
    store(1);
    mark('b');
    for (node_id id = 2; id <= 3; id++) {
        vote(id, 2, 2);
        store(id);
    }
    lead(2);
    mark('e');
    append_of(2, 2, 3);
    store(2);
    mark('d');
}

/* The same, and n2 has committed its entry (c). n1 has stepped down. */
static void begin_overruled(void) {
    begin_diverged();
    append_of(3, 2, 3);
    store(3);
    node(2)->status.commit = 1;
    EVENT(2, APPLY(1, 3), SNAPSHOT);
    mark('c');
    vote(1, 2, 0);
    store(1);
}

/* ---- state machines, without logs ---- */

static void first_node_applies_too_much(void) {
    begin_at(0);
    deliver_with(2, 3, OPS(APPLY(1, 1)));
    mark('a');
    EVENT(2, APPLY(2, 2));
}

static void different_commands(void) {
    begin_at(1);
    elect(3);
    EVENT(1, APPLY(1, 1));
    mark('a');
    EVENT(3, APPLY(1, 1));
    EVENT(2, APPLY(1, 2));
}

/* Nothing shows whether n1 or n2 is wrong, but n3 has crashed, and then helped to elect n2. */
static void new_leader_lacks_a_command(void) {
    begin_at(1);
    elect(3);
    EVENT(1, APPLY(1, 1));
    mark('a');
    EVENT(3, SAVE);
    mark('k');
    crash(3, 0);
    restart(3);
    for (node_id id = 2; id <= 3; id++) {
        vote(id, 2, 2);
        store(id);
    }
    mark('v');
    lead(2);
    mark('e');
    EVENT(2, APPLY(1, 2));
}

static void skips_a_committed_command(void) {
    begin_committed(2);
    EVENT(1, APPLY(1, 1));
    mark('f');
    replicate(2, 2);
    commit(2);
    EVENT(2, APPLY(2, 2));
}

static void command_in_a_gap(void) {
    begin_at(0);
    EVENT(1, APPLY(2, 1));
    mark('a');
    EVENT(2, APPLY(1, 2));
}

static void snapshot_moves_backwards(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT, APPLY(2, 2));
    mark('a');
    EVENT(2, APPLY(1, 1), APPLY(2, 2));
    mark('b');
    deliver_with(1, 2, OPS(RESTORE(1)));
    mark('r');
    EVENT(2, APPLY(3, 3));
}

static void rollback_is_never_undone(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT, APPLY(2, 2));
    mark('a');
    EVENT(1, RESTORE(1));
    mark('r');
    cluster->clock_us += cluster->config.election_us_min;
    EVENT(1, NOTHING);
}

static void applies_what_its_snapshot_holds(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), APPLY(2, 2), SNAPSHOT);
    EVENT(2, RESTORE(2));
    mark('r');
    EVENT(2, APPLY(1, 1));
}

static void snapshot_is_ahead_of_its_index(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), APPLY(2, 2), SNAPSHOT);
    mark('a');
    deliver_with(1, 2, OPS(RESTORE(1)));
}

static void snapshot_is_behind_its_index(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT, APPLY(2, 2));
    mark('a');
    EVENT(2, RESTORE(2));
}

/* ---- clients ---- */

static void executes_twice(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1));
    mark('a');
    EVENT(2, APPLY(1, 1), APPLY(2, 1));
}

static void executes_out_of_order(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 2));
    mark('a');
    EVENT(1, APPLY(2, 1));
}

static void executes_what_was_refused(void) {
    begin_at(0);
    EVENT(1, REPLY(2, HOST_REFUSED));
    mark('a');
    EVENT(2, APPLY(1, 2));
}

static void acknowledges_by_index(void) {
    begin_overruled();
    node(1)->status.last = 0;
    append_of(1, 2, 3);
    store(1);
    mark('f');
    EVENT(1, REPLY(1, HOST_OK));
}

static void serves_a_stale_read(void) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), APPLY(2, 2));
    EVENT(3, APPLY(1, 1));
    mark('a');
    EVENT(1, REPLY(2, HOST_OK));
    mark('b');
    struct action read = {.type = ACTION_READ, .node = 3};
    read.u.request.command = command_of(1, 7);
    perform_with(read, nullptr);
    mark('r');
    EVENT(3, SERVE);
}

/* ---- logs ---- */

static void leader_truncates(void) {
    begin_diverged();
    node(2)->status.last = 0;
    EVENT(2, NOTHING);
}

static void leader_overwrites(void) {
    begin_diverged();
    node(2)->log[1].command = 1;
    EVENT(2, NOTHING);
}

static void follower_ignores_the_previous_term(void) {
    begin_diverged();
    append_of(2, 2, 0);
    store(2);
    mark('f');
    vote(1, 2, 0);
    node(1)->log[2] = node(2)->log[2];
    deliver_with(2, 1, nullptr);
}

static void follower_overwrites_without_truncating(void) {
    begin_diverged();
    vote(1, 2, 0);
    node(1)->log[1] = node(2)->log[1];
    deliver_with(2, 1, OPS(SAVE));
}

static void follower_keeps_a_conflicting_suffix(void) {
    begin_overruled();
    node(1)->status.base = node(1)->status.commit = 1;
    node(1)->status.base_term = 2;
    deliver_with(2, 1, OPS(RESTORE(1), SAVE, SYNC));
    mark('r');
    complete(1);
}

static void follower_deletes_a_committed_entry(void) {
    begin_committed(2);
    node(2)->status.last = 0;
    deliver_with(1, 2, nullptr);
}

/* ---- commits ---- */

static void follower_commits_its_own_entry(void) {
    begin_overruled();
    node(1)->status.commit = 1;
    deliver_with(2, 1, nullptr);
}

/* n2 is correct: both entries are of term 1, so no message reveals the conflict to it. */
static void leader_resumes_without_its_entry(void) {
    begin_at(2);
    elect(3);
    mark('e');
    store(1);
    append(2, 1);
    store(2);
    mark('a');
    has_resuming_start = true;
    crash(1, 0);
    restart(1);
    has_resuming_start = false;
    checks_await(scripted_checks(), CHECK_STATE_MACHINE_SAFETY);
    append(1, 2);
    store(1);
    mark('b');
    append(3, 2);
    store(3);
    commit(1);
    mark('c');
    node(2)->status.commit = 1;
    EVENT(2, NOTHING);
}

static void follower_applies_its_own_entry(void) {
    begin_overruled();
    EVENT(1, APPLY(1, 1));
}

static void follower_commits_first(void) {
    begin_committed(2);
    append(1, 2);
    EVENT(1, NOTHING);
    append(2, 2);
    store(2);
    mark('f');
    node(2)->status.commit = 2;
    EVENT(2, NOTHING);
}

static void commit_index_falls(void) {
    begin_committed(2);
    commit(0);
}

static void leader_passes_a_command(void) {
    begin_committed(2);
    replicate(2, 2);
    commit(2);
    EVENT(1, APPLY(2, 2));
}

static void follower_replies_before_its_sync(void) {
    begin_at(2);
    elect(3);
    append(1, 1);
    store(1);
    mark('a');
    append(2, 1);
    EVENT(2, SAVE);
    mark('b');
    node(1)->status.commit = 1;
    deliver_with(2, 1, nullptr);
}

static void leader_counts_an_old_reply(void) {
    begin_at(2);
    elect(3);
    EVENT(3, SEND(1));
    mark('s');
    append(1, 1);
    store(1);
    mark('a');
    RECEIVE(3, 1, NOTHING);
    mark('r');
    commit(1);
}

/* The simulator believes a node that has synced, and probes only the first commits of a leader. */
static void follower_forgets_its_entry(void) {
    begin_committed(2);
    replicate(2, 0);
    commit(2);
    append(1, 2);
    store(1);
    mark('a');
    append(2, 2);
    EVENT(2, NOTHING);
    mark('b');
    commit(3);
    mark('c');
    crash(2, 0);
    restart(2);
}

/* The run continues after committed-durability has failed. */
static void voter_has_lost_its_entry(void) {
    begin_committed(2);
    replicate(2, 0);
    commit(2);
    replicate(1, 2);
    append(2, 2);
    EVENT(2, NOTHING);
    mark('b');
    commit(3);
    mark('c');
    checks_await(scripted_checks(), CHECK_LEADER_COMPLETENESS);
    crash(2, 0);
    restart(2);
    vote(2, 2, 2);
    store(2);
    vote(3, 2, 2);
    store(3);
    mark('v');
    lead(2);
}

/* ---- match indexes ---- */

static void match_exceeds_the_acknowledgement(void) {
    begin_committed(3);
    EVENT(2, ACK(1, 1, 1));
    mark('k');
    append(1, 2);
    store(1);
    mark('f');
    node(1)->status.match[2] = 2;
    deliver_with(2, 1, nullptr);
}

static void match_falls(void) {
    begin_committed(3);
    node(1)->status.match[2] = 1;
    EVENT(1, NOTHING);
    mark('m');
    node(1)->status.match[2] = 0;
    deliver_with(2, 1, nullptr);
}

static const struct evidence_case cases[] = {
    {first_node_applies_too_much,
     "state-machine-safety/skipped-command\n"
     "n3 applied c0.1 at index 1 in step $a, but n2 has no command there: it applied index 2 "
     "directly after 0\n"
     "step $a: n3 applied c0.1 at index 1 (on a packet from n2)\n"
     "step $z: n2 applied c0.2 at index 2\n"},
    {different_commands, "state-machine-safety/applied-different-command\n"
                         "n1 applied c0.1 at index 1 in step $a, but n2 applied c0.2 there\n"
                         "step $a: n1 applied c0.1 at index 1 (as leader in term 1)\n"
                         "step $z: n2 applied c0.2 at index 1 (as follower in term 1)\n"
                         "at index 1, n3 agrees with n1\n"},
    {new_leader_lacks_a_command,
     "state-machine-safety/applied-different-command\n"
     "n1 applied c0.1 at index 1 in step $a, but n2 applied c0.2 there\n"
     "step $a: n1 applied c0.1 at index 1 (as leader in term 1)\n"
     "step $k: n3 crashed, and lost unsynced changes of its files: state bytes 0..1760\n"
     "step $v: n3 voted for n2 in term 2\n"
     "step $e: n2 became leader in term 2\n"
     "step $z: n2 applied c0.2 at index 1 (as leader in term 2)\n"},
    {skips_a_committed_command,
     "state-machine-safety/skipped-command\n"
     "n2 skipped c0.1 of term 1 at index 1, which n1 applied in step $f: it applied index 2 "
     "directly after 0\n"
     "step $b: n2 appended c0.1 of term 1 at index 1 (as follower in term 1)\n"
     "step $c: n1 committed c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $f: n1 applied c0.1 at index 1 (as leader in term 1)\n"
     "step $z: n2 applied c0.2 at index 2 (as follower in term 1)\n"},
    {command_in_a_gap,
     "state-machine-safety/applied-different-command\n"
     "n2 applied c0.2 at index 1, but n1 executed no command there: it passed that index in "
     "step $a\n"
     "step $a: n1 passed index 1 without a command\n"
     "step $z: n2 applied c0.2 at index 1\n"},
    {snapshot_moves_backwards,
     "state-machine-safety/skipped-command\n"
     "n2 moved its state machine back from index 2 to 1 by restoring a snapshot in step $r; it"
     " then applied index 3 directly after 1, and skipped c0.2 at index 2\n"
     "step $b: n2 advanced its state machine to index 2\n"
     "step $r: n2 restored a snapshot at index 1 (on a packet from n1)\n"
     "step $z: n2 applied c0.3 at index 3\n"},
    {rollback_is_never_undone,
     "state-machine-safety/snapshot-rollback\n"
     "n1 rolled back to a snapshot at index 1 in step $r, after applying entry 2, and has not "
     "applied that entry again within 0.15 s\n"
     "step $a: n1 advanced its state machine to index 2\n"
     "step $r: n1 restored a snapshot at index 1\n"
     "step $z: the state machine of n1 is still at index 1\n"},
    {applies_what_its_snapshot_holds,
     "state-machine-safety/apply-out-of-order\n"
     "n2 applied entry 1 (c0.1) directly after restoring a snapshot at index 2 in step $r\n"
     "step $r: n2 restored a snapshot at index 2\n"
     "step $z: n2 applied c0.1 at index 1\n"},
    {snapshot_is_ahead_of_its_index,
     "state-machine-safety/restored-wrong-state\n"
     "the snapshot that n2 restored for index 1 on a packet from n1 already holds c0.2, which "
     "n1 applied at index 2 in step $a\n"
     "step $a: n1 applied c0.2 at index 2\n"
     "step $z: n2 restored a snapshot at index 1 (on a packet from n1)\n"
     "the snapshot holds the commands up to index 2\n"},
    {snapshot_is_behind_its_index,
     "state-machine-safety/restored-wrong-state\n"
     "the snapshot that n2 restored for index 2 lacks c0.2, which n1 applied at index 2 in "
     "step $a\n"
     "step $a: n1 applied c0.2 at index 2\n"
     "step $z: n2 restored a snapshot at index 2\n"
     "the snapshot holds the commands up to index 1\n"},
    {executes_twice,
     "exactly-once/executed-twice\n"
     "n2 executed command 1 of client 0 (c0.1) a second time at index 2; it was first executed"
     " at index 1 by n1 in step $a\n"
     "step $a: n1 applied c0.1 at index 1\n"
     "step $z: n2 applied c0.1 at index 2\n"},
    {executes_out_of_order,
     "client-order/out-of-order\n"
     "n1 executed command 1 of client 0 (c0.1) at index 2, after its command 2 (c0.2), which "
     "was executed at index 1 by n1 in step $a\n"
     "step $a: n1 applied c0.2 at index 1\n"
     "step $z: n1 applied c0.1 at index 2\n"},
    {executes_what_was_refused,
     "acknowledged/refused-but-executed\n"
     "n1 refused c0.2 in step $a, but it was executed at index 1 by n2 in step $z\n"
     "step $a: n1 refused c0.2, which tells its client that it will never be executed\n"
     "step $z: n2 applied c0.2 at index 1\n"},
    {acknowledges_by_index,
     "acknowledged/acknowledged-unexecuted\n"
     "n1 acknowledged c0.1, which no node has executed: it was appended at index 1, but c0.3 "
     "of term 2 is committed there\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $c: n2 committed c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $f: n1 deleted entry 1 (as follower in term 2)\n"
     "step $f: n1 appended c0.3 of term 2 at index 1 (as follower in term 2)\n"
     "step $z: n1 acknowledged c0.1 to its client (as follower in term 2)\n"},
    {serves_a_stale_read, "linearizable-reads/stale-read\n"
                          "n3 served client 1 a stale read (c1.7) with the commands up to index 1: "
                          "a client had been shown index 2 by n1"
                          " in step $b, before the read began in step $r\n"
                          "step $a: n3 applied c0.1 at index 1\n"
                          "step $b: n1 acknowledged c0.2, at index 2, to its client\n"
                          "step $r: client 1 began the read c1.7 at n3\n"
                          "step $z: n3 served the read c1.7 with the commands up to index 1\n"},
    {leader_truncates,
     "leader-append-only/log-truncated\n"
     "leader n2 of term 2 truncated its log from index 1 to 0, and so deleted c0.3 of term 2, "
     "which it had held since step $d\n"
     "step $e: n2 became leader in term 2\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $z: n2 deleted its entries from index 1 on (as leader in term 2)\n"},
    {leader_overwrites,
     "leader-append-only/entry-overwritten\n"
     "leader n2 of term 2 overwrote its entry 1 with c0.1 of term 2; it had held c0.3 of term "
     "2 there since step $d\n"
     "step $e: n2 became leader in term 2\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $z: n2 replaced entry 1 with c0.1 of term 2 (as leader in term 2)\n"},
    {follower_ignores_the_previous_term,
     "log-matching/logs-differ@different-prefix\n"
     "n1 has entry 2 of term 2, as n2 had in step $f, but their logs differ at index 1: n1 has"
     " c0.1 of term 1 there, and n2 had c0.3 of term 2\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $e: n2 became leader in term 2\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $f: n2 appended a no-op of term 2 at index 2 (as leader in term 2)\n"
     "step $z: n1 appended a no-op of term 2 at index 2 (as follower in term 2, on a packet "
     "from n2)\n"},
    {follower_overwrites_without_truncating,
     "log-matching/logs-differ@kept-after-conflict\n"
     "n1 replaced c0.1 of term 1 at index 1 with c0.3 of term 2, but kept entry 2 of term 1, "
     "which came after the old entry; its log ends at index 2\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $b: n1 appended c0.2 of term 1 at index 2 (as leader in term 1)\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $z: n1 has c0.3 of term 2 at index 1, and still has entry 2 of term 1 (as follower "
     "in term 2, on a packet from n2)\n"},
    {follower_keeps_a_conflicting_suffix,
     "log-matching/logs-differ@kept-after-snapshot\n"
     "n1 kept entry 2 of term 1 after installing a snapshot at index 1 in step $r, although "
     "its log conflicts with that snapshot: at index 1 it had c0.1 of term 1, but c0.3 of term"
     " 2 was committed there by n2 in step $c\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $b: n1 appended c0.2 of term 1 at index 2 (as leader in term 1)\n"
     "step $c: n2 committed c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $r: n1 installed a snapshot at index 1 of term 2 (on a packet from n2)\n"
     "step $z: n1 still has entry 2 of term 1, which followed its entry 1 of term 1\n"},
    {follower_deletes_a_committed_entry,
     "log-retention/committed-entry-deleted@at-truncation\n"
     "n2 deleted entry 1 (c0.1 of term 1), which was committed in term 1 by n1 in step $c; its"
     " log now ends at index 0\n"
     "step $b: n2 appended c0.1 of term 1 at index 1 (as follower in term 1)\n"
     "step $c: n1 committed c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $z: n2 deleted entry 1 (as follower in term 1, on a packet from n1)\n"},
    {follower_commits_its_own_entry,
     "state-machine-safety/commit-wrong-entry@stale-entry\n"
     "n1 treats index 1 as committed, but has c0.1 of term 1 at index 1, where c0.3 of term 2 "
     "was committed by n2 in step $c\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $c: n2 committed c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $z: n1 advanced its commit index from 0 to 1 (as follower in term 2, on a packet "
     "from n2)\n"},
    {leader_resumes_without_its_entry,
     "state-machine-safety/commit-wrong-entry@two-entries-of-term\n"
     "term 1 has two different entries at index 1: c0.2 of term 1 was committed by n1 in step "
     "$c, but n2 has c0.1 of term 1 there, and treats index 1 as committed\n"
     "step $e: n1 became leader in term 1\n"
     "step $a: n2 appended c0.1 of term 1 at index 1 (as follower in term 1)\n"
     "step $a: n1 crashed, and lost no write\n"
     "step $a: n1 started in term 1 with a vote for n1\n"
     "step $b: n1 appended c0.2 of term 1 at index 1 (as leader in term 1)\n"
     "step $c: n1 committed c0.2 of term 1 at index 1 (as leader in term 1)\n"
     "step $z: n2 advanced its commit index from 0 to 1 (as follower in term 1)\n"},
    {follower_applies_its_own_entry,
     "state-machine-safety/applied-uncommitted-command\n"
     "n1 applied c0.1 at index 1, but c0.3 of term 2 was committed there by n2 in step $c\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $d: n2 appended c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $c: n2 committed c0.3 of term 2 at index 1 (as leader in term 2)\n"
     "step $z: n1 applied c0.1 at index 1 (as follower in term 2)\n"},
    {follower_commits_first,
     "state-machine-safety/commit-ahead-of-leader\n"
     "n2 advanced its commit index to 2, but no leader has committed beyond 1\n"
     "step $c: n1 made the last known commit, up to index 1 (as leader in term 1)\n"
     "step $f: n2 appended c0.2 of term 1 at index 2 (as follower in term 1)\n"
     "step $z: n2 advanced its commit index from 0 to 2 (as follower in term 1)\n"},
    {commit_index_falls,
     "monotonic/commit-decreased@at-other-event\n"
     "n1 lowered its commit index from 1, which it had reached in step $c, to 0\n"
     "step $c: n1 advanced its commit index to 1 (as leader in term 1)\n"
     "step $z: n1 lowered its commit index to 0 (as leader in term 1)\n"},
    {leader_passes_a_command,
     "state-machine-safety/committed-command-not-applied\n"
     "n1 passed index 1 in step $z without applying c0.1 of term 1, which was committed there "
     "by n1 in step $c; if the entry is void, apply it with HOST_EXPIRED\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $c: n1 committed c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $z: n1 passed index 1 without a command (as leader in term 1)\n"},
    {follower_replies_before_its_sync,
     "commit-quorum/too-few-copies@not-synced\n"
     "leader n1 of term 1 committed entry 1 (c0.1 of term 1) on a packet from n2, but it is "
     "durable on only 1 of 3 voters: n2 would lose it in a power loss; n3 lacks it\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $b: n2 appended c0.1 of term 1 at index 1 (as follower in term 1)\n"
     "step $z: n1 advanced its commit index from 0 to 1 (as leader in term 1, on a packet from"
     " n2)\n"
     "entry 1 is durable on n1 of {voters n1 n2 n3}\n"
     "n2 would restart with a log that ends at index 0 after a power loss, which would lose "
     "state bytes 0..1760\n"
     "n3 has no entry 1: its log ends at index 0\n"},
    {leader_counts_an_old_reply,
     "commit-quorum/too-few-copies@never-stored\n"
     "leader n1 of term 1 committed entry 1 (c0.1 of term 1), but it is durable on only 1 of 3"
     " voters: n2 and n3 lack it\n"
     "step $a: n1 appended c0.1 of term 1 at index 1 (as leader in term 1)\n"
     "step $r: n1 received its last packet from n3, which was sent in step $s, before the "
     "entry existed\n"
     "step $z: n1 advanced its commit index from 0 to 1 (as leader in term 1)\n"
     "entry 1 is durable on n1 of {voters n1 n2 n3}\n"
     "n2 has no entry 1: its log ends at index 0\n"
     "n3 has no entry 1: its log ends at index 0\n"},
    {follower_forgets_its_entry,
     "committed-durability/electable-without-entry@lost-in-crash\n"
     "entry 3 (c0.2 of term 1) was committed by n1 in step $c, but n2 lacks it, and its log "
     "(last entry 2 of term 1) is as up-to-date as those of a quorum: n2 does not recover it, "
     "although its crash lost no "
     "write; n3 lacks it\n"
     "step $a: n1 appended c0.2 of term 1 at index 3 (as leader in term 1)\n"
     "step $b: n2 appended c0.2 of term 1 at index 3 (as follower in term 1)\n"
     "step $c: n1 committed c0.2 of term 1 at index 3 (as leader in term 1)\n"
     "step $c: n2 crashed, and lost no write\n"
     "step $c: n2 restarted without entry 3\n"
     "no log of n2 and n3 is ahead of that of n2, whose configuration is {voters n1 n2 n3}\n"
     "n3 has no entry 3: its log ends at index 0\n"},
    {voter_has_lost_its_entry,
     "leader-completeness/elected-without-entry\n"
     "n2 became leader in term 2 without entry 3 (c0.2 of term 1), which was committed in term"
     " 1 by n1 in step $c; of its voters, n2 does not recover it, although its crash lost no "
     "write; n3 lacks it\n"
     "step $b: n2 appended c0.2 of term 1 at index 3 (as follower in term 1)\n"
     "step $c: n1 committed c0.2 of term 1 at index 3 (as leader in term 1)\n"
     "step $c: n2 crashed, and lost no write\n"
     "step $c: n2 restarted without entry 3\n"
     "step $v: n3 voted for n2 in term 2\n"
     "step $z: n2 became leader in term 2\n"
     "n3 has no entry 3: its log ends at index 0\n"},
    {match_exceeds_the_acknowledgement,
     "match-truth/match-not-durable@never-stored\n"
     "leader n1 of term 1 has match index 2 for n2, but that entry (c0.2 of term 1) is not "
     "durable there: n2 lacks it\n"
     "step $k: n2 sent its highest acknowledgement so far: index 1, in term 1\n"
     "step $f: n1 appended c0.2 of term 1 at index 2 (as leader in term 1)\n"
     "step $z: n1 set its match index for n2 to 2 (as leader in term 1, on a packet from n2)\n"
     "n2 has no entry 2: its log ends at index 1\n"},
    {match_falls,
     "monotonic/match-decreased\n"
     "n1 lowered its match index for n2 from 1, which it had set in step $m, to 0\n"
     "step $m: n1 set its match index for n2 to 1 (as leader in term 1)\n"
     "step $z: n1 lowered its match index for n2 to 0 (as leader in term 1, on a packet from "
     "n2)\n"},
};

Test(log_evidence, names_both_sides_and_their_steps) {
    evidence_cases_run(cases, sizeof cases / sizeof cases[0]);
}
