/* kernel_support.c - what the simulated kernel needs of its runtime, apart from memory.
 *
 * The runtime of threaded.h keeps many processes in one, and stands in for their C library. Here the
 * process is real, and the program has a C library of its own, so much of that work is absent. */
#include <stdlib.h>
#include <string.h>

#include "link_host.h"
#include "real_call.h"
#include "threads/libc/libc_imports.h"
#include "threads/preemption_census.h"
#include "threads/process_constructors.h"
#include "threads/process_failure.h"
#include "threads/process_heap.h"
#include "threads/runtime_services.h"
#include "threads/simulated_process.h"
#include "threads/thread_pointer.h"
#include "threads/thread_stacks.h"
#include "threads/thread_storage.h"
#include "threads/threaded_machine.h"

struct host *runtime_host;
bool runtime_is_tracing;

/* ---- failures, each of which ends the process at once ---- */

void threaded_panic(const char *kind, const char *message) {
    link_post_text(CALL(LINK_PANIC), kind, message);
    for (;;) link_exchange();
}

void failure_raise(enum failure_site site, const char *kind, const char *message) {
    (void)site;
    threaded_panic(kind, message);
}

void failure_report(enum failure_site site, const char *kind, const char *message) {
    failure_raise(site, kind, message);
}

bool failure_has_occurred(void) { return false; }
const struct process_failure *simulated_process_failure(void) { return NULL; }

void runtime_unsupported(const char *name, const char *advice) {
    link_not_simulated("makes the unsupported call %s; %s", name, advice);
}

void imports_refuse(const char *name) {
    runtime_unsupported(name, "list it under absent-calls if it may fail");
}

int runtime_fail_at_limit(int error, const char *limit) {
    link_post_text(CALL(LINK_LIMIT), limit, "");
    return -error;
}

_Noreturn static void shortage(const char *purpose) {
    link_not_simulated("has no memory to %s", purpose);
}

static char unused_trap_switch;
const struct threaded_services *runtime_services = &(const struct threaded_services){
    .traps_system_calls = &unused_trap_switch, .shortage = shortage};

/* ---- the kernel's heap, which the program never sees ---- */

const char heap_limit_kind[] = "heap limit", heap_limit_message[] = "the heap is exhausted";

void *heap_try_allocate(size_t size) { return malloc(size); }

void *runtime_allocate(size_t size) {
    void *memory = calloc(1, size);
    if (memory == NULL) shortage("serve a call");
    return memory;
}

char *runtime_copy_text(const char *text) {
    return memcpy(runtime_allocate(strlen(text) + 1), text, strlen(text));
}

/* ---- what only libraries need ---- */

void storage_create(void) {}
void storage_destroy(void) {}
void storage_enter(const struct thread_storage *storage) { (void)storage; }
void storage_leave(struct thread_storage *storage) { (void)storage; }
void pointer_enter(uintptr_t pointer) { (void)pointer; }
void pointer_leave(uintptr_t pointer) { (void)pointer; }
void constructors_note_clock(void) {}
void constructors_note_random(void) {}
void census_note(uint64_t switches, uint64_t locks) { (void)switches, (void)locks; }
void runtime_note_error_output(const void *bytes, size_t size) { (void)bytes, (void)size; }
void stacks_log_stall(uint64_t duration_us) { (void)duration_us; }

const char *stacks_innermost(struct thread *thread) {
    (void)thread;
    return NULL;
}

bool threaded_machine_note_range_sync(int file) {
    (void)file;
    return false;
}

bool memory_is_among_stacks(uintptr_t address) {
    (void)address;
    return false;
}
