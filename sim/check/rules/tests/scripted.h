/* scripted.h - a cluster of three host.h nodes that do what a test scripts, under all checks.
 *
 *     node(1)->status.term = 1;            the node's memory
 *     EVENT(1, SAVE, SYNC, SEND(2));       its calls in one event
 *
 * SAVE writes the status and the log to a file, from which a restart or a probe loads them. */
#ifndef SCRIPTED_H
#define SCRIPTED_H

#include "check/rules/check.h"
#include "cluster/world/cluster.h"

struct scripted {
    struct host_status status;
    struct host_entry log[16]; /* By index. */
};

enum op_type {
    OP_END,
    OP_SAVE,
    OP_SYNC,
    OP_SYNC_ASYNC,
    OP_SEND,
    OP_ACK,
    OP_GRANT,
    OP_PRE_VOTE,
    OP_APPLY,
    OP_APPLY_VOID,
    OP_SNAPSHOT,
    OP_RESTORE,
    OP_REPLY,
    OP_SERVE,
    OP_TIMER,
    OP_PANIC,
    OP_HALT,
    OP_EXIT
};
struct op {
    enum op_type type;
    uint64_t a, b, c;
};
/* clang-format off */
#define SAVE {OP_SAVE, 0, 0, 0}
#define SYNC {OP_SYNC, 0, 0, 0}
#define SYNC_ASYNC(token) {OP_SYNC_ASYNC, token, 0, 0}
#define SEND(to) {OP_SEND, to, 1, 0}
#define SEND_BYTES(to, size) {OP_SEND, to, size, 0}
#define ACK(to, index, term) {OP_ACK, to, index, term}
#define GRANT(candidate) {OP_GRANT, candidate, 0, 0}
#define PRE_VOTE(candidate, term) {OP_PRE_VOTE, candidate, term, 0}
#define APPLY(index, command) {OP_APPLY, index, command, 0}
#define APPLY_CUT(index, command) {OP_APPLY, index, command, 1}
#define APPLY_VOID(index, command) {OP_APPLY_VOID, index, command, 0}
#define SNAPSHOT {OP_SNAPSHOT, 0, 0, 0}
#define RESTORE(index) {OP_RESTORE, index, 0, 0}
#define RESTORE_CUT(index) {OP_RESTORE, index, 1, 0}
#define REPLY(command, outcome) {OP_REPLY, command, outcome, 0}
#define SERVE {OP_SERVE, 0, 0, 0}
#define TIMER(id, delay_us) {OP_TIMER, id, delay_us, 0}
#define PANIC {OP_PANIC, 0, 0, 0}
#define HALT {OP_HALT, 0, 0, 0} /* A sync that must fail, and a panic over its error. */
#define EXIT {OP_EXIT, 0, 0, 0}
#define NOTHING {OP_END, 0, 0, 0}
/* clang-format on */

/* What the nodes have got. */
extern struct received {
    uint32_t packets, timers;
    size_t size; /* Of the last packet, whose bytes were verified. */
    uint64_t timer, token, now_us;
    struct host_schedule schedule;
} received;
extern bool has_forgetful_start, has_panicking_probe, has_long_probe;
extern bool has_temporary_state; /* A probe reads a changing file in TMPDIR. */
extern bool has_resuming_start;  /* It keeps the saved role and commit index, and makes calls. */
extern struct cluster *cluster;

/* The declarations of the next cluster. Its functions are set already. */
struct host_impl *declare(uint32_t level);
/* Starts the cluster. Client 0 has proposed the commands 1 to 3, which no node has acted on. */
void begin(uint32_t nodes);
/* The same, in a run that ignores the signature unless it is nullptr. */
void begin_ignoring(uint32_t nodes, const char *signature);
struct scripted *node(node_id id);

/* Performs the action, in which the node makes these calls if it handles an event. */
bool perform_with(struct action action, const struct op *ops);
#define OPS(...) ((const struct op[]){__VA_ARGS__, NOTHING})
#define ACT(kind, id, ...)                                                                         \
    perform_with((struct action){.type = ACTION_##kind, .node = (id)}, OPS(__VA_ARGS__))
#define EVENT(id, ...) ACT(SNAPSHOT, id, __VA_ARGS__)
/* Completes the node's oldest sync. */
void complete(node_id id);
void crash(node_id id, uint32_t kept);
/* The node starts, and finishes that event. */
void restart(node_id id);
bool deliver(node_id source, node_id target);
/* Saves the node's memory and syncs it, in one event. */
void store(node_id id);

struct checks *scripted_checks(void);
/* The signature of the violation, or "". The run must not be undecided without one. */
const char *outcome(void);
const struct violation *found_violation(void);
/* True if the run is undecided, without a violation. */
bool is_undecided(void);
/* True if the run continues without a finding, but only with the rules of level 0. */
bool has_lost_track(void);

#endif
