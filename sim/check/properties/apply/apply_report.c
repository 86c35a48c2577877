/* apply_report.c - finds the other side of each contradiction between state machines. */
#include "apply_report.h"

#include <assert.h>

#include "base/common/clue.h"
#include "base/common/text.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"

typedef unsigned long long ull; /* For printf. */

/* nullptr: no entry is known to be committed there. */
static const struct chain_entry *committed_at(const struct checks *k, uint64_t index) {
    return index > k->tree.base && index <= k->chain.last ? chain_at(&k->chain, index) : nullptr;
}

static bool is_committed_as(const struct checks *k, uint64_t index, uint64_t command) {
    const struct chain_entry *e = committed_at(k, index);
    return e != nullptr && record_of(k, e->record)->command == command;
}

static void cite_application(struct checks *k, const struct observation *o) {
    cite_origin(k, origin_now(k, o), "applied %s at index %llu",
                entry_text(k, &o->fact->u.applied.entry).text,
                (ull)cluster_own_index(k->cluster, o->fact->u.applied.index));
}

/* Cites the entry that the node's log has at the index, if logs are visible. */
static void cite_log(struct checks *k, node_id id, uint64_t index) {
    if (!sees(k, SEES_LOG)) return;
    const struct chain_entry *e = committed_at(k, index);
    cite_copy(k, id, index, e != nullptr ? e->record : TREE_ROOT);
}

/* Any node that has applied the index without a violation agrees with the first one. */
static void cite_agreement(struct checks *k, const struct observation *o, uint64_t index) {
    node_id first = chain_at(&k->chain, index)->applied.node;
    node_set agreeing = 0;
    for (node_id id = 1; id <= k->node_count; id++)
        if (id != o->node && id != first && k->nodes[id].applied >= index) agreeing |= node_bit(id);
    if (agreeing != 0)
        check_cite(&k->found, 0, 0, "at index %llu, %s agree%s with n%u",
                   (ull)cluster_own_index(k->cluster, index), nodes_text(agreeing).text,
                   node_set_count(agreeing) == 1 ? "s" : "", first);
}

/* Neither node need be at fault if nothing proves which entry belongs at the index: a third one may have
 * lost it, or voted for a leader without it. The next crashes and the last election lead there. */
static void cite_events_since(struct checks *k, const struct observation *o, struct origin first) {
    const struct leader_record *r = leader_of(k, o->after->term);
    if (r != nullptr && r->step > first.step) {
        history_cite_victory(k, r->leader, r->term);
        history_cite_voters(k, r->leader, r->term);
    }
    for (node_id id = 1; id <= k->node_count; id++)
        history_cite(k, id, history_crash_since(k, id, first.step));
}

/* ---- the order of entries ---- */

static void cite_rewind(struct checks *k, const struct restore *restore) {
    if (!restore->reached.is_start)
        cite_origin(k, restore->reached, "advanced its state machine to index %llu",
                    (ull)cluster_own_index(k->cluster, restore->from));
    cite_origin(k, restore->origin, "restored a snapshot at index %llu",
                (ull)cluster_own_index(k->cluster, restore->to));
}

void apply_report_order(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct provenance *p = &n->provenance;
    check_fail(&k->found, MESSAGE_APPLY_ORDER, .node = o->node, .index = o->fact->u.applied.index,
               .entry = entry_text(k, &o->fact->u.applied.entry).text, .previous = n->applied,
               .snapshot = p->has_restored_last ? n->applied : 0,
               .node_step = p->moved.is_start ? 0 : p->moved.step);
    cite_machine_move(k, o->node, n->applied);
    cite_application(k, o);
}

void apply_report_batch(struct checks *k, const struct observation *o,
                        const struct node_entry *second) {
    const uint64_t index = o->fact->u.applied.index;
    check_fail(&k->found, MESSAGE_HOST_SHARED_INDEX, .node = o->node, .index = index,
               .entry = entry_text(k, &o->fact->u.applied.entry).text,
               .other_entry = entry_text(k, second).text);
    cite_application(k, o);
    cite_origin(k, origin_now(k, o), "applied %s at index %llu", entry_text(k, second).text,
                (ull)cluster_own_index(k->cluster, index));
}

