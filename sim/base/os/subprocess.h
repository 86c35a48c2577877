/* subprocess.h - runs a function or a program in a child process and supervises it. This is the
 * only place where raftsim forks.
 *
 * Code under test may crash, exit or loop forever, so it runs in a child. The child and its parent
 * share a small progress record:
 *
 *     parent                     shared memory            child
 *     subprocess_start   ----------------------------->   work(context)
 *     subprocess_poll    <----   heartbeat        <----   increments it while it makes progress
 *                        <----   crash            <----   a failed assertion or a fatal signal
 *                        <----   is_done          <----   work() has returned
 *
 * The exit status alone cannot show that the work is complete, because the code under test may call
 * exit(0). A child whose heartbeat stops is killed (see watchdog.h).
 *
 * Every child dies with its parent, even after SIGKILL, and writes no core file. It ignores SIGINT
 * and SIGTERM, because the parent decides what an interrupt stops. */
#ifndef SUBPROCESS_H
#define SUBPROCESS_H

#include "crash.h"
#include "os_error.h"
#include "watchdog.h"

/* Must be in shared memory (shared_memory.h). */
struct subprocess_progress {
    _Atomic uint64_t heartbeat;
    bool is_done;
    struct os_error error; /* Set by subprocess_fail(). */
    struct crash crash;
};

enum subprocess_state {
    SUBPROCESS_UNSTARTED,
    SUBPROCESS_RUNNING,
    SUBPROCESS_DONE,   /* The function returned, or the program exited with status 0. */
    SUBPROCESS_DIED,   /* The child exited or was killed before that. */
    SUBPROCESS_HUNG,   /* The child made no progress for `hang_seconds`, and was killed. */
    SUBPROCESS_KILLED, /* The parent called subprocess_kill(). */
    SUBPROCESS_FAILED  /* The child did not start, or called subprocess_fail(); see os_error. */
};

struct subprocess {
    /* The caller of subprocess_start() sets these. */
    void (*prepare)(
        void); /* Called in the child before its output is redirected; may be nullptr. */
    void (*work)(void *context);
    void *context;
    struct subprocess_progress *progress; /* Borrowed until the child has ended. */
    uint32_t hang_seconds;                /* 0: no limit. */
    bool is_quiet;                        /* See subprocess_set_quiet(). */

    /* The caller only reads these. */
    enum subprocess_state state;
    pid_t pid;
    int signal;      /* SUBPROCESS_DIED: the fatal signal; 0: the child exited. */
    int exit_status; /* SUBPROCESS_DIED without a signal. */

    /* Private. */
    double cpu_seconds;
    struct watchdog watchdog;
};

/* ---- in the parent ---- */

/* Clears the progress record and calls work(context) in a new child. On failure, returns false and
 * sets os_error. REQUIRES: no earlier child of `p` is still running. */
[[nodiscard]] bool subprocess_start(struct subprocess *p);

struct subprocess_program {
    const char *const *arguments;   /* The path comes first, and nullptr last. */
    const char *variable, *value;   /* An environment variable to set; nullptr: none. */
    void (*prepare)(void *context); /* Called in the child just before exec; may be nullptr. */
    void *context;
};
/* Initializes `p` and executes a program in a new child. `output` receives a non-blocking pipe with
 * the program's stdout and stderr, which the caller closes; if it is nullptr, they are discarded. A
 * program that cannot be executed prints the cause there and exits with status 1. */
[[nodiscard]] bool subprocess_start_program(struct subprocess *p, struct subprocess_program program,
                                            int *output);

/* Returns the current state without blocking. Hang detection needs a few calls per second. */
enum subprocess_state subprocess_poll(struct subprocess *p);
/* Sleeps between two polls, for longer with each call. `pause_us` starts at 0. */
void subprocess_backoff(uint32_t *pause_us);
/* Work that this process does in place of those sleeps. It must return after about `pause_us`. */
struct subprocess_sideline {
    void (*work)(void *context, uint32_t pause_us); /* nullptr: none. */
    void *context;
};
/* Returns the previous one. It applies neither to the waits of that work, nor in a child. */
struct subprocess_sideline subprocess_set_sideline(struct subprocess_sideline sideline);
/* Polls until the child has ended, and kills it if interrupt_signal is set. */
enum subprocess_state subprocess_supervise(struct subprocess *p);
/* Blocks until the child has ended. It returns sooner than polling would, but it neither detects a
 * hang nor reacts to an interrupt. */
enum subprocess_state subprocess_wait(struct subprocess *p);
/* Kills and reaps the child, if it is running. */
void subprocess_kill(struct subprocess *p);
/* Each later child of subprocess_start() calls the function when its work is done, or in a signal handler when its parent is
 * about to kill it. The parent waits at most SUBPROCESS_LAST_WORK_SECONDS for that. */
void subprocess_set_last_work(void (*work)(void));
constexpr int SUBPROCESS_LAST_WORK_SECONDS = 10;

/* Returns the CPU time that the child has used so far. */
double subprocess_cpu_seconds(const struct subprocess *p);
/* Returns the time that counted toward `hang_seconds` at the last poll. */
static inline double subprocess_silent_seconds(const struct subprocess *p) {
    return p->watchdog.own_seconds;
}

/* ---- in the child ---- */

/* Returns the heartbeat of this child, or nullptr in a process that is not a child. */
_Atomic uint64_t *subprocess_heartbeat(void);
/* Increments that heartbeat. It does nothing in a process that is not a child. */
void subprocess_beat(void);
uint32_t subprocess_hang_seconds(void); /* That of this child, or 0. */
/* Exits because of os_error, which a child passes to its parent and another process prints. In a
 * child, shortage_exit() does the same. */
[[noreturn]] void subprocess_fail(void);
/* Discards stdout and stderr, or sends both unbuffered to the parent's stderr. The code under test
 * never writes to the parent's stdout, which may carry JSON. */
void subprocess_set_quiet(bool is_quiet);

/* A killed child leaves its own children behind. After the first call, this process collects them, so that their CPU time
 * counts as its own and none stays a zombie. The second one waits briefly for those that are still dying. */
void subprocess_adopt_orphans(void);
void subprocess_await_orphans(void);

#endif
