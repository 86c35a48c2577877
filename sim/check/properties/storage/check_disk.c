/* check_disk.c - the shadow of each disk: the durable state, and the writes that are pending. */
#include "check/rules/rules.h"

#include <assert.h>

#include "base/common/text.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"

typedef unsigned long long ull; /* For printf. */

static uint32_t slot_of(const struct node_shadow *n, uint32_t i) {
    assert(i < DISK_WRITES_MAX);
    return (n->first + i) % DISK_WRITES_MAX;
}

/* ---- writes ---- */

/* A vote that the disk holds for a term does not change in that term. */
static void check_written_vote(struct checks *k, node_id id, const struct pending_write *w) {
    const struct node_shadow *n = &k->nodes[id];
    if (n->term != 0) count_case(k, CASE_STORED_VOTE);
    if (w->term == n->term && n->vote != 0 && w->vote != n->vote) {
        check_fail(&k->found, MESSAGE_VOTE_OVERWRITTEN, .node = id, .previous_vote = n->vote,
                   .term = n->term, .vote = w->vote);
        check_variant(&k->found, history_revote_variant(k, id, n->term, n->vote));
        history_cite_from(k, id, history_vote(k, id, n->term, n->vote));
    }
    if (w->term < n->term) {
        check_fail(&k->found, MESSAGE_DISK_TERM_DECREASED, .node = id, .value = w->term,
                   .previous = n->term);
        history_cite_from(k, id, history_term(k, id, n->term));
    }
}

static void note_log(const struct node_shadow *n, uint64_t from, uint64_t to,
                     struct pending_write *w) {
    w->from = from;
    w->count = from != 0 ? (uint32_t)(to + 1 - from) : 0;
    for (uint32_t i = 0; i < w->count; i++) w->records[i] = shadow_at(&n->memory, from + i);
}

static void note_part(const struct node_shadow *n, const struct node_part *part,
                      struct pending_write *w) {
    w->is_recovering = n->is_recovering; /* Only the whole write ends a recovery. */
    w->has_vote = part->save_vote;
    w->term = part->term;
    w->vote = part->vote;
    w->has_snapshot = false;
    note_log(n, part->save_from, part->save_to, w);
}

static void note_write(const struct node_shadow *n, const struct observation *o,
                       struct pending_write *w) {
    const struct node_view *view = o->after;
    const struct node_effects *e = o->step->effects;
    w->is_recovering = view->is_recovering;
    w->has_vote = e->save_vote;
    w->term = view->term;
    w->vote = view->vote;
    w->has_snapshot = e->save_snapshot;
    w->snapshot = view->snapshot;
    w->snapshot_record = n->memory.base_record;
    note_log(n, e->save_from, n->memory.last, w);
}

void check_disk_write(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct node_effects *e = o->step->effects;
    uint64_t rest = e->write - o->fact->u.write; /* Parts come before the write itself. */
    assert(n->pending < DISK_WRITES_MAX && rest <= e->part_count);
    if (n->pending == 0) n->first = 0;
    struct pending_write *w = &n->writes[slot_of(n, n->pending++)];
    w->sequence = o->fact->u.write;
    if (rest == 0) note_write(n, o, w);
    else note_part(n, &e->parts[e->part_count - rest], w);
    if (w->has_vote) check_written_vote(k, o->node, w);
}

/* A log is read up to its first gap: entries behind it are not there (disk.h). */
static void write_log(struct log_shadow *log, const struct pending_write *w) {
    if (w->from > log->last + 1) return;
    for (uint32_t i = 0; i < w->count; i++)
        log->records[(w->from + i) % NODE_LOG_MAX] = w->records[i];
    log->last = w->from + w->count - 1;
}

static void write_snapshot(struct node_shadow *n, const struct pending_write *w) {
    n->snapshot = w->snapshot;
    n->disk.base = w->snapshot.index;
    n->disk.base_record = w->snapshot_record;
    if (n->disk.last < n->disk.base) n->disk.last = n->disk.base;
}

static void store_write(struct checks *k, const struct observation *o,
                        const struct pending_write *w) {
    struct node_shadow *n = &k->nodes[o->node];
    if (w->has_vote) {
        check_written_vote(k, o->node, w);
        n->term = w->term;
        n->vote = w->vote;
    }
    if (w->has_snapshot) write_snapshot(n, w);
    if (w->from != 0) write_log(&n->disk, w);
    if (w->has_snapshot) shadow_forget_compacted(k);
}

/* The first index that the write replaces, as in disk_skip(); 0: none. */
static uint64_t first_replaced(const struct checks *k, const struct log_shadow *log,
                               const struct pending_write *w) {
    const uint64_t index = w->has_snapshot ? w->snapshot.index : 0;
    if (index > log->base && index <= log->last &&
        record_of(k, shadow_at(log, index))->term != w->snapshot.term)
        return index;
    return w->from <= log->last ? w->from : 0;
}

struct disk_change check_disk_durable(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    assert(n->pending > 0);
    const struct pending_write *w = &n->writes[slot_of(n, 0)];
    bool is_gone = o->fact->type == FACT_GONE;
    if (is_gone || o->fact->type == FACT_DURABLE) {
        assert(w->sequence == o->fact->u.write);
        n->provenance.synced_step = k->found.step;
    }
    n->first = slot_of(n, 1);
    n->pending--;
    const uint64_t replaced = first_replaced(k, &n->disk, w);
    struct disk_change change = {
        .before = shadow_key(&k->tree, &n->disk),
        .has_log = w->from != 0 || w->has_snapshot,
        .is_rewrite = replaced != 0,
        .is_recovery = !is_gone && n->is_recovering && !w->is_recovering,
    };
    if (change.is_recovery) n->is_recovering = false;
    if (!is_gone) store_write(k, o, w);
    else if (change.is_rewrite) n->disk.last = replaced - 1;
    if (is_gone && w->has_vote && w->term > n->torn_term) n->torn_term = w->term;
    return change;
}

