/* panic_limit.h - the panics that a limit of raftsim has caused. */
#ifndef PANIC_LIMIT_H
#define PANIC_LIMIT_H

/* The runtimes for threads and goroutines end a node at a limit with a panic of a reserved kind. A
 * correct node can get there, if requests pile up while raftsim delays it. Returns a literal that
 * says why the run is undecided, or NULL for any other kind. */
const char *panic_limit_reason(const char *kind);

#endif
