/* clue.h - facts of a run that select the cause of its violation (explanation_table.c).
 *
 * Unlike a variant, a clue is no part of the signature, so it may differ between runs of one bug. The
 * evidence states each clue in words. If several clues select a cause, the first of this list decides. */
#ifndef CLUE_H
#define CLUE_H

#include "violation.h"

enum clue {
    CLUE_NONE,

    /* Faults, which only an observed run cites. */
    CLUE_FAILED_WRITE, /* A cited node has continued after a write or a sync failed. */
    CLUE_WALL_JUMP,    /* The wall clock of the failing node has just jumped. */

    /* The failing step. */
    CLUE_OLD_LEADER,      /* It handles a packet of the leader of an earlier term. */
    CLUE_OLD_REPLY,       /* A leader handles a reply from one of its earlier terms. */
    CLUE_OLD_INCARNATION, /* The last packet was sent before its target restarted. */

    /* Elections. */
    CLUE_STALE_VOTE,    /* A reply to an earlier election has made the winner. */
    CLUE_REPEATED_VOTE, /* The repetition of a reply has done so. */
    CLUE_ASKED,         /* The node has voted on a packet from the candidate. */
    CLUE_NO_RESTART,    /* The voter has not restarted since it showed its own log. */
    CLUE_CARRIED_VOTE,  /* The node has entered the term with the vote of an earlier one. */
    CLUE_FEW_REPLIES,   /* Too few voters have replied to the winner in any way. */
    CLUE_KEPT_ROLE, /* A leader has entered a later term as leader, without voting for itself. */

    /* Storage. */
    CLUE_UNWRITTEN, /* The sender has written nothing that could hold its term or vote. */
    CLUE_UNSYNCED,  /* The sender has written what it promises, but that is not durable. */

    /* Logs. */
    CLUE_DELETED, /* A packet of its leader has made a node delete an entry that this leader has. */
    CLUE_DISCARDED,      /* The same for an entry after a snapshot that the node has installed. */
    CLUE_OWN_COMMIT,     /* The status of the leader itself shows the commit. */
    CLUE_NON_VOTER,      /* A packet of a learner has led to the commit. */
    CLUE_KEPT_MATCH,     /* A leader that has led before has the match index at its victory. */
    CLUE_SNAPSHOT_TERM,  /* The entry at the index of a snapshot has another term. */
    CLUE_SNAPSHOT_STATE, /* A snapshot has the state of another index. */
    CLUE_NO_OWN_COMMIT,  /* The leader has committed no entry of its term. */
    CLUE_OTHER_MEMBERS,  /* A follower shows other members than its leader for one entry. */

    /* Reads. */
    CLUE_LEADER_AHEAD, /* A follower has served it on a packet of a leader whose state was new enough. */

    CLUE_RUNNING, /* The failing step is no start of a node. */

    CLUE_COUNT
};
static_assert(CLUE_COUNT <= 64, "a violation has a bit for each clue");

static inline void clue_add(struct violation *v, enum clue clue) {
    v->clues |= (uint64_t)1 << clue;
}
static inline bool clue_is_in(const struct violation *v, enum clue clue) {
    return v->clues >> clue & 1;
}

#endif
