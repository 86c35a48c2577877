/* pipe_child.c - one poll() loop serves the three pipes of a program, and samples its state. */
#include "pipe_child.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/common/parse.h"
#include "base/common/text.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"

enum {
    /* Of one event. A line can hold a file or a snapshot of 12 MiB in base64. */
    LINE_MIB_MAX = 16,
    EVENT_MIB_MAX = 128,
    EVENT_LINES_MAX = 100000,
    OUTPUT_MIB_MAX = 16,

    MEMORY_MIB_DEFAULT = 2048,
    START_SECONDS_MAX = 30,
    SAMPLE_MS = 100, /* A program can touch about 200 MiB in this time. */
    READ_SIZE = 64 << 10
};
static const char memory_variable[] = "RAFTSIM_PROGRAM_MIB";

/* ---- output ---- */

/* Reads what is there, up to the limit. Returns false if the limit is exceeded. */
static bool drain_output(struct pipe_child *c) {
    constexpr int HALF = PIPE_OUTPUT_KEPT / 2;
    while (c->event_output_bytes <= OUTPUT_MIB_MAX << 20) {
        if (c->output_size == PIPE_OUTPUT_KEPT) {
            memcpy(c->output, c->output + HALF, HALF);
            c->output_size = HALF;
        }
        ssize_t size =
            read(c->group.output, c->output + c->output_size, PIPE_OUTPUT_KEPT - c->output_size);
        if (size <= 0) return true;
        c->output_size += (size_t)size;
        c->event_output_bytes += (size_t)size;
    }
    return false;
}

bool pipe_child_read_output(struct pipe_child *c) {
    return drain_output(c) ||
           pipe_child_fail(c, "output-flood", "the program printed more than %d MiB in one event",
                           OUTPUT_MIB_MAX);
}

const char *pipe_child_output(struct pipe_child *c) {
    static const char cut[] = "(earlier output omitted) ";
    size_t size = c->output_size;
    if (size == 0) return nullptr;
    if (c->event_output_bytes > size) memcpy(c->output, cut, sizeof cut - 1);
    for (size_t i = 0; i < size; i++)
        if (c->output[i] == 0) c->output[i] = '?';
    c->output[size - (c->output[size - 1] == '\n')] = 0;
    return c->output;
}

/* ---- failures ---- */

static const char *last_lines(const char *text) {
    constexpr int LINES_MAX = 20;
    constexpr int BYTES_MAX = 3000;
    const char *end = text + strlen(text), *at = end;
    for (uint32_t lines = 0; at > text && end - at < BYTES_MAX; at--)
        if (at[-1] == '\n' && ++lines == LINES_MAX) break;
    return at;
}

bool pipe_child_fail(struct pipe_child *c, const char *kind, const char *format, ...) {
    struct text text = text_begin(c->failure.text, sizeof c->failure.text);
    va_list args;
    va_start(args, format);
    text_add_list(&text, format, args);
    va_end(args);
    snprintf(c->failure.kind, sizeof c->failure.kind, "program-%s", kind);
    if (c->group.is_running) drain_output(c);
    process_group_stop(&c->group);
    const char *output = pipe_child_output(c);
    if (output != nullptr) text_add(&text, "\n%s", last_lines(output));
    return false;
}

static bool fail_ended(struct pipe_child *c) {
    const struct subprocess *leader = &c->group.leader;
    if (leader->signal == 0)
        return pipe_child_fail(c, "exited", "the program exited with status %d",
                               leader->exit_status);
    char kind[32];
    snprintf(kind, sizeof kind, "signal-%d", leader->signal);
    return pipe_child_fail(c, kind, "the program was killed by signal %d (%s)", leader->signal,
                           strsignal(leader->signal));
}

/* A dying process closes its pipes shortly before its exit status is known. */
static bool fail_closed(struct pipe_child *c) {
    constexpr int POLLS_MAX = 100; /* About two seconds. */
    uint32_t pause_us = 0;
    for (uint32_t i = 0; i < POLLS_MAX; i++) {
        if (subprocess_poll(&c->group.leader) != SUBPROCESS_RUNNING) return fail_ended(c);
        drain_output(c);
        subprocess_backoff(&pause_us);
    }
    return pipe_child_fail(c, "protocol", "the program closed descriptor 4");
}

/* ---- limits ---- */

bool pipe_child_start(struct pipe_child *c, const char *path) {
    /* Without a fixed hash seed, the order of a Python set differs between processes. */
    static const char *const defaults[] = {"RAFTSIM_PIPE", "1", "PYTHONHASHSEED", "0", nullptr};
    const char *limit = getenv(memory_variable), *end = "";
    process_group_stop(&c->group);
    pipe_child_begin_event(c);
    c->input.size = c->input_read = c->input_scanned = 0;
    c->sampled_at = clock_seconds();
    c->is_starting = true;
    c->memory_max_mib = MEMORY_MIB_DEFAULT;
    if (limit != nullptr) end = parse_number(limit, UINT32_MAX, &c->memory_max_mib);
    if (end == nullptr || *end != 0 || c->memory_max_mib == 0)
        return pipe_child_fail(c, "start", "%s must be a positive number", memory_variable);
    return process_group_start(&c->group, (const char *[]){path, nullptr}, defaults, c->kind) ||
           pipe_child_fail(c, "start", "cannot start the program: %s: %s", os_error.operation,
                           strerror(os_error.number));
}

void pipe_child_begin_event(struct pipe_child *c) {
    c->request.size = c->output_size = 0;
    c->event_output_bytes = c->event_bytes = c->event_lines = 0;
    c->waited_seconds = 0;
}

