/* trace.c - formats each action, and the state of the nodes after it, as text or JSON. */
#include "trace.h"

#include <assert.h>
#include <stdatomic.h>
#include <string.h>

#include "base/common/node_set.h"
#include "violation_logs.h"

typedef unsigned long long ull; /* For printf. */

/* Five nodes fit into a line, and so do most actions with what they caused. */
constexpr int LINE_WIDTH = 114;
constexpr int LINE_INDENT = 19;
constexpr int CELL_WIDTH = 19;
constexpr int CELLS_IN_LINE = 5;
constexpr int WORDS_MAX = 1024;

/* ---- the nodes ---- */

static struct trace_cell state_of(const struct cluster *c, node_id id) {
    const struct sent_role *shown = &c->processes[id].sent_role;
    if (c->processes[id].is_alive && shown->step != 0)
        return (struct trace_cell){
            .is_alive = true, .has_sent_role = true, .role = shown->role, .term = shown->term};
    const struct disk *d = &c->disks[id];
    const struct node_view *v = cluster_view(c, id);
    if (c->processes[id].is_alive)
        return (struct trace_cell){true,
                                   false,
                                   v->role,
                                   v->vote,
                                   v->term,
                                   cluster_own_index(c, v->commit),
                                   cluster_own_index(c, v->last),
                                   v->last_term,
                                   cluster_own_index(c, c->processes[id].applied)};
    uint64_t last_term =
        d->entry_count > 0 ? d->entries[d->entry_count - 1].term : d->snapshot.term;
    return (struct trace_cell){.vote = d->vote,
                               .term = d->term,
                               .commit = cluster_own_index(c, d->snapshot.index),
                               .last = cluster_own_index(c, disk_last(d)),
                               .last_term = last_term};
}

/* The node as the action left it. A crash within a step is reported before the action that it
 * interrupts, and so before any change. */
static struct trace_cell cell_of(const struct trace *t, const struct cluster *c,
                                 const struct performed *p, node_id id) {
    return p->action->type == ACTION_CRASH_BEFORE || p->is_early ? t->cells[id] : state_of(c, id);
}

static char role_letter(const struct trace_cell *cell) {
    if (!cell->is_alive) return '-';
    switch (cell->role) {
    case NODE_FOLLOWER: return 'F';
    case NODE_PRECANDIDATE: return 'P';
    case NODE_CANDIDATE: return 'C';
    case NODE_LEADER: return 'L';
    }
    return '?';
}

/* The lines of nodes that are being written. */
struct cells {
    struct text *text;
    enum level level;
    bool is_color;
    bool has_changed; /* A value that was added differs from that before the action. */
    int width;        /* The visible characters of the cell so far. */
};

static void add_value(struct cells *cells, bool is_new, const char *value) {
    if (!is_new) text_add(cells->text, " %s", value);
    else text_add(cells->text, cells->is_color ? " \033[1m%s\033[0m" : " *%s", value);
    cells->width += 1 + (int)strlen(value) + (is_new && !cells->is_color);
    cells->has_changed = cells->has_changed || is_new;
}

static void add_cell(struct cells *cells, node_id id, const struct trace_cell *was,
                     const struct trace_cell *is) {
    char value[64];
    text_add(cells->text, "n%u", id);
    cells->width = id < 10 ? 2 : 3;
    if (cells->level == LEVEL_CALLS && !is->has_sent_role)
        snprintf(value, sizeof value, is->is_alive ? "up" : "down");
    else snprintf(value, sizeof value, "%c%llu", role_letter(is), (ull)is->term);
    add_value(cells,
              was->is_alive != is->is_alive || was->role != is->role || was->term != is->term,
              value);
    snprintf(value, sizeof value, "v%u", is->vote);
    if (cells->level >= LEVEL_ROLE) add_value(cells, was->vote != is->vote, value);
    if (cells->level < LEVEL_LOG) {
        snprintf(value, sizeof value, "a%llu", (ull)is->applied);
        if (is->is_alive) add_value(cells, was->applied != is->applied, value);
        return;
    }
    snprintf(value, sizeof value, "c%llu", (ull)is->commit);
    add_value(cells, was->commit != is->commit, value);
    snprintf(value, sizeof value, "%llu/%llu", (ull)is->last_term, (ull)is->last);
    add_value(cells, was->last != is->last || was->last_term != is->last_term, value);
}

