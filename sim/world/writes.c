/* writes.c - issues writes and makes them durable. */
#include "writes.h"

#include <assert.h>
#include <string.h>

#include "count.h"
#include "disk_files.h"
#include "guarantee.h"
#include "instance.h"
#include "schedule.h"
#include "transport.h"

/* ---- writes become durable ---- */

const struct disk_write *writes_store(struct cluster *c, node_id id) {
    const struct disk_write *w = disk_sync(&c->disks[id]);
    if (c->config.disk != DISK_RECORDS) disk_files_save(c, id, w->from);
    return w;
}

static void make_durable(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    bool is_gone = p->durable < p->failed;
    struct disk *disk = &c->disks[id];
    uint64_t sequence = (is_gone ? disk_skip(disk) : writes_store(c, id))->sequence;
    assert(sequence == p->durable + 1);
    p->durable = sequence;
    if (disk->instance != NULL) instance_complete_sync(disk->instance);
    record_add(c, is_gone ? FACT_GONE : FACT_DURABLE, id)->u.write = sequence;
    transport_release(c, id, sequence);
}

static void start_sync(struct cluster *c, node_id id) {
    uint32_t range = c->config.sync_us_max - c->config.sync_us_min + 1;
    uint32_t more = choice_take(c->choices, CHOICE_SYNC_TIME, id, range);
    c->processes[id].is_syncing = true;
    schedule_event(c, id, EVENT_SYNC, c->config.sync_us_min + more);
}

/* True if the disk hangs. The sync then ends when the disk works again, or never. */
static bool is_hung(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->hung_us <= c->clock_us) return false;
    if (p->hung_us != UINT64_MAX) schedule_event(c, id, EVENT_SYNC, p->hung_us - c->clock_us);
    return true;
}

uint32_t writes_sync_count(struct cluster *c, node_id id) {
    const struct disk *disk = &c->disks[id];
    assert(c->processes[id].is_syncing && disk->pending > 0);
    if (is_hung(c, id)) return 0;
    return disk->pending - choice_take(c->choices, CHOICE_SYNC_LEFT, id, disk->pending);
}

void writes_sync(struct cluster *c, node_id id, uint32_t write_count) {
    struct disk *disk = &c->disks[id];
    assert(write_count <= disk->pending);
    for (uint32_t i = 0; i < write_count; i++) make_durable(c, id);
    c->processes[id].is_syncing = false;
    if (disk->pending == 0) return;
    cluster_cover(c, COVERAGE_SYNC_PART);
    start_sync(c, id);
}

bool writes_sync_fails(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (c->config.file_errors != 0) return false; /* The node's own calls have failed. */
    return p->full_us > c->clock_us && p->failed < p->durable + c->disks[id].pending;
}

uint64_t writes_fail(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    assert(c->disks[id].pending > 0);
    p->failed = p->durable + c->disks[id].pending;
    queue_remove(&c->queue, event_key(EVENT_SYNC, id));
    start_sync(c, id);
    return p->durable + 1;
}

/* ---- disks that hang ---- */

/* A node is blocked if its disk hangs and has no room for another write: it takes no step until the
 * disk works again. */
static void block_if_full(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (p->hung_us <= c->clock_us || c->disks[id].pending < DISK_WRITES_MAX) return;
    if (p->resume_us < p->hung_us) p->resume_us = p->hung_us;
}

void writes_hang(struct cluster *c, node_id id, uint64_t until_us) {
    assert(c->processes[id].is_alive);
    cluster_cover(c, COVERAGE_HANG);
    c->processes[id].hung_us = until_us;
    block_if_full(c, id);
}

/* ---- configurations in the log, for counters and critical moments ---- */

static void find_members(struct cluster *c, node_id id, uint64_t last) {
    uint64_t base = cluster_view(c, id)->snapshot.index;
    while (last > base && c->impl->entry(cluster_node(c, id), last).type != NODE_MEMBERS) last--;
    c->processes[id].members_index = last;
}

void writes_find_members(struct cluster *c, node_id id) {
    find_members(c, id, cluster_view(c, id)->last);
}

/* The last configuration of the log before the entries that are being written. */
static struct node_members last_members(struct cluster *c, node_id id) {
    uint64_t index = c->processes[id].members_index;
    if (index > cluster_view(c, id)->snapshot.index)
        return c->impl->entry(cluster_node(c, id), index).members;
    struct node_image image;
    c->impl->image(cluster_node(c, id), &image);
    return image.members;
}

