/* format_disk.c - runs the storage code of a built-in node, and interrupts and corrupts it. */
#include "format_disk.h"

#include "cluster/world/downtime.h"
#include "cluster/world/perform.h"
#include "cluster/world/sectors.h"
#include "record_disk.h"
#include "stepped_state.h"

/* ---- the storage code ---- */

static void clear(struct cluster *c, node_id id) {
    file_disk_clear(stepped_file_disk(c, id), c->config.disk == DISK_SECTORS);
    files_set_model(stepped_file_disk(c, id)->files,
                    (struct files_model){.has_strict_names = c->config.strict_names});
}

static void report(struct cluster *c, node_id id) {
    record_add(c, FACT_UNUSABLE, id)->u.text = stepped_file_disk(c, id)->problem;
}

static void end_save(struct cluster *c, node_id id) {
    struct file_disk *d = stepped_file_disk(c, id);
    if (d->problem[0] != '\0') report(c, id);
    if (d->is_dead) return;
    d->has_started = true;
    d->is_torn = d->is_corrupt = d->is_ambiguous = d->is_misplaced = false;
    d->bad_marks = 0;
}

void format_disk_start(struct cluster *c, node_id id) {
    c->impl->format->start(stepped_file_disk(c, id), id, &c->disks[id]);
    end_save(c, id);
}

static void save(struct cluster *c, node_id id, const struct disk_write *w) {
    c->impl->format->save(stepped_file_disk(c, id), id, &c->disks[id], w->from);
    end_save(c, id);
}

/* raft/storage.h gives up term and vote only if both marks are bad, or if it finds two votes in one
 * term. Only a misplaced sector of an abandoned save can show a second vote. */
static bool may_give_up(const struct file_disk *d) {
    return d->is_corrupt && (d->bad_marks >= 2 || (d->is_misplaced && d->has_abandoned));
}

/* Sets the disk of a node that is down to what its files hold. False: it cannot start from them. */
static bool load(struct cluster *c, node_id id) {
    struct file_disk *d = stepped_file_disk(c, id);
    c->impl->format->load(d, &c->disks[id]);
    if (d->problem[0] == '\0') return true;
    if (!may_give_up(d)) report(c, id);
    return false;
}

static struct files *format_files(const struct cluster *c, node_id id) {
    return stepped_file_disk(c, id)->files;
}

/* ---- crashes ---- */

/* The last write that survives is the one in which the node crashes. */
static void crash_format(struct cluster *c, node_id id, uint32_t kept) {
    const uint32_t lost = c->disks[id].pending - kept;
    struct file_disk *d = stepped_file_disk(c, id);
    for (uint32_t i = 1; i < kept; i++) save(c, id, disk_sync(&c->disks[id]));
    d->current = d->planned;
    d->current.torn = c->processes[id].torn;
    d->planned = (struct interruption){0};
    if (kept > 0) save(c, id, disk_sync(&c->disks[id]));
    if (d->is_dead && files_has_tears(d->files)) cluster_cover(c, COVERAGE_WRITE_TORN);
    file_disk_crash(d);
    disk_lose(&c->disks[id]);
    record_add(c, FACT_CRASH, id)->u.write = lost;
    load(c, id);
}

/* A disk with a corrupt sector is left alone, because the two faults together may cost more entries than
 * the checks were told of. */
static bool may_interrupt(const struct cluster *c, node_id id) {
    return !stepped_file_disk(c, id)->is_corrupt && !c->disks[id].is_damaged &&
           !node_set_has(c->unrecoverable, id);
}

/* The node never takes a step, so the checks compare its disk at its next complete start. */
static enum action_status perform_interrupt(struct cluster *c, const struct action *a) {
    if (a->nth < 1 || a->nth > FILE_DISK_START_WRITES) return ACTION_WRITE_RANGE;
    struct file_disk *d = stepped_file_disk(c, a->node);
    const struct interruption planned = {.write = a->nth, .is_kill = !a->u.is_power_loss};
    if (c->processes[a->node].is_alive) {
        d->planned = planned;
        return ACTION_OK;
    }
    if (!may_interrupt(c, a->node)) return ACTION_DISK_CORRUPT;
    d->current = planned;
    format_disk_start(c, a->node);
    file_disk_crash(d);
    load(c, a->node);
    return ACTION_OK;
}

