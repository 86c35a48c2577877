/* disk_files.c - runs the storage code of built-in nodes, and chooses and carries out faults of files. */
#include "disk_files.h"

#include "instance.h"
#include "probe.h"

/* ---- the storage code of a built-in node ---- */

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
    return !c->file_disks[id].is_corrupt && !c->disks[id].is_damaged &&
           !node_set_has(c->unrecoverable, id);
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

/* ---- tears and errors ---- */

void disk_files_prepare(struct cluster *c, node_id id) {
    if (c->config.file_errors == 0) return;
    files_set_full(cluster_files(c, id), c->processes[id].full_us > c->clock_us);
}

struct action disk_files_tear(const struct cluster *c, node_id id, struct files_tear tear) {
    return (struct action){.type = ACTION_TEAR_FILE,
                           .node = id,
                           .nth = tear.nth,
                           .at_us = c->clock_us,
                           .u.tear = {tear.sector, tear.kind}};
}

/* A change of a file can have begun only if all earlier calls of the node have returned. */
static bool is_writing(const struct instance *in) {
    uint32_t next = in->next;
    while (next < in->calls.count && in->calls.items[next].type == CALL_LOG) next++;
    return in->awaited == 0 && next < in->calls.count && in->calls.items[next].type == CALL_FILE;
}

/* A node that rules out power losses may rely on whole writes, unless it gets short counts, too. */
static bool may_cut_write(const struct cluster *c) {
    return !(c->impl->host->requirements & HOST_NO_POWER_LOSS) || c->config.file_errors != 0;
}

struct files_loss disk_files_choose_loss(struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    if (is_writing(in) && may_cut_write(c))
        return files_choose_loss_writing(in->calls.files, in->issued, c->choices, id);
    return files_choose_loss(in->calls.files, in->issued, c->choices, id);
}

uint32_t disk_files_crash(struct cluster *c, node_id id, uint32_t kept) {
    struct instance *in = c->disks[id].instance;
    const uint32_t lost = is_writing(in) ? files_crash_writing(in->calls.files, in->issued, kept)
                                         : files_crash(in->calls.files, in->issued, kept);
    in->issued = files_last(in->calls.files);
    return lost;
}

/* A recovery is over so soon that the crashes at ticks would seldom hit it. */
void disk_files_interrupt_recovery(struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    uint32_t count = 0;
    for (uint32_t i = in->next; i < in->calls.count; i++)
        count += in->calls.items[i].type == CALL_FILE || in->calls.items[i].type == CALL_SYNC;
    c->processes[id].recovery_calls = choice_take(c->choices, CHOICE_INTERRUPT, id, count + 1);
}

/* ---- corruption ---- */

/* The sector at which a built-in node's last write to its log began. */
static uint32_t newest_sector(const struct cluster *c, node_id id) {
    return cluster_file_sectors(c, id, 0) + c->file_disks[id].newest + 1;
}

/* A further corruption of a built-in node makes a sector of its log unreadable. It follows only
 * corruptions that cut the log short, because storage.h does not promise to detect the loss of a record
 * along with its mark, and because a lost sector could hide a misplaced one. An interrupted save also
 * leaves the last record without its mark, so that record is spared. */
static bool choose_further_sector(struct cluster *c, node_id id, struct action *corruption) {
    const struct file_disk *d = &c->file_disks[id];
    if (d->is_ambiguous) return false;
    uint32_t chosen =
        choice_take(c->choices, CHOICE_CORRUPT_AGAIN, id, 1 + cluster_file_sectors(c, id, d->log));
    corruption->nth = cluster_file_sectors(c, id, 0) + chosen;
    return chosen != 0 && !(d->is_torn && corruption->nth >= newest_sector(c, id));
}

/* A sector reads as zeros, has a flipped bit, or holds what belongs into another one. Only the format
 * of a built-in node can forge a foreign sector. */
bool disk_files_choose_corruption(struct cluster *c, enum choice_label label,
                                  struct action *corruption) {
    enum { ZEROS, FLIPPED, MISDIRECTED, FOREIGN };
    const node_id id = corruption->node;
    const bool is_hosted = c->impl->host != NULL;
    if (!is_hosted && label == CHOICE_CORRUPT_AGAIN)
        return choose_further_sector(c, id, corruption);
    const uint32_t count = cluster_sector_count(c, id), kinds = is_hosted ? FOREIGN : FOREIGN + 1;
    const uint32_t chosen = choice_take(c->choices, label, id, 1 + count * kinds);
    if (chosen == 0) return false;
    corruption->nth = 1 + (chosen - 1) % count;
    const uint32_t kind = (chosen - 1) / count;
    if (kind == FLIPPED)
        corruption->u.sector.bit =
            1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, 8 * FILES_SECTOR);
    if (kind == MISDIRECTED)
        corruption->u.sector.from = 1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, count);
    corruption->u.sector.is_foreign = kind == FOREIGN;
    /* A foreign sector is only mistaken for a record in the place for which it was written. A
     * power loss may have taken that place along with the last write. */
    if (kind != FOREIGN ||
        c->file_disks[id].newest >= cluster_file_sectors(c, id, c->file_disks[id].log))
        return true;
    if (choice_take(c->choices, CHOICE_CRASH_KEEP, id, 4) != 0)
        corruption->nth = newest_sector(c, id);
    return true;
}

static void note_corruption(struct cluster *c, const struct action *a) {
    struct file_disk *d = &c->file_disks[a->node];
    const bool is_mark = a->nth <= cluster_file_sectors(c, a->node, 0);
    d->is_corrupt = true;
    d->bad_marks += is_mark;
    d->is_misplaced |= a->u.sector.from != 0;
    d->is_ambiguous |= is_mark || a->u.sector.from != 0 || a->u.sector.is_foreign;
}

bool disk_files_corrupt(struct cluster *c, const struct action *a) {
    const node_id id = a->node;
    struct files *files = cluster_files(c, id);
    const struct files_place place = cluster_sector(c, id, a->nth);
    const uint32_t from = a->u.sector.from, bit = a->u.sector.bit;
    uint8_t bytes[FILES_SECTOR] = {0};
    if (a->u.sector.is_foreign)
        c->impl->format->forge(&c->file_disks[id], id, &c->disks[id], bytes);
    if (from != 0) files_read_sector(files, cluster_sector(c, id, from), bytes);
    if (bit != 0) {
        files_read_sector(files, place, bytes);
        bytes[(bit - 1) / 8] ^= (uint8_t)(1 << (bit - 1) % 8);
    }
    files_corrupt(files, place, bytes);
    c->processes[id].is_corrupt = true;
    if (c->impl->host != NULL) return probe_after_corruption(c, id);
    note_corruption(c, a);
    return disk_files_load(c, id);
}
