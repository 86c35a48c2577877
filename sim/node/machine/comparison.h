/* comparison.h - the data of replicas.h, and the comparison of its machines with the records of the
 * reference. Only replicas.c, model.c and reopen.c use it. */
#ifndef COMPARISON_H
#define COMPARISON_H

#include "base/common/case_counts.h"
#include "base/common/violation.h"
#include "history.h"

/* The other machines are those of the nodes. The scratch machine answers for states of the past. */
enum { REFERENCE = 0, SCRATCH = REPLICAS_MAX, MODEL, MACHINES };

/* How far the machine of a node has come, in records. */
struct position {
    bool is_lost;      /* Its state is none of the reference: the checks of Raft know why. */
    uint32_t record;   /* The machine's state. */
    uint32_t applied;  /* What the node has applied. It is lower while the files were ahead. */
    uint32_t finished; /* After its last completed apply() or load() before the last call. */
    bool is_changing;  /* The last call was one of these, and has led to `record`. */
    struct buffer staged;
};

struct replicas {
    struct case_counts *counts; /* May be nullptr. */
    const struct machine_impl *impl, *model;
    struct files_model files_model;
    uint32_t node_seed, start_count;
    uint32_t node_end;              /* No node from this one on has started in the run. */
    uint64_t monotonic_us, wall_us; /* Of the node that acts. */
    uint64_t last_index;            /* The highest one that any machine has got. */
    struct replica machines[MACHINES];
    struct position positions[REPLICAS_MAX];
    struct history history;
    struct violation violation;
    uint32_t failed_node; /* The node that it names, or 0. */
    char reply[MACHINE_REPLY_MAX], again[MACHINE_REPLY_MAX];
    unsigned char saved[MACHINE_BYTES_MAX];
};

/* Keeps the first violation of the run. */
__attribute__((cold)) void comparison_report(struct replicas *r, enum message_id message,
                                             struct violation_fields fields);
static inline void comparison_count(struct replicas *r, enum case_id id) {
    if (r->counts != nullptr) r->counts->of[id]++;
}
#define REPORT(r, message, ...)                                                                    \
    comparison_report(r, message, (struct violation_fields){__VA_ARGS__})

static inline bool comparison_is_over(const struct replicas *r) {
    return r->violation.is_found || r->history.failure != nullptr;
}

/* Returns how far the clocks of the reference are ahead of those of the nodes. They start 400 days
 * ahead, so that a result which depends on a clock differs at once, whatever its unit. A constant
 * would cancel out in a duration, so they also leap after each command, by eight weeks at first.
 * The leaps are whole hours, so that the smaller units still differ. They shrink so that their sum
 * stays below ten years: a store that only logs the time must not overflow a 32-bit time_t. */
static inline uint64_t comparison_ahead_us(const struct replicas *r) {
    /* Half of the sum takes this many commands. */
    constexpr int SUM_HOURS = 3650 * 24;
    constexpr int HALFWAY = 64;
    uint64_t leaps = SUM_HOURS - SUM_HOURS * HALFWAY / (HALFWAY + r->history.record_count);
    uint64_t seconds = ((400 * 24 + 13 + leaps) * 60 + 31) * 60 + 17;
    return seconds * 1000 * 1000 + 543211;
}

/* Sets the clocks of a machine for its next call, and returns it. */
static inline struct replica *comparison_machine(struct replicas *r, uint32_t machine) {
    bool is_node = machine != REFERENCE && machine < REPLICAS_MAX;
    uint64_t ahead_us = is_node ? 0 : comparison_ahead_us(r);
    struct replica *p = &r->machines[machine];
    p->libc.monotonic_us = r->monotonic_us + ahead_us;
    p->libc.wall_us = r->wall_us + ahead_us;
    return p;
}

/* Starts a machine from its files, if it has any; `event` says what has left them. False: it failed,
 * and the run is over. */
[[nodiscard]] bool comparison_start(struct replicas *r, uint32_t machine, const char *event);
/* Likewise, after stopping it and removing its files. */
[[nodiscard]] bool comparison_start_empty(struct replicas *r, uint32_t machine);

/* These return the size of the result, or 0 after reporting that it is too long. */
size_t comparison_save(struct replicas *r, uint32_t machine); /* Into r->saved. */
size_t comparison_apply(struct replicas *r, uint32_t machine, const struct record *record,
                        const struct replica_entry *entry, char reply[MACHINE_REPLY_MAX]);
size_t comparison_query(struct replicas *r, uint32_t machine, const struct request *request,
                        char reply[MACHINE_REPLY_MAX]);

/* Gets the named or drawn request of an operation. False: draw() broke its contract. */
[[nodiscard]] bool comparison_request(struct replicas *r, uint64_t operation, bool is_query,
                                      struct request *out);
/* Clients ask seldom, so the checks have some queries of their own. Their operations are the same in
 * the whole run, and do not depend on those of clients, so that a scenario can be shortened. */
constexpr int OWN_QUERIES = 8;
static inline uint64_t comparison_own_query(uint64_t number) {
    return UINT64_MAX - number % OWN_QUERIES;
}

/* Returns a machine in the state of the record: the reference, or the scratch machine. */
uint32_t comparison_recall(struct replicas *r, uint32_t record);
/* True if the node's machine saves the bytes of its record. */
bool comparison_has_state(struct replicas *r, uint32_t node);
/* Reports that it does not. The message shows the output of describe(), or the saved bytes if the
 * machine has no such function or it hides the difference. */
__attribute__((cold)) void comparison_report_state(struct replicas *r, uint32_t node,
                                                   enum message_id message,
                                                   struct violation_fields fields);

#endif
