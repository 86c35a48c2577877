/* check_commit.c - a commit index covers only entries that are safe (commit-quorum, 5.4.2), and agrees
 * with all earlier commits.
 *
 * An index that is committed already needs no proof, whichever node adopts it. Any other one needs the
 * proof of a leader, or else that of inferred_commit.h. Only node.h, whose terms are frozen, prescribes
 * the paper's procedure: a leader proves each of its commits by its latest configuration. */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "check/rules/evidence/provenance.h"
#include "commit_report.h"
#include "inferred_commit.h"
#include "safe_copies.h"

static bool has_room(struct checks *k, uint64_t index) {
    if (index - k->tree.base < TREE_INDEXES_MAX) return true;
    findings_reach_limit(&k->found, "the committed chain is full");
    return false;
}

/* True if the copies protect the entry at the node's commit index. */
static bool are_enough(struct checks *k, const struct observation *o, uint64_t oldest,
                       node_set copies) {
    return shadow_is_quorum_since(k, o->node, oldest, QUORUM_COMMIT, copies) ||
           safe_copies_suffice(k, o->node, o->after->commit, copies);
}

/* ---- an early commit ----
 *
 * A leader may count its own copy of an entry before it is durable, if nobody acts on that commit until then. A crash
 * would erase it without a trace. So it stays out of the chain, and is judged again at each view. Meanwhile it
 * counts as an unseen commit (unseen.h), for which each reply and each follower that adopts it needs a proof. */

/* The last entry that the node has applied or compacted. */
static uint64_t used_index(const struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t used = o->cluster->processes[o->node].applied;
    if (shadow_acts_on_apply(n) && used < n->config_index) used = n->config_index;
    return used > n->memory.base ? used : n->memory.base;
}

static bool may_be_early(const struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    if (sees(k, SEES_EFFECTS) || o->is_first_of_incarnation || used_index(k, o) >= o->after->commit)
        return false;
    return leaders_has(k, record_of(k, shadow_at(&n->memory, o->after->commit))->term, o->node);
}

/* Only a probe is sure to show the first early commit of a run (durable.c). Probes are slow, so a commit that is
 * announced at once gets no further one. */
static bool needs_own_probe(const struct checks *k, const struct observation *o) {
    return may_be_early(k, o) && o->step->effects->packet_count == 0;
}

/* `durable` is not enough. Returns true if the commit is only early. The node may have used a part of it that is safe. */
static bool postpone_if_early(struct checks *k, const struct observation *o, uint64_t oldest,
                              node_set durable) {
    struct node_shadow *n = &k->nodes[o->node];
    if (!may_be_early(k, o) || !are_enough(k, o, oldest, durable | node_bit(o->node))) return false;
    const uint64_t used = used_index(k, o), index = o->after->commit;
    const uint64_t term = record_of(k, shadow_at(&n->memory, index))->term;
    k->has_early_commit = true;
    if (used > k->chain.last) {
        if (!inferred_commit_is_possible(k, (struct inferred_commit){o->node, used, 0}) ||
            !has_room(k, used))
            return false;
        chain_extend(&k->chain, &n->memory, used, term, origin_now(k, o));
    }
    n->early_commit = index;
    unseen_note_early_commit(k, index, term);
    return true;
}

/* ---- commit-quorum, for the decision of a leader ---- */

/* A node that lacks the entry acts on the configuration before it, and any other one on that of the
 * entry or a later one. A quorum of any of these therefore protects the entry (D 4.1). */
static uint64_t oldest_config_index(const struct checks *k, const struct observation *o) {
    const uint64_t before_entry = o->after->commit - 1, in_force = o->previous_config_index;
    if (sees(k, SEES_EFFECTS)) return in_force;
    return shadow_acts_on_apply(&k->nodes[o->node]) && in_force < before_entry ? in_force
                                                                               : before_entry;
}

/* The first commits of each leader, and then one in many, insist on probes. Nodes whose views have
 * the entry are asked first, and only as many as a quorum needs. */
