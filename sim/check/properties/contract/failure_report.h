/* failure_report.h - builds the findings about a node that stops. Most of them end the run. */
#ifndef FAILURE_REPORT_H
#define FAILURE_REPORT_H

#include "check/rules/shadow.h"
#include "cluster/world/probe.h"

REPORTER void failure_report_breach(struct checks *k, const struct observation *o);
REPORTER void failure_report_panic(struct checks *k, const struct observation *o);
REPORTER void failure_report_named_leaders(struct checks *k, const struct observation *o,
                                           const struct leader_record *first);
REPORTER void failure_report_leak(struct checks *k, const struct observation *o, uint64_t commands);
REPORTER void failure_report_exit(struct checks *k, const struct observation *o);
REPORTER void failure_report_unusable_files(struct checks *k, const struct observation *o);
REPORTER void failure_report_probe(struct checks *k, node_id id, const struct probe *p);

#endif
