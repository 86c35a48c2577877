/* panic_limit.h - the panics that a limit of raftsim has caused. */
#ifndef PANIC_LIMIT_H
#define PANIC_LIMIT_H

/* It begins the text of a panic that follows a file call which has failed at a limit. Such a panic
 * stays a finding, because it is how a leak of files shows. */
#define PANIC_AT_FILE_LIMIT "at raftsim's limit of "

/* The runtimes for threads and goroutines end a node at a limit with a panic of a reserved kind. A
 * correct node can get there, if requests pile up while raftsim delays it. Returns a literal that
 * says why the run is undecided, or NULL for any other kind. */
const char *panic_limit_reason(const char *kind);

#endif
