/* kernel.c - the ends of a process, and the only way to the real Linux. */
#include "kernel.h"

#include <sys/mman.h>

struct host *kernel_host;
bool kernel_is_tracing;

void kernel_panic(const char *kind, const char *message) {
    kernel_hooks.panic(kind, message, false);
    __builtin_trap();
}

void kernel_unsupported(const char *call, const char *advice) {
    kernel_hooks.unsupported(call, advice);
    __builtin_trap();
}

int kernel_fail_at_limit(int error, const char *limit) {
    assert(error > 0);
    kernel_hooks.note_limit(limit);
    return -error;
}

#ifdef __x86_64__

static long enter_kernel(long number, long a, long b, long c, long d, long e, long f) {
    register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
    __asm__ volatile("syscall"
                     : "+a"(number)
                     : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                     : "rcx", "r11", "memory");
    return number;
}

#else

static long enter_kernel(long number, long a, long b, long c, long d, long e, long f) {
    register long x8 __asm__("x8") = number, x0 __asm__("x0") = a, x1 __asm__("x1") = b,
                     x2 __asm__("x2") = c, x3 __asm__("x3") = d, x4 __asm__("x4") = e,
                     x5 __asm__("x5") = f;
    __asm__ volatile("svc 0"
                     : "+r"(x0)
                     : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5)
                     : "memory");
    return x0;
}

#endif

long real_call(long number, long a, long b, long c, long d, long e, long f) {
    const bool was_on = kernel_hooks.trap_calls != nullptr && kernel_hooks.trap_calls(false);
    const long result = enter_kernel(number, a, b, c, d, e, f);
    if (was_on) kernel_hooks.trap_calls(true);
    return result;
}

void *kernel_map_shared(uintptr_t hint, size_t size) {
    const long result = REAL(mmap, hint, size, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1);
    if (result < 0) kernel_hooks.shortage("map pages");
    return (void *)result;
}
