/* rescue.h - runs a function that may die, in this process: an assertion that fails, a wild pointer
 * or an endless loop in a node comes back as a result. The memory of a flat node is as good as new
 * after the next reset; one with a heap may leak.
 *
 * A node from a library may leave more behind, such as a lock or a runtime that has shut down, and
 * it may call exit(). Its play is therefore rehearsed in a child. If that dies in the 90th call of
 * a node, the play in this process ends just before its 90th call, as if the node had died there.
 */
#ifndef RESCUE_H
#define RESCUE_H

#include "crash.h"
#include "run.h"

enum { RESCUE_EXITED = 1000 }; /* In place of a signal: a node has ended its process. */

/* Calls work(context). Returns 0, or the signal that ended it. After `seconds` of processor time it
 * is ended by SIGVTALRM. Not to be nested. */
int rescue_call(void (*work)(void *context), void *context, unsigned seconds);
/* The same for work with that simulator, which can be used again; for a library, the work is done
 * twice. `crash` is set to the crash, or becomes empty. */
int rescue_play(struct simulator *s, void (*work)(void *context), void *context, unsigned seconds,
                struct crash *crash);

#endif
