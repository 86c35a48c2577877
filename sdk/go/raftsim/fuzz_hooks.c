//go:build raftsim_fuzz || libfuzzer

/* fuzz_hooks.c - connects the counters of Go's -d=libfuzzer to the program that loads this library.
 *
 * fuzz_counters.go registers them. With the tag libfuzzer of earlier releases, Go's runtime does, and expects
 * libFuzzer's hooks in this library. They are hidden, and call the program's functions of the same names. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <stdlib.h>

#define HIDDEN __attribute__((visibility("hidden")))

typedef void table_hook(void *begin, void *end);
static table_hook *register_counters, *register_addresses;

/* Go calls the hooks on a thread of its own, where dlsym() would wait for the loading of this library.
 * The priority puts this constructor before the one that starts that thread. */
__attribute__((constructor(101))) static void find_hooks(void) {
    register_counters = (table_hook *)dlsym(RTLD_DEFAULT, "__sanitizer_cov_8bit_counters_init");
    register_addresses = (table_hook *)dlsym(RTLD_DEFAULT, "__sanitizer_cov_pcs_init");
}

HIDDEN void __sanitizer_cov_8bit_counters_init(void *begin, void *end) {
    if (register_counters != NULL) register_counters(begin, end);
}

HIDDEN void __sanitizer_cov_pcs_init(void *begin, void *end) {
    if (register_addresses != NULL) register_addresses(begin, end);
}

/* libFuzzer wants an address and flags for each counter, which may be 0. */
HIDDEN void raftsim_register_counters(char *begin, char *end) {
    static uintptr_t *table;
    if (end <= begin) return;
    const size_t words = 2 * (size_t)(end - begin);
    table = calloc(words, sizeof *table);
    __sanitizer_cov_8bit_counters_init(begin, end);
    if (table != NULL) __sanitizer_cov_pcs_init(table, table + words);
}

/* The operands of comparisons cannot guide the fuzzer, because its inputs never reach a node as data.
 * The caller removes the arguments in every calling convention of Linux, so a hook can omit them. */
#define EMPTY_HOOK(name)                                                                           \
    HIDDEN void __sanitizer_##name(void) {}

EMPTY_HOOK(cov_trace_cmp1)
EMPTY_HOOK(cov_trace_cmp2)
EMPTY_HOOK(cov_trace_cmp4)
EMPTY_HOOK(cov_trace_cmp8)
EMPTY_HOOK(cov_trace_const_cmp1)
EMPTY_HOOK(cov_trace_const_cmp2)
EMPTY_HOOK(cov_trace_const_cmp4)
EMPTY_HOOK(cov_trace_const_cmp8)
EMPTY_HOOK(weak_hook_strcmp)
