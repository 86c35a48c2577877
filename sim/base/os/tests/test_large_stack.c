/* test_large_stack.c - the stack under a limit on the address space. */
#include "base/os/large_stack.h"

#include <criterion/criterion.h>
#include <sys/resource.h>

TestSuite(large_stack, .timeout = 60);

static void limit_address_space(rlim_t size) {
    struct rlimit limit;
    getrlimit(RLIMIT_AS, &limit);
    limit.rlim_cur = size < limit.rlim_max ? size : limit.rlim_max;
    setrlimit(RLIMIT_AS, &limit);
}

static __attribute__((noinline)) char use_stack(void) {
    char frame[2 << 20];
    frame[0] = 1;
    __asm__ volatile("" : : "r"(frame) : "memory");
    return frame[0];
}

static void use_stack_without_memory(void *result) {
    limit_address_space(0);
    *(char *)result = use_stack();
    limit_address_space(RLIM_INFINITY);
}

/* Goal: a deep call works after the address space is used up. Method: the function lowers the limit to 0. */
Test(large_stack, needs_no_memory_later) {
    char result = 0;
    limit_address_space((rlim_t)1 << 60);
    cr_assert(large_stack_call(use_stack_without_memory, &result));
    cr_expect_eq(result, 1);
}

/* Goal: a limit without room for the stack is an error, and not a crash. */
Test(large_stack, is_refused_without_memory) {
    char result = 0;
    limit_address_space(0);
    const bool has_run = large_stack_call(use_stack_without_memory, &result);
    limit_address_space(RLIM_INFINITY);
    cr_expect_not(has_run);
}
