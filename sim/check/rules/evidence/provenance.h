/* provenance.h - records when each entry was appended, lost, committed and applied, and cites that as
 * the evidence of a violation.
 *
 * No rule decides anything by these records. They hold step numbers, so they are not in checkpoints, and
 * a node that was loaded has none. The cite_ functions follow check_fail(), and do nothing if that
 * violation was not recorded. */
#ifndef PROVENANCE_H
#define PROVENANCE_H

#include "check/describe/node_text.h"
#include "check/rules/hosted/unseen.h"

/* ---- records ---- */

static inline uint32_t origin_number(uint64_t value) {
    return value <= UINT32_MAX ? (uint32_t)value : 0;
}

/* The event that is being observed. After a checkpoint, step numbers may mean nothing. */
static inline struct origin origin_now(const struct checks *k, const struct observation *o) {
    struct origin origin = {.node = o->node};
    if (!k->has_history) return origin;
    origin.step = origin_number(k->found.step);
    if (sees(k, SEES_ROLE) && !unseen_is_behind(k, o->node)) {
        origin.term = origin_number(o->after->term);
        origin.role = (uint8_t)o->after->role;
    }
    if (o->step != nullptr && o->step->effects != nullptr && o->step->node == o->node) {
        origin.source = o->step->cause.source;
        origin.delivery_step = origin_number(o->step->cause.step);
    }
    return origin;
}

/* A commit that no view of its leader has shown yet. */
static inline struct origin origin_of_leader(const struct checks *k, uint64_t term) {
    const struct leader_record *r = leader_of(k, term);
    return (struct origin){.node = r != nullptr ? r->leader : 0};
}

/* Forgets the past of a node, whose log is the one in its shadow. */
void provenance_reset(struct node_shadow *n);
/* FACT_START, before the shadows follow it. */
void provenance_start(struct checks *k, const struct observation *o);
/* FACT_CRASH or FACT_WIPE, before the history forgets the last event. */
void provenance_crash(struct checks *k, const struct observation *o);
/* The log in memory gets that entry. Call this before the shadow does. */
void provenance_append(struct checks *k, const struct observation *o, uint64_t index,
                       tree_id record);
/* The shadow of the log in memory has followed a step that is not quiet, or a start. */
void provenance_follow_log(struct checks *k, const struct observation *o);
/* FACT_APPLY */
void provenance_apply(struct checks *k, const struct observation *o);
/* FACT_RESTORE, before the applied index of the shadow changes. */
void provenance_restore(struct checks *k, const struct observation *o);
/* FACT_LEAVE */
void provenance_promise(struct checks *k, const struct observation *o);

/* The last change that took the entry out of the node's log; nullptr: none is known. */
const struct log_loss *provenance_loss(const struct checks *k, node_id id, uint64_t index,
                                       tree_id record);
/* The lowest index at which the paths to two different records of one index differ. */
uint64_t provenance_fork(const struct checks *k, tree_id one, tree_id other);

/* ---- texts ---- */

/* A command or a read as the trace names it: "x=1" with its quotes, or c1.3. */
struct node_text operation_text(const struct checks *k, uint64_t operation);
/* "c1.3 of term 2", "a no-op of term 2". An entry of term 0 is only its command. */
struct node_text entry_text(const struct checks *k, const struct node_entry *entry);
/* The same for a record of the tree; "no entry" for 0. */
struct node_text record_text(const struct checks *k, tree_id record);
/* Why those nodes have no durable copy of the entry: "n2 lost it in a crash; n3 and n4 lack it". */
struct node_text missing_copies_text(const struct checks *k, node_set nodes, uint64_t index,
                                     tree_id record);

/* ---- variants ---- */

/* What has become of the node's copy of the entry, which is not durable. */
enum variant_id missing_copy_variant(const struct checks *k, node_id id, uint64_t index,
                                     tree_id record);
/* What the observed step has done to the node's log. */
enum variant_id step_variant(const struct checks *k, const struct observation *o);

/* ---- evidence ---- */

/* Cites "NODE WHAT", with the role that the node had and the packet that it was handling. */
__attribute__((format(printf, 3, 4))) void cite_origin(struct checks *k, struct origin origin,
                                                       const char *format, ...);
/* The first log that had the entry. */
void cite_created(struct checks *k, tree_id record);
/* When the node's log got the entry. REQUIRES: that log has it, or had it before this step. */
void cite_appended(struct checks *k, node_id id, uint64_t index, tree_id record);
/* When the node got the entry, or when it lost it, or what its log has instead. */
void cite_copy(struct checks *k, node_id id, uint64_t index, tree_id record);
/* Why the node has no durable copy of the entry. */
void cite_missing_copy(struct checks *k, node_id id, uint64_t index, tree_id record);
/* If two entries of one index have the same term, cites the election of its leader and its last restart.
 * A leader that forgets entries which it has sent, and leads that term again, creates such a pair. */
void cite_rival_entries(struct checks *k, tree_id one, tree_id other);
/* The commit of that index, or the last commit if the index is not committed. */
void cite_committed(struct checks *k, uint64_t index);
/* The first state machine that applied the index, or passed it without a command. */
void cite_first_applied(struct checks *k, uint64_t index);
/* The node's last restore, if it was of an index from `first` to `last`. */
void cite_restore(struct checks *k, node_id id, uint64_t first, uint64_t last);
/* The nodes that have last compacted their logs at that index. */
void cite_compactions(struct checks *k, uint64_t index);
/* The last event that moved the node's state machine, which has reached `index` by that. */
void cite_machine_move(struct checks *k, node_id id, uint64_t index);

#endif
