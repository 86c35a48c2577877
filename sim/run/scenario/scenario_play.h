/* scenario_play.h - runs a scenario: its statements one after the other, with every check. */
#ifndef SCENARIO_PLAY_H
#define SCENARIO_PLAY_H

#include "player.h"

void scenario_play(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                   const struct play_options *options, struct play_result *out);

/* Incremental form of scenario_play(). scenario_play_to() runs the remaining statements before
 * `count`. The scenario may grow between calls. Nothing runs after `out` has recorded a failure. */
void scenario_play_begin(struct player *p, struct simulator *simulator,
                         const struct scenario *scenario, const struct play_options *options,
                         struct play_result *out);
void scenario_play_to(struct player *p, size_t count);

#endif
