/* crash_trap.c - handlers of fatal signals jump back to the caller. */
#include "crash_trap.h"

#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <sys/time.h>

#include "base/common/simulated_libc.h"
#include "base/os/confinement/confine.h"
#include "base/os/shared_memory.h"
#include "base/os/threaded_library.h"
#include "node/catalog/node_pair.h"
#include "node/machine/shared_object.h"
#include "supervisor.h"

static const int signals[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGVTALRM};
constexpr int SIGNAL_COUNT = sizeof signals / sizeof signals[0];

static sigjmp_buf trap;

/* The handlers need their own stack, because the node may have overflowed its stack. */
static char signal_stack[1 << 16];

static void jump(int signal_number, siginfo_t *info, void *context) {
    threaded_library_offer_signal(signal_number, info, context);
    if (signal_number != SIGVTALRM) crash_record(context); /* An endless loop has no crash site. */
    siglongjmp(trap, signal_number);
}

static void set_timer(unsigned seconds) {
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){.it_value.tv_sec = seconds}, nullptr);
}

/* Go turns a nil dereference into a panic, which its node reports. A jump out of the fault would
 * instead corrupt the runtime. */
static bool is_left_to_runtime(int signal_number) {
    return shared_runtime_handles_faults() &&
           (signal_number == SIGSEGV || signal_number == SIGBUS || signal_number == SIGFPE);
}

int crash_trap_call(void (*work)(void *context), void *context, unsigned seconds) {
    struct sigaction before[SIGNAL_COUNT];
    struct sigaction catcher = {.sa_sigaction = jump,
                                .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER};
    stack_t stack = {.ss_sp = signal_stack, .ss_size = sizeof signal_stack}, stack_before;
    sigaltstack(&stack, &stack_before);
    for (int i = 0; i < SIGNAL_COUNT; i++)
        sigaction(signals[i], is_left_to_runtime(signals[i]) ? nullptr : &catcher, &before[i]);
    set_timer(seconds);
    int signal_number = sigsetjmp(trap, 1);
    if (signal_number == 0) work(context);
    simulated_libc_current = nullptr; /* The jump may have left a call of a node. */
    set_timer(0);
    for (int i = 0; i < SIGNAL_COUNT; i++) sigaction(signals[i], &before[i], nullptr);
    sigaltstack(&stack_before, nullptr);
    return signal_number;
}

/* ---- work with a hang detector ---- */

static struct {
    void (*work)(void *context);
    bool (*is_hung)(void *context);
    void *context;
    pthread_t thread;
    volatile sig_atomic_t is_working; /* `trap` is valid. */
    int signal_number;                /* The result. */
} watched;

/* The runtime of a library may have threads that accept the signal, too. */
static void tick(int signal_number) {
    (void)signal_number;
    if (!watched.is_working || !pthread_equal(pthread_self(), watched.thread)) return;
    if (!watched.is_hung(watched.context)) return;
    watched.is_working = false;
    siglongjmp(trap, SIGVTALRM);
}

static void work_watched(void *context) {
    watched.is_working = true;
    watched.work(context);
    watched.is_working = false;
}

/* The ticks follow the wall clock, because a node that deadlocks uses no CPU time. */
static void watch(void *unused) {
    (void)unused;
    const struct timeval period = {.tv_usec = 1000000 / CRASH_TRAP_TICKS_PER_SECOND};
    struct sigaction before, ticker = {.sa_handler = tick, .sa_flags = SA_RESTART | SA_ONSTACK};
    watched.thread = pthread_self();
    sigaction(SIGALRM, &ticker, &before);
    setitimer(ITIMER_REAL, &(struct itimerval){period, period}, nullptr);
    watched.signal_number = crash_trap_call(work_watched, watched.context, 0);
    watched.is_working = false;
    setitimer(ITIMER_REAL, &(struct itimerval){0}, nullptr);
    sigaction(SIGALRM, &before, nullptr);
}

