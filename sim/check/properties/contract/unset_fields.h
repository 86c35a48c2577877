/* unset_fields.h - recognises the fields of level 3 that an adapter has left at 0.
 *
 * Any single 0 is legal, so these functions find nothing by themselves. A rule calls them once it has failed. If no status of the
 * run has had the field that the rule has missed, they report that instead. A wrong Raft thus gets a finding in either case. */
#ifndef UNSET_FIELDS_H
#define UNSET_FIELDS_H

#include "check/rules/shadow.h"

/* The step has a request for a transfer, or its view has a target. */
void unset_fields_note_transfer(struct checks *k, const struct observation *o);
static inline void unset_fields_note_match(struct checks *k) { k->unseen.has_shown_match = true; }

/* `message` is about an election of `candidate` for `term`, which a transfer would allow. Both return true if they have reported. */
REPORTER bool unset_fields_report_transfer(struct checks *k, enum message_id message,
                                           node_id candidate, uint64_t term);
/* The leader of the liveness phase has not shown that the target of its transfer is up to date. */
REPORTER bool unset_fields_report_match(struct checks *k, const struct goal *g);

#endif
