#include "program_signals.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/socket.h>

#include "link_host.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/files/page_cache.h"
#include "linux/kernel/sockets/socket_calls.h"
#include "linux/kernel/threads/clocks.h"
#include "program_symbols.h"
#include "program_threads.h"
#include "program_timers.h"

constexpr int SIGNAL_MAX = 64;
constexpr int HANDLER_DEFAULT = 0;
constexpr int HANDLER_IGNORE = 1;

/* It has the layout of Linux. */
static struct action {
    uint64_t handler, flags, restorer, mask;
} actions[SIGNAL_MAX + 1];

static uint64_t process_pending;
static const struct waitable signalfd_type;

static uint64_t set_of(int number) { return UINT64_C(1) << (number - 1); }

static int first_pending(const struct task *task, uint64_t among) {
    return __builtin_ffsl((long)((task->pending | process_pending) & among));
}

/* Returns the signal's number, or 0. */
static int take_pending(struct task *task, uint64_t among, siginfo_t *out) {
    const int number = first_pending(task, among);
    if (number == 0) return 0;
    memset(out, 0, sizeof *out);
    out->si_signo = number;
    out->si_code = number == SIGTERM ? SI_USER : SI_TKILL;
    out->si_pid = program_id();
    const bool is_own = task->pending & set_of(number);
    if (!program_timers_take_signal(is_own ? task->id : 0, out))
        *(is_own ? &task->pending : &process_pending) &= ~set_of(number);
    return number;
}

static bool is_ignored(int number) {
    const bool is_harmless =
        number == SIGCHLD || number == SIGURG || number == SIGWINCH || number == SIGCONT;
    return actions[number].handler == HANDLER_IGNORE ||
           (actions[number].handler == HANDLER_DEFAULT && is_harmless);
}

/* ---- sending ---- */

static bool interrupt(struct task *task, int number) {
    const uint64_t wanted = task->awaited | (is_ignored(number) ? 0 : ~task->blocked);
    if (!(wanted & set_of(number))) return false;
    scheduler_interrupt(task->thread);
    return true;
}

static void announce_to_descriptors(void) {
    for (int i = 0; i < descriptor_range.limit; i++)
        if (readiness_state(description_of(i), &signalfd_type) != nullptr)
            readiness_announce(description_of(i), POLLIN);
}

void signals_send_to_process(int number) {
    process_pending |= set_of(number);
    for (struct task *task = tasks; task != nullptr; task = task->next)
        if (interrupt(task, number)) return;
    announce_to_descriptors();
}

long signals_send_to_task(int id, int number) {
    struct task *task = tasks;
    while (task != nullptr && task->id != id) task = task->next;
    if (task == nullptr) return -ESRCH;
    if (number <= 0 || number > SIGNAL_MAX) return number == 0 ? 0 : -EINVAL;
    task->pending |= set_of(number);
    if (!interrupt(task, number)) announce_to_descriptors();
    return 0;
}

void signals_withdraw(int id, int number) {
    if (id == 0) process_pending &= ~set_of(number);
    for (struct task *task = tasks; task != nullptr; task = task->next)
        if (task->id == id) task->pending &= ~set_of(number);
}

long signals_kill(int id, int number) {
    if (number < 0 || number > SIGNAL_MAX) return -EINVAL;
    if (id != 0 && id != program_id()) return -ESRCH;
    if (number != 0) signals_send_to_process(number);
    return 0;
}

long signals_after_write(int flags, long result) {
    if (result == -EPIPE && !(flags & MSG_NOSIGNAL) && !is_ignored(SIGPIPE))
        signals_send_to_task(task_current()->id, SIGPIPE);
    return result;
}

/* ---- handlers ---- */

struct frame {
    ucontext_t context;
    siginfo_t info;
    alignas(64) char vectors[VECTORS_SIZE];
};

[[noreturn]] static void die(int number, const char *function) {
    page_cache_write_back();
    link_end(CALL(LINK_KILLED, .number = (uint64_t)number), "%s",
             function != nullptr ? function : "");
}

static bool is_on_signal_stack(const struct task *task) {
    const uint64_t pointer = (uint64_t)task->registers.general[REG_RSP];
    return pointer - (uint64_t)task->signal_stack.ss_sp < task->signal_stack.ss_size;
}

