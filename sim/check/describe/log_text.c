/* log_text.c - reads live nodes through their interface and others from their disks, and lays out their
 * entries as a line or as a table. */
#include "log_text.h"

#include <string.h>

#include "action_text.h"
#include "cluster/world/command.h"
#include "describe.h"

typedef unsigned long long ull; /* For printf. */

/* ---- a log ---- */

struct log {
    const struct cluster *cluster;
    node_id id;
    bool is_in_memory;
    struct node_snapshot base; /* The log has the entries above it, up to `last`. */
    uint64_t last;
};

/* A node that broke the contract of node.h may have another log than its last view says. */
static struct log log_of(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    const struct disk *d = &c->disks[id];
    if (p->is_alive && !p->has_breached)
        return (struct log){c, id, true, p->view.snapshot, p->view.last};
    return (struct log){c, id, false, d->snapshot, disk_last(d)};
}

static bool has_entry(const struct log *log, uint64_t index) {
    return index > log->base.index && index <= log->last;
}

static struct node_entry entry_at(const struct log *log, uint64_t index) {
    const struct cluster *c = log->cluster;
    assert(has_entry(log, index));
    if (log->is_in_memory) return c->impl->entry(cluster_node(c, log->id), index);
    return c->disks[log->id].entries[index - log->base.index - 1];
}

static bool has_logs(const struct cluster *c) { return cluster_reported_level(c) >= LEVEL_LOG; }

/* ---- ranges of one term ---- */

/* The first entry of the range that ends with that entry. */
static uint64_t range_begin(const struct log *log, uint64_t to) {
    uint64_t term = entry_at(log, to).term, from = to;
    while (has_entry(log, from - 1) && entry_at(log, from - 1).term == term) from--;
    return from;
}

/* Adds the last `runs` ranges up to `last`, each followed by `after`. */
static void add_ranges(const struct log *log, uint64_t last, uint32_t runs, uint64_t origin,
                       const char *after, struct text *out) {
    uint64_t begin = last + 1;
    for (uint32_t i = 0; has_entry(log, begin - 1) && (runs == 0 || i < runs); i++)
        begin = range_begin(log, begin - 1);
    if (has_entry(log, begin - 1)) text_add(out, " ...%s", after);
    for (uint64_t from = begin, to; from <= last; from = to + 1) {
        uint64_t term = entry_at(log, from).term;
        for (to = from; to < last && entry_at(log, to + 1).term == term;) to++;
        text_add(out, " %llu/%llu", (ull)term, (ull)origin + from);
        if (to > from) text_add(out, "..%llu/%llu", (ull)term, (ull)origin + to);
        text_add(out, "%s", after);
    }
}

void log_text_terms(const struct cluster *c, node_id id, uint32_t runs, uint64_t origin,
                    struct text *out) {
    struct log log = log_of(c, id);
    if (log.base.index > 0) text_add(out, " snapshot at %llu", (ull)origin + log.base.index);
    add_ranges(&log, log.last, runs, origin, "", out);
}

void log_text_held(const struct cluster *c, node_id id, struct text *out) {
    constexpr int RUNS_SHOWN = 6;
    const struct node_view *v = cluster_view(c, id);
    text_add(out, "n%u holds%s", id, v->last == v->snapshot.index ? " no entry" : "");
    log_text_terms(c, id, RUNS_SHOWN, 0, out);
}

/* ---- the content of an entry ---- */

/* A long text loses its middle, because names that are alike tend to differ at their end. */
static void add_abridged(const char *text, struct text *out) {
    constexpr int HEAD = 11;
    constexpr int TAIL = 6;
    constexpr int DOTS = 3;
    char kept[HEAD + DOTS + TAIL + 1];
    struct text t = text_begin(kept, sizeof kept);
    size_t length = strlen(text);
    if (length < sizeof kept) text_add(&t, "%s", text);
    else text_add(&t, "%.*s...%s", HEAD, text, text + length - TAIL);
    text_add_printable(out, kept);
}

static void add_command(const struct operation_names *names, uint64_t command, struct text *out) {
    const char *name = operation_name(names, command);
    if (name != nullptr) add_abridged(name, out);
    else if (client_of(command) == CLIENT_PRELOADED) text_add(out, "command");
    else text_add(out, "c%u.%llu", client_of(command), (ull)number_of(command));
}

/* A joint configuration reads "{n1 n2}+{n2 n3}". */
static void add_sets(node_set outgoing, node_set set, struct text *out) {
    char sets[ACTION_TEXT_MAX];
    struct text t = text_begin(sets, sizeof sets);
    if (outgoing != 0) action_text_set(outgoing, &t);
    if (outgoing != 0) text_add(&t, "+");
    action_text_set(set, &t);
    add_abridged(sets, out);
}

