/* file_faults.c - chooses and carries out faults of files. */
#include "file_faults.h"

#include "disk_files.h"
#include "instance.h"
#include "probe.h"

void file_faults_prepare(struct cluster *c, node_id id) {
    if (c->config.file_errors == 0) return;
    files_set_full(cluster_files(c, id), c->processes[id].full_us > c->clock_us);
}

struct action file_faults_tear(const struct cluster *c, node_id id, struct files_tear tear) {
    return (struct action){.type = ACTION_TEAR_FILE,
                           .node = id,
                           .nth = tear.nth,
                           .at_us = c->clock_us,
                           .u.tear = {tear.sector, tear.is_garbage}};
}

/* A recovery is over so soon that the crashes at ticks would seldom hit it. */
void file_faults_interrupt(struct cluster *c, node_id id) {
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
static bool choose_further_sector(struct cluster *c, node_id id, struct action *damage) {
    const struct file_disk *d = &c->file_disks[id];
    if (d->is_ambiguous) return false;
    uint32_t chosen =
        choice_take(c->choices, CHOICE_DAMAGE_AGAIN, id, 1 + cluster_file_sectors(c, id, d->log));
    damage->nth = cluster_file_sectors(c, id, 0) + chosen;
    return chosen != 0 && !(d->is_torn && damage->nth >= newest_sector(c, id));
}

/* A sector reads as zeros, has a flipped bit, or holds what belongs into another one. Only the format
 * of a built-in node can forge a foreign sector. */
bool file_faults_choose_damage(struct cluster *c, enum choice_label label, struct action *damage) {
    enum { ZEROS, FLIPPED, MISDIRECTED, FOREIGN };
    const node_id id = damage->node;
    const bool is_hosted = c->impl->host != NULL;
    if (!is_hosted && label == CHOICE_DAMAGE_AGAIN) return choose_further_sector(c, id, damage);
    const uint32_t count = cluster_sector_count(c, id), kinds = is_hosted ? FOREIGN : FOREIGN + 1;
    const uint32_t chosen = choice_take(c->choices, label, id, 1 + count * kinds);
    if (chosen == 0) return false;
    damage->nth = 1 + (chosen - 1) % count;
    const uint32_t kind = (chosen - 1) / count;
    if (kind == FLIPPED)
        damage->u.sector.bit = 1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, 8 * FILES_SECTOR);
    if (kind == MISDIRECTED)
        damage->u.sector.from = 1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, count);
    damage->u.sector.is_foreign = kind == FOREIGN;
    /* A foreign sector is only mistaken for a record in the place for which it was written. */
    if (kind == FOREIGN && choice_take(c->choices, CHOICE_CRASH_KEEP, id, 4) != 0)
        damage->nth = newest_sector(c, id);
    return true;
}

static void note_damage(struct cluster *c, const struct action *a) {
    struct file_disk *d = &c->file_disks[a->node];
    const bool is_mark = a->nth <= cluster_file_sectors(c, a->node, 0);
    d->is_corrupt = true;
    d->bad_marks += is_mark;
    d->is_misplaced |= a->u.sector.from != 0;
    d->is_ambiguous |= is_mark || a->u.sector.from != 0 || a->u.sector.is_foreign;
}

bool file_faults_damage(struct cluster *c, const struct action *a) {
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
    if (c->impl->host != NULL) return !probe_durable(c, id)->has_exited;
    note_damage(c, a);
    return disk_files_load(c, id);
}
