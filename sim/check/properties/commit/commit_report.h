/* commit_report.h - builds the findings of commit-quorum and of commit indexes, with their evidence. */
#ifndef COMMIT_REPORT_H
#define COMMIT_REPORT_H

#include "check/rules/shadow.h"

REPORTER void commit_report_old_term(struct checks *k, const struct observation *o, tree_id record);
REPORTER void commit_report_too_few_copies(struct checks *k, const struct observation *o,
                                           uint64_t index, const struct node_members *members,
                                           node_set durable);
/* FACT_APPLY: a leader whose view is behind applies a command that only these nodes have synced. */
REPORTER void commit_report_applied(struct checks *k, const struct observation *o,
                                    node_set durable);
REPORTER void commit_report_decrease(struct checks *k, const struct observation *o);
REPORTER void commit_report_ahead(struct checks *k, const struct observation *o);
REPORTER void commit_report_wrong_entry(struct checks *k, const struct observation *o,
                                        uint64_t index);

#endif
