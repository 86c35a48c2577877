/* Each check that follows a node of host.h over several events fires on a scripted bug, and is silent
 * on the legal behaviour that resembles it. */
#include "cluster/world/command.h"
#include "scripted_raft.h"

constexpr int MS = 1000;
constexpr int HEARTBEAT_US = 50 * MS;

static void follow(node_id id, uint64_t index) {
    node(id)->status.commit = index;
    EVENT(id, NOTHING);
}

static void tick(node_id id) {
    cluster->clock_us += HEARTBEAT_US;
    ACT(TIMER, id, TIMER(0, HEARTBEAT_US));
}

/* ---- commands that are not applied ---- */

Test(apply, a_node_skips_only_entries_without_a_command) {
    for (uint64_t first = 0; first <= 1; first++) {
        begin_at(2);
        elect(2);
        replicate(2, first);
        replicate(2, 2);
        commit(2);
        EVENT(1, APPLY(2, 2));
        EXPECT(first == 0 ? "" : "state-machine-safety/committed-command-not-applied");
    }
}

Test(apply, a_skip_is_found_when_the_view_shows_the_commit) {
    begin_at(2);
    elect(2);
    replicate(2, 1);
    replicate(2, 2);
    node(1)->status.commit = 2;
    EVENT(1, APPLY(2, 2), SAVE, SYNC);
    EXPECT("");
    complete(1);
    EXPECT("state-machine-safety/committed-command-not-applied");
}

Test(apply, a_command_that_a_blocked_node_applies_is_compared_later) {
    for (uint64_t command = 1; command <= 2; command++) {
        begin_at(2);
        elect(2);
        replicate(2, 1);
        node(1)->status.commit = 1;
        EVENT(1, APPLY(1, command), SAVE, SYNC);
        complete(1);
        EXPECT(command == 1 ? "" : "state-machine-safety/applied-uncommitted-command");
    }
}

static void ignore_session(void *object, uint64_t request) { (void)object, (void)request; }

Test(apply, a_command_of_a_session_may_be_dropped_unless_it_is_acknowledged) {
    const uint64_t request = (uint64_t)1 << 33 | 1; /* Command 1 of client 1. */
    for (int is_acknowledged = 0; is_acknowledged <= 1; is_acknowledged++) {
        struct host_impl *impl = declare(2);
        impl->capabilities |= HOST_SESSIONS;
        impl->open_session = ignore_session;
        begin(3);
        elect(2);
        replicate(2, request);
        replicate(2, 2);
        commit(2);
        if (is_acknowledged) EVENT(1, REPLY(request, HOST_OK));
        EVENT(1, APPLY(2, 2));
        EXPECT(is_acknowledged ? "state-machine-safety/committed-command-not-applied" : "");
    }
}

/* ---- rollbacks ---- */

Test(rollback, a_state_machine_returns_within_an_election_timeout) {
    enum { STAYS, RETURNS, WAITS_FOR_DISK, LOSES_NO_COMMAND, VARIANTS };
    for (int variant = STAYS; variant < VARIANTS; variant++) {
        begin_at(0);
        EVENT(1, APPLY(1, 1), SNAPSHOT, TIMER(0, HEARTBEAT_US));
        if (variant == LOSES_NO_COMMAND) EVENT(1, RESTORE(2));
        else EVENT(1, APPLY(2, 2));
        if (variant == WAITS_FOR_DISK) EVENT(1, SAVE, SYNC_ASYNC(1));
        EVENT(1, RESTORE(1));
        tick(1);
        tick(1);
        EXPECT("");
        if (variant == RETURNS) EVENT(1, APPLY(2, 2));
        tick(1);
        EXPECT(variant == STAYS ? "state-machine-safety/snapshot-rollback" : "");
    }
}

/* ---- entries that are deleted ---- */

