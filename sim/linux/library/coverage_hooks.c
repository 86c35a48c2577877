/* coverage_hooks.c - the functions that -fsanitize-coverage and UBSan make a library call. */
#include "coverage_hooks.h"

#include <string.h>

#include "linux/kernel/threads/scheduler.h"
#include "process_image.h"
#include "process_memory.h"
#include "runtime_objects.h"
#include "runtime_services.h"

/* ---- trace-pc: preemption between basic blocks ---- */

REPLACES void __sanitizer_cov_trace_pc(void);
REPLACES void __sanitizer_cov_trace_pc(void) {
    struct thread *self = scheduler_current;
    if (self->quiet_depth > 0 || self->ignores_blocks) return;
    if (self->blocks_left > 0) self->blocks_left--;
    else scheduler_end_gap();
}

bool coverage_counts_blocks;

void coverage_scan(void) {
    static const char name[] = "__sanitizer_cov_trace_pc";
    for (const struct runtime_object *o = runtime_objects;
         o < runtime_objects + runtime_object_count; o++)
        if (!o->is_runtime &&
            memmem(runtime_object_table(o, DT_STRTAB), runtime_object_value(o, DT_STRSZ), name,
                   sizeof name) != nullptr)
            coverage_counts_blocks = true;
}

/* ---- UBSan ---- */

/* It would continue after a report. Signals belong to raftsim, and a node cannot start a symbolizer. */
REPLACES const char *__ubsan_default_options(void);
REPLACES const char *__ubsan_default_options(void) {
    return "halt_on_error=1:abort_on_error=1:symbolize=0:use_sigaltstack=0:handle_segv=0:"
           "handle_sigbus=0:handle_sigfpe=0";
}

/* ---- counters for `raftsim fuzz` ----
 *
 * The library cannot see the program's hooks. All processes share the counters, so the fuzzer finds
 * them where it looks. */

REPLACES void __sanitizer_cov_8bit_counters_init(char *begin, char *end);
REPLACES void __sanitizer_cov_8bit_counters_init(char *begin, char *end) {
    if (memory_current != nullptr) return; /* A process repeats the constructors. */
    image_exclude(begin, (size_t)(end - begin));
    if (runtime_services->add_counters != nullptr) runtime_services->add_counters(begin, end);
}

REPLACES void __sanitizer_cov_pcs_init(const uintptr_t *begin, const uintptr_t *end);
REPLACES void __sanitizer_cov_pcs_init(const uintptr_t *begin, const uintptr_t *end) {
    if (memory_current != nullptr) return;
    if (runtime_services->add_counted_code != nullptr)
        runtime_services->add_counted_code(begin, end);
}
