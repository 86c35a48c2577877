/* variant_table.h - the variants of the messages that several bugs can cause.
 *
 * A variant is what the checks have observed about the cause of a violation. It follows the signature,
 * as in linearizable-reads/stale-read@only-voter, so that a known finding does not hide another bug with
 * the same message. It must be the same for most runs of one bug, and for their shrunk scenarios. It
 * therefore depends on no number, no node id and no label of a packet.
 *
 * VARIANT(FAMILY, ID, name, meaning)
 *   name      Users store it, so it is never renamed. The first variant that applies is reported.
 *   meaning   What was observed. It is also printed alone, so it refers to no other row. The possible
 *             causes of each variant are in sim/app/output/explain/suspect_table.c.
 *
 * USES(MESSAGE, FAMILY)
 *   The message has the variants of that family. A violation may have none, for example at a low level. */
#ifndef VARIANT_TABLE_H
#define VARIANT_TABLE_H

/* clang-format off */
#define VARIANT_TABLE(VARIANT, USES) \
USES(NO_LEADER, STALL) USES(STARVED, STALL) USES(NOT_CONVERGED, STALL) USES(STORM, STALL) \
USES(NOT_APPLIED, STALL) USES(MATCH_UNKNOWN, STALL) \
VARIANT(STALL, ADVANCING, "still-advancing", "the cluster made progress until shortly before the limit") \
VARIANT(STALL, DEPOSED, "leaders-deposed", "leaders keep being elected and deposed") \
VARIANT(STALL, NO_CANDIDATE, "no-candidate", "no node asks for votes") \
VARIANT(STALL, REMOVED_SILENT, "removed-node-silent", \
    "a voter with a newer log than any candidate asks for no votes, and its own configuration removes it") \
VARIANT(STALL, NEWEST_SILENT, "newest-log-silent", \
    "a voter with a newer log than any candidate asks for no votes, although it could") \
VARIANT(STALL, NO_QUORUM, "quorum-unreachable", "the live nodes are no quorum for the best candidate") \
VARIANT(STALL, UNKNOWN_CANDIDATE, "unknown-candidate", \
    "the best candidate is no voter in the configuration of one of its voters") \
VARIANT(STALL, LATER_TERM, "later-term", "a node stays in a later term than the leader or the best candidate") \
VARIANT(STALL, KEEPS_LEADER, "voter-keeps-leader", "a voter still names a leader") \
VARIANT(STALL, SPLIT_VOTES, "split-votes", "several candidates keep raising the term") \
VARIANT(STALL, NO_VOTES, "votes-missing", "the best candidate does not get the votes that it could get") \
VARIANT(STALL, DOWN, "node-down", "the lagging node is down") \
VARIANT(STALL, NO_PACKETS, "no-packets", "the leader sends nothing to the lagging node") \
VARIANT(STALL, NO_REPLIES, "no-replies", "the lagging node sends nothing to the leader") \
VARIANT(STALL, SNAPSHOTS, "snapshots-repeat", "the lagging node keeps installing snapshots") \
VARIANT(STALL, SNAPSHOTS_OVER_LOG, "snapshots-repeat-over-log", \
    "the lagging node keeps installing a snapshot, and has or had entries at that index or later") \
