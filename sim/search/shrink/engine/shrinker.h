/* shrinker.h - the state of a reduction, and the test that all its passes (pass_order.h) share: whether
 * a candidate still fails with the same signature.
 *
 * A candidate is replayed leniently. Statements that are no longer enabled are skipped, and an
 * accepted candidate loses them, together with everything after the failure. A candidate may neither
 * break a guarantee (guarantee.h) nor drop the setting that gives one. */
#ifndef SHRINKER_H
#define SHRINKER_H

#include "run/scenario/scenario_play.h"
#include "trial.h"

/* Different options reach different local minima. */
struct pass_options {
    uint32_t voters_min;  /* A cluster of this many voters loses none. */
    bool counts_packets;  /* Identify a packet by its position in flight, not by its origin. */
    bool starts_forward;  /* Remove spans from the front first, and then from the back. */
    bool shows_elections; /* No candidate may newly leave an election to the liveness phase. */
    bool follows_leaders; /* Each timed candidate adapts to its run (timed_follow.h). */
};

struct shrinker {
    struct simulator *simulator;
    /* A correct implementation, or nullptr. A candidate that fails there, too, is rejected, because it
     * shows no bug of the node but an illegal scenario, such as a lease on a stopped clock. */
    struct simulator *reference;
    struct player player;
    struct scenario scenario;       /* The best so far. Its texts and items only grow. */
    struct signature failure;       /* Every accepted candidate fails with this signature. */
    struct signature final;         /* The failure of the result of shrink_run(); may be empty. */
    struct cited_warnings warnings; /* Those before that failure. */
    struct description description; /* The cluster at that failure; annotate.c writes it. */
    /* The faults of the original scenario (fault_summary.h). The caller may add those of the run
     * from which it was recorded. */
    uint32_t original_faults;
    /* Those of the best scenario. Only an input that no seeded run has produced breaks any. */
    guarantee_set in_force, broken;
    struct statement *candidate; /* Has room for as many statements as the scenario. */
    struct played *played;       /* By statement of the scenario. */
    size_t room;                 /* The statements for which those two have room. */
    uint64_t events;             /* Those of a replay of the scenario. */
    uint64_t liveness_events;    /* The part of them in its liveness phase. */
    size_t failing_statement;    /* The position at which the last accepted candidate has failed. */
    uint32_t failing_key;        /* That of the operations which its failure cites; 0: none. */
    bool hides_election; /* That phase ends with another leader or term than it began with. */

    /* The caller sets these. */
    struct pass_options options;
    bool keeps_odd_voters; /* An odd number of voters shrinks only by two at a time. */
    bool keeps_options;    /* No candidate may drop or change an option of the node. */

    /* The most timers that a candidate may fire without a statement (shrink_count_overdue()). There is no
     * limit until simplify_overdue_timers() sets one. */
    size_t overdue_max;
    uint32_t line_last;    /* The last line number given to a statement. */
    struct budget *budget; /* Borrowed from the caller of shrink_begin(). */
    struct trials trials;  /* The caller may set its workers and limits, and then closes it. */
};

/* Takes ownership of the scenario. `reference` may be nullptr. Returns false if the scenario does not
 * fail with the signature `wanted` (if that is nullptr: does not fail at all), or if memory runs out. */
[[nodiscard]] bool shrink_begin(struct shrinker *k, struct simulator *simulator,
                                struct simulator *reference, struct scenario *scenario,
                                const struct signature *wanted, struct budget *budget);
/* Returns the scenario, and its ownership, to the caller. */
struct scenario shrink_end(struct shrinker *k);

/* Replays the first `count` statements of the candidate. If they fail with the same signature, they
 * become the scenario, and the result is true. The candidate may be overwritten. */
bool shrink_try(struct shrinker *k, size_t count);
/* Writes the candidate with that index, and returns its number of statements, or 0 to skip it. It
 * is called ahead of time, so it must change nothing else. */
typedef size_t shrink_edit(struct shrinker *k, const void *context, size_t index);
/* Like shrink_try() for each candidate from `first` to before `end`, but on all workers. Returns the
 * index of the first one that is accepted, or `end`. */
size_t shrink_search(struct shrinker *k, shrink_edit *edit, const void *context, size_t first,
                     size_t end);
/* Copies the scenario to the candidate. A pass then edits statements, or gives them FORM_REMOVED. */
void shrink_copy(struct shrinker *k);
static inline struct statement *shrink_copy_end(const struct shrinker *k) {
    return k->candidate + k->scenario.statement_count;
}
#define FORM_REMOVED FORM_COUNT
/* Closes the gaps of removed statements among the candidate's first `count`. Returns how many remain. */
size_t shrink_close_gaps(struct shrinker *k, size_t count);
/* Calls shrink_try() on that copy, without the removed statements. */
bool shrink_try_copy(struct shrinker *k);
/* Appends an idle statement to the scenario, so that a candidate has room for one more. Returns false if
 * memory runs out. */
[[nodiscard]] bool shrink_grow(struct shrinker *k);
/* Counts, for each statement, the nodes whose overdue timers have fired in it. */
size_t shrink_count_overdue(const struct played *played, size_t count);
/* Passes whose cost grows faster than the scenario wait until it is short. */
constexpr int SHRINK_SHORT_MAX = 64;
static inline bool shrink_is_long(const struct shrinker *k) {
    return k->scenario.statement_count > SHRINK_SHORT_MAX;
}
/* Removing one action changes when and what such a node sends, so later statements no longer fit. */
static inline bool shrink_has_own_timers(const struct shrinker *k) {
    return node_facts(k->simulator->cluster->impl)->has_own_timers;
}
/* Only the scenarios of timed_scenario.h are. */
static inline bool shrink_is_timed(const struct scenario *s) {
    return scenario_find(s, FORM_MANUAL) == nullptr;
}
/* True for the head and the liveness phase, which no long span takes with it. */
bool shrink_is_frame(const struct statement *s);
/* True if the statement is `set NAME ...`. */
bool shrink_is_setting(const struct shrinker *k, const struct statement *s, const char *name);
/* Replays the current scenario without screening, so a stall has its full limit.
 * `broken` receives the guarantees that it breaks. */
struct signature shrink_replay(struct shrinker *k, guarantee_set *broken);
/* Replays the current scenario in this process, so that the caller can read the checks. */
void shrink_observe(struct shrinker *k);
/* True if commands and queries must keep texts that the state machine accepts. */
static inline bool shrink_has_machine(const struct shrinker *k) {
    return signature_involves_machine(&k->failure, k->simulator->cluster->impl);
}
static inline bool shrink_is_over(const struct shrinker *k) {
    return trials_are_over(&k->trials, *k->budget);
}

#endif
