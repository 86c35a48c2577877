/* check_apply.c - a node that shows only the commands that it applies does so in order, as
 * committed, and as all other nodes do (state-machine-safety). */
#include "check/rules/rules.h"

#include "apply_report.h"
#include "check/rules/evidence/provenance.h"

/* False: the chain does not reach that far, in either direction. */
static bool is_in_reach(struct checks *k, uint64_t index) {
    constexpr int REACH = TREE_INDEXES_MAX / 2;
    uint64_t applied = k->chain.applied;
    if (index > applied ? index - applied < REACH : applied - index < REACH) return true;
    k->found.undecided = "an applied index that is too far from the others";
    return false;
}

static bool may_be_skipped(const struct checks *k, const struct chain_entry *e) {
    uint64_t command = record_of(k, e->record)->command;
    return command == 0 || is_exempt(k, EXEMPTION_DROPPED_COMMAND, MESSAGE_COMMAND_NOT_APPLIED,
                                     cluster_may_drop_command(k->cluster, command) &&
                                         !client_checker_is_open(&k->outcomes, command));
}

/* The view of a node may show a commit only after its calls have applied the entry, so each index is
 * compared once it is both applied and committed. */
void check_apply_committed(struct checks *k) {
    struct chain *chain = &k->chain;
    while (chain->compared < chain->applied && chain->compared < chain->last) {
        uint64_t index = ++chain->compared;
        const struct chain_entry *e = chain_at(chain, index);
        if (index <= k->tree.base || record_of(k, e->record)->body == TREE_UNKNOWN) continue;
        count_case(k, CASE_APPLIED_COMMIT);
        if (e->is_skipped && !may_be_skipped(k, e)) apply_report_passed(k, index);
        if (e->command != 0 && e->command != record_of(k, e->record)->command)
            apply_report_uncommitted_command(k, e->applied, index, e->command);
    }
}

/* A command that is applied meanwhile is compared once a view shows its commit. */
static bool may_be_committed_unseen(const struct checks *k, const struct observation *o,
                                    uint64_t index) {
    uint64_t term;
    return index > k->chain.last && unseen_has_hidden_view(k) &&
           is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_APPLY_BEFORE_COMMIT,
                     unseen_may_have_committed(k, o, index, &term));
}

/* Returns the next application of the step if it has another command at the same index. It is judged in advance, because
 * the entry of a batch may show either command. */
static const struct fact *find_same_index(const struct observation *o) {
    const struct fact *first = o->fact;
    for (const struct fact *f = first + 1; f < o->step->facts + o->step->fact_count; f++) {
        if (f->type == FACT_RESTORE) break;
        if (f->type != FACT_APPLY) continue;
        const bool is_batch = f->u.applied.index == first->u.applied.index &&
                              f->u.applied.entry.command != first->u.applied.entry.command;
        return is_batch ? f : nullptr;
    }
    return nullptr;
}

/* The first node that applies an index decides what is there, including the gap before it. */
bool check_apply_command(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct node_entry *entry = &o->fact->u.applied.entry;
    enum node_verdict verdict = o->fact->u.applied.verdict;
    uint64_t index = o->fact->u.applied.index, previous = n->applied;
    if (!is_in_reach(k, index)) return false;
    count_case(k, CASE_APPLICATION);
    const struct fact *second = find_same_index(o);
    if (second != nullptr) apply_report_batch(k, o, &second->u.applied.entry);
    if (index <= previous) {
        apply_report_order(k, o);
        return false;
    }
    if (sees(k, SEES_LOG) && unseen_has_view(k, o->node) &&
        !shadow_is_committed(k, index, entry->command) && !may_be_committed_unseen(k, o, index))
        apply_report_uncommitted_command(k, origin_now(k, o), index, entry->command);
    bool is_first = index > k->chain.applied;
    if (is_first) chain_skip(&k->chain, index - 1, origin_now(k, o));
    uint64_t skipped = chain_at(&k->chain, index - 1)->executed_at;
    if (!is_first || skipped > previous) count_case(k, CASE_REPEATED_APPLICATION);
    if (skipped > previous) apply_report_skipped(k, o, skipped);
    if (is_first) {
        chain_apply(&k->chain, entry, verdict, origin_now(k, o));
        check_apply_committed(k);
    }
    const struct chain_entry *e = chain_at(&k->chain, index);
    if (e->applied.node != o->node) count_case(k, CASE_SHARED_APPLICATION);
    if (verdict == NODE_EXECUTED && e->command != entry->command) apply_report_different(k, o);
    if (verdict != NODE_EXECUTED && e->command != 0) apply_report_result(k, o);
    if (verdict == NODE_EXPIRED && index <= k->chain.last &&
        client_checker_is_open(&k->outcomes, entry->command))
        apply_report_unexecuted_answer(k, entry->command, (struct origin){.node = o->node});
    return is_first;
}

void check_apply_state(struct checks *k, const struct observation *o, uint64_t index,
                       uint64_t state) {
    k->nodes[o->node].applied = index;
    if (index == 0 ? state == 0 : !is_in_reach(k, index)) return;
    chain_skip(&k->chain, index, origin_now(k, o));
    if (index == 0 || chain_at(&k->chain, index)->state != state)
        apply_report_wrong_state(k, o, index, state);
    check_apply_committed(k);
}
