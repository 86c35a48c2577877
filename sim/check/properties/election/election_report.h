/* election_report.h - builds the findings of election-safety, with their evidence. */
#ifndef ELECTION_REPORT_H
#define ELECTION_REPORT_H

#include "check/rules/shadow.h"

REPORTER void election_report_too_few(struct checks *k, const struct observation *o,
                                      node_set votes);
REPORTER void election_report_undurable(struct checks *k, const struct observation *o,
                                        node_set possible, node_set durable);
REPORTER void election_report_two_leaders(struct checks *k, const struct observation *o,
                                          node_id first);

#endif
