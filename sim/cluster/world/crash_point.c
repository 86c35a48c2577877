/* crash_point.c - carries out a planned crash, and records it for observers. */
#include "crash_point.h"

#include "process.h"

void crash_point_take(struct cluster *c, node_id id, enum coverage_point covered) {
    const struct disk_driver *disk = c->disk_driver;
    c->action.crash = c->processes[id].planned_crash;
    c->action.crash.type = ACTION_CRASH_BEFORE;
    c->action.crash.node = id;
    c->action.crash.at_us = c->clock_us;
    c->action.crash_loss.tear_count = 0;
    if (c->processes[id].crash_before > 0) {
        c->action.crash_loss = disk->choose_loss(c, id);
        c->action.crash.u.crash.kept = c->action.crash_loss.kept;
    }
    for (uint32_t i = 0; i < c->action.crash_loss.tear_count; i++)
        files_tear(disk->files(c, id), c->action.crash_loss.tears[i]);
    if (c->action.crash.u.crash.kept > disk->unsynced(c, id))
        c->action.crash.u.crash.kept = disk->unsynced(c, id); /* All of them survive. */
    cluster_cover(c, covered);
    process_crash(c, id, c->action.crash.u.crash.kept);
}

/* A crash that is already planned for the end of the step says how many writes survive. */
void crash_point_plan_exit(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (p->planned_crash.u.crash.point == CRASH_END) return;
    p->planned_crash = (struct action){.nth = 1, .u.crash.point = CRASH_END};
    p->crash_before = 1; /* The writes that survive are chosen. */
}
