/* process_group.h - runs a foreign program and its descendants as one process group, which is
 * connected to this process by pipes, and never outlives it.
 *
 * The signal on the parent's death (subprocess.h) reaches only the program itself, and not, for
 * example, a JVM that a script has started. The group therefore also inherits a *lifeline*: the read
 * end of a pipe to which nobody writes. It is set up so that the kernel sends SIGKILL to the whole
 * group when the write end is closed, which happens however this process ends.
 *
 * A program with `writes_at_exit` gets SIGTERM and some seconds before that, unless this process crashes or stops the group. */
#ifndef PROCESS_GROUP_H
#define PROCESS_GROUP_H

#include "base/os/confinement/confine.h"
#include "subprocess.h"

struct process_group {
    struct subprocess leader;
    /* Non-blocking pipes to its descriptor 3, from its descriptor 4, and from its stdout and stderr.
     * Writing never raises SIGPIPE. */
    int requests, replies, output;

    /* Private. */
    int requests_reader, lifeline;
    struct process_group *next; /* In the list of running groups. */
    pid_t exit_requester; /* The process that lets the group exit before it ends itself; 0: none. */
    bool is_running;
};

/* True if the file is a script or a binary, and not a shared library. Its mode is not checked. */
bool process_group_can_run(const char *path);

/* Executes a program, confined and with default signal handling. Its path is the first of the arguments, which end in nullptr. It adds the variables in
 * `defaults`, which are names and values up to a nullptr, unless they are set. On failure, returns false
 * and sets os_error. `g` is borrowed until process_group_stop(). */
[[nodiscard]] bool process_group_start(struct process_group *g, const char *const *arguments,
                                       const char *const *defaults, struct confined_program kind);
/* For a new child that leads a group: the group gets this signal when the pipe's last writer closes. */
void process_group_attach_lifeline(int reader, int signal_number);
/* Kills the group, if it is running, and closes the pipes. */
void process_group_stop(struct process_group *g);
/* For a forked process: lets go of the groups of its parent, which keep running. */
void process_groups_disown(void);

struct process_group_usage {
    uint64_t resident_bytes; /* Unlike the address space, it omits what a runtime only reserves. */
    double cpu_seconds;
};
/* Sums over the members of the group. It scans /proc, which takes up to a millisecond. */
struct process_group_usage process_group_usage(const struct process_group *g);
/* The CPU time of this process and of all groups that it has started. */
double process_groups_cpu_seconds(void);

#endif