static void note_members(struct cluster *c, node_id id, uint64_t index,
                         const struct node_members *members) {
    struct node_members before = last_members(c, id);
    count_members(c, id, &before, members);
    c->has_changed = true;
    guarantee_note_members(c, &before);
    guarantee_note_members(c, members);
    c->processes[id].members_before = node_members_all(&before);
    c->processes[id].members_index = index;
}

static void roll_back_members(struct cluster *c, node_id id, uint64_t from) {
    if (from > c->processes[id].members_index) return;
    cluster_cover(c, COVERAGE_CHANGE_ROLLED_BACK);
    find_members(c, id, from - 1);
}

void writes_note_members(struct cluster *c, node_id id, uint64_t from) {
    if (!(c->impl->supports & NODE_HAS_CHANGES)) return;
    roll_back_members(c, id, from);
    for (uint64_t i = from; i <= cluster_view(c, id)->last; i++) {
        struct node_entry entry = c->impl->entry(cluster_node(c, id), i);
        if (entry.type == NODE_MEMBERS) note_members(c, id, i, &entry.members);
    }
}

/* ---- writes are issued ---- */

static void copy_entries(struct cluster *c, node_id id, uint64_t from, struct disk_write *w) {
    uint64_t last = cluster_view(c, id)->last;
    assert(from <= last + 1 && last + 1 - from <= NODE_WRITE_MAX);
    roll_back_members(c, id, from);
    w->entry_count = (uint32_t)(last + 1 - from);
    for (uint32_t i = 0; i < w->entry_count; i++) {
        w->entries[i] = c->impl->entry(cluster_node(c, id), from + i);
        if (w->entries[i].type == NODE_MEMBERS)
            note_members(c, id, from + i, &w->entries[i].members);
    }
}

void writes_make_room(struct cluster *c, node_id id) {
    if (c->disks[id].pending == DISK_WRITES_MAX) make_durable(c, id);
}

static struct disk_write *take_write(struct cluster *c, node_id id, uint64_t sequence) {
    writes_make_room(c, id);
    struct disk_write *w = disk_write(&c->disks[id]);
    w->sequence = sequence;
    w->entry_count = 0;
    w->has_words = false;
    w->is_recovering = cluster_view(c, id)->is_recovering;
    record_add(c, FACT_WRITE, id)->u.write = sequence;
    return w;
}

static void write_part(struct cluster *c, node_id id, const struct node_part *part,
                       uint64_t sequence) {
    struct disk_write *w = take_write(c, id, sequence);
    w->has_vote = part->save_vote;
    w->term = part->term;
    w->vote = part->vote;
    w->has_snapshot = false;
    w->from = part->save_from;
    if (part->save_from == 0) return;
    w->entry_count = (uint32_t)(part->save_to + 1 - part->save_from);
    for (uint32_t i = 0; i < w->entry_count; i++)
        w->entries[i] = c->impl->entry(cluster_node(c, id), part->save_from + i);
}

void writes_issue(struct cluster *c, node_id id) {
    const struct node_effects *e = &c->effects;
    const struct node_view *view = cluster_view(c, id);
    for (uint32_t i = 0; i < e->part_count; i++)
        write_part(c, id, &e->parts[i], e->write - e->part_count + i);
    struct disk_write *w = take_write(c, id, e->write);
    w->has_vote = e->save_vote;
    w->term = view->term;
    w->vote = view->vote;
    w->has_snapshot = e->save_snapshot;
    w->snapshot = view->snapshot;
    if (e->save_snapshot) c->impl->image(cluster_node(c, id), &w->image);
    w->has_words = e->save_words;
    if (e->save_words) memcpy(w->words, e->words, sizeof w->words);
    w->from = e->save_from;
    if (e->save_from != 0) copy_entries(c, id, e->save_from, w);
    if (!c->processes[id].is_syncing) start_sync(c, id);
    block_if_full(c, id);
}

void writes_issue_sync(struct cluster *c, node_id id, uint64_t sequence) {
    struct disk_write *w = take_write(c, id, sequence);
    w->has_vote = w->has_snapshot = false;
    w->from = 0;
    if (!c->processes[id].is_syncing) start_sync(c, id);
    block_if_full(c, id);
}
