/* profile.h - turns a seed into the configuration of a run and the probabilities of its faults.
 *
 * Each seed has exactly one kind of run (kind_table.c), which draws the size of its cluster, its length and
 * its fault rates. A kind exists to reach a situation, its aim. A profile selects kinds: each kind is a
 * profile, and `adversary` and `mixed` have several.
 *
 * The knobs of a plan replace some of that draw (plan.h), and draw_environment.c adds what no kind sets. After that,
 * only the node's needs and `--set` change it (fit.h). All of this computes with integers, so that a seed is
 * the same run on every machine. */
#ifndef PROFILE_H
#define PROFILE_H

#include "base/common/coverage_point.h"
#include "profile_request.h"

constexpr int KIND_AIM_MAX = 3;
struct draw;

struct profile_row {
    const char *name, *help;
    void (*draw)(struct draw *d); /* nullptr: the profile has several kinds. */
    uint32_t needs;               /* The bits of kind_table.c; 0: it suits every request. */
    /* The kind's seeds among about 10,000 of `mixed`, at the levels 0, 1, and 2 or above. The seeds of a
     * kind that does not suit the request go to the other kinds. */
    uint16_t share[LEVEL_LOG + 1];
    uint16_t first_seed; /* Unless it is 0, this seed has the kind, so short campaigns have one. */
    bool is_adversary;   /* The kind belongs to the profile `adversary`. */
    uint8_t phase_quarters; /* The fault rates change during so many of four runs (plan.h). */
    uint8_t aim_count;
    enum coverage_point aim[KIND_AIM_MAX];
};
extern const struct profile_row profile_table[PROFILE_COUNT];

/* Returns the kind that a seed has in the requested profile, which is its kind in `mixed` if the
 * profile has that kind. A profile that does not suit the request stands for `mixed`. */
enum profile profile_of(const struct profile_request *request, uint64_t seed);
bool profile_find(const char *name, enum profile *out);

struct unmet_need {
    const char *text; /* It completes "the kind needs ..."; nullptr: the kind suits the request. */
    /* The node could have the kind, but --nodes, --steps or --set has turned it off. No level does
     * that: a lower one only adds kinds. */
    bool is_of_options;
};
/* Returns the first need of the kind that the request does not meet. Those of the node come first. */
struct unmet_need profile_unmet_need(const struct profile_request *request, enum profile kind);

/* Draws the plan that a seed stands for. REQUIRES: nodes_min <= nodes_max. */
void profile_plan(const struct profile_request *request, uint64_t seed, struct plan *plan);
/* Computes the configuration, which is valid (config.h), and the probabilities of a plan. The plan's
 * profile and length take the place of those in the request. */
void profile_expand(const struct profile_request *request, const struct plan *plan,
                    struct cluster_config *config, struct choice_probabilities *probabilities);
/* profile_plan(), then profile_expand(). */
void profile_draw(const struct profile_request *request, uint64_t seed,
                  struct cluster_config *config, struct choice_probabilities *probabilities);

#endif
