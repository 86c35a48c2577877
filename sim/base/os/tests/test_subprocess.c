/* test_subprocess.c - every way in which a child can end, and that none outlives its parent. */
#include "base/os/subprocess.h"

#include <assert.h>
#include <criterion/criterion.h>
#include <criterion/redirect.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"

TestSuite(subprocess, .timeout = 60);

static void start(struct subprocess *p, void (*work)(void *context), void *context,
                  uint32_t hang_seconds) {
    *p = (struct subprocess){.work = work,
                             .context = context,
                             .progress = shared_memory_new(sizeof *p->progress),
                             .hang_seconds = hang_seconds,
                             .is_quiet = true};
    cr_assert_not_null(p->progress);
    cr_assert(subprocess_start(p));
}

static void burn_cpu(void *seconds) {
    while (clock_cpu_seconds(0) < *(const double *)seconds) continue;
}

static void call_exit(void *status) { _exit(*(const int *)status); }

static void fail_assertion(void *context) { assert(context != nullptr); }

static void block(void *context) {
    (void)context;
    for (;;) pause();
}

/* Goal: a function that returns is done, and its CPU time is known afterwards. */
Test(subprocess, a_function_that_returns_is_done) {
    struct subprocess p;
    double seconds = 0.05;
    start(&p, burn_cpu, &seconds, 0);
    cr_expect_eq(subprocess_wait(&p), SUBPROCESS_DONE);
    cr_expect_geq(subprocess_cpu_seconds(&p), 0.04);
    subprocess_kill(&p);
    cr_expect_eq(subprocess_poll(&p), SUBPROCESS_DONE);
}

/* Goal: an exit is a death, even with status 0, and also after an earlier child was done. */
Test(subprocess, an_exit_is_a_death) {
    struct subprocess p;
    start(&p, fail_assertion, &p, 0);
    cr_assert_eq(subprocess_wait(&p), SUBPROCESS_DONE);
    for (int status = 0; status <= 3; status += 3) {
        p.work = call_exit;
        p.context = &status;
        cr_assert(subprocess_start(&p));
        cr_expect_eq(subprocess_supervise(&p), SUBPROCESS_DIED);
        cr_expect(p.signal == 0 && p.exit_status == status);
    }
}

/* Goal: the parent learns the signal and the site of a crash. */
Test(subprocess, a_crash_has_a_site) {
    struct subprocess p;
    start(&p, fail_assertion, nullptr, 0);
    cr_expect_eq(subprocess_supervise(&p), SUBPROCESS_DIED);
    cr_expect_eq(p.signal, SIGABRT);
    cr_expect_str_eq(p.progress->crash.site, "fail_assertion: context != nullptr");
}

static void beat_forever(void *context) {
    (void)context;
    for (;; usleep(10000)) ++*subprocess_heartbeat();
}

/* Goal: only a child without a heartbeat hangs. Method: the child with a heartbeat starts first. */
Test(subprocess, a_child_without_a_heartbeat_hangs) {
    struct subprocess alive, hung;
    start(&alive, beat_forever, nullptr, 1);
    start(&hung, block, nullptr, 1);
    uint32_t pause_us = 0;
    while (subprocess_poll(&hung) == SUBPROCESS_RUNNING) {
        subprocess_poll(&alive);
        subprocess_backoff(&pause_us);
    }
    cr_expect_eq(hung.state, SUBPROCESS_HUNG);
    cr_expect_eq(hung.signal, 0);
    cr_expect_eq(subprocess_poll(&alive), SUBPROCESS_RUNNING);
    subprocess_kill(&alive);
}

static void raise_interrupts(void *context) {
    (void)context;
    raise(SIGINT);
    raise(SIGTERM);
}

/* Goal: a child ignores Ctrl-C and SIGTERM; its parent kills and reaps it. */
Test(subprocess, the_parent_handles_interrupts) {
    struct subprocess p;
    start(&p, raise_interrupts, nullptr, 0);
    cr_expect_eq(subprocess_wait(&p), SUBPROCESS_DONE);
    interrupt_catch();
    start(&p, block, nullptr, 0);
    raise(SIGINT);
    cr_expect_eq(subprocess_supervise(&p), SUBPROCESS_KILLED);
    cr_expect(kill(p.pid, 0) == -1 && errno == ESRCH);
}

