/* safe_copies.c - tests a set of copies against each configuration by which a node without the entry could be elected. */
#include "safe_copies.h"

#include <sys/param.h>

#include "check/rules/shadow_members.h"

static bool can_elect(const struct checks *k, const struct node_members *m, node_set voters) {
    return cluster_is_quorum(k->cluster, QUORUM_ELECTION, m, voters);
}

/* These are the configurations from the last committed one up to that before the entry. Until an entry of this term is
 * committed, an earlier leader may still leave a joint configuration, so its outgoing voters protect nothing. */
static bool may_elect_on_path(const struct checks *k, const struct log_shadow *log, uint64_t index,
                              node_set others) {
    const bool has_rivals = record_of(k, chain_at(&k->chain, k->chain.last)->record)->term <
                            record_of(k, shadow_at(log, index))->term;
    const uint64_t oldest = MAX(k->chain.last, log->base);
    do {
        const struct tree_record *r = record_of(k, shadow_at(log, index - 1));
        struct node_members m = r->members;
        if (has_rivals) m.outgoing = 0;
        const bool has_copy =
            (members_voting(&m) & ~others) != 0; /* An unknown configuration has none. */
        if (!has_copy || can_elect(k, &m, others)) return true;
        index = r->members_index;
    } while (index > oldest);
    return false;
}

/* A node may have a change of an earlier leader, or may not have applied a committed one. It cannot win while it lacks a
 * committed entry. */
static bool may_elect_elsewhere(const struct checks *k, tree_id record, node_set others) {
    FOR_EACH_NODE (id, others) {
        const struct node_shadow *n = &k->nodes[id];
        const bool has_entry =
            chain_record_in(&k->chain, &n->memory, record_of(k, record)->index) == record;
        if (!has_entry && chain_is_held(&k->chain, &n->memory, k->chain.last) &&
            can_elect(k, shadow_acting(k, id), others))
            return true;
    }
    return false;
}

/* An entry that no view shows can be judged only while the first configuration is the only one. node.h prescribes a quorum. */
bool safe_copies_suffice(struct checks *k, node_id id, uint64_t index, node_set copies) {
    const struct log_shadow *log = &k->nodes[id].memory;
    const node_set others = cluster_ids(k->cluster) & ~copies;
    const struct node_members first = {.voters = cluster_voters(k->cluster)};
    if (sees(k, SEES_EFFECTS)) return false;
    if (index > log->base && index <= log->last) {
        if (may_elect_on_path(k, log, index, others) ||
            may_elect_elsewhere(k, shadow_at(log, index), others))
            return false;
    } else if (k->cluster->has_changed || can_elect(k, &first, others)) {
        return false;
    }
    k->has_commit_without_quorum = true;
    return true;
}
