/* draw_large_snapshot.c - the kind `large-snapshot`, which aims at limits on the size of a message. */
#include "run/plan/draw.h"

/* Each copy of such a snapshot costs as much as a whole other run. So the run is short and has few
 * commands, and its only fault is a follower that misses two compactions. The network and the disks are fast enough for
 * a node that ignores `chunk`, and sends thousands of chunks one at a time. */
void draw_large_snapshot(struct draw *d) {
    constexpr int STEPS_PER_NODE = 20;
    constexpr int CHUNKS = 16;
    constexpr int SIZE_MIN = (4 << 20) + 1;
    constexpr int SIZE_MOST = 4500 * 1000;
    struct cluster_config *config = d->config;
    config->nodes = profile_usual_nodes(d->request);
    config->steps = STEPS_PER_NODE * config->nodes;
    limit(&config->steps, STEPS_PER_NODE * DRAW_TUNED_NODES);
    config->snapshot = between(d, SIZE_MIN, SIZE_MOST);
    config->chunk = config->snapshot / CHUNKS;
    config->clients = 0;
    config->client_us = 50 * MS;
    limit(&config->compact_after, 4);
    config->warm_up = 2 * config->compact_after + 1;
    config->latency_us_min = config->latency_us_max = config->sync_us_min = config->sync_us_max = 1;
    *d->probabilities = (struct choice_probabilities){0};
    d->probabilities->by_label[CHOICE_TIMEOUT] = CHOICE_UNIFORM;
    set_percent(d, CHOICE_LATE_WARM_UP, 100);
    set_percent(d, CHOICE_WARM_UP_AWAY, 100);
}
