/* coverage_hooks.c - connects a library that is instrumented for `raftsim fuzz` to the program, whose
 * hooks it cannot see. All processes share the counters, so the fuzzer finds them where it looks. */
#include "process_image.h"
#include "runtime_services.h"

REPLACES void __sanitizer_cov_8bit_counters_init(char *begin, char *end);
REPLACES void __sanitizer_cov_8bit_counters_init(char *begin, char *end) {
    image_exclude(begin, (size_t)(end - begin));
    if (runtime_services->add_counters != NULL) runtime_services->add_counters(begin, end);
}

REPLACES void __sanitizer_cov_pcs_init(const uintptr_t *begin, const uintptr_t *end);
REPLACES void __sanitizer_cov_pcs_init(const uintptr_t *begin, const uintptr_t *end) {
    if (runtime_services->add_counted_code != NULL) runtime_services->add_counted_code(begin, end);
}
