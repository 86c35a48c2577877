/* chain.h - the committed chain: every entry that is committed, by index.
 *
 * The first node whose commit index covers an entry extends the chain. A commit index, a snapshot or an
 * applied entry of any node must agree with it, at any time and across compaction. Nodes that report
 * little have no known commit index, so `applied` may exceed `last` for them. Like the entry
 * tree, the chain forgets what is below the tree's base. */
#ifndef CHAIN_H
#define CHAIN_H

#include "log_shadow.h"

struct chain_entry {
    tree_id record;
    uint8_t verdict; /* Up to `applied`: enum node_verdict, as the first node to apply it said. */
    bool is_skipped; /* Up to `applied`: the first node to pass it has applied nothing here. */
    uint64_t
        term; /* The lowest term in which this entry, or a later one, is known to be committed. */
    uint64_t state; /* Up to `applied`: the state machine after it. */
    /* Up to `applied`: the command that was executed here, or 0, and the last index up to here that
     * has one. Checkpoints lack both, because only nodes that report need them. */
    uint64_t command, executed_at;
    struct origin committed; /* Up to `last`: the commit in `term`. */
    struct origin applied;   /* Up to `applied`: the first node to apply or to skip it. */
};

struct chain {
    uint64_t last;     /* The highest index that a leader has committed. */
    uint64_t applied;  /* The highest index that a state machine has applied. */
    uint64_t compared; /* If nodes report: what was applied up to here is what was committed. */
    struct chain_entry entries[TREE_INDEXES_MAX]; /* By index modulo TREE_INDEXES_MAX. */
};

static inline const struct chain_entry *chain_at(const struct chain *chain, uint64_t index) {
    return &chain->entries[index % TREE_INDEXES_MAX];
}

static inline struct chain_entry *chain_edit(struct chain *chain, uint64_t index) {
    return &chain->entries[index % TREE_INDEXES_MAX];
}

/* True if the log agrees with the chain up to `index`, and reaches it. */
static inline bool chain_is_held(const struct chain *chain, const struct log_shadow *log,
                                 uint64_t index) {
    if (index <= log->base) return true; /* Its snapshot was compared when it was taken. */
    return index <= log->last && shadow_at(log, index) == chain_at(chain, index)->record;
}

/* The record of the log at `index`, or the chain's where the snapshot of the log covers it; 0: the
 * log ends before. */
static inline tree_id chain_record_in(const struct chain *chain, const struct log_shadow *log,
                                      uint64_t index) {
    if (index > log->last) return 0;
    return index <= log->base ? chain_at(chain, index)->record : shadow_at(log, index);
}

void chain_reset(struct chain *chain);
/* A leader of `term` commits its log up to `index`. The chain stays as it is if the log contradicts
 * it. REQUIRES: shadow_holds(log, index). */
void chain_extend(struct chain *chain, const struct log_shadow *log, uint64_t index, uint64_t term,
                  struct origin origin);
/* The entry after `applied` is applied for the first time. */
void chain_apply(struct chain *chain, const struct node_entry *entry, enum node_verdict verdict,
                 struct origin origin);
/* A node executes nothing up to `index`, if that is above `applied`. */
void chain_skip(struct chain *chain, uint64_t index, struct origin origin);
/* Returns the last index below `end` at which the command was executed, or 0 if none is known. */
uint64_t chain_find_execution(const struct chain *chain, uint64_t command, uint64_t end);
/* The highest index, down to `base`, that was committed in a term below `term`. */
uint64_t chain_committed_before(const struct chain *chain, uint64_t base, uint64_t term);

#endif
