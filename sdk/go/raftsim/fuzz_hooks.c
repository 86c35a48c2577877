//go:build libfuzzer

/* fuzz_hooks.c - with the tag libfuzzer, Go's runtime registers the node's counters with the fuzzer,
 * and also reports the operands of every comparison. Those cannot guide it, because its inputs never
 * reach a node as data. These empty functions save the time, and let any raftsim load the library.
 *
 * The caller removes the arguments in every calling convention of Linux, so a hook can omit them. */
#define HOOK(name)                                                                                 \
    __attribute__((visibility("hidden"))) void __sanitizer_##name(void) {}

HOOK(cov_trace_cmp1)
HOOK(cov_trace_cmp2)
HOOK(cov_trace_cmp4)
HOOK(cov_trace_cmp8)
HOOK(cov_trace_const_cmp1)
HOOK(cov_trace_const_cmp2)
HOOK(cov_trace_const_cmp4)
HOOK(cov_trace_const_cmp8)
HOOK(weak_hook_strcmp)
