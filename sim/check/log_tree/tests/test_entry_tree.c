/* test_entry_tree.c - the entry tree against a naive twin that keeps a copy of every prefix. */
#include "check/log_tree/entry_tree.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/choice.h"

static struct entry_tree tree;

/* Commands from here on stand for configurations. */
static const uint64_t CHANGES_FROM = (uint64_t)1 << 32;

static struct node_members members_of(uint64_t command) {
    return (struct node_members){.voters = command - CHANGES_FROM + 1};
}

static struct node_entry entry_of(uint64_t term, uint64_t command) {
    struct node_entry entry = {.term = term, .type = NODE_COMMAND, .command = command};
    if (command < CHANGES_FROM) return entry;
    return (struct node_entry){.term = term, .type = NODE_MEMBERS, .members = members_of(command)};
}

static const struct node_members first_members = {.voters = 14};
static void reset_tree(void) { tree_reset(&tree, &first_members); }

static tree_id add_entry(tree_id parent, uint64_t term, uint64_t command, tree_id *rival) {
    struct node_entry entry = entry_of(term, command);
    return tree_add(&tree, parent, &entry, rival);
}

/* ---- the naive twin ---- */

constexpr int PATH_MAX_LENGTH = 48;
constexpr int LIVE_MAX = 400;

/* A record: all entries from index 1 to its own. */
struct path {
    tree_id id;
    uint32_t length;
    struct {
        uint64_t term, command;
    } entries[PATH_MAX_LENGTH];
};

static struct twin {
    uint32_t base, top, count;
    struct path live[LIVE_MAX];
} twin;

static void reset_both(void) {
    reset_tree();
    memset(&twin, 0, sizeof twin);
    twin.live[twin.count++].id = TREE_ROOT;
}

static bool is_prefix(const struct path *a, const struct path *b, uint32_t length) {
    return memcmp(a->entries, b->entries, length * sizeof a->entries[0]) == 0;
}

/* The live record of the same prefix up to `length`, or nullptr. */
static const struct path *twin_find(const struct path *path, uint32_t length) {
    for (uint32_t i = 0; i < twin.count; i++)
        if (twin.live[i].length == length && is_prefix(&twin.live[i], path, length))
            return &twin.live[i];
    return nullptr;
}

static const struct path *twin_find_id(tree_id id) {
    for (uint32_t i = 0; i < twin.count; i++)
        if (twin.live[i].id == id) return &twin.live[i];
    return nullptr;
}

/* True for two paths of the same index and term with another past or command. */
static bool is_rival(const struct path *a, const struct path *b) {
    if (a->length != b->length || a->length == 0) return false;
    uint32_t last = a->length - 1;
    return a->entries[last].term == b->entries[last].term && !is_prefix(a, b, a->length);
}

static bool has_rival(const struct path *path) {
    for (uint32_t i = 0; i < twin.count; i++)
        if (is_rival(path, &twin.live[i])) return true;
    return false;
}

/* The index of the last configuration of the path; 0: the first one. */
static uint32_t twin_members_index(const struct path *path) {
    uint32_t index = path->length;
    while (index > 0 && path->entries[index - 1].command < CHANGES_FROM) index--;
    return index;
}

static void check_members(const struct tree_record *r, const struct path *path) {
    uint32_t index = twin_members_index(path);
    struct node_members members =
        index == 0 ? first_members : members_of(path->entries[index - 1].command);
    cr_assert_eq(r->members_index, index);
    cr_assert_eq(r->members.voters, members.voters);
    cr_assert_eq(r->members.outgoing | r->members.learners, 0);
}

static void twin_forget(uint32_t base) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < twin.count; i++)
        if (twin.live[i].length >= base) twin.live[kept++] = twin.live[i];
    twin.count = kept;
    twin.base = base;
}

/* ---- random operations ---- */

/* Adds an entry to a live path: the same prefix has the same record, another prefix has another
 * record, and the returned rival is a rival. */
static void add_both(const struct path *parent, uint64_t term, uint64_t command) {
    struct path path = *parent;
    path.entries[path.length].term = term;
    path.entries[path.length++].command = command;
    const struct path *known = twin_find(&path, path.length);
    tree_id rival = 0;
    path.id = add_entry(parent->id, term, command, &rival);
    cr_assert(path.id != 0 && path.id <= TREE_RECORDS_MAX);
    const struct tree_record *r = &tree.records[path.id];
    const struct node_entry entry = entry_of(term, command);
    cr_assert(r->index == path.length && r->term == term && r->body == tree_body(&entry));
    check_members(r, &path);
    if (rival != 0) cr_assert(is_rival(&path, twin_find_id(rival)));
    if (known != nullptr) {
        cr_assert(path.id == known->id, "%u, known as %u", path.id, known->id);
        return;
    }
    cr_assert(twin_find_id(path.id) == nullptr, "%u is alive", path.id);
    cr_assert((rival != 0) == has_rival(&path), "index %u, term %u", path.length, (unsigned)term);
    twin.live[twin.count++] = path;
    if (twin.top < path.length) twin.top = path.length;
}

