/* subprocess.c - forks a child, isolates it, and determines how it ended. */
#include "subprocess.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/common/shortage.h"
#include "base/common/sparse_array.h"
#include "clock.h"
#include "exit_code.h"
#include "gcov.h"
#include "interrupt.h"

static struct subprocess_sideline own_sideline;

/* ---- orphans ---- */

static bool adopts_orphans;
static struct sparse_array own_children; /* The ids of those that reap() has yet to collect. */

static pid_t *find_own_child(pid_t id) {
    pid_t *ids = own_children.items;
    for (uint32_t i = 0; i < own_children.count; i++)
        if (ids[i] == id) return &ids[i];
    return nullptr;
}

static void forget_own_child(pid_t id) {
    pid_t *place = find_own_child(id);
    if (place != nullptr) *place = ((const pid_t *)own_children.items)[--own_children.count];
}

/* Collects the orphans that have ended. Returns false if this process has no child left. */
static bool reap_orphans(void) {
    for (;;) {
        siginfo_t ended = {0};
        if (waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) != 0) return false;
        if (ended.si_pid == 0 || find_own_child(ended.si_pid) != nullptr) return true;
        waitpid(ended.si_pid, nullptr, 0);
    }
}

void subprocess_adopt_orphans(void) { adopts_orphans = prctl(PR_SET_CHILD_SUBREAPER, 1) == 0; }

/* The programs of a worker die with it. Any other orphan, such as the daemon of a build tool, is left after the limit. */
void subprocess_await_orphans(void) {
    const double until = clock_seconds() + 0.5;
    while (adopts_orphans && reap_orphans() && own_children.count == 0 && clock_seconds() < until)
        usleep(1000);
}

/* ---- the last work of a child ---- */

static void (*last_work)(void);
constexpr int LAST_WORK_SIGNAL = SIGUSR2;

void subprocess_set_last_work(void (*work)(void)) { last_work = work; }

static void end_after_last_work(int signal_number) {
    (void)signal_number;
    last_work();
    _exit(0);
}

/* The signal simply kills a child that has no handler for it. The child is left for reap(). */
static void request_last_work(const struct subprocess *p) {
    if (last_work == nullptr || p->work == nullptr) return;
    kill(p->pid, LAST_WORK_SIGNAL);
    const double until = clock_seconds() + SUBPROCESS_LAST_WORK_SECONDS;
    siginfo_t ended = {};
    while (waitid(P_PID, (id_t)p->pid, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 &&
           ended.si_pid == 0 && clock_seconds() < until)
        usleep(1000);
}

/* ---- starting ---- */

static void isolate_child(pid_t parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1); /* The parent died before the signal was requested. */
    own_sideline.work = nullptr;
    adopts_orphans = false;
    signal(SIGINT, SIG_IGN);
    signal(SIGTERM, SIG_IGN);
    signal(SIGALRM, SIG_DFL); /* The time limit of the parent is not inherited either. */
    /* The runtime of a loaded library may have installed handlers, but its threads are gone. */
    signal(SIGPIPE, SIG_DFL);
    signal(SIGURG, SIG_DFL);
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
}

/* Returns true in the child. The parent finds the result in p->state. */
static bool spawn(struct subprocess *p) {
    assert(p->state != SUBPROCESS_RUNNING);
    pid_t parent = getpid();
    fflush(nullptr); /* Otherwise the child would write the buffered output again. */
    p->pid = fork();
    p->state = p->pid < 0 ? SUBPROCESS_FAILED : SUBPROCESS_RUNNING;
    p->signal = p->exit_status = 0;
    p->cpu_seconds = 0;
    if (p->pid < 0) return os_fail("fork");
    if (p->pid == 0) isolate_child(parent);
    else if (adopts_orphans)
        *(pid_t *)sparse_array_at(&own_children, own_children.count, sizeof(pid_t)) = p->pid;
    return p->pid == 0;
}

