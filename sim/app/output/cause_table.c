/* cause_table.c - each cause, with the facts that select it. The first row that applies is named.
 *
 * A cause is one mistake in the code. The test `causes` compares it with the real one of each mutant and
 * wrong node. If it is wrong in more than a tenth of its findings, it needs a narrower condition, or
 * belongs in suspect_table.c. */
#include "cause_table.h"

#include "base/common/clue.h"

enum { CONDITIONS_MAX = 7 };

/* The violation has that message, variant and clue. NONE matches any. */
#define IF(message, variant, clue) {true, MESSAGE_##message, VARIANT_##variant, CLUE_##clue}

static const struct cause_row {
    const char *name, *text;
    struct cause_condition {
        bool is_used;
        enum message_id message;
        enum variant_id variant;
        enum clue clue;
    } conditions[CONDITIONS_MAX];
} rows[] = {
    /* clang-format off */
    {"ignored-error",
     "The node continues after the cited file call has failed, as if it had succeeded.",
     {IF(VOTE_NOT_DURABLE, NONE, FAILED_WRITE), IF(TERM_NOT_DURABLE, NONE, FAILED_WRITE),
      IF(ENTRY_NOT_DURABLE, NONE, FAILED_WRITE), IF(VOTES_NOT_DURABLE, NONE, FAILED_WRITE),
      IF(LEADER_TERM_NOT_DURABLE, NONE, FAILED_WRITE), IF(TOO_FEW_COPIES, COPIES_UNSYNCED, FAILED_WRITE)}},
    {"wall-clock",
     "The node measures a timeout on the wall clock, which can jump.",
     {IF(LEADER_DISRUPTED, NONE, WALL_JUMP), IF(TIMER_NOT_RESET, NONE, WALL_JUMP),
      IF(NEEDLESS_STEP_DOWN, NONE, WALL_JUMP), IF(TRANSFER_DISRUPTED, NONE, WALL_JUMP)}},
    {"old-request",
     "The node obeys a request of a deposed leader, although its own term is later.",
     {IF(LOG_TRUNCATED, NONE, OLD_LEADER), IF(ENTRY_OVERWRITTEN, NONE, OLD_LEADER),
      IF(COMMITTED_DROPPED, NONE, OLD_LEADER), IF(COMMIT_WRONG_ENTRY, NONE, OLD_LEADER),
      IF(LOGS_DIFFER, NONE, OLD_LEADER), IF(ENTRY_NOT_OF_LEADER, NONE, OLD_LEADER),
      IF(OLD_LEADER_OBEYED, NONE, OLD_LEADER)}},
    {"unchecked-term",
     "The node handles a message without comparing its term with its own.",
     {IF(WIRE_OLD_TERM, BACK_OTHER, NONE), IF(WIRE_UNREQUESTED_VOTE, NONE, ASKED)}},
    {"old-reply",
     "The leader accepts a reply from one of its earlier terms.",
     {IF(TOO_FEW_COPIES, NONE, OLD_REPLY), IF(MATCH_NOT_DURABLE, NONE, OLD_REPLY),
      IF(LEADER_UNCONFIRMED, NONE, OLD_REPLY)}},
    {"stale-vote",
     "The candidate counts a reply to an earlier election.",
     {IF(TOO_FEW_VOTES, NONE, STALE_VOTE), IF(TWO_LEADERS, LEADERS_NO_QUORUM, STALE_VOTE),
      IF(VOTES_NOT_DURABLE, VICTORY_EARLY, STALE_VOTE)}},
    {"repeated-vote",
     "The candidate counts replies instead of voters, so a repeated vote counts twice.",
     {IF(TOO_FEW_VOTES, NONE, REPEATED_VOTE), IF(TWO_LEADERS, LEADERS_NO_QUORUM, REPEATED_VOTE),
      IF(VOTES_NOT_DURABLE, VICTORY_EARLY, REPEATED_VOTE)}},
    {"vote-count",
     "The candidate miscounts its votes: too few voters have replied at all.",
     {IF(TOO_FEW_VOTES, NONE, FEW_REPLIES), IF(TWO_LEADERS, LEADERS_NO_QUORUM, FEW_REPLIES),
      IF(VOTES_NOT_DURABLE, VICTORY_EARLY, FEW_REPLIES)}},
    {"carried-vote",
     "The node does not clear its vote in the same atomic step that raises its term.",
     {IF(VOTE_CHANGED, NONE, CARRIED_VOTE), IF(VOTE_FORGOTTEN, NONE, CARRIED_VOTE),
      IF(VOTE_NEVER_CAST, NONE, NONE)}},
    {"cleared-vote",
     "The code that handles the last event clears the vote, although the term stays the same.",
     {IF(VOTE_FORGOTTEN, NONE, RUNNING)}},
    {"log-comparison",
     "The vote does not depend on the true last entries of both logs, compared first by term and "
     "then by index.",
     {IF(VOTE_FOR_STALE_LOG, NONE, ASKED), IF(WIRE_STALE_VOTE, NONE, NO_RESTART)}},
    {"unwritten-state",
     "The node does not save this change of its term or vote before it sends.",
     {IF(VOTE_NOT_DURABLE, NONE, UNWRITTEN), IF(TERM_NOT_DURABLE, NONE, UNWRITTEN),
      IF(VOTES_NOT_DURABLE, NONE, UNWRITTEN), IF(LEADER_TERM_NOT_DURABLE, NONE, UNWRITTEN)}},
    {"early-send",
     "The node sends its message before the cited write is durable.",
     {IF(VOTE_NOT_DURABLE, NONE, UNSYNCED), IF(TERM_NOT_DURABLE, NONE, UNSYNCED),
      IF(ENTRY_NOT_DURABLE, NONE, UNSYNCED), IF(VOTES_NOT_DURABLE, NONE, UNSYNCED),
      IF(LEADER_TERM_NOT_DURABLE, NONE, UNSYNCED)}},
    {"reply-before-sync",
     "The node replies without waiting for a sync of what it promises.",
     {IF(WIRE_UNSYNCED_VOTE, NONE, NONE), IF(WIRE_UNSYNCED_ENTRY, UNSYNCED_OTHER, NONE)}},
    {"unsynced-recovery",
     "The node takes all that it reads at its start for durable, although a killed process leaves unsynced writes.",
     {IF(WIRE_UNSYNCED_ENTRY, UNSYNCED_RESTART, NONE)}},
    {"lost-vote",
     "The node does not store its term and vote durably before it sends, or does not read them at its start.",
     {IF(WIRE_TWO_VOTES, REVOTE_RESTART, NONE), IF(WIRE_OLD_TERM, BACK_RESTART, NONE)}},
    {"needless-truncation",
     "A follower deletes entries that do not conflict with its leader's log.",
     {IF(COMMITTED_DROPPED, NONE, DELETED), IF(COMMIT_WRONG_ENTRY, WRONG_BEYOND_LOG, DELETED),
      IF(TOO_FEW_COPIES, COPIES_DELETED, DELETED), IF(MATCH_NOT_DURABLE, NONE, DELETED),
      IF(ELECTABLE, COPIES_DELETED, DELETED), IF(LEADER_LACKS_ENTRY, NONE, DELETED)}},
    {"needless-install",
     "A follower replaces its log with a snapshot, although that log already reaches beyond the "
     "snapshot and matches it.",
     {IF(COMMITTED_DROPPED, NONE, DISCARDED), IF(COMMIT_WRONG_ENTRY, WRONG_BEYOND_LOG, DISCARDED),
      IF(TOO_FEW_COPIES, COPIES_DELETED, DISCARDED), IF(MATCH_NOT_DURABLE, NONE, DISCARDED),
      IF(ELECTABLE, COPIES_DELETED, DISCARDED), IF(LEADER_LACKS_ENTRY, NONE, DISCARDED)}},
    {"kept-successors",
     "The node replaces a conflicting entry without deleting all that follow it.",
     {IF(LOGS_DIFFER, LOGS_SUCCESSOR, RUNNING)}},
    {"kept-suffix",
     "The node keeps the entries after an installed snapshot, although its log conflicts with that"
     " snapshot.",
     {IF(LOGS_DIFFER, LOGS_SNAPSHOT, RUNNING)}},
    {"old-term-commit",
     "The leader commits by counting copies, without testing that the entry is of its own term "
     "(figure 8).",
     {IF(OLD_TERM_ENTRY, NONE, OWN_COMMIT), IF(WIRE_OLD_TERM_COMMIT, NONE, NONE)}},
    {"counted-non-voter",
     "The leader counts the copy of a node that is no voter.",
     {IF(TOO_FEW_COPIES, NONE, NON_VOTER)}},
    {"kept-match",
     "A new leader keeps the match indexes of its earlier term.",
     {IF(MATCH_NOT_DURABLE, NONE, KEPT_MATCH)}},
    {"lowered-commit",
     "The node adopts a commit index without testing that it is higher than its own.",
     {IF(COMMIT_DECREASED, UNDO_OTHER, NONE)}},
    {"old-snapshot",
     "The node installs a snapshot without testing that it is ahead of its own state.",
     {IF(SNAPSHOT_ROLLBACK, NONE, NONE)}},
    {"snapshot-term",
     "The index and the term of a snapshot are not taken from the same entry.",
     {IF(SNAPSHOT_UNCOMMITTED, NONE, SNAPSHOT_TERM)}},
    {"snapshot-index",
     "The index and the state of a snapshot are not taken at the same point of the log.",
     {IF(RESTORE_WRONG, NONE, SNAPSHOT_STATE)}},
    {"early-change",
     "A new leader accepts a membership change without waiting for the commit of an entry of its "
     "own term.",
     {IF(EARLY_CHANGE, NONE, NONE)}},
    {"reused-read-id",
     "The ids of reads repeat after a restart, so an old reply answers a new read.",
     {IF(STALE_READ, STALE_FOLLOWER, OLD_INCARNATION), IF(FOLLOWER_UNCONFIRMED, NONE, OLD_INCARNATION),
      IF(OLD_READ_INDEX, NONE, OLD_INCARNATION)}},
    {"early-read",
     "A new leader serves a read without waiting for the commit of an entry of its own term.",
     {IF(STALE_READ, STALE_NEW_LEADER, NO_OWN_COMMIT)}},
    {"counted-rejection",
     "The leader counts a rejection from a later term as a confirmation.",
     {IF(LEADER_UNCONFIRMED, READ_REJECTIONS, NONE), IF(FOLLOWER_UNCONFIRMED, READ_REJECTIONS, NONE)}},
    {"timer-not-reset",
     "The code that handles the cited packet does not reset the election timer.",
     {IF(TIMER_NOT_RESET, NONE, NONE)}},
    {"open-requests",
     "A leader that steps down does not end its pending requests.",
     {IF(COMMAND_UNANSWERED, UNANSWERED_DEPOSED, NONE), IF(READ_UNANSWERED, UNANSWERED_DEPOSED, NONE),
      IF(CHANGE_UNANSWERED, UNANSWERED_DEPOSED, NONE)}},
    /* clang-format on */
};

static bool holds(const struct cause_condition *c, const struct violation *v) {
    return c->is_used && c->message == v->message &&
           (c->variant == VARIANT_NONE || c->variant == v->variant) &&
           (c->clue == CLUE_NONE || clue_is_in(v, c->clue));
}

struct named_cause cause_of(const struct violation *v) {
    for (size_t i = 0; v->is_found && i < sizeof rows / sizeof rows[0]; i++)
        for (size_t j = 0; j < CONDITIONS_MAX; j++)
            if (holds(&rows[i].conditions[j], v))
                return (struct named_cause){rows[i].name, rows[i].text};
    return (struct named_cause){NULL, NULL};
}
