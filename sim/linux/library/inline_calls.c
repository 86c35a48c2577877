#include "inline_calls.h"

#include "linux/kernel/call_result.h"
#include "linux/kernel/system_calls.h"
#include "process_failure.h"
#include "process_memory.h"
#include "runtime_objects.h"

#include <linux/audit.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

/* NOLINTNEXTLINE(bugprone-reserved-identifier): it is glibc's other name for getauxval(). */
unsigned long __getauxval(unsigned long type);

/* A library that found the vDSO would read the real clocks, and make no system call. */
REPLACES unsigned long getauxval(unsigned long type) {
    if (type != AT_SYSINFO_EHDR) return __getauxval(type);
    errno = ENOENT;
    return 0;
}

/* Like Linux, this leaves errno alone. */
static long serve(long number, const long values[6]) {
    const int saved_errno = errno;
    union argument a[6];
    memcpy(a, values, sizeof a);
    const long result = system_call_serve(number, a);
    errno = saved_errno;
    return result;
}

REPLACES long syscall(long number, ...) {
    long values[6];
    va_list list;
    va_start(list, number);
    for (size_t i = 0; i < 6; i++) values[i] = va_arg(list, long);
    va_end(list);
    return long_result(serve(number, values));
}

#ifdef __x86_64__

/* Harmless functions make these: pthread_once() inside the C library, qsort(), sigsetjmp(), and a
 * fortified longjmp(). They must not become preemption points, because the C library's locks do not
 * exclude simulated threads. A change of the signal mask ends with the handler of SIGSYS. */
static bool is_harmless_in_libc(long number) {
    return number == SYS_futex || number == SYS_sysinfo || number == SYS_rt_sigprocmask ||
           number == SYS_sigaltstack;
}

static long serve_libc(long number, const long a[6]) {
    if (is_harmless_in_libc(number)) return real_call(number, a[0], a[1], a[2], a[3], a[4], a[5]);
    /* The C library uses this call only for the message with which it aborts. */
    if (number == SYS_writev)
        failure_raise(SITE_INNERMOST, "SIGABRT",
                      "a thread fails a check of the C library, such as one of _FORTIFY_SOURCE");
    return serve(number, a);
}

/* The address of the call decides, and not the stack, because a coroutine has a stack of its own. The
 * kernel has saved all registers on that stack, so the thread can wait here like anywhere else. */
void inline_calls_serve(const siginfo_t *info, void *context) {
    if (memory_current == nullptr) runtime_objects_scan(); /* A library may be loading. */
    const struct runtime_object *object = runtime_object_at((uintptr_t)info->si_call_addr);
    if (object == nullptr) return;
    if (info->si_arch != AUDIT_ARCH_X86_64)
        kernel_unsupported("int 0x80", "the system calls of 32-bit programs are not simulated");
    greg_t *r = ((ucontext_t *)context)->uc_mcontext.gregs;
    const long arguments[] = {r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]};
    r[REG_RAX] = object->is_libc ? serve_libc(info->si_syscall, arguments)
                                 : serve(info->si_syscall, arguments);
}

#else

void inline_calls_serve(const siginfo_t *info, void *context) { (void)info, (void)context; }

#endif
