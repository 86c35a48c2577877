/* build_script.c - starts a build script, relays its messages, and stops it at an interrupt. */
#include "build_script.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/common/text.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/process_group.h"
#include "base/os/terminal/output.h"
#include "base/os/terminal/progress_line.h"

enum { READER, WRITER };

struct build {
    struct subprocess script;
    int messages, results[2], lifeline[2];
    char *output;
    struct progress_line line;
    bool is_in_line; /* The last message lacks its newline, so a progress line would erase it. */
};

/* In a session of its own, a tool that asks for a password fails instead of waiting unseen. */
static void prepare_child(void *context) {
    const struct build *b = context;
    signal(SIGINT, SIG_DFL);
    signal(SIGTERM, SIG_DFL);
    setsid();
    process_group_attach_lifeline(b->lifeline[READER], SIGTERM);
    prctl(PR_SET_PDEATHSIG, 0); /* SIGKILL would leave the script no time to clean up. */
    dup2(b->results[WRITER], STDOUT_FILENO);
}

static bool start(struct build *b, const char *const *words) {
    struct subprocess_program program = {
        .arguments = words, .prepare = prepare_child, .context = b};
    if (pipe2(b->results, O_CLOEXEC) != 0 || pipe2(b->lifeline, O_CLOEXEC) != 0)
        return os_fail("pipe");
    if (!subprocess_start_program(&b->script, program, &b->messages)) return false;
    close(b->results[WRITER]);
    close(b->lifeline[READER]);
    fcntl(b->results[READER], F_SETFL, O_NONBLOCK);
    return true;
}

/* Takes what the script has printed so far. After an interrupt, its messages are only about that. */
static void relay(struct build *b) {
    char bytes[4096];
    ssize_t size;
    while ((size = read(b->messages, bytes, sizeof bytes)) > 0 && !interrupt_signal) {
        progress_line_clear(&b->line);
        fwrite(bytes, 1, (size_t)size, stderr);
        b->is_in_line = bytes[size - 1] != '\n';
    }
    while ((size = read(b->results[READER], bytes, sizeof bytes)) > 0) {
        size_t length = strlen(b->output);
        snprintf(b->output + length, BUILD_OUTPUT_SIZE - length, "%.*s", (int)size, bytes);
    }
}

static void show_progress(struct build *b, const char *subject, double seconds) {
    static const char mark[] = "step: ";
    const char *step = "";
    for (const char *at = b->output; (at = strstr(at, mark)) != nullptr;) step = at += strlen(mark);
    char name[OUTPUT_TEXT_MAX];
    struct text t = text_begin(name, sizeof name);
    text_add_printable(&t, subject);
    progress_line_show(&b->line, "building %s, %.0f s%s%.*s", name, seconds, step[0] ? ": " : "",
                       (int)strcspn(step, "\n"), step);
}

/* A server that a build tool has started may keep the pipes open, so only the script's exit counts. */
static void supervise(struct build *b, const char *subject) {
    uint32_t pause_us = 0;
    double began = clock_seconds();
    bool is_stopped = false;
    progress_line_begin(&b->line);
    while (subprocess_poll(&b->script) == SUBPROCESS_RUNNING) {
        subprocess_backoff(&pause_us);
        relay(b);
        if (interrupt_signal && !is_stopped) is_stopped = kill(-b->script.pid, SIGTERM) == 0;
        if (subject != nullptr && b->line.is_terminal && !b->is_in_line &&
            progress_line_is_due(&b->line))
            show_progress(b, subject, clock_seconds() - began);
    }
    relay(b);
    progress_line_clear(&b->line);
    if (b->is_in_line) fputc('\n', stderr);
}

enum exit_code build_script_run(const char *const *words, const char *subject,
                                char output[BUILD_OUTPUT_SIZE]) {
    struct build b = {.output = output};
    output[0] = 0;
    if (access(words[0], X_OK) != 0) {
        output_remark("cannot execute %s: %s", words[0], strerror(errno));
        return EXIT_INTERNAL;
    }
    interrupt_catch();
    if (!start(&b, words)) {
        os_error_print("start the build");
        return EXIT_INTERNAL;
    }
    supervise(&b, subject);
    close(b.lifeline[WRITER]);
    close(b.results[READER]);
    close(b.messages);
    if (interrupt_signal) {
        output_remark("the build was interrupted");
        return EXIT_INTERRUPTED;
    }
    if (b.script.signal == 0) return (enum exit_code)b.script.exit_status;
    output_remark("the build was killed: %s", strsignal(b.script.signal));
    return EXIT_INTERNAL;
}
