/* hooks.h - the hooks of the table, by their files. */
#ifndef HOOKS_H
#define HOOKS_H

#include "dialect.h"

/* clients.c */
extern const struct hooks late_apply, replies_at_commit, drops_retries, late_replies,
    late_lease_replies, replies_everywhere, unknown_outcomes, forgets_overtaken, leader_reads,
    finishes_reads;

/* commits.c */
extern const struct hooks follower_commits, adopts_commit, quorum_per_entry;

/* elections.c */
extern const struct hooks quiet_start, eager_start, sole_voter_start, vote_for_winner,
    leader_as_vote, asks_few, late_vote_requests, repeats_vote_requests, early_vote_requests,
    early_sole_leader, flexible_quorums, half_of_new_voters, commits_everywhere, no_pre_vote,
    no_check_quorum, no_leases, joint_only, exits_when_removed;

/* members.c */
extern const struct hooks overlapping_learners, applied_members;

/* network.c */
extern const struct hooks forwards, forwards_reads, relays, duplicates, replicates_at_heartbeats,
    no_promises, unmarked_pre_votes, no_labels;

/* outages.c */
extern const struct hooks hears_resets, shuts_down, repairs_wipes;

/* reports.c */
extern const struct hooks old_leader_hint, vote_as_hint, no_leader_hint, clears_own_vote,
    no_pre_candidate, late_commit, unknown_commit, knows_first_members, late_matches, stale_matches;

/* requests.c */
extern const struct hooks ends_requests;

/* restarts.c */
extern const struct hooks bootstrap_entry, durable_commit, two_writes, separate_vote, resumes_term;

/* scale.c */
extern const struct hooks high_indexes, reads_chunks;

/* snapshots.c */
extern const struct hooks compacts_at_once, restores_again, no_snapshots;

/* storage.c */
extern const struct hooks sync_first, sync_before_read_reply, blocking_syncs, syncs_last,
    never_syncs, no_storage, durable_appends, exits_on_file_error;

/* timing.c */
extern const struct hooks tasks, tasks_with_timer_resets, deferred_status, locked_syncs,
    late_packets, batches_packets, late_sends, batches_proposals, polls, ticks, idle_sole_leader,
    fixed_timeouts;

#endif
