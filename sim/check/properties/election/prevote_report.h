/* prevote_report.h - builds the findings of pre-vote, with their evidence. */
#ifndef PREVOTE_REPORT_H
#define PREVOTE_REPORT_H

#include "check/rules/shadow.h"

REPORTER void prevote_report_election(struct checks *k, const struct observation *o,
                                      node_set valid);
REPORTER void prevote_report_refusal(struct checks *k, const struct observation *o);

#endif
