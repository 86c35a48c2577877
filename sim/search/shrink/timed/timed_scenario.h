/* timed_scenario.h - turns a recording into a scenario in mode timed, which has only its requests and faults.
 *
 * A recording names each packet, timer and sync. On connections, the removal of one request shifts all later
 * segments, and with tasks the numbers of all preemption points, so hardly any statement can go. In mode
 * timed those events happen by themselves, and each fault has a statement (timed_faults.h). The statements
 * then no longer depend on each other. Until the liveness phase, each node has the same events at the same
 * times as in the recording. */
#ifndef TIMED_SCENARIO_H
#define TIMED_SCENARIO_H

#include "run/scenario/scenario_play.h"

/* Changes the recording in place. `config` is that of its run. The
 * last statement lets the cluster recover, and shows what it has lost. Returns false if that is not possible. */
[[nodiscard]] bool timed_scenario_convert(struct simulator *simulator,
                                          const struct cluster_config *config,
                                          struct scenario *recording);
/* If the scenario already has the form of a conversion, as one whose shrinking was cut short has, this copies it
 * for that node, and returns true. The caller frees the copy. */
[[nodiscard]] bool timed_scenario_copy(const struct scenario *s, const char *node,
                                       struct scenario *out);
/* Copies any scenario in mode timed, with that seed. Returns false if it draws its faults or its size. */
[[nodiscard]] bool timed_scenario_copy_written(const struct scenario *s, const char *node,
                                               uint64_t seed, struct scenario *out);
/* Copies only the settings of a recording, for mode timed. `config` is that of its run. */
[[nodiscard]] bool timed_scenario_copy_head(const struct scenario *recording,
                                            const struct cluster_config *config, const char *node,
                                            struct scenario *out);

#endif
