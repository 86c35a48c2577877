/* check_applied_quorum.c - a leader applies a command only once it is durable on a quorum (commit-quorum).
 *
 * check_commit.c judges a commit when a view shows it. A leader that applies an entry and then waits
 * for its own sync shows its view only after that sync, when the commit has become safe. This rule
 * therefore judges the application itself. No view need show the entry, so it looks for the command. */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "cluster/world/probe.h"
#include "commit_report.h"
#include "inferred_commit.h"
#include "safe_copies.h"

static bool is_in_view(const struct checks *k, node_id id, uint64_t index, uint64_t command) {
    const struct log_shadow *log = &k->nodes[id].memory;
    return index > log->base && index <= log->last &&
           record_of(k, shadow_at(log, index))->command == command;
}

/* A node that cannot start is left to the rules that report that. */
static bool is_in_probe(const struct cluster *c, node_id id, uint64_t index, uint64_t command) {
    const struct probe *p = probe_durable(c, id);
    const uint64_t base = p->view.snapshot.index;
    if (p->has_failed || p->has_exited || index <= base) return true;
    return index <= p->view.last && p->entries[index - base - 1].command == command;
}

static bool is_quorum(const struct checks *k, const struct observation *o, node_set set) {
    const struct inferred_commit commit = {o->node, o->fact->u.applied.index, 0};
    if (o->cluster->has_changed) return inferred_commit_is_quorum(k, commit, set);
    return cluster_is_quorum(o->cluster, QUORUM_COMMIT, shadow_acting(k, o->node), set);
}

/* After a membership change, a hidden view may hide the configuration that has committed the entry. */
static bool is_judged(const struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    const struct held_status *held = &c->processes[o->node].held;
    if (!k->nodes[o->node].is_alive || !durable_is_probed(c)) return false;
    if ((held->is_known ? held->role : o->after->role) != NODE_LEADER) return false;
    return !c->has_changed ||
           (held->is_known && !unseen_is_deferring(k, o->node) &&
            is_in_view(k, o->node, o->fact->u.applied.index, o->fact->u.applied.entry.command));
}

/* As in durable.h, a node is believed, and only probes can show that a copy is missing. A leader that
 * waits for a sync is not believed, because it may have begun to write the entry only now. */
void check_applied_quorum(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    const uint64_t index = o->fact->u.applied.index, command = o->fact->u.applied.entry.command;
    if (index <= k->chain.last || !is_judged(k, o)) return;
    node_set durable = durable_excusable(k);
    FOR_EACH_NODE (id, cluster_ids(c))
        if (is_in_view(k, id, index, command) && probe_is_synced(c, id, index) &&
            (id != o->node || c->disks[id].pending == 0))
            durable |= node_bit(id);
    count_case(k, CASE_COMMIT);
    const node_set turns[] = {node_bit(o->node), cluster_ids(c) & ~node_bit(o->node)};
    for (size_t i = 0; i < sizeof turns / sizeof turns[0]; i++)
        FOR_EACH_NODE (id, turns[i] & ~durable) {
            if (is_quorum(k, o, durable)) return;
            if (is_in_probe(c, id, index, command)) durable |= node_bit(id);
        }
    if (!is_quorum(k, o, durable) && !safe_copies_suffice(k, o->node, index, durable))
        commit_report_applied(k, o, durable);
}