Test(retention, a_follower_keeps_committed_entries_that_it_has_synced) {
    enum { COMMITTED, UNCOMMITTED, UNSYNCED, COMPACTED, VARIANTS };
    for (int variant = COMMITTED; variant < VARIANTS; variant++) {
        begin_at(2);
        elect(3);
        replicate(2, 0);
        append(3, 0);
        if (variant == UNSYNCED) EVENT(3, SAVE, SYNC_ASYNC(1));
        else store(3);
        if (variant != UNCOMMITTED) commit(1);
        if (variant == COMPACTED) node(3)->status.base = node(3)->status.base_term = 1;
        else node(3)->status.last = 0;
        follow(3, variant == COMPACTED);
        EXPECT(variant == COMMITTED ? "log-retention/committed-entry-deleted@at-truncation" : "");
    }
}

Test(retention, a_compaction_in_the_same_step_does_not_explain_a_truncation) {
    for (uint64_t last = 1; last <= 2; last++) {
        begin_at(2);
        elect(3);
        for (int i = 0; i < 3; i++) replicate(3, 0);
        commit(3);
        node(3)->status.commit = 1;
        store(3);
        node(3)->status.base = node(3)->status.base_term = 1;
        node(3)->status.last = last;
        store(3);
        EXPECT(last == 2 ? "log-retention/committed-entry-deleted@at-truncation"
                         : "log-retention/committed-entry-deleted@at-snapshot");
    }
}

/* n3 drops its log for a snapshot that it has yet to install. */
Test(retention, a_follower_that_lacks_a_committed_entry_may_discard_its_log) {
    for (node_id copies = 2; copies <= 3; copies++) {
        begin_at(2);
        elect(3);
        replicate(3, 0);
        replicate(copies, 0);
        commit(2);
        node(3)->status.last = 0;
        store(3);
        EXPECT(copies == 3 ? "log-retention/committed-entry-deleted@at-truncation" : "");
    }
}

/* Entry 1 is of term 1, and is committed in term 3. The leader of term 2 may still overwrite it on a node
 * that has not heard of term 3 (figure 8). */
Test(retention, a_follower_in_an_earlier_term_may_lose_a_committed_entry) {
    begin_at(2);
    elect(3);
    replicate(3, 0);
    vote(3, 2, 0);
    store(3);
    for (node_id id = 1; id <= 2; id++) {
        vote(id, 3, 1);
        store(id);
    }
    lead(1);
    for (node_id id = 1; id <= 2; id++) {
        node(id)->log[++node(id)->status.last] = (struct host_entry){.term = 3};
        store(id);
    }
    commit(2);
    node(3)->status.last = 0;
    store(3);
    EXPECT("");
}

/* n1 leads term 1 twice, and appends another command the second time. */
Test(matching, an_entry_may_replace_a_lost_one_that_no_peer_has) {
    enum { LOST, ON_PEER, IN_FLIGHT, VARIANTS };
    has_resuming_start = true;
    for (int variant = LOST; variant < VARIANTS; variant++) {
        begin_at(2);
        elect(3);
        store(1);
        append(1, 1);
        EVENT(1, NOTHING);
        if (variant != LOST) append(2, 1);
        if (variant == ON_PEER) store(2);
        crash(1, 0);
        restart(1);
        append(1, 2);
        store(1);
        EXPECT(variant == ON_PEER ? "log-matching/logs-differ@two-entries-of-term" : "");
        store(2);
        EXPECT(variant == LOST ? "" : "log-matching/logs-differ@two-entries-of-term");
    }
}

/* Only n3 has the entries of term 1, and it keeps the second one after a snapshot of term 2. */
Test(matching, an_entry_that_no_peer_has_does_not_follow_another_snapshot) {
    begin_at(2);
    append(3, 1);
    append(3, 2);
    vote(3, 1, 0);
    store(3);
    for (node_id id = 1; id <= 2; id++) {
        vote(id, 2, 1);
        store(id);
    }
    lead(1);
    for (node_id id = 1; id <= 2; id++) {
        node(id)->log[++node(id)->status.last] = (struct host_entry){.term = 2};
        store(id);
    }
    commit(1);
    EXPECT("");
    node(3)->status = (struct host_status){.term = 2, .base = 1, .base_term = 2, .last = 2};
    store(3);
    EXPECT("log-matching/logs-differ@kept-after-snapshot");
}

