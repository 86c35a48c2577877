/* spin_loops.c - finds loops that change nothing, by executing them one instruction at a time.
 *
 * A tick comes at no particular instruction, so a run would not repeat if the tick suspended a thread.
 * It only starts an examination, which has no effect unless it proves that the thread spins. */
#include "spin_loops.h"

#ifdef __x86_64__

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <ucontext.h>

#include "base/os/threaded_entry.h"
#include "linux/kernel/random_bytes.h"
#include "linux/kernel/threads/scheduler.h"
#include "linux/kernel/threads/spin_proof.h"
#include "process_failure.h"
#include "process_memory.h"

enum {
    KNOWN_SLOTS = 4096,
    /* Of two pending signals, the one with the higher number interrupts the handler of the other,
     * and does not see the thread. That must not be the ordinary tick. */
    EXTRA_TICK_SIGNAL = SIGPWR,
    TRAP_FLAG = 0x100
};

struct kernel_action {
    void (*handler)(int, siginfo_t *, void *);
    uint64_t flags, restorer, mask;
};

/* It belongs to no process. */
static struct watch {
    uint64_t progress;   /* At the last ordinary tick. */
    uint32_t idle_ticks; /* Those without progress. */
    volatile bool is_stepping;
    uint32_t steps_at_tick;
    struct kernel_action displaced; /* Of SIGTRAP. */
    struct spin_proof current;
    bool is_of_known_loop;
    greg_t known[KNOWN_SLOTS]; /* A hash set of those in the loops that have been found. */
    uint32_t known_count;
    long timer_owner; /* A child inherits no timer. */
} *watch;

void spin_loops_prepare(void) { watch = kernel_map_shared(0, sizeof *watch); }

static greg_t *registers_of(void *context) { return ((ucontext_t *)context)->uc_mcontext.gregs; }

static greg_t *slot_of(greg_t address) {
    uint64_t i = random_step(&(uint64_t){(uint64_t)address}) % KNOWN_SLOTS;
    while (watch->known[i] != 0 && watch->known[i] != address) i = (i + 1) % KNOWN_SLOTS;
    return &watch->known[i];
}

static bool is_known(greg_t address) { return *slot_of(address) == address; }

/* ---- stepping ---- */

static void on_step(int number, siginfo_t *, void *context);

static void swap_action(int number, const struct kernel_action *wanted, struct kernel_action *old) {
    REAL(rt_sigaction, number, wanted, old, sizeof old->mask);
}

static bool can_step(void *context) {
    if (!failure_interrupts_thread(context) || scheduler_is_observing() || failure_has_occurred())
        return false;
    return spin_proof_can_step(registers_of(context));
}

/* The handler runs on the thread's own stack, so it can wait. It borrows the restorer of the tick,
 * whose system call is not trapped. */
static void start_stepping(void *context, bool is_of_known_loop) {
    if (!can_step(context)) return;
    watch->current = (struct spin_proof){.steps = 1};
    watch->is_of_known_loop = is_of_known_loop;
    watch->steps_at_tick = 0;
    watch->progress = scheduler_progress();
    watch->is_stepping = true;
    struct kernel_action action = {0};
    swap_action(THREADED_TICK_SIGNAL, nullptr, &action);
    action.handler = on_step;
    action.flags &= ~(uint64_t)SA_ONSTACK;
    swap_action(SIGTRAP, &action, &watch->displaced);
    registers_of(context)[REG_EFL] |= TRAP_FLAG;
}

static void stop_stepping(void *context) {
    registers_of(context)[REG_EFL] &= ~TRAP_FLAG;
    swap_action(SIGTRAP, &watch->displaced, nullptr);
    watch->is_stepping = false;
}

/* ---- laps ---- */

/* A loop that has spun once will spin again, and each time would cost three ordinary ticks. */
static void remember_loop(void) {
    for (uint32_t i = 0; i < watch->current.lap_steps; i++) {
        if (is_known(watch->current.lap[i]) || watch->known_count == KNOWN_SLOTS / 2) continue;
        *slot_of(watch->current.lap[i]) = watch->current.lap[i];
        watch->known_count++;
    }
}

/* These come as often as the kernel allows, and only start the examination of known loops. */
static void start_extra_ticks(void) {
    const long process = REAL(getpid, 0);
    if (watch->timer_owner == process) return;
    watch->timer_owner = process;
    struct kernel_action action = {0};
    swap_action(THREADED_TICK_SIGNAL, nullptr, &action);
    swap_action(EXTRA_TICK_SIGNAL, &action, nullptr);
    const struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = EXTRA_TICK_SIGNAL};
    const struct timespec period = {.tv_nsec = 1000L * 1000};
    int timer = 0;
    if (REAL(timer_create, CLOCK_THREAD_CPUTIME_ID, &event, &timer) == 0)
        REAL(timer_settime, timer, 0, (&(struct itimerspec){period, period}));
}

static void on_step(int number, siginfo_t *info, void *context) {
    const greg_t *registers = registers_of(context);
    if (info->si_code != TRAP_TRACE) {
        stop_stepping(context);
        failure_on_signal(number, info, context);
    } else if (!can_step(context) || scheduler_progress() != watch->progress ||
               spin_proof_has_failed(&watch->current) ||
               (watch->is_of_known_loop && !is_known(registers[REG_RIP]))) {
        stop_stepping(context);
    } else if (spin_proof_add(&watch->current, registers,
                              ((ucontext_t *)context)->uc_mcontext.fpregs)) {
        remember_loop();
        start_extra_ticks();
        stop_stepping(context);
        scheduler_spin();
        start_stepping(context, true);
    }
}

/* ---- ticks ---- */

/* A debugger would stop at each step, and not pass the signal on. */
static bool is_debugged(void) {
    static const char label[] = "TracerPid:\t";
    char status[512] = "";
    const long file = REAL(open, "/proc/self/status", O_RDONLY);
    if (file < 0) return false;
    REAL(read, file, status, sizeof status - 1);
    REAL(close, file);
    const char *line = strstr(status, label);
    return line != nullptr && line[sizeof label - 1] != '0';
}

/* A long computation is examined ever more rarely. Two processes can show the same progress by chance,
 * so one idle tick is not enough. */
static bool is_suspect(void) {
    watch->idle_ticks = scheduler_progress() == watch->progress ? watch->idle_ticks + 1 : 0;
    watch->progress = scheduler_progress();
    return watch->idle_ticks > 1 && (watch->idle_ticks & (watch->idle_ticks - 1)) == 0;
}

bool spin_loops_on_signal(int number, void *context) {
    const bool is_extra = number == EXTRA_TICK_SIGNAL;
    if (watch == nullptr || (!is_extra && number != THREADED_TICK_SIGNAL)) return false;
    if (watch->is_stepping) {
        if (is_extra) return true;
        /* No steps come if the thread has crashed, or if an emulator ignores the trap flag. */
        if (watch->steps_at_tick == watch->current.steps) stop_stepping(context);
        watch->steps_at_tick = watch->current.steps;
        return true;
    }
    if (!failure_interrupts_thread(context)) return is_extra;
    if (!is_extra && is_suspect() && !is_debugged()) start_stepping(context, false);
    else if (is_extra && is_known(registers_of(context)[REG_RIP])) start_stepping(context, true);
    return is_extra || watch->is_stepping;
}

#else

void spin_loops_prepare(void) {}

bool spin_loops_on_signal(int number, void *context) {
    (void)number, (void)context;
    return false;
}

#endif