/* A crash trap limits the CPU time of this process, which does not advance while it waits. The
 * timer therefore also expires if a single event takes as long. */
static bool has_outlasted_timer(const struct pipe_child *c) {
    struct itimerval timer;
    getitimer(ITIMER_VIRTUAL, &timer);
    return timerisset(&timer.it_value) && c->waited_seconds > (double)timer.it_value.tv_sec + 1;
}

/* Returns the time that the start has taken. While the program computes, only its CPU time counts, so that a
 * busy machine does not fail a start that compiles its runtime. */
static double count_start_time(struct pipe_child *c, double cpu_seconds) {
    const double computed = cpu_seconds - c->start_cpu_seconds, sampled = (double)SAMPLE_MS / 1e3;
    const bool is_slowed = computed > 0 && computed < sampled;
    if (is_slowed) c->waited_seconds -= sampled - computed;
    c->start_cpu_seconds = cpu_seconds;
    return c->waited_seconds;
}

/* Checks, a few times a second, what the pipes do not show. */
static bool sample(struct pipe_child *c) {
    double now = clock_seconds();
    if (now - c->sampled_at < (double)SAMPLE_MS / 1e3) return true;
    c->sampled_at = now;
    c->waited_seconds +=
        (double)SAMPLE_MS / 1e3; /* Not the real gap, which includes a suspension. */
    if (subprocess_poll(&c->group.leader) != SUBPROCESS_RUNNING) return fail_ended(c);
    const struct process_group_usage usage = process_group_usage(&c->group);
    if (usage.resident_bytes >> 20 >= c->memory_max_mib)
        return pipe_child_fail(c, "memory", "the program uses more than %" PRIu64 " MiB (%s)",
                               c->memory_max_mib, memory_variable);
    if (c->is_starting) {
        subprocess_beat();
        if (count_start_time(c, usage.cpu_seconds) < (double)START_SECONDS_MAX &&
            interrupt_signal == 0)
            return true;
        return pipe_child_fail(c, "start", "the program wrote no hello to descriptor 4 in %.0f s",
                               c->waited_seconds);
    }
    if (!has_outlasted_timer(c)) return true;
    pipe_child_fail(c, "hung", "the program does not end its event");
    raise(SIGVTALRM);
    return false;
}

/* ---- lines ---- */

/* The output is read meanwhile, because the program would block on a full pipe. */
static bool wait_for(struct pipe_child *c, int file, short events) {
    struct pollfd pipes[] = {{file, events, 0}, {c->group.output, POLLIN, 0}};
    for (;;) {
        int count = poll(pipes, 2, SAMPLE_MS);
        if (count > 0 && (pipes[1].revents & POLLIN) && !pipe_child_read_output(c)) return false;
        if (count > 0 && pipes[1].revents == POLLHUP) pipes[1].fd = -1;
        /* What a program wrote before it died comes first, or the failure would depend on timing. */
        bool is_ready = count > 0 && pipes[0].revents != 0;
        if (is_ready) return true;
        if (!sample(c)) return false;
    }
}

bool pipe_child_send(struct pipe_child *c) {
    for (size_t sent = 0; sent < c->request.size;) {
        ssize_t size = write(c->group.requests, c->request.bytes + sent, c->request.size - sent);
        if (size > 0) sent += (size_t)size;
        else if (!wait_for(c, c->group.requests, POLLOUT)) return false;
    }
    c->request.size = 0;
    return true;
}

static bool read_input(struct pipe_child *c) {
    struct pipe_buffer *in = &c->input;
    in->size -= c->input_read;
    if (in->size > 0 && c->input_read > 0) memmove(in->bytes, in->bytes + c->input_read, in->size);
    c->input_read = 0;
    c->input_scanned = in->size;
    if (in->size > LINE_MIB_MAX << 20)
        return pipe_child_fail(c, "flood", "the program wrote a line of more than %d MiB",
                               LINE_MIB_MAX);
    if (!wait_for(c, c->group.replies, POLLIN)) return false;
    ssize_t size = read(c->group.replies, pipe_reserve(in, READ_SIZE), READ_SIZE);
    if (size < 0 && (errno == EAGAIN || errno == EINTR)) return true;
    if (size <= 0) return fail_closed(c);
    in->size += (size_t)size;
    return true;
}

const char *pipe_child_receive(struct pipe_child *c, size_t *length) {
    char *end = nullptr;
    while (end == nullptr) {
        size_t unscanned = c->input.size - c->input_scanned;
        if (unscanned > 0) end = memchr(c->input.bytes + c->input_scanned, '\n', unscanned);
        if (end == nullptr && !read_input(c)) return nullptr;
    }
    const char *line = c->input.bytes + c->input_read;
    *end = 0;
    *length = (size_t)(end - line);
    c->input_scanned = c->input_read += *length + 1;
    c->event_bytes += *length;
    if (++c->event_lines <= EVENT_LINES_MAX && c->event_bytes <= EVENT_MIB_MAX << 20) return line;
    pipe_child_fail(c, "flood", "the program wrote more than %d calls or %d MiB in one event",
                    EVENT_LINES_MAX, EVENT_MIB_MAX);
    return nullptr;
}

bool pipe_child_end_event(struct pipe_child *c) {
    subprocess_beat();
    if (c->input_read < c->input.size)
        return pipe_child_fail(c, "protocol", "the program wrote to descriptor 4 between events");
    return sample(c);
}