VARIANT(STALL, CONFLICT, "conflicting-log", "the lagging node keeps an entry that the leader does not have") \
VARIANT(STALL, MISSING, "missing-entries", "the lagging node has only a prefix of the leader's log") \
VARIANT(STALL, COMMIT, "follower-commit-lags", "the lagging node has all entries, but does not commit them") \
VARIANT(STALL, LEADER_COMMIT, "leader-commit-lags", "the leader does not commit its entries") \
VARIANT(STALL, APPLY, "apply-lags", "the lagging node does not apply what is committed") \
VARIANT(STALL, REFUSED, "requests-refused", "clients wait, and the leader refuses their requests") \
VARIANT(STALL, UNANSWERED, "requests-unanswered", "clients wait, and the leader refuses none of their requests") \
VARIANT(STALL, IDLE, "nothing-lags", "all nodes are up to date, but a transfer or a membership change does not end") \
VARIANT(STALL, PUT, "no-put", "no put of a key-value store succeeds") \
VARIANT(STALL, GET, "no-get", "no node of a store serves a get, or one neither serves nor refuses it") \
VARIANT(STALL, COPY, "copy-differs", "the local gets of a node fail, or never agree with a linearizable get") \
VARIANT(STALL, WATCH, "watch-lags", "a watch neither reports the last put nor ends") \
VARIANT(STALL, WRITE, "write-fails", "a put of a new key succeeds, but a put of an old key, a delete or a compare-and-set never does") \
VARIANT(STALL, NEW_WATCH, "no-watch", "every new watch is refused, or ends before it reports a put") \
VARIANT(STALL, ANSWER, "put-unanswered", "puts succeed, but one node neither serves nor refuses them") \
VARIANT(STALL, REPLACEMENT, "replacement-fails", "puts succeed, but no leave or no join of a member does") \
\
USES(TWO_LEADERS, LEADERS) \
VARIANT(LEADERS, DOUBLE_VOTE, "double-vote", "a node has voted for both leaders") \
VARIANT(LEADERS, NO_QUORUM, "no-quorum", "no quorum has voted for the second leader") \
VARIANT(LEADERS, OTHER, "separate-votes", "no node is known to have voted for both leaders, and each may have had a quorum") \
\
USES(TOO_FEW_VOTES, VOTES) \
VARIANT(VOTES, NO_MEMBERS, "no-configuration", "the leader has no configuration") \
VARIANT(VOTES, FORGOTTEN, "vote-forgotten", "a voter has lost its vote in a crash") \
VARIANT(VOTES, NON_VOTERS, "non-voters", "there are enough votes with those of non-voters, such as a removed candidate") \
VARIANT(VOTES, TOO_FEW, "votes-missing", "too few nodes have voted for the leader in its term, even if non-voters count") \
\
USES(VOTES_NOT_DURABLE, VICTORY) \
VARIANT(VICTORY, EARLY, "votes-missing", "too few votes can have reached the leader, whether or not they are durable") \
VARIANT(VICTORY, HAS_ENTRY, "winner-has-entry", \
    "only the winner's own vote is not stored, and the winner has a durable entry of its term") \
