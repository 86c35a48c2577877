/* continuation.h - continues the recording of an early warning until its harm has happened.
 *
 * A witness is inferred from logs and votes, with assumptions that need not hold for every design. A
 * continuation really elects it, and sends requests to it and to its rival. */
#ifndef CONTINUATION_H
#define CONTINUATION_H

#include "search/shrink/engine/shrinker.h"

/* Tries the election of the witness, if the warning has one, and then a liveness phase. Returns true,
 * and a scenario for the caller to free, if one of them has the wanted harm.
 * REQUIRES: the runs of the shrinker's simulator continue past warnings, and `run` ends at this one. */
bool continuation_search(struct shrinker *k, struct simulator *simulator,
                         const struct scenario *run, const struct signature *wanted,
                         struct budget *budget, struct scenario *out);

#endif
