/* node_table.c - reads nodes that are up through their interface, and others from their disks. */
#include "node_table.h"

#include <stdio.h>

#include "check/describe/log_text.h"

typedef unsigned long long ull; /* For printf. */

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
    if (is_known) text_add(out, " %*llu", width - 1, (ull)number);
    else text_add(out, "%*s", width, "-");
}

/* A store that hides its log reports no applied entries either. */
static bool shows_applied(const struct cluster *c) {
    return cluster_reported_level(c) >= LEVEL_LOG || !node_is_store(c->impl);
}

static void add_node(struct text *out, const struct cluster *c, node_id id, enum level level) {
    constexpr int RUNS_SHOWN = 6;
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
    if (level >= LEVEL_LOG) add_number(out, 6, p->is_alive, cluster_own_index(c, v->commit));
    if (shows_applied(c)) add_number(out, 9, p->is_alive, cluster_own_index(c, p->applied));
    if (level >= LEVEL_LOG) {
        text_add(out, " ");
        size_t length = out->length;
        log_text_terms(c, id, RUNS_SHOWN, node_facts(c->impl)->index_origin, out);
        if (out->length == length) text_add(out, " -");
    }
    add_cuts(out, c, id);
    text_add(out, "\n");
}

/* A column that the level of the node does not reveal is left out. */
void node_table(const struct cluster *c, struct text *out) {
    enum level level = cluster_reported_level(c);
    text_add(out, "node  %s%s%s%s\n",
             level >= LEVEL_ROLE ? "role           term  vote    leader" : "state",
             level >= LEVEL_LOG ? "  commit" : "", shows_applied(c) ? "  applied" : "",
             level >= LEVEL_LOG ? "  log" : "");
    for (node_id id = 1; id <= cluster_count(c); id++) add_node(out, c, id, level);
    if (node_facts(c->impl)->index_origin != 0)
        text_add(out, "Expectations count entries from 1: their entry 1 has the index %llu.\n",
                 (ull)cluster_own_index(c, 1));
}