void log_text_content(const struct operation_names *names, const struct node_entry *e,
                      struct text *out) {
    if (e->type == NODE_MEMBERS) {
        add_sets(e->members.outgoing, e->members.voters, out);
        if (e->members.learners == 0) return;
        text_add(out, " learners ");
        add_sets(0, e->members.learners, out);
    } else if (e->type == NODE_COMMAND) {
        add_command(names, e->command, out);
    } else {
        text_add(out, e->type == NODE_SESSION ? "session" : "no-op");
    }
}

static void add_applied(const struct log_source *s, const struct apply_record *r,
                        struct text *out) {
    if (r->kind == APPLY_NOTHING) text_add(out, "-");
    if (r->kind == APPLY_RESTORE) text_add(out, "snapshot");
    if (r->kind == APPLY_COMMAND || r->kind == APPLY_IGNORED)
        add_command(s->names, r->command, out);
    if (r->kind == APPLY_IGNORED) text_add(out, " ignored");
}

/* ---- one node in a line ---- */

constexpr int LINE_ENTRIES = 5;
constexpr int LINE_RANGES = 3;

static void add_log_line(const struct log_source *s, node_id id, struct text *out) {
    const struct log log = log_of(s->cluster, id);
    uint64_t count = log.last - log.base.index;
    uint64_t first = log.last + 1 - (count < LINE_ENTRIES ? count : LINE_ENTRIES);
    text_add(out, "n%u log%s:", id, log.is_in_memory ? "" : " on disk");
    if (log.last == 0) text_add(out, " empty");
    if (log.base.index > 0)
        text_add(out, " snapshot %llu/%llu%s", (ull)log.base.term,
                 (ull)cluster_own_index(s->cluster, log.base.index), count > 0 ? "," : "");
    add_ranges(&log, first - 1, LINE_RANGES, node_facts(s->cluster->impl)->index_origin, ",", out);
    for (uint64_t i = first; i <= log.last; i++) {
        struct node_entry entry = entry_at(&log, i);
        text_add(out, "%s %llu/%llu ", i > first ? "," : "", (ull)entry.term,
                 (ull)cluster_own_index(s->cluster, i));
        log_text_content(s->names, &entry, out);
    }
    if (log.is_in_memory)
        text_add(out, "; commit %llu",
                 (ull)cluster_own_index(s->cluster, cluster_view(s->cluster, id)->commit));
}

/* Indexes without a command are left out. */
static void add_applied_line(const struct log_source *s, node_id id, struct text *out) {
    const struct process *p = &s->cluster->processes[id];
    uint64_t applied = p->is_alive ? p->applied : 0;
    uint64_t first = applied > LINE_ENTRIES ? applied - LINE_ENTRIES + 1 : 1;
    const char *separator = "";
    text_add(out, "n%u applied:%s", id, applied == 0 ? " nothing" : "");
    for (uint64_t i = first; i - first < LINE_ENTRIES && i <= applied; i++) {
        struct apply_record r = apply_history_find(s->history, id, i);
        if (r.kind == APPLY_UNKNOWN || r.kind == APPLY_NOTHING || r.index != i) continue;
        bool has_earlier = separator[0] == 0 && first > 1 && r.kind != APPLY_RESTORE;
        text_add(out, "%s %llu ", has_earlier ? " ...," : separator,
                 (ull)cluster_own_index(s->cluster, i));
        add_applied(s, &r, out);
        separator = ",";
    }
}

void log_text_line(const struct log_source *s, node_id id, struct text *out) {
    if (has_logs(s->cluster)) add_log_line(s, id, out);
    else add_applied_line(s, id, out);
}

/* ---- several nodes in a table ---- */

enum {
    TABLE_ROWS_MAX = 1 + 2 * LOG_TEXT_NODES_MAX,
    TABLE_BEFORE = 3, /* The indexes before and after the one that the table is about. */
    TABLE_AFTER = 2,
    /* They follow the label, the first difference and a gap. */
    TABLE_COLUMNS_MAX = 3 + TABLE_BEFORE + 1 + TABLE_AFTER,
    CELL_SIZE = 64,
    REMARK_SIZE = 160
};

struct table {
    const struct log_source *source;
    uint32_t column_count, row_count;
    uint64_t indexes[TABLE_COLUMNS_MAX]; /* 0: the column is that of the labels, or a gap. */
    struct row {
        char cells[TABLE_COLUMNS_MAX][CELL_SIZE];
        char remark[REMARK_SIZE];
    } rows[TABLE_ROWS_MAX];
};

static uint64_t last_of(const struct cluster *c, node_set nodes) {
    uint64_t last = 0;
    FOR_EACH_NODE (id, nodes) {
        if (last < c->processes[id].applied) last = c->processes[id].applied;
        if (has_logs(c) && last < log_of(c, id).last) last = log_of(c, id).last;
    }
    return last;
}

