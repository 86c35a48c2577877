/* warm_up.c - decides when a warm-up ends. */
#include "warm_up.h"

#include "files.h"
#include "goal.h"
#include "perform.h"

/* Only a choice heals a partition, while the other faults end by themselves. */
struct warm_up warm_up_begin(struct cluster *c, bool is_late) {
    uint64_t applied = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->processes[id].applied > applied) applied = c->processes[id].applied;
    if (is_late) action_perform(c, &(struct action){.type = ACTION_HEAL});
    return (struct warm_up){.end = applied + c->config.warm_up,
                            .applied = applied,
                            .clock_us = c->clock_us,
                            .events = c->events};
}

/* A node that never compacts, or applies late, must keep room in its log for the fault phase. Others are
 * offered a snapshot at half of their log, or earlier. */
static bool lacks_room(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    return v->last - v->snapshot.index >= c->log_max[id] / 8 * 5;
}

/* A probe reads the whole disk, so the cost of a warm-up would grow with its square if the node kept all
 * entries. The growth is measured from the node's first entry, by which it has allocated its files. */
static bool has_outgrown(struct warm_up *w, const struct cluster *c, node_id id) {
    enum { SECTORS_MAX = (128 << 10) / FILES_SECTOR };
    const struct files *files = cluster_is_reported(c) ? c->disk_driver->files(c, id) : NULL;
    if (files == NULL) return false;
    const uint32_t sectors = files_sector_count(files, NULL);
    if (w->sectors[id] == 0) w->sectors[id] = sectors;
    return sectors > w->sectors[id] + SECTORS_MAX;
}

/* The limits allow for the first election and the clients' search for its winner. Missing them only
 * costs the run its faults. */
static bool has_stalled(const struct warm_up *w, const struct cluster *c) {
    enum { ELECTIONS_MAX = 16, NODE_EVENTS_MAX = 4096 };
    return c->clock_us - w->clock_us > ELECTIONS_MAX * goal_election_us(c) + goal_clients_us(c) ||
           c->events - w->events > (uint64_t)NODE_EVENTS_MAX * cluster_count(c);
}

enum warm_up_state warm_up_observe(struct warm_up *w, const struct cluster *c) {
    node_id id = c->record.node;
    if (id != 0 && lacks_room(c, id)) return WARM_UP_DONE;
    if (id == 0 || c->processes[id].applied <= w->applied)
        return has_stalled(w, c) ? WARM_UP_STALLED : WARM_UP_CONTINUES;
    w->applied = c->processes[id].applied;
    w->clock_us = c->clock_us;
    w->events = c->events;
    return w->applied >= w->end || has_outgrown(w, c, id) ? WARM_UP_DONE : WARM_UP_CONTINUES;
}
