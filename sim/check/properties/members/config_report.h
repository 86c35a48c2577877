/* config_report.h - builds the findings of the check `configuration`, with their evidence. */
#ifndef CONFIG_REPORT_H
#define CONFIG_REPORT_H

#include "check/rules/shadow.h"

REPORTER void config_report_concurrent(struct checks *k, const struct observation *o,
                                       uint64_t index, uint64_t pending);
REPORTER void config_report_disjoint(struct checks *k, const struct observation *o, uint64_t index,
                                     uint64_t past);
REPORTER void config_report_early(struct checks *k, const struct observation *o, uint64_t index);
REPORTER void config_report_election(struct checks *k, const struct observation *o, uint64_t index);
REPORTER void config_report_outsider(struct checks *k, const struct observation *o, uint64_t index);
REPORTER void config_report_members(struct checks *k, const struct observation *o,
                                    const struct node_members *used);

#endif
