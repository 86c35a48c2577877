/* check_acknowledged.c - a node that reports acknowledges a command only once it is committed
 * (acknowledged, 8).
 *
 * Below level 2, some node must have executed the command. From level 2 a commit is enough, even one
 * that no view has shown yet. Such an acknowledgement stays open until the command is in the chain, and
 * is verified at once and whenever the chain grows. */
#include "rules.h"

#include "check/rules/evidence/apply_report.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/hosted/inferred_commit.h"
#include "witness_search.h"

/* Returns the index after `after` at which the command was executed, or is committed and not applied
 * yet; 0: there is none. */
static uint64_t find_command(const struct checks *k, uint64_t command, uint64_t after) {
    uint64_t applied = k->chain.applied;
    for (uint64_t i = applied; i > after && applied - i < TREE_INDEXES_MAX / 2; i--)
        if (chain_at(&k->chain, i)->command == command) return i;
    for (uint64_t i = applied + 1; i <= k->chain.last; i++)
        if (shadow_is_committed(k, i, command)) return i;
    return 0;
}

/* Returns an index beyond the chain at which the command can be committed; 0: no view shows one. */
static uint64_t find_possible_commit(struct checks *k, uint64_t command) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster)) {
        const struct log_shadow *log = &k->nodes[id].memory;
        for (uint64_t i = log->last; i > k->chain.last && i > log->base; i--)
            if (record_of(k, shadow_at(log, i))->command == command &&
                inferred_commit_is_possible(k, (struct inferred_commit){id, i, 0}))
                return i;
    }
    return 0;
}

static bool are_all_logs_known(const struct checks *k) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster))
        if (unseen_lacks_view(k, id)) return false;
    return true;
}

/* A log that no view shows may hold the command, and then only probes can show that it is unsafe. */
static void verify(struct checks *k, struct open_answer *answer) {
    answer->index = find_possible_commit(k, answer->command);
    if (answer->index != 0) return;
    const struct witness_query query = {.voters = cluster_ids(k->cluster),
                                        .command = answer->command};
    if (!are_all_logs_known(k) && witness_find(k, query).node == 0) return;
    apply_report_unexecuted_answer(k, answer->command, answer->origin);
}

static void postpone(struct checks *k, const struct observation *o) {
    struct open_answers *open = &k->answers;
    if (open->count == NODE_LOG_MAX) {
        findings_reach_limit(&k->found,
                             "more acknowledgements of unseen commits than the checks can hold");
        return;
    }
    struct open_answer *answer = &open->items[open->count++];
    *answer = (struct open_answer){.command = o->fact->u.applied.entry.command,
                                   .applied = k->chain.applied,
                                   .origin = origin_now(k, o)};
    verify(k, answer);
}

static bool may_be_committed_unseen(const struct checks *k, const struct observation *o) {
    uint64_t term;
    if (!sees(k, SEES_LOG)) return false;
    return is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_ACK_UNEXECUTED,
                     unseen_may_have_committed(k, o, k->chain.last + 1, &term));
}

uint64_t check_acknowledged_answer(struct checks *k, const struct observation *o) {
    const uint64_t command = o->fact->u.applied.entry.command, index = find_command(k, command, 0);
    if (index != 0) chain_edit(&k->chain, index)->is_acknowledged = true;
    else if (may_be_committed_unseen(k, o)) postpone(k, o);
    else apply_report_unexecuted_answer(k, command, origin_now(k, o));
    return index;
}

/* Returns false if the command is not in the chain. Later reads must see one that is. */
static bool settle(struct checks *k, const struct open_answer *answer) {
    const uint64_t index = find_command(k, answer->command, answer->applied);
    if (index == 0) return false;
    chain_edit(&k->chain, index)->is_acknowledged = true;
    if (index > k->shown.index)
        k->shown = (struct shown){index, answer->command, answer->origin, false};
    return true;
}

void check_acknowledged_open(struct checks *k) {
    struct open_answers *open = &k->answers;
    if (open->last == k->chain.last && open->applied == k->chain.applied) return;
    open->last = k->chain.last;
    open->applied = k->chain.applied;
    uint32_t kept = 0;
    for (struct open_answer *answer = open->items; answer < open->items + open->count; answer++) {
        if (settle(k, answer)) continue;
        if (answer->index <= k->chain.last) verify(k, answer);
        open->items[kept++] = *answer;
    }
    open->count = kept;
}