static node_set probed_on(struct checks *k, const struct observation *o, tree_id record,
                          uint64_t oldest) {
    constexpr int FIRST_COMMITS = 2;
    constexpr int ENTRIES_PER_PROBE = 32;
    uint64_t index = o->after->commit, term = record_of(k, record)->term;
    bool is_due = ++k->nodes[o->node].commit_count <= FIRST_COMMITS ||
                  index / ENTRIES_PER_PROBE != o->before->commit / ENTRIES_PER_PROBE;
    node_set set = 0, likely = 0, excusable = durable_excusable(k);
    for (node_id id = 1; id <= k->node_count; id++)
        if (chain_record_in(&k->chain, &k->nodes[id].memory, index) == record)
            likely |= node_bit(id);
    node_set synced = durable_synced(o->cluster, likely, index);
    const node_set turns[] = {synced, likely & ~synced, cluster_ids(o->cluster) & ~likely};
    for (size_t i = 0; i < sizeof turns / sizeof turns[0]; i++)
        FOR_EACH_NODE (id, turns[i] & ~excusable) {
            const bool is_probed = is_due || (id == o->node && needs_own_probe(k, o));
            if (durable_has_entry(k, o->cluster, id, index, term,
                                  is_probed ? PROOF_PROBE : PROOF_ANY))
                set |= node_bit(id);
            if (shadow_is_quorum_since(k, o->node, oldest, QUORUM_COMMIT, set)) return set;
        }
    return set;
}

/* A lost disk may have held the entry, but it counts only if the intact copies are not enough. */
static node_set copies_of_commit(struct checks *k, const struct observation *o, tree_id record,
                                 uint64_t oldest) {
    node_set intact =
        sees(k, SEES_DISK)
            ? durable_copies(k, cluster_ids(o->cluster) & ~durable_excusable(k), record)
            : probed_on(k, o, record, oldest);
    if (are_enough(k, o, oldest, intact)) return intact;
    return intact | durable_excused(k, MESSAGE_TOO_FEW_COPIES);
}

/* Only a reply in the leader's term can tell it what a peer stores. */
static bool may_have_acknowledged(struct checks *k, const struct observation *o, node_id peer,
                                  uint64_t index) {
    if (o->after->role == NODE_LEADER && sees(k, SEES_REPLICATION))
        return o->cluster->impl->progress(observed_node(o), peer).match >= index;
    return durable_has_term(k, o->cluster, peer, observed_commit_term(o));
}

/* An entry of an earlier term is safe "if that entry is stored on every server" (5.4.2), because no
 * candidate can lack it. A leader that cannot know this has only been lucky. */
static bool is_known_on_all_voters(struct checks *k, const struct observation *o, tree_id record) {
    node_set voters = members_voting(shadow_acting(k, o->node));
    FOR_EACH_NODE (id, voters & ~node_bit(o->node))
        if (!may_have_acknowledged(k, o, id, o->after->commit)) return false;
    return durable_copies(k, voters, record) == voters;
}

/* A leader may adopt the commit index of a follower, which no view need have shown. */
static bool may_have_adopted_commit(struct checks *k, const struct observation *o) {
    uint64_t term, index = o->after->commit;
    return !sees(k, SEES_EVERY_STEP) && unseen_may_have_committed(k, o, index, &term) &&
           inferred_commit_was_accepted(k, (struct inferred_commit){o->node, index, 0});
}

/* Once an entry of the leader's term is safe, "all prior entries are committed indirectly" (5.4.2), so
 * the commit index may approach it in steps. The first entry of that term has the most copies. */
static bool is_below_safe_index(struct checks *k, const struct observation *o) {
    if (sees(k, SEES_EFFECTS)) return false;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    struct inferred_commit own = {o->node, o->after->commit, 0};
    while (own.index <= log->last &&
           record_of(k, shadow_at(log, own.index))->term != observed_commit_term(o))
        own.index++;
    if (own.index > log->last) return false;
    node_set known = node_bit(o->node);
    FOR_EACH_NODE (id, cluster_ids(o->cluster) & ~known)
        if (may_have_acknowledged(k, o, id, own.index)) known |= node_bit(id);
    return inferred_commit_is_protected(k, own, known) && inferred_commit_is_possible(k, own);
}

static void check_quorum(struct checks *k, const struct observation *o) {
    uint64_t index = o->after->commit, oldest = oldest_config_index(k, o);
    tree_id record = shadow_at(&k->nodes[o->node].memory, index);
    k->found.reach |= REACH_PROJECTIONS;
    count_case(k, CASE_COMMIT);
    if (record_of(k, record)->term != observed_commit_term(o) &&
        !is_exempt(k, EXEMPTION_OLD_ENTRY_EVERYWHERE, MESSAGE_OLD_TERM_ENTRY,
                   is_known_on_all_voters(k, o, record)) &&
        !may_have_adopted_commit(k, o) && !is_below_safe_index(k, o))
        commit_report_old_term(k, o, record);
    node_set durable = copies_of_commit(k, o, record, oldest);
    if (!are_enough(k, o, oldest, durable) && !postpone_if_early(k, o, oldest, durable))
        commit_report_too_few_copies(k, o, index, shadow_acting(k, o->node), durable);
}