\
USES(VOTE_FORGOTTEN, CLEARED) \
VARIANT(CLEARED, HAS_ENTRY, "winner-has-entry", "the node has won the term, and has a durable entry of it") \
\
USES(LOGS_DIFFER, LOGS) \
VARIANT(LOGS, SNAPSHOT, "kept-after-snapshot", "the node has kept entries that conflict with its new snapshot") \
VARIANT(LOGS, SUCCESSOR, "kept-after-conflict", "the node has replaced an entry, and kept later ones") \
VARIANT(LOGS, RIVALS, "two-entries-of-term", "one term has two different entries at an index") \
VARIANT(LOGS, OTHER, "different-prefix", "the same entry follows entries of different terms") \
\
USES(COMMIT_WRONG_ENTRY, WRONG) \
VARIANT(WRONG, BEYOND_LOG, "beyond-log", "the node has no entry at the committed index") \
VARIANT(WRONG, RIVALS, "two-entries-of-term", "the node has another entry of the same term as the committed one") \
VARIANT(WRONG, REWRITTEN, "rewritten", "the node has replaced an entry that it had committed") \
VARIANT(WRONG, LEADER, "by-leader", "the leader has committed another entry than an earlier leader") \
VARIANT(WRONG, STALE, "stale-entry", "a follower has committed an entry that remains from another leader") \
\
USES(TOO_FEW_COPIES, COPIES) USES(ELECTABLE, COPIES) \
VARIANT(COPIES, CRASHED, "lost-in-crash", "the missing copies were lost in a crash or at the restart") \
VARIANT(COPIES, DELETED, "deleted", "a node has deleted its copy") \
VARIANT(COPIES, UNSYNCED, "not-synced", "a node has a copy that is not durable yet") \
VARIANT(COPIES, ABSENT, "never-stored", "too few nodes are known to have had the entry") \
\
USES(MATCH_NOT_DURABLE, MATCH) \
VARIANT(MATCH, AT_COMMIT, "starts-at-commit", "a new leader has set its match indexes to its commit index") \
VARIANT(MATCH, CRASHED, "lost-in-crash", "the peer has lost its copy in a crash or at the restart") \
VARIANT(MATCH, DELETED, "deleted", "the peer has deleted its copy") \
VARIANT(MATCH, UNSYNCED, "not-synced", "the peer has a copy that is not durable yet") \
VARIANT(MATCH, ABSENT, "never-stored", "the peer is not known to have had the entry") \
\
USES(VOTE_OVERWRITTEN, REVOTE) USES(SECOND_VOTE_SENT, REVOTE) USES(VOTE_CHANGED, REVOTE) USES(WIRE_TWO_VOTES, REVOTE) \
VARIANT(REVOTE, RESTART, "after-restart", "the node has restarted since its first vote") \
VARIANT(REVOTE, OTHER, "without-restart", "the node has not restarted since its first vote") \
\
USES(VOTE_NOT_DURABLE, GAP) USES(TERM_NOT_DURABLE, GAP) USES(ENTRY_NOT_DURABLE, GAP) \
USES(LEADER_TERM_NOT_DURABLE, GAP) \
VARIANT(GAP, UNSYNCED, "not-synced", "the node has written the data, but not synced it") \
VARIANT(GAP, MISSING, "not-stored", "the node would lack the data even if all its writes survived") \
\
USES(ENTRY_NOT_OF_LEADER, FOREIGN) \
VARIANT(FOREIGN, LATER, "later-term", "the acknowledged entry is of a later term than the leader's") \
VARIANT(FOREIGN, STALE, "stale-entry", "the acknowledged entry remains from an earlier leader") \
\
USES(COMMIT_DECREASED, UNDO) USES(COMMITTED_DROPPED, UNDO) USES(MEMBERS_NOT_OF_LOG, UNDO) \
USES(MEMBERS_NOT_APPLIED, UNDO) \
VARIANT(UNDO, RESTART, "at-restart", "the node has just restarted") \
VARIANT(UNDO, SNAPSHOT, "at-snapshot", "the node has just installed or taken a snapshot") \
VARIANT(UNDO, TRUNCATION, "at-truncation", "the node has just deleted entries") \
VARIANT(UNDO, OTHER, "at-other-event", "no restart, snapshot or truncation of the node is involved") \
\
USES(LEADER_NOT_VOTER, OUTSIDER) \
VARIANT(OUTSIDER, LEARNER, "demoted", "the leader is a learner") \
VARIANT(OUTSIDER, REMOVED, "removed", "the leader is no member") \
\
USES(STALE_READ, STALE) \
VARIANT(STALE, ONLY_VOTER, "only-voter", "the configuration of the node has a single voter") \
VARIANT(STALE, LEASE, "under-lease", "the read was served under a lease") \
VARIANT(STALE, DEPOSED, "earlier-term", "the missing entry was committed or shown in a later term than the node's") \
VARIANT(STALE, FOLLOWER, "at-follower", "the node is not the leader") \
VARIANT(STALE, NEW_LEADER, "new-leader", "the leader has applied no entry of its own term") \
VARIANT(STALE, OTHER, "current-leader", "the leader has applied an entry of its own term") \
\
USES(TOO_FEW_PREVOTES, PREVOTES) \
VARIANT(PREVOTES, NO_MEMBERS, "no-configuration", "the candidate has no configuration") \
VARIANT(PREVOTES, WRONG_GRANT, "wrong-grant", "a voter has granted a pre-vote that it had to refuse") \
VARIANT(PREVOTES, TIMER, "on-timer", "a timer has started the election without a round of pre-votes") \
VARIANT(PREVOTES, LATE_GRANT, "late-pre-vote", "a pre-vote for an earlier term has arrived") \
VARIANT(PREVOTES, LATE_TRANSFER, "late-timeout-now", "a packet of an earlier leader has started the election") \
VARIANT(PREVOTES, OTHER_PACKET, "on-other-packet", "a packet that is no pre-vote has started the election") \
VARIANT(PREVOTES, TOO_FEW, "pre-votes-missing", "the candidate has asked for pre-votes, but too few have reached it") \
\
USES(RESTART_DISRUPTED, RESTARTED) \
VARIANT(RESTARTED, LATER, "later-term", "the node has entered a later term than the leader's") \
VARIANT(RESTARTED, OLD, "old-term", "the node is a candidate of a term whose election is over") \
\
USES(TRANSFER_REFUSED, REFUSAL) \
VARIANT(REFUSAL, UNBLOCKED, "not-blocked", "no task of the leader is known to be blocked") \
\
USES(TRANSFER_DISRUPTED, DISRUPTION) \
VARIANT(DISRUPTION, LOST, "after-target-election", "the target has started its election, without lasting success") \
VARIANT(DISRUPTION, SUCCESSOR, "other-successor", \
    "a packet that the leader has sent since the request has started the election of another node than the target") \
