/* posix_threads.c - creates, joins and ends threads. A pthread_t is the address of a struct thread,
 * so every function that takes one is replaced. */
#include <errno.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <unwind.h>

#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/clocks.h"

static struct thread *thread_of(pthread_t handle) { return (struct thread *)handle; }

REPLACES int pthread_create(pthread_t *out, const pthread_attr_t *attributes,
                            void *(*function)(void *), void *argument) {
    int detach_state = PTHREAD_CREATE_JOINABLE;
    if (attributes != nullptr) pthread_attr_getdetachstate(attributes, &detach_state);
    struct thread *thread = scheduler_spawn(function, argument, 0);
    thread->is_detached = detach_state == PTHREAD_CREATE_DETACHED;
    *out = (pthread_t)thread;
    return 0;
}

static int join_until(struct thread *thread, void **result, uint64_t deadline_us) {
    if (thread == scheduler_current) return EDEADLK;
    if (thread->is_detached) return EINVAL;
    while (thread->state != THREAD_DONE)
        if (!clocks_wait((struct wait){WAIT_JOIN, thread, deadline_us, &thread->id}))
            return ETIMEDOUT;
    if (result != nullptr) *result = thread->result;
    free(thread);
    return 0;
}

REPLACES int pthread_join(pthread_t handle, void **result) {
    return join_until(thread_of(handle), result, DEADLINE_NEVER);
}

REPLACES int pthread_tryjoin_np(pthread_t handle, void **result) {
    const int error = join_until(thread_of(handle), result, 0);
    return error == ETIMEDOUT ? EBUSY : error;
}

REPLACES int pthread_clockjoin_np(pthread_t handle, void **result, clockid_t clock,
                                  const struct timespec *time) {
    if (!clocks_is_valid_timeout(clock, nullptr)) return EINVAL;
    if (!clocks_is_valid_timeout(clock, time) && thread_of(handle)->state != THREAD_DONE)
        return EINVAL;
    return join_until(thread_of(handle), result, clocks_deadline_at(clock, time));
}

REPLACES int pthread_timedjoin_np(pthread_t handle, void **result, const struct timespec *time) {
    return pthread_clockjoin_np(handle, result, CLOCK_REALTIME, time);
}

REPLACES int pthread_detach(pthread_t handle) {
    struct thread *thread = thread_of(handle);
    if (thread->is_detached) return EINVAL;
    if (thread->state == THREAD_DONE) free(thread);
    else thread->is_detached = true;
    return 0;
}

/* ---- pthread_exit() ----
 *
 * It unwinds the stack, which runs the destructors of C++. C has no unwind tables for
 * pthread_cleanup_push(), which instead registers a jump buffer. Its private words link the buffers,
 * and hold the stack pointer of their function. */

enum { OUTER_BUFFER, BUFFER_STACK };

REPLACES void __pthread_register_cancel(__pthread_unwind_buf_t *buffer);
REPLACES void __pthread_register_cancel(__pthread_unwind_buf_t *buffer) {
    buffer->__pad[OUTER_BUFFER] = scheduler_current->storage.cleanups;
    buffer->__pad[BUFFER_STACK] = __builtin_dwarf_cfa();
    scheduler_current->storage.cleanups = buffer;
}
REPLACES_ALSO(__pthread_register_cancel, __pthread_register_cancel_defer);

REPLACES void __pthread_unregister_cancel(__pthread_unwind_buf_t *buffer);
REPLACES void __pthread_unregister_cancel(__pthread_unwind_buf_t *buffer) {
    scheduler_current->storage.cleanups = buffer->__pad[OUTER_BUFFER];
}
REPLACES_ALSO(__pthread_unregister_cancel, __pthread_unregister_cancel_restore);

static _Unwind_Reason_Code stop_unwinding(int version, _Unwind_Action actions,
                                          _Unwind_Exception_Class type,
                                          struct _Unwind_Exception *exception,
                                          struct _Unwind_Context *context, void *unused) {
    (void)version, (void)type, (void)unused;
    __pthread_unwind_buf_t *buffer = scheduler_current->storage.cleanups;
    const bool is_at_end = (actions & _UA_END_OF_STACK) != 0;
    const bool is_at_buffer =
        buffer != nullptr && _Unwind_GetCFA(context) >= (uintptr_t)buffer->__pad[BUFFER_STACK];
    if (!is_at_end && !is_at_buffer) return _URC_NO_REASON;
    free(exception);
    if (buffer == nullptr) scheduler_exit(scheduler_current->result);
    __pthread_unregister_cancel(buffer);
    _longjmp((struct __jmp_buf_tag *)(void *)buffer, 1);
}

