/* harm_search.h - looks for a run in which the early warning of the input leads to harm.
 *
 *     the input, continued --> its witness, elected --> further seeds
 *
 * Each run continues past its first early warning, with only the rules that assume no design. Its failure is a harm
 * only if that warning has the signature of the input. A stall is kept while the search continues for a violation.
 * The search has a budget of work of its own, so its result depends neither on the machine nor on shrinking. */
#ifndef HARM_SEARCH_H
#define HARM_SEARCH_H

#include "search/shrink/shrink_session.h"

/* Does what the input's member `harm` asks for, and writes the result to the state. If it returns true, the run with the harm
 * has replaced the session's input, its failure and the recording, and all later runs continue past their warning. */
bool harm_search_run(struct session *a, struct recording *recorded);

#endif
