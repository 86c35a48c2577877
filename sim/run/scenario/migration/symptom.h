/* symptom.h - behaviour for which a test was kept, and which the rules accept.
 *
 * Shrinking finds the mildest case that a rule rejects. If that rule is corrected and accepts the case, the test
 * would pass with its bug. A run that still shows the behaviour is therefore undecided, and any other run keeps
 * its verdict. A symptom only looks at the run, and no rule knows of it. */
#ifndef SYMPTOM_H
#define SYMPTOM_H

#include "raftsim/node.h"

struct simulator;

enum symptom_kind {
    SYMPTOM_NONE,
    SYMPTOM_OLD_ENTRY_COMMIT, /* The leader `node` of `term` commits up to an entry of an earlier term. */
    SYMPTOM_EARLY_COMMIT,       /* That leader commits before its own sync. */
    SYMPTOM_EXPOSED_COMMIT,     /* It does so, and then sends a packet or waits for no sync. */
    SYMPTOM_FEW_COPIES,         /* A commit rests on fewer copies than a quorum. */
    SYMPTOM_UNMARKED_PRE_VOTES, /* A node counts packets that are not marked as pre-votes. */
    SYMPTOM_UNELECTED_LEADER, /* `node` names `other` as the leader of `term`, which does not lead. */
    SYMPTOM_LATE_ENTRIES,    /* `other` lacks entries at several heartbeats of the leader `node`. */
    SYMPTOM_EARLY_REQUEST,   /* `node` asks for votes before its own is durable. */
    SYMPTOM_UNDECLARED_CALL, /* The node does not declare HOST_EXTENDED_FILES. */
    SYMPTOM_DENIED_CALL      /* raftsim cannot see such a call, so any run may have made it. */
};

struct symptom {
    enum symptom_kind kind;
    node_id node, other;
    uint64_t term;
    const char *reason; /* A literal that says why no rule rejects it. */
};

/* The state of one run, which is all zeros at first. */
struct symptom_watch {
    bool is_seen;
    /* SYMPTOM_LATE_ENTRIES */
    uint32_t late_heartbeats;
    uint64_t contact_us;    /* The last heartbeat, or packet from the follower. */
    uint64_t due, due_term; /* The leader's last entry at the last heartbeat. */
};

/* Follows each step. REQUIRES: the symptom has a kind. */
void symptom_observe(struct symptom_watch *w, const struct symptom *s,
                     const struct simulator *simulator);

#endif
