/* confine.c - decides which threads are confined, and when. */
#include "confine.h"

#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/common/limit.h"
#include "base/os/address_space.h"
#include "base/os/subprocess.h"
#include "base/os/warning.h"
#include "restriction.h"
#include "temporary.h"
#include "tool_files.h"

static enum confine_loader loader = CONFINE_LOADER_SECOND_THREAD;
static bool is_prepared, has_library, confines_children;
static thread_local bool is_confined, is_loading;

static void confine_thread(void) {
    if (!is_confined) restriction_apply(false);
    is_confined = true;
}

/* The new thread begins with all signals blocked. A node gets as much stack as in a worker. */
static pthread_t start_thread(void *(*run)(void *), void *context) {
    constexpr int STACK_SIZE = 9 << 20;
    pthread_t thread;
    pthread_attr_t attributes;
    sigset_t all, blocked;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &blocked);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, STACK_SIZE);
    const int error = pthread_create(&thread, &attributes, run, context);
    pthread_attr_destroy(&attributes);
    pthread_sigmask(SIG_SETMASK, &blocked, nullptr);
    errno = error;
    if (error != 0 && !os_fail("pthread_create")) subprocess_fail();
    return thread;
}

/* ---- the end of the command ---- */

/* A library that dies while it loads has no finding, which would explain a refused call. */
static void explain_failed_load(void) {
    const char *advice = is_loading ? limit_advice(limit_of_error(errno)) : nullptr;
    if (advice != nullptr) dprintf(STDERR_FILENO, "raftsim: cannot load the library: %s\n", advice);
    is_loading = false;
}

static void end_by_signal(int signal_number) {
    explain_failed_load();
    temporary_end();
    signal(signal_number, SIG_DFL);
    raise(signal_number);
}

static void end_by_exit(int status, void *unused) {
    (void)status, (void)unused;
    temporary_end();
    subprocess_await_orphans();
}

/* The destructors of the libraries follow this one, and may write the files of tools. A function that is registered now
 * follows them all. */
__attribute__((destructor)) static void register_end(void) {
    if (is_prepared) on_exit(end_by_exit, nullptr);
}

/* After any other end, the temporary directory is removed a moment later. A caller that loads its nodes itself is a fuzz
 * target, whose engine saves a failing input only if it finds these signals without a handler. */
static void catch_ends(void) {
    static const int signals[] = {SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM, SIGABRT, SIGSEGV};
    const struct sigaction action = {.sa_handler = end_by_signal, .sa_flags = SA_ONSTACK};
    atexit(explain_failed_load);
    if (loader != CONFINE_LOADER_SECOND_THREAD) return;
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        struct sigaction former;
        sigaction(signals[i], nullptr, &former);
        if (former.sa_handler == SIG_DFL) sigaction(signals[i], &action, nullptr);
    }
}

/* LeakSanitizer comes first, because Landlock would keep it from inspecting the other threads. */
static void confine_destructors(void) {
    const union {
        void *symbol;
        void (*call)(void);
    } leak_check = {dlsym(RTLD_DEFAULT, "__lsan_do_leak_check")};
    if (!is_confined && leak_check.symbol != nullptr) leak_check.call();
    confine_thread();
}

/* ---- the beginning ---- */

static void *try_restriction(void *result) {
    *(struct restriction *)result = restriction_apply(false);
    return nullptr;
}

static void warn(const struct os_error *error, const char *freedom, const char *mechanism) {
    if (error->number == 0) return;
    const char *cause = error->number == EOPNOTSUPP ? "Linux was started without"
                        : error->number == E2BIG    ? "too many sandboxes already use"
                        : error->number == EPERM    ? "a sandbox around raftsim forbids"
                                                    : "this Linux, or a tool around raftsim, lacks";
    warning_print("real-file", "cannot confine the node, so it can %s: %s %s (%s: %s)", freedom,
                  cause, mechanism, error->operation, os_error_cause(error));
}

void confine_prepare(void) {
    if (is_prepared) return;
    is_prepared = true;
    temporary_begin();
    catch_ends();
    tool_files_begin();
    if (subprocess_heartbeat() != nullptr) return;
    struct restriction trial;
    address_space_share_heap();
    pthread_join(start_thread(try_restriction, &trial), nullptr);
    warn(&trial.landlock, "change real files", "Landlock");
    warn(&trial.seccomp, "use real sockets and change the attributes of files", "seccomp");
}

/* ---- the confined thread of the main process ---- */

/* It lasts as long as the process, as do the threads that a library has started from it. */
static struct {
    bool is_started;
    sem_t has_work, is_done;
    void (*work)(void *context);
    void *context;
    sigset_t blocked; /* The signal mask of the caller. */
} deputy;

static void *run_deputy(void *unused) {
    confine_thread();
    for (;;) {
        sigset_t all;
        while (sem_wait(&deputy.has_work) != 0) continue;
        pthread_sigmask(SIG_SETMASK, &deputy.blocked, &all);
        deputy.work(deputy.context);
        pthread_sigmask(SIG_SETMASK, &all, &deputy.blocked);
        sem_post(&deputy.is_done);
    }
    return unused;
}

void confine_set_loader(enum confine_loader chosen) { loader = chosen; }

void confine_call(void (*work)(void *context), void *context) {
    if (!has_library || is_confined || loader == CONFINE_LOADER_FREE_CALLER) {
        work(context);
        return;
    }
    if (!deputy.is_started) {
        deputy.is_started = true;
        sem_init(&deputy.has_work, 0, 0);
        sem_init(&deputy.is_done, 0, 0);
        pthread_detach(start_thread(run_deputy, nullptr));
    }
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &deputy.blocked);
    deputy.work = work;
    deputy.context = context;
    sem_post(&deputy.has_work);
    while (sem_wait(&deputy.is_done) != 0) continue;
    pthread_sigmask(SIG_SETMASK, &deputy.blocked, nullptr);
}

/* ---- libraries and programs ---- */

static void (*load_library)(void *context);

static void load_watched(void *context) {
    is_loading = true;
    errno = 0;
    load_library(context);
    is_loading = false;
}

void confine_children(void) { confines_children = true; }

void confine_load(void (*load)(void *context), void *context) {
    has_library = confines_children = true;
    if (loader == CONFINE_LOADER_CALLER || subprocess_heartbeat() != nullptr) confine_thread();
    load_library = load;
    confine_call(load_watched, context);
    tool_files_add_libraries();
    /* It precedes the functions that the library has registered. */
    if (loader != CONFINE_LOADER_FREE_CALLER) atexit(confine_destructors);
}

/* The child of a confined process shares its TMPDIR, because that process waits. */
void confine_enter(void) {
    if (is_prepared && !is_confined) temporary_enter(has_library);
    if (confines_children) confine_thread();
}

void confine_enter_program(struct confined_program program) {
    tool_files_enter_program(program);
    restriction_apply(program.is_jvm);
}
