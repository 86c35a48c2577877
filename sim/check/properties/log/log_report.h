/* log_report.h - reports the violations that check_log.c finds, with their evidence. Each function is
 * called before the shadow of the node's log has followed the change. */
#ifndef LOG_REPORT_H
#define LOG_REPORT_H

#include "check/rules/shadow.h"

/* The log gets the new `record`, which has the index and the term of `rival`. */
void log_report_mismatch(struct checks *k, const struct observation *o, tree_id record,
                         tree_id rival);

/* ---- a leader ---- */

void log_report_truncation(struct checks *k, const struct observation *o);
void log_report_overwrite(struct checks *k, const struct observation *o, uint64_t index);

/* ---- a new snapshot ---- */

/* It is not what was committed and applied at its index. */
void log_report_wrong_snapshot(struct checks *k, const struct observation *o);
/* The log that the node keeps lacks the snapshot's last entry. */
void log_report_conflict(struct checks *k, const struct observation *o);
/* It has these members instead of those at `record`. */
void log_report_members(struct checks *k, const struct observation *o, tree_id record,
                        const struct node_members *members);

#endif
