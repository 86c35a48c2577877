/* reopen.h - what a machine with files must recover after a crash: the state of the reference at
 * the index that it reports. */
#ifndef REOPEN_H
#define REOPEN_H

#include "comparison.h"

/* Notes that the node's machine is about to reach that record by apply() or load(). */
static inline void reopen_begin_change(struct position *p, uint32_t record) {
    if (p->is_changing) p->finished = p->record;
    p->is_changing = true;
    p->record = record;
}

/* Applies the crash to the files of a machine that has just been stopped. */
void reopen_crash(struct replicas *r, uint32_t node, struct directory_crash crash);
/* Describes the last crash of the files of the node's machine, as in "a kill"; nullptr: there was none. */
const char *reopen_last_crash(const struct replicas *r, uint32_t node);
/* Opens the machine, sets its record and checks its state. */
void reopen_check(struct replicas *r, uint32_t node);

#endif
