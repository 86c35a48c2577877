/* campaign_parameters.h - the parameters of a campaign, which determine the run of each seed. */
#ifndef CAMPAIGN_PARAMETERS_H
#define CAMPAIGN_PARAMETERS_H

#include "check/rules/observables.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"
#include "seed_list.h"

/* A value that replaces the one that the profile has drawn. */
struct campaign_override {
    const struct config_field *field;
    uint32_t value;
};

struct known_list;

struct campaign {
    const struct node_impl *impl;
    bool is_lab; /* The node is a solution of the Raft lab. */
    struct profile_request request;
    check_set enabled;      /* Checks. */
    check_set named;        /* The user has named these, so their suspects fail with status 1. */
    uint64_t first, last;   /* Seeds, both included. */
    uint32_t shard, shards; /* Only every shards-th seed, from the shard-th on; 1, 1: all seeds. */
    uint32_t seconds;       /* The time limit; 0: none. */
    /* Stops once all coverage points are hit, and this many further runs add nothing; 0: never. */
    uint32_t until_covered;
    uint32_t workers;       /* 1..CAMPAIGN_WORKERS_MAX */
    uint32_t hang_seconds;  /* A run without progress for this long has hung. */
    bool keep_going;        /* The campaign does not stop at the first finding. */
    bool stops_at_hang;     /* It does stop at a hang, even with keep_going. */
    bool has_sequences;     /* Counts the event sequences of sequence.h. */
    bool check_determinism; /* Each seed is run twice. */
    bool has_known_bugs;    /* check-node: runs known bugs instead of the conformance tests. */
    /* The campaign only lists the signatures of its seeds: a run continues past every finding that
     * it can ignore. */
    bool lists_signatures;
    /* If it is not nullptr, it holds the seeds to run, and `first` and `last` are its indexes. */
    const uint64_t *picks;
    /* Findings that neither stop nor fail the campaign, which counts them here; may be nullptr. */
    struct known_list *known;
    /* The rules that the shards of a merge had off, because a merge does not load the node. It is
     * nullptr in other campaigns. */
    const struct rules_off *rules_off;
    struct seed_list after; /* Each process runs these seeds first, and ignores their results. */
    /* Observes the runs unless check_determinism is set; in shared memory, or nullptr. */
    struct run_watch *watch;
    uint32_t override_count;
    struct campaign_override overrides[CONFIG_FIELD_COUNT]; /* No two for the same field. */
    struct option_values option_overrides;                  /* The node declares all of them. */
    struct ignored ignored; /* Every run ignores these signatures. */
    /* Up to this share of the runs may end at a limit of raftsim without being findings. */
    uint32_t undecided_percent;
};
enum {
    CAMPAIGN_WORKERS_MAX = 256,
    /* For an executable, this seed is the largest cluster, without steps (trial_phase.h). */
    CAMPAIGN_TRIAL_SEED = 0,
    CAMPAIGN_HANG_SECONDS = 30, /* The default of hang_seconds. */
    CAMPAIGN_KILLS_MAX = 2      /* If a run is killed more often, that is its finding. */
};

/* Sets the node, and the fields of the request that depend on it. */
void campaign_set_node(struct campaign *campaign, const struct node_impl *impl);

/* Returns nullptr if the profile draws the field. */
const struct campaign_override *campaign_override_of(const struct campaign *campaign,
                                                     const struct config_field *field);
/* True if the setting has the value 0 in every run. */
bool campaign_turns_off(const struct campaign *campaign, const char *setting);

/* The level of its runs: that of the node, unless a setting lowers it. */
enum level campaign_level(const struct campaign *campaign);
/* Returns the campaign's request, with its node and the fields that depend on its settings. */
struct profile_request campaign_request(const struct campaign *c);
bool campaign_is_trial(const struct campaign *c, uint64_t seed);
enum profile campaign_kind(const struct campaign *c, uint64_t seed);
/* Whether the rates of known findings count the runs of this kind (known_rate.h). */
bool campaign_rates_kind(const struct campaign *c, enum profile kind);
struct rules_off campaign_rules_off(const struct campaign *campaign);

/* Whether the node could get this fault, but gets it in no run of the campaign. */
struct opt_in_fault;
bool campaign_omits_fault(const struct campaign *campaign, const struct opt_in_fault *fault);

/* Returns the number of seeds in the campaign's shard. */
uint64_t campaign_seeds(const struct campaign *campaign);

/* True if the run has ended at a limit of raftsim, and is only counted, not reported. If a single
 * run would exceed `undecided_percent` of the campaign, each such run is a finding instead. The
 * user can thus see the report by running that seed alone. */
bool campaign_tolerates(const struct campaign *campaign, const struct run_result *result);

/* Computes the configuration and the choices of a plan, with the campaign's settings and the needs
 * of its node. */
void campaign_expand(const struct campaign *campaign, const struct plan *plan,
                     struct choice_list *record, struct cluster_config *config,
                     struct choices *choices);
/* Draws the configuration and the choices of a seed. */
void campaign_draw(const struct campaign *campaign, uint64_t seed, struct choice_list *record,
                   struct cluster_config *config, struct choices *choices);

#endif
