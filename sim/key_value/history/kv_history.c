/* kv_history.c - records requests, replies and the reports of watches. */
#include "kv_history.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/text.h"

void kv_history_clear(struct kv_history *h) {
    *h = (struct kv_history){.operations = h->operations, .names = h->names};
    h->operations.count = h->names.count = 0;
}

void kv_history_free(struct kv_history *h) {
    free(h->operations.items);
    free(h->names.items);
}

static struct kv_operation *operation_at(struct kv_history *h, kv_id id) {
    return sparse_array_at(&h->operations, id, sizeof(struct kv_operation));
}

static struct kv_names *names_at(struct kv_history *h, uint32_t number) {
    return sparse_array_at(&h->names, number, sizeof(struct kv_names));
}

void kv_history_reserve(struct kv_history *h, const struct kv_request *r) {
    uint32_t *max = r->type >= KV_WATCH ? &h->watch_max : &h->key_max;
    if (*max < r->key) *max = r->key;
    if (h->value_max < r->value) h->value_max = r->value;
}

static uint64_t first_revision(const struct kv_history *h, const struct kv_request *r) {
    if (!r->is_relative) return (uint64_t)r->start;
    if (r->start <= 0 && 0 - (uint64_t)r->start >= h->newest_revision) return 1;
    return h->newest_revision + (uint64_t)r->start;
}

kv_id kv_history_begin(struct kv_history *h, uint32_t node, const struct kv_request *r,
                       struct kv_moment now) {
    struct kv_operation *o = operation_at(h, ++h->last);
    now.tick = ++h->ticks;
    *o = (struct kv_operation){.type = r->type, .node = node, .begun = now, .newest = h->newest};
    kv_history_reserve(h, r);
    if (r->type == KV_CALL) {
        snprintf(o->name, sizeof o->name, "%s", r->name);
        o->member = r->member;
        return h->last;
    }
    if (r->type >= KV_WATCH) {
        o->watch = r->key;
        o->revision = first_revision(h, r);
        if (r->type == KV_WATCH) names_at(h, r->key)->watch = h->last;
        return h->last;
    }
    o->key = r->key;
    o->value = r->value;
    o->expected = r->expected;
    o->previous = kv_names(h, r->key).last_request;
    names_at(h, r->key)->last_request = h->last;
    if (kv_sets_value(r->type)) names_at(h, r->value)->writer = h->last;
    return h->last;
}

void kv_history_end(struct kv_history *h, kv_id id, const struct kv_reply *r,
                    struct kv_moment now) {
    struct kv_operation *o = operation_at(h, id);
    assert(o->result == KV_PENDING && r->result != KV_PENDING);
    now.tick = ++h->ticks;
    o->ended = now;
    o->result = r->result;
    o->leader = r->leader;
    struct text note = text_begin(o->note, sizeof o->note);
    if (r->note != nullptr) text_add_printable(&note, r->note);
    text_mark_cut(&note, "...");
    if (r->result == KV_OK && strcmp(o->name, KV_CHECKSUM) == 0 && o->note[0] != 0 &&
        r->revision != 0) {
        o->revision = r->revision;
        o->previous = h->last_checksum;
        h->last_checksum = id;
    }
    if (r->result >= KV_REFUSED || o->type == KV_WATCH || o->type == KV_CALL) return;
    if (!kv_is_write(o->type)) o->value = r->value;
    const bool is_of_no_change =
        r->result == KV_MISMATCH || (kv_is_read(o->type) && o->value == KV_ABSENT);
    o->revision = is_of_no_change ? 0 : r->revision;
    o->store_revision = r->store_revision;
    if (h->newest_revision < o->revision) h->newest_revision = o->revision;
    if (o->type != KV_LOCAL_GET &&
        o->store_revision > (h->newest != 0 ? kv_at(h, h->newest)->store_revision : 0))
        h->newest = id;
}

kv_id kv_history_report(struct kv_history *h, kv_id watch, const struct kv_reply *r,
                        struct kv_moment now) {
    const uint32_t number = kv_at(h, watch)->watch;
    if (r->key == 0 && r->revision < kv_history_next_revision(h, number)) return 0;
    struct kv_operation *o = operation_at(h, ++h->last);
    *o = (struct kv_operation){.type = r->key != 0 ? KV_EVENT : KV_PROGRESS,
                               .node = kv_at(h, watch)->node,
                               .key = r->key,
                               .watch = number,
                               .previous = kv_names(h, number).last_report};
    kv_history_end(h, h->last, r, now);
    o->begun = o->ended;
    return names_at(h, number)->last_report = h->last;
}

uint64_t kv_history_next_revision(const struct kv_history *h, uint32_t watch) {
    const struct kv_names names = kv_names(h, watch);
    if (names.last_report != 0) return kv_at(h, names.last_report)->revision + 1;
    return kv_at(h, names.watch)->revision;
}

uint32_t kv_history_open_writes(const struct kv_history *h, uint32_t key) {
    uint32_t count = 0;
    FOR_EACH_OF_KEY (id, h, key)
        count += kv_is_write(kv_at(h, id)->type) && kv_is_open(kv_at(h, id));
    return count;
}
