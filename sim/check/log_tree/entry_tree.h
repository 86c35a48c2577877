/* entry_tree.h - every log entry that any node ever had, as one tree: the parent of an entry is the
 * entry before it. A log is the path from its last entry to the root.
 *
 *     root -- 1/1 -- 2/1 -- 3/1 -- 4/3        index/term
 *                \-- 2/2                      two logs that part after 1/1
 *
 * Two logs agree up to an index if and only if they have the same record there: comparing prefixes
 * costs one comparison, at any length. Old records that no disk holds any more are forgotten;
 * the root is never forgotten, because every empty log ends there. */
#ifndef ENTRY_TREE_H
#define ENTRY_TREE_H

#include <assert.h>

#include "base/common/origin.h"
#include "raftsim/node.h"

enum {
    TREE_INDEXES_MAX = 65536, /* From the oldest to the newest record. */
    TREE_RECORDS_MAX = 2 * TREE_INDEXES_MAX
};

typedef uint32_t tree_id; /* 0: none. */
constexpr int TREE_ROOT = 1;

struct tree_record {
    uint64_t index, term;
    uint64_t body;               /* tree_body() of the entry. */
    uint64_t command;            /* 0: the entry is none. It is not in checkpoints. */
    uint64_t members_index;      /* Index of the last configuration up to here; 0: the first one. */
    struct node_members members; /* The last configuration up to here (6). */
    tree_id parent;              /* May be forgotten already, when its index is below `base`. */
    tree_id next;                /* The next record of the same index, or the next free one. */
    struct origin origin;        /* The first log that had it. */
};

struct entry_tree {
    uint64_t base; /* Records of lower indexes are forgotten. */
    uint64_t top;  /* The highest index that has a record. */
    tree_id used, free_first;
    tree_id first[TREE_INDEXES_MAX]; /* By index modulo TREE_INDEXES_MAX. */
    struct tree_record records[TREE_RECORDS_MAX + 1];
};

/* A hash of everything but the term. The words after the type are those of a command, or the sets
 * of a configuration. */
static inline uint64_t tree_body(const struct node_entry *entry) {
    const uint64_t words[] = {entry->type, entry->command, entry->session, entry->serial};
    uint64_t body = 0;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        body = (body ^ words[i]) * 0x9e3779b97f4a7c15u;
        body ^= body >> 32;
    }
    return body;
}
static_assert(sizeof(struct node_entry) == 5 * sizeof(uint64_t), "tree_body() sees all of it");

/* The body of an entry that a node has appended, committed and compacted in one event, so that only
 * its term is known. It equals any other body. */
#define TREE_UNKNOWN UINT64_MAX

/* True if the record is of that entry. */
static inline bool tree_is_entry(const struct entry_tree *t, tree_id id,
                                 const struct node_entry *entry) {
    const struct tree_record *r = &t->records[id];
    return r->term == entry->term && (r->body == tree_body(entry) || r->body == TREE_UNKNOWN);
}

/* Leaves only the root, of index 0 and term 0, where the configuration `first` is in force. The
 * cost is proportional to the number of indexes that were in use. */
void tree_reset(struct entry_tree *t, const struct node_members *first);
/* Finds or makes the record of that entry after `parent`; 0 when the tree is full. `rival` is set
 * to 0; or, if the record is new, to another one of the same index and term with another past or
 * body, which Log Matching forbids (5.3). REQUIRES: `parent` is not forgotten. */
tree_id tree_add(struct entry_tree *t, tree_id parent, const struct node_entry *entry,
                 tree_id *rival);
/* Returns a record at `index` of that term which descends from `ancestor`, or 0 if the tree is full.
 * Its path follows the newest records that fit, and has unknown entries after them, the last of which
 * leaves `members` in force. REQUIRES: `ancestor` is not forgotten, and is below `index`. */
tree_id tree_reach(struct entry_tree *t, tree_id ancestor, uint64_t index, uint64_t term,
                   const struct node_members *members);
/* Forgets all records below `base`, which never falls. REQUIRES: base <= top. */
void tree_forget(struct entry_tree *t, uint64_t base);
/* Takes the records of that term above `index` out of the tree, as if no log had ever had them. They
 * stay readable, and are not reused. REQUIRES: no log will hold them again. */
void tree_retract(struct entry_tree *t, uint64_t index, uint64_t term);
/* True if another record has the same index and term. REQUIRES: `id` is not forgotten. */
bool tree_has_rival(const struct entry_tree *t, tree_id id);
/* The record at `index` on the path from `id` to the root; 0: the path is shorter.
 * REQUIRES: index >= base. */
tree_id tree_ancestor(const struct entry_tree *t, tree_id id, uint64_t index);

#endif
