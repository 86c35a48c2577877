/* crash.h - records where a process crashes, for the process that reports the crash.
 *
 * The signal alone does not identify a crash, because most memory errors end in SIGSEGV. The *site*
 * does: it is the failed assertion, the message of a panic or an exception, or the faulting
 * function. A site has no line numbers, addresses or run-time values, so that all seeds that hit one
 * bug have the same site, and an unrelated edit does not change it. */
#ifndef CRASH_H
#define CRASH_H

#include "crash_site.h"

/* From now on, a crash of this process is recorded in `crash`, which the caller has zeroed. With
 * nullptr, nothing is recorded and a failed assertion is printed on stderr. Returns the previous
 * record. */
struct crash *crash_keep(struct crash *crash);

/* For a child process: fatal signals, exit() and fatal sanitizer errors record their site, and then
 * end the process as they otherwise would. */
void crash_catch(void);

/* For another signal handler: records the site of the signal. `context` is the third argument of the
 * handler. REQUIRES: the handler has SA_NODEFER and also handles SIGSEGV and SIGBUS, because reading
 * a corrupt stack faults again. In that case the nested call resumes the outer one. */
void crash_record(const void *context);

/* Adds a default for the UBSan of a library that is loaded later. */
void crash_add_ubsan_option(const char *option);

/* Returns a name such as "SIGKILL", which is valid until the next call. */
const char *crash_signal_name(int signal_number);

#endif
