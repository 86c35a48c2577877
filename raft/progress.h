/* progress.h - how a leader sends to one peer (5.3). Pure functions on struct raft_progress.
 *
 *     probe --(accepted)--> replicate        one message at a time | as many as the window holds
 *       ^-(rejected, or no acknowledgement)--/
 *     either --(the log was compacted)--> install --(all chunks have arrived)--> replicate
 *     either --(the peer's log is full)-> install --(the peer has room)--------> probe */
#ifndef RAFT_PROGRESS_H
#define RAFT_PROGRESS_H

#include "raft.h"

/* Forgets all about the peer; `next` is a guess. */
void raft_progress_reset(struct raft_progress *p, raft_index next);
/* The number of entries that may be sent now, if there are as many. */
uint32_t raft_progress_room(const struct raft_progress *p, uint32_t window);
/* Notes that a message with `count` entries from `next` on was sent. */
void raft_progress_sent(struct raft_progress *p, uint32_t count);
/* Runs before each heartbeat: entries in flight count as lost if a whole heartbeat interval has
 * passed without an acknowledgement. */
void raft_progress_heartbeat(struct raft_progress *p);
/* Notes that the peer has acknowledged all entries up to `index`. True if `match` has risen. */
bool raft_progress_accepted(struct raft_progress *p, raft_index index);
/* A rejection of the message whose previous entry was `index` is current, not late. */
bool raft_progress_is_rejected(const struct raft_progress *p, raft_index index);
/* Probes the entry at `hint` next, the highest that the peer may share. REQUIRES: the rejection is
 * not late. */
void raft_progress_back_off(struct raft_progress *p, raft_index hint);
/* Begins to send the snapshot of that index, from offset 0. */
void raft_progress_install(struct raft_progress *p, raft_index snapshot);
/* Ends a transfer whose last reply acknowledged no new entry: it only had to make room. */
void raft_progress_installed(struct raft_progress *p, raft_index snapshot);
/* Notes that the peer wants the chunk at `offset` of that snapshot next. */
void raft_progress_wants(struct raft_progress *p, raft_index snapshot, uint64_t offset);

#endif
