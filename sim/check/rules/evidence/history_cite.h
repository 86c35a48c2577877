/* history_cite.h - looks up events of node_history.h, and cites them as evidence for the violation of
 * the preceding check_fail().
 *
 * A history is bounded, and lost with a checkpoint. An event that is not found may therefore have
 * happened all the same, and no text may say that it has not. */
#ifndef HISTORY_CITE_H
#define HISTORY_CITE_H

#include <inttypes.h>

#include "check/describe/node_text.h"
#include "check/rules/shadow.h"

/* ---- lookups; nullptr: no such event is known ---- */

/* The first event that shows the voter casting that vote, in its view or in a packet. */
const struct history_event *history_vote(const struct checks *k, node_id voter, uint64_t term,
                                         node_id candidate);
/* The last such event of a term up to `term`. */
const struct history_event *history_last_vote(const struct checks *k, node_id voter,
                                              node_id candidate, uint64_t term);
/* If the event shows a new term with the node's previous vote, although that candidate has not stood in the
 * new term, returns the term of that vote. Otherwise, or for nullptr, returns 0. */
uint64_t history_carried_term(const struct checks *k, node_id id,
                              const struct history_event *event);
/* The first view of the node with that role in that term. */
const struct history_event *history_role(const struct checks *k, node_id id, uint64_t term,
                                         enum node_role role);
/* The first view of the node in that term. */
const struct history_event *history_term(const struct checks *k, node_id id, uint64_t term);
/* The first crash of the node after that event of it. */
const struct history_event *history_crash_after(const struct checks *k, node_id id,
                                                const struct history_event *event);
/* The first crash of the node in that step or later. */
const struct history_event *history_crash_since(const struct checks *k, node_id id, uint64_t step);
const struct history_event *history_last_crash(const struct checks *k, node_id id);
/* The last packet that the node has received from the peer. */
const struct history_packet *history_packet(const struct checks *k, node_id id, node_id peer);

/* The event that the observed node is handling. If that is the end of a sync, it is its last other event.
 * Never nullptr; an unknown event has the step 0. */
const struct cause *history_input(const struct checks *k, const struct observation *o);
/* Marks the result of check_cite(), which may be nullptr, as a fault or a start. */
static inline void history_mark_fault(struct evidence *e) {
    if (e != nullptr) e->is_fault = true;
}
static inline void history_mark_crash(struct evidence *e, bool is_of_store) {
    history_mark_fault(e);
    if (e != nullptr) e->crash = is_of_store ? CITES_STORE_CRASH : CITES_CRASH;
}
/* If the node has no configuration, the rule that keeps it out of elections; else nullptr. */
const char *history_missing_members(const struct checks *k, node_id id);
/* The variant of a second vote, which the voter has cast after that one. */
enum variant_id history_revote_variant(const struct checks *k, node_id voter, uint64_t term,
                                       node_id candidate);

/* ---- evidence; a nullptr event adds none ---- */

void history_cite(struct checks *k, node_id id, const struct history_event *event);
/* Cites that event of the node, and its later ones. Of a long series it omits the middle. */
void history_cite_from(struct checks *k, node_id id, const struct history_event *event);
/* Cites the node's last crash, with what it has lost, if it was in that step or later. */
void history_cite_crash(struct checks *k, node_id id, uint64_t since_step);
/* The same, and the start that has followed it. */
void history_cite_restart(struct checks *k, node_id id, uint64_t since_step);
/* Cites the start of the node's election in that term, with the end of the log that it offered. */
void history_cite_candidacy(struct checks *k, node_id id, uint64_t term, struct log_key log);
/* Cites the step in which the node became the leader of that term. */
void history_cite_victory(struct checks *k, node_id leader, uint64_t term);
/* Cites that step only if the node has led an earlier term since its last crash, and returns whether it has. */
bool history_cite_reelection(struct checks *k, node_id leader, uint64_t term);
/* Cites the votes of the other nodes for it. */
void history_cite_voters(struct checks *k, node_id leader, uint64_t term);
/* Cites history_input(), at the step that delivered it. */
void history_cite_cause(struct checks *k, const struct observation *o);
/* The same, only if that event is a packet. */
void history_cite_packet(struct checks *k, const struct observation *o);
/* Cites the last packet that the node has received from the peer, and how long ago that was. */
void history_cite_contact(struct checks *k, node_id id, node_id peer);
/* Cites the last request to the node for a leadership transfer. */
void history_cite_transfer(struct checks *k, node_id leader);
/* Cites the configuration that the node acts on, unless that is the first one. */
void history_cite_members(struct checks *k, node_id id);
/* Cites the node's present role, term and vote, and the end of its log if that is known. */
void history_cite_state(struct checks *k, node_id id);

#endif
