/* replication_report.h - builds the findings of slow and of endless replication, with their evidence. */
#ifndef REPLICATION_REPORT_H
#define REPLICATION_REPORT_H

#include "check/rules/shadow.h"

REPORTER void replication_report_slow(struct checks *k, const struct observation *o, node_id peer,
                                      uint64_t index);
REPORTER void replication_report_endless(struct checks *k, const struct observation *o,
                                         uint64_t last);

#endif
