/* shard.h - --shard auto: finds this job's shard of a campaign in the environment that a scheduler
 * or a CI system has set. */
#ifndef SHARD_H
#define SHARD_H

#include <stdint.h>

#include "base/common/text.h"

/* Shards count from 1. Returns false if the variables are missing, incomplete or contradictory;
 * `problem` then names them. */
[[nodiscard]] bool shard_find(uint32_t *shard, uint32_t *shards, struct text *problem);

#endif
