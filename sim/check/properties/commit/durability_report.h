/* durability_report.h - builds the findings of committed-durability and log-retention, with their evidence. */
#ifndef DURABILITY_REPORT_H
#define DURABILITY_REPORT_H

#include "check/rules/witness_search.h"

REPORTER void durability_report_electable(struct checks *k, node_id id,
                                          const struct log_shadow *log);
/* The witness lacks the last committed entry. */
REPORTER void durability_report_witness(struct checks *k, struct witness w);
REPORTER void durability_report_deletion(struct checks *k, const struct observation *o,
                                         uint64_t index);

#endif
