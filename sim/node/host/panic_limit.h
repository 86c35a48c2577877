/* panic_limit.h - the panics that a limit of raftsim has caused. */
#ifndef PANIC_LIMIT_H
#define PANIC_LIMIT_H

/* A kind with this prefix says what an executable has done that raftsim cannot simulate. */
#define PANIC_NOT_SIMULATED "not simulated: "

/* The runtimes for threads and goroutines end a node at a limit with a panic of a reserved kind. A
 * correct node can get there, if requests pile up while raftsim delays it. Returns a static text that
 * says why the run is undecided, or nullptr for any other kind. */
const char *panic_limit_reason(const char *kind);

#endif