static void enter_handler(struct task *task, const siginfo_t *info) {
    constexpr int RED_ZONE = 128;
    constexpr int DIRECTION_FLAG = 0x400;
    struct action *action = &actions[info->si_signo];
    greg_t *r = task->registers.general;
    uint64_t top = (uint64_t)r[REG_RSP] - RED_ZONE;
    if ((action->flags & SA_ONSTACK) && task->signal_stack.ss_size > 0 && !is_on_signal_stack(task))
        top = (uint64_t)task->signal_stack.ss_sp + task->signal_stack.ss_size;
    struct frame *frame = (struct frame *)(top - top % alignof(struct frame)) - 1;
    frame->info = *info;
    frame->context = (ucontext_t){
        .uc_stack = task->signal_stack,
        .uc_mcontext.fpregs = memcpy(frame->vectors, task->registers.vectors, VECTORS_SIZE),
        .uc_sigmask = {{task->has_call_mask ? task->blocked_after_call : task->blocked}}};
    memcpy(frame->context.uc_mcontext.gregs, r, sizeof(gregset_t));
    uint64_t *return_address = (uint64_t *)frame - 1;
    *return_address = action->restorer;
    r[REG_RSP] = (greg_t)return_address;
    r[REG_RIP] = (greg_t)action->handler;
    r[REG_RDI] = info->si_signo;
    r[REG_RSI] = (greg_t)&frame->info;
    r[REG_RDX] = (greg_t)&frame->context;
    r[REG_EFL] &= ~DIRECTION_FLAG;
    processor_clear_vectors(&task->registers);
    task->has_call_mask = false;
    task->blocked |= action->mask | (action->flags & SA_NODEFER ? 0 : set_of(info->si_signo));
    if (action->flags & SA_RESETHAND) action->handler = HANDLER_DEFAULT;
}

long signals_leave_handler(void) {
    struct task *task = task_current();
    const struct frame *frame = (const struct frame *)task->registers.general[REG_RSP];
    memcpy(task->registers.general, frame->context.uc_mcontext.gregs, sizeof(gregset_t));
    memcpy(task->registers.vectors, frame->vectors, VECTORS_SIZE);
    memcpy(&task->blocked, &frame->context.uc_sigmask, sizeof task->blocked);
    return task->registers.general[REG_RAX];
}

void signals_deliver_pending(void) {
    struct task *task = task_current();
    siginfo_t info;
    for (int number; (number = take_pending(task, ~task->blocked | set_of(SIGKILL), &info)) != 0;) {
        if (is_ignored(number)) continue;
        if (actions[number].handler == HANDLER_DEFAULT) die(number, nullptr);
        enter_handler(task, &info);
    }
    if (task->has_call_mask) task->blocked = task->blocked_after_call;
    task->has_call_mask = task->thread->is_interrupted = false;
}

void signals_deliver_fault(const siginfo_t *info) {
    struct task *task = task_current();
    const int number = info->si_signo;
    if (actions[number].handler <= HANDLER_IGNORE || (task->blocked & set_of(number)))
        die(number, symbols_function_at((uint64_t)task->registers.general[REG_RIP]));
    enter_handler(task, info);
}

static bool is_among(long call, const long *calls, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (calls[i] == call) return true;
    return false;
}

/* Linux never restarts a call on a socket with a timeout, because that would begin anew. */
static bool may_restart(long call, int descriptor) {
    static const long receiving[] = {SYS_read,    SYS_readv,  SYS_recvfrom,
                                     SYS_recvmsg, SYS_accept, SYS_accept4},
                      sending[] = {SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg};
    const bool is_sending = is_among(call, sending, sizeof sending / sizeof sending[0]);
    if (is_sending || is_among(call, receiving, sizeof receiving / sizeof receiving[0]))
        return !socket_has_timeout(description_of(descriptor), is_sending);
    return call == SYS_open || call == SYS_openat;
}

/* Another task may have taken a signal of the process meanwhile. */
bool signals_restart(long call, int descriptor) {
    const int number = first_pending(task_current(), ~task_current()->blocked);
    if (number == 0) return call != SYS_rt_sigreturn;
    return (actions[number].flags & SA_RESTART) && may_restart(call, descriptor);
}

/* ---- waits that a signal ends ---- */

void signals_mask_call(const uint64_t *mask) {
    struct task *task = task_current();
    if (mask == nullptr) return;
    task->has_call_mask = true;
    task->blocked_after_call = task->blocked;
    task->blocked = *mask;
    task->thread->is_interrupted = first_pending(task, ~task->blocked) != 0;
}

static long sleep_until(uint64_t deadline_us) {
    if (!scheduler_current->is_interrupted)
        clocks_wait((struct wait){.reason = WAIT_SLEEP, .deadline_us = deadline_us});
    return clocks_has_passed(deadline_us) ? 0 : -EINTR;
}

static struct timespec time_until(uint64_t deadline_us) {
    const long left_us =
        clocks_has_passed(deadline_us) ? 0 : (long)(deadline_us - kernel_host->now_us);
    return (struct timespec){left_us / 1000000, left_us % 1000000 * 1000};
}

long signals_pause(void) { return sleep_until(DEADLINE_NEVER); }

long signals_sleep(clockid_t clock, int flags, const struct timespec *duration,
                   struct timespec *remaining) {
    if (flags & TIMER_ABSTIME) return sleep_until(clocks_deadline_at(clock, duration));
    if (duration == nullptr || !clocks_is_valid_time(duration)) return -EINVAL;
    const uint64_t deadline_us = clocks_deadline_after(duration);
    if (sleep_until(deadline_us) == 0) return 0;

    if (remaining != nullptr) *remaining = time_until(deadline_us);
    return -EINTR;
}

