/* wire_replication.h - the rules for the entries that leaders send, and for the replies of followers (5.3). */
#ifndef WIRE_REPLICATION_H
#define WIRE_REPLICATION_H

#include "check/rules/wire/wire_knowledge.h"

void wire_judge_entries(struct wire_checker *w, wire_id id);
void wire_judge_acknowledgement(struct wire_checker *w, wire_id id);
void wire_judge_rejection(struct wire_checker *w, wire_id id);

#endif