static void check_ancestors(uint64_t *random) {
    const struct path *path = &twin.live[random_below(random, twin.count)];
    for (uint32_t index = twin.base; index <= twin.top + 1; index++) {
        const struct path *expected = index <= path->length ? twin_find(path, index) : nullptr;
        tree_id id = tree_ancestor(&tree, path->id, index);
        cr_assert(id == (expected == nullptr ? 0 : expected->id), "index %u of %u: %u", index,
                  path->length, id);
    }
}

static void add_any(uint64_t *random) {
    const struct path *parent = &twin.live[random_below(random, twin.count)];
    if (twin.count == LIVE_MAX || parent->length == PATH_MAX_LENGTH) return;
    const uint64_t commands[] = {0, 0, 0, 1, 1, 1, CHANGES_FROM, CHANGES_FROM + 1};
    add_both(parent, 1 + random_below(random, 3), commands[random_below(random, 8)]);
}

static void forget_any(uint64_t *random) {
    uint32_t base = twin.base + random_below(random, 3);
    if (base > twin.top) return;
    tree_forget(&tree, base);
    twin_forget(base);
}

/* Goal: two logs agree up to an index exactly when they have the same record there, and the
 * record holds the configuration in force. Method: few terms, commands and configurations, so
 * that paths meet, part and are rivals all the time, on top of any live record; ancestors at all
 * indexes; at times the oldest records are forgotten, or the tree is reset. */
Test(entry_tree, does_as_the_twin) {
    uint64_t random = 1;
    for (uint32_t round = 0; round < 300; round++) {
        reset_both();
        uint32_t forget_probabilities = 5 + random_below(&random, 100);
        for (uint32_t n = 0; n < 1500; n++) {
            add_any(&random);
            if (n % 8 == 0) check_ancestors(&random);
            if (random_below(&random, forget_probabilities) == 0) forget_any(&random);
        }
    }
}

/* ---- single properties ---- */

static tree_id add(tree_id parent, uint64_t term, uint64_t command) {
    tree_id rival;
    return add_entry(parent, term, command, &rival);
}

/* Goal: a breach of Log Matching is found (5.3). Method: an entry of the same index and term
 * with another command, with another past, and legal entries beside them. */
Test(entry_tree, distinguishes_rivals) {
    reset_tree();
    tree_id rival, a = add(TREE_ROOT, 1, 10), b = add(TREE_ROOT, 2, 20);
    tree_id c = add_entry(a, 3, 30, &rival);
    cr_assert(rival == 0 && a != b);
    cr_assert(add_entry(a, 3, 31, &rival) != c && rival == c); /* Another command. */
    tree_id d = add_entry(b, 3, 30, &rival);                   /* Another past. */
    cr_assert(d != c && rival != 0);
    cr_assert(add_entry(b, 4, 30, &rival) != 0 && rival == 0); /* Another term. */
    cr_assert(add_entry(c, 3, 30, &rival) != 0 && rival == 0); /* Another index. */
    cr_assert(add(TREE_ROOT, 1, 10) == a && add(a, 3, 30) == c);
}

/* Goal: every word of an entry counts in tree_body(). Method: all pairs of entries of any type
 * that differ a little in some of their words. */
Test(entry_tree, body_sees_every_word) {
    constexpr int COUNT = 4 * 3 * 3 * 3;
    uint64_t bodies[COUNT];
    for (uint32_t i = 0; i < COUNT; i++) {
        struct node_entry entry = {.type = i % 4};
        entry.command = i / 4 % 3;
        entry.session = i / 12 % 3;
        entry.serial = i / 36;
        bodies[i] = tree_body(&entry);
        for (uint32_t j = 0; j < i; j++) cr_assert_neq(bodies[i], bodies[j], "%u and %u", i, j);
    }
    struct node_entry change = {.type = NODE_MEMBERS, .members = {1, 2, 4}}, entry = change;
    for (uint32_t word = 0; word < 3; word++) {
        entry = change;
        node_set *sets[] = {&entry.members.voters, &entry.members.outgoing,
                            &entry.members.learners};
        *sets[word] ^= (node_set)1 << 63;
        cr_assert_neq(tree_body(&entry), tree_body(&change));
    }
}

/* Makes the longest possible path from the root; returns its last record. */
static tree_id grow_path(tree_id id, uint64_t count) {
    for (uint64_t i = 0; i < count; i++) {
        id = add(id, 1, i);
        cr_assert(id != 0, "entry %u", (unsigned)i);
    }
    return id;
}

