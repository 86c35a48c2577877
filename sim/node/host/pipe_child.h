/* pipe_child.h - exchanges lines with a program, collects its output, and enforces its limits.
 *
 * A program that breaks a limit or dies is killed with its whole process group, and `failure` then
 * says why. A hang is left to whoever supervises this process (subprocess.h, crash_trap.h), because
 * this process hangs with the program, just as with a node in a library. */
#ifndef PIPE_CHILD_H
#define PIPE_CHILD_H

#include "base/os/process_group.h"
#include "pipe_json.h"

constexpr int PIPE_OUTPUT_KEPT = 64 << 10;

struct pipe_failure {
    char kind[48];   /* For the signature of the finding. */
    char text[4096]; /* The cause and, from the second line, the end of the program's output. */
};

struct pipe_child {
    struct process_group group;
    struct pipe_failure failure;
    struct pipe_buffer request; /* The line to send. */
    bool is_starting;           /* Until the caller clears it, only a fixed time limit applies. */
    struct confined_program kind;

    /* Private. */
    struct pipe_buffer input;
    size_t input_read, input_scanned; /* Offsets: the next line, and up to where it has no end. */
    char output[PIPE_OUTPUT_KEPT + 1];
    size_t output_size;
    uint64_t event_output_bytes, event_bytes, event_lines;
    uint64_t memory_max_mib;
    double sampled_at, waited_seconds;
    double start_cpu_seconds; /* The CPU time of the program at the last sample of its start. */
};

/* Each function that returns false or nullptr has killed the program, and has set `failure`. */

[[nodiscard]] bool pipe_child_start(struct pipe_child *c, const char *path);
/* Resets the limits and the output for a new event. */
void pipe_child_begin_event(struct pipe_child *c);
/* Writes `request`, and empties it. */
bool pipe_child_send(struct pipe_child *c);
/* Returns the next line, without its newline. It is valid until the next call. */
const char *pipe_child_receive(struct pipe_child *c, size_t *length);
/* Reads what the program has printed so far. */
[[nodiscard]] bool pipe_child_read_output(struct pipe_child *c);
/* Rejects lines after the end of the event, and checks the limits. */
bool pipe_child_end_event(struct pipe_child *c);
/* Returns the output of the event, or its end if it is long. nullptr: there is none. */
const char *pipe_child_output(struct pipe_child *c);
/* Kills the program. Returns false. */
__attribute__((format(printf, 3, 4))) bool pipe_child_fail(struct pipe_child *c, const char *kind,
                                                           const char *format, ...);

#endif
