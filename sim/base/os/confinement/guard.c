/* guard.c - answers the calls of confined code, and finds who answers for a denied one. */
#include "guard.h"

#include <fcntl.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/os/shared_memory.h"
#include "call_filter.h"
#include "writable.h"

/* ---- owners ---- */

/* A denied call counts against the nearest owner among its process and the ancestors of that. */
struct owner {
    _Atomic pid_t process; /* 0: the slot is free, as is that of a process that has gone. */
    pid_t thread;
    _Atomic enum guard_role role;
    _Atomic bool is_trusted, has_denial;
    struct denial denial;
};

enum { OWNERS_MAX = 64 }; /* A worker has at most one dry run, and each of them eight programs. */

/* This memory is shared by the guard and all that it guards. The first owner is the guard's process. */
struct guard {
    struct owner owners[OWNERS_MAX];
    int listener; /* Negative if Linux has refused the filter. */
    sem_t has_listener;
};

static _Thread_local struct guard *current; /* NULL: this thread is free. */

static struct owner *owner_of(struct guard *g, pid_t process) {
    for (size_t i = 0; g != NULL && i < OWNERS_MAX; i++)
        if (g->owners[i].process == process) return &g->owners[i];
    return NULL;
}

/* Without a slot, the process that has started this one answers for it. */
void guard_own(enum guard_role role) {
    if (current == NULL) return;
    struct owner *o = owner_of(current, getpid());
    for (size_t i = 0; o == NULL && i < OWNERS_MAX; i++) {
        pid_t old = current->owners[i].process;
        const bool is_free = old == 0 || (kill(old, 0) != 0 && !current->owners[i].has_denial);
        if (is_free && atomic_compare_exchange_strong(&current->owners[i].process, &old, getpid()))
            o = &current->owners[i];
    }
    if (o == NULL) return;
    o->thread = (pid_t)syscall(SYS_gettid);
    o->is_trusted = o->has_denial = false;
    o->role = role;
}

/* Returns a field of proc_pid_status(5), or 0. */
static pid_t status_field(pid_t thread, const char *name) {
    char path[64], text[1024] = "";
    snprintf(path, sizeof path, "/proc/%ld/status", (long)thread);
    const int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) return 0;
    const char *field = read(file, text, sizeof text - 1) > 0 ? strstr(text, name) : NULL;
    close(file);
    return field != NULL ? (pid_t)strtol(field + strlen(name), NULL, 10) : 0;
}

static struct owner *nearest_owner(struct guard *g, pid_t process) {
    for (; process > 1; process = status_field(process, "\nPPid:"))
        if (owner_of(g, process) != NULL) return owner_of(g, process);
    return &g->owners[0];
}

void guard_trust(bool is_trusted) {
    struct owner *o = owner_of(current, getpid());
    if (o != NULL) o->is_trusted = is_trusted;
}

const struct denial *guard_take_denial(pid_t process) {
    struct owner *o = owner_of(current, process);
    return o != NULL && atomic_exchange(&o->has_denial, false) ? &o->denial : NULL;
}

/* ---- the guard's thread ---- */

/* The caller still waits for its answer, so the code under test cannot continue as if nothing had happened. */
static void end_run(struct owner *o, const struct denial *denial) {
    enum { EXIT_INVALID_INPUT = 2 };
    if (o->has_denial) return;
    o->denial = *denial;
    o->has_denial = true;
    if (o->role == GUARD_PROGRAM) {
        kill(-o->process, SIGKILL);
    } else if (o->role != GUARD_LOADER) {
        if (o->role == GUARD_RUNNER) dprintf(STDERR_FILENO, "%s\n", denial->text);
        syscall(SYS_tgkill, o->process, o->thread, SIGABRT);
    } else {
        dprintf(STDERR_FILENO, "raftsim: cannot load or unload a library: %s\n", denial->text);
        writable_remove_temporary();
        _exit(EXIT_INVALID_INPUT);
    }
}

/* The guard takes no lock of the C library on its usual path, because the confined thread may fork at any time. */
void *guard_serve(void *context) {
    struct guard *g = context;
    while (sem_wait(&g->has_listener) != 0) continue;
    for (struct guarded_call call; g->listener >= 0 && call_filter_receive(g->listener, &call);) {
        struct denial denial;
        const pid_t process = status_field(call.thread, "\nTgid:");
        struct owner *o = nearest_owner(g, process);
        const struct guarded_answer answer =
            guarded_call_decide(&call, o->is_trusted && o->process == process, &denial);
        if (answer.kind == ANSWER_DENIED && call_filter_is_waiting(g->listener, &call)) {
            end_run(o, &denial);
            if (process > 0 && process != o->process) kill(process, SIGKILL);
        }
        call_filter_answer(g->listener, &call, answer);
    }
    return NULL;
}

struct guard *guard_new(void) {
    struct guard *g = shared_memory_new(sizeof *g);
    if (g == NULL) return NULL;
    sem_init(&g->has_listener, 0, 0);
    g->owners[0].process = getpid();
    return g;
}

bool guard_begin(struct guard *g, int listener) {
    g->listener = listener;
    sem_post(&g->has_listener);
    if (listener >= 0) current = g;
    return listener >= 0;
}

bool guard_is_on(void) { return current != NULL; }
