/* durable.c - answers by the shadow of a disk, or by a probe. */
#include "durable.h"

#include <assert.h>

#include "check/properties/contract/failure_report.h"
#include "cluster/world/probe.h"
#include "node/host/panic_limit.h"

/* The shadow of a disk follows a recovery exactly. Otherwise only the world knows when its end is
 * durable. */
node_set durable_corrupted(const struct checks *k) {
    const struct cluster *c = k->cluster;
    node_set set = sees(k, SEES_DISK) ? 0 : c->unrecoverable;
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[id].is_recovering || (!sees(k, SEES_DISK) && c->disks[id].is_recovering))
            set |= node_bit(id);
    return set;
}

node_set durable_excusable(const struct checks *k) {
    return exemption_disabled == EXEMPTION_CORRUPTED_COPY ? 0 : durable_corrupted(k);
}

node_set durable_excused(const struct checks *k, enum message_id message) {
    node_set set = durable_corrupted(k);
    return is_exempt(k, EXEMPTION_CORRUPTED_COPY, message, set != 0) ? set : 0;
}

node_set durable_synced(const struct cluster *c, node_set nodes, uint64_t index) {
    FOR_EACH_NODE (id, nodes)
        if (!probe_is_synced(c, id, index)) nodes &= ~node_bit(id);
    return nodes;
}

bool durable_is_probed(const struct cluster *c) { return node_may_crash(c->impl); }

struct answer {
    const struct node_view *view;
    const struct node_entry *entries;
};

/* A power loss may happen at any time, so a node that could not start from it has a bug. It
 * then counts as having everything, so that no other check reports a consequence. A node that never
 * crashes keeps all that its view shows, and a view that is behind gets the benefit of the doubt. */
static struct answer ask_probe(struct checks *k, const struct cluster *c, node_id id) {
    static const struct node_view everything = {.term = UINT64_MAX, .snapshot.index = UINT64_MAX};
    if (!durable_is_probed(c))
        return (struct answer){unseen_has_view(k, id) ? cluster_view(c, id) : &everything, nullptr};
    const struct probe *p = probe_durable(c, id);
    count_case(k, CASE_PROBE);
    if (!p->has_failed) return (struct answer){&p->view, p->entries};
    static_assert(NODE_LOG_MAX == 1024, "the message names the limit");
    const char *limit =
        p->is_too_long ? "a durable log that is longer than the simulator can hold (1024 entries)"
                       : panic_limit_reason(p->kind);
    if (limit != nullptr) {
        findings_reach_limit(&k->found, limit);
        return (struct answer){&everything, nullptr};
    }
    failure_report_probe(k, id, p);
    if (!findings_ignore_latest(&k->found, CHECK_PANIC))
        k->found.undecided = "a node that cannot start from its durable files";
    return (struct answer){&everything, nullptr};
}

const struct node_view *durable_view(const struct cluster *c, node_id id) {
    if (!durable_is_probed(c)) return nullptr;
    const struct probe *p = probe_durable(c, id);
    return p->has_failed ? nullptr : &p->view;
}

uint64_t durable_term(struct checks *k, const struct cluster *c, node_id id) {
    return sees(k, SEES_DISK) ? k->nodes[id].term : ask_probe(k, c, id).view->term;
}

bool durable_has_term(struct checks *k, const struct cluster *c, node_id id, uint64_t term) {
    if (!sees(k, SEES_DISK) && cluster_view(c, id)->term >= term && probe_is_synced(c, id, 0))
        return true;
    return durable_term(k, c, id) >= term;
}

static bool is_vote(uint64_t its_term, node_id its_vote, uint64_t term, node_id candidate) {
    return its_term > term || (its_term == term && its_vote == candidate);
}

bool durable_has_vote(struct checks *k, const struct cluster *c, node_id id, uint64_t term,
                      node_id candidate, enum proof proof) {
    if (sees(k, SEES_DISK)) return is_vote(k->nodes[id].term, k->nodes[id].vote, term, candidate);
    const struct node_view *v = cluster_view(c, id);
    if (proof == PROOF_ANY && is_vote(v->term, v->vote, term, candidate) &&
        probe_is_synced(c, id, 0))
        return true;
    v = ask_probe(k, c, id).view;
    return is_vote(v->term, v->vote, term, candidate);
}

static bool log_has_entry(const struct checks *k, const struct log_shadow *log, uint64_t index,
                          uint64_t term) {
    if (index > log->last) return false;
    if (index <= k->tree.base) return true;
    tree_id record = chain_record_in(&k->chain, log, index);
    return record != 0 && record_of(k, record)->term == term;
}

bool durable_has_entry(struct checks *k, const struct cluster *c, node_id id, uint64_t index,
                       uint64_t term, enum proof proof) {
    const struct node_shadow *n = &k->nodes[id];
    if (sees(k, SEES_DISK)) return log_has_entry(k, &n->disk, index, term);
    if (index == 0) return true;
    if (!durable_is_probed(c))
        return !unseen_has_view(k, id) || log_has_entry(k, &n->memory, index, term);
    /* A leader that commits early may not have begun its write, which looks as if it had synced. */
    if (k->has_early_commit && index > k->chain.last && leaders_has(k, term, id))
        proof = PROOF_PROBE;
    if (proof == PROOF_ANY && log_has_entry(k, &n->memory, index, term) &&
        probe_is_synced(c, id, index))
        return true;
    struct answer a = ask_probe(k, c, id);
    uint64_t base = a.view->snapshot.index;
    if (index <= base) return true;
    assert(a.entries != nullptr);
    return index <= a.view->last && a.entries[index - base - 1].term == term;
}

bool durable_has_entry_of(const struct checks *k, node_id id, uint64_t term) {
    const struct node_shadow *n = &k->nodes[id];
    if (!sees(k, SEES_LOG)) return false;
    if (sees(k, SEES_DISK)) return n->term == term && shadow_key(&k->tree, &n->disk).term == term;
    const struct node_view *v = durable_view(k->cluster, id);
    return v != nullptr && v->term == term && v->last_term == term;
}

node_set durable_copies(struct checks *k, node_set nodes, tree_id record) {
    const struct tree_record *r = record_of(k, record);
    node_set set = nodes & durable_excusable(k);
    FOR_EACH_NODE (id, nodes & ~set & cluster_ids(k->cluster)) {
        bool has_entry = sees(k, SEES_DISK)
                             ? chain_record_in(&k->chain, &k->nodes[id].disk, r->index) == record
                             : durable_has_entry(k, k->cluster, id, r->index, r->term, PROOF_ANY);
        if (has_entry) set |= node_bit(id);
    }
    return set;
}
