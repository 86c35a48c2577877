/* entry_tree.c - the tree of all log entries. */
#include "entry_tree.h"

#include <assert.h>
#include <string.h>

static tree_id *bucket(struct entry_tree *t, uint64_t index) {
    return &t->first[index % TREE_INDEXES_MAX];
}

void tree_reset(struct entry_tree *t, const struct node_members *first) {
    uint64_t count = t->top - t->base + 1;
    if (count > TREE_INDEXES_MAX) count = TREE_INDEXES_MAX;
    for (uint64_t i = 0; i < count; i++) *bucket(t, t->base + i) = 0;
    t->base = 0;
    t->top = 0;
    t->free_first = 0;
    t->used = TREE_ROOT;
    t->records[TREE_ROOT] = (struct tree_record){.members = *first};
    *bucket(t, 0) = TREE_ROOT;
}

static tree_id new_record(struct entry_tree *t) {
    tree_id id = t->free_first;
    if (id != 0) {
        t->free_first = t->records[id].next;
        return id;
    }
    return t->used < TREE_RECORDS_MAX ? ++t->used : 0;
}

static struct tree_record make_record(const struct entry_tree *t, tree_id parent,
                                      const struct node_entry *entry) {
    const struct tree_record *p = &t->records[parent];
    bool is_change = entry->type == NODE_MEMBERS;
    return (struct tree_record){
        .index = p->index + 1,
        .term = entry->term,
        .body = tree_body(entry),
        .command = entry->type == NODE_COMMAND ? entry->command : 0,
        .members_index = is_change ? p->index + 1 : p->members_index,
        .members = is_change ? entry->members : p->members,
        .parent = parent,
    };
}

/* Entries seen only through a snapshot are placeholders (tree_reach()). This one is now known to be a
 * membership change, so the records after it have its configuration up to the next change. */
static void reveal_members(struct entry_tree *t, tree_id changed,
                           const struct node_members *members) {
    uint64_t index = t->records[changed].index;
    for (uint64_t i = index; i <= t->top; i++)
        for (tree_id id = *bucket(t, i); id != 0; id = t->records[id].next) {
            struct tree_record *r = &t->records[id];
            if (r->members_index > index || tree_ancestor(t, id, index) != changed) continue;
            r->members_index = index;
            r->members = *members;
        }
}

tree_id tree_add(struct entry_tree *t, tree_id parent, const struct node_entry *entry,
                 tree_id *rival) {
    uint64_t index = t->records[parent].index + 1, body = tree_body(entry);
    *rival = 0;
    if (index < t->base || index - t->base >= TREE_INDEXES_MAX) return 0;
    tree_id *first = bucket(t, index);
    for (tree_id id = *first; id != 0; id = t->records[id].next) {
        const struct tree_record *r = &t->records[id];
        assert(r->index == index);
        if (r->term != entry->term) continue;
        bool is_guess = r->parent == parent && r->body == TREE_UNKNOWN;
        if (is_guess && entry->type == NODE_MEMBERS) reveal_members(t, id, &entry->members);
        if (is_guess || (r->parent == parent && r->body == body)) return id;
        *rival = id;
    }
    tree_id id = new_record(t);
    if (id == 0) return 0;
    t->records[id] = make_record(t, parent, entry);
    t->records[id].next = *first;
    *first = id;
    if (t->top < index) t->top = index;
    return id;
}

static tree_id find_newest(struct entry_tree *t, tree_id ancestor, uint64_t index, uint64_t term) {
    tree_id best = ancestor;
    uint64_t from = t->records[ancestor].index;
    for (uint64_t i = from + 1; i <= index && i <= t->top; i++)
        for (tree_id id = *bucket(t, i); id != 0; id = t->records[id].next) {
            uint64_t its_term = t->records[id].term;
            bool fits = i == index ? its_term == term : its_term <= term;
            if (fits && its_term >= t->records[best].term && tree_ancestor(t, id, from) == ancestor)
                best = id;
        }
    return best;
}

tree_id tree_reach(struct entry_tree *t, tree_id ancestor, uint64_t index, uint64_t term,
                   const struct node_members *members) {
    tree_id id = find_newest(t, ancestor, index, term), rival;
    while (id != 0 && t->records[id].index < index) {
        struct node_entry entry = {.term = term, .type = NODE_NOOP};
        bool is_change = memcmp(members, &t->records[id].members, sizeof *members) != 0;
        if (t->records[id].index + 1 == index && is_change && members->voters != 0) {
            entry.type = NODE_MEMBERS;
            entry.members = *members;
        }
        id = tree_add(t, id, &entry, &rival);
        if (id != 0) t->records[id].body = TREE_UNKNOWN;
    }
    return id;
}

static void forget_index(struct entry_tree *t, uint64_t index) {
    tree_id *first = bucket(t, index);
    while (*first != 0) {
        tree_id id = *first;
        *first = t->records[id].next;
        if (id == TREE_ROOT) continue;
        t->records[id].next = t->free_first;
        t->free_first = id;
    }
}

void tree_forget(struct entry_tree *t, uint64_t base) {
    assert(base >= t->base);
    assert(base <= t->top);
    while (t->base < base) forget_index(t, t->base++);
}

void tree_retract(struct entry_tree *t, uint64_t index, uint64_t term) {
    for (uint64_t i = index < t->base ? t->base : index + 1; i <= t->top; i++)
        for (tree_id *link = bucket(t, i); *link != 0;)
            if (t->records[*link].term == term) *link = t->records[*link].next;
            else link = &t->records[*link].next;
}

bool tree_has_rival(const struct entry_tree *t, tree_id id) {
    const struct tree_record *r = &t->records[id];
    tree_id other = t->first[r->index % TREE_INDEXES_MAX];
    while (other != 0 && (other == id || t->records[other].term != r->term))
        other = t->records[other].next;
    return other != 0;
}

tree_id tree_ancestor(const struct entry_tree *t, tree_id id, uint64_t index) {
    assert(index >= t->base);
    if (t->records[id].index < index) return 0;
    while (t->records[id].index > index) id = t->records[id].parent;
    assert(t->records[id].index == index);
    return id;
}