static bool has_column(const struct trace *t, node_id id) {
    return t->nodes == 0 || node_set_has(t->nodes, id);
}

/* Begins a new line after every fifth node. */
static void add_gap(struct cells *cells, uint32_t count) {
    if (count % CELLS_IN_LINE == 0) text_add(cells->text, "\n%*s", LINE_INDENT, "");
    else
        text_add(cells->text, "%*s", cells->width < CELL_WIDTH ? CELL_WIDTH - cells->width : 2, "");
}

/* Adds the lines of the nodes after the action; true if a value has changed. */
static bool add_nodes(struct trace *t, const struct cluster *c, const struct performed *p,
                      struct text *lines) {
    struct cells cells = {
        .text = lines, .level = cluster_reported_level(c), .is_color = t->format == TRACE_COLOR};
    uint32_t count = 0;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        struct trace_cell cell = cell_of(t, c, p, id);
        if (has_column(t, id)) {
            add_gap(&cells, count++);
            add_cell(&cells, id, &t->cells[id], &cell);
        }
        t->cells[id] = cell;
    }
    return cells.has_changed;
}

/* ---- the logs ---- */

/* Returns the nodes whose line differs from that after the last entry. Once a log has been read, it
 * can change only with a fact about its node. */
static node_set update_logs(struct trace *t, const struct cluster *c, const struct performed *p) {
    const struct log_source source = {c, &t->history, &t->names};
    node_set touched = 0, changed = 0;
    if (!t->has_logs || p->action->type == ACTION_CRASH_BEFORE || p->is_early) return 0;
    for (uint32_t i = 0; i < p->fact_count; i++) touched |= node_bit(p->facts[i].node);
    FOR_EACH_NODE (id, cluster_ids(c)) {
        if (!has_column(t, id) || (t->logs[id][0] != 0 && !node_set_has(touched, id))) continue;
        char line[LOG_TEXT_LINE_SIZE];
        struct text text = text_begin(line, sizeof line);
        log_text_line(&source, id, &text);
        if (strcmp(line, t->logs[id]) != 0) changed |= node_bit(id);
        memcpy(t->logs[id], line, text.length + 1);
    }
    return changed;
}

static void write_logs(const struct trace *t, node_set nodes, char text[TRACE_LINE_MAX]) {
    struct text lines = text_begin(text, TRACE_LINE_MAX);
    FOR_EACH_NODE (id, nodes)
        if (t->logs[id][0] != 0) text_add(&lines, "\n%*s%s", LINE_INDENT, "", t->logs[id]);
}

void trace_explain(const struct trace *t, const struct cluster *c, struct violation *v,
                   struct description *out) {
    run_history_cite(&t->run, c, v);
    violation_logs_write(&(struct log_source){c, &t->history, &t->names}, v, out->logs,
                         sizeof out->logs);
}

/* ---- an entry ---- */

/* Adds the words, wrapped at LINE_WIDTH. */
static void add_wrapped(struct text *line, const char *words, size_t *column) {
    while (*words != 0) {
        size_t length = 1 + strcspn(words + 1, " ");
        if (*column + length > LINE_WIDTH) {
            *column = LINE_INDENT + 1;
            text_add(line, "\n%*s", LINE_INDENT + 1, "");
        }
        text_add(line, "%.*s", (int)length, words);
        *column += length;
        words += length;
    }
}

