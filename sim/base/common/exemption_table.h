/* exemption_table.h - every case that a rule lets pass for the sake of some correct Raft.
 *
 * EXEMPTION(ID, name, effect, node, argument, MESSAGE...)
 *   effect    an enum exemption_effect, without its prefix. POSTPONED needs a wrong node that uses the exemption
 *             and is still found, in tests/dialects/postponed/NAME.scn
 *   node      a correct node, usually a dialect, that fails without the exemption, in tests/dialects/exemptions/NAME.scn
 *   argument  why such a node is safe, and what still finds a wrong one
 *   MESSAGE   the messages that it can suppress. is_exempt() asserts that it gets one of them.
 *
 * A condition that the paper itself states belongs to the rule, and so does a term of node.h. A rule
 * that needs a fact which the node does not offer is off (observable.h). Neither has a row. */
#ifndef EXEMPTION_TABLE_H
#define EXEMPTION_TABLE_H

/* clang-format off */
#define EXEMPTION_TABLE(EXEMPTION) \
/* ---- elections ---- */ \
EXEMPTION(SOLE_VOTER, "sole-voter", SAFE, "hosted:raft+early-sole-leader", \
    "A sole voter may lead before its vote is durable, because no other node can win its term.", \
    MESSAGE_VOTES_NOT_DURABLE) \
EXEMPTION(LOST_LEADERSHIP, "lost-leadership", POSTPONED, "hosted:raft+early-sole-leader", \
    "A sole voter that loses its term in a crash may use it again, if nothing is left of the first use. Entries that still arrive are compared then.", \
    MESSAGE_LOGS_DIFFER, MESSAGE_TWO_LEADERS, MESSAGE_LATE_COMMIT) \
EXEMPTION(RESUMED_TERM, "resumed-term", SAFE, "hosted:raft+resumes-term", \
    "A leader may resume its term after a restart. Its votes were counted when it won, and all rules about its log apply.", \
    MESSAGE_TOO_FEW_VOTES, MESSAGE_VOTES_NOT_DURABLE, MESSAGE_VOTE_NEVER_CAST) \
EXEMPTION(VOTE_IN_LATER_TERM, "vote-in-later-term", OFF, "hosted:raft+syncs-last", \
    "Only the last vote that a node has sent is known, so one of a later term may hide a vote for the winner.", \
    MESSAGE_TOO_FEW_VOTES) \
EXEMPTION(VOTES_WITHOUT_PROMISES, "votes-without-promises", OFF, "hosted:raft+no-promises", \
    "Promises are optional, so sent votes are counted only once some node has marked one. Probes still count the durable votes.", \
    MESSAGE_TOO_FEW_VOTES) \
EXEMPTION(UNKNOWN_VOTERS, "unknown-voters", OFF, "hosted:raft", \
    "Below level 2 the voters are unknown after a membership change. Two leaders of one term still violate election-safety.", \
    MESSAGE_VOTES_NOT_DURABLE, MESSAGE_TOO_FEW_VOTES, MESSAGE_LEADS_WITHOUT_QUORUM) \
