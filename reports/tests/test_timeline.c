/* test_timeline.c - what the page reads back from the columns is what happened. */
#include "reports/timeline.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"

/* ---- reading, as reports/viewer/columns.js does ---- */

struct bytes {
    unsigned char *at;
    size_t size;
};

static void append_bytes(void *context, const void *bytes, size_t size) {
    struct bytes *b = context;
    b->at = realloc(b->at, b->size + size);
    memcpy(b->at + b->size, bytes, size);
    b->size += size;
}

static struct bytes bytes_of(const struct columns *c, unsigned column) {
    struct bytes b = {0};
    column_read(c, column, append_bytes, &b);
    return b;
}

/* The values of a column; the caller frees them. */
static uint64_t *numbers_of(const struct columns *c, unsigned column) {
    struct bytes b = bytes_of(c, column);
    uint64_t count = c->columns[column].count, *values = calloc(count + 1, sizeof *values);
    size_t at = 0;
    for (uint64_t i = 0; i < count; i++) {
        unsigned shift = 0;
        do values[i] |= (uint64_t)(b.at[at] & 127) << shift, shift += 7;
        while (b.at[at++] > 127);
    }
    cr_assert(at == b.size, "column %u has %zu bytes too many", column, b.size - at);
    free(b.at);
    return values;
}

static int64_t signed_of(uint64_t value) { return (int64_t)(value >> 1) ^ -(int64_t)(value & 1); }

static uint64_t *changes_of(const struct columns *c, unsigned column) {
    uint64_t *values = numbers_of(c, column), last = 0;
    for (uint64_t i = 0; i < c->columns[column].count; i++)
        values[i] = last += (uint64_t)signed_of(values[i]);
    return values;
}

static void *fresh_pages(size_t size) {
    void *memory =
        mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    cr_assert(memory != MAP_FAILED);
    return memory;
}

/* ---- columns ---- */

/* Goal: numbers of all sizes, and texts with all kinds of digits, come back. Method: enough of them
 * for several blocks. */
Test(timeline, columns_come_back) {
    enum { COUNT = 100000, PHRASES = 4 };
    static const char *const texts[] = {"append 2/4 prev 2/3", "", "007 is no number, 0 is one",
                                        "n1, 12345678901234567890 and 999999999999999",
                                        "\"x=1\" # </script> ü"};
    struct columns *c = fresh_pages(sizeof *c);
    for (uint64_t i = 0; i < COUNT; i++) {
        column_add(c, 0, UINT64_MAX >> i % 64);
        column_add_change(c, 1, (int64_t)(i * i) - (int64_t)(i % 7 * 1000000));
        column_add_text(c, 2, PHRASES, texts[i % 5]);
    }
    uint64_t *plain = numbers_of(c, 0), *changes = changes_of(c, 1);
    for (uint64_t i = 0; i < COUNT; i++) {
        cr_assert(plain[i] == UINT64_MAX >> i % 64);
        cr_assert((int64_t)changes[i] == (int64_t)(i * i) - (int64_t)(i % 7 * 1000000));
    }
    uint64_t *ids = numbers_of(c, 2), *numbers = numbers_of(c, 3);
    struct bytes phrases = bytes_of(c, PHRASES);
    int64_t last[5][8] = {{0}};
    uint64_t at = 0;
    for (uint64_t i = 0; i < 1000; i++) {
        char text[200] = "", *out = text;
        const unsigned char *phrase = phrases.at;
        for (uint64_t skip = 1; skip < ids[i]; skip++)
            phrase = (const unsigned char *)strchr((const char *)phrase, '\n') + 1;
        for (unsigned slot = 0; ids[i] != 0 && *phrase != '\n'; phrase++) {
            if (*phrase != PHRASE_MARK) *out++ = (char)*phrase;
            else
                out += sprintf(out, "%lld",
                               (long long)(last[i % 5][slot++] += signed_of(numbers[at++])));
        }
        *out = 0;
        cr_assert_str_eq(text, texts[i % 5]);
    }
    free(plain), free(changes), free(ids), free(numbers), free(phrases.at);
    munmap(c, sizeof *c);
}

/* ---- runs ---- */

