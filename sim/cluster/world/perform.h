/* perform.h - performs actions (action.h). Every change of a node, its disk or the network in a run
 * is an action. Most choices that are taken while an action is performed only decide when later
 * events are due. The others are reported to observers as actions of their own: the loss or
 * duplication of a packet, the writes that survive a crash within a step, the corruption of a disk. */
#ifndef PERFORM_H
#define PERFORM_H

#include "cluster.h"

/* Performs the action at the present time of the cluster, and reports it to the observers. If the
 * state does not allow it, nothing changes, and the result says why. The answer to a request is in
 * the effects of the node's step: `refused` and `leader`. The queue keeps the event that was due for
 * the action, such as the arrival of a packet that is now dropped; only cluster_perform() (engine.h)
 * removes it. */
enum action_status action_perform(struct cluster *c, const struct action *action);

/* Lists the actions that plan the crash within the current step: its tears, and then the crash.
 * Returns 0 if there is no such crash. REQUIRES: the cluster has an observer. */
constexpr int ACTION_PLANNED_CRASH_MAX = FILES_TEARS_MAX + 1;
uint32_t action_planned_crash(const struct cluster *c, struct action out[ACTION_PLANNED_CRASH_MAX]);

#endif
