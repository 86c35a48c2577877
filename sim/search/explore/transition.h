/* transition.h - the transition relation of the model checker: what can happen next to a cluster in
 * mode manual.
 *
 * Transitions that bring new input into a run are bounded, and reactions are not. Faults that only
 * keep packets from arriving are not explored, because a packet may stay in flight forever. To the
 * other nodes that is indistinguishable from a lost packet, a cut link, a pause, or a crash between
 * two effects of a step. For the same reason a crashed node restarts at once: the packets that it
 * would have missed stay in flight. */
#ifndef TRANSITION_H
#define TRANSITION_H

#include "raftsim/disk.h"
#include "run/seed/run.h"

enum bound : uint8_t {
    BOUND_TIMEOUTS,   /* Election timers that fire. */
    BOUND_HEARTBEATS, /* Heartbeat timers that fire. */
    BOUND_PROPOSALS,  /* Commands that a leader is asked for. */
    BOUND_READS,
    BOUND_CHANGES, /* Configurations with one voter more or less. */
    BOUND_TRANSFERS,
    BOUND_SNAPSHOTS,
    BOUND_CRASHES,     /* Each number of pending writes may survive. A node that has two builds may
                       * start as the other one. */
    BOUND_CORRUPTIONS, /* Entries that a disk cannot read when its node starts again. */
    BOUND_DUPLICATES,  /* Packets that arrive, and stay in flight. */
    BOUND_COUNT
};

/* The singular and the plural in text, and the name of the JSON field. */
struct bound_name {
    const char *one, *several, *key;
};
extern const struct bound_name bound_names[BOUND_COUNT];

struct bounds {
    uint8_t most[BOUND_COUNT];
    uint64_t command_first; /* The number of the first command that is proposed. */
};
constexpr int BOUND_MAX = 8; /* Each read belongs to another client (CONFIG_CLIENTS_MAX). */

/* The bounded transitions used so far form one number, with one digit of base BOUND_MAX + 1 for
 * each bound. A transition adds bound_units[] of its bound, which is 0 for a reaction. */
extern const uint32_t bound_units[BOUND_COUNT + 1];
static inline uint32_t bound_used(uint32_t used, enum bound bound) {
    return used / bound_units[bound] % (BOUND_MAX + 1);
}

struct transition {
    struct action action;
    enum bound bound; /* BOUND_COUNT: a reaction. */
};

/* A node has a timer, pending writes that count three times, a log, and requests about every other
 * node. */
constexpr int TRANSITIONS_MAX = 3 * DISK_WRITES_MAX + NODE_LOG_MAX + 2 * NODE_MAX + 8;

/* Lists the enabled transitions of a node, except deliveries, given the bounded transitions `used`.
 * They do not depend on other nodes. Returns their number. */
uint32_t transitions_enabled(const struct cluster *c, node_id id, const struct bounds *bounds,
                             uint32_t used, struct transition transitions[TRANSITIONS_MAX]);

/* Writes the actions of a transition in order, and returns their number. A crashed node restarts at
 * once, and its disk is corrupted while it is down. */
constexpr int TRANSITION_ACTIONS_MAX = 3;
uint32_t transition_actions(const struct transition *transition,
                            struct action out[TRANSITION_ACTIONS_MAX]);

/* Performs the transition, and runs the checks. A packet is identified by its slot. Returns false
 * if the transition is not enabled, or if a check has fired. */
[[nodiscard]] bool transition_perform(struct simulator *s, const struct transition *transition);

#endif