static struct subprocess_progress *own_progress; /* nullptr: this process is not a child. */
static uint32_t own_hang_seconds;

static void fail_for_shortage(const char *purpose) {
    char operation[sizeof os_error.operation]; /* The purpose may be that of a child's failure. */
    snprintf(operation, sizeof operation, "%s", purpose);
    errno = ENOMEM;
    os_fail("%s", operation);
    subprocess_fail();
}

bool subprocess_start(struct subprocess *p) {
    memset(p->progress, 0, sizeof *p->progress);
    if (spawn(p)) {
        own_progress = p->progress;
        own_hang_seconds = p->hang_seconds;
        shortage_set_handler(fail_for_shortage);
        crash_catch();
        setvbuf(stdout, nullptr, _IONBF, 0);
        if (p->prepare != nullptr) p->prepare();
        subprocess_set_quiet(p->is_quiet);
        crash_keep(&own_progress->crash);
        if (last_work != nullptr) signal(LAST_WORK_SIGNAL, end_after_last_work);
        p->work(p->context);
        gcov_flush();
        if (last_work != nullptr) last_work();
        own_progress->is_done = true;
        _exit(0);
    }
    if (p->state == SUBPROCESS_FAILED) return false;
    watchdog_start(&p->watchdog, p->pid, &p->progress->heartbeat);
    return true;
}

static void redirect_output(int target) {
    fflush(stdout);
    dup2(target, STDOUT_FILENO);
    dup2(target, STDERR_FILENO);
}

/* The program may be a node, which lacks the hooks of crash.c. The last value of an option counts. */
static void halt_at_undefined_behaviour(void) {
    const char *own = getenv("UBSAN_OPTIONS");
    char *options;
    if (asprintf(&options, "%s:halt_on_error=1", own != nullptr ? own : "") < 0) _exit(1);
    setenv("UBSAN_OPTIONS", options, 1);
}

bool subprocess_start_program(struct subprocess *p, struct subprocess_program program,
                              int *output) {
    int ends[2];
    *p = (struct subprocess){.state = SUBPROCESS_FAILED};
    if (output != nullptr && pipe2(ends, O_CLOEXEC) != 0) return os_fail("pipe");
    if (spawn(p)) {
        if (output != nullptr) redirect_output(ends[1]);
        else subprocess_set_quiet(true);
        if (program.variable != nullptr) setenv(program.variable, program.value, 1);
        halt_at_undefined_behaviour();
        if (program.prepare != nullptr) program.prepare(program.context);
        char *const *arguments; /* execv() does not modify them, but its type lacks the const. */
        memcpy((void *)&arguments, (const void *)&program.arguments, sizeof arguments);
        execv(arguments[0], arguments);
        fprintf(stderr, "%s: %s\n", arguments[0], strerror(errno));
        _exit(1);
    }
    if (output != nullptr) {
        fcntl(ends[0], F_SETFL, O_NONBLOCK); /* The child still blocks when the pipe is full. */
        close(ends[1]);
        if (p->state == SUBPROCESS_FAILED) close(ends[0]);
        else *output = ends[0];
    }
    return p->state == SUBPROCESS_RUNNING;
}

/* ---- in the child ---- */

_Atomic uint64_t *subprocess_heartbeat(void) {
    return own_progress != nullptr ? &own_progress->heartbeat : nullptr;
}

uint32_t subprocess_hang_seconds(void) { return own_hang_seconds; }

void subprocess_beat(void) {
    if (own_progress != nullptr) own_progress->heartbeat++;
}

[[noreturn]] void subprocess_fail(void) {
    assert(os_error.number != 0);
    if (own_progress == nullptr) {
        fflush(stdout);
        os_error_print("continue");
        _exit(EXIT_INTERNAL);
    }
    own_progress->error = os_error;
    _exit(1);
}

