/* disk.c - stable storage: writes become durable one by one, in order. */
#include "raftsim/disk.h"

#include <assert.h>
#include <string.h>

#include "node_bytes.h"

void disk_clear(struct disk *d) {
    d->term = 0;
    d->vote = 0;
    d->snapshot = (struct node_snapshot){0};
    d->image = (struct node_image){0};
    d->entry_count = 0;
    memset(d->words, 0, sizeof d->words);
    d->applied = d->applied_state = 0;
    d->torn_to = 0;
    d->is_damaged = d->is_recovering = false;
    d->voters = 0;
    d->first = 0;
    d->pending = 0;
}

void disk_bootstrap(struct disk *d, node_set voters) {
    disk_clear(d);
    d->image.members.voters = d->voters = voters;
}

struct disk_write *disk_write(struct disk *d) {
    assert(d->pending < DISK_WRITES_MAX);
    if (d->pending == 0) d->first = 0; /* The slots used last are still in the cache. */
    return &d->writes[(d->first + d->pending++) % DISK_WRITES_MAX];
}

static void store_snapshot(struct disk *d, const struct disk_write *w) {
    const struct node_snapshot *snapshot = &w->snapshot;
    assert(snapshot->index >= d->snapshot.index);
    uint64_t dropped = snapshot->index - d->snapshot.index;
    if (dropped > d->entry_count) dropped = d->entry_count;
    d->entry_count -= (uint32_t)dropped;
    memmove(d->entries, d->entries + dropped, d->entry_count * sizeof d->entries[0]);
    d->snapshot = *snapshot;
    d->image = w->image;
}

static void store_entries(struct disk *d, const struct disk_write *w) {
    assert(w->from > d->snapshot.index);
    uint64_t at = w->from - d->snapshot.index - 1;
    d->torn_to = at > d->entry_count ? w->from + w->entry_count - 1 : 0;
    if (d->torn_to != 0) return; /* There is a gap: see disk_skip(). */
    assert(at + w->entry_count <= NODE_LOG_MAX);
    memcpy(d->entries + at, w->entries, w->entry_count * sizeof d->entries[0]);
    d->entry_count = (uint32_t)at + w->entry_count;
    d->is_damaged = false;
}

static const struct disk_write *take_oldest(struct disk *d) {
    assert(d->pending > 0);
    const struct disk_write *w = &d->writes[d->first];
    d->first = (d->first + 1) % DISK_WRITES_MAX;
    d->pending--;
    return w;
}

/* The first index that the write replaces; 0: none. A snapshot replaces an entry of another term at its index. */
static uint64_t first_replaced(const struct disk *d, const struct disk_write *w) {
    const uint64_t index = w->has_snapshot ? w->snapshot.index : 0;
    if (index > d->snapshot.index && index <= disk_last(d) &&
        d->entries[index - d->snapshot.index - 1].term != w->snapshot.term)
        return index;
    return w->from <= disk_last(d) ? w->from : 0;
}

const struct disk_write *disk_skip(struct disk *d) {
    const struct disk_write *w = take_oldest(d);
    const uint64_t from = first_replaced(d, w);
    if (from != 0) d->entry_count = (uint32_t)(from - d->snapshot.index - 1);
    return w;
}

const struct disk_write *disk_sync(struct disk *d) {
    const struct disk_write *w = take_oldest(d);
    if (w->has_vote) {
        d->term = w->term;
        d->vote = w->vote;
    }
    if (w->has_snapshot) store_snapshot(d, w);
    if (w->from != 0) store_entries(d, w);
    if (w->has_words) memcpy(d->words, w->words, sizeof d->words);
    /* Others say nothing of the end of a recovery, which an earlier write holds: it may be lost. */
    if (w->is_recovering || w->has_vote || w->has_words) d->is_recovering = w->is_recovering;
    return w;
}

void disk_lose(struct disk *d) { d->pending = 0; }

/* A state machine that is durable by itself is not lost with the snapshot, if it is ahead of it. */
static void lose_snapshot(struct disk *d) {
    if (d->applied <= d->snapshot.index) d->applied = d->applied_state = 0;
    d->snapshot = (struct node_snapshot){0};
    d->image = (struct node_image){.members.voters = d->voters};
    d->entry_count = 0;
}

void disk_damage(struct disk *d, uint64_t index) {
    assert(d->pending == 0 && index > 0 && index <= disk_last(d));
    if (index <= d->snapshot.index) lose_snapshot(d);
    else d->entry_count = (uint32_t)(index - d->snapshot.index - 1);
    d->is_damaged = d->is_recovering = true;
}