/* True if a snapshot has taken commands out of the node's state machine that are still missing. */
static bool is_rewound(const struct checks *k, const struct node_shadow *n) {
    uint64_t from = n->provenance.rewind.from;
    return from > n->applied && from <= k->chain.applied &&
           chain_at(&k->chain, from)->executed_at > n->applied;
}

/* Returns the term of the command's entry if the node had to apply it at that index, because it is
 * committed or in the node's own log. Otherwise returns 0. */
static uint64_t term_of_due_command(const struct checks *k, node_id id, uint64_t index,
                                    uint64_t command) {
    const struct node_shadow *n = &k->nodes[id];
    const struct chain_entry *e = committed_at(k, index);
    tree_id record = e != nullptr           ? e->record
                     : n->unseen.is_current ? chain_record_in(&k->chain, &n->memory, index)
                                            : 0;
    return record != 0 && record_of(k, record)->command == command ? record_of(k, record)->term : 0;
}

void apply_report_skipped(struct checks *k, const struct observation *o, uint64_t skipped) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct restore *rewind = &n->provenance.rewind;
    const struct chain_entry *e = chain_at(&k->chain, skipped);
    bool has_rewound = is_rewound(k, n);
    uint64_t due_term = term_of_due_command(k, o->node, skipped, e->command);
    check_fail(&k->found, MESSAGE_APPLY_SKIPPED, .node = o->node, .index = o->fact->u.applied.index,
               .previous = n->applied, .last = skipped, .entry = operation_text(k, e->command).text,
               .other = e->applied.node, .other_step = e->applied.step, .entry_term = due_term,
               .observed = has_rewound ? rewind->from : 0, .snapshot = rewind->to,
               .node_step = rewind->origin.step);
    if (has_rewound) {
        cite_rewind(k, rewind);
        if (n->applied != rewind->to) cite_machine_move(k, o->node, n->applied);
        cite_application(k, o);
        return;
    }
    cite_committed(k, skipped);
    cite_first_applied(k, skipped);
    cite_machine_move(k, o->node, n->applied);
    cite_application(k, o);
    cite_log(k, o->node, skipped);
    if (due_term != 0) return;
    cite_log(k, e->applied.node, skipped);
    cite_agreement(k, o, skipped);
    cite_events_since(k, o, e->applied);
}

/* ---- the content of entries ---- */

static const char *verdict_name(uint32_t verdict) {
    static const char *const names[] = {
        [NODE_EXECUTED] = "executed", [NODE_DUPLICATE] = "duplicate", [NODE_EXPIRED] = "expired"};
    assert(verdict <= NODE_EXPIRED);
    return names[verdict];
}

void apply_report_result(struct checks *k, const struct observation *o) {
    uint64_t index = o->fact->u.applied.index;
    const struct chain_entry *e = chain_at(&k->chain, index);
    const char *actual = verdict_name(o->fact->u.applied.verdict);
    check_fail(&k->found, MESSAGE_APPLY_RESULT, .node = o->node, .index = index,
               .entry = entry_text(k, &o->fact->u.applied.entry).text, .actual = actual,
               .expected = verdict_name(e->verdict), .other = e->applied.node,
               .other_step = e->applied.step);
    cite_origin(k, e->applied, "applied entry %llu as %s",
                (ull)cluster_own_index(k->cluster, index), verdict_name(e->verdict));
    history_cite_crash(k, o->node, 0);
    cite_restore(k, o->node, 1, index);
    cite_origin(k, origin_now(k, o), "applied entry %llu as %s",
                (ull)cluster_own_index(k->cluster, index), actual);
    cite_agreement(k, o, index);
}

void apply_report_different(struct checks *k, const struct observation *o) {
    uint64_t index = o->fact->u.applied.index;
    const struct chain_entry *e = chain_at(&k->chain, index);
    bool is_committed = e->command != 0 && is_committed_as(k, index, e->command);
    check_fail(&k->found, MESSAGE_APPLY_DIFFERENT, .node = o->node, .index = index,
               .entry = entry_text(k, &o->fact->u.applied.entry).text,
               .other_entry = e->command != 0 ? operation_text(k, e->command).text : nullptr,
               .other = e->applied.node, .other_step = e->applied.step,
               .commit = is_committed ? index : 0);
    cite_committed(k, index);
    cite_first_applied(k, index);
    cite_application(k, o);
    cite_log(k, o->node, index);
    if (is_committed) return;
    cite_log(k, e->applied.node, index);
    cite_agreement(k, o, index);
    cite_events_since(k, o, e->applied);
}