/* ---- membership changes ---- */

static void reconfigure(uint64_t voters, uint64_t learners) {
    struct scripted *n = node(1);
    append(1, 0);
    n->status.members = (struct host_members){.voters = voters, .learners = learners};
    n->log[n->status.last].members = n->status.members;
    store(1);
}

/* The first change makes n3 a learner, or changes nothing. It is not committed. */
Test(members, only_changes_of_the_voters_are_concurrent) {
    for (int is_demoted = 0; is_demoted <= 1; is_demoted++) {
        begin_change(0, 0, 0);
        reconfigure(is_demoted ? 0x6 : 0xe, is_demoted ? 0x8 : 0);
        reconfigure(is_demoted ? 0x6 : 0xe, 0);
        EXPECT("");
        reconfigure(is_demoted ? 0xe : 0x6, 0);
        EXPECT(is_demoted ? "configuration/concurrent-change" : "");
    }
}

Test(members, a_node_that_has_known_the_first_voters_keeps_them_with_its_log) {
    enum { KEEPS_LOG, LOSES_LOG, NEVER_KNEW, VARIANTS };
    for (int variant = KEEPS_LOG; variant < VARIANTS; variant++) {
        struct host_impl *impl = declare(2);
        impl->capabilities |= HOST_MEMBERSHIP;
        impl->change = refuse_change;
        begin(3);
        for (node_id id = 1; id <= (variant == NEVER_KNEW ? 2 : 3); id++)
            node(id)->status.members.voters = 0xe;
        elect(3);
        replicate(3, 0);
        node(3)->status.members.voters = 0;
        if (variant == LOSES_LOG) node(3)->status.last = 0;
        else append(3, 0);
        store(3);
        EXPECT(variant == KEEPS_LOG ? "configuration/differs-from-log@at-other-event" : "");
    }
}

/* ---- terms that are lost ---- */

Test(restart, a_node_keeps_the_term_of_a_durable_vote) {
    enum { KEEPS, LOSES, LOSES_LATER_TERM, IS_WIPED, VARIANTS };
    for (int variant = KEEPS; variant < VARIANTS; variant++) {
        begin_at(1);
        elect(2);
        if (variant == LOSES_LATER_TERM) {
            vote(2, 2, 2);
            EVENT(2, SAVE);
        }
        crash(2, 0);
        if (variant == IS_WIPED) ACT(WIPE, 2, NOTHING);
        has_forgetful_start = variant == LOSES;
        restart(2);
        has_forgetful_start = false;
        EXPECT(variant == LOSES ? "monotonic/durable-term-lost" : "");
    }
}

/* ---- check-quorum ---- */

Test(step_down, a_leader_that_hears_no_quorum_steps_down) {
    enum { ALONE, HEARS, STEPS_DOWN, OPTION_OFF, UNDECLARED, LATE_TIMERS, DISK_HANGS, VARIANTS };
    constexpr int TICKS = 3 * 300 * MS / HEARTBEAT_US; /* Three of the longest election timeouts. */
    for (int variant = ALONE; variant < VARIANTS; variant++) {
        declare(1)->capabilities |= variant == UNDECLARED ? 0 : HOST_CHECK_QUORUM;
        begin(3);
        cluster->config.check_quorum = variant == OPTION_OFF ? 1 << 2 : CONFIG_OPTION_ALL;
        elect(2);
        const uint64_t timer_us = variant == LATE_TIMERS ? HEARTBEAT_US / 2 : HEARTBEAT_US;
        EVENT(1, TIMER(0, timer_us));
        if (variant == DISK_HANGS) EVENT(1, SAVE, SYNC_ASYNC(1));
        for (int i = 1; i <= TICKS + 1; i++) {
            EXPECT("");
            if (i == TICKS / 2 && variant == HEARS) cr_assert(EVENT(2, SEND(1)) && deliver(2, 1));
            if (i == TICKS && variant == STEPS_DOWN) node(1)->status.role = HOST_FOLLOWER;
            cluster->clock_us += HEARTBEAT_US;
            ACT(TIMER, 1, TIMER(0, timer_us));
        }
        EXPECT(variant == ALONE ? "check-quorum/leads-without-quorum" : "");
    }
}

