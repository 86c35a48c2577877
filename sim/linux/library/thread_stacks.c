/* thread_stacks.c - each thread unwinds its own stack, and the program names the functions. */
#include "thread_stacks.h"

#include <dlfcn.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unwind.h>

#include "inline_calls.h"
#include "linux/kernel/threads/scheduler.h"
#include "process_constructors.h"
#include "runtime_objects.h"
#include "runtime_services.h"

enum {
    FRAMES_MAX = 64,
    FAILED_FRAMES = 24, /* Shown of the thread that has failed, */
    OTHER_FRAMES = 4,   /* and of any other. The stacks of all nodes share a few kilobytes. */
    GROUPS_MAX = 48,
    LINE_SIZE = 400
};

struct stack {
    uintptr_t functions[FRAMES_MAX];
    const char *names[FRAMES_MAX];
    size_t depth, name_count;
};

/* Threads that wait in the same way at the same place. */
struct group {
    const struct thread *first;
    uint32_t count;
    char place[LINE_SIZE];
};

/* It belongs to no process. */
static struct scratch {
    struct group groups[GROUPS_MAX];
    char waits[8000];
    struct stack kept;
} *scratch;

static const struct thread *kept_thread;
static uintptr_t own_begin, own_end; /* The runtime's code. */
static bool is_unwinding;

/* ---- frames ---- */

static _Unwind_Reason_Code add_frame(struct _Unwind_Context *context, void *argument) {
    struct stack *stack = argument;
    const uintptr_t function = _Unwind_GetRegionStart(context);
    int is_interrupted = 0;
    _Unwind_GetIPInfo(context, &is_interrupted);
    if (is_interrupted) stack->depth = 0; /* The frames so far are those of a signal handler. */
    if (function != 0) stack->functions[stack->depth++] = function;
    return stack->depth < FRAMES_MAX ? _URC_NO_REASON : _URC_END_OF_STACK;
}

/* A libgcc that was built for glibc 2.34 or earlier, as that of conda-forge is, finds its tables with
 * this function, which lists only the namespace of its caller. The stack of a thread that got a signal
 * begins with the program's handler, so the unwinder must see the program's namespace, too. */
REPLACES int dl_iterate_phdr(int (*visit)(struct dl_phdr_info *, size_t, void *), void *context) {
    static typeof(dl_iterate_phdr) *real;
    if (real == nullptr) *(void **)&real = dlsym(RTLD_NEXT, "dl_iterate_phdr");
    const int result = real(visit, context);
    return result == 0 && is_unwinding ? runtime_services->visit_objects(visit, context) : result;
}

static void unwind(void *stack) {
    threaded_quiet_begin();
    is_unwinding = true;
    _Unwind_Backtrace(add_frame, stack);
    is_unwinding = false;
    threaded_quiet_end();
}

void stacks_keep_own(void) {
    kept_thread = scheduler_current;
    scratch->kept.depth = 0;
    unwind(&scratch->kept);
}

/* The program omits the frames of the system's shared libraries. Only their names reveal those of a
 * standard library that is linked statically, or that consists of templates. */
static bool is_standard_library(const char *name) {
    static const char prefixes[] =
        "std:: core:: alloc:: panic_ rust_ __rust __rdl_ __rg_ _Unwind "
        "execute_native_thread_routine "
        "__cxa_ __cxx __gnu_cxx:: __gxx_ __gcc_ __gthread_ __libcpp_ __clang_ __pstl:: "
        "__dynamic_cast __once_proxy __stack_chk_ __pthread_cleanup_ __static_initialization_ ";
    for (const char *prefix = prefixes; *prefix != 0; prefix = strchr(prefix, ' ') + 1)
        if (strncmp(name, prefix, strcspn(prefix, " ")) == 0) return true;
    return false;
}

/* A site is part of a signature, and known-findings files hold signatures whose sites have skipped
 * every name that starts with two underscores. Stacks show such names, as WiredTiger has them. */
enum filter { FILTER_NOTHING, FILTER_FOR_STACK, FILTER_FOR_SITE };

static bool is_omitted(const char *name, enum filter filter) {
    if (filter == FILTER_FOR_SITE && strncmp(name, "__", 2) == 0) return true;
    return filter != FILTER_NOTHING && is_standard_library(name);
}