static void forbid_catching(_Unwind_Reason_Code reason, struct _Unwind_Exception *exception) {
    (void)reason, (void)exception;
    threaded_panic("pthread_exit is caught", "a catch block ends the unwinding of pthread_exit()");
}

[[noreturn]] REPLACES void __pthread_unwind_next(void);
[[noreturn]] REPLACES void __pthread_unwind_next(void) {
    struct _Unwind_Exception *exception = calloc(1, sizeof *exception);
    exception->exception_cleanup = forbid_catching;
    _Unwind_ForcedUnwind(exception, stop_unwinding, nullptr);
    abort();
}

REPLACES void pthread_exit(void *result) {
    if (!scheduler_is_in_thread() || scheduler_is_observing())
        kernel_unsupported("pthread_exit", "the caller is not a thread of its own");
    scheduler_current->result = result;
    __pthread_unwind_next();
}

REPLACES int pthread_cancel(pthread_t handle) {
    (void)handle;
    kernel_unsupported("pthread_cancel", "ask the thread to return instead");
}

/* ---- identities and attributes ---- */

REPLACES pthread_t pthread_self(void) { return (pthread_t)scheduler_current; }
REPLACES_ALSO(pthread_self, thrd_current);

REPLACES_UNDECLARED(pid_t, pthread_gettid_np, (pthread_t handle)) { return thread_of(handle)->id; }

REPLACES int pthread_setname_np(pthread_t handle, const char *name) {
    struct thread *thread = thread_of(handle);
    if (strlen(name) >= sizeof thread->name) return ERANGE;
    memcpy(thread->name, name, strlen(name) + 1);
    return 0;
}

REPLACES int pthread_getname_np(pthread_t handle, char *name, size_t size) {
    if (size < sizeof thread_of(handle)->name) return ERANGE;
    snprintf(name, size, "%s", thread_of(handle)->name);
    return 0;
}

REPLACES int pthread_getattr_np(pthread_t handle, pthread_attr_t *attributes) {
    const struct thread *thread = thread_of(handle);
    if (thread->stack == nullptr) return ENOENT;
    pthread_attr_init(attributes);
    if (thread->is_detached) pthread_attr_setdetachstate(attributes, PTHREAD_CREATE_DETACHED);
    return pthread_attr_setstack(attributes, thread->stack, THREADED_STACK_SIZE);
}

REPLACES int pthread_getcpuclockid(pthread_t handle, clockid_t *out) {
    (void)handle;
    *out = CLOCK_THREAD_CPUTIME_ID;
    return 0;
}

REPLACES int pthread_getschedparam(pthread_t handle, int *policy, struct sched_param *parameters) {
    (void)handle;
    *policy = SCHED_OTHER;
    *parameters = (struct sched_param){0};
    return 0;
}

/* Priorities and processors mean nothing here, and no thread is ever cancelled. */
REPLACES int sched_getcpu(void) { return 0; }
REPLACES_ALSO(sched_getcpu, sched_setaffinity);
REPLACES_ALSO(sched_getcpu, sched_setscheduler);
REPLACES_ALSO(sched_getcpu, sched_getscheduler);
REPLACES_ALSO(sched_getcpu, sched_setparam);
REPLACES_ALSO(sched_getcpu, sched_get_priority_min);
REPLACES_ALSO(sched_getcpu, sched_get_priority_max);
REPLACES_ALSO(sched_getcpu, getpriority);
REPLACES_ALSO(sched_getcpu, setpriority);
REPLACES_ALSO(sched_getcpu, pthread_setaffinity_np);
REPLACES_ALSO(sched_getcpu, pthread_setschedparam);
REPLACES_ALSO(sched_getcpu, pthread_setschedprio);
REPLACES_ALSO(sched_getcpu, pthread_testcancel);

REPLACES int pthread_setcancelstate(int state, int *previous) {
    (void)state;
    if (previous != nullptr) *previous = PTHREAD_CANCEL_ENABLE; /* Also PTHREAD_CANCEL_DEFERRED. */
    return 0;
}
REPLACES_ALSO(pthread_setcancelstate, pthread_setcanceltype);

REPLACES int pthread_kill(pthread_t handle, int number);
REPLACES int pthread_kill(pthread_t handle, int number) {
    (void)handle;
    if (number != 0) kernel_unsupported("pthread_kill", "signals are not simulated");
    return 0;
}

/* ---- the functions of threaded.h ---- */

void threaded_quiet_begin(void) { scheduler_current->quiet_depth++; }

void threaded_quiet_end(void) {
    if (scheduler_current->quiet_depth > 0) scheduler_current->quiet_depth--;
}

bool threaded_preempt_blocks(bool is_allowed) {
    const bool was_allowed = !scheduler_current->ignores_blocks;
    scheduler_current->ignores_blocks = !is_allowed;
    return was_allowed;
}
