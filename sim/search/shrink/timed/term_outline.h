/* term_outline.h - the outline of a server's run: who starts and wins elections, the faults, and the requests.
 *
 * The edits of a timed conversion change who wins each later election. An outline forces its elections instead, and
 * each statement waits only for the one before it. So its last terms can run without the earlier ones:
 *
 *     elect n1
 *     after 20ms isolate n3
 *     after 5ms put n1 k1 v1
 *     after 50ms timeout n3 */
#ifndef TERM_OUTLINE_H
#define TERM_OUTLINE_H

#include "search/shrink/engine/shrinker.h"
#include "search/shrink/record/recording.h"

/* Plays the recording, and writes the outline of all of it, which the caller frees. Returns false if memory runs out.
 * A burst often stays in one log, whose node then leads again. So an outline for bursts also repeats such elections.
 * REQUIRES: wire_shows_roles(). */
[[nodiscard]] bool term_outline_write(struct player *p, struct simulator *simulator,
                                      const struct recording *recording, bool is_for_bursts,
                                      struct scenario *out);
/* Like shrink_timed_reproduce(), for such an outline. The first variants are its last terms. */
bool term_outline_reproduce(struct shrinker *k, size_t first, size_t end);
/* The same for a server with small limits, which each variant tries to reach with a few more writes. */
bool term_outline_reproduce_with_bursts(struct shrinker *k, size_t first, size_t end);

#endif
