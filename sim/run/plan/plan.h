/* plan.h - a run before its settings and probabilities are computed: a seed of a kind, knobs that
 * replace what the kind draws, and phases. Campaigns draw plans, and the fuzzer reseeds them.
 *
 * A knob is one byte for a setting or for the probability of a choice. The value 0 keeps what the
 * kind draws. The other values are spread over the useful range, whatever the other knobs are,
 * so every fault meets every feature. Every combination of bytes gives a valid configuration. */
#ifndef PLAN_H
#define PLAN_H

#include "base/common/choice.h"
#include "base/common/config.h"
#include "node/catalog/declared_options.h"

/* The last knobs of the settings are those of the node's options. Only stored inputs of the fuzzer turn them. */
constexpr int PLAN_SETTINGS_MAX = 64;
constexpr int PLAN_OPTIONS_FIRST = PLAN_SETTINGS_MAX - DECLARED_OPTIONS_KNOBS;

/* An input of the fuzzer has room for so many rates. Only the first PLAN_LABELS labels may have a knob. */
constexpr int PLAN_RATES_MAX = 128;
constexpr int PLAN_LABELS = CHOICE_LATE_WARM_UP + 1;
static_assert(PLAN_LABELS <= PLAN_RATES_MAX, "each knob has its byte");

/* A phase begins at a step, restarts the random source, and may change some probabilities. A run is
 * the same up to that step with and without the phase. */
struct plan_phase {
    uint32_t step, seed;
    struct plan_change {
        uint8_t label, knob; /* It is ignored if the knob is 0, or if the label has no knob. */
    } changes[CHOICE_PHASE_CHANGES_MAX];
};

struct plan {
    uint64_t seed;    /* The seed of the profile, and of the choices before the first phase. */
    uint32_t profile; /* enum profile. Only a stored plan names one with several kinds. */
    uint32_t steps;   /* The length of the fault phase. */
    /* Both arrays are indexed by numbers that never change, so plans can be stored. Bytes without a
     * knob are ignored. */
    uint8_t settings[PLAN_SETTINGS_MAX]; /* By the index in config_fields. */
    uint8_t rates[PLAN_RATES_MAX];       /* By enum choice_label. */
    uint32_t phase_count;
    struct plan_phase phases[CHOICE_PHASES_MAX]; /* In the order of their steps. */
};

/* The bounds that the user and the node set for the knobs. */
struct plan_limits {
    uint32_t nodes_min, nodes_max, spares_max, log_max;
};

/* Gives every knob a random value other than 0. */
void plan_draw_knobs(struct plan *plan, uint64_t *random);
/* Appends a phase with a random seed and `change_count` random changes.
 * REQUIRES: there is room, and no earlier phase has a later step. */
void plan_add_phase(struct plan *plan, uint32_t step, uint32_t change_count, uint64_t *random);

/* Gives the plan other random numbers from its first event on. Its settings and rates stay. */
void plan_reseed(struct plan *plan, uint64_t *random);

/* Applies the knobs, the length and the phases to what the plan's kind has drawn. */
void plan_apply(const struct plan *plan, const struct plan_limits *limits,
                struct cluster_config *config, struct choice_probabilities *probabilities);
/* Maps a fraction to a number of voters from `min` to `max`. If the range also has larger clusters,
 * those of one and of two nodes get a twentieth of the fractions each. */
constexpr int PLAN_FRACTION_MAX = 0xffff;
constexpr int PLAN_USUAL_NODES = 3;
uint32_t plan_cluster_size(uint32_t fraction, uint32_t min, uint32_t max);

#endif
