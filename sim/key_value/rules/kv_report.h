/* kv_report.h - the findings of a key-value store, whose evidence is operations. */
#ifndef KV_REPORT_H
#define KV_REPORT_H

#include "check/rules/shadow.h"

REPORTER void kv_report_verdict(struct checks *k, const struct kv_verdict *verdict);
/* Names the anomaly of the violation of `k->miss`, and cites the get that has selected it. If that is 0,
 * no get has succeeded. */
REPORTER void kv_report_final_read(struct checks *k, struct violation *v, enum variant_id variant,
                                   kv_id get);
/* Adds the operations that a stalled store does not get past, and its variant. */
REPORTER void kv_report_stall(struct checks *k);

#endif