/* Reports an entry that is not the committed one at its index. The message shows either that one, or how
 * far the commits reach. */
static void fail_uncommitted(struct checks *k, enum message_id message, node_id id, uint64_t index,
                             const struct node_entry *entry, uint64_t step) {
    const struct chain_entry *e = committed_at(k, index);
    struct origin commit = e != nullptr ? e->committed : (struct origin){0};
    check_fail(&k->found, message, .node = id, .index = index, .entry_term = entry->term,
               .entry = entry_text(k, entry).text, .node_step = step,
               .other_entry = e != nullptr ? record_text(k, e->record).text : nullptr,
               .other = commit.node, .other_step = commit.step, .leader_commit = k->chain.last);
    cite_log(k, id, index);
    if (e != nullptr) cite_created(k, e->record);
    cite_committed(k, index);
    if (e != nullptr)
        cite_rival_entries(k, chain_record_in(&k->chain, &k->nodes[id].memory, index), e->record);
}

void apply_report_uncommitted_entry(struct checks *k, const struct observation *o) {
    fail_uncommitted(k, MESSAGE_APPLY_UNCOMMITTED, o->node, o->fact->u.applied.index,
                     &o->fact->u.applied.entry, 0);
    cite_application(k, o);
}

void apply_report_uncommitted_command(struct checks *k, struct origin applied, uint64_t index,
                                      uint64_t command) {
    fail_uncommitted(k, MESSAGE_APPLY_BEFORE_COMMIT, applied.node, index,
                     &(struct node_entry){.type = NODE_COMMAND, .command = command},
                     applied.step != k->found.step ? applied.step : 0);
    cite_origin(k, applied, "applied %s at index %llu", operation_text(k, command).text,
                (ull)cluster_own_index(k->cluster, index));
}

void apply_report_passed(struct checks *k, uint64_t index) {
    const struct chain_entry *e = chain_at(&k->chain, index);
    check_fail(&k->found, MESSAGE_COMMAND_NOT_APPLIED, .node = e->applied.node, .index = index,
               .node_step = e->applied.step, .entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step);
    cite_created(k, e->record);
    cite_log(k, e->applied.node, index);
    cite_committed(k, index);
    cite_first_applied(k, index);
}

/* ---- snapshots ---- */

void apply_report_rollback(struct checks *k, const struct observation *o,
                           const struct restore *restore, uint64_t lost) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t waited_us = sees(k, SEES_EVERY_STEP) ? 0 : n->rollback.idle.total_us;
    check_fail(&k->found, MESSAGE_SNAPSHOT_ROLLBACK, .node = o->node, .index = restore->to,
               .node_step = restore->origin.step, .previous = lost, .time_us = waited_us);
    cite_rewind(k, restore);
    if (waited_us != 0)
        check_cite(&k->found, k->found.step, o->node,
                   "the state machine of n%u is still at index %llu", o->node,
                   (ull)cluster_own_index(k->cluster, o->cluster->processes[o->node].applied));
}

/* The first restore after a crash is usually of the node's own files. */
static void cite_restored(struct checks *k, const struct observation *o, uint64_t index) {
    const struct provenance *p = &k->nodes[o->node].provenance;
    bool is_first = !p->has_restored_last || p->restore.reached.is_start;
    if (is_first && origin_now(k, o).source == 0) history_cite_crash(k, o->node, 0);
    cite_machine_move(k, o->node, index);
}

