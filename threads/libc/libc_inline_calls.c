#include "libc_inline_calls.h"

#include "libc_system_calls.h"
#include "runtime.h"

#include <stdio.h>
#include <sys/syscall.h>

/* Harmless functions make these: pthread_once() inside the C library, qsort(), sigsetjmp(), a
 * fortified longjmp(), and a failed check of _FORTIFY_SOURCE, which prints a line and aborts. */
static bool is_harmless_in_libc(long number) {
    return number == SYS_futex || number == SYS_sysinfo || number == SYS_rt_sigprocmask ||
           number == SYS_sigaltstack || number == SYS_writev;
}

void inline_calls_check(const siginfo_t *info) {
    /* Any other code is raftsim's own, such as that of a sanitizer. */
    const struct runtime_object *object = runtime_object_at((uintptr_t)info->si_call_addr);
    if (object == NULL || (object->is_libc && is_harmless_in_libc(info->si_syscall))) return;
    char name[40];
    system_call_name(info->si_syscall, name, sizeof name);
    runtime_unsupported(name, object->is_libc
                                  ? "the C library makes this system call for the node"
                                  : "an inline system call is not simulated; call the C library "
                                    "(with rustix: --cfg=rustix_use_libc)");
}