/* A node that uses a configuration once it has applied it may commit that entry and later ones in one
 * step. Only the later ones may be counted by the new configuration. An entry that is already in the
 * chain was checked when it got there. */
static void check_applied_change(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    if (!shadow_acts_on_apply(n)) return;
    uint64_t index = record_of(k, shadow_at(log, shadow_config_index(n)))->members_index;
    if (index <= k->chain.last || index <= log->base) return;
    node_set durable = durable_copies(k, cluster_ids(o->cluster), shadow_at(log, index));
    if (!shadow_is_quorum_between(k, o->node, o->previous_config_index, index - 1, QUORUM_COMMIT,
                                  durable) &&
        !safe_copies_suffice(k, o->node, index, durable))
        commit_report_too_few_copies(k, o, index, shadow_members_at(k, o->node, log, index - 1),
                                     durable);
}

/* ---- commit-quorum, if no leader's view has shown the commit ---- */

/* The node is the first to treat the entry as committed. Its leader may have done so unseen, so the node
 * itself is at fault for certain only if it leads, or if its leader lacks the entry. */
static void report_inferred(struct checks *k, const struct observation *o, node_set durable) {
    uint64_t index = o->after->commit;
    tree_id record = shadow_at(&k->nodes[o->node].memory, index);
    const struct leader_record *l = leader_of(k, o->after->term);
    if (l != nullptr && unseen_still_leads(k, l->leader, l->term) &&
        unseen_has_view(k, l->leader) &&
        chain_record_in(&k->chain, &k->nodes[l->leader].memory, index) != record) {
        commit_report_ahead(k, o);
    } else if (inferred_commit_is_protected(k, (struct inferred_commit){o->node, index, 0},
                                            durable)) {
        commit_report_old_term(k, o, record);
    } else {
        const struct node_members *members = shadow_acting(k, o->node);
        if (members_voting(members) == 0) members = inferred_commit_chain_members(k);
        commit_report_too_few_copies(k, o, index, members, durable);
    }
}

/* A sole voter may store an entry together with the commit index that covers it. If its process crashes
 * before the sync, it restarts with both. committed-durability applies if a power loss then takes them. */
static bool has_recovered_commit(const struct checks *k, const struct observation *o,
                                 node_set durable) {
    return o->is_first_of_incarnation && !node_set_has(durable, o->node) &&
           shadow_is_sole_voter(shadow_acting(k, o->node), o->node);
}

/* Returns false if the commit is early, or if the entry is not safe and no leader can have committed it. */
static bool check_inferred_quorum(struct checks *k, const struct observation *o, bool is_hidden) {
    struct inferred_commit commit = {o->node, o->after->commit, 0};
    tree_id record = shadow_at(&k->nodes[o->node].memory, commit.index);
    count_case(k, CASE_COMMIT);
    const uint64_t oldest = inferred_commit_oldest_config(k, o->node);
    node_set durable = copies_of_commit(k, o, record, oldest);
    if (is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_TOO_FEW_COPIES,
                  is_hidden && has_recovered_commit(k, o, durable)))
        durable |= node_bit(o->node);
    const bool is_protected = inferred_commit_is_protected(k, commit, durable);
    if (is_protected && inferred_commit_was_accepted(k, commit)) return true;
    if (!is_protected && is_hidden && postpone_if_early(k, o, oldest, durable)) return false;
    if (is_hidden) report_inferred(k, o, durable);
    return is_hidden;
}

/* The commit is of the node's term or an earlier one. One that does not extend the chain is left to
 * check_commit_prefix(). */
static bool follow_inferred_commit(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t index = o->after->commit, term;
    if (!chain_is_held(&k->chain, log, k->chain.last)) return false;
    bool is_hidden = unseen_may_have_committed(k, o, index, &term);
    if (!is_hidden) term = o->after->term;
    if (is_exempt(k, EXEMPTION_FIRST_ENTRIES, MESSAGE_COMMIT_AHEAD, unseen_is_creation(k, o)))
        term = 0;
    else if (!check_inferred_quorum(k, o, is_hidden)) return false;
    if (!has_room(k, index)) return false;
    bool is_of_leader = is_hidden && sees(k, SEES_COMMIT);
    chain_extend(&k->chain, log, index, term,
                 is_of_leader ? origin_of_leader(k, term) : origin_now(k, o));
    const bool was_early = index == o->before->commit;
    return o->after->role == NODE_LEADER && (was_early || !sees(k, SEES_COMMIT));
}

