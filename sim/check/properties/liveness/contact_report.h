/* contact_report.h - builds the findings of contact and check-quorum, with their evidence. */
#ifndef CONTACT_REPORT_H
#define CONTACT_REPORT_H

#include "check/rules/shadow.h"

REPORTER void contact_report_timeout(struct checks *k, const struct observation *o, node_id leader);
REPORTER void contact_report_step_down(struct checks *k, const struct observation *o,
                                       node_set heard);
REPORTER void contact_report_no_quorum(struct checks *k, const struct observation *o,
                                       node_set heard, uint64_t limit_us);

#endif