/* The storage code leaves few writes unsynced, so a tear is chosen without a look at them.
 * raft/storage.h promises to survive garbage in a torn sector. A write that is cut short keeps at
 * least its first sector. */
static void plan_tear(struct cluster *c, node_id id) {
    constexpr int UNSYNCED_MAX = 3;
    constexpr int SECTORS_MAX = 3;
    struct files_tear tear = {0};
    tear.nth = 1 + choice_take(c->choices, CHOICE_TEAR_WRITE, id, UNSYNCED_MAX);
    tear.sector = choice_take(c->choices, CHOICE_TEAR_SECTOR, id, 1 + SECTORS_MAX);
    if (choice_take(c->choices, CHOICE_TEAR_GARBAGE, id, 2) != 0) tear.kind = FILES_TEAR_GARBAGE;
    else if (tear.sector > 1 && choice_take(c->choices, CHOICE_SHORT_WRITE, id, 2) != 0)
        tear.kind = FILES_TEAR_END;
    struct action action = sectors_tear_action(c, id, tear);
    action_perform(c, &action);
}

/* Stops the storage code after one of its first writes. False: no fault was chosen. */
static bool interrupt(struct cluster *c, node_id id, enum choice_label label, uint32_t writes) {
    enum { KILL, POWER_LOSS, TEARS, CAUSE_COUNT };
    constexpr int TEARS_MAX = 4;
    struct action action = {.type = ACTION_INTERRUPT, .node = id};
    action.nth = choice_take(c->choices, label, id, 1 + writes);
    if (action.nth == 0) return false;
    uint32_t cause = choice_take(c->choices, CHOICE_INTERRUPT_CAUSE, id, CAUSE_COUNT);
    action.u.is_power_loss = cause != KILL;
    uint32_t tears =
        cause == TEARS ? 1 + choice_take(c->choices, CHOICE_TEAR_COUNT, id, TEARS_MAX) : 0;
    for (uint32_t i = 0; i < tears; i++) plan_tear(c, id);
    return action_perform(c, &action) == ACTION_OK;
}

/* The crash comes in the midst of a save, which writes a record and up to two marks. */
static void plan_format_tears(struct cluster *c, node_id id) {
    if (c->disks[id].pending > 0 && node_has(c->impl, HAS_TORN_WRITES))
        interrupt(c, id, CHOICE_INTERRUPT_SAVE, FILE_DISK_START_WRITES - 1);
}

/* A node that is down tries to start a few times. So does the first node of the
 * reserve until it has created its files, because the other first starts come before any fault. */
static void interrupt_format_starts(struct cluster *c) {
    constexpr int ATTEMPTS_MAX = 3;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        bool is_new = id == cluster_count(c) + 1 - c->config.reserve &&
                      !stepped_file_disk(c, id)->has_started;
        if (c->processes[id].is_alive || (node_set_has(c->gone, id) && !is_new)) continue;
        for (uint32_t attempt = 0; attempt < ATTEMPTS_MAX && may_interrupt(c, id); attempt++)
            if (!interrupt(c, id, CHOICE_INTERRUPT, FILE_DISK_START_WRITES)) break;
    }
}

/* ---- corruption ---- */

static uint32_t count_sectors(const struct cluster *c, node_id id, uint32_t file) {
    return files_sector_count(format_files(c, id), c->impl->format->paths[file]);
}

static uint32_t count_all_sectors(const struct cluster *c, node_id id) {
    uint32_t count = 0;
    for (uint32_t file = 0; file < FILE_DISK_FILES; file++) count += count_sectors(c, id, file);
    return count;
}

/* The sectors of the marks come first, then those of the file that holds the log, and then those of
 * the other one. */
static struct files_place sector(const struct cluster *c, node_id id, uint32_t nth) {
    const uint32_t log = stepped_file_disk(c, id)->log, order[FILE_DISK_FILES] = {0, log, 3 - log};
    uint32_t place = 0;
    for (; place + 1 < FILE_DISK_FILES && nth > count_sectors(c, id, order[place]); place++)
        nth -= count_sectors(c, id, order[place]);
    return files_sector(format_files(c, id), c->impl->format->paths[order[place]], nth - 1);
}

