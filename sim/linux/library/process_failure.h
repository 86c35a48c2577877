/* process_failure.h - turns each way in which a process can die into a finding with stacks.
 *
 * The failing thread only records the cause and its frames, and is suspended for good. The report is
 * written on the real stack, because that of the thread may be full. */
#ifndef PROCESS_FAILURE_H
#define PROCESS_FAILURE_H

#include <signal.h>

#include "linux/kernel/kernel.h"

/* Which function is added to the kind of a failure, as in "SIGSEGV in append". */
enum failure_site {
    SITE_NONE,
    SITE_INNERMOST,
    SITE_RECURSION, /* One that does not depend on where the recursion was interrupted. */
    SITE_DEADLOCK   /* One that does not depend on which thread has closed the cycle. */
};

void failure_prepare(void); /* Before the image is frozen. */
/* Another process becomes current. It counts its own switches, so they may equal those of the last one. */
void failure_note_swap(void);

/* Ends the current process from one of its threads, or refuses the library in a constructor. */
[[noreturn]] void failure_raise(enum failure_site, const char *kind, const char *message);
/* The same, but it returns if the caller is the code that drives the process. */
void failure_report(enum failure_site, const char *kind, const char *message);
bool failure_has_occurred(void);

/* Keeps the end of what a thread writes to stderr, which explains an abort() that follows. */
void failure_note_error_output(const void *bytes, size_t size);

/* True if the code that a signal has interrupted is that of a thread. */
bool failure_interrupts_thread(const void *context);
/* See threaded_entry.h. */
void failure_on_signal(int number, const siginfo_t *, void *context);

#endif
