/* wire_checker.h - judges Raft's invariants from decoded messages, syncs and crashes alone.
 *
 * Messages give bounds on the state of a node, and not the state. A server may handle a message long after its
 * arrival, and may send its own messages late and in any order. So the rules rely only on these facts:
 *
 * - A message can depend only on messages that have arrived before it was sent.
 * - A node acts in the order of its terms.
 * - What it sends after a restart, it has decided after that restart.
 *
 * A rule fires only if no state within those bounds makes a message safe. */
#ifndef WIRE_CHECKER_H
#define WIRE_CHECKER_H

#include "wire_state.h"

/* Begins a run. The checker may be all zeros. Both pointers are borrowed. */
void wire_checker_reset(struct wire_checker *w, struct findings *found, const struct wire_log *log,
                        bool judges_syncs);
void wire_checker_free(struct wire_checker *w);
/* At least `least` of the nodes from 1 to `count` vote. Both are 0 if the voters are unknown. */
void wire_checker_set_voters(struct wire_checker *w, uint32_t count, uint32_t least);

void wire_checker_send(struct wire_checker *w, wire_id id);
void wire_checker_arrive(struct wire_checker *w, wire_id id);
/* A put that the node got in that step succeeds now. */
void wire_checker_acknowledge(struct wire_checker *w, node_id node, uint64_t request_step);

/* The syncs of a node end in the order in which they have begun. */
void wire_checker_begin_sync(struct wire_checker *w, node_id id);
/* `data_syncs` is files_data_syncs() of its disk. */
void wire_checker_end_sync(struct wire_checker *w, node_id id, uint64_t data_syncs);

/* The node could not read its disk in that step, so it may ask for the entries again that it has acknowledged before. */
void wire_checker_set_failed_read(struct wire_checker *w, node_id id, uint64_t step);

enum crashed_disk {
    DISK_HAS_UNSYNCED, /* Writes have survived that a power loss could still take. */
    DISK_IS_DURABLE,
    DISK_MAY_BE_CORRUPT,
    DISK_IS_WIPED
};
void wire_checker_crash(struct wire_checker *w, node_id id, enum crashed_disk disk);

#endif
