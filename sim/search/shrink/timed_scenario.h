/* timed_scenario.h - turns a recording into a scenario in mode timed, which has only its requests and faults.
 *
 * A recording names each packet, timer and sync. On connections, the removal of one request shifts all later
 * segments, and with tasks the numbers of all preemption points, so hardly any statement can go. In mode
 * timed those events happen by themselves, and a stall names its place in the code (stall_place.h). The
 * statements then no longer depend on each other, but the run differs from the recorded one, and need not fail. */
#ifndef TIMED_SCENARIO_H
#define TIMED_SCENARIO_H

#include "run/scenario/scenario_play.h"

/* Changes the recording in place. `config` is that of its run, for the speed of the network and the disks. The
 * last statement lets the cluster recover, and shows what it has lost. Returns false if that is not possible. */
bool timed_scenario_convert(struct simulator *simulator, const struct cluster_config *config,
                            struct scenario *recording);

#endif
