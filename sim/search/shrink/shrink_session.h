/* shrink_session.h - the state of shrink_child.h: the input, the best scenario so far, and the search in progress.
 *
 * All searches only screen for stalls (run.h), so a scenario with a liveness phase is published only
 * after a replay with the full limit. */
#ifndef SHRINK_SESSION_H
#define SHRINK_SESSION_H

#include "search/shrink/engine/shrinker.h"
#include "search/shrink/record/recording.h"
#include "search/shrink/record/short_runs.h"
#include "shrink_state.h"

constexpr int USUAL_VOTERS = 3;

/* The run that a scenario comes from. */
struct source {
    struct short_run run; /* None: it is the input. */
    uint32_t faults;      /* As in fault_summary.h. */
};

/* How the shrinker works on one scenario. */
struct reduction {
    struct source source;
    struct pass_options options;
    struct budget *budget;
    bool may_give_up; /* Another search can take the place of one that hardly shrinks. */

    bool has_failure; /* The shrinker's scenario has that of the input. */
    struct {
        size_t statements;
        uint64_t work;
    } halved; /* The last time that this scenario has lost half of its statements. */
};

struct session {
    const struct shrink_input *input;
    struct passed_warnings warnings; /* The simulator's, while its runs continue past them. */
    struct shrink_state *state;
    struct simulator simulator, *reference;
    struct cluster_place place; /* Of that simulator, for the node that a crash involves. */
    struct shrinker shrinker;
    struct reduction *reduction; /* From session_begin() to session_end(); otherwise nullptr. */
    struct budget budget;        /* That of all searches without their own. */
    struct signature failure;    /* That of the input. */
    struct short_runs runs; /* Their `config` is nullptr unless the input is a campaign's seed. */
    struct best {
        struct scenario scenario; /* Owned; it has no statements at first. */
        struct source source;
        bool is_minimal; /* No limit has ended the search that found it. */
    } best;
    double published_at;
};

void session_open(struct session *a, const struct shrink_input *input, struct shrink_state *state);
/* An executable has strategies of its own, which share so many times the usual budget. */
constexpr int SERVER_BUDGETS = 4;
static inline bool session_is_slow(const struct session *a) {
    return node_facts(a->input->impl)->is_slow;
}
/* True at the time limit, or after Ctrl-C. */
bool session_is_stopped(const struct session *a);
/* True if the best scenario has at most that many statements. */
bool session_has_best(const struct session *a, size_t length_max);
/* Ranks scenarios by how hard they are to read. */
size_t session_cost(const struct scenario *s);
constexpr int SESSION_SHORT_MAX = 40; /* A result of this length ends the search for other runs. */
constexpr int SESSION_READABLE_MAX =
    20; /* One of this length ends an executable's search for a start. */

/* Records the input, or that other run. */
void session_record(struct session *a, struct short_run run, struct budget *budget,
                    struct recording *out);
/* If the input is the result of a timed search, this copies it. A recording would make it long again. */
[[nodiscard]] bool session_copy_timed_input(const struct session *a, struct scenario *out);

/* Writes the input in the form of timed_scenario.h. Returns false if that is not possible. */
[[nodiscard]] bool session_convert_input(struct session *a, struct scenario *out);

/* Gives the scenario to the shrinker, and returns true if it has the failure of the input. `r` is borrowed. */
[[nodiscard]] bool session_begin(struct session *a, struct reduction *r, struct scenario *s);
/* The same for a scenario of which only a variant may fail. No variant may break a guarantee. */
void session_begin_search(struct session *a, struct reduction *r, struct scenario *s);
/* Returns the shrinker's scenario, and its ownership. */
struct scenario session_end(struct session *a);
/* Makes the scenario the best one, and frees the previous one. */
void session_keep(struct session *a, struct best best);

/* Makes the scenario the result that the parent gets, as a kept test unless it is only recorded.
 * `failure` is that of its last replay, or nullptr. */
void session_publish(struct session *a, const struct scenario *s, struct source source,
                     const struct signature *failure);
/* The parent takes such a draft only if it must kill this process. */
void session_publish_draft(struct session *a, const struct scenario *s);
static inline bool session_may_stall(const struct scenario *s) {
    return scenario_find(s, FORM_LIVENESS) != nullptr;
}

#endif