static void start_child_and_die(void *progress) {
    struct subprocess p = {.work = beat_forever, .progress = progress};
    if (!subprocess_start(&p)) subprocess_fail();
    while (p.progress->heartbeat == 0) usleep(1000);
    raise(SIGKILL);
}

/* Goal: no child survives the SIGKILL of its parent. Method: a grandchild inherits a pipe, which
 * reaches its end only when every process that holds it is gone. */
Test(subprocess, a_child_dies_with_its_parent) {
    struct subprocess p;
    int ends[2];
    cr_assert_eq(pipe(ends), 0);
    start(&p, start_child_and_die, shared_memory_new(sizeof *p.progress), 0);
    close(ends[1]);
    cr_expect_eq(subprocess_wait(&p), SUBPROCESS_DIED);
    cr_expect_eq(p.signal, SIGKILL);
    cr_expect_eq(poll(&(struct pollfd){.fd = ends[0], .events = POLLIN}, 1, 20000), 1);
}

static void map_too_much(void *context) {
    (void)context;
    if (shared_memory_new(SIZE_MAX / 2) == nullptr) subprocess_fail();
}

/* Goal: the operation and the errno of a failure in the child reach the parent's message. */
Test(subprocess, a_failure_keeps_its_cause, .init = cr_redirect_stderr) {
    struct subprocess p;
    char expected[200];
    start(&p, map_too_much, nullptr, 0);
    cr_expect_eq(subprocess_supervise(&p), SUBPROCESS_FAILED);
    os_error_print("start worker %d", 7);
    snprintf(expected, sizeof expected, "raftsim: cannot start worker 7: mmap: %s\n",
             strerror(ENOMEM));
    fflush(stderr);
    cr_expect_stderr_eq_str(expected);
}

static void run_program(struct subprocess *p, struct subprocess_program program, char text[100]) {
    int output;
    cr_assert(subprocess_start_program(p, program, &output));
    subprocess_wait(p);
    ssize_t count = read(output, text, 99);
    cr_assert_geq(count, 0);
    text[count] = 0;
    close(output);
}

/* Goal: a program gets its arguments and its variable, and both of its streams are captured. */
Test(subprocess, a_program_reports_output_and_status) {
    struct subprocess p;
    char text[100];
    const char *const script[] = {"/bin/sh", "-c", "echo $WORD; echo two >&2; exit 2", nullptr};
    run_program(
        &p, (struct subprocess_program){.arguments = script, .variable = "WORD", .value = "one"},
        text);
    cr_expect(p.state == SUBPROCESS_DIED && p.exit_status == 2);
    cr_expect_str_eq(text, "one\ntwo\n");

    const char *const missing[] = {"/dev/null/program", nullptr};
    run_program(&p, (struct subprocess_program){.arguments = missing}, text);
    cr_expect(p.state == SUBPROCESS_DIED && p.exit_status == 1);
    cr_expect_not_null(strstr(text, strerror(ENOTDIR)));

    const char *const nothing[] = {"/bin/sh", "-c", ":", nullptr};
    cr_assert(
        subprocess_start_program(&p, (struct subprocess_program){.arguments = nothing}, nullptr));
    cr_expect_eq(subprocess_supervise(&p), SUBPROCESS_DONE);
}

/* Goal: a start that fails names the system call. Method: no file descriptor is available. */
Test(subprocess, a_failed_start_names_the_operation) {
    struct subprocess p;
    struct rlimit limit;
    int output;
    const char *const nothing[] = {"/bin/sh", "-c", ":", nullptr};
    cr_assert_eq(getrlimit(RLIMIT_NOFILE, &limit), 0);
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){0, limit.rlim_max});
    bool is_started =
        subprocess_start_program(&p, (struct subprocess_program){.arguments = nothing}, &output);
    setrlimit(RLIMIT_NOFILE, &limit);
    cr_expect(!is_started && p.state == SUBPROCESS_FAILED);
    cr_expect_str_eq(os_error.operation, "pipe");
    cr_expect_eq(os_error.number, EMFILE);
}