/* The C library's select() relies on this call to leave the remaining time in the timeout. */
long signals_select(const union argument a[6]) {
    struct timespec *timeout = a[4].at;
    const uint64_t deadline_us = clocks_deadline_after(timeout);
    if (a[5].at != nullptr) signals_mask_call(*(const uint64_t **)a[5].at);
    const long result = system_call_serve(SYS_pselect6, a);
    if (timeout != nullptr) *timeout = time_until(deadline_us);
    return result;
}

/* Without EINTR, the end of the wait is a spurious wake-up, after which the caller waits again. */
long signals_after_futex(int command, long result) {
    const struct task *task = task_current();
    const int operation = command & FUTEX_CMD_MASK;
    const int number = first_pending(task, ~task->blocked);
    const bool has_waited = operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET;
    if (result != 0 || !has_waited || number == 0 || is_ignored(number)) return result;
    return actions[number].flags & SA_RESTART ? 0 : -EINTR;
}

long signals_await(const uint64_t *wanted, siginfo_t *out, const struct timespec *timeout) {
    struct task *task = task_current();
    const uint64_t set = *wanted, deadline_us = clocks_deadline_after(timeout);
    task->awaited = set;
    const long slept = first_pending(task, set) == 0 ? sleep_until(deadline_us) : 0;
    task->awaited = 0;
    const int number = take_pending(task, set, out != nullptr ? out : &(siginfo_t){0});
    if (number == 0) return slept < 0 ? slept : -EAGAIN;
    return number;
}

/* ---- signalfd, whose state is a set of signals ---- */

static long try_find(void *set) {
    return first_pending(task_current(), *(uint64_t *)set) != 0 ? 0 : -EAGAIN;
}

static long read_signalfd(struct description *d, void *bytes, size_t size) {
    if (size < sizeof(struct signalfd_siginfo)) return -EINVAL;
    const long error = readiness_await(try_find, d->state, readiness_deadline(d));
    if (error < 0) return error;
    siginfo_t info = {0};
    struct signalfd_siginfo *out = bytes;
    const int number = take_pending(task_current(), *(uint64_t *)d->state, &info);
    *out = (struct signalfd_siginfo){.ssi_signo = (uint32_t)number};
    if (info.si_code == SI_TIMER)
        *out = (struct signalfd_siginfo){.ssi_signo = (uint32_t)number,
                                         .ssi_code = SI_TIMER,
                                         .ssi_tid = (uint32_t)info.si_timerid,
                                         .ssi_overrun = (uint32_t)info.si_overrun,
                                         .ssi_int = info.si_int,
                                         .ssi_ptr = (uint64_t)info.si_ptr};
    return sizeof(struct signalfd_siginfo);
}

static uint32_t signalfd_events(const struct description *d) {
    return first_pending(task_current(), *(uint64_t *)d->state) != 0 ? POLLIN : 0;
}

static const struct waitable signalfd_type = {
    .mode = 0600, .read = read_signalfd, .events = signalfd_events};

long signals_open_descriptor(int descriptor, const uint64_t *set, int flags) {
    if (descriptor == -1) descriptor = readiness_open(&signalfd_type, sizeof *set, O_RDWR | flags);
    uint64_t *state = readiness_state(description_of(descriptor), &signalfd_type);
    if (state == nullptr) return -EINVAL;
    *state = *set;
    return descriptor;
}

/* ---- settings ---- */

long signals_set_action(int number, const struct action *wanted, struct action *out) {
    if (number < 1 || number > SIGNAL_MAX) return -EINVAL;
    if (wanted != nullptr && (number == SIGKILL || number == SIGSTOP)) return -EINVAL;
    const struct action old = actions[number];
    if (wanted != nullptr) actions[number] = *wanted;
    if (out != nullptr) *out = old;
    return 0;
}

long signals_report_pending(uint64_t *out) {
    *out = task_current()->pending | process_pending;
    return 0;
}

long signals_set_mask(int how, const uint64_t *set, uint64_t *out) {
    struct task *task = task_current();
    const uint64_t old = task->blocked;
    if (set != nullptr && how == SIG_BLOCK) task->blocked |= *set;
    else if (set != nullptr && how == SIG_UNBLOCK) task->blocked &= ~*set;
    else if (set != nullptr && how == SIG_SETMASK) task->blocked = *set;
    else if (set != nullptr) return -EINVAL;
    if (out != nullptr) *out = old;
    return 0;
}

long signals_set_stack(const stack_t *wanted, stack_t *out) {
    struct task *task = task_current();
    stack_t old = task->signal_stack;
    old.ss_flags = old.ss_size == 0 ? SS_DISABLE : is_on_signal_stack(task) ? SS_ONSTACK : 0;
    if (wanted != nullptr)
        task->signal_stack = wanted->ss_flags & SS_DISABLE ? (stack_t){0} : *wanted;
    if (out != nullptr) *out = old;
    return 0;
}
