/* pipe_calls.h - carries out the calls that a program writes, and keeps what it reports. */
#ifndef PIPE_CALLS_H
#define PIPE_CALLS_H

#include "pipe_json.h"

/* What a node has reported at the end of its last event. */
struct pipe_mirror {
    struct host_status status;
    struct pipe_buffer entries; /* The struct host_entry of status.base + 1..status.last. */
    bool is_probe;              /* Set at its start. */
    bool is_stopped;            /* The program has stopped the probe by itself. */
};

enum pipe_result { PIPE_CONTINUES, PIPE_ENDED, PIPE_MALFORMED /* The reader has the problem. */ };

/* Carries out one line. If the call has a result, it adds a line to `answer`. */
enum pipe_result pipe_call(struct pipe_object *line, struct host *host, struct pipe_mirror *mirror,
                           FILE *answer);

#endif
