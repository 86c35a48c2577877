#include "program_timers.h"

#include <limits.h>
#include <sys/param.h>

#include "link_host.h"
#include "linux/kernel/threads/clocks.h"
#include "program_clocks.h"
#include "program_signals.h"

constexpr int MILLION = 1000 * 1000;
constexpr int INTERVAL_TIMERS = ITIMER_PROF + 1;
constexpr int TIMERS_MAX = 256;

/* The timers of setitimer() come first. */
static struct timer {
    bool exists, is_in_flight;
    clockid_t clock;
    int signal; /* 0: it sends none. */
    int task;   /* 0: any task may take the signal. */
    union sigval value;
    uint64_t deadline_us; /* The time of the next expiry, or DEADLINE_NEVER. */
    uint64_t interval_us;
    uint64_t expiries; /* The expiries since a task last took its signal. */
    int overruns;      /* The overrun count of the signal that was taken last. */
} timers[INTERVAL_TIMERS + TIMERS_MAX] = {
    [ITIMER_REAL] = {.clock = CLOCK_MONOTONIC, .signal = SIGALRM, .deadline_us = DEADLINE_NEVER},
    [ITIMER_VIRTUAL] = {.clock = CLOCK_PROCESS_CPUTIME_ID, .deadline_us = DEADLINE_NEVER},
    [ITIMER_PROF] = {.clock = CLOCK_PROCESS_CPUTIME_ID, .deadline_us = DEADLINE_NEVER}};
static struct timer *const created = timers + INTERVAL_TIMERS;
static struct timer *end = timers + INTERVAL_TIMERS;

/* ---- expiry ---- */

static bool is_awaited(const struct timer *t) { return t->signal != 0 && !t->is_in_flight; }

static void count_expiries(struct timer *t) {
    if (!clocks_has_passed(t->deadline_us)) return;
    const uint64_t now_us = t->deadline_us < DEADLINE_ON_WALL
                                ? kernel_host->now_us
                                : DEADLINE_ON_WALL + kernel_host->wall_us;
    const uint64_t count = t->interval_us > 0 ? 1 + (now_us - t->deadline_us) / t->interval_us : 1;
    t->expiries += count;
    t->deadline_us = t->interval_us > 0 ? t->deadline_us + count * t->interval_us : DEADLINE_NEVER;
}

uint64_t program_timers_next_deadline(void) {
    uint64_t next_us = DEADLINE_NEVER;
    for (const struct timer *t = timers; t < end; t++)
        if (is_awaited(t)) next_us = MIN(next_us, scheduler_due_us(t->deadline_us));
    return next_us;
}

void program_timers_expire(void) {
    for (struct timer *t = timers; t < end; t++) {
        if (!is_awaited(t) || !clocks_has_passed(t->deadline_us)) continue;
        count_expiries(t);
        t->is_in_flight = true;
        if (t->task == 0) signals_send_to_process(t->signal);
        else signals_send_to_task(t->task, t->signal);
    }
}

static struct timer *find_sender(int task, int signal) {
    for (struct timer *t = timers; t < end; t++)
        if (t->is_in_flight && t->task == task && t->signal == signal) return t;
    return nullptr;
}

bool program_timers_take_signal(int task, siginfo_t *info) {
    const int signal = info->si_signo;
    struct timer *t = find_sender(task, signal);
    if (t == nullptr) return false;
    if (t->expiries > 0) count_expiries(t); /* Otherwise the timer has been set again meanwhile. */
    t->overruns = t->expiries > 0 ? (int)MIN(t->expiries - 1, INT_MAX) : 0;
    t->expiries = 0;
    t->is_in_flight = false;
    info->si_code = t < created ? SI_KERNEL : SI_TIMER;
    info->si_timerid = t < created ? 0 : (int)(t - created);
    info->si_overrun = t < created ? 0 : t->overruns;
    info->si_value = t->value;
    return find_sender(task, signal) != nullptr;
}

/* ---- settings ---- */

static struct timespec to_timespec(uint64_t us) {
    return (struct timespec){(time_t)(us / MILLION), (long)(us % MILLION * 1000)};
}

static struct itimerspec setting_of(struct timer *t) {
    program_timers_expire();
    count_expiries(t);
    const bool is_armed = t->deadline_us != DEADLINE_NEVER;
    return (struct itimerspec){
        to_timespec(t->interval_us),
        to_timespec(is_armed ? scheduler_due_us(t->deadline_us) - kernel_host->now_us : 0)};
}

