/* raft_bytes.h - a node of raft/ as bytes. Part of the adapter, and the same for all its mutants.
 *
 * Only what may still matter is written: the log in its range, the progress of the peers of a
 * leader, and no field that a role sets before it reads it. */
#ifndef RAFT_BYTES_H
#define RAFT_BYTES_H

#include "base/common/bytes.h"
#include "raft/raft.h"

/* The config, which the caller knows, is not written. */
void raft_bytes_save(const struct raft *r, struct bytes_writer *w);
/* False: these are not the bytes of a node. Writes are numbered as node.h says. */
[[nodiscard]] bool raft_bytes_load(struct raft *r, const struct raft_config *config,
                                   struct bytes_reader *in);

#endif
