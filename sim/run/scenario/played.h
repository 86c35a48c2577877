/* played.h - records what each statement of a play has done, so that the shrinker can replace it by
 * one with the same effect. */
#ifndef PLAYED_H
#define PLAYED_H

#include "cluster/world/cluster.h"
#include "scenario.h"

/* The record of one executed statement. */
struct played {
    bool is_skipped;    /* Lenient: it was skipped. */
    node_id leader;     /* The presumed leader before it; 0: none. */
    bool is_in_setup;   /* The setup phase had not ended before it. */
    bool has_led;       /* Its node was a leader before it. */
    bool is_refused;    /* A request: its node has refused it at once. */
    bool is_idle;       /* TIMER: the node has made no call for it. */
    bool has_acted;     /* TIMER: the node has sent a packet for it, or changed its role or term. */
    bool is_blocked;    /* TIMER: its event waits for a sync, and may never have ended. */
    bool has_crashed;   /* A node has crashed in one of its steps. */
    node_set compacted; /* The nodes that have taken a snapshot of their own during it. */
    node_set overdue;   /* The nodes whose timers have fired during it, without a statement. */
    uint64_t since;     /* Packets that it sent have a higher `order` (network.h). */
    /* DELIVER, DROP, DUPLICATE: the two names of its packet. */
    uint32_t nth;
    struct packet_origin origin;
};

/* A node that is blocked handles a timer in the steps of later statements. It begins as all zeros. */
struct played_log {
    struct played *statement; /* The present one; nullptr: nothing is recorded. */
    uint64_t steps, idle_steps;
    struct played_timers {
        struct played *waiting, *handled;
        uint64_t handled_us; /* The node's clock in the event of `handled`. */
    } timers[NODE_MAX + 1];
};

void played_begin(struct played_log *log, const struct cluster *c, const struct statement *s,
                  struct played *out);
/* Follows each action or event of the cluster. */
void played_observe(struct played_log *log, const struct cluster *c);

#endif
