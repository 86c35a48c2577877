/* temporary_state.h - notices that a node keeps state in its TMPDIR, which no simulated crash touches.
 *
 * A file is state if two events of a run have written it, and a start then reads it without having written it. An
 * unpacked file never changes, a log is not read, and a scratch file is written first. */
#ifndef TEMPORARY_STATE_H
#define TEMPORARY_STATE_H

/* Watches this directory instead of any former one. It borrows the path, and owns the descriptor. */
void temporary_state_watch(const char *path, int descriptor);
/* Begins a new run. It deletes the changed files that are closed, because their state would otherwise reach that run. */
void temporary_state_forget(void);
/* Follows each event of a node. Returns the name of a file with state that a start has read, or nullptr. */
const char *temporary_state_after_event(bool is_start);

#endif