static bool is_own(uintptr_t function) { return function >= own_begin && function < own_end; }

static void add_names(struct stack *stack, enum filter filter) {
    for (size_t i = 0; i < stack->depth; i++) {
        if (is_own(stack->functions[i])) continue;
        const char *name = runtime_services->function_name(stack->functions[i]);
        if (name != nullptr && !is_omitted(name, filter)) stack->names[stack->name_count++] = name;
    }
}

/* A lambda may have been inlined into a template of the standard library, which is then all that
 * remains of the program's code. */
static void capture(struct thread *thread, struct stack *stack, enum filter filter) {
    stack->depth = stack->name_count = 0;
    if (thread == kept_thread) *stack = scratch->kept;
    else if (thread == scheduler_current) unwind(stack);
    else if (thread->context != nullptr) scheduler_visit(thread, unwind, stack);
    else stack->functions[stack->depth++] = (uintptr_t)thread->function;
    scheduler_enter_host();
    add_names(stack, filter);
    if (stack->name_count == 0) add_names(stack, FILTER_NOTHING);
    scheduler_leave_host();
}

/* The first use initializes the unwinder. Without that, it would abort if a library with a static
 * copy of it threw an exception through pthread_once(). */
void stacks_prepare(void) {
    const struct runtime_object *own = &runtime_objects[0];
    struct stack stack = {0};
    if (scratch != nullptr) return;
    unwind(&stack);
    scratch = kernel_map_shared(0, sizeof *scratch);
    own_begin = own->base;
    own_end = (uintptr_t)own->dynamic;
}

/* ---- sites ---- */

const char *stacks_innermost(struct thread *thread) {
    struct stack stack;
    capture(thread, &stack, FILTER_FOR_SITE);
    return stack.name_count > 0 ? stack.names[0] : nullptr;
}

static const char *first_by_name(const char *a, const char *b) {
    return a == nullptr || (b != nullptr && strcmp(b, a) < 0) ? b : a;
}

/* The outer half of the frames that were seen belongs to the cycle, if there is one. */
const char *stacks_recursive(struct thread *thread) {
    struct stack stack;
    capture(thread, &stack, FILTER_FOR_SITE);
    if (stack.depth < FRAMES_MAX) return stack.name_count > 0 ? stack.names[0] : nullptr;
    const char *name = nullptr;
    for (size_t i = stack.name_count / 2; i < stack.name_count; i++)
        name = first_by_name(name, stack.names[i]);
    return name;
}

const char *stacks_deadlocked(void) {
    const char *name = nullptr;
    for (struct thread *t = scheduler_oldest; t != nullptr; t = t->newer)
        if (t->is_in_deadlock) name = first_by_name(name, stacks_innermost(t));
    return name;
}

const char *stacks_caller(void) {
    struct stack stack = {0};
    stacks_prepare();
    unwind(&stack);
    const bool was_trapping = inline_calls_trap(false);
    add_names(&stack, FILTER_FOR_STACK);
    inline_calls_trap(was_trapping);
    return stack.name_count > 0 ? stack.names[0] : nullptr;
}

/* ---- text ---- */

struct writer {
    char *text;
    size_t size, length;
};

__attribute__((format(printf, 2, 3))) static void add(struct writer *w, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(w->text + w->length, w->size - w->length, format, arguments);
    va_end(arguments);
    w->length += strlen(w->text + w->length);
}

static void add_frames(struct writer *w, struct thread *thread, const char *separator, size_t max) {
    struct stack stack;
    capture(thread, &stack, FILTER_FOR_STACK);
    for (size_t i = 0; i < stack.name_count && i < max; i++)
        add(w, "%s%s", i > 0 ? separator : "", stack.names[i]);
}

static void add_identity(struct writer *w, const struct thread *thread) {
    add(w, "thread %d", thread->id);
    if (thread->name[0] != 0) add(w, " (%s)", thread->name);
}

