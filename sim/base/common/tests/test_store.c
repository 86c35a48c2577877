/* test_store.c - a stream replaces its target completely or not at all. */
#include "base/common/store.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

static char directory[] = "/tmp/raftsim-store-XXXXXX", path[64];
static struct store store;
static struct store_error error;

/* Returns a stream that replaces a file with the content "old". */
static FILE *open_over_old_file(void) {
    cr_assert_not_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/file", directory);
    cr_assert(store_file(path, STORE_NEW, "old", 3, &error));
    FILE *out = store_open(&store, path, STORE_UPDATE, &error);
    cr_assert_not_null(out);
    return out;
}

/* rmdir() fails if a temporary file is left. */
static void expect_only_file(const char *content) {
    char bytes[16] = "";
    FILE *in = fopen(path, "r");
    cr_assert_not_null(in);
    cr_expect_eq(fread(bytes, 1, sizeof bytes - 1, in), strlen(content));
    fclose(in);
    cr_expect_str_eq(bytes, content);
    cr_expect(unlink(path) == 0 && rmdir(directory) == 0);
}

Test(store, a_complete_stream_replaces_the_file) {
    FILE *out = open_over_old_file();
    fputs("newer", out);
    cr_expect(store_close(&store, out, true, &error));
    expect_only_file("newer");
}

Test(store, an_incomplete_stream_leaves_the_file) {
    FILE *out = open_over_old_file();
    fputs("newer", out);
    cr_expect_not(store_close(&store, out, false, &error));
    expect_only_file("old");
}

/* The write fails only when the buffer is flushed, after the caller has seen no error. */
Test(store, a_failed_write_leaves_the_file) {
    FILE *out = open_over_old_file();
    struct rlimit limit;
    cr_assert_eq(getrlimit(RLIMIT_FSIZE, &limit), 0);
    signal(SIGXFSZ, SIG_IGN);
    fputs("newer", out);
    cr_assert_eq(setrlimit(RLIMIT_FSIZE, &(struct rlimit){2, limit.rlim_max}), 0);
    bool is_saved = store_close(&store, out, true, &error);
    cr_assert_eq(setrlimit(RLIMIT_FSIZE, &limit), 0);
    cr_expect_not(is_saved);
    cr_expect_not_null(strstr(error.text, "File too large"), "%s", error.text);
    expect_only_file("old");
}

static void ignore_signal(int number) { (void)number; }

/* The pipe is full until its reader wakes up, and meanwhile a timer interrupts the writes. */
Test(store, a_slow_reader_of_a_named_pipe_gets_all_bytes) {
    static char bytes[1 << 18];
    cr_assert_not_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/pipe", directory);
    cr_assert_eq(mkfifo(path, 0600), 0);
    const pid_t reader = fork();
    if (reader == 0) {
        FILE *in = fopen(path, "r");
        usleep(200 * 1000);
        _exit(fread(bytes, 1, sizeof bytes, in) == sizeof bytes ? 0 : 1);
    }
    cr_assert(store_begin(&store, path, STORE_JUNIT, &error)); /* This waits for the reader. */
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = ignore_signal}, nullptr);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 1000}, {0, 1000}}, nullptr);
    cr_expect(store_file(path, STORE_JUNIT, bytes, sizeof bytes, &error), "%s", error.text);
    setitimer(ITIMER_REAL, &(struct itimerval){0}, nullptr);
    cr_expect(store_commit(&store, &error));
    int status = -1;
    waitpid(reader, &status, 0);
    cr_expect_eq(status, 0);
    cr_expect(unlink(path) == 0 && rmdir(directory) == 0);
}
