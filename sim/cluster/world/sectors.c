/* sectors.c - chooses and carries out faults of sectors. */
#include "sectors.h"

struct action sectors_tear_action(const struct cluster *c, node_id id, struct files_tear tear) {
    return (struct action){.type = ACTION_TEAR_FILE,
                           .node = id,
                           .nth = tear.nth,
                           .at_us = c->clock_us,
                           .u.tear = {tear.sector, tear.kind}};
}

enum action_status sectors_tear(struct cluster *c, const struct action *a) {
    if (a->nth == 0 && a->u.tear.kind != FILES_TEAR_KILL) return ACTION_WRITE_RANGE;
    const struct files_tear tear = {a->nth, a->u.tear.sector, a->u.tear.kind};
    return files_tear(c->disk_driver->files(c, a->node), tear) ? ACTION_OK : ACTION_TOO_MANY_TEARS;
}

bool sectors_choose_corruption(struct cluster *c, enum choice_label label, uint32_t count,
                               bool may_forge, struct action *corruption) {
    enum { ZEROS, FLIPPED, MISDIRECTED, FOREIGN };
    const node_id id = corruption->node;
    corruption->nth = choice_take(c->choices, label, id, 1 + count);
    if (corruption->nth == 0) return false;
    const uint32_t kinds = may_forge ? FOREIGN + 1 : FOREIGN;
    const uint32_t kind = choice_take(c->choices, CHOICE_CORRUPT_KIND, id, kinds);
    if (kind == FLIPPED)
        corruption->u.sector.bit =
            1 + choice_take(c->choices, CHOICE_CORRUPT_BIT, id, 8 * FILES_SECTOR);
    if (kind == MISDIRECTED)
        corruption->u.sector.from = 1 + choice_take(c->choices, CHOICE_CORRUPT_SOURCE, id, count);
    corruption->u.sector.is_foreign = kind == FOREIGN;
    return true;
}

bool sectors_exist(const struct action *a, uint32_t count) {
    return a->nth >= 1 && a->nth <= count && a->u.sector.from <= count &&
           a->u.sector.bit <= 8 * FILES_SECTOR;
}

void sectors_corrupt(struct cluster *c, const struct action *a, uint8_t bytes[FILES_SECTOR]) {
    const struct disk_driver *disk = c->disk_driver;
    struct files *files = disk->files(c, a->node);
    const struct files_place place = disk->sector(c, a->node, a->nth);
    const uint32_t from = a->u.sector.from, bit = a->u.sector.bit;
    if (from != 0) files_read_sector(files, disk->sector(c, a->node, from), bytes);
    if (bit != 0) {
        files_read_sector(files, place, bytes);
        bytes[(bit - 1) / 8] ^= (uint8_t)(1 << (bit - 1) % 8);
    }
    files_corrupt(files, place, bytes);
    c->processes[a->node].is_corrupt = true;
}