/* Goal: the span of indexes is limited, and tree_add returns 0 beyond it. Method: a path up to
 * the limit; one more entry fits exactly when one index is forgotten. */
Test(entry_tree, full_span_gives_no_record) {
    reset_tree();
    tree_id last = grow_path(TREE_ROOT, TREE_INDEXES_MAX - 1);
    for (uint64_t base = 1; base < 100; base++) {
        cr_assert(add(last, 1, 0) == 0);
        cr_assert(tree.top - tree.base == TREE_INDEXES_MAX - 1);
        tree_forget(&tree, base);
        last = add(last, 1, 0);
        cr_assert(last != 0, "base %u", (unsigned)base);
    }
}

/* Goal: the number of records is limited, and tree_add returns 0 beyond it. Method: rows of
 * siblings until no record is left; old records and rivals are still found; each forgotten record
 * makes room for a new one. */
Test(entry_tree, full_records_give_none) {
    reset_tree();
    /* Without the root and `first`. */
    constexpr int COUNT = TREE_RECORDS_MAX - 2;
    constexpr int ROW = 64;
    tree_id rival, first = add(TREE_ROOT, 1, 0), parent = first, last = first;
    for (uint64_t i = 1; i <= COUNT; i++) {
        if (i % ROW == 0) parent = last;
        last = add(parent, i, 7);
        cr_assert(last != 0);
    }
    cr_assert(add(parent, COUNT + 1, 7) == 0 && add(last, 1, 0) == 0);
    cr_assert(add_entry(parent, COUNT, 8, &rival) == 0 && rival == last);
    cr_assert(add(parent, COUNT, 7) == last);
    tree_forget(&tree, 2); /* The root and `first`. */
    tree_id a = add(last, 1, 0), b = add(a, 1, 0);
    cr_assert(a == first && b == 0); /* The root is kept. */
    cr_assert(tree.records[TREE_ROOT].index == 0 && add(TREE_ROOT, 1, 0) == 0);
}

/* Goal: a run of any length goes on as long as disks compact. Method: a window of two branches
 * slides over many times the span; it uses no more records than the window holds, and each is
 * found. */
Test(entry_tree, sliding_window_never_fills) {
    constexpr int WINDOW = 100;
    reset_tree();
    tree_id trail[WINDOW], id = TREE_ROOT;
    for (uint64_t i = 1; i <= 10 * TREE_INDEXES_MAX; i++) {
        cr_assert(add(id, i + 1, 1) != 0); /* A short branch at each index. */
        if (i > WINDOW) tree_forget(&tree, i - WINDOW);
        id = add(id, 1, i);
        cr_assert(id != 0, "index %u", (unsigned)i);
        uint64_t past = i - i % WINDOW; /* trail[0] holds the record of that index. */
        trail[i % WINDOW] = id;
        if (past > 0) cr_assert(tree_ancestor(&tree, id, past) == trail[0]);
        cr_assert(tree.used <= 2 * WINDOW + 10);
    }
}

/* The ids that a fixed script gets, some of them through free records. */
static uint32_t run_script(tree_id *ids) {
    uint64_t random = 7;
    uint32_t count = 0;
    ids[count++] = TREE_ROOT;
    while (count < 2000) {
        tree_id parent = ids[count - 1 - random_below(&random, count < 20 ? count : 20)];
        ids[count] = add(parent, 1 + random_below(&random, 3), random_below(&random, 2));
        cr_assert(ids[count] != 0);
        count++;
    }
    return count;
}

/* Goal: a run does not affect the next one. Method: after trees of all sizes, with one branch
 * and with many, wrapped around and forgotten, the same script gets the same ids as on new
 * memory. */
Test(entry_tree, reset_leaves_it_as_new) {
    static tree_id fresh[2000], again[2000];
    reset_tree();
    uint32_t count = run_script(fresh);
    for (uint64_t length = 1; length < 3 * TREE_INDEXES_MAX; length = length * 3 + 1) {
        for (uint64_t lag = 1; lag < TREE_INDEXES_MAX; lag *= 20) {
            reset_tree();
            tree_id id = TREE_ROOT;
            for (uint64_t i = 1; i <= length; i++) {
                add(id, 2, 2);
                id = add(id, 1, i);
                cr_assert(id != 0);
                if (i > lag) tree_forget(&tree, i - lag);
            }
            reset_tree();
            cr_assert(tree.base == 0 && tree.top == 0 && tree.used == TREE_ROOT);
            for (uint32_t i = 1; i < TREE_INDEXES_MAX; i++) cr_assert(tree.first[i] == 0);
            cr_assert(run_script(again) == count);
            cr_assert(memcmp(fresh, again, sizeof fresh) == 0, "length %u", (unsigned)length);
        }
    }
}
