/* stall_variant.h - classifies a stall by what repeats in it (properties.def). */
#ifndef STALL_VARIANT_H
#define STALL_VARIANT_H

#include "check/rules/shadow.h"

struct stall_report;

/* Gives the stall of the preceding check_fail() its variant, and its blocked call. */
void stall_variant_add(struct checks *k, const struct stall_report *stall);
/* Gives that violation the call in which a task of the node is blocked, if the node reports one. A
 * program may fail at this question, so the run must end with the violation. */
void stall_variant_add_blocked_call(struct checks *k, node_id id);

#endif
