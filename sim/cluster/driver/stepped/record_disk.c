/* record_disk.c - crashes and corruption of a disk of atomic writes. */
#include "record_disk.h"

#include "cluster/world/downtime.h"
#include "cluster/world/perform.h"
#include "stepped_state.h"

/* ---- c->disks[id] is the disk itself, so there are no files to maintain or to interrupt ---- */

void record_disk_do_nothing(struct cluster *c, node_id id) { (void)c, (void)id; }

static void sync(struct cluster *c, node_id id, const struct disk_write *w) {
    (void)c, (void)id, (void)w;
}

static void interrupt_starts(struct cluster *c) { (void)c; }

static struct files *files(const struct cluster *c, node_id id) {
    (void)c, (void)id;
    return nullptr;
}

/* ---- pending writes ---- */

uint32_t record_disk_unsynced(const struct cluster *c, node_id id) { return c->disks[id].pending; }

/* The last entry of the log that the disk holds in the same form: pending writes may rewrite some
 * of what is durable. */
uint64_t record_disk_durable_last(const struct cluster *c, node_id id) {
    const struct disk *d = &c->disks[id];
    uint64_t last = disk_last(d), log_last = cluster_view(c, id)->last;
    for (uint32_t i = 0; i < d->pending; i++) {
        const struct disk_write *w = &d->writes[(d->first + i) % DISK_WRITES_MAX];
        if (w->from != 0 && w->from <= last) last = w->from - 1;
    }
    return last < log_last ? last : log_last;
}

/* A probe of such a node costs little, so it needs neither a cache nor a shortcut. */
uint64_t record_disk_durable_version(const struct cluster *c, node_id id) {
    (void)c, (void)id;
    return DISK_VERSION_UNKNOWN;
}

bool record_disk_is_synced(const struct cluster *c, node_id id, uint64_t index) {
    (void)c, (void)id, (void)index;
    return false;
}

/* ---- crashes ---- */

enum action_status record_disk_tear(struct cluster *c, const struct action *a) {
    constexpr int TORN_MAX = 32;
    if (!node_has(c->impl, HAS_TORN_WRITES)) return ACTION_UNSUPPORTED;
    if (a->nth < 1 || a->nth > TORN_MAX) return ACTION_WRITE_RANGE;
    c->processes[a->node].torn |= 1u << (a->nth - 1);
    return ACTION_OK;
}

/* The crash loses some of the writes that are pending now, although later ones survive. */
static void plan_tears(struct cluster *c, node_id id) {
    constexpr int TORN_MAX = 3; /* More are seldom pending. */
    uint32_t pending = c->disks[id].pending;
    if (pending == 0 || !node_has(c->impl, HAS_TORN_WRITES)) return;
    uint32_t count = pending - 1 < TORN_MAX ? pending - 1 : TORN_MAX;
    uint32_t torn = choice_take(c->choices, CHOICE_TEAR, id, 1u << count);
    for (uint32_t i = 0; i < count; i++)
        if (torn >> i & 1)
            action_perform(c, &(struct action){.type = ACTION_TEAR, .node = id, .nth = i + 1});
}

struct files_loss record_disk_choose_loss(struct cluster *c, node_id id) {
    uint32_t kept = choice_take(c->choices, CHOICE_CRASH_KEEP, id, c->disks[id].pending + 1);
    return (struct files_loss){.kept = kept};
}

/* Facts tell which writes survive, since it need not be the first few. */
static void keep_some(struct cluster *c, node_id id, uint32_t kept) {
    struct disk *disk = &c->disks[id];
    bool has_gap = false;
    for (uint32_t i = 0; i < kept; i++) {
        bool is_torn = i < 32 && (c->processes[id].torn >> i & 1);
        uint64_t write = (is_torn ? disk_skip(disk) : disk_sync(disk))->sequence;
        record_add(c, is_torn ? FACT_GONE : FACT_DURABLE, id)->u.write = write;
        if (has_gap && !is_torn) cluster_cover(c, COVERAGE_WRITE_TORN);
        has_gap = has_gap || is_torn;
    }
}

