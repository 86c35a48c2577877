/* library_hooks.c - what the kernel does for a process that shares the real one with others. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

#include "imports.h"
#include "inline_calls.h"
#include "preemption_census.h"
#include "process_constructors.h"
#include "process_failure.h"
#include "process_heap.h"
#include "thread_pointer.h"
#include "thread_stacks.h"
#include "thread_storage.h"
#include "threaded_machine.h"

static void panic(const char *kind, const char *message, bool is_deadlock) {
    failure_raise(is_deadlock ? SITE_DEADLOCK : SITE_NONE, kind, message);
}

static void fail(const char *kind, const char *message, bool is_deadlock) {
    failure_report(is_deadlock ? SITE_DEADLOCK : SITE_NONE, kind, message);
}

static void unsupported(const char *call, const char *advice) {
    char kind[200], message[400];
    snprintf(kind, sizeof kind, "unsupported call: %s", call);
    snprintf(message, sizeof message, "%s; %s", kind,
             advice != nullptr ? advice : imports_advice(call));
    threaded_panic(kind, message);
}

static void shortage(const char *purpose) {
    if (runtime_services == nullptr) __builtin_trap();
    runtime_services->shortage(purpose);
}

static long send_signal(int process, int signal) { return kill(process, signal) < 0 ? -errno : 0; }

static void note_limit(const char *limit) {
    if (memory_current == nullptr) return; /* A constructor belongs to no run. */
    scheduler_enter_host();
    runtime_services->note_limit(limit);
    scheduler_leave_host();
}

static void enter_thread(struct thread *thread) {
    storage_enter(&thread->storage);
    inline_calls_trap(true);
}

static void leave_thread(struct thread *thread) {
    inline_calls_trap(false);
    storage_leave(&thread->storage);
}

static void enter_host(void) {
    pointer_leave(scheduler_current->storage.pointer);
    inline_calls_trap(false);
}

static void leave_host(void) {
    pointer_enter(scheduler_current->storage.pointer);
    inline_calls_trap(scheduler_is_in_thread());
}

/* clang-format off */
const struct kernel_hooks kernel_hooks = {
    .panic = panic, .unsupported = unsupported, .shortage = shortage, .exit = exit, .fail = fail,
    .kill = send_signal, .note_limit = note_limit,
    .try_allocate = heap_try_allocate, .full_heap = heap_limit_message, .stack = memory_stack,
    .take_pages = memory_take_pages, .take_pages_at = memory_take_pages_at,
    .release_pages = memory_release_pages, .zero_pages = memory_zero_pages,
    .replace_pages = memory_replace_pages,
    .has_failed = failure_has_occurred, .begin_thread = storage_create, .end_thread = storage_destroy,
    .enter_thread = enter_thread, .leave_thread = leave_thread, .enter_host = enter_host,
    .leave_host = leave_host, .trap_calls = inline_calls_trap, .function_of = stacks_innermost,
    .log_stall = stacks_log_stall, .note_switches = census_note,
    .mappings_limit = "16 GiB in mappings", .file_mapping_max = 256 << 20,
    .note_early_clock = constructors_note_clock, .note_early_random = constructors_note_random,
    .note_error_output = failure_note_error_output, .note_range_sync = threaded_machine_note_range_sync};
/* clang-format on */
