/* large_stack.c - a process cannot raise its hard limit, but that limit does not apply to a new thread. */
#include "large_stack.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>

#include "large_memory.h"
#include "os_error.h"

constexpr int STACK_SIZE = 8 << 20;
constexpr int RESERVED_SIZE = STACK_SIZE / 2;

struct stack_call {
    void (*function)(void *context);
    void *context;
    sigset_t blocked; /* The signal mask of the caller. */
};

static void *run_call(void *argument) {
    const struct stack_call *call = argument;
    pthread_sigmask(SIG_SETMASK, &call->blocked, nullptr);
    call->function(call->context);
    return nullptr;
}

/* The waiting thread blocks all signals, so that they interrupt the thread that does the work. */
static bool call_in_thread(struct stack_call *call) {
    pthread_t thread;
    pthread_attr_t attributes;
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &call->blocked);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, STACK_SIZE);
    const int error = pthread_create(&thread, &attributes, run_call, call);
    if (error == 0) pthread_join(thread, nullptr);
    pthread_attr_destroy(&attributes);
    pthread_sigmask(SIG_SETMASK, &call->blocked, nullptr);
    errno = error;
    return error == 0 || os_fail("pthread_create");
}

/* Linux extends the stack down to the lowest address that is used. Without the assembly, a compiler may shorten the array. */
static __attribute__((noinline)) void extend_stack(void) {
    char unused[RESERVED_SIZE];
    unused[0] = 0;
    __asm__ volatile("" : : "r"(unused) : "memory");
}

/* The stack counts towards `ulimit -v`. If it had to grow after other allocations have used that up,
 * the process would get SIGSEGV, which looks like a crash of a node. */
static bool reserve_stack(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) return true;
    void *room = large_memory_new(STACK_SIZE);
    if (room == nullptr) return os_fail("mmap");
    large_memory_free(room, STACK_SIZE);
    extend_stack();
    return true;
}

bool large_stack_call(void (*function)(void *context), void *context) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur < STACK_SIZE)
        return call_in_thread(&(struct stack_call){.function = function, .context = context});
    if (!reserve_stack()) return false;
    function(context);
    return true;
}
