/* wiped_disk.c - a node returns under its id with an empty disk: with HOST_WIPES if that is safe
 * (wipe.h), and with the setting wipe-same-id at any time. */
#include "fault.h"

#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"
#include "cluster/world/wipe.h"

/* The new machine has none of the old one's connections. A node may rely on that, because it keeps on
 * its disk the counter that distinguishes its requests from those of earlier incarnations. */
bool fault_wipe_if_safe(struct cluster *c, node_id id) {
    if (c->processes[id].is_alive || !wipe_is_safe(c, id)) return false;
    FOR_EACH_NODE (peer, cluster_ids(c)) fault_drop_between(c, id, peer);
    action_perform(c, &(struct action){.type = ACTION_WIPE, .node = id});
    return true;
}

/* A wipe is an event of its own, because the checks of the step of a crash have yet to probe the disk.
 * By the time of the restart, the other nodes have probably stored all that this one had. */
bool fault_wipe(struct cluster *c, node_id id) {
    constexpr int AGAIN_US = 1000;
    bool is_unlimited = c->config.wipe_same_id != 0;
    if (!is_unlimited && !node_set_has(wipe_candidates(c), id)) return false;
    if (choice_take(c->choices, CHOICE_WIPE, id, 2) == 0) return false;
    if (!fault_wipe_if_safe(c, id)) {
        if (!is_unlimited) return false;
        action_perform(c, &(struct action){.type = ACTION_WIPE, .node = id});
    }
    schedule_again(c, id, EVENT_RESTART, AGAIN_US);
    return true;
}

/* Any new leader repairs a wiped follower, since it knows nothing of the old log. Only a leader that
 * stays in office has to notice the loss, and few do while there are faults. */
void fault_wipe_finally(struct cluster *c) {
    const node_set candidates = wipe_candidates(c) & ~c->gone;
    if (candidates == 0 || choice_take(c->choices, CHOICE_FINAL_WIPE, 0, 2) == 0) return;
    FOR_EACH_NODE (id, candidates) {
        if (!wipe_is_safe(c, id)) continue;
        fault_crash(c, id);
        /* The crash may leave more than the node has shown, or a corrupt disk. */
        fault_wipe_if_safe(c, id);
        return;
    }
}
