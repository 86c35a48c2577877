/* node_bytes.h - what a disk and any Raft hold, as bytes: entries, configurations, snapshots. */
#ifndef NODE_BYTES_H
#define NODE_BYTES_H

#include "base/common/bytes.h"
#include "raftsim/node.h"

void node_put_members(struct bytes_writer *w, const struct node_members *m);
void node_get_members(struct bytes_reader *r, struct node_members *m);

void node_put_entry(struct bytes_writer *w, const struct node_entry *e);
void node_get_entry(struct bytes_reader *r, struct node_entry *e);

void node_put_snapshot(struct bytes_writer *w, const struct node_snapshot *s);
void node_get_snapshot(struct bytes_reader *r, struct node_snapshot *s);

void node_put_image(struct bytes_writer *w, const struct node_image *image);
void node_get_image(struct bytes_reader *r, struct node_image *image);

/* An index or a term that was read is at most this, so that sums of a few of them do not wrap. */
static const uint64_t NODE_BYTES_MAX = UINT64_MAX / 4;

#endif