/* The fields of each node at the end, from the columns. */
static void check_cells(const struct timeline *t, const struct cluster *c) {
    int64_t cells[NODE_MAX + 1][TIMELINE_FIELD_COUNT] = {{0}};
    const struct columns *columns = &t->columns;
    uint64_t *nodes = numbers_of(columns, TIMELINE_cell_node);
    uint64_t *fields = numbers_of(columns, TIMELINE_cell_fields);
    uint64_t *values = numbers_of(columns, TIMELINE_cell_values), at = 0;
    for (uint64_t i = 0; i < columns->columns[TIMELINE_cell_node].count; i++)
        for (unsigned field = 0; field < TIMELINE_FIELD_COUNT; field++)
            if (fields[i] >> field & 1) cells[nodes[i]][field] += signed_of(values[at++]);
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct node_view *v = cluster_view(c, id);
        bool is_alive = c->processes[id].is_alive;
        cr_assert(cells[id][TIMELINE_FIELD_alive] == is_alive);
        if (!is_alive) continue;
        cr_assert(cells[id][TIMELINE_FIELD_role] == v->role);
        cr_assert(cells[id][TIMELINE_FIELD_term] == (int64_t)v->term);
        cr_assert(cells[id][TIMELINE_FIELD_vote] == v->vote);
        cr_assert(cells[id][TIMELINE_FIELD_commit] == (int64_t)v->commit);
        cr_assert(cells[id][TIMELINE_FIELD_last] == (int64_t)v->last);
    }
    free(nodes), free(fields), free(values);
}

/* The terms of each log at the end, from the columns. */
static void check_logs(const struct timeline *t, const struct cluster *c) {
    static uint64_t logs[NODE_MAX + 1][1 << 14];
    const struct columns *columns = &t->columns;
    uint64_t *nodes = numbers_of(columns, TIMELINE_log_node);
    uint64_t *from = changes_of(columns, TIMELINE_log_from);
    uint64_t *counts = numbers_of(columns, TIMELINE_log_count);
    uint64_t *terms = changes_of(columns, TIMELINE_entry_term), entry = 0;
    for (uint64_t i = 0; i < columns->columns[TIMELINE_log_node].count; i++)
        for (uint64_t j = 0; j < counts[i]; j++) logs[nodes[i]][from[i] + j] = terms[entry++];
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct node_view *v = cluster_view(c, id);
        if (!c->processes[id].is_alive) continue;
        for (uint64_t i = v->snapshot.index + 1; i <= v->last; i++)
            cr_assert(logs[id][i] == c->impl->entry(cluster_node(c, id), i).term, "n%u entry %llu",
                      id, (unsigned long long)i);
    }
    free(nodes), free(from), free(counts), free(terms);
}

/* Each packet but a copy belongs to an event of its source, and that event is no loss. */
static void check_senders(const struct timeline *t) {
    const struct columns *columns = &t->columns;
    uint64_t *rows = changes_of(columns, TIMELINE_message_row);
    uint64_t *links = numbers_of(columns, TIMELINE_message_link);
    uint64_t *kinds = numbers_of(columns, TIMELINE_row_kind);
    uint64_t *nodes = numbers_of(columns, TIMELINE_row_nodes);
    for (uint64_t i = 0; i < t->message_count; i++) {
        if (links[i] & 1) continue;
        cr_assert(nodes[rows[i]] / (t->node_count + 1) == links[i] >> 7);
        cr_assert((kinds[rows[i]] & 64) == 0);
    }
    free(rows), free(links), free(kinds), free(nodes);
}

/* Goal: the state that the page shows is that of the run. Method: 200 runs under all faults end
 * after some hundred steps, and the columns are summed up to their end; in half of them some steps
 * in between are left out. */
Test(timeline, last_state_comes_back) {
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct profile_request request = {.profile = PROFILE_SWARM,
                                          .nodes_min = 1,
                                          .nodes_max = 5,
                                          .steps = 500,
                                          .log_max = s.cluster->impl->log_max};
        struct cluster_config config;
        struct choice_probabilities odds;
        struct choices choices;
        struct run_result result;
        struct timeline *t = fresh_pages(sizeof *t);
        profile_draw(&request, seed, &config, &odds);
        choices_random(&choices, seed, &odds, NULL);
        timeline_begin(t);
        if (seed % 2 == 0) t->gap_from = 100, t->gap_to = 400;
        s.cluster->observer = &t->source.observer;
        run_execute(&s, &config, &choices, &result);
        cr_assert(t->row_count > 0 && !t->columns.is_full);
        cr_assert((t->gap_row > 0) == (seed % 2 == 0));
        check_cells(t, s.cluster);
        check_logs(t, s.cluster);
        check_senders(t);
        munmap(t, sizeof *t);
    }
    simulator_free(&s);
}
