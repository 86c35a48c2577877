/* process_constructors.h - repeats the constructors of the libraries if they draw random numbers.
 *
 * The constructors run when the libraries are loaded, and normally each process starts with what
 * they have left. All nodes would then share the seed of a global generator, and draw the same
 * election timeouts. So if a constructor has drawn a random number, each process undoes their
 * changes, and runs them again with its own random numbers. As before, they find no files, and the
 * clocks show 0. */
#ifndef PROCESS_CONSTRUCTORS_H
#define PROCESS_CONSTRUCTORS_H

#include "linux/kernel/kernel.h"

/* ---- while the libraries are loaded ---- */

/* The constructors of the library that contains this address are about to run. */
void constructors_announce(uintptr_t address);
void constructors_note_random(void);
void constructors_note_clock(void);
/* True if they have drawn random numbers so far. The library is then refused unless they can be
 * repeated. */
bool constructors_promise_repetition(void);
/* All have run, and nothing else has changed a global yet. */
void constructors_end(void);

/* ---- afterwards ---- */

bool constructors_are_repeated(void);
/* A new process calls the first before it changes any global, and the second once it can have
 * threads. Both do nothing unless the constructors are repeated. */
void constructors_undo(void);
void constructors_repeat(void);

/* A line for a liveness failure if the constructors may have given all nodes one seed, or nullptr. */
const char *constructors_warning(void);

#endif
