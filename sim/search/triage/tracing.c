/* tracing.c - decides where a trace goes. */
#include "tracing.h"

#include <signal.h>
#include <unistd.h>

#include "base/os/shared_memory.h"
#include "printer.h"

constexpr int LAST_OF_FINDING = 20;

static struct trace_ring *make_ring(uint32_t capacity) {
    struct trace_ring *ring = shared_memory_new(trace_ring_size(capacity));
    if (ring != nullptr) ring->capacity = capacity;
    return ring;
}

/* The child redirects stdout to keep a node's output away from it, so the trace needs a copy. */
static FILE *open_stdout(void) {
    fflush(stdout);
    int fd = dup(STDOUT_FILENO);
    return fd < 0 ? nullptr : fdopen(fd, "w");
}

void tracing_begin(struct tracing *t, const struct common_options *o) {
    *t = (struct tracing){0};
    trace_begin(&t->trace);
    t->trace.format = o->printer->trace_format;
    t->trace.until = o->trace_until;
    t->trace.nodes = o->trace_nodes;
    t->trace.has_logs = o->trace_logs;
    if (o->has_trace && o->trace_last == 0) {
        signal(SIGPIPE, SIG_IGN); /* A reader that goes away must not end the run. */
        t->trace.out = open_stdout();
        return;
    }
    t->ring = make_ring(o->trace_last > 0 ? o->trace_last : LAST_OF_FINDING);
    t->trace.ring = t->ring;
}

void tracing_end(struct tracing *t, const struct common_options *o) {
    if (t->trace.out != nullptr) fclose(t->trace.out);
    t->trace.out = nullptr;
    if (!o->has_trace || t->ring == nullptr) return;
    trace_ring_print(t->ring, stdout);
    t->ring->count = 0;
}

const struct trace_ring *tracing_of_finding(const struct tracing *t,
                                            const struct common_options *o) {
    return o->has_trace ? nullptr : t->ring;
}
