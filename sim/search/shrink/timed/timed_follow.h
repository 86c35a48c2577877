/* timed_follow.h - adapts a timed candidate to its own run.
 *
 * After a removal, an election may end later, or have another winner. Each statement remembers who led at its time.
 * It waits for a leader, and that node takes the part of the remembered one from then on. The result is an ordinary
 * scenario, which repeats that run exactly.
 *
 * A fault of an outline (term_outline.h) may remember a message instead, and then happens as soon as that is sent. */
#ifndef TIMED_FOLLOW_H
#define TIMED_FOLLOW_H

#include "run/scenario/player.h"

/* Heartbeats say nothing about the progress of an election or a write. */
static inline bool timed_may_follow(const struct wire_message *m) {
    return !m->is_resent && m->kind != WIRE_HEARTBEAT &&
           (m->kind != WIRE_APPEND || m->entry_count > 0);
}

/* Lets the time before the player's next statement pass, and edits that and the later ones. It may also play it. */
void timed_follow(struct player *p, struct statement *next);

#endif