/* ---- recovery ---- */

/* `is_cut`: corruption has taken the end of the log. */
static bool holds_log(const struct checks *k, const struct node_shadow *n, const struct disk *d,
                      bool is_cut) {
    bool has_end = is_cut ? n->disk.last >= disk_last(d) : n->disk.last == disk_last(d);
    if (n->disk.base != d->snapshot.index || !has_end) return false;
    for (uint32_t i = 0; i < d->entry_count; i++) {
        tree_id record = shadow_at(&n->disk, n->disk.base + 1 + i);
        if (!tree_is_entry(&k->tree, record, &d->entries[i])) return false;
    }
    return true;
}

static bool holds_snapshot(const struct checks *k, node_id id, const struct disk *d) {
    const struct node_snapshot *a = &k->nodes[id].snapshot, *b = &d->snapshot;
    const struct log_shadow *log = &k->nodes[id].disk;
    return a->index == b->index && a->term == b->term && a->state == b->state &&
           same_members(shadow_members_at(k, id, log, log->base), &d->image.members);
}

static bool holds_disk(const struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct disk *d = &o->cluster->disks[o->node];
    bool is_cut = o->fact != nullptr && o->fact->type == FACT_CORRUPTION;
    if (n->term != d->term || n->vote != d->vote) return false;
    if (is_cut && o->fact->u.corrupted == 1) return true; /* The snapshot may be lost, too. */
    return holds_snapshot(k, o->node, d) && holds_log(k, n, d, is_cut);
}

/* Adds the first difference between the disk and the writes. Returns the record of the written entry if
 * that is what differs, and otherwise 0. */
static tree_id add_difference(const struct checks *k, const struct observation *o, struct text *t) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct disk *d = &o->cluster->disks[o->node];
    if (n->term != d->term || n->vote != d->vote) {
        text_add(t, "the disk has term %llu with %s, but it wrote term %llu with %s", (ull)d->term,
                 vote_text(d->vote).text, (ull)n->term, vote_text(n->vote).text);
        return 0;
    }
    if (!holds_snapshot(k, o->node, d)) {
        text_add(t, "the disk has a snapshot at index %llu of term %llu", (ull)d->snapshot.index,
                 (ull)d->snapshot.term);
        const struct node_members *members = shadow_members_at(k, o->node, &n->disk, n->disk.base);
        bool is_same =
            d->snapshot.index == n->snapshot.index && d->snapshot.term == n->snapshot.term;
        if (is_same && d->snapshot.state != n->snapshot.state)
            text_add(t, " with another state than it wrote");
        else if (is_same)
            text_add(t, " with the configuration %s, but it wrote %s",
                     members_text(&d->image.members).text, members_text(members).text);
        else
            text_add(t, ", but it wrote one at index %llu of term %llu", (ull)n->snapshot.index,
                     (ull)n->snapshot.term);
        return 0;
    }
    uint64_t index = n->disk.base + 1, last = disk_last(d);
    while (
        index <= last && index <= n->disk.last &&
        tree_is_entry(&k->tree, shadow_at(&n->disk, index), &d->entries[index - n->disk.base - 1]))
        index++;
    tree_id written = index <= n->disk.last ? shadow_at(&n->disk, index) : 0;
    struct node_text found =
        index <= last ? entry_text(k, &d->entries[index - n->disk.base - 1]) : record_text(k, 0);
    text_add(t, "the disk has %s at index %llu, but it wrote %s there", found.text, (ull)index,
             record_text(k, written).text);
    return written;
}

REPORTER static void report_difference(struct checks *k, const struct observation *o,
                                       enum message_id message) {
    const struct disk *d = &o->cluster->disks[o->node];
    char reason[VIOLATION_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    tree_id written = add_difference(k, o, &t);
    check_fail(&k->found, message, .node = o->node, .term = d->term, .vote = d->vote,
               .last = disk_last(d), .reason = reason);
    cite_created(k, written);
    uint64_t synced_step = k->nodes[o->node].provenance.synced_step;
    if (synced_step != 0)
        check_cite(&k->found, synced_step, o->node, "n%u was last told that a write is durable",
                   o->node);
    history_cite_crash(k, o->node, 0);
}

/* The state read back shows how many pending writes survived the crash: they are applied to the
 * shadow, oldest first, until it equals the disk. */
bool check_disk_lags(const struct checks *k, const struct observation *o) {
    return k->nodes[o->node].pending > 0 && !holds_disk(k, o);
}

void check_disk_recovered(struct checks *k, const struct observation *o) {
    k->nodes[o->node].pending = 0;
    count_case(k, CASE_READ_DISK);
    if (holds_disk(k, o)) return;
    report_difference(k, o, MESSAGE_RECOVERED_WRONG);
    k->found.undecided = "a disk that holds what was never written";
}

/* Without a snapshot the disk holds no entries. The disk of a node that is gone for good holds
 * nothing more either. */
void check_disk_corrupted(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->fact->u.corrupted;
    n->pending = 0;
    n->is_recovering = true;
    n->corrupted_in = n->term;
    if (index > n->disk.base) {
        n->disk.last = index - 1;
        return;
    }
    n->snapshot = (struct node_snapshot){0};
    shadow_clear(&n->disk);
}

void check_disk_compare(struct checks *k, const struct observation *o) {
    count_case(k, CASE_READ_DISK);
    if (!holds_disk(k, o)) report_difference(k, o, MESSAGE_DISK_DIFFERS);
}