static long arm(struct timer *t, bool is_absolute, struct itimerspec wanted) {
    if (!clocks_is_valid_time(&wanted.it_value) || !clocks_is_valid_time(&wanted.it_interval))
        return -EINVAL;
    t->expiries = t->interval_us = 0;
    t->deadline_us = DEADLINE_NEVER;
    if (wanted.it_value.tv_sec == 0 && wanted.it_value.tv_nsec == 0) return 0;
    if (program_clocks_is_cpu(t->clock)) {
        link_withhold("the signals of a timer of CPU time");
        return 0;
    }
    t->interval_us = clocks_deadline_at(CLOCK_MONOTONIC, &wanted.it_interval);
    t->deadline_us = is_absolute ? clocks_deadline_at(t->clock, &wanted.it_value)
                                 : clocks_deadline_after(&wanted.it_value);
    return 0;
}

/* Linux rounds the remaining time, but never to 0. */
long program_timers_alarm(unsigned seconds) {
    const struct timespec left = setting_of(&timers[ITIMER_REAL]).it_value;
    arm(&timers[ITIMER_REAL], false, (struct itimerspec){.it_value.tv_sec = seconds});
    return left.tv_sec + (left.tv_nsec >= (left.tv_sec > 0 ? 500L * MILLION : 1));
}

long program_timers_exchange_interval(int which, const struct itimerval *wanted,
                                      struct itimerval *old) {
    if (which < 0 || which >= INTERVAL_TIMERS) return -EINVAL;
    const struct itimerspec previous = setting_of(&timers[which]);
    if (wanted != nullptr) {
        struct itimerspec setting;
        TIMEVAL_TO_TIMESPEC(&wanted->it_value, &setting.it_value);
        TIMEVAL_TO_TIMESPEC(&wanted->it_interval, &setting.it_interval);
        if (arm(&timers[which], false, setting) < 0) return -EINVAL;
    }
    if (old == nullptr) return 0;
    TIMESPEC_TO_TIMEVAL(&old->it_value, &previous.it_value);
    TIMESPEC_TO_TIMEVAL(&old->it_interval, &previous.it_interval);
    return 0;
}

static bool is_valid_event(const struct sigevent *event) {
    if (event->sigev_notify == SIGEV_NONE) return true;
    if (event->sigev_signo < 1 || event->sigev_signo >= NSIG) return false;
    if (event->sigev_notify == SIGEV_THREAD_ID)
        return signals_send_to_task(event->_sigev_un._tid, 0) == 0;
    return event->sigev_notify == SIGEV_SIGNAL || event->sigev_notify == SIGEV_THREAD;
}

long program_timers_create(clockid_t clock, const struct sigevent *event, int *id) {
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME &&
        clock != CLOCK_TAI && !program_clocks_is_cpu(clock))
        return -EINVAL;
    if (event != nullptr && !is_valid_event(event)) return -EINVAL;
    struct timer *t = created;
    while (t < end && t->exists) t++;
    if (t == created + TIMERS_MAX) return kernel_fail_at_limit(EAGAIN, "256 timers");
    end = MAX(end, t + 1);
    *id = (int)(t - created);
    *t = (struct timer){.exists = true,
                        .clock = clock,
                        .signal = SIGALRM,
                        .value.sival_int = *id,
                        .deadline_us = DEADLINE_NEVER};
    if (event == nullptr) return 0;
    t->signal = event->sigev_notify != SIGEV_NONE ? event->sigev_signo : 0;
    t->task = event->sigev_notify == SIGEV_THREAD_ID ? event->_sigev_un._tid : 0;
    t->value = event->sigev_value;
    return 0;
}

static bool exists(int id) { return id >= 0 && id < TIMERS_MAX && created[id].exists; }

long program_timers_set(int id, int flags, const struct itimerspec *wanted,
                        struct itimerspec *old) {
    if (!exists(id) || wanted == nullptr) return -EINVAL;
    const struct itimerspec previous = setting_of(&created[id]);
    const long error = arm(&created[id], flags & TIMER_ABSTIME, *wanted);
    if (error == 0 && old != nullptr) *old = previous;
    return error;
}

long program_timers_get(int id, struct itimerspec *out) {
    if (!exists(id)) return -EINVAL;
    *out = setting_of(&created[id]);
    return 0;
}

long program_timers_count_overruns(int id) { return exists(id) ? created[id].overruns : -EINVAL; }

long program_timers_delete(int id) {
    if (!exists(id)) return -EINVAL;
    struct timer *t = &created[id];
    const bool was_in_flight = t->is_in_flight;
    t->exists = t->is_in_flight = false;
    if (was_in_flight && find_sender(t->task, t->signal) == nullptr)
        signals_withdraw(t->task, t->signal);
    return arm(t, false, (struct itimerspec){{0, 0}, {0, 0}});
}