/* The first index that a live node lacks and another one has or, if they have the same, that one has
 * not applied. If there is none, that is the end of their logs. */
static uint64_t find_lag(const struct cluster *c, node_set nodes, uint64_t last) {
    uint64_t shortest = last, applied = last;
    FOR_EACH_NODE (id, nodes) {
        const struct process *p = &c->processes[id];
        if (!p->is_alive) continue;
        if (has_logs(c) && log_of(c, id).last < shortest) shortest = log_of(c, id).last;
        if (p->applied < applied) applied = p->applied;
    }
    return shortest < last ? shortest + 1 : applied < last ? applied + 1 : last;
}

static bool is_same_entry(struct node_entry a, struct node_entry b) {
    return a.term == b.term && a.type == b.type &&
           (a.type != NODE_COMMAND || a.command == b.command);
}

/* The first index at which two of the logs hold different entries; 0: there is none. */
static uint64_t find_difference(const struct cluster *c, node_set nodes) {
    uint64_t first = 0;
    FOR_EACH_NODE (id, has_logs(c) ? nodes : 0) {
        FOR_EACH_NODE (other, nodes & ~node_set_up_to(id)) {
            const struct log a = log_of(c, id), b = log_of(c, other);
            for (uint64_t i = a.base.index + 1; i <= a.last && (first == 0 || i < first); i++)
                if (has_entry(&b, i) && !is_same_entry(entry_at(&a, i), entry_at(&b, i))) first = i;
        }
    }
    return first;
}

/* The first difference gets a column even if it lies far before the index, because it is the likely
 * cause. */
static void choose_columns(struct table *t, node_set nodes, uint64_t index) {
    const struct cluster *c = t->source->cluster;
    uint64_t difference = find_difference(c, nodes), last = last_of(c, nodes);
    if (index == 0) index = difference != 0 ? difference : find_lag(c, nodes, last);
    if (index > last + 1) index = last + 1;
    uint64_t from = index > TABLE_BEFORE ? index - TABLE_BEFORE : 1;
    t->column_count = 1;
    if (difference != 0 && difference < from) {
        t->indexes[t->column_count++] = difference;
        t->column_count += difference + 1 < from;
    }
    for (uint64_t i = from; i - from <= TABLE_BEFORE + TABLE_AFTER; i++)
        if (i <= index || (i <= last && i - index <= TABLE_AFTER))
            t->indexes[t->column_count++] = i;
}

static struct text cell_text(struct row *row, uint32_t column) {
    return text_begin(row->cells[column], CELL_SIZE);
}

static void add_heading(struct table *t) {
    struct row *row = &t->rows[t->row_count++];
    for (uint32_t i = 0; i < t->column_count; i++) {
        struct text cell = cell_text(row, i);
        if (t->indexes[i] != 0)
            text_add(&cell, "%llu", (ull)cluster_own_index(t->source->cluster, t->indexes[i]));
        else text_add(&cell, i == 0 ? "index" : "...");
    }
    struct text remark = text_begin(row->remark, REMARK_SIZE);
    text_add(&remark, has_logs(t->source->cluster) ? "t1 is term 1" : "- is no command");
    if (t->source->names->name_of == nullptr) text_add(&remark, "; c0.7 is request 7 of client 0");
}

/* A node in the midst of an event has not yet reported what that event has changed. */
static void add_state(const struct cluster *c, node_id id, struct text *out) {
    const struct process *p = &c->processes[id];
    if (!p->is_alive) {
        text_add(out, has_logs(c) ? "down, as on its disk" : "down");
        return;
    }
    bool is_learner = p->view.role == NODE_FOLLOWER && describe_is_learner(c, id);
    const char *role = is_learner ? "learner" : performed_role_names[p->view.role];
    if (cluster_reported_level(c) >= LEVEL_ROLE)
        text_add(out, "%s in term %llu, ", role, (ull)p->view.term);
    if (has_logs(c)) text_add(out, "commit %llu, ", (ull)cluster_own_index(c, p->view.commit));
    if (!has_logs(c) && node_is_store(c->impl))
        text_add(out, "up"); /* A store reports no applied entries. */
    else text_add(out, "applied %llu", (ull)cluster_own_index(c, p->applied));
    if (has_logs(c) && p->is_behind) text_add(out, "; the log is from before its current event");
}

