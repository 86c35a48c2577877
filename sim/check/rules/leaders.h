/* leaders.h - the leader of each term. */
#ifndef LEADERS_H
#define LEADERS_H

#include "shadow.h"

/* nullptr: no leader of that term is known. */
static inline const struct leader_record *leader_of(const struct checks *k, uint64_t term) {
    const struct leader_record *r = &k->leaders[term % CHECK_TERMS_MAX];
    return r->leader != 0 && r->term == term ? r : nullptr;
}
static inline bool leaders_has(const struct checks *k, uint64_t term, node_id id) {
    const struct leader_record *r = leader_of(k, term);
    return r != nullptr && r->leader == id;
}

/* The step has made the node a leader. The first leader of a term keeps its record. */
void leaders_add(struct checks *k, const struct observation *o);
/* FACT_LEAVE, at every level. */
void leaders_note_request(struct checks *k, const struct observation *o);
/* A node of level 0 is the first to name a leader for that term. */
void leaders_add_named(struct checks *k, const struct named_leader *named);

/* No rule asks for the leader of a lower term than this one, because no node can be elected or commit
 * in such a term any more. */
uint64_t leaders_oldest_term(const struct checks *k);
/* The node's share of that: it acts in no lower term. UINT64_MAX: the node does not count. */
uint64_t leaders_oldest_term_of(const struct checks *k, node_id id);
/* The last term that the node is known to have won; nullptr: there is none. */
const struct leader_record *leaders_last_victory(const struct checks *k, node_id id);

#endif
