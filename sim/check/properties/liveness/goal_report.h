/* goal_report.h - builds the findings of the liveness phase, with their evidence. */
#ifndef GOAL_REPORT_H
#define GOAL_REPORT_H

#include "check/rules/shadow.h"

struct stall_report;

REPORTER void goal_report_disruption(struct checks *k, const struct observation *o);
REPORTER void goal_report_restart_disruption(struct checks *k, const struct observation *o);
REPORTER void goal_report_needless_election(struct checks *k, const struct observation *o);
void goal_report_election_storm(struct checks *k, const struct observation *o);
void goal_report_reelections(struct checks *k, const struct observation *o);

REPORTER void goal_report_unanswered(struct checks *k, node_id id, const struct open_request *r);

REPORTER void goal_report_transfer_refused(struct checks *k, const struct observation *o);
REPORTER void goal_report_transfer_disrupted(struct checks *k, const struct observation *o);
REPORTER void goal_report_transfer_by_non_leader(struct checks *k, const struct observation *o);
REPORTER void goal_report_transfer_to_non_voter(struct checks *k, const struct observation *o);

REPORTER void goal_report_misdirected_reply(struct checks *k, const struct cluster *c);
/* Reports the goal that the stage has missed, or the storm. */
REPORTER void goal_report_stall(struct checks *k, const struct cluster *c,
                                const struct stall_report *stall);

#endif
