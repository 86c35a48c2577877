/* confine.c - starts the confined threads and their guards. */
#include "confine.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdlib.h>

#include "base/os/address_space.h"
#include "base/os/subprocess.h"
#include "base/os/warning.h"
#include "call_filter.h"
#include "guard.h"
#include "writable.h"

static bool is_required;

/* The new thread begins with all signals blocked. */
static void start_thread(void *(*run)(void *), void *context, size_t stack_size) {
    pthread_t thread;
    pthread_attr_t attributes;
    sigset_t all, blocked;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &blocked);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, stack_size);
    pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
    const int error = pthread_create(&thread, &attributes, run, context);
    pthread_attr_destroy(&attributes);
    pthread_sigmask(SIG_SETMASK, &blocked, NULL);
    errno = error;
    if (error != 0 && !os_fail("pthread_create")) subprocess_fail();
}

/* Returns false, and sets os_error, if Linux refuses. */
static bool confine_thread(enum guard_role role, bool has_landlock) {
    enum { GUARD_STACK_SIZE = 2 << 20 }; /* It also holds the thread-local variables. */
    if (!guard_is_on()) {
        struct guard *guard = guard_new();
        if (guard == NULL) subprocess_fail();
        start_thread(guard_serve, guard, GUARD_STACK_SIZE);
        if (!guard_begin(guard, call_filter_install(writable_temporary(), has_landlock)))
            return false;
    }
    guard_own(role);
    return true;
}

void confine_enter(void) {
    const enum guard_role role = subprocess_heartbeat() != NULL ? GUARD_CHILD : GUARD_RUNNER;
    if (is_required && !confine_thread(role, true)) subprocess_fail();
}

/* ---- the confined thread of the main process ---- */

/* It lasts as long as the process, as do the threads that a library has started from it. */
static struct {
    bool is_started;
    sem_t has_work, is_done;
    void (*work)(void *context);
    void *context;
    enum guard_role role;
    sigset_t blocked; /* The signal mask of the caller. */
} deputy;

static void *run_deputy(void *unused) {
    (void)unused;
    is_required = confine_thread(GUARD_LOADER, true);
    sem_post(&deputy.is_done);
    while (is_required) {
        sigset_t all;
        while (sem_wait(&deputy.has_work) != 0) continue;
        guard_own(deputy.role);
        pthread_sigmask(SIG_SETMASK, &deputy.blocked, &all);
        deputy.work(deputy.context);
        pthread_sigmask(SIG_SETMASK, &all, &deputy.blocked);
        guard_own(GUARD_LOADER);
        sem_post(&deputy.is_done);
    }
    return NULL;
}

static void delegate(void (*work)(void *context), void *context, enum guard_role role) {
    if (!is_required || guard_is_on()) {
        work(context);
        return;
    }
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &deputy.blocked);
    deputy.work = work;
    deputy.context = context;
    deputy.role = role;
    sem_post(&deputy.has_work);
    while (sem_wait(&deputy.is_done) != 0) continue;
    pthread_sigmask(SIG_SETMASK, &deputy.blocked, NULL);
}

static void start_deputy(void) {
    enum { STACK_SIZE = 9 << 20 }; /* A node gets as much as in a worker. */
    deputy.is_started = true;
    address_space_share_heap();
    writable_begin();
    sem_init(&deputy.has_work, 0, 0);
    sem_init(&deputy.is_done, 0, 0);
    start_thread(run_deputy, NULL, STACK_SIZE);
    while (sem_wait(&deputy.is_done) != 0) continue;
    if (is_required) return;
    warning_print(
        "real-file",
        "cannot confine the node, so it can change real files and use real sockets: %s: %s; "
        "confinement needs Linux 5.13 with Landlock and seccomp",
        os_error.operation, os_error_cause(&os_error));
    os_error = (struct os_error){0};
}

/* The destructors of the libraries follow. Landlock would keep LeakSanitizer from inspecting the other threads. */
static void prepare_exit(void) {
    if (subprocess_heartbeat() != NULL) return;
    guard_trust(true);
    writable_remove_temporary();
    guard_trust(false);
    if (is_required) confine_thread(GUARD_LOADER, false);
}

static enum confine_loader loader = CONFINE_LOADER_SECOND_THREAD;

void confine_set_loader(enum confine_loader chosen) { loader = chosen; }

void confine_load(void (*load)(void *context), void *context) {
    if (subprocess_heartbeat() == NULL) {
        if (!deputy.is_started) start_deputy();
        if (loader == CONFINE_LOADER_CALLER && is_required && !guard_is_on() &&
            !confine_thread(GUARD_LOADER, true))
            subprocess_fail();
        if (loader == CONFINE_LOADER_FREE_CALLER) load(context);
        else delegate(load, context, GUARD_LOADER);
        atexit(prepare_exit); /* It precedes the functions that the library has registered. */
        return;
    }
    /* A child has no use for a free thread. */
    if (!deputy.is_started) is_required = confine_thread(GUARD_CHILD, true);
    load(context);
}

void confine_call(void (*work)(void *context), void *context) {
    delegate(work, context, GUARD_RUNNER);
}