static void crash(struct cluster *c, node_id id, uint32_t kept) {
    struct disk *disk = &c->disks[id];
    const uint32_t lost = disk->pending - kept;
    if (c->processes[id].torn != 0) keep_some(c, id, kept);
    else
        for (uint32_t i = 0; i < kept; i++) disk_sync(disk);
    disk_lose(disk);
    record_add(c, FACT_CRASH, id)->u.write = lost;
}

/* ---- corruption ---- */

/* A crash may corrupt the disk, and only a corrupt disk is corrupted again before its restart. */
bool record_disk_may_corrupt(const struct cluster *c, node_id id, bool is_restart,
                             enum choice_label *label) {
    *label = is_restart ? CHOICE_CORRUPT_AGAIN : CHOICE_CORRUPT;
    return !is_restart || downtime_is_corrupt(c, id);
}

/* A crash may corrupt one record: term and vote, or one of the last entries, of which it is not
 * known yet whether they are committed, or the snapshot before them. A node that cannot recover is
 * lost either way. */
static bool choose_corruption(struct cluster *c, struct action *corruption, bool is_restart) {
    const node_id id = corruption->node;
    enum choice_label label;
    if (!record_disk_may_corrupt(c, id, is_restart, &label)) return false;
    constexpr int VOTE = 1;
    constexpr int ENTRIES_MAX = 8;
    const struct disk *disk = &c->disks[id];
    uint32_t chosen = choice_take(c->choices, label, id, VOTE + ENTRIES_MAX + 1);
    if (chosen <= VOTE || !node_has(c->impl, HOST_RECOVERY)) return chosen > 0;
    uint32_t nth = chosen - VOTE;
    corruption->u.index =
        nth <= disk->entry_count ? disk_last(disk) + 1 - nth : disk->snapshot.index;
    return corruption->u.index != 0;
}

/* The index 0 stands for the term and the vote, without which the node cannot start again. */
static enum action_status corrupt(struct cluster *c, const struct action *a) {
    struct disk *disk = &c->disks[a->node];
    const uint64_t index = a->u.index;
    const bool had_snapshot = disk->snapshot.index > 0;
    if (a->nth != 0) return ACTION_NEEDS_FILES;
    if (index > disk_last(disk)) return ACTION_NO_ENTRY;
    if (index != 0 && !node_has(c->impl, HOST_RECOVERY)) return ACTION_UNSUPPORTED;
    if (index != 0) disk_damage(disk, index);
    downtime_note_corruption(c, a->node, index != 0, had_snapshot);
    return ACTION_OK;
}

static enum action_status perform(struct cluster *c, const struct action *a) {
    switch (a->type) {
    case ACTION_TEAR: return record_disk_tear(c, a);
    case ACTION_CORRUPT: return corrupt(c, a);
    case ACTION_FAIL_WRITE:
    case ACTION_FAIL_SYNC: c->processes[a->node].full_us = UINT64_MAX; return ACTION_OK;
    case ACTION_INTERRUPT: return ACTION_NEEDS_FILES;
    case ACTION_TEAR_FILE:
        return a->u.tear.kind == FILES_TEAR_KILL ? ACTION_NEEDS_HOSTED : ACTION_NEEDS_FILES;
    default: return ACTION_NEEDS_HOSTED;
    }
}

const struct disk_driver record_disk_driver = {
    .has_records = true,
    .clear = record_disk_do_nothing,
    .sync = sync,
    .unsynced = record_disk_unsynced,
    .durable_last = record_disk_durable_last,
    .durable_version = record_disk_durable_version,
    .is_synced = record_disk_is_synced,
    .files = files,
    .plan_tears = plan_tears,
    .choose_loss = record_disk_choose_loss,
    .crash = crash,
    .interrupt_starts = interrupt_starts,
    .interrupt_recovery = record_disk_do_nothing,
    .choose_corruption = choose_corruption,
    .perform = perform,
};
