/* kernel_call.c - the runtime's only way into the kernel, because it replaces syscall(). */
#include "libc/libc_inline_calls.h"
#include "runtime.h"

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

long kernel_call(long number, long a, long b, long c, long d, long e, long f) {
    const bool was_on = inline_calls_trap(false);
    const long result = enter_kernel(number, a, b, c, d, e, f);
    inline_calls_trap(was_on);
    return result;
}
