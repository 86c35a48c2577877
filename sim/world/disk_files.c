/* disk_files.c - starts, saves and loads through a node's format, and judges its failures. */
#include "disk_files.h"

void disk_files_clear(struct cluster *c, node_id id) {
    if (c->config.disk == DISK_RECORDS) return;
    file_disk_clear(&c->file_disks[id], c->config.disk == DISK_SECTORS);
    files_set_model(c->file_disks[id].files,
                    (struct files_model){.has_strict_names = c->config.strict_names});
}

static void report(struct cluster *c, node_id id) {
    record_add(c, FACT_UNUSABLE, id)->u.text = c->file_disks[id].problem;
}

static void end_save(struct cluster *c, node_id id) {
    struct file_disk *d = &c->file_disks[id];
    if (d->problem[0] != '\0') report(c, id);
    if (d->is_dead) return;
    d->has_started = true;
    d->is_torn = d->is_corrupt = d->is_ambiguous = d->is_misplaced = false;
    d->bad_marks = 0;
}

void disk_files_start(struct cluster *c, node_id id) {
    if (c->config.disk == DISK_RECORDS) return;
    c->impl->format->start(&c->file_disks[id], id, &c->disks[id]);
    end_save(c, id);
}

void disk_files_save(struct cluster *c, node_id id, uint64_t from) {
    c->impl->format->save(&c->file_disks[id], id, &c->disks[id], from);
    end_save(c, id);
}

/* raft/storage.h gives up term and vote only if both marks are bad, or if it finds two votes in one
 * term. Only a misplaced sector of an abandoned save can show a second vote. */
static bool may_give_up(const struct file_disk *d) {
    return d->is_corrupt && (d->bad_marks >= 2 || (d->is_misplaced && d->has_abandoned));
}

bool disk_files_load(struct cluster *c, node_id id) {
    struct file_disk *d = &c->file_disks[id];
    c->impl->format->load(d, &c->disks[id]);
    if (d->problem[0] == '\0') return true;
    if (!may_give_up(d)) report(c, id);
    return false;
}

/* A disk with a corrupt sector is spared, because the two faults together may cost more entries than
 * the checks were told of. */
bool disk_files_may_interrupt(const struct cluster *c, node_id id) {
    return !c->file_disks[id].is_corrupt && !c->disks[id].is_damaged && !(c->ruined >> id & 1);
}

/* The node never takes a step, so the checks compare its disk at its next complete start. */
bool disk_files_interrupt(struct cluster *c, const struct action *a) {
    if (c->config.disk == DISK_RECORDS || a->nth < 1 || a->nth > FILE_DISK_START_WRITES)
        return false;
    struct file_disk *d = &c->file_disks[a->node];
    const struct interruption plan = {.write = a->nth, .is_kill = !a->u.is_power_loss};
    if (c->processes[a->node].is_alive) {
        d->planned = plan;
        return true;
    }
    if (!disk_files_may_interrupt(c, a->node)) return false;
    d->current = plan;
    disk_files_start(c, a->node);
    file_disk_crash(d);
    disk_files_load(c, a->node);
    return true;
}
