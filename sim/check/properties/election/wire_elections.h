/* wire_elections.h - the rules for terms, votes and leaders (5.1, 5.2, 5.4.1). */
#ifndef WIRE_ELECTIONS_H
#define WIRE_ELECTIONS_H

#include "check/rules/wire/wire_knowledge.h"

/* The message promises that its sender will accept nothing of an earlier term. */
void wire_promise_term(struct wire_checker *w, wire_id id);
/* The message acts in `term`. Its sender had made the promise `earlier` before it decided to send it. */
void wire_require_term(struct wire_checker *w, wire_id id, uint64_t term, wire_id earlier);
void wire_judge_request(struct wire_checker *w, wire_id id);
void wire_judge_pre_vote(struct wire_checker *w, wire_id id);
/* That request for a vote arrives. */
void wire_note_asker(struct wire_checker *w, wire_id id);
void wire_judge_vote(struct wire_checker *w, wire_id id);
/* Returns false if another node leads the term of this message of a leader, or if its sender only passes it on. */
[[nodiscard]] bool wire_judge_leadership(struct wire_checker *w, wire_id id);

#endif
