/* violation_logs.c - takes the nodes and the index from the fields and the evidence of a violation. */
#include "violation_logs.h"

#define POSITION(name) POSITION_##name,
enum position { VIOLATION_FIELDS(POSITION, POSITION, POSITION) POSITION_COUNT };

#define YES(name) true,
#define NO(name) false,
static const bool is_node[POSITION_COUNT] = {VIOLATION_FIELDS(YES, NO, NO)};

/* Returns 0 if the violation has no such field. */
static uint64_t find_field(const struct violation *v, enum position position) {
    for (uint32_t i = 0; i < v->field_count; i++)
        if (v->fields[i].name == position) return v->fields[i].value;
    return 0;
}

/* Equal logs explain no stall. */
static bool do_nodes_differ(const struct cluster *c) {
    const struct process *first = nullptr;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        const struct process *p = &c->processes[id];
        if (!p->is_alive) continue;
        if (first == nullptr) first = p;
        if (p->applied != first->applied || p->view.commit != first->view.commit ||
            p->view.last != first->view.last || p->view.last_term != first->view.last_term)
            return true;
    }
    return false;
}

/* Returns the index that the violation names, counted from 1, or 0. */
static uint64_t find_index(const struct cluster *c, const struct violation *v) {
    uint64_t own = find_field(v, POSITION_index), origin = node_facts(c->impl)->index_origin;
    return own > origin ? own - origin : 0;
}

static bool is_about_logs(const struct cluster *c, const struct violation *v) {
    uint32_t traits = check_table[v->check].traits;
    if (v->check == CHECK_PROGRESS) return do_nodes_differ(c);
    if (message_is_of_wire(v->message)) return false;
    if (traits & SHOWS_LOGS_AT_INDEX) return find_index(c, v) != 0;
    return (traits & SHOWS_LOGS) != 0;
}

/* One log says little by itself, and a quorum consists of nodes that no message names. */
static node_set nodes_involved(const struct cluster *c, const struct violation *v) {
    node_set nodes = 0;
    for (uint32_t i = 0; i < v->field_count; i++)
        if (is_node[v->fields[i].name] && v->fields[i].value <= NODE_MAX)
            nodes |= node_bit((node_id)v->fields[i].value);
    for (uint32_t i = 0; i < v->evidence_count; i++)
        nodes |= node_bit((node_id)v->evidence[i].node);
    nodes &= cluster_ids(c);
    bool is_of_quorum = v->check == CHECK_COMMIT_QUORUM || v->check == CHECK_COMMITTED_DURABILITY ||
                        violation_waiting_for(v) != nullptr;
    if (!is_of_quorum && node_set_count(nodes) > 1) return nodes;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (node_set_count(nodes) < LOG_TEXT_NODES_MAX) nodes |= node_bit(id);
    return nodes;
}

void violation_logs_write(const struct log_source *s, const struct violation *v, char *text,
                          size_t size) {
    struct text t = text_begin(text, size);
    if (!v->is_found || v->step != s->cluster->steps || !is_about_logs(s->cluster, v)) return;
    log_text_table(s, nodes_involved(s->cluster, v), find_index(s->cluster, v), &t);
}