Test(step_down, a_learner_is_no_part_of_the_quorum) {
    for (node_id peer = 2; peer <= 3; peer++) {
        begin_change(0, 0, 0);
        reconfigure(0x6, 0x8);
        cluster->config.check_quorum = CONFIG_OPTION_ALL;
        EVENT(1, TIMER(0, HEARTBEAT_US));
        for (int i = 0; i < 20; i++) {
            cr_assert(EVENT(peer, SEND(1)) && deliver(peer, 1));
            tick(1);
        }
        EXPECT(peer == 3 ? "check-quorum/leads-without-quorum" : "");
    }
}

/* ---- commits that only a restart shows ---- */

static void append_voters(node_id copies, uint64_t voters) {
    for (node_id id = 1; id <= copies; id++) {
        append(id, 0);
        node(id)->log[node(id)->status.last].members.voters = voters;
        store(id);
    }
}

static void apply_voters(uint64_t voters) {
    node(1)->status.members.voters = voters;
    commit(node(1)->status.last);
}

/* n1 leads, and has committed and applied the removal of n3. */
static void begin_with_third_voter_removed(void) {
    struct host_impl *impl = declare(2);
    impl->variations = HOST_MEMBERS_ON_APPLY;
    impl->capabilities |= HOST_MEMBERSHIP;
    impl->change = refuse_change;
    begin(3);
    for (node_id id = 1; id <= 3; id++) node(id)->status.members.voters = 0xe;
    elect(3);
    replicate(3, 0);
    commit(1);
    append_voters(3, 0x6);
    apply_voters(0x6);
}

/* n1 crashes in the event that stores its log, and restarts without having applied any of it. */
static void restart_with_first_configuration(void) {
    node(1)->status.members.voters = 0xe;
    EVENT(1, SAVE, SYNC);
    crash(1, 1);
    restart(1);
    store(1);
    EXPECT("");
}

