/* kv_report.h - the findings of a key-value store, whose evidence is operations. */
#ifndef KV_REPORT_H
#define KV_REPORT_H

#include "check/rules/shadow.h"

REPORTER void kv_report_verdict(struct checks *k, const struct kv_verdict *verdict);
/* Adds the operations that a stalled store does not get past, and its variant. */
REPORTER void kv_report_stall(struct checks *k);

#endif