/* ---- votes ---- */ \
EXEMPTION(VOTE_FOR_WINNER, "vote-for-winner", SAFE, "hosted:raft+vote-for-winner", \
    "A node may record or send a vote for the winner of its term, because that election is decided without it.", \
    MESSAGE_VOTE_CHANGED, MESSAGE_SECOND_VOTE_SENT, MESSAGE_VOTE_NOT_DURABLE, MESSAGE_VOTE_FOR_STALE_LOG, \
    MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
EXEMPTION(UNSEEN_WINNER, "unseen-winner", OFF, "hosted:raft+vote-for-winner+syncs-last", \
    "A node may vote for a candidate that has won without that vote, although no status has shown the victory. Two leaders of one term still violate election-safety.", \
    MESSAGE_VOTE_CHANGED, MESSAGE_SECOND_VOTE_SENT, MESSAGE_VOTE_NOT_DURABLE, MESSAGE_VOTE_FOR_STALE_LOG) \
EXEMPTION(WITHDRAWN_CANDIDACY, "withdrawn-candidacy", POSTPONED, "hosted:raft+clears-own-vote", \
    "A candidate that gives up may take back its vote for itself, which only it could count. If it wins after all, its votes are counted again.", \
    MESSAGE_VOTE_FORGOTTEN, MESSAGE_VOTE_CHANGED, MESSAGE_SECOND_VOTE_SENT, MESSAGE_VOTE_NOT_DURABLE) \
EXEMPTION(UNSEEN_CANDIDATE, "unseen-candidate", POSTPONED, "hosted:raft+repeats-vote-requests", \
    "The log and the term of a candidate are unknown while it is blocked, or after it has crashed in an event. Its log is checked if it wins.", \
    MESSAGE_VOTE_FOR_STALE_LOG, MESSAGE_VOTE_NEVER_CAST) \
EXEMPTION(LATE_VOTE_REQUEST, "late-vote-request", SAFE, "hosted:raft+repeats-vote-requests", \
    "A candidate may build a request after its log has grown. That happens only once the term has another leader, so the vote elects nobody.", \
    MESSAGE_VOTE_FOR_STALE_LOG) \
EXEMPTION(VOTE_BEFORE_APPEND, "vote-before-append", POSTPONED, "hosted:raft+blocking-syncs+tasks", \
    "A voter may compare the logs, and append the winner's entries before a status shows its vote. The candidate's log is checked if it wins.", \
    MESSAGE_VOTE_FOR_STALE_LOG) \
EXEMPTION(RESTORED_ENTRIES, "restored-entries", POSTPONED, "hosted:raft+separate-vote", \
    "A power loss may keep a vote, and undo an earlier deletion of entries. The vote was right for the log before that crash, and may be granted again. The candidate's log is checked if it wins.", \
    MESSAGE_VOTE_NEVER_CAST) \
EXEMPTION(CORRUPTED_TERM, "corrupted-term", OFF, "hosted:raft+early-vote-requests", \
    "A node may take a corrupt last record for a torn one, and so lose a term. The rules about votes still apply.", \
    MESSAGE_DURABLE_TERM_LOST, MESSAGE_LEADER_TERM_NOT_DURABLE) \
/* ---- pre-votes ---- */ \
EXEMPTION(DELAYED_TRANSFER, "delayed-transfer", SAFE, "hosted:raft+late-packets", \
    "The target of a leadership transfer needs no pre-votes, and may start its election in a later event than that of the request.", \
    MESSAGE_TOO_FEW_PREVOTES) \
EXEMPTION(UNSEEN_TRANSFER, "unseen-transfer", OFF, "hosted:raft+deferred-status", \
    "A leader that defers its status, or exits within an event, may have transferred leadership unseen. Elections after other terms are checked.", \
    MESSAGE_TOO_FEW_PREVOTES, MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
EXEMPTION(EARLIER_PREVOTE, "earlier-pre-vote", OFF, "hosted:raft+late-sends", \
    "A pre-vote may have been granted by a state that no status shows, if it leaves late or a status is deferred. It must still arrive.", \
    MESSAGE_TOO_FEW_PREVOTES) \
EXEMPTION(FORGOTTEN_PREVOTES, "forgotten-pre-votes", OFF, "hosted:raft+quiet-start", \
    "Only the pre-votes of a node's highest term are known, so an election after an earlier term is not checked.", \
    MESSAGE_TOO_FEW_PREVOTES) \
EXEMPTION(PREVOTES_WITHOUT_PROMISES, "pre-votes-without-promises", OFF, "hosted:raft+no-promises", \
    "A node need not mark its pre-votes with HOST_PROMISE_PRE_VOTE. Until one is marked, any new packet counts as a pre-vote, and none breaks a lease.", \
    MESSAGE_TOO_FEW_PREVOTES, MESSAGE_PREVOTE_WITHIN_LEASE) \
/* ---- logs and commits ---- */ \
EXEMPTION(REPLACED_LOST_ENTRY, "replaced-lost-entry", POSTPONED, "hosted:raft+resumes-term", \
    "A leader that resumes its term may replace entries that it has lost, while no log has them. They conflict if they still arrive.", \
    MESSAGE_LOGS_DIFFER) \
EXEMPTION(OVERTAKEN_ACKNOWLEDGEMENT, "overtaken-acknowledgement", SAFE, "hosted:raft+ordered-links", \
    "A later leader may replace an entry before its acknowledgement leaves. The later term is then durable, so the node no longer helps the earlier leader.", \
    MESSAGE_ENTRY_NOT_DURABLE) \
EXEMPTION(PEER_IN_LATER_TERM, "peer-in-later-term", SAFE, "hosted:raft+late-matches", \
    "A peer that has reached a later term may replace what it has acknowledged to the old leader.", \
    MESSAGE_MATCH_NOT_DURABLE) \
EXEMPTION(CORRUPTED_PEER, "corrupted-peer", SAFE, "hosted:raft", \
    "A peer may lose acknowledged entries to corruption. Its leader learns that late, and then forgets what the peer had sent.", \
    MESSAGE_MATCH_NOT_DURABLE, MESSAGE_MATCH_DECREASED, MESSAGE_NEEDLESS_STEP_DOWN) \
EXEMPTION(WIPED_PEER, "wiped-peer", SAFE, "hosted:raft+repairs-wipes", \
    "A leader that repairs wiped peers may lower a match index after a wipe, a rejection or a reset, and may count what a peer has acknowledged before a safe wipe. Acknowledgements alone must not lower it.", \
    MESSAGE_MATCH_DECREASED, MESSAGE_MATCH_NOT_DURABLE) \
EXEMPTION(CORRUPTED_COPY, "corrupted-copy", SAFE, "raft", \
    "A node whose disk was corrupted counts as if it had lost nothing, because it takes no part in elections until it has recovered.", \
    MESSAGE_TOO_FEW_COPIES, MESSAGE_OLD_TERM_ENTRY, MESSAGE_VOTES_NOT_DURABLE, MESSAGE_TOO_FEW_VOTES, MESSAGE_VOTE_NEVER_CAST) \
EXEMPTION(OLD_ENTRY_EVERYWHERE, "old-entry-everywhere", SAFE, "hosted:raft+commits-everywhere", \
    "An entry of an earlier term is safe once the leader knows that every voter stores it (5.4.2).", \
    MESSAGE_OLD_TERM_ENTRY) \
EXEMPTION(FIRST_ENTRIES, "first-entries", SAFE, "hosted:raft+two-writes+bootstrap-entry", \
    "A cluster may be created with committed entries and configurations. All nodes must agree on them.", \
    MESSAGE_TOO_FEW_COPIES, MESSAGE_COMMIT_AHEAD, MESSAGE_DISJOINT_QUORUMS, MESSAGE_SNAPSHOT_UNCOMMITTED, MESSAGE_CONCURRENT_CHANGE) \
EXEMPTION(UNSEEN_COMMIT, "unseen-commit", POSTPONED, "hosted:raft+replies-at-commit+unknown-commit", \
    "A leader may act on a commit before its status shows it, and a sole voter's whole term may pass in one event. Probes verify that each such entry is safe, and it must be committed and applied later.", \
    MESSAGE_ACK_UNEXECUTED, MESSAGE_APPLY_BEFORE_COMMIT, MESSAGE_SNAPSHOT_UNCOMMITTED, MESSAGE_CONCURRENT_CHANGE, \
    MESSAGE_TOO_FEW_COPIES) \
/* ---- configurations ---- */ \
EXEMPTION(EARLIER_CONFIGURATION, "earlier-configuration", SAFE, "hosted:raft+locked-syncs", \
    "A node may decide by a configuration that it replaces before its status shows the decision. Consecutive quorums overlap.", \
    MESSAGE_TOO_FEW_VOTES, MESSAGE_VOTES_NOT_DURABLE, MESSAGE_TOO_FEW_PREVOTES, MESSAGE_VOTE_NEVER_CAST, MESSAGE_TRANSFER_TO_NON_VOTER) \
EXEMPTION(READDED_PEER, "re-added-peer", SAFE, "hosted:raft", \
    "A peer that is removed and added again is new to its leader, so its match index may begin at 0 again.", \
    MESSAGE_MATCH_DECREASED) \
EXEMPTION(LEARNER_CHANGE, "learner-change", SAFE, "hosted:raft+overlapping-learners", \
    "A change of the learners alters no quorum, so it may overlap with any other change.", \
    MESSAGE_CONCURRENT_CHANGE) \
EXEMPTION(SAFE_EARLY_CHANGE, "safe-early-change", SAFE, "hosted:raft+applied-members", \
    "A joint change, one that counts only when applied, and that of a sole voter cannot meet a rival change, so they need no earlier commit. A joint change may also follow the uncommitted end of another.", \
    MESSAGE_EARLY_CHANGE, MESSAGE_CONCURRENT_CHANGE) \
EXEMPTION(FIRST_CONFIGURATION, "first-configuration", SAFE, "hosted:raft+knows-first-members", \
    "Until its log has a configuration, a node may know the first one or none. Once it has known it, it must keep it.", \
    MESSAGE_MEMBERS_NOT_OF_LOG, MESSAGE_MEMBERS_NOT_APPLIED) \
EXEMPTION(APPLIED_CONFIGURATION, "applied-configuration", SAFE, "hosted:raft+applied-members", \
    "A node that acts on applied configurations must also be electable in the last one that it knows to be committed.", \
    MESSAGE_ELECTABLE) \
/* ---- commands and reads ---- */ \
EXEMPTION(DROPPED_COMMAND, "dropped-command", SAFE, "hosted:raft+drops-retries", \
    "A node with sessions may drop a repeated or expired command before its state machine sees it, unless it acknowledges that command.", \
    MESSAGE_COMMAND_NOT_APPLIED) \
EXEMPTION(BRIEF_ROLLBACK, "brief-rollback", POSTPONED, "hosted:raft+restores-again", \
    "A node may restore an older snapshot if it applies the later commands again within an election timeout. Its reads are checked meanwhile.", \
    MESSAGE_SNAPSHOT_ROLLBACK) \
EXEMPTION(FORWARDED_TWICE, "forwarded-twice", OFF, "hosted:raft+forwards", \
    "The network may duplicate a forwarded proposal, unless the node declares HOST_ORDERED_LINKS or HOST_AT_MOST_ONCE. A command that a leader got, and executes in that term, was never forwarded.", \
    MESSAGE_EXECUTED_TWICE) \
EXEMPTION(LATE_REPLY, "late-reply", OFF, "hosted:raft+late-sends", \
    "An acknowledgement or a pre-vote that leaves in a later event than its cause has an unknown age. A broken promise then shows as a read under a stale lease.", \
    MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
EXEMPTION(RELEASED_LEASE, "released-lease", POSTPONED, "hosted:raft", \
    "A leader that has stepped down or begun a transfer relies on no promise. Its reads under the lease are checked instead.", \
    MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
/* ---- timers ---- */ \
EXEMPTION(TIMEOUT_IN_TICKS, "timeout-in-ticks", SAFE, "hosted:raft+ticks", \
    "A node may count its timeout in ticks of a heartbeat interval, of which the first can come at once.", \
    MESSAGE_TIMER_NOT_RESET) \
EXEMPTION(REQUEST_OF_WINNER, "request-of-winner", SAFE, "hosted:raft+late-vote-requests", \
    "A request for votes may leave when its sender has already won, as that of a sole voter to its learners does. It is no heartbeat, and its reply grants no lease.", \
    MESSAGE_TIMER_NOT_RESET, MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
EXEMPTION(AMBIGUOUS_REPLY, "ambiguous-reply", OFF, "hosted:raft+adopts-commit", \
    "A follower's packet may be no reply if it leaves with another, before a sync ends, or as the follower enters the term. Its later packets count.", \
    MESSAGE_NEEDLESS_STEP_DOWN, MESSAGE_VOTE_WITHIN_LEASE, MESSAGE_PREVOTE_WITHIN_LEASE) \
EXEMPTION(DELAYED_TASK, "delayed-task", OFF, "hosted:raft+tasks-with-timer-resets", \
    "A task that is stalled or waits for a sync may act on a timeout that later contact has outdated. Nodes at rest are checked.", \
    MESSAGE_TIMER_NOT_RESET, MESSAGE_NEEDLESS_STEP_DOWN) \
EXEMPTION(HUNG_DISK, "hung-disk", SAFE, "hosted:raft", \
    "A leader may step down despite a quorum while, for all it knows, its disk hangs.", \
    MESSAGE_NEEDLESS_STEP_DOWN) \
EXEMPTION(RESTARTED_WAIT, "restarted-wait", SAFE, "hosted:raft", \
    "A leader may give a new voter a full timeout to reply, and may time a leadership transfer with the timer of check-quorum (D 3.10).", \
    MESSAGE_LEADS_WITHOUT_QUORUM) \
EXEMPTION(FULL_LOG, "full-log", SAFE, "raft", \
    "A bounded log that is nearly full may wait for a snapshot before it accepts entries. The cluster must still converge.", \
    MESSAGE_SLOW_CATCH_UP, MESSAGE_REPLICATION_IDLE)
/* clang-format on */

#endif
