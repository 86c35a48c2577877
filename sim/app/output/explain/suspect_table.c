/* suspect_table.c - the possible causes that `explain` prints for a message or a variant.
 *
 * No fact of a run selects among them, so a finding never prints them. A row must fit every message
 * that has the variant. */
#include "app/output/explanation.h"

/* clang-format off */

static const char miscounted_votes[] =
    "The candidate keeps the votes of an earlier election, counts a late, duplicated or refusing "
    "reply, or takes half of the voters for a majority.";

static const char needless_truncation[] =
    "A follower truncates its log on a late or duplicated append, or for a snapshot, although its "
    "entries do not conflict.";

/* A variant without a row has the cause of its message. */
static const char *const variant_causes[VARIANT_COUNT] = {
    [VARIANT_STALL_ADVANCING] =
        "The cluster recovers, but too slowly, for example because each round trip moves the next "
        "index by only one entry.",
    [VARIANT_STALL_DEPOSED] =
        "Heartbeats do not reset the election timer or are too rare, or a node that cannot win "
        "keeps raising the term.",
    [VARIANT_STALL_NO_CANDIDATE] =
        "An election timer is not set again, for example when a leader steps down, or pre-votes "
        "fail that the status does not show.",
    [VARIANT_STALL_REMOVED_SILENT] =
        "A node stops starting elections as soon as its log removes it, although that change is not "
        "committed yet.",
    [VARIANT_STALL_NEWEST_SILENT] =
        "The node with the newest log has no election timer, each vote request that it refuses "
        "resets that timer, or its task for elections is stuck.",
    [VARIANT_STALL_NO_QUORUM] =
        "The candidate uses a configuration that is outdated, or that was truncated from its log.",
    [VARIANT_STALL_UNKNOWN_CANDIDATE] =
        "A voter ignores a candidate that is not in its own configuration, although that "
        "configuration may be outdated.",
    [VARIANT_STALL_LATER_TERM] =
        "A node does not reply to a message of an earlier term, or the sender does not adopt the "
        "term of that reply, or a candidate never starts another election.",
    [VARIANT_STALL_KEEPS_LEADER] =
        "A voter never forgets a leader that has gone, and so refuses every candidate.",
    [VARIANT_STALL_SPLIT_VOTES] =
        "Election timeouts are not drawn anew for each election, or voters refuse candidates that "
        "they should accept.",
    [VARIANT_STALL_NO_VOTES] =
        "A voter compares the logs wrongly or keeps its vote in a new term, or the candidate "
        "miscounts or never tries again.",
    [VARIANT_STALL_DOWN] =
        "The node exits or cannot start, because of what it finds in its files.",
    [VARIANT_STALL_NO_PACKETS] =
        "The leader waits for a reply that was lost, and never sends its request again.",
    [VARIANT_STALL_NO_REPLIES] =
        "The follower drops the leader's requests without a reply, or is blocked.",
    [VARIANT_STALL_SNAPSHOTS] =
        "The leader does not advance its next index after a snapshot, or compacts the entries that "
        "follow it too early.",
    [VARIANT_STALL_SNAPSHOTS_OVER_LOG] =
        "The follower keeps entries that conflict with the snapshot, or has the wrong term for it, "
        "and so rejects the next append.",
    [VARIANT_STALL_CONFLICT] =
        "The follower does not truncate its log at a conflict, or the leader does not lower its "
        "next index after a rejection, because of a wrong hint or an old match index.",
    [VARIANT_STALL_MISSING] =
        "The leader does not lower its next index after a rejection, does not resend lost entries, "
        "or sends no snapshot for compacted ones.",
    [VARIANT_STALL_COMMIT] =
        "The follower takes the commit index only from appends with new entries, or heartbeats do "
        "not carry it.",
    [VARIANT_STALL_LEADER_COMMIT] =
        "The leader appends no entry of its own term, or does not count the copies again when its "
        "own or a follower's changes.",
    [VARIANT_STALL_APPLY] =
        "The code that applies entries misses a wake-up, or its applied index is wrong after a "
        "snapshot or a restart.",
    [VARIANT_STALL_REFUSED] =
        "A flag or a counter that makes the leader refuse requests, such as that of a transfer, is "
        "never reset.",
    [VARIANT_STALL_UNANSWERED] =
        "The leader loses a pending request, or never replies when it applies the command.",
    [VARIANT_STALL_PUT] = 
        "No leader is elected, the leader waits for a peer without a deadline, or a crash has lost acknowledged entries.",
    [VARIANT_STALL_GET] = "A node never learns of the new leader, or never applies its log up to the read index.",
    [VARIANT_STALL_COPY] = "The node no longer gets entries, or it has skipped or repeated one after a restart or a snapshot.",
    [VARIANT_STALL_WATCH] = "A watch that has fallen behind is not served again after a snapshot or a compaction.",
    [VARIANT_STALL_WRITE] = "A lock or a flag that a fault has left behind is never cleared, or a restart does not restore what this operation needs.",
    [VARIANT_STALL_NEW_WATCH] = "A restart or a snapshot closes the service for watches, and nothing opens it again.",
    [VARIANT_STALL_ANSWER] = "The node forwards writes to an earlier leader, or over a connection that is dead.",
    [VARIANT_STALL_REPLACEMENT] = "An interrupted change blocks all later ones, or the client fails a leave or a join that has already taken effect.",
    [VARIANT_STALL_IDLE] =
        "A leadership transfer has no timeout, or the leader never leaves a joint configuration.",

    [VARIANT_LEADERS_DOUBLE_VOTE] =
        "A node clears its vote although its term stays the same, or does not save and restore it.",
    [VARIANT_LEADERS_NO_QUORUM] =
        "The candidate counts a vote twice or one of an earlier term, or takes half of the voters "
        "for a majority.",
    [VARIANT_LEADERS_OTHER] =
        "The two quorums do not overlap, because the majority is wrong for an even number of voters "
        "or the configurations differ.",

    [VARIANT_VOTES_NO_MEMBERS] =
        "A node that has not been added to the cluster starts an election.",
    [VARIANT_VOTES_FORGOTTEN] =
        "A voter replies before its vote is durable, or does not restore the vote when it starts.",
    [VARIANT_VOTES_NON_VOTERS] =
        "The candidate counts the votes of learners or removed nodes, or its own although it is no "
        "voter.",
    [VARIANT_VOTES_TOO_FEW] = miscounted_votes,
    [VARIANT_VICTORY_EARLY] = miscounted_votes,
    [VARIANT_VICTORY_HAS_ENTRY] =
        "The winner clears its vote when it stores its first entry, or has never stored that vote.",
    [VARIANT_CLEARED_HAS_ENTRY] =
        "The winner clears its vote when it stores its first entry, or when it steps down.",

    [VARIANT_LOGS_SNAPSHOT] =
        "The node keeps the entries after an installed snapshot without comparing the term of the "
        "snapshot's last entry.",
    [VARIANT_LOGS_SUCCESSOR] =
        "The node overwrites a conflicting entry in place, instead of deleting it and all that "
        "follow it.",
    [VARIANT_LOGS_RIVALS] =
        "A node has led one term twice, or a leader has lost an entry that it had already sent.",
    [VARIANT_LOGS_OTHER] =
        "A follower appends without comparing the term of the previous entry, or appends at the "
        "wrong index.",

    [VARIANT_WRONG_BEYOND_LOG] =
        "A follower deletes committed entries, or adopts the leader's commit index without limiting "
        "it to the last entry that this append has verified.",
    [VARIANT_WRONG_RIVALS] =
        "A node has led one term twice, or a leader has lost an entry that it had already sent.",
    [VARIANT_WRONG_REWRITTEN] =
        "The node accepts an append or a snapshot of a deposed leader, or writes entries at the "
        "wrong index.",
    [VARIANT_WRONG_LEADER] =
        "A node was elected without a committed entry, because a voter compares the logs wrongly or "
        "has lost that entry.",
    [VARIANT_WRONG_STALE] =
        "A follower commits up to the leader's commit index or the end of its own log, although the "
        "append has verified only a prefix of that log.",

    [VARIANT_COPIES_CRASHED] =
        "A node acknowledges or counts an entry before it is durable, deletes it just before the "
        "crash, or does not restore it when it starts.",
    [VARIANT_COPIES_DELETED] = needless_truncation,
    [VARIANT_COPIES_UNSYNCED] =
        "An entry is acknowledged or counted before its file and directory are synced, a restart "
        "does not sync what it reads, or the majority is wrong.",
    [VARIANT_COPIES_ABSENT] =
        "A match index comes from a stale reply, an earlier term or the leader's own log, a "
        "follower acknowledges more than it has verified, or the majority is wrong.",

    [VARIANT_MATCH_AT_COMMIT] =
        "A new leader starts its match indexes at its commit index, and not at 0.",
    [VARIANT_MATCH_CRASHED] =
        "A follower acknowledges an entry before it is durable, deletes it just before the crash, "
        "or does not restore it when it starts.",
    [VARIANT_MATCH_DELETED] = needless_truncation,
    [VARIANT_MATCH_UNSYNCED] =
        "An entry is acknowledged before its file and directory are synced, or a restart does not "
        "sync what it reads.",
    [VARIANT_MATCH_ABSENT] =
        "A match index comes from a stale reply, an earlier term or the leader's own log, or a "
        "follower acknowledges more than it has verified.",

    [VARIANT_REVOTE_RESTART] =
        "The vote is not saved before the reply, or is not restored when the node starts.",
    [VARIANT_REVOTE_OTHER] =
        "The node grants a vote without testing its earlier one, or clears that vote although its "
        "term stays the same.",

    [VARIANT_GAP_UNSYNCED] =
        "The node sends before its sync is complete, does not sync the directory of a new or "
        "renamed file, or does not sync what a restart reads.",
    [VARIANT_GAP_MISSING] =
        "This change of the state is not written before the node sends, or is not read back when "
        "the node starts.",

    [VARIANT_FOREIGN_LATER] =
        "A follower accepts an append of an earlier term than its own.",
    [VARIANT_FOREIGN_STALE] =
        "A follower acknowledges its whole log, and not only the part that this append has "
        "verified.",

    [VARIANT_OUTSIDER_LEARNER] =
        "A leader steps down only when it is removed, and not when it becomes a learner.",
    [VARIANT_OUTSIDER_REMOVED] =
        "A leader does not step down when the configuration that removes it is committed.",

    [VARIANT_STALE_ONLY_VOTER] =
        "A sole voter serves reads at once, although it has not applied its log or its "
        "configuration is outdated.",
    [VARIANT_STALE_LEASE] =
        "The lease outlasts an election or a leadership transfer, or is used before the leader has "
        "committed an entry of its term.",
    [VARIANT_STALE_DEPOSED] =
        "A deposed leader serves a read without a quorum's confirmation, or a pending read survives "
        "a change of term.",
    [VARIANT_STALE_FOLLOWER] =
        "A follower serves a read before it has applied the leader's read index.",
    [VARIANT_STALE_NEW_LEADER] =
        "A new leader serves a read before it has committed an entry of its own term.",
    [VARIANT_STALE_OTHER] =
        "The leader serves a read before it has applied the read index.",

    [VARIANT_PREVOTES_NO_MEMBERS] =
        "A node that has not been added to the cluster starts an election.",
    [VARIANT_PREVOTES_WRONG_GRANT] =
        "A voter grants a pre-vote without comparing the logs or the terms, or although it hears "
        "from a leader.",
    [VARIANT_PREVOTES_TIMER] =
        "A candidate whose election times out starts the next one without asking for pre-votes.",
    [VARIANT_PREVOTES_LATE_GRANT] =
        "A pre-candidate counts a pre-vote without comparing its term with that of the present "
        "round.",
    [VARIANT_PREVOTES_LATE_TRANSFER] =
        "A node obeys a TimeoutNow without comparing its term with its own.",
    [VARIANT_PREVOTES_OTHER_PACKET] =
        "A pre-candidate counts a refusal or another kind of reply as a pre-vote.",
    [VARIANT_PREVOTES_TOO_FEW] =
        "A pre-candidate counts a pre-vote twice or that of a non-voter, or keeps those of an "
        "earlier round.",

    [VARIANT_RESTARTED_LATER] =
        "The leader has backed off, or waits for an old reply, and so sends the restarted node no "
        "heartbeat in time.",
    [VARIANT_RESTARTED_OLD] =
        "The node starts an election directly after its start, without waiting for an election "
        "timeout.",

    [VARIANT_REFUSAL_UNBLOCKED] =
        "The flag of an earlier leadership transfer is never reset.",

    [VARIANT_DISRUPTION_LOST] =
        "Voters refuse the target because they have a leader, or the leader keeps accepting "
        "commands, so that the target falls behind.",
    [VARIANT_DISRUPTION_SUCCESSOR] =
        "The library chooses the successor itself, or the adapter passes the wrong target.",
    [VARIANT_DISRUPTION_EARLY] =
        "The leader stops its heartbeats during a transfer, or never sends TimeoutNow to a target "
        "that has caught up.",

    [VARIANT_READ_NO_LEADER] =
        "A follower serves a read from its own state, or with the read index of an earlier read.",
    [VARIANT_READ_REJECTIONS] =
        "The leader counts a rejection from a later term as a confirmation.",
    [VARIANT_READ_OLD_REPLIES] =
        "A read joins a round of heartbeats that began before it, or replies to an earlier round "
        "are counted.",
    [VARIANT_READ_NON_VOTERS] =
        "The leader counts the replies of learners or removed nodes.",
    [VARIANT_READ_TOO_FEW] =
        "The leader serves a read without waiting for a quorum, or ignores one half of a joint "
        "configuration.",

    [VARIANT_UNANSWERED_NO_LEADER] =
        "A node drops a request that it cannot handle, or a forwarded request has no timeout.",
    [VARIANT_UNANSWERED_LEADER] =
        "A second request replaces the first one, or the leader drops a request without a reply.",
    [VARIANT_UNANSWERED_DEPOSED] =
        "A leader that steps down does not fail its pending requests.",

    [VARIANT_ANOMALY_REPEATED] =
        "A client library or a follower sends a write again, or a restart applies it again.",
    [VARIANT_ANOMALY_COMPARE] =
        "A compare-and-set is decided before it is applied, or the store has lost a write.",
    [VARIANT_ANOMALY_LOST] =
        "A write is acknowledged before a quorum has synced it, or an election, a restart or a "
        "snapshot loses it.",
    [VARIANT_ANOMALY_STALE] =
        "A get is served by a deposed leader or a follower, or before the node has applied its log.",
    [VARIANT_ANOMALY_UNDECIDED] =
        "The cause is that of a stale read or of a lost write; other seeds may show which.",
};

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): each sentence has its designator. */
static const char *const message_causes[MESSAGE_COUNT] = {
    [MESSAGE_TWO_LEADERS] =
        "A node votes twice in a term, or a candidate miscounts its votes.",
    [MESSAGE_LOG_TRUNCATED] =
        "A leader handles an append or a snapshot without stepping down first, or accepts one of an "
        "earlier term.",
    [MESSAGE_ENTRY_OVERWRITTEN] =
        "A leader handles an append without stepping down first, or accepts one of an earlier term.",
    [MESSAGE_LEADER_LACKS_ENTRY] =
        "A voter compares the logs wrongly, or has lost an entry that it had acknowledged.",
    [MESSAGE_LATE_COMMIT] =
        "A follower acknowledges entries of a deposed leader, or a leader counts a reply of another "
        "term.",
    [MESSAGE_VOTE_FOR_STALE_LOG] =
        "The voter does not compare the logs, compares their lengths before their last terms, or "
        "has the wrong last term after a snapshot.",
    [MESSAGE_APPLY_ORDER] =
        "Two tasks apply entries and snapshots in no fixed order, or the applied index does not "
        "follow a snapshot.",
    [MESSAGE_APPLY_UNCOMMITTED] =
        "A follower commits beyond the last entry that an append has verified, or a node takes its "
        "whole log for committed.",
    [MESSAGE_APPLY_BEFORE_COMMIT] =
        "A node applies entries up to the end of its log, and not only up to its commit index.",
    [MESSAGE_COMMIT_AHEAD] =
        "A node takes its commit index from the end of its own log, on an append or at a restart, "
        "and not from a leader.",
    [MESSAGE_SNAPSHOT_ROLLBACK] =
        "The node installs a late snapshot without comparing its index with the applied index.",
    [MESSAGE_SNAPSHOT_INCOMPLETE] =
        "A snapshot is restored although a chunk or a file of it is missing, short or unsynced.",
    [MESSAGE_SNAPSHOT_UNCOMMITTED] =
        "A snapshot is labelled with another index or term than that of the last applied entry.",
    [MESSAGE_APPLY_DIFFERENT] =
        "An entry is committed too early, or a node loses a vote or an entry; level 2 shows the "
        "first wrong step.",
    [MESSAGE_APPLY_SKIPPED] =
        "A restart does not restore the snapshot, the applied index advances without the command, "
        "or a snapshot and later commands are delivered in the wrong order.",
    [MESSAGE_COMMAND_NOT_APPLIED] =
        "The applied index advances although the command was not delivered to the state machine.",
    [MESSAGE_RESTORE_WRONG] =
        "A snapshot is labelled with another index than that of its state, for example the commit "
        "index instead of the applied index.",
    [MESSAGE_OLD_TERM_ENTRY] =
        "The leader commits by counting copies, without testing that the entry is of its own term "
        "(figure 8).",
    [MESSAGE_WIRE_TWO_LEADERS] =
        "A node votes twice or forgets its vote, a candidate miscounts its votes, or a deposed leader "
        "sends with the term that it has just learnt.",
    [MESSAGE_WIRE_TOO_FEW_VOTES] = miscounted_votes,
    [MESSAGE_WIRE_UNREQUESTED_VOTE] =
        "The node grants a request of another term, and replies with its own.",
    [MESSAGE_WIRE_LEADER_REWRITES] =
        "A leader obeys an append of an earlier term, or leads its term again after it has lost entries.",
    [MESSAGE_WIRE_LATER_ENTRY] =
        "A thread of a deposed leader keeps its old term, and reads the log that the next leader has changed.",
    [MESSAGE_WIRE_ENTRIES_DIFFER] =
        "A follower stores entries without testing the previous one, or keeps entries after a conflict. A "
        "decoder causes this too, if the data that it gives for one entry varies.",
    [MESSAGE_WIRE_INCOMPLETE_LEADER] =
        "An entry is committed too early, or a voter has lost it or compares logs wrongly.",
    [MESSAGE_WIRE_STALE_VOTE] =
        "The voter compares logs wrongly, or has lost entries that it had acknowledged.",
    [MESSAGE_WIRE_STALE_PRE_VOTE] =
        "The voter does not compare logs for a pre-vote as it does for a vote.",
    [MESSAGE_WIRE_OLD_TERM_COMMIT] =
        "The leader commits by counting copies, without testing that the entry is of its own term "
        "(figure 8).",
    [MESSAGE_WIRE_EARLY_COMMIT] =
        "The leader counts a reply of an earlier term, keeps old match indexes, or takes a reply for an "
        "acknowledgement of more entries than its append had.",
    [MESSAGE_WIRE_TWO_VOTES] =
        "The node clears its vote within a term, or does not store it before it replies.",
    [MESSAGE_WIRE_UNSYNCED_VOTE] = "The vote is not synced, or the reply does not wait for that sync.",
    [MESSAGE_WIRE_UNSYNCED_ENTRY] =
        "The reply does not wait for the sync, or the node's record of what is synced is too high after a "
        "truncation or a restart.",
    [MESSAGE_WIRE_UNSENT_ENTRY] =
        "A follower acknowledges the end of its own log instead of the last entry of the append.",
    [MESSAGE_WIRE_OLD_TERM] =
        "The term is not stored before a reply, or a request of an earlier term is not rejected.",
    [MESSAGE_WIRE_SHORTER_LOG] =
        "The node has lost entries in a crash or deleted them without a conflict, or it reports a wrong last "
        "entry after a snapshot.",
    [MESSAGE_WIRE_ENTRY_DENIED] =
        "The node has lost entries in a crash, or deleted them for a late append or a snapshot.",
    [MESSAGE_VOTE_FORGOTTEN] =
        "The node clears its vote when it becomes a follower or a leader, although its term stays "
        "the same.",
    [MESSAGE_VOTE_NEVER_CAST] =
        "The new term is saved before the old vote is cleared, so a crash between the two writes "
        "leaves both.",
    [MESSAGE_VOTES_NOT_DURABLE] =
        "A vote is sent before its file and directory are synced, a restart does not restore it, or "
        "the candidate counts a stale or duplicated reply.",
    [MESSAGE_OLD_LEADER_OBEYED] =
        "One path for appends, such as that of a catch-up, does not compare the request's term "
        "with the node's own.",
    [MESSAGE_TERM_DECREASED] =
        "The node takes its term from a late message without testing that it is higher.",
    [MESSAGE_COMMIT_DECREASED] =
        "The node takes its commit index from a late or short append, or from an old snapshot, "
        "without testing that it is higher.",
    [MESSAGE_MATCH_DECREASED] =
        "The leader takes a match index from a late reply without testing that it is higher.",
    [MESSAGE_DURABLE_TERM_LOST] =
        "The state file is truncated or overwritten in place, so a crash leaves neither version; "
        "write a new file, sync it and rename it.",
    [MESSAGE_NEXT_TOO_LOW] =
        "A late rejection lowers the next index to or below the match index.",
    [MESSAGE_CONCURRENT_CHANGE] =
        "The leader accepts a change while another is uncommitted, for example one that it has "
        "inherited.",
    [MESSAGE_DISJOINT_QUORUMS] =
        "One change adds or removes several voters without a joint configuration.",
    [MESSAGE_EARLY_CHANGE] =
        "A new leader accepts a membership change before it has committed an entry of its own term.",
    [MESSAGE_MEMBERS_NOT_OF_LOG] =
        "The configuration is not computed again from the snapshot and the log after a truncation, "
        "a snapshot or a restart.",
    [MESSAGE_MEMBERS_NOT_APPLIED] =
        "The configuration is not taken from a snapshot, or is changed before its entry is applied.",
    [MESSAGE_EARLY_ELECTION] =
        "The node starts an election without testing whether a committed change is still unapplied.",
    [MESSAGE_ACK_UNCOMMITTED] =
        "A command is acknowledged when it is appended, or when its index is applied although "
        "another leader has put a different entry there.",
    [MESSAGE_ACK_UNEXECUTED] =
        "A command is acknowledged when it is appended, or when its index is applied although "
        "another leader has put a different entry there.",
    [MESSAGE_REFUSED_EXECUTED] =
        "A leader that steps down or times out refuses its pending commands, although the next "
        "leader may still commit them.",
    [MESSAGE_COMMAND_REORDERED] =
        "The node queues or forwards proposals, and appends them in another order.",
    [MESSAGE_EXECUTED_TWICE] =
        "A command is proposed again without a test for duplicates, or snapshots lack the table of "
        "sessions.",
    [MESSAGE_FALSE_DUPLICATE] =
        "A command is marked as executed when it is appended, or a later command has overtaken it.",
    [MESSAGE_TIMER_NOT_RESET] =
        "The election timer is reset only by some of the leader's messages, and not by a heartbeat, "
        "a rejected append or a snapshot.",
    [MESSAGE_NEEDLESS_STEP_DOWN] =
        "Check-quorum counts only successful replies as contact.",
    [MESSAGE_STALE_LEASE] =
        "The lease is too long, or voters do not wait for its end.",
    [MESSAGE_LEADER_DISRUPTED] =
        "Heartbeats do not reset the election timer, or stop while the leader has nothing to "
        "replicate or backs off from a silent peer.",
    [MESSAGE_SLOW_CATCH_UP] =
        "The leader sends the next entries only with a heartbeat, and not when a reply or a "
        "rejection arrives.",
    [MESSAGE_STORM] =
        "A rejection is answered at once with the same request, or each reply causes more than one "
        "new packet.",
    [MESSAGE_LEASE_EXPIRED] =
        "The lease is counted from the arrival of a reply, and not from the sending of its request.",
    [MESSAGE_LEASE_AFTER_TRANSFER] =
        "The leader keeps its lease after it has sent TimeoutNow.",
    [MESSAGE_VOTE_WITHIN_LEASE] =
        "A node votes directly after a restart, or a higher term makes it forget its leader before "
        "it tests for recent contact.",
    [MESSAGE_PREVOTE_WITHIN_LEASE] =
        "A node grants a pre-vote without testing whether it has just heard from its leader.",
    [MESSAGE_LEADS_WITHOUT_QUORUM] =
        "The marks of recent contact are never cleared, or learners and removed nodes are counted.",
    [MESSAGE_COMMITTED_DROPPED] = needless_truncation,
    [MESSAGE_LEAK] =
        "A thread, a goroutine or memory is kept for each command or packet.",
    [MESSAGE_NEEDLESS_EXIT] =
        "The node acts on a removal that has been undone, or closes itself after an internal error.",
    [MESSAGE_PROBE_PANICKED] =
        "The node writes a file that its recovery cannot read, or recovery does not expect a torn "
        "or missing file, as a power loss can leave it.",
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */

/* clang-format on */

const char *explanation_suspects(enum message_id message, enum variant_id variant,
                                 bool is_blocked) {
    if (is_blocked) return "A task waits in that call for a lock or a reply that never comes.";
    return variant_causes[variant] != NULL ? variant_causes[variant] : message_causes[message];
}
