/* sancov.c - lets this program load a library that is instrumented for fuzzing, so that a finding
 * of the fuzzer can be replayed and shrunk with the same file.
 *
 * LLVM's SanitizerCoverage makes such a library call hooks that libFuzzer defines. This file defines
 * them as empty functions, and sancov.list exports them. It is linked only into the program, because
 * in a fuzz target it would hide the real hooks. */
#include <stdint.h>

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): LLVM chose the names. */

/* Instrumented functions record the depth of the stack here. A sanitizer's runtime defines it, too. */
__attribute__((used, weak)) thread_local uintptr_t __sancov_lowest_stack;

/* The caller removes the arguments in every calling convention of Linux, so a hook can omit them. */
#define HOOK(name)                                                                                 \
    void __sanitizer_cov_##name(void);                                                             \
    __attribute__((used, weak)) void __sanitizer_cov_##name(void) {}

HOOK(8bit_counters_init)
HOOK(pcs_init)
HOOK(trace_pc_indir)
HOOK(trace_switch)
HOOK(trace_gep)
HOOK(trace_div4)
HOOK(trace_div8)
HOOK(trace_cmp1)
HOOK(trace_cmp2)
HOOK(trace_cmp4)
HOOK(trace_cmp8)
HOOK(trace_const_cmp1)
HOOK(trace_const_cmp2)
HOOK(trace_const_cmp4)
HOOK(trace_const_cmp8)

/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
