/* inferred_commit.c - counts the nodes that have accepted an entry, and those that store it. */
#include "inferred_commit.h"

#include "check/rules/durable.h"
#include "check/rules/shadow_members.h"
#include "safe_copies.h"

/* One view may show both an entry and a later term, so the term of the view before decides. */
void inferred_commit_follow(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    struct log_key last = {o->after->last_term, o->after->last};
    if (last.term >= n->viewed_term && is_below(n->accepted, last)) n->accepted = last;
    n->viewed_term = o->after->term;
}

static tree_id record_of_commit(const struct checks *k, struct inferred_commit commit) {
    return shadow_at(&k->nodes[commit.node].memory, commit.index);
}

uint64_t inferred_commit_oldest_config(const struct checks *k, node_id id) {
    return shadow_acts_on_apply(&k->nodes[id]) ? 0 : k->chain.last;
}

const struct node_members *inferred_commit_chain_members(const struct checks *k) {
    return &record_of(k, chain_at(&k->chain, k->chain.last)->record)->members;
}

/* The leader may have had a later configuration than this node, even one that no view shows. */
bool inferred_commit_is_quorum(const struct checks *k, struct inferred_commit commit,
                               node_set set) {
    const struct cluster *c = k->cluster;
    uint64_t oldest = inferred_commit_oldest_config(k, commit.node);
    if (cluster_is_quorum(c, QUORUM_COMMIT, inferred_commit_chain_members(k), set)) return true;
    if (commit.before != 0)
        return shadow_is_quorum_between(k, commit.node, oldest, commit.before - 1, QUORUM_COMMIT,
                                        set);
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct log_shadow *log = &k->nodes[id].memory;
        /* It may lead by a configuration that the others have compacted. */
        if (shadow_acts_on_apply(&k->nodes[id]) && unseen_lacks_view(k, id) &&
            cluster_is_quorum(c, QUORUM_COMMIT, shadow_acting(k, id), set))
            return true;
        if (shadow_holds(log, commit.index) &&
            shadow_at(log, commit.index) == record_of_commit(k, commit) &&
            shadow_is_quorum_between(k, id, oldest, log->last, QUORUM_COMMIT, set))
            return true;
    }
    struct node_members requested = {.voters = c->reports.requested_members.voters};
    return c->has_changed && unseen_has_hidden_view(k) &&
           cluster_is_quorum(c, QUORUM_COMMIT, &requested, set);
}

bool inferred_commit_is_protected(struct checks *k, struct inferred_commit commit, node_set set) {
    return inferred_commit_is_quorum(k, commit, set) ||
           safe_copies_suffice(k, commit.node, commit.index, set);
}

bool inferred_commit_was_accepted(struct checks *k, struct inferred_commit commit) {
    tree_id record = record_of_commit(k, commit);
    struct log_key entry = {record_of(k, record)->term, commit.index};
    node_set accepted = 0, voters = members_voting(shadow_acting(k, commit.node));
    for (node_id id = 1; id <= k->node_count; id++)
        if (!is_below(k->nodes[id].accepted, entry) || unseen_lacks_view(k, id))
            accepted |= node_bit(id);
    return inferred_commit_is_protected(k, commit, accepted) ||
           is_exempt(k, EXEMPTION_OLD_ENTRY_EVERYWHERE, MESSAGE_OLD_TERM_ENTRY,
                     durable_copies(k, voters, record) == voters);
}

bool inferred_commit_is_possible(struct checks *k, struct inferred_commit commit) {
    if (commit.index <= k->chain.last)
        return chain_is_held(&k->chain, &k->nodes[commit.node].memory, commit.index);
    node_set durable = durable_copies(k, cluster_ids(k->cluster), record_of_commit(k, commit));
    return inferred_commit_is_protected(k, commit, durable) &&
           inferred_commit_was_accepted(k, commit);
}