/* The sector at which the last write to the log began. */
static uint32_t newest_sector(const struct cluster *c, node_id id) {
    return count_sectors(c, id, 0) + stepped_file_disk(c, id)->newest + 1;
}

/* A further corruption makes a sector of the log unreadable. It follows only
 * corruptions that cut the log short, because storage.h does not promise to detect the loss of a record
 * along with its mark, and because a lost sector could hide a misplaced one. An interrupted save also
 * leaves the last record without its mark, so that record is left alone. */
static bool choose_further_sector(struct cluster *c, node_id id, struct action *corruption) {
    const struct file_disk *d = stepped_file_disk(c, id);
    if (d->is_ambiguous) return false;
    uint32_t chosen =
        choice_take(c->choices, CHOICE_CORRUPT_AGAIN, id, 1 + count_sectors(c, id, d->log));
    corruption->nth = count_sectors(c, id, 0) + chosen;
    return chosen != 0 && !(d->is_torn && corruption->nth >= newest_sector(c, id));
}

static bool choose_format_corruption(struct cluster *c, struct action *corruption,
                                     bool is_restart) {
    const node_id id = corruption->node;
    const struct file_disk *d = stepped_file_disk(c, id);
    enum choice_label label;
    if (!record_disk_may_corrupt(c, id, is_restart, &label)) return false;
    if (is_restart) return choose_further_sector(c, id, corruption);
    if (!sectors_choose_corruption(c, label, count_all_sectors(c, id), true, corruption))
        return false;
    /* A foreign sector is only mistaken for a record in the place for which it was written. A
     * power loss may have taken that place along with the last write. */
    bool may_aim = corruption->u.sector.is_foreign && d->newest < count_sectors(c, id, d->log);
    if (may_aim && choice_take(c->choices, CHOICE_CORRUPT_NEWEST, id, 2) != 0)
        corruption->nth = newest_sector(c, id);
    return true;
}

static void note_corruption(struct cluster *c, const struct action *a) {
    struct file_disk *d = stepped_file_disk(c, a->node);
    const bool is_mark = a->nth <= count_sectors(c, a->node, 0);
    d->is_corrupt = true;
    d->bad_marks += is_mark;
    d->is_misplaced |= a->u.sector.from != 0;
    d->is_ambiguous |= is_mark || a->u.sector.from != 0 || a->u.sector.is_foreign;
}

static enum action_status corrupt_format(struct cluster *c, const struct action *a) {
    const node_id id = a->node;
    const bool had_snapshot = c->disks[id].snapshot.index > 0;
    uint8_t bytes[FILES_SECTOR] = {0};
    if (a->nth == 0) return ACTION_HAS_FILES;
    if (!sectors_exist(a, count_all_sectors(c, id))) return ACTION_NO_SECTOR;
    if (a->u.sector.is_foreign)
        c->impl->format->forge(stepped_file_disk(c, id), id, &c->disks[id], bytes);
    sectors_corrupt(c, a, bytes);
    note_corruption(c, a);
    downtime_note_corruption(c, id, load(c, id), had_snapshot);
    return ACTION_OK;
}

static enum action_status perform_on_format(struct cluster *c, const struct action *a) {
    switch (a->type) {
    case ACTION_TEAR: return record_disk_tear(c, a);
    case ACTION_TEAR_FILE:
        return a->u.tear.kind == FILES_TEAR_KILL ? ACTION_NEEDS_HOSTED : sectors_tear(c, a);
    case ACTION_INTERRUPT: return perform_interrupt(c, a);
    case ACTION_CORRUPT: return corrupt_format(c, a);
    default: return ACTION_NEEDS_HOSTED;
    }
}

const struct disk_driver format_disk_driver = {
    .clear = clear,
    .sync = save,
    .unsynced = record_disk_unsynced,
    .durable_last = record_disk_durable_last,
    .durable_version = record_disk_durable_version,
    .is_synced = record_disk_is_synced,
    .files = format_files,
    .sector = sector,
    .plan_tears = plan_format_tears,
    .choose_loss = record_disk_choose_loss,
    .crash = crash_format,
    .interrupt_starts = interrupt_format_starts,
    .interrupt_recovery = record_disk_do_nothing,
    .choose_corruption = choose_format_corruption,
    .perform = perform_on_format,
};
