/* tree_bytes.c - writes and reads the records of the entry tree. */
#include "tree_bytes.h"

#include <assert.h>

#include "node/catalog/node_bytes.h"

/* ---- positions ---- */

static tree_id first_of(const struct entry_tree *t, uint64_t index) {
    return t->first[index % TREE_INDEXES_MAX];
}

static bool is_before(const struct tree_record *a, const struct tree_record *b) {
    return a->term != b->term ? a->term < b->term : a->body < b->body;
}

/* Equal ones keep the order of the list. */
uint32_t tree_position(const struct entry_tree *t, tree_id id) {
    const struct tree_record *record = &t->records[id];
    uint32_t position = 0;
    bool is_passed = false;
    for (tree_id i = first_of(t, record->index); i != 0; i = t->records[i].next) {
        const struct tree_record *other = &t->records[i];
        if (i == id) is_passed = true;
        else if (is_passed ? is_before(other, record) : !is_before(record, other)) position++;
    }
    assert(is_passed);
    return position;
}

tree_id tree_find(const struct entry_tree *t, uint64_t index, uint64_t position) {
    if (index < t->base || index > t->top) return 0;
    tree_id first = first_of(t, index);
    if (position == 0 && first != 0 && t->records[first].next == 0) return first;
    for (tree_id id = first; id != 0; id = t->records[id].next)
        if (tree_position(t, id) == position) return id;
    return 0;
}

void position_put(struct position_writer *p, uint32_t position) {
    if (position == 0) {
        p->zeros++;
        return;
    }
    position_end(p);
    bytes_put(p->bytes, position);
}

void position_end(struct position_writer *p) {
    bytes_put(p->bytes, p->zeros);
    p->zeros = 0;
}

struct position_reader position_begin(struct bytes_reader *r) {
    return (struct position_reader){r, bytes_get(r, TREE_INDEXES_MAX)};
}

uint64_t position_get(struct position_reader *p) {
    if (p->zeros > 0) {
        p->zeros--;
        return 0;
    }
    uint64_t position = bytes_get(p->bytes, TREE_RECORDS_MAX);
    p->zeros = bytes_get(p->bytes, TREE_INDEXES_MAX);
    return position;
}

/* ---- records ---- */

/* The parent of a record at the base is forgotten, unless it is the root. */
static bool has_parent(const struct entry_tree *t, uint64_t index) {
    return index > t->base || index == 1;
}

/* The configuration follows from the parent, unless the entry is one. */
static void save_record(const struct entry_tree *t, const struct tree_record *record,
                        struct bytes_writer *w) {
    bool is_known = has_parent(t, record->index);
    bool is_change = !is_known || record->members_index == record->index;
    uint32_t parent =
        is_known && record->parent != TREE_ROOT ? tree_position(t, record->parent) : 0;
    bytes_put(w, is_change | (uint64_t)parent << 1);
    bytes_put(w, record->term);
    bytes_put_word(w, record->body);
    if (!is_change) return;
    bytes_put(w, record->members_index);
    node_put_members(w, &record->members);
}

static tree_id find_parent(const struct entry_tree *t, uint64_t index, uint64_t position) {
    if (index == 1) return TREE_ROOT;
    return has_parent(t, index) ? tree_find(t, index - 1, position) : 0;
}

static void load_record(struct entry_tree *t, struct tree_record *record, uint64_t index,
                        struct bytes_reader *r) {
    uint64_t flags = bytes_get(r, UINT32_MAX);
    *record = (struct tree_record){.index = index, .parent = find_parent(t, index, flags >> 1)};
    record->term = bytes_get(r, NODE_BYTES_MAX);
    record->body = bytes_get_word(r);
    if (record->parent == 0 && (has_parent(t, index) || !(flags & 1))) bytes_fail(r);
    if (flags & 1) {
        record->members_index = bytes_get(r, index);
        node_get_members(r, &record->members);
    } else {
        record->members_index = t->records[record->parent].members_index;
        record->members = t->records[record->parent].members;
    }
}

static void save_index(const struct entry_tree *t, uint64_t index, struct bytes_writer *w) {
    uint32_t count = 0;
    for (tree_id id = first_of(t, index); id != 0; id = t->records[id].next) count++;
    bytes_put(w, count);
    for (uint32_t i = 0; i < count; i++) save_record(t, &t->records[tree_find(t, index, i)], w);
}

static void load_index(struct entry_tree *t, uint64_t index, struct bytes_reader *r) {
    uint64_t count = bytes_get(r, TREE_RECORDS_MAX - t->used);
    tree_id *link = &t->first[index % TREE_INDEXES_MAX];
    for (uint64_t i = 0; i < count && !r->has_failed; i++) {
        tree_id id = ++t->used;
        load_record(t, &t->records[id], index, r);
        *link = id;
        link = &t->records[id].next;
    }
}

/* ---- the tree ---- */

/* The root, which every tree has, is not written. */
static uint64_t lowest_index(const struct entry_tree *t) { return t->base > 0 ? t->base : 1; }

void tree_save(const struct entry_tree *t, struct bytes_writer *w) {
    bytes_put(w, t->base);
    bytes_put(w, t->top - t->base);
    for (uint64_t i = lowest_index(t); i <= t->top; i++) save_index(t, i, w);
}

void tree_load(struct entry_tree *t, const struct node_members *first, struct bytes_reader *r) {
    tree_reset(t, first);
    uint64_t base = bytes_get(r, NODE_BYTES_MAX), count = bytes_get(r, TREE_INDEXES_MAX - 1);
    if (base > 0) t->first[0] = 0; /* The root is not forgotten, but is in no list any more. */
    t->base = base;
    t->top = base + count;
    for (uint64_t i = lowest_index(t); i <= t->top && !r->has_failed; i++) load_index(t, i, r);
}
