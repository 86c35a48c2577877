/* real_call.h - in this runtime, a name such as open() means the simulated kernel. REAL(open, ...) calls
 * Linux instead, and returns an error as a negated errno. */
#ifndef REAL_CALL_H
#define REAL_CALL_H

#include <sys/syscall.h>

#include "threads/runtime.h"

#define REAL(name, ...) REAL_PADDED(SYS_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define REAL_PADDED(number, a, b, c, d, e, f, ...)                                                 \
    kernel_call(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

/* Returns zeroed memory of the runtime's own heap, or ends the process. */
void *runtime_allocate(size_t size);
char *runtime_copy_text(const char *text);

#endif
