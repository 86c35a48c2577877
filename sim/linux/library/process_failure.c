/* process_failure.c - panics, signals, abort(), exit() and failed assertions. */
#include "process_failure.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "inline_calls.h"
#include "linux/kernel/threads/fiber_context.h"
#include "linux/kernel/threads/scheduler.h"
#include "process_heap.h"
#include "runtime_services.h"
#include "simulated_process.h"
#include "thread_stacks.h"

constexpr int KIND_SIZE = 200;
constexpr int MESSAGE_SIZE = 2000;
constexpr int TEXT_SIZE = 16000;
constexpr int ERROR_OUTPUT_SIZE = 400;

/* These belong to no process, so that they cost nothing in a swap. */
static struct report {
    char kind[KIND_SIZE], message[MESSAGE_SIZE], text[TEXT_SIZE];
    struct process_failure failure;
    uint64_t progress; /* At the last tick. */
    uint32_t ticks;    /* Without progress. */
    bool has_seen_loop;
    /* The last lines on stderr, if the writer has not been suspended since. */
    char error_output[ERROR_OUTPUT_SIZE];
    const struct thread *writer;
    uint64_t writer_switch_count;
} *report;

static struct {
    bool has_occurred, is_written;
    enum failure_site site;
    struct thread *thread; /* nullptr: no thread has caused it. */
} failure;

void failure_prepare(void) {
    if (report == nullptr) report = kernel_map_shared(0, sizeof *report);
}

void failure_note_swap(void) {
    report->ticks = 0;
    report->writer = nullptr;
}

bool failure_has_occurred(void) { return failure.has_occurred; }

static void record(enum failure_site site, const char *kind, const char *message) {
    if (memory_current == nullptr) {
        char reason[400];
        snprintf(reason, sizeof reason, "a constructor or destructor fails: %.*s",
                 (int)strcspn(message, "\n"), message);
        if (runtime_services != nullptr) runtime_services->refuse(reason);
        __builtin_trap();
    }
    snprintf(report->kind, sizeof report->kind, "%s", kind);
    snprintf(report->message, sizeof report->message, "%s", message);
    failure.has_occurred = true;
    failure.site = site;
    failure.thread = scheduler_is_in_thread() ? scheduler_current : nullptr;
}

/* Only a thread can be halted. */
void failure_raise(enum failure_site site, const char *kind, const char *message) {
    record(site, kind, message);
    if (!scheduler_is_in_thread()) __builtin_trap();
    stacks_keep_own();
    scheduler_halt();
}

void failure_report(enum failure_site site, const char *kind, const char *message) {
    record(site, kind, message);
    if (scheduler_is_in_thread()) scheduler_halt();
}

void threaded_panic(const char *kind, const char *message) {
    failure_raise(SITE_NONE, kind != nullptr ? kind : "", message != nullptr ? message : "");
}

/* ---- the report ---- */

static const char *site_name(void) {
    switch (failure.site) {
    case SITE_NONE: return nullptr;
    case SITE_INNERMOST: return stacks_innermost(failure.thread);
    case SITE_RECURSION: return stacks_recursive(failure.thread);
    case SITE_DEADLOCK: return stacks_deadlocked();
    }
    return nullptr;
}

const struct process_failure *simulated_process_failure(void) {
    if (!failure.has_occurred) return nullptr;
    if (failure.is_written) return &report->failure;
    failure.is_written = true;
    const char *site = site_name();
    const size_t length = strlen(report->kind);
    if (site != nullptr) snprintf(report->kind + length, KIND_SIZE - length, " in %s", site);
    stacks_describe_failure(report->text, TEXT_SIZE, report->message, failure.thread);
    report->failure = (struct process_failure){report->kind, report->text};
    return &report->failure;
}

/* ---- signals ---- */

/* After an overflow, the stack pointer is in a gap between the stacks. */
bool failure_interrupts_thread(const void *context) {
    if (!scheduler_is_in_thread() || scheduler_is_in_host()) return false;
    return memory_is_among_stacks(fiber_interrupted_stack(context));
}

constexpr int LATER_MS = 100;

/* Only CPU time reveals a loop that calls nothing. The kind has no site, because the place at which
 * the loop is interrupted varies. Shrinking repeats a loop many times, so later ones get less time. */
static void on_tick(const void *context) {
    constexpr int FIRST_MS = 2000;
    const uint32_t ticks_max = (report->has_seen_loop ? LATER_MS : FIRST_MS) / THREADED_TICK_MS;
    if (report->progress != scheduler_progress()) report->ticks = 0;
    report->progress = scheduler_progress();
    if (!scheduler_is_in_thread() || failure.has_occurred) report->ticks = 0;
    if (++report->ticks <= ticks_max || !failure_interrupts_thread(context)) return;
    report->ticks = 0;
    report->has_seen_loop = true;
    threaded_panic("busy loop", "a thread keeps running without waiting for anything");
}