/* ---- as bytes ---- */

static void put_entries(struct bytes_writer *w, const struct node_entry *entries, uint32_t count) {
    bytes_put(w, count);
    for (uint32_t i = 0; i < count; i++) node_put_entry(w, &entries[i]);
}

static uint32_t get_entries(struct bytes_reader *r, struct node_entry *entries, uint32_t max) {
    uint32_t count = (uint32_t)bytes_get(r, max);
    for (uint32_t i = 0; i < count; i++) node_get_entry(r, &entries[i]);
    return count;
}

static void put_words(struct bytes_writer *w, const uint64_t words[NODE_WORDS_MAX]) {
    for (uint32_t i = 0; i < NODE_WORDS_MAX; i++) bytes_put(w, words[i]);
}

static void get_words(struct bytes_reader *r, uint64_t words[NODE_WORDS_MAX]) {
    for (uint32_t i = 0; i < NODE_WORDS_MAX; i++) words[i] = bytes_get(r, NODE_BYTES_MAX);
}

static void save_write(const struct disk_write *write, struct bytes_writer *w) {
    bytes_put(w, write->has_vote | (uint32_t)write->has_snapshot << 1 |
                     (uint32_t)write->has_words << 2 | (uint32_t)write->is_recovering << 3);
    if (write->has_vote) {
        bytes_put(w, write->term);
        bytes_put(w, write->vote);
    }
    if (write->has_snapshot) {
        node_put_snapshot(w, &write->snapshot);
        node_put_image(w, &write->image);
    }
    bytes_put(w, write->from);
    if (write->from != 0) put_entries(w, write->entries, write->entry_count);
    if (write->has_words) put_words(w, write->words);
}

static void load_write(struct disk_write *write, struct bytes_reader *r) {
    uint64_t flags = bytes_get(r, 15);
    write->has_vote = flags & 1;
    write->has_snapshot = flags & 2;
    write->has_words = flags & 4;
    write->is_recovering = flags & 8;
    write->entry_count = 0;
    if (write->has_vote) {
        write->term = bytes_get(r, NODE_BYTES_MAX);
        write->vote = (node_id)bytes_get(r, NODE_MAX);
    }
    if (write->has_snapshot) {
        node_get_snapshot(r, &write->snapshot);
        node_get_image(r, &write->image);
    }
    write->from = bytes_get(r, NODE_BYTES_MAX);
    if (write->from != 0) write->entry_count = get_entries(r, write->entries, NODE_WRITE_MAX);
    if (write->has_words) get_words(r, write->words);
}

void disk_save(const struct disk *d, struct bytes_writer *w) {
    bytes_put(w, d->term);
    bytes_put(w, d->vote);
    bytes_put(w, d->is_damaged | (uint32_t)d->is_recovering << 1);
    bytes_put(w, d->voters);
    node_put_snapshot(w, &d->snapshot);
    node_put_image(w, &d->image);
    put_entries(w, d->entries, d->entry_count);
    put_words(w, d->words);
    bool is_ahead = d->applied > d->snapshot.index;
    bytes_put(w, is_ahead ? d->applied : 0);
    if (is_ahead) bytes_put_word(w, d->applied_state);
    bytes_put(w, d->torn_to);
    bytes_put(w, d->pending);
    for (uint32_t i = 0; i < d->pending; i++)
        save_write(&d->writes[(d->first + i) % DISK_WRITES_MAX], w);
}

void disk_load(struct disk *d, uint64_t sequence, struct bytes_reader *r) {
    d->term = bytes_get(r, NODE_BYTES_MAX);
    d->vote = (node_id)bytes_get(r, NODE_MAX);
    uint64_t flags = bytes_get(r, 3);
    d->is_damaged = flags & 1;
    d->is_recovering = flags & 2;
    d->voters = bytes_get(r, UINT64_MAX);
    node_get_snapshot(r, &d->snapshot);
    node_get_image(r, &d->image);
    d->entry_count = get_entries(r, d->entries, NODE_LOG_MAX);
    get_words(r, d->words);
    d->applied = bytes_get(r, NODE_BYTES_MAX);
    d->applied_state = d->applied != 0 ? bytes_get_word(r) : 0;
    d->torn_to = bytes_get(r, NODE_BYTES_MAX);
    d->first = 0;
    d->pending = (uint32_t)bytes_get(r, DISK_WRITES_MAX);
    for (uint32_t i = 0; i < d->pending; i++) {
        load_write(&d->writes[i], r);
        d->writes[i].sequence = sequence + i;
    }
}
