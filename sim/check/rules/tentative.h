/* tentative.h - a leadership that a crash may undo.
 *
 * A sole voter needs no packet to win, so it may lead and append before its term is durable. If a crash
 * loses that term, it may be used again, with other entries:
 *
 *     n1 wins term 2, appends A, crashes, restarts in term 1, wins term 2, appends B
 *
 * election-safety and log-matching would compare the second use with the first. So the crash removes the
 * first use from the history, as far as nothing is left of it. This is the only code that removes any. */
#ifndef TENTATIVE_H
#define TENTATIVE_H

#include "shadow.h"

/* The step has made the node a leader. */
void tentative_begin(struct checks *k, const struct observation *o);
/* A step of a node with a tentative leadership may have sent packets. */
void tentative_note_packets(struct checks *k, const struct observation *o);
/* FACT_CRASH */
void tentative_crash(struct checks *k, const struct observation *o);

#endif
