#include "thread_dump.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/subprocess.h"
#include "server_output.h"

constexpr int GROUPS_MAX = 64;
constexpr int GROUPS_SHOWN = 8;
constexpr int FRAMES_SHOWN = 3;
constexpr int STATE_SIZE = 40;

struct thread_group {
    char state[STATE_SIZE];
    char frames[FRAMES_SHOWN * (FRAME_FUNCTION_SIZE + FRAME_PLACE_SIZE + 16)];
    uint32_t frame_count, count;
};

struct thread_dump {
    struct printed_line streams[2];
    char previous[PRINTED_LINE_SIZE];
    struct thread_group thread; /* The one whose frames are being printed. */
    struct thread_group groups[GROUPS_MAX];
    uint32_t group_count;
};

/* ---- reading the stacks ---- */

static bool waits_for_lock(const struct thread_group *g) {
    return strstr(g->state, "Mutex") != nullptr || strstr(g->state, "semacquire") != nullptr ||
           strstr(g->state, "BLOCKED") != nullptr || strstr(g->state, "lock") != nullptr;
}

static int compare_groups(const void *first, const void *second) {
    const struct thread_group *a = first, *b = second;
    if (waits_for_lock(a) != waits_for_lock(b)) return waits_for_lock(a) ? -1 : 1;
    if (a->count != b->count) return a->count > b->count ? -1 : 1;
    const int order = strcmp(a->frames, b->frames);
    return order != 0 ? order : strcmp(a->state, b->state);
}

/* A thread without a frame of the program belongs to its runtime. */
static void end_thread(struct thread_dump *d) {
    struct thread_group *g = d->groups, *end = g + d->group_count;
    while (g < end &&
           (strcmp(g->frames, d->thread.frames) != 0 || strcmp(g->state, d->thread.state) != 0))
        g++;
    if (g < end) {
        g->count++;
    } else if (d->thread.frame_count > 0 &&
               (d->group_count < GROUPS_MAX || waits_for_lock(&d->thread))) {
        if (d->group_count == GROUPS_MAX)
            qsort(d->groups, d->group_count--, sizeof *g, compare_groups);
        d->groups[d->group_count++] = d->thread;
    }
    d->thread = (struct thread_group){.count = 1};
}

static void add_frame(struct thread_group *g, const struct stack_frame *f) {
    /* The JVM reports a thread in front of a lock of java.util.concurrent only as waiting. */
    if (f->language == FRAME_JAVA && f->is_generic && strstr(f->function, "Lock.lock") != nullptr)
        stpcpy(g->state, "WAITING for a lock");
    if (f->is_generic || g->frame_count == FRAMES_SHOWN) return;
    const size_t length = strlen(g->frames);
    snprintf(g->frames + length, sizeof g->frames - length, "%s %s (%s)",
             g->frame_count++ == 0 ? "in" : ", from", f->function, f->place);
}

/* These lines begin a thread of Go, the JVM and Python:
 *     goroutine 7 gp=0xc000007a40 m=nil [sync.Mutex.Lock, 2 minutes]:
 *        java.lang.Thread.State: BLOCKED (on object monitor)
 *     Thread 0x00007f3a2c1fe6c0 (most recent call first): */
static void take_line(struct thread_dump *d, const char *line) {
    char state[STATE_SIZE] = "";
    struct stack_frame frame;
    if (sscanf(line, "goroutine %*[^[][%39[^],]", state) == 1 ||
        sscanf(line, " java.lang.Thread.State: %39s", state) == 1 ||
        strstr(line, "(most recent call first):") != nullptr) {
        end_thread(d);
        stpcpy(d->thread.state, state);
    } else if (strstr(line, "Java-level deadlock") != nullptr) {
        end_thread(d);
        d->thread.count = 0; /* The JVM now repeats stacks. */
    } else if (d->thread.count > 0 && stack_frame_read(d->previous, line, &frame)) {
        add_frame(&d->thread, &frame);
    }
    stpcpy(d->previous, line);
}

/* ---- the copy ---- */

static void take_dump_output(struct thread_dump *d, const struct link_call *call) {
    struct printed_line *line = &d->streams[call->file - 1];
    for (size_t i = 0; i < call->size; i++)
        if (printed_line_add(line, link_call_data(call)[i])) take_line(d, line->text);
}

/* Returns the time at which the copy wants to wake, or LINK_NEVER if it has ended. */
static uint64_t run_copy(struct server_process *p, enum link_event event, struct thread_dump *d) {
    p->link->event = event;
    p->link->data_size = 0;
    for (const struct link_call *call; (call = server_process_next_call(p, nullptr)) != nullptr;) {
        p->link->result = -EIO;
        if (call->operation == LINK_OUTPUT) take_dump_output(d, call);
        if (call->operation == LINK_BUSY) subprocess_beat();
        if (call->operation == LINK_IDLE) return call->number;
        if (call->operation < LINK_SEND) break;
    }
    return LINK_NEVER;
}

/* A runtime may sleep while it stops its threads. */
static void dump_copy(struct server_process *p, struct thread_dump *d) {
    constexpr int WAKES_MAX = 20;
    struct server_link *link = p->link;
    const uint64_t until_us = link->now_us + MOMENT_US;
    link->schedule = (struct host_schedule){0};
    link->settings.is_stopped = false;
    uint64_t wake_us = run_copy(p, LINK_DUMP_THREADS, d);
    for (int i = 0; i < WAKES_MAX && wake_us <= until_us; i++) {
        link->wall_us += wake_us - link->now_us;
        link->now_us = wake_us;
        wake_us = run_copy(p, LINK_WAKE, d);
    }
    end_thread(d);
}

void thread_dump_add(struct server_process *p, struct text *t) {
    static struct thread_dump d;
    memset(&d, 0, sizeof d);
    dump_copy(p, &d);
    (void)server_process_quit_copy(p);
    qsort(d.groups, d.group_count, sizeof d.groups[0], compare_groups);
    for (uint32_t i = 0; i < d.group_count && i < GROUPS_SHOWN; i++) {
        const struct thread_group *g = &d.groups[i];
        text_add(t, "\n  %u thread%s ", g->count, g->count == 1 ? " waits" : "s wait");
        text_add_printable(t, g->frames);
        if (g->state[0] != 0) text_add(t, ": ");
        text_add_printable(t, g->state);
    }
    if (d.group_count > GROUPS_SHOWN) text_add(t, "\n  ... and others");
}