/* Only n1 has the last configuration, which is a quorum if n1 was the only voter before it. */
Test(late_commit, a_restarted_leader_has_counted_by_the_configuration_before_the_entry) {
    for (int was_alone = 0; was_alone <= 1; was_alone++) {
        begin_with_third_voter_removed();
        if (was_alone) append_voters(2, 0x2);
        if (was_alone) apply_voters(0x2);
        const uint64_t voters = was_alone ? 0x6 : 0xe;
        append(1, 0);
        node(1)->log[node(1)->status.last].members.voters = voters;
        restart_with_first_configuration();
        apply_voters(voters);
        EXPECT(was_alone ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

/* The restarted n1 shows that it has committed a command alone, but has yet to apply its log again.
 * That is a quorum only if the removal of n2 was committed before. */
Test(late_commit, a_restarted_leader_has_counted_by_the_last_committed_configuration) {
    for (int was_alone = 0; was_alone <= 1; was_alone++) {
        begin_with_third_voter_removed();
        append_voters(was_alone ? 2 : 1, 0x2);
        if (was_alone) apply_voters(0x2);
        append(1, 1);
        restart_with_first_configuration();
        commit(4);
        EXPECT(was_alone ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

/* One event commits and applies the entry that leaves n1 as the only voter. */
Test(late_commit, a_configuration_is_committed_by_the_one_before_it) {
    for (node_id copies = 1; copies <= 2; copies++) {
        begin_with_third_voter_removed();
        append_voters(copies, 0x2);
        EXPECT("");
        apply_voters(0x2);
        EXPECT(copies == 2 ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

/* n1 forgets that it has added n2 again, and commits alone. n2 still reports the first configuration,
 * in which n3 would elect it. It can use that one only if it does not know of the later commits. */
Test(late_commit, a_candidate_applies_the_configurations_that_it_knows_to_be_committed) {
    for (int knows_commit = 0; knows_commit <= 1; knows_commit++) {
        begin_with_third_voter_removed();
        append_voters(2, 0x2);
        apply_voters(0x2);
        append_voters(2, 0x6);
        apply_voters(0x6);
        append(1, 0);
        node(1)->log[5].members.voters = 0x4;
        EVENT(1, NOTHING);
        append(2, 0);
        node(2)->log[5].members.voters = 0x4;
        node(2)->status.commit = knows_commit ? 4 : 0;
        store(2);

        node(1)->status.last = 4;             /* It will start without that entry, */
        node(1)->status.members.voters = 0xe; /* and with the first configuration. */
        EVENT(1, SAVE, SYNC);
        crash(1, 1);
        restart(1);
        node(1)->status.commit = 3;
        node(1)->status.members.voters = 0x2;
        vote(1, 2, 1);
        store(1);
        lead(1);
        append(1, 0);
        node(1)->log[5].term = 2;
        store(1);
        EXPECT("");
        commit(5);
        EXPECT(knows_commit ? "" : "committed-durability/electable-without-entry@never-stored");
    }
}

/* ---- catching up ---- */

Test(hosted_catch_up, a_prompt_leader_does_not_wait_for_its_heartbeats) {
    enum {
        WAITS,
        AWAITS_RESEND,
        UNDECLARED,
        NO_REPLY,
        HAS_ALL,
        IN_FLIGHT,
        SYNCING,
        FAULT_PHASE,
        VARIANTS
    };
    for (int variant = WAITS; variant < VARIANTS; variant++) {
        declare(2)->capabilities |= variant == UNDECLARED ? 0 : HOST_PROMPT_REPLICATION;
        begin(3);
        elect(2);
        replicate(variant == HAS_ALL ? 2 : 1, 1);
        cluster->is_liveness_phase = variant != FAULT_PHASE;
        EVENT(1, TIMER(0, HEARTBEAT_US));
        if (variant != NO_REPLY) cr_assert(EVENT(2, SEND(1)) && deliver(2, 1));
        if (variant == SYNCING) EVENT(2, SAVE, SYNC_ASYNC(1));
        if (variant != AWAITS_RESEND)
            cluster->clock_us += UINT64_C(2) * cluster->config.election_us_max;
        for (int heartbeat = 1; heartbeat <= 5; heartbeat++) {
            EXPECT("");
            cluster->clock_us += HEARTBEAT_US;
            ACT(TIMER, 1, SEND(2), TIMER(0, HEARTBEAT_US));
            if (variant != IN_FLIGHT) deliver(1, 2);
        }
        EXPECT(""); /* The follower may never catch up, which would be worse. */
        checks_conclude(scripted_checks(), cluster);
        EXPECT(variant == WAITS ? "progress/catch-up-waits-for-heartbeats" : "");
    }
}

/* The follower answers each packet, and the leader sends the next one from a timer. */
Test(hosted_catch_up, a_short_timer_after_a_reply_is_no_heartbeat) {
    for (int is_short = 0; is_short <= 1; is_short++) {
        const uint64_t wait_us = is_short ? MS : HEARTBEAT_US - MS;
        declare(2)->capabilities |= HOST_PROMPT_REPLICATION;
        begin(3);
        elect(2);
        replicate(1, 1);
        cluster->is_liveness_phase = true;
        for (int round = 1; round <= 20; round++) {
            cr_assert(EVENT(2, SEND(1)) && deliver(2, 1));
            EVENT(1, TIMER(0, wait_us));
            cluster->clock_us += wait_us;
            ACT(TIMER, 1, SEND(2));
            cluster->clock_us += HEARTBEAT_US - wait_us;
            deliver(1, 2);
        }
        checks_conclude(scripted_checks(), cluster);
        EXPECT(is_short ? "" : "progress/catch-up-waits-for-heartbeats");
    }
}

/* ---- logs that grow ---- */

/* The only voter commits and compacts each entry in the event in which it appends it. */
Test(growth, a_leader_appends_entries_only_for_requests_and_timers) {
    enum { NO_CAUSE, TIMERS, READS, EARLIER_READS, VARIANTS };
    for (int variant = NO_CAUSE; variant < VARIANTS; variant++) {
        declare(2)->requirements = HOST_NO_CRASHES;
        begin(1);
        struct action read = {.type = ACTION_READ, .node = 1};
        for (uint64_t number = 1; variant == EARLIER_READS && number <= 600; number++) {
            read.u.request.command = command_of(0, number);
            perform_with(read, nullptr);
        }
        elect(1);
        EVENT(1, TIMER(0, HEARTBEAT_US));
        struct host_status *s = &node(1)->status;
        s->base_term = 1;
        for (uint64_t index = 1; index <= 600 && outcome()[0] == 0; index++) {
            read.u.request.command = command_of(0, index);
            s->base = s->last = s->commit = index;
            if (variant == NO_CAUSE || variant == EARLIER_READS) EVENT(1, NOTHING);
            if (variant == TIMERS) tick(1);
            if (variant == READS) perform_with(read, nullptr);
        }
        EXPECT(variant == NO_CAUSE ? "progress/endless-entries" : "");
    }
}

/* n1 stores an entry and a commit index that covers it, and then halts over a failed sync. */
Test(apply, only_a_sole_voter_may_commit_an_unseen_entry_before_it_halts) {
    has_resuming_start = true;
    for (uint32_t voters = 1; voters <= 3; voters += 2) {
        declare(2)->capabilities |= HOST_FILE_ERRORS;
        begin(voters);
        elect(voters);
        append(1, 0);
        node(1)->status.role = HOST_FOLLOWER;
        node(1)->status.commit = 1;
        ACT(FAIL_SYNC, 1, NOTHING);
        EVENT(1, SAVE, HALT);
        EXPECT("");
        if (cluster->processes[1].is_alive) crash(1, 1);
        restart(1);
        EXPECT(voters == 1 ? "" : "state-machine-safety/commit-ahead-of-leader");
    }
}

/* ---- leadership transfers ---- */

/* n1 is blocked in the event in which it sends TimeoutNow, and n2 handles that packet after a sync. */
Test(hosted_pre_vote, a_grant_counts_although_a_crash_has_hidden_the_request) {
    for (uint64_t granted_term = 1; granted_term <= 2; granted_term++) {
        begin_at(3);
        node(1)->status.term = 2;
        store(1);
        EVENT(1, TIMER(0, MS));
        node(1)->status.role = HOST_PRE_CANDIDATE;
        ACT(TIMER, 1, SEND(2), SAVE, SYNC);
        crash(1, 0);
        EVENT(2, PRE_VOTE(1, granted_term));
        restart(1);
        node(1)->status.role = HOST_PRE_CANDIDATE;
        EVENT(1, NOTHING);
        vote(1, 3, 1);
        deliver(2, 1);
        EXPECT(granted_term == 2 ? "" : "pre-vote/too-few-pre-votes@late-pre-vote");
    }
}

Test(hosted_pre_vote, a_transfer_counts_before_the_view_of_the_leader_shows_it) {
    for (node_id target = 2; target <= 3; target++) {
        declare(3)->capabilities |= HOST_PRE_VOTE;
        begin(3);
        elect(3);
        cluster->processes[2].has_pre_vote = true;
        node(1)->status.transfer = target;
        EVENT(1, SEND(target), SAVE, SYNC);
        vote(2, 2, 2);
        store(2);
        EXPECT(target == 2 ? "" : "pre-vote/too-few-pre-votes@pre-votes-missing");
    }
}