static const char *signal_name(int number) {
    switch (number) {
    case SIGSEGV: return "SIGSEGV";
    case SIGBUS: return "SIGBUS";
    case SIGFPE: return "SIGFPE";
    case SIGILL: return "SIGILL";
    case SIGTRAP: return "SIGTRAP";
    case SIGABRT: return "SIGABRT";
    default: return nullptr;
    }
}

void failure_on_signal(int number, const siginfo_t *info, void *context) {
    if (number == SIGSYS) inline_calls_serve(info, context);
    if (memory_current == nullptr) return;
    if (number == THREADED_TICK_SIGNAL) on_tick(context);
    const char *name = signal_name(number);
    if (name == nullptr) return;
    scheduler_abandon_visit();
    if (failure.has_occurred && scheduler_is_in_thread()) scheduler_halt(); /* While unwinding. */
    if (!failure_interrupts_thread(context)) return;
    const uintptr_t address = (uintptr_t)info->si_addr;
    if (number == SIGSEGV && memory_is_among_stacks(address) &&
        address < (uintptr_t)scheduler_current->stack)
        failure_raise(SITE_RECURSION, "stack overflow",
                      "the stack of a thread exceeds raftsim's limit of 8 MiB");
    if (number == SIGSEGV && heap_is_in_huge_block(address))
        failure_raise(SITE_NONE, heap_limit_kind, heap_limit_message);
    if (number == SIGSEGV || number == SIGBUS) fiber_undo_wild_call(context, address);
    char message[100];
    snprintf(message, sizeof message, "a thread crashes with %s", name);
    failure_raise(SITE_INNERMOST, name, message);
}

/* ---- the functions of the C library ---- */

static bool has_written_errors(void) {
    return report->writer == scheduler_current &&
           report->writer_switch_count == scheduler_switch_count();
}

void failure_note_error_output(const void *bytes, size_t size) {
    constexpr int KEPT_MAX = ERROR_OUTPUT_SIZE - 1;
    failure_prepare();
    char *kept = report->error_output;
    const size_t added = size < KEPT_MAX ? size : KEPT_MAX;
    const size_t length = has_written_errors() ? strlen(kept) : 0;
    const size_t old = length < KEPT_MAX - added ? length : KEPT_MAX - added;
    memmove(kept, kept + length - old, old);
    memcpy(kept + old, (const char *)bytes + size - added, added);
    kept[old + added] = 0;
    for (char *c = kept + old; c < kept + old + added; c++)
        if ((unsigned char)*c < ' ') *c = ' ';
    report->writer = scheduler_current;
    report->writer_switch_count = scheduler_switch_count();
}

[[noreturn]] static void end_process(const char *kind, const char *call) {
    char message[100 + ERROR_OUTPUT_SIZE];
    failure_prepare();
    snprintf(message, sizeof message, "a thread calls %s%s%s", call,
             has_written_errors() ? " after printing: " : "",
             has_written_errors() ? report->error_output : "");
    failure_raise(SITE_INNERMOST, kind, message);
}

REPLACES void abort(void) { end_process("abort", "abort()"); }

REPLACES void exit(int status) {
    char call[32];
    snprintf(call, sizeof call, "exit(%d)", status);
    end_process("exit", call);
}
REPLACES_ALSO(exit, _exit);
REPLACES_ALSO(exit, _Exit);
REPLACES_ALSO(exit, quick_exit);

[[noreturn]] REPLACES void __assert_fail(const char *expression, const char *file, unsigned line,
                                         const char *function) {
    char kind[KIND_SIZE / 2], message[400];
    (void)function;
    snprintf(kind, sizeof kind, "assert(%s)", expression);
    snprintf(message, sizeof message, "%s:%u: assertion '%s' failed", file, line, expression);
    failure_raise(SITE_INNERMOST, kind, message);
}

[[noreturn]] REPLACES void __stack_chk_fail(void);
[[noreturn]] REPLACES void __stack_chk_fail(void) {
    failure_raise(SITE_INNERMOST, "stack smashing", "a buffer on the stack has overflowed");
}

/* A process is always killed, and never forks, so none of these handlers would run. */
REPLACES int __cxa_atexit(void);
REPLACES int __cxa_atexit(void) { return 0; }
REPLACES_ALSO(__cxa_atexit, __cxa_at_quick_exit);
REPLACES_ALSO(__cxa_atexit, on_exit);
REPLACES_ALSO(__cxa_atexit, __register_atfork);
