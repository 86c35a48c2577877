/* wire_commits.h - the rule for the commit indexes that leaders announce (5.4.2). */
#ifndef WIRE_COMMITS_H
#define WIRE_COMMITS_H

#include "check/rules/wire/wire_knowledge.h"

/* The acknowledgement arrives. */
void wire_count_acknowledgement(struct wire_checker *w, wire_id id);
void wire_judge_commit(struct wire_checker *w, wire_id id);
/* A write that the node got in that step succeeds now. */
void wire_judge_write(struct wire_checker *w, node_id node, uint64_t request_step);

#endif
