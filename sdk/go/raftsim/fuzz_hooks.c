//go:build raftsim_fuzz

/* fuzz_hooks.c - connects the counters of Go's -d=libfuzzer to the program that loads this library.
 *
 * fuzz_counters.go calls it. That program need not have libFuzzer's hooks. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <stdlib.h>

typedef void table_hook(void *begin, void *end);
static table_hook *register_counters, *register_addresses;

/* Go registers the counters on a thread of its own, where dlsym() would wait for the loading of this library.
 * The priority puts this constructor before the one that starts that thread. */
__attribute__((constructor(101))) static void find_hooks(void) {
    register_counters = (table_hook *)dlsym(RTLD_DEFAULT, "__sanitizer_cov_8bit_counters_init");
    register_addresses = (table_hook *)dlsym(RTLD_DEFAULT, "__sanitizer_cov_pcs_init");
}

/* libFuzzer wants an address and flags for each counter, which may be 0. */
__attribute__((visibility("hidden"))) void raftsim_register_counters(char *begin, char *end) {
    static uintptr_t *table;
    if (end <= begin || register_counters == NULL) return;
    const size_t words = 2 * (size_t)(end - begin);
    table = calloc(words, sizeof *table);
    register_counters(begin, end);
    if (table != NULL && register_addresses != NULL) register_addresses(table, table + words);
}
