/* wall_clock.c - jumps of the nodes' wall clocks. They follow from the setting node-seed and the time,
 * not from choices, so that a seed has the same schedule whether or not anything reads a wall clock. */
#include "fault.h"

#include "base/common/hash.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"

static uint64_t wall_random(const struct cluster *c, node_id id) {
    uint64_t words[] = {c->config.node_seed, c->clock_us, id, ACTION_WALL};
    return hash_words(0, words, sizeof words / sizeof words[0]);
}

static void jump_wall(struct cluster *c, node_id id, uint64_t *random) {
    int64_t size_us = (int64_t)(1 + random_next(random) % c->config.wall_jump_us);
    int64_t jump_us = random_next(random) % 2 == 0 ? size_us : -size_us;
    action_perform(c, &(struct action){.type = ACTION_WALL, .node = id, .u.wall_us = jump_us});
}

void fault_skew_wall(struct cluster *c, node_id id) {
    if (c->config.wall_jump_us > 0) jump_wall(c, id, &(uint64_t){wall_random(c, id)});
}

/* As with other faults, half of the jumps hit the leader. They take no choice, so the engine cannot keep
 * them out of the setup phase. */
void fault_move_wall(struct cluster *c) {
    constexpr int TICKS_PER_JUMP = 2;
    if (c->config.wall_jump_us == 0 || c->setup_awaits != 0) return;
    uint64_t random = wall_random(c, 0);
    if (random_next(&random) % TICKS_PER_JUMP != 0) return;
    node_id id = leader_presumed(c, cluster_ids(c));
    if (id == 0 || random_next(&random) % 2 == 0)
        id = (node_id)(1 + random_next(&random) % cluster_count(c));
    jump_wall(c, id, &random);
}
