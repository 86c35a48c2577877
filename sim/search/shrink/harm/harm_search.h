/* harm_search.h - looks for a graver failure in runs that have the early warning of the input.
 *
 *     the input, continued --> its witness, elected --> further seeds
 *
 * Each run continues past its early warnings. A stall is kept while the search continues for a violation or a crash.
 * The search has a budget of work, so its result does not depend on the machine. */
#ifndef HARM_SEARCH_H
#define HARM_SEARCH_H

#include "search/shrink/shrink_session.h"

/* Publishes the recording of the best run, if there is one, and writes `harm` of the state. Frees the scenario of the input's recording. */
void harm_search_run(struct session *a, struct recording *recorded);

#endif