/* A follower has shown this commit before its leader. The nodes without a view then counted as if they
 * had accepted the entry, so the question is asked again now that the leader has one. */
static void check_announced_commit(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const uint64_t index = o->after->commit, term = o->after->term;
    const struct chain_entry *e = chain_at(&k->chain, index);
    if (o->after->role != NODE_LEADER || e->term != term || record_of(k, e->record)->term == term)
        return;
    if (!shadow_holds(log, index) || shadow_at(log, index) != e->record) return;
    count_case(k, CASE_COMMIT);
    if (!inferred_commit_was_accepted(k, (struct inferred_commit){o->node, index, 0}))
        commit_report_old_term(k, o, e->record);
}

/* ---- commit indexes and the chain ---- */

/* A node that installs a snapshot learns what is committed. One that reports may also have restored its
 * own snapshot, or have been elected since. */
static bool has_installed_snapshot(const struct checks *k, const struct observation *o) {
    if (o->fact->type != FACT_STEP || !o->step->effects->apply_snapshot) return false;
    return sees(k, SEES_EVERY_STEP) ||
           (o->after->role != NODE_LEADER && o->after->snapshot.index > o->before->commit);
}

/* True if the node has raised its commit index by its own decision, as a leader. It may have stepped
 * down in the same step, "once it has committed the C_new log entry" (6). */
static bool has_decided(const struct checks *k, const struct observation *o) {
    tree_id record = shadow_at(&k->nodes[o->node].memory, o->after->commit);
    if (has_installed_snapshot(k, o) || record_of(k, record)->term > observed_commit_term(o))
        return false;
    if (o->before->role == NODE_LEADER && o->before->term == o->after->term) return true;
    return o->after->commit > k->chain.last && unseen_is_own_commit(k, o);
}

bool check_commit_step(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t commit = o->after->commit;
    bool has_risen = commit > o->before->commit;
    k->nodes[o->node].early_commit = 0;
    if (commit != o->before->commit || (o->changed_from != 0 && o->changed_from <= commit))
        count_case(k, CASE_COMMIT_INDEX);
    if (commit < o->before->commit) commit_report_decrease(k, o);
    if (has_risen) k->nodes[o->node].provenance.committed = origin_now(k, o);
    if (has_risen && commit == k->chain.last && sees(k, SEES_COMMIT) && !sees(k, SEES_EVERY_STEP))
        check_announced_commit(k, o);
    if ((commit <= k->chain.last && !sees(k, SEES_EFFECTS)) || !shadow_holds(log, commit))
        return false;
    if (!sees(k, SEES_COMMIT) || !has_risen || !has_decided(k, o))
        return !sees(k, SEES_EVERY_STEP) && follow_inferred_commit(k, o);
    check_quorum(k, o);
    if (k->nodes[o->node].early_commit != 0) return false;
    check_applied_change(k, o);
    if (!has_room(k, commit)) return false;
    chain_extend(&k->chain, log, commit, observed_commit_term(o), origin_now(k, o));
    /* The chain does not grow if the leader's log conflicts with it. */
    if (commit > k->chain.last) commit_report_wrong_entry(k, o, k->chain.last);
    return true;
}

void check_commit_prefix(struct checks *k, const struct observation *o) {
    uint64_t index = o->after->commit, from = o->changed_from;
    bool is_rewritten = from != 0 && from <= index;
    if (index <= o->before->commit && !is_rewritten) return;
    if (k->nodes[o->node].early_commit != 0) index = k->chain.last;
    if (index > k->chain.last && unseen_may_hide_commit(k, o, index)) index = k->chain.last;
    const node_id committer = chain_at(&k->chain, k->chain.last)->committed.node;
    if (o->after->role != NODE_LEADER && index > 0 && committer != 0 && committer != o->node)
        count_case(k, CASE_ADOPTED_COMMIT);
    if (index > k->chain.last) commit_report_ahead(k, o);
    else if (!chain_is_held(&k->chain, &k->nodes[o->node].memory, index))
        commit_report_wrong_entry(k, o, index);
}

void check_commit_unfinished(struct checks *k) {
    if (!(k->found.enabled & check_bit(CHECK_COMMIT_QUORUM))) return;
    FOR_EACH_NODE (id, cluster_ids(k->cluster))
        if (k->cluster->processes[id].is_alive && k->nodes[id].early_commit != 0)
            k->found.undecided = "the scenario ends at a commit that is not durable, and has had "
                                 "no effect yet; add a proposal or a sync";
}
