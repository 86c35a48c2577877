/* violation_logs.h - the logs that a finding shows: those of the nodes that its violation involves,
 * around its index. */
#ifndef VIOLATION_LOGS_H
#define VIOLATION_LOGS_H

#include "check/describe/log_text.h"

/* Writes whole lines. The text is empty if the violation is neither about logs or applied entries nor a stall of nodes that differ, or if
 * the cluster has taken a step since. */
void violation_logs_write(const struct log_source *s, const struct violation *v, char *text,
                          size_t size);

#endif
