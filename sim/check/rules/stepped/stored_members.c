/* stored_members.c - finds the configuration in the durable part of a log. */
#include "stored_members.h"

#include "check/rules/shadow_members.h"

/* True if the node has asked for a further step, in which it may hear of a write that is durable. */
static bool has_more_work(const struct observation *o) {
    bool is_step = o->fact != nullptr && o->fact->type == FACT_STEP;
    return o->cluster->processes[o->node].has_more || (is_step && o->step->effects->has_more);
}

/* The last configuration of the part of its log that is durable; while it installs a snapshot,
 * that of the log before. */
static const struct node_members *find_stored(const struct checks *k, node_id id) {
    const struct log_shadow *log = &k->nodes[id].memory, *disk = &k->nodes[id].disk;
    if (log->last == log->base) return shadow_members_at(k, id, disk, disk->last);
    uint64_t index = log->last < disk->last ? log->last : disk->last;
    while (index > log->base && shadow_at(log, index) != shadow_at(disk, index)) index--;
    return shadow_members_at(k, id, log, index > log->base ? index : log->base);
}

bool stored_members_allow(const struct checks *k, const struct observation *o,
                          const struct node_members *members) {
    if (sees(k, SEES_PROMPT_MEMBERS) || o->after->role != NODE_FOLLOWER) return false;
    return !sees(k, SEES_DISK) || has_more_work(o) ||
           same_members(members, find_stored(k, o->node));
}
