/* thread_stacks.h - describes where the threads of the current process are. No text contains an
 * address, and nothing here changes the process or its heap. */
#ifndef THREAD_STACKS_H
#define THREAD_STACKS_H

#include "linux/kernel/kernel.h"

struct thread;

void stacks_prepare(void); /* Before the image is frozen. Further calls do nothing. */

/* Records the stack of the calling thread, which is then never resumed. In a signal handler it could
 * not be, because the next signal overwrites the handler's stack. */
void stacks_keep_own(void);

/* Writes the message, the stack of `failed` (which may be nullptr), and a line for each other thread. */
void stacks_describe_failure(char *text, size_t size, const char *message, struct thread *failed);
/* The text of host_impl.stacks(), after `preface`, which may be nullptr. It is valid until the next call. */
const char *stacks_describe_waits(const char *preface);

/* The sites of process_failure.h; nullptr if no function has a name. */
const char *stacks_innermost(struct thread *);
const char *stacks_recursive(struct thread *);
const char *stacks_deadlocked(void);

/* In a constructor: the innermost function of the libraries, or nullptr. */
const char *stacks_caller(void);

/* Logs where the calling thread is about to stall. */
void stacks_log_stall(uint64_t duration_us);

#endif
