/* node_table.c - reads nodes that are up through their interface, and others from their disks. */
#include "node_table.h"

#include <stdio.h>

typedef unsigned long long ull; /* For printf. */

/* ---- logs ---- */

/* A node that broke the contract of node.h may have another log than its last view says. */
static bool is_readable(const struct cluster *c, node_id id) {
    return c->processes[id].is_alive && !c->processes[id].has_breached;
}

struct log {
    const struct cluster *cluster;
    node_id id;
    uint64_t base, last; /* It has the entries above `base`, up to `last`. */
};

static struct log log_of(const struct cluster *c, node_id id) {
    const struct disk *d = &c->disks[id];
    const struct node_view *v = cluster_view(c, id);
    if (is_readable(c, id)) return (struct log){c, id, v->snapshot.index, v->last};
    return (struct log){c, id, d->snapshot.index, disk_last(d)};
}

static uint64_t term_at(const struct log *log, uint64_t index) {
    const struct cluster *c = log->cluster;
    if (!is_readable(c, log->id)) return c->disks[log->id].entries[index - log->base - 1].term;
    return c->impl->entry(cluster_node(c, log->id), index).term;
}

/* The first entry of the range of one term that ends with that entry. */
static uint64_t range_begin(const struct log *log, uint64_t to) {
    uint64_t term = term_at(log, to), from = to;
    while (from - 1 > log->base && term_at(log, from - 1) == term) from--;
    return from;
}

void node_table_log(const struct cluster *c, node_id id, uint32_t runs, struct text *out) {
    struct log log = log_of(c, id);
    uint64_t begin = log.last + 1;
    for (uint32_t i = 0; begin > log.base + 1 && (runs == 0 || i < runs); i++)
        begin = range_begin(&log, begin - 1);
    if (log.base > 0) text_add(out, " snapshot at %llu", (ull)log.base);
    if (begin > log.base + 1) text_add(out, " ...");
    for (uint64_t from = begin, to; from <= log.last; from = to + 1) {
        uint64_t term = term_at(&log, from);
        for (to = from; to < log.last && term_at(&log, to + 1) == term;) to++;
        text_add(out, " %llu/%llu", (ull)term, (ull)from);
        if (to > from) text_add(out, "..%llu/%llu", (ull)term, (ull)to);
    }
}

/* ---- nodes ---- */

static const char *role_of(const struct cluster *c, node_id id) {
    static const char *const names[] = {[NODE_FOLLOWER] = "follower",
                                        [NODE_PRECANDIDATE] = "pre-candidate",
                                        [NODE_CANDIDATE] = "candidate",
                                        [NODE_LEADER] = "leader"};
    return c->processes[id].is_alive ? names[cluster_view(c, id)->role] : "down";
}

static void add_id(struct text *out, node_id id) {
    char name[8] = "-";
    if (id != 0) snprintf(name, sizeof name, "n%u", id);
    text_add(out, "  %-6s", name);
}

static void add_cuts(struct text *out, const struct cluster *c, node_id id) {
    const char *before = "  (cut:";
    for (node_id other = 1; other <= cluster_count(c); other++) {
        if (other == id) continue;
        bool is_mute = network_is_cut(&c->network, id, other);
        bool is_deaf = network_is_cut(&c->network, other, id);
        if (!is_mute && !is_deaf) continue;
        text_add(out, "%s %sn%u", before, is_mute && is_deaf ? "" : is_mute ? "-> " : "<- ", other);
        before = "";
    }
    if (before[0] == 0) text_add(out, ")");
}

static void add_number(struct text *out, int width, bool is_known, uint64_t number) {
    if (is_known) text_add(out, "%*llu", width, (ull)number);
    else text_add(out, "%*s", width, "-");
}

static void add_node(struct text *out, const struct cluster *c, node_id id, enum level level) {
    enum { RUNS_SHOWN = 6 };
    const struct process *p = &c->processes[id];
    const struct node_view *v = cluster_view(c, id);
    if (level == LEVEL_CALLS) {
        text_add(out, "n%-4u %-5s", id, p->is_alive ? "up" : "down");
    } else {
        text_add(out, "n%-4u %-13s %5llu", id, role_of(c, id),
                 (ull)(p->is_alive ? v->term : c->disks[id].term));
        add_id(out, p->is_alive ? v->vote : c->disks[id].vote);
        add_id(out, p->is_alive ? v->leader : 0);
    }
    if (level >= LEVEL_LOG) add_number(out, 6, p->is_alive, v->commit);
    add_number(out, 9, p->is_alive, p->applied);
    if (level >= LEVEL_LOG) {
        text_add(out, " ");
        size_t length = out->length;
        node_table_log(c, id, RUNS_SHOWN, out);
        if (out->length == length) text_add(out, " -");
    }
    add_cuts(out, c, id);
    text_add(out, "\n");
}

/* A column that the level of the node does not reveal is left out. */
void node_table(const struct cluster *c, struct text *out) {
    enum level level = node_level(c->impl);
    text_add(out, "node  %s%s  applied%s\n",
             level >= LEVEL_ROLE ? "role           term  vote    leader" : "state",
             level >= LEVEL_LOG ? "  commit" : "", level >= LEVEL_LOG ? "  log" : "");
    for (node_id id = 1; id <= cluster_count(c); id++) add_node(out, c, id, level);
}
