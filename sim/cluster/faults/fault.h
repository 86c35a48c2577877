/* fault.h - the faults of nodes, disks, links and clocks.
 *
 * A fault takes its choice, whose row in choice_table.h has its probabilities, counts its coverage
 * point, and performs actions. Traces, replay and shrinking see only those actions, so a fault must not
 * change the cluster in another way, except to plan a crash or to move events. Faults of single packets
 * are in transport.c, faults at critical moments in moment.c, long isolations in isolation.c, and fixed
 * sequences of faults in episode.c. */
#ifndef FAULT_H
#define FAULT_H

#include "cluster/world/cluster.h"
#include "partition.h"

/* A planned crash comes before one of a step's first effects, or at its end if it has fewer. */
constexpr int FAULT_CRASH_POINTS = 8;

/* ---- fault.c: these faults happen at once ---- */

void fault_partition(struct cluster *c, const struct partition *p);
void fault_isolate(struct cluster *c, node_id id);
/* The timers of all other nodes are due only after the longest election timeout of this one. */
void fault_delay_other_timers(struct cluster *c, node_id id);
/* The leader is cut off, and the node has the first chance in the election that follows. */
void fault_favour_candidate(struct cluster *c, node_id id, node_id leader);
/* A node that is down neither crashes nor pauses. */
void fault_crash(struct cluster *c, node_id id);
void fault_pause(struct cluster *c, node_id id);
/* The node crashes if it is alive, and does not restart by itself. */
void fault_stop(struct cluster *c, node_id id);
/* A follower that its leader can do without is down until the liveness phase. If the node must not crash,
 * it is cut off instead. */
void fault_keep_follower_away(struct cluster *c);
/* The disk hangs for a chosen time. */
void fault_hang(struct cluster *c, node_id id);
/* True if the node takes snapshots, and may have applied something since its last one. */
bool fault_may_compact(const struct cluster *c, node_id id);
/* The node is offered a snapshot in its next event, unless `compact-after` is high. */
void fault_compact(struct cluster *c, node_id id);
/* True if the last step has made a leader commit or apply, and its whole log is committed. */
bool fault_has_committed_all(const struct cluster *c);
/* The packets to the node that would stay in flight for long arrive soon. */
void fault_expedite(struct cluster *c, node_id id);

/* ---- fault_tick.c ---- */

/* Handles EVENT_FAULT in the fault phase: chooses for each kind of fault whether it happens now. */
void fault_tick(struct cluster *c) __attribute__((cold));

/* ---- fault_event.c ---- */

/* True if a file may become unreadable in this run. */
static inline bool fault_has_lasting_errors(const struct cluster *c) {
    return c->config.file_errors != 0 && node_has(c->impl, HOST_LASTING_ERRORS);
}
/* Chooses how a node with tasks runs them in its next event. */
void fault_schedule(struct cluster *c, node_id id);
/* The node of the last step crashes, if a stall has planned that for now. */
static inline void fault_crash_if_due(struct cluster *c) {
    const uint64_t at_us = c->processes[c->record.node].crash_at_us;
    if (at_us != 0 && at_us <= c->clock_us) fault_crash(c, c->record.node);
}
/* A sync of the node ends. True: a write has failed, and none becomes durable. */
bool fault_sync(struct cluster *c, node_id id);
/* The cluster has just booted the node, which may crash as it creates its files. */
void fault_first_start(struct cluster *c, node_id id);
/* The node is due to restart. Its disk may be corrupted first, or it may crash as it recovers. */
void fault_restart(struct cluster *c, node_id id) __attribute__((cold));

/* ---- reset.c ---- */

/* The packets in flight between the two nodes are lost, both ways. */
void fault_drop_between(struct cluster *c, node_id a, node_id b);
/* Resets the connection of the live node to a chosen peer. */
void fault_reset(struct cluster *c, node_id id);
/* Silences one of the node's connections to a chosen peer. True: the node has taken a step for that. */
bool fault_silence(struct cluster *c, node_id id);

/* ---- long_outage.c ---- */

void fault_begin_outage(struct cluster *c, node_id id);
/* Takes the place of all other faults at the ticks of an outage. */
void fault_continue_outage(struct cluster *c);

/* ---- member_fault.c ---- */

bool fault_may_replace(const struct cluster *c);
void fault_begin_replacement(struct cluster *c, node_id id);
/* Call this at each tick. */
void fault_continue_replacement(struct cluster *c);
/* True while the other faults must pause, so that the present step of the replacement can succeed. */
bool fault_replacement_is_overdue(const struct cluster *c);

/* ---- shutdown.c ---- */

/* Chooses whether the node is shut down cleanly in place of a crash. True: it will be. */
bool fault_shut_down(struct cluster *c, node_id id);
/* Chooses the same for a node whose last step has installed a snapshot. */
void fault_shut_down_catching_up(struct cluster *c, node_id id);
/* Continues a rolling restart with its next node, if the last one is back. */
void fault_roll(struct cluster *c);
/* Handles EVENT_SHUTDOWN: the node gets shutdown(), or is killed because it has not exited. */
void fault_shutdown_is_due(struct cluster *c, node_id id);
/* Returns the node that is shut down as the faults end, or 0. */
node_id fault_choose_last_shutdown(struct cluster *c);
/* From now on, no shutdown begins, and none is cut short. */
void fault_end_shutdowns(struct cluster *c);

/* ---- wiped_disk.c ---- */

/* Chooses whether a node that is due to restart has lost its disk. True: it has, and restarts soon. */
bool fault_wipe(struct cluster *c, node_id id) __attribute__((cold));
/* Wipes the node if it is down, and if that is safe (wipe.h). False: it has kept its disk. */
bool fault_wipe_if_safe(struct cluster *c, node_id id);
/* Chooses a follower that crashes and loses its disk as the faults end. */
void fault_wipe_finally(struct cluster *c);

/* ---- wall_clock.c: these need the setting wall-jump ---- */

/* Makes the node's wall clock differ at the start of a run. */
void fault_skew_wall(struct cluster *c, node_id id);
/* Lets the wall clock of one node jump, at half of the calls. */
void fault_move_wall(struct cluster *c);

#endif