static void add_log_row(struct table *t, node_id id) {
    const struct log log = log_of(t->source->cluster, id);
    struct row *row = &t->rows[t->row_count++];
    struct text label = cell_text(row, 0), remark = text_begin(row->remark, REMARK_SIZE);
    text_add(&label, "n%u", id);
    for (uint32_t i = 1; i < t->column_count; i++) {
        struct text cell = cell_text(row, i);
        uint64_t index = t->indexes[i];
        if (has_entry(&log, index)) {
            struct node_entry entry = entry_at(&log, index);
            text_add(&cell, "t%llu ", (ull)entry.term);
            log_text_content(t->source->names, &entry, &cell);
        } else if (index != 0 && index <= log.base.index) {
            if (index == log.base.index) text_add(&cell, "t%llu ", (ull)log.base.term);
            text_add(&cell, "snapshot");
        }
    }
    add_state(log.cluster, id, &remark);
    uint64_t end = t->indexes[t->column_count - 1];
    if (log.base.index > end)
        text_add(&remark, ", snapshot %llu",
                 (ull)cluster_own_index(t->source->cluster, log.base.index));
    if (log.last > end || (log.last > 0 && log.last < t->indexes[1]))
        text_add(&remark, ", last %llu", (ull)cluster_own_index(t->source->cluster, log.last));
}

/* True if the node has applied something else than its log holds in one of the columns. */
static bool applies_otherwise(const struct table *t, node_id id) {
    const struct log log = log_of(t->source->cluster, id);
    for (uint32_t i = 1; i < t->column_count && log.is_in_memory; i++) {
        uint64_t index = t->indexes[i];
        if (index <= log.base.index) continue;
        struct apply_record r = apply_history_find(t->source->history, id, index);
        if (r.kind == APPLY_UNKNOWN) continue;
        if (!has_entry(&log, index)) return true;
        struct node_entry entry = entry_at(&log, index);
        if (r.kind == APPLY_NOTHING && entry.type == NODE_COMMAND) return true;
        bool is_command = r.kind == APPLY_COMMAND || r.kind == APPLY_IGNORED;
        if (is_command && (entry.type != NODE_COMMAND || entry.command != r.command)) return true;
    }
    return false;
}

static void add_applied_row(struct table *t, node_id id) {
    const struct cluster *c = t->source->cluster;
    struct row *row = &t->rows[t->row_count++];
    struct text label = cell_text(row, 0), remark = text_begin(row->remark, REMARK_SIZE);
    uint64_t applied = c->processes[id].is_alive ? c->processes[id].applied : 0;
    bool has_undone = false;
    text_add(&label, "n%u applied", id);
    for (uint32_t i = 1; i < t->column_count; i++) {
        struct text cell = cell_text(row, i);
        if (t->indexes[i] == 0) continue;
        struct apply_record r = apply_history_find(t->source->history, id, t->indexes[i]);
        bool is_undone = r.kind != APPLY_UNKNOWN && t->indexes[i] > applied;
        if (r.kind == APPLY_UNKNOWN && t->indexes[i] <= applied) text_add(&cell, "?");
        text_add(&cell, "%s", is_undone ? "(" : "");
        add_applied(t->source, &r, &cell);
        text_add(&cell, "%s", is_undone ? ")" : "");
        has_undone = has_undone || is_undone;
    }
    if (!has_logs(c)) add_state(c, id, &remark);
    if (has_undone) text_add(&remark, "%s( ) was applied earlier", has_logs(c) ? "" : "; ");
}

static void print_table(const struct table *t, struct text *out) {
    int widths[TABLE_COLUMNS_MAX] = {0};
    for (const struct row *row = t->rows; row < t->rows + t->row_count; row++)
        for (uint32_t i = 0; i < t->column_count; i++)
            if (widths[i] < (int)strlen(row->cells[i])) widths[i] = (int)strlen(row->cells[i]);
    for (const struct row *row = t->rows; row < t->rows + t->row_count; row++) {
        for (uint32_t i = 0; i < t->column_count; i++)
            text_add(out, "%-*s  ", widths[i], row->cells[i]);
        text_add(out, "|%s%s\n", row->remark[0] != 0 ? " " : "", row->remark);
    }
}

void log_text_table(const struct log_source *s, node_set nodes, uint64_t index, struct text *out) {
    struct table t = {.source = s};
    node_set shown = 0;
    FOR_EACH_NODE (id, nodes)
        if (node_set_count(shown) < LOG_TEXT_NODES_MAX) shown |= node_bit(id);
    choose_columns(&t, shown, index);
    if (t.column_count == 1) return; /* No node has an entry. */
    add_heading(&t);
    FOR_EACH_NODE (id, shown) {
        if (has_logs(s->cluster)) add_log_row(&t, id);
        if (!has_logs(s->cluster) || applies_otherwise(&t, id)) add_applied_row(&t, id);
    }
    print_table(&t, out);
    if (shown != nodes) text_add(out, "and %u more nodes\n", node_set_count(nodes & ~shown));
}
