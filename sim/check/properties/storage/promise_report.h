/* promise_report.h - builds the findings of promises in packets, with their evidence. */
#ifndef PROMISE_REPORT_H
#define PROMISE_REPORT_H

#include "check/rules/shadow.h"

REPORTER void promise_report_second_vote(struct checks *k, node_id id, const struct promise *p);
REPORTER void promise_report_term(struct checks *k, const struct observation *o,
                                  const struct promise *p);
REPORTER void promise_report_entry(struct checks *k, const struct observation *o,
                                   const struct promise *p);
REPORTER void promise_report_foreign_entry(struct checks *k, const struct observation *o,
                                           const struct promise *p);
REPORTER void promise_report_vote(struct checks *k, const struct observation *o,
                                  const struct promise *p);
REPORTER void promise_report_leader_term(struct checks *k, const struct observation *o,
                                         node_id leader, uint64_t term);

#endif
