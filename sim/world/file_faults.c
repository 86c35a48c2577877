/* file_faults.c - chooses and carries out faults of files. */
#include "file_faults.h"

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

/* A sector reads as zeros, has a flipped bit, or holds what belongs into another one. */
bool file_faults_choose_damage(struct cluster *c, enum choice_label label, struct action *damage) {
    enum { ZEROS, FLIPPED, MISDIRECTED, KIND_COUNT };
    const node_id id = damage->node;
    const struct files *files = cluster_files(c, id);
    const uint32_t count = files_sector_count(files, NULL);
    const uint32_t chosen = choice_take(c->choices, label, id, 1 + count * KIND_COUNT);
    if (chosen == 0) return false;
    damage->nth = 1 + (chosen - 1) % count;
    const uint32_t kind = (chosen - 1) / count;
    if (kind == FLIPPED)
        damage->u.sector.bit = 1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, 8 * FILES_SECTOR);
    if (kind == MISDIRECTED)
        damage->u.sector.from = 1 + choice_take(c->choices, CHOICE_CRASH_KEEP, id, count);
    return true;
}

bool file_faults_damage(struct cluster *c, const struct action *a) {
    struct files *files = cluster_files(c, a->node);
    const struct files_place place = cluster_sector(c, a->node, a->nth);
    const uint32_t from = a->u.sector.from, bit = a->u.sector.bit;
    uint8_t bytes[FILES_SECTOR] = {0};
    if (from != 0) files_read_sector(files, cluster_sector(c, a->node, from), bytes);
    if (bit != 0) {
        files_read_sector(files, place, bytes);
        bytes[(bit - 1) / 8] ^= (uint8_t)(1 << (bit - 1) % 8);
    }
    files_corrupt(files, place, bytes);
    c->processes[a->node].is_corrupt = true;
    return !probe_durable(c, a->node)->has_exited;
}