void apply_report_incomplete(struct checks *k, const struct observation *o) {
    const struct process *p = &o->cluster->processes[o->node];
    uint64_t index = o->fact->u.restore.snapshot.index;
    char reason[sizeof(struct node_text)];
    struct text t = text_begin(reason, sizeof reason);
    if (sees(k, SEES_CALLS)) text_add(&t, "its bytes are not those that snapshot() has returned");
    else if (p->staging.size == 0 || p->staging.state != o->fact->u.restore.snapshot.state)
        text_add(&t, "the chunks that it has stored are not those of that snapshot");
    else
        text_add(&t, "it has stored only the first %llu of %llu bytes in order",
                 (ull)p->staging.bytes, (ull)p->staging.size);
    check_fail(&k->found, MESSAGE_SNAPSHOT_INCOMPLETE, .node = o->node, .index = index,
               .reason = reason);
    cite_restored(k, o, index);
}

/* Returns the index of the last command in that state, or INDEX_NONE if no node has had the state. */
static uint64_t find_state(const struct checks *k, uint64_t state) {
    uint64_t applied = k->chain.applied;
    for (uint64_t i = applied; i > 0 && applied - i < TREE_INDEXES_MAX / 2; i--)
        if (chain_at(&k->chain, i)->state == state) return chain_at(&k->chain, i)->executed_at;
    return state == 0 ? 0 : INDEX_NONE;
}

/* The snapshot may have been labelled by the node that sent it, so the evidence shows the sender. */
void apply_report_wrong_state(struct checks *k, const struct observation *o, uint64_t index,
                              uint64_t state) {
    uint64_t held = find_state(k, state);
    uint64_t due = index == 0 ? 0 : chain_at(&k->chain, index)->executed_at;
    uint64_t differing = held == INDEX_NONE ? 0 : held > due ? held : due;
    const struct chain_entry *e = chain_at(&k->chain, differing);
    check_fail(&k->found, MESSAGE_RESTORE_WRONG, .node = o->node, .index = index,
               .peer = origin_now(k, o).source, .last = differing,
               .reason = held > due ? "already holds" : "lacks",
               .entry = operation_text(k, e->command).text, .other = e->applied.node,
               .other_step = e->applied.step);
    check_clue(&k->found, CLUE_SNAPSHOT_STATE, held != INDEX_NONE && held != 0);
    cite_first_applied(k, differing);
    cite_restored(k, o, index);
    cite_compactions(k, index);
    if (held != INDEX_NONE)
        check_cite(&k->found, 0, o->node, "the snapshot holds the commands up to index %llu",
                   (ull)cluster_own_index(k->cluster, held));
}

/* ---- answers ---- */

static void cite_answer(struct checks *k, uint64_t command, struct origin answer) {
    cite_origin(k, answer, "acknowledged %s to its client", operation_text(k, command).text);
}

void apply_report_uncommitted_answer(struct checks *k, const struct observation *o) {
    fail_uncommitted(k, MESSAGE_ACK_UNCOMMITTED, o->node, o->fact->u.applied.index,
                     &o->fact->u.applied.entry, 0);
    cite_answer(k, o->fact->u.applied.entry.command, origin_now(k, o));
}

/* Returns the newest record of the command, or 0. */
static tree_id find_record(const struct checks *k, uint64_t command) {
    for (uint64_t i = k->tree.top; i > k->tree.base; i--)
        for (tree_id id = k->tree.first[i % TREE_INDEXES_MAX]; id != 0; id = record_of(k, id)->next)
            if (record_of(k, id)->command == command) return id;
    return 0;
}

/* The usual causes are an answer before the commit, and an answer by the index alone, after another
 * entry has replaced the command. Without logs, the node's last applied index is the only hint. */
void apply_report_unexecuted_answer(struct checks *k, uint64_t command, struct origin answer) {
    const node_id id = answer.node;
    const uint64_t applied = k->nodes[id].applied;
    tree_id record = find_record(k, command);
    uint64_t index = record != 0 ? record_of(k, record)->index : 0;
    const struct chain_entry *e = committed_at(k, index);
    check_fail(&k->found, MESSAGE_ACK_UNEXECUTED, .node = id,
               .entry = operation_text(k, command).text, .index = index,
               .other_entry = e != nullptr ? record_text(k, e->record).text : nullptr,
               .leader_commit = k->chain.last);
    cite_created(k, record);
    cite_committed(k, index);
    if (record != 0) cite_copy(k, id, index, record);
    else if (applied != 0) cite_machine_move(k, id, applied);
    cite_answer(k, command, answer);
}
