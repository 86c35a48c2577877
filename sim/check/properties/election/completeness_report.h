/* completeness_report.h - builds the findings of leader-completeness, with their evidence. */
#ifndef COMPLETENESS_REPORT_H
#define COMPLETENESS_REPORT_H

#include "check/rules/shadow.h"

REPORTER void completeness_report_vote(struct checks *k, const struct observation *o,
                                       struct log_key log);
REPORTER void completeness_report_leader(struct checks *k, const struct observation *o,
                                         uint64_t index);
REPORTER void completeness_report_late_commit(struct checks *k, const struct observation *o,
                                              const struct leader_record *r, tree_id record);

#endif
