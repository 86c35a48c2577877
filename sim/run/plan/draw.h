/* draw.h - what the kinds of run share. All that a seed stands for comes from one random stream, so a
 * new draw changes every later one. */
#ifndef DRAW_H
#define DRAW_H

#include "profile_request.h"

constexpr int MS = 1000;
constexpr int SPARES_MAX = 3;
/* The lengths of the kinds suit clusters of up to this size. */
constexpr int DRAW_TUNED_NODES = 5;

struct draw {
    uint64_t random;
    const struct profile_request *request;
    enum profile kind;
    struct cluster_config *config;
    struct choice_probabilities *probabilities;
};

/* Draws a size and a length, and sets the usual times and rates. Every kind starts from these. */
void draw_plain(struct draw *d);
/* The draws of the kinds (kind_table.c). */
typedef void kind_draw(struct draw *d);
kind_draw draw_fixed, draw_swarm, draw_reads, draw_changes, draw_load, draw_independent, draw_moves,
    draw_rounds, draw_pairs, draw_warm_up, draw_late_warm_up, draw_absence, draw_fill, draw_hot_key,
    draw_silence, draw_long_outage, draw_replacement, draw_large_snapshot, draw_disk_errors,
    draw_slow_links;
/* Both are called after the draw of every kind. draw_environment() needs the final fault rates of the plan. */
void draw_clocks(struct draw *d);
void draw_environment(struct draw *d);

/* Probabilities without faults: latencies, timeouts and the like vary. */
void profile_uniform(struct choice_probabilities *probabilities);
/* Sets the probabilities that choice_table.h gives to that profile. */
void reset_rates(struct draw *d, enum profile profile);
/* Draws everything beyond the basic Raft, and the rates of the requests of clients and operator. */
void draw_features(struct draw *d);
void draw_snapshots(struct draw *d);
/* Lets a Go server stall at rare places of its code, in so many of four seeds. */
void draw_rare_stalls(struct draw *d, uint32_t quarters);
/* Adds slow snapshots, rare stalls and episodes to a run with random faults. */
void draw_rare_faults(struct draw *d);
/* Draws a seed of `swarm` that has clients. */
void draw_swarm_faults(struct draw *d);
/* Ends the faults of such a seed again, and keeps its settings and its reads. */
void draw_no_faults(struct draw *d);

/* A number in [low, high]. */
static inline uint32_t between(struct draw *d, uint32_t low, uint32_t high) {
    assert(low <= high);
    return low + random_below(&d->random, (uint64_t)high - low + 1);
}

/* A number in [low, high]; each doubling is equally likely. */
static inline uint32_t scaled(struct draw *d, uint32_t low, uint32_t high) {
    assert(low >= 1 && low <= high);
    uint32_t doublings = 0;
    while ((uint64_t)low << (doublings + 1) <= high) doublings++;
    uint32_t from = low << between(d, 0, doublings);
    uint64_t to = (uint64_t)from * 2 - 1;
    return between(d, from, to < high ? (uint32_t)to : high);
}

static inline bool coin(struct draw *d) { return between(d, 0, 1) == 1; }

static inline void limit(uint32_t *value, uint32_t most) {
    if (*value > most) *value = most;
}

static inline void set_percent(struct draw *d, enum choice_label label, uint32_t percent) {
    d->probabilities->by_label[label] = choice_percent(percent);
}

/* Draws the probability of a label from the range in its row. */
static inline void draw_rate(struct draw *d, enum choice_label label) {
    const struct choice_range *range = &choice_table[label].range;
    bool is_on = between(d, 1, range->one_in) == 1;
    set_percent(d, label, is_on ? range->levels[between(d, 0, CHOICE_LEVELS - 1)] : 0);
}

#endif
