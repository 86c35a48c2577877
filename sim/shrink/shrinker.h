/* shrinker.h - the state of a reduction, and the test that all its passes (shrink.h) share: whether
 * a candidate still fails with the same signature.
 *
 * A candidate is replayed leniently. Statements that are no longer enabled are skipped, and an
 * accepted candidate loses them, together with everything after the failure. A candidate may neither
 * break a guarantee (guarantee.h) nor drop the setting that gives one. */
#ifndef SHRINKER_H
#define SHRINKER_H

#include "scenario_play.h"
#include "signature.h"

struct shrinker {
    struct simulator *simulator;
    /* A correct implementation, or NULL. A candidate that fails there, too, is rejected, because it
     * shows no bug of the node but an illegal scenario, such as a lease on a stopped clock. */
    struct simulator *reference;
    struct player player;
    struct scenario scenario; /* The best so far. Its texts and items only grow. */
    struct signature failure; /* Every accepted candidate fails with this signature. */
    struct signature final;   /* The failure of the result of shrink_run(); may be empty. */
    /* The faults of the original scenario (fault_summary.h). The caller may add those of the run
     * from which it was recorded. */
    uint32_t original_faults;
    /* Those of the best scenario. Only an input that no seeded run has produced breaks any. */
    guarantee_set in_force, broken;
    struct statement *candidate; /* Has room for as many statements as the scenario. */
    struct played *played;       /* By statement of the candidate. */

    /* The caller chooses the strategy. Different strategies reach different local minima. */
    bool counts_packets; /* Identify a packet by its position in flight, not by its origin. */
    bool starts_forward; /* Remove spans from the front first, and then from the back. */
    uint32_t voters_min; /* A cluster of this many voters loses none. */

    uint32_t line_last; /* The last line number given to a statement. */
    uint64_t replays;
    double until;                        /* The deadline, as clock_seconds(); 0: none. */
    const _Atomic bool *stops;           /* A flag that cancels the reduction; may be NULL. */
    bool is_ending;                      /* The final replays, which ignore deadline and flag. */
    void (*progress)(struct shrinker *); /* Called often; may be NULL. */
    void *context;
};

/* Takes ownership of the scenario. `reference` may be NULL. Returns false if the scenario does not
 * fail with the signature `wanted` (if that is NULL: does not fail at all), or if memory runs out. */
bool shrink_begin(struct shrinker *k, struct simulator *simulator, struct simulator *reference,
                  struct scenario *scenario, const struct signature *wanted);
/* Returns the scenario, and its ownership, to the caller. */
struct scenario shrink_end(struct shrinker *k);

/* Replays the first `count` statements of the candidate. If they fail with the same signature, they
 * become the scenario, and the result is true. */
bool shrink_try(struct shrinker *k, size_t count);
/* Copies the scenario to the candidate. A pass then edits statements, or gives them FORM_REMOVED. */
void shrink_copy(struct shrinker *k);
#define FORM_REMOVED FORM_COUNT
/* Calls shrink_try() on that copy, without the removed statements. */
bool shrink_try_copy(struct shrinker *k);
/* True if the statement is `set NAME ...`. */
bool shrink_is_setting(const struct shrinker *k, const struct statement *s, const char *name);
/* Replays the current scenario as a user would. `broken` receives the guarantees that it breaks. */
struct signature shrink_replay(struct shrinker *k, guarantee_set *broken);
/* Replays the current scenario, and fills in `played`. */
void shrink_observe(struct shrinker *k);
/* True if commands and queries must keep texts that the state machine accepts. */
static inline bool shrink_has_machine(const struct shrinker *k) {
    return signature_involves_machine(&k->failure, k->simulator->cluster->impl);
}
/* True after the deadline or a cancellation. */
bool shrink_is_over(const struct shrinker *k);

#endif