int crash_trap_watch(void (*work)(void *context), bool (*is_hung)(void *context), void *context) {
    watched.work = work;
    watched.is_hung = is_hung;
    watched.context = context;
    confine_call(watch, nullptr);
    return watched.signal_number;
}

/* ---- a node from a library ---- */

/* Counts the calls of nodes. If the dry run died of `signal` in call number `fatal`, this process
 * stops before that call. `fatal` is 0 if the dry run survived. */
static struct {
    uint64_t *calls, fatal;
    int signal;
} counted;

static void count_call(void) {
    if (++*counted.calls == counted.fatal) siglongjmp(trap, counted.signal);
}

static void stop_nodes(void *simulator) { simulator_stop(simulator); }

struct dry_run {
    void (*work)(void *context);
    void *context;
    struct checks *checks;
    unsigned seconds;
    struct subprocess_progress progress;
    uint64_t calls; /* Calls of nodes, including the one in progress. */
};

static void work_in_child(void *context) {
    struct dry_run *shared = context;
    counted.calls = &shared->calls;
    set_timer(shared->seconds);
    shared->work(shared->context);
    checks_stop_machines(shared->checks);
}

/* Returns the signal that killed the child, and sets counted.fatal. Returns 0 if the child survived
 * or could not be started; the work then relies on the trap alone. */
static int dry_run(struct checks *checks, void (*work)(void *context), void *context,
                   unsigned seconds, struct crash *crash) {
    static struct dry_run *shared;
    counted.fatal = 0;
    if (shared == nullptr) shared = shared_memory_new(sizeof *shared);
    if (shared == nullptr) return 0;
    *shared =
        (struct dry_run){.work = work, .context = context, .checks = checks, .seconds = seconds};
    struct subprocess child = {
        .work = work_in_child, .context = shared, .progress = &shared->progress, .is_quiet = true};
    if (!supervisor_start(&child) || subprocess_wait(&child) == SUBPROCESS_DONE) return 0;
    if (child.state == SUBPROCESS_FAILED) subprocess_fail();
    counted.fatal = shared->calls;
    *crash = shared->progress.crash;
    if (child.signal != 0) return child.signal;
    crash->exit_status = child.exit_status;
    snprintf(crash->assertion, sizeof crash->assertion, "a node exited with status %d",
             child.exit_status);
    return CRASH_TRAP_EXITED;
}

int crash_trap_play_unforked(struct simulator *s, void (*work)(void *context), void *context,
                             unsigned seconds, struct crash *crash) {
    struct observer *observer = s->cluster->observer; /* The work may add others. */
    *crash = (struct crash){0};
    struct crash *before = crash_keep(crash);
    int signal_number = crash_trap_call(work, context, seconds);
    crash_keep(before);
    s->cluster->observer = observer;
    if (signal_number != 0) cluster_abandon(s->cluster);
    return signal_number;
}

int crash_trap_play(struct simulator *s, void (*work)(void *context), void *context,
                    unsigned seconds, struct crash *crash) {
    struct cluster *c = s->cluster;
    const struct node_impl *impl = c->impl;
    /* A node that is a separate program cannot harm this process, and a dry run would have to start
     * it again. */
    const bool has_library = node_facts(impl)->has_library;
    if (!has_library && !machine_is_forkable_library(node_machine(impl)))
        return crash_trap_play_unforked(s, work, context, seconds, crash);
    struct crash dry_run_crash = {0};
    uint64_t calls = 0;
    /* The child may reload the library, and could then not stop the nodes of an earlier run. */
    crash_trap_call(stop_nodes, s, seconds);
    c->before_call = count_call;
    counted.signal = dry_run(s->checks, work, context, seconds, &dry_run_crash);
    counted.calls = &calls;
    int signal_number = crash_trap_play_unforked(s, work, context, seconds, crash);
    c->before_call = nullptr;
    if (counted.signal != 0) *crash = dry_run_crash;
    return signal_number;
}
