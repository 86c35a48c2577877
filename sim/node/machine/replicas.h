/* replicas.h - the state machines of a run: one for each node, and the reference, which none of
 * them may contradict.
 *
 *     reference  put a 1 -> put b 2 -> put a 3    executes each command once, and never crashes
 *     records       1          2          3       the reply and the bytes after each command
 *     n1                                  ^       is compared with record 3
 *     n2                       ^ crash, load(1) ^ is compared with record 2 again
 *
 * The first node that executes a command lets the reference execute it, too. Every other node then
 * finds its record. The order of the log is known, so that nothing has to be searched. Machines
 * have no influence on a run: they watch it. */
#ifndef REPLICAS_H
#define REPLICAS_H

#include "base/common/violation.h"
#include "replica.h"

struct replicas;

/* `model` may be nullptr. Returns nullptr if there is no memory. */
struct replicas *replicas_new(const struct machine_impl *impl, const struct machine_impl *model);
void replicas_free(struct replicas *r);

/* Applies to the files of machines that start later. */
void replicas_set_files_model(struct replicas *r, struct files_model model);
/* Begins a run. Commands that nobody has named follow from `node_seed`; 0: they are the plainest. */
/* From now on, the cases of the rules are counted there. */
struct case_counts;
void replicas_count_in(struct replicas *r, struct case_counts *counts);
void replicas_reset(struct replicas *r, uint32_t node_seed);
/* Stops all machines. The texts and replies of the run stay available. */
void replicas_stop(struct replicas *r);
/* Gives a command or a query its text, in the notation of request.h. */
void replicas_name(struct replicas *r, uint64_t operation, const char *text);
constexpr int REPLICA_REPLY_SIZE =
    4 * MACHINE_REPLY_MAX + 3; /* All bytes escaped, and the quotes. */
/* Writes the reply that a command or a query with a name got last, whole, quoted and in the notation of
 * excerpt.h. False: none yet. */
[[nodiscard]] bool replicas_reply(struct replicas *r, uint64_t operation,
                                  char text[REPLICA_REPLY_SIZE]);
/* Writes the text of the operation in that notation. False: draw() broke its contract. */
[[nodiscard]] bool replicas_text(struct replicas *r, uint64_t operation, bool is_query,
                                 char text[REQUEST_NOTATION_SIZE]);

/* What happens at a node. A state goes by its hash, as in the snapshots of node.h: hash_apply(). */

/* Sets the clocks of the node that the next calls are about. */
void replicas_set_clocks(struct replicas *r, uint64_t monotonic_us, uint64_t wall_us);
/* Ends the node's machine, if it runs, and leaves its files as the crash does. */
void replicas_crash(struct replicas *r, uint32_t node, struct directory_crash crash);
/* Ends the node's machine, and removes its files. */
void replicas_wipe(struct replicas *r, uint32_t node);
/* The node begins with an empty machine, or with that of its snapshot, unless its files hold a later
 * state. A machine that still runs is killed first. */
void replicas_start(struct replicas *r, uint32_t node, uint64_t state, bool has_snapshot);
/* A leader appends a command, which gets its wall clock as the timestamp. Without this call, a command
 * gets that of the first node that applies it. */
void replicas_append(struct replicas *r, uint64_t index, uint64_t term, uint64_t operation);
void replicas_apply(struct replicas *r, uint32_t node, const struct replica_entry *entry);
/* A chunk of a snapshot has arrived. The snapshot has `size` bytes for the node, which knows no
 * others; the chunk has the same share of the bytes of the machine. */
void replicas_stage(struct replicas *r, uint32_t node, uint64_t state, uint64_t size,
                    uint64_t offset, uint64_t length);
/* The machine loads the chunks that have arrived, which should be the snapshot of that state. */
void replicas_restore(struct replicas *r, uint32_t node, uint64_t state);
void replicas_query(struct replicas *r, uint32_t node, uint64_t operation);

/* The state machines at the moment of a violation, for the HTML report. */
struct replica_states {
    struct replica_state {
        bool is_known;  /* False if it never started, diverged from the log, or failed to load. */
        bool differs;   /* It saves other bytes than the reference did after the same command. */
        bool is_latest; /* No machine has executed a later command. */
        uint64_t index; /* The log index of its last command, or 0. */
        /* The output of describe(), or else of save(), in the notation of excerpt.h. */
        char text[200];
    } nodes[REPLICAS_MAX];            /* Element 0 is the reference. */
    struct directory_crashes crashes; /* Of the files of the node that the violation names. */
};
/* Leaves `out` unchanged if there is no violation. */
void replicas_describe(struct replicas *r, struct replica_states *out);

/* Returns the first violation of the run, whose step is 0, or nullptr. */
const struct violation *replicas_violation(const struct replicas *r);
/* nullptr, or why nothing can be checked any more: a literal. */
const char *replicas_undecided(const struct replicas *r);

#endif