VARIANT(DISRUPTION, EARLY, "before-target-election", "the target has not started an election") \
\
USES(LEADER_UNCONFIRMED, READ) USES(FOLLOWER_UNCONFIRMED, READ) \
VARIANT(READ, NO_LEADER, "leader-not-asked", "the follower has had no reply from its leader since the read began") \
VARIANT(READ, REJECTIONS, "rejections", "a quorum has replied to newer packets, but partly from a later term") \
VARIANT(READ, OLD_REPLIES, "old-replies", "a quorum has replied since the read began, but partly to earlier packets") \
VARIANT(READ, NON_VOTERS, "non-voters", "enough nodes have replied since the read began, but only if non-voters count") \
VARIANT(READ, TOO_FEW, "replies-missing", "too few nodes have replied since the read began, even if non-voters count") \
\
USES(COMMAND_UNANSWERED, UNANSWERED) USES(READ_UNANSWERED, UNANSWERED) \
USES(TRANSFER_UNANSWERED, UNANSWERED) USES(CHANGE_UNANSWERED, UNANSWERED) \
VARIANT(UNANSWERED, NO_LEADER, "not-at-leader", "the node was no leader when it got the request") \
VARIANT(UNANSWERED, LEADER, "same-leader", "the node got the request as the leader, and still leads that term") \
VARIANT(UNANSWERED, DEPOSED, "former-leader", "the node got the request as the leader, and has stepped down since") \
\
USES(WIRE_OLD_TERM, BACK) \
VARIANT(BACK, RESTART, "after-restart", "the node has restarted since its message of the later term") \
VARIANT(BACK, OTHER, "without-restart", "the node has not restarted since its message of the later term") \
\
USES(WIRE_UNSYNCED_ENTRY, UNSYNCED) \
VARIANT(UNSYNCED, RESTART, "after-restart", "the node has restarted since the entry arrived, with writes that are not durable") \
VARIANT(UNSYNCED, OTHER, "without-restart", "the node has not restarted since the entry arrived") \
\
USES(WIRE_OLD_TERM_COMMIT, ANNOUNCED) USES(WIRE_EARLY_COMMIT, ANNOUNCED) \
VARIANT(ANNOUNCED, UNSEEN, "majority-unseen", \
    "a majority has stored the entry or a later one in that entry's own term, but no decoded message has shown this to the leader") \
VARIANT(ANNOUNCED, HALF, "half-of-voters", "half of the voters are known to have stored the entry or a later one in that entry's own term") \
VARIANT(ANNOUNCED, OTHER, "not-committed", "fewer than half of the voters have stored the entry or a later one in that entry's own term") \
\
USES(KV_NOT_LINEARIZABLE, ANOMALY) \
VARIANT(ANOMALY, REPEATED, "repeated-write", "a second execution of a write would explain the results, and a stale read would not") \
VARIANT(ANOMALY, COMPARE, "wrong-compare", "a compare-and-set has succeeded although the key cannot have had the expected value") \
VARIANT(ANOMALY, LOST, "lost-write", "a node that is up to date still lacks a write in the final reads") \
VARIANT(ANOMALY, STALE, "stale-read", "a read has missed a write that the store still had afterwards") \
VARIANT(ANOMALY, UNDECIDED, "stale-or-lost", \
    "a read has missed a write, and the final reads have failed or have found only a later write")
/* clang-format on */

#endif
