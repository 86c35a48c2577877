/* vote_report.h - builds the findings of vote-once and monotonic in views, with their evidence. */
#ifndef VOTE_REPORT_H
#define VOTE_REPORT_H

#include "check/rules/shadow.h"

REPORTER void vote_report_stale_grant(struct checks *k, node_id voter, node_id candidate,
                                      uint64_t term);
REPORTER void vote_report_unasked(struct checks *k, const struct observation *o);
REPORTER void vote_report_lost_term(struct checks *k, const struct observation *o, uint64_t term);
REPORTER void vote_report_changed(struct checks *k, const struct observation *o);
REPORTER void vote_report_forgotten(struct checks *k, const struct observation *o);
REPORTER void vote_report_lower_term(struct checks *k, const struct observation *o);
void vote_report_old_leader(struct checks *k, const struct observation *o);

#endif
