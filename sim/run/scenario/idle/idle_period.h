/* idle_period.h - the statement `expect no growth`, which pauses the workload, and watches what the nodes use. */
#ifndef IDLE_PERIOD_H
#define IDLE_PERIOD_H

#include "run/scenario/player.h"

/* Runs the cluster until nothing grows any more, for at most that time. Returns false if something keeps growing, and
 * then describes that. The run may also have ended. */
[[nodiscard]] bool idle_period_run(struct player *, uint64_t time_us, struct text *growth);

#endif
