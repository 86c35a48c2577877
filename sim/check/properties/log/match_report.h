/* match_report.h - builds the findings of match indexes and next indexes, with their evidence. */
#ifndef MATCH_REPORT_H
#define MATCH_REPORT_H

#include "check/rules/shadow.h"

REPORTER void match_report_untrue(struct checks *k, node_id id, node_id peer);
REPORTER void match_report_lowered(struct checks *k, const struct observation *o, node_id peer,
                                   uint64_t match);
REPORTER void match_report_next(struct checks *k, const struct observation *o, node_id peer,
                                struct node_progress p);

#endif
