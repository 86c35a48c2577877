/* tree_bytes.h - the entry tree as bytes. A record is named by its index and its position among the
 * records of that index, in the order of their terms. */
#ifndef TREE_BYTES_H
#define TREE_BYTES_H

#include "base/common/bytes.h"
#include "entry_tree.h"

/* All records that are not forgotten. The bytes do not depend on the order in which they came,
 * unless two of one index and term have the same body: Log Matching forbids these (5.3). */
void tree_save(const struct entry_tree *t, struct bytes_writer *w);
/* `first` is the configuration at the root, which is not saved. If the reader has failed, the tree
 * must be reset. */
void tree_load(struct entry_tree *t, const struct node_members *first, struct bytes_reader *r);

/* The position of a record that is not forgotten, from 0. */
uint32_t tree_position(const struct entry_tree *t, tree_id id);
/* The record at that position; 0: there is none. */
tree_id tree_find(const struct entry_tree *t, uint64_t index, uint64_t position);

/* Positions of the records of a log or of the chain, one after the other. Nearly all of them are 0:
 * what is written is the number of zeros before each other position, and before the end. */
struct position_writer {
    struct bytes_writer *bytes;
    uint64_t zeros;
};
struct position_reader {
    struct bytes_reader *bytes;
    uint64_t zeros;
};

void position_put(struct position_writer *p, uint32_t position);
void position_end(struct position_writer *p);
struct position_reader position_begin(struct bytes_reader *r);
uint64_t position_get(struct position_reader *p);

#endif