void subprocess_set_quiet(bool is_quiet) {
    static int saved = -1;
    if (saved < 0) saved = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    int target = is_quiet ? open("/dev/null", O_WRONLY | O_CLOEXEC) : saved;
    if (target < 0) return; /* There is no stderr, or no /dev/null. */
    redirect_output(target);
    if (target != saved) close(target);
}

/* ---- supervising ---- */

static double seconds_of_timeval(const struct timeval *time) {
    return (double)time->tv_sec + (double)time->tv_usec / 1e6;
}

/* Updates the state if the child has ended. If SIGCHLD is ignored, wait4() fails once the kernel
 * has reaped the child; then only the progress record is known. */
static void reap(struct subprocess *p, int options) {
    struct rusage usage = {0};
    int status = 0;
    pid_t reaped;
    do reaped = wait4(p->pid, &status, options, &usage);
    while (reaped < 0 && errno == EINTR);
    if (reaped != 0) forget_own_child(p->pid);
    if (adopts_orphans) reap_orphans();
    if (reaped == 0) return;
    p->cpu_seconds = seconds_of_timeval(&usage.ru_utime) + seconds_of_timeval(&usage.ru_stime);
    p->signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    p->exit_status = WIFEXITED(status) ? WEXITSTATUS(status) : 0;
    bool is_done = p->progress != nullptr ? p->progress->is_done : status == 0;
    p->state = is_done ? SUBPROCESS_DONE : SUBPROCESS_DIED;
    if (p->progress == nullptr || p->progress->error.number == 0) return;
    p->state = SUBPROCESS_FAILED;
    os_error = p->progress->error;
}

enum subprocess_state subprocess_poll(struct subprocess *p) {
    if (p->state == SUBPROCESS_RUNNING) reap(p, WNOHANG);
    if (p->state != SUBPROCESS_RUNNING || p->hang_seconds == 0) return p->state;
    if (watchdog_has_expired(&p->watchdog, p->hang_seconds)) {
        subprocess_kill(p);
        p->state = SUBPROCESS_HUNG;
    }
    return p->state;
}

struct subprocess_sideline subprocess_set_sideline(struct subprocess_sideline sideline) {
    struct subprocess_sideline previous = own_sideline;
    own_sideline = sideline;
    return previous;
}

void subprocess_backoff(uint32_t *pause_us) {
    /* Most runs take about a millisecond. */
    constexpr int PAUSE_US_MIN = 100;
    constexpr int PAUSE_US_MAX = 20000;
    if (*pause_us < PAUSE_US_MIN) *pause_us = PAUSE_US_MIN;
    struct subprocess_sideline sideline = subprocess_set_sideline((struct subprocess_sideline){0});
    if (sideline.work != nullptr) sideline.work(sideline.context, *pause_us);
    else usleep(*pause_us);
    own_sideline = sideline;
    if (*pause_us < PAUSE_US_MAX) *pause_us *= 2;
}

enum subprocess_state subprocess_supervise(struct subprocess *p) {
    uint32_t pause_us = 0;
    while (subprocess_poll(p) == SUBPROCESS_RUNNING) {
        if (interrupt_signal != 0) subprocess_kill(p);
        else subprocess_backoff(&pause_us);
    }
    return p->state;
}

enum subprocess_state subprocess_wait(struct subprocess *p) {
    if (p->state == SUBPROCESS_RUNNING) reap(p, 0);
    return p->state;
}

void subprocess_kill(struct subprocess *p) {
    if (p->state != SUBPROCESS_RUNNING) return;
    request_last_work(p);
    kill(p->pid, SIGKILL);
    reap(p, 0);
    p->state = SUBPROCESS_KILLED;
    p->signal = p->exit_status = 0;
}

double subprocess_cpu_seconds(const struct subprocess *p) {
    return p->state == SUBPROCESS_RUNNING ? clock_cpu_seconds(p->pid) : p->cpu_seconds;
}