/* The effects of an action begin a new line if they do not fit beside it. */
static void add_line(const struct trace *t, const struct cluster *c, const struct performed *p,
                     struct text *line) {
    char words[WORDS_MAX], effects[WORDS_MAX];
    struct text action = text_begin(words, sizeof words);
    struct text caused = text_begin(effects, sizeof effects);
    performed_text_action(&t->names, c, p, &action);
    performed_text_caused(&t->names, c, p, " => ", &caused);
    text_add(line, "%6llu %3llu.%06llu  ", (ull)c->steps, (ull)(c->clock_us / 1000000),
             (ull)(c->clock_us % 1000000));
    size_t column = LINE_INDENT;
    add_wrapped(line, words, &column);
    if (column + caused.length > LINE_WIDTH) column = LINE_WIDTH;
    add_wrapped(line, effects, &column);
    char logs[PERFORMED_LOGS_MAX];
    struct text logged = text_begin(logs, sizeof logs);
    performed_text_logs(p, &logged);
    for (size_t at = 0, length; at < logged.length; at += length + 1) {
        length = strcspn(&logs[at], "\n");
        text_add(line, "\n%*s| %.*s", LINE_INDENT + 2, "", (int)length, &logs[at]);
    }
}

/* `log` is nullptr unless it is shown. */
static void put_node(struct json_writer *w, enum level level, node_id id,
                     const struct trace_cell *cell, const char *log) {
    const bool has_role = level >= LEVEL_ROLE || cell->has_sent_role;
    const char *role = has_role ? performed_role_names[cell->role] : "up";
    json_begin_object(w, nullptr);
    json_put_uint(w, "node", id);
    json_put_string(w, "role", cell->is_alive ? role : "down");
    if (has_role) json_put_uint(w, "term", cell->term);
    if (level >= LEVEL_ROLE) json_put_uint(w, "vote", cell->vote);
    if (level >= LEVEL_LOG) {
        json_put_uint(w, "commit", cell->commit);
        json_put_uint(w, "last_term", cell->last_term);
        json_put_uint(w, "last", cell->last);
    } else {
        json_put_uint(w, "applied", cell->applied);
    }
    if (log != nullptr) json_put_string(w, "entries", log);
    json_close(w);
}

static void add_json(struct trace *t, const struct cluster *c, const struct performed *p,
                     node_set changed_logs, struct text *line) {
    struct json_writer w = {.text = line};
    char words[WORDS_MAX];
    json_begin_object(&w, nullptr);
    json_put_string(&w, "type", "action");
    json_put_uint(&w, "step", c->steps);
    json_put_uint(&w, "time_us", c->clock_us);
    performed_text_alone(&t->names, c, p->action, words, sizeof words);
    json_put_string(&w, "action", words);
    if (p->packet != nullptr) {
        performed_text_packet(c, p->packet, words, sizeof words);
        json_put_string(&w, "packet", words);
    }
    struct text caused = text_begin(words, sizeof words);
    performed_text_caused(&t->names, c, p, "", &caused);
    json_put_string(&w, "caused", words);
    char logs[PERFORMED_LOGS_MAX];
    struct text logged = text_begin(logs, sizeof logs);
    performed_text_logs(p, &logged);
    if (logs[0] != 0) json_put_lines(&w, "log", logs);
    json_begin_array(&w, "nodes");
    for (node_id id = 1; id <= cluster_count(c); id++) {
        t->cells[id] = cell_of(t, c, p, id);
        const char *log = node_set_has(changed_logs, id) ? t->logs[id] : nullptr;
        if (has_column(t, id)) put_node(&w, cluster_reported_level(c), id, &t->cells[id], log);
    }
    json_close(&w);
    json_close(&w);
}

static bool is_about(const struct trace *t, const struct cluster *c, const struct action *a) {
    if (t->nodes == 0 || (a->node == 0 && a->source == 0)) return true;
    return (a->node != 0 && has_column(t, a->node)) ||
           (a->source != 0 && has_column(t, a->source)) ||
           (c->record.effects != nullptr && has_column(t, c->record.node));
}

/* The first entry that is printed shows the nodes and their logs even if nothing has changed. */
static void print_entry(const struct trace_entry *entry, bool is_first, FILE *out) {
    if (is_first && entry->nodes[0] != 0)
        fprintf(out, "  step       time  action => what it caused\n");
    fprintf(out, "%s%s%s\n", entry->line, is_first || entry->has_changed ? entry->nodes : "",
            is_first ? entry->logs : entry->changed_logs);
}

