#include "libc_inline_calls.h"

#include "libc_system_calls.h"
#include "process_failure.h"
#include "runtime.h"
#include "thread_scheduler.h"

#include <stdio.h>
#include <sys/syscall.h>

/* Harmless functions make these: pthread_once() inside the C library, qsort(), sigsetjmp(), and a
 * fortified longjmp(). */
static bool is_harmless_in_libc(long number) {
    return number == SYS_futex || number == SYS_sysinfo || number == SYS_rt_sigprocmask ||
           number == SYS_sigaltstack;
}

/* The address of the call decides, and not the stack, because a coroutine has a stack of its own. */
void inline_calls_check(const siginfo_t *info) {
    /* Any other code is raftsim's own, such as the dynamic linker, or belongs to another runtime. */
    const struct runtime_object *object = runtime_object_at((uintptr_t)info->si_call_addr);
    if (object == NULL) return;
    /* Outside a thread, what the C library reads is the same for all nodes. */
    if (object->is_libc && (!scheduler_is_in_thread() || is_harmless_in_libc(info->si_syscall)))
        return;
    /* The C library uses this call only for the message with which it aborts. */
    if (object->is_libc && info->si_syscall == SYS_writev)
        failure_raise(SITE_INNERMOST, "SIGABRT",
                      "a thread fails a check of the C library, such as one of _FORTIFY_SOURCE");
    char name[40];
    system_call_name(info->si_syscall, name, sizeof name);
    runtime_unsupported(name, object->is_libc
                                  ? "the C library makes this system call for the node"
                                  : "an inline system call is not simulated; call the C library "
                                    "(with rustix: --cfg=rustix_use_libc)");
}