static void add_state(struct writer *w, const struct thread *thread) {
    static const char *const reasons[] = {
        [WAIT_MUTEX] = "mutex",         [WAIT_RWLOCK] = "rwlock",
        [WAIT_JOIN] = "join",           [WAIT_CONDITION] = "condition",
        [WAIT_SEMAPHORE] = "semaphore", [WAIT_BARRIER] = "barrier",
        [WAIT_ONCE] = "once",           [WAIT_FUTEX] = "futex",
        [WAIT_SLEEP] = "sleep",         [WAIT_POLL] = "polling",
        [WAIT_SYNC] = "sync",           [WAIT_STALL] = "stall",
        [WAIT_FILE_LOCK] = "file lock", [WAIT_DESCRIPTOR] = "descriptor"};
    const struct wait *wait = &thread->wait;
    if (thread->state != THREAD_WAITING)
        add(w, "[%s]", thread->state == THREAD_RUNNING ? "running" : "ready");
    else if (wait->owner != nullptr && *wait->owner != 0)
        add(w, "[%s of thread %d]", reasons[wait->reason], *wait->owner);
    else add(w, "[%s]", reasons[wait->reason]);
}

static bool waits_for_lock(const struct thread *thread) {
    return thread->state == THREAD_WAITING &&
           (thread->wait.reason == WAIT_MUTEX || thread->wait.reason == WAIT_RWLOCK);
}

/* The likely causes of a failure come first, because a report may be abridged. */
constexpr int RANKS = 3;
static int rank_of(const struct thread *thread) {
    return thread->is_in_deadlock ? 0 : waits_for_lock(thread) ? 1 : 2;
}

/* Returns the new number of groups. */
static size_t add_to_group(struct thread *thread, size_t count) {
    struct group added = {.first = thread, .count = 1};
    struct writer place = {.text = added.place, .size = sizeof added.place};
    add_state(&place, thread);
    add(&place, ": ");
    add_frames(&place, thread, " < ", OTHER_FRAMES);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(scratch->groups[i].place, added.place) != 0) continue;
        scratch->groups[i].count++;
        return count;
    }
    if (count < GROUPS_MAX) scratch->groups[count++] = added;
    return count;
}

static void add_threads(struct writer *w, const struct thread *omitted) {
    size_t count = 0;
    for (int rank = 0; rank < RANKS; rank++)
        for (struct thread *t = scheduler_oldest; t != nullptr; t = t->newer)
            if (t != omitted && rank_of(t) == rank) count = add_to_group(t, count);
    for (const struct group *group = scratch->groups; group < scratch->groups + count; group++) {
        if (w->length > 0) add(w, "\n");
        if (group->count > 1) add(w, "%" PRIu32 " threads", group->count);
        else add_identity(w, group->first);
        add(w, " %s", group->place);
    }
}

void stacks_describe_failure(char *text, size_t size, const char *message, struct thread *failed) {
    struct writer w = {.text = text, .size = size};
    add(&w, "%s", message);
    if (failed != nullptr) {
        add(&w, "\n");
        add_identity(&w, failed);
        add(&w, " ");
        add_state(&w, failed);
        add(&w, ": ");
        add_frames(&w, failed, "\n    < ", FAILED_FRAMES);
    }
    add_threads(&w, failed);
}

/* The last line names the oldest thread that waits for a lock, which the signature of a liveness
 * failure includes. */
const char *stacks_describe_waits(const char *preface) {
    struct writer w = {.text = scratch->waits, .size = sizeof scratch->waits - LINE_SIZE};
    const char *warning = constructors_warning();
    add(&w, "%s", preface != nullptr ? preface : "");
    if (warning != nullptr) add(&w, "%s%s", w.length > 0 ? "\n" : "", warning);
    add_threads(&w, nullptr);
    struct thread *blocked = scheduler_oldest;
    while (blocked != nullptr && !waits_for_lock(blocked)) blocked = blocked->newer;
    const char *call = blocked != nullptr ? stacks_innermost(blocked) : nullptr;
    w.size += LINE_SIZE;
    if (call != nullptr) add(&w, "\nblocked in %s", call);
    return w.text;
}

void stacks_log_stall(uint64_t duration_us) {
    char line[LINE_SIZE];
    struct writer w = {.text = line, .size = sizeof line};
    add_identity(&w, scheduler_current);
    add(&w, " stalls for %" PRIu64 " us in ", duration_us);
    add_frames(&w, scheduler_current, " < ", OTHER_FRAMES);
    kernel_host->log(kernel_host, line);
}