/* Nothing is marked in the first entry. */
static void begin(struct trace *t, const struct cluster *c) {
    t->has_begun = true;
    for (node_id id = 1; id <= cluster_count(c); id++) t->cells[id] = state_of(c, id);
}

/* The texts of an entry fill a tiny part of its buffers, so a copy of the whole would take most of the
 * time of a traced run. */
static void copy_text(char *to, const char *from) { memcpy(to, from, strlen(from) + 1); }

/* The process may be killed in the midst of the copy, and another one still reads the ring. It therefore
 * has an extra slot, and an entry counts only once it is whole. */
static void add_to_ring(struct trace_ring *ring, const struct trace_entry *entry) {
    struct trace_entry *slot = &ring->entries[ring->count % (ring->capacity + 1)];
    copy_text(slot->line, entry->line);
    copy_text(slot->nodes, entry->nodes);
    copy_text(slot->logs, entry->logs);
    copy_text(slot->changed_logs, entry->changed_logs);
    slot->has_changed = entry->has_changed;
    atomic_signal_fence(memory_order_release);
    ring->count++;
}

/* A crash within a step is reported when it happens. One of a scenario is also reported when it is planned. */
static bool repeats_plan(struct trace *t, const struct cluster *c, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++)
        if (f->type == FACT_CRASH) t->doomed &= ~node_bit(f->node);
    if (p->action->type == ACTION_END_FAULTS) t->doomed = 0;
    if (p->action->type != ACTION_CRASH_BEFORE) return false;
    const node_id id = p->action->node;
    if (!c->processes[id].is_alive) return node_set_has(t->doomed, id);
    t->doomed |= node_bit(id);
    return false;
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct trace *t = (struct trace *)self;
    apply_history_add(&t->history, c, p);
    run_history_add(&t->run, c, p);
    if (repeats_plan(t, c, p)) return;
    if (c->steps < t->from || (t->until != 0 && c->steps > t->until)) return;
    if (t->is_resumed) {
        t->is_resumed = false;
        begin(t, c);
        return;
    }
    if (!is_about(t, c, p->action)) return;
    bool is_first = !t->has_begun;
    if (is_first) begin(t, c);
    struct trace_entry entry;
    entry.has_changed = false;
    struct text line = text_begin(entry.line, sizeof entry.line);
    struct text nodes = text_begin(entry.nodes, sizeof entry.nodes);
    node_set changed_logs = update_logs(t, c, p);
    entry.logs[0] = entry.changed_logs[0] = 0;
    if (t->format == TRACE_JSON) {
        add_json(t, c, p, changed_logs, &line);
    } else {
        add_line(t, c, p, &line);
        entry.has_changed = add_nodes(t, c, p, &nodes);
        write_logs(t, cluster_ids(c), entry.logs);
        write_logs(t, changed_logs, entry.changed_logs);
    }
    if (t->out != nullptr) print_entry(&entry, is_first, t->out);
    if (t->out != nullptr) fflush(t->out); /* The node may end the process at any time. */
    if (t->ring != nullptr) add_to_ring(t->ring, &entry);
}

void trace_begin(struct trace *t) { *t = (struct trace){.observer.observe = observe}; }

/* ---- the last entries ---- */

size_t trace_ring_size(uint32_t capacity) {
    return sizeof(struct trace_ring) + ((size_t)capacity + 1) * sizeof(struct trace_entry);
}

static uint64_t oldest_entry(const struct trace_ring *ring) {
    return ring->count > ring->capacity ? ring->count - ring->capacity : 0;
}

void trace_ring_print(const struct trace_ring *ring, FILE *out) {
    for (uint64_t i = oldest_entry(ring); i < ring->count; i++)
        print_entry(&ring->entries[i % (ring->capacity + 1)], i == oldest_entry(ring), out);
}

void trace_ring_put(const struct trace_ring *ring, struct json_writer *w, const char *key) {
    json_begin_array(w, key);
    for (uint64_t i = oldest_entry(ring); i < ring->count; i++)
        json_put_raw(w, nullptr, "%s", ring->entries[i % (ring->capacity + 1)].line);
    json_close(w);
}
