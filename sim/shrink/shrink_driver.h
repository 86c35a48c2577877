/* shrink_driver.h - turns a failing run into the shortest scenario that fails in the same way. It
 * runs in a child process, because a node may crash in any of the thousands of replays.
 *
 *     recording --> shrinker --> the best text so far, in shared memory --> the caller
 *
 * The caller may stop it at any time and keep that text. */
#ifndef SHRINK_DRIVER_H
#define SHRINK_DRIVER_H

#include "scenario.h"
#include "signature.h"
#include "single_run.h"
#include "supervisor.h"

/* The failing run, or the failing scenario if that is not NULL. */
struct shrink_input {
    const struct node_impl *impl;
    const struct node_impl *reference; /* A correct implementation, or NULL (shrink.h). */
    check_set enabled;                 /* Checks. */
    struct cluster_config config;
    struct choices choices;
    const struct scenario *scenario;
    uint64_t seed;         /* The seed of the scenario. */
    char title[96];        /* The title for a recorded run. */
    char signature[128];   /* That of the violation, if it is known. It saves time for a stall. */
    uint32_t seconds;      /* The time limit; 0: none. */
    uint64_t budget;       /* The limit of work (trial.h); 0: none. */
    uint32_t workers;      /* 0: one for each CPU. */
    bool is_recorded_only; /* The run is recorded, and not shrunk; it need not fail. */
    bool is_explained;     /* The recording gets comments at its key events. */
    bool has_released_spelling; /* The recording becomes part of a saved run (spelling.h). */
};

enum {
    SHRINK_TEXT_MAX = 16 * 1024 * 1024,
    /* The work (trial.h) that every command except `raftsim shrink` spends on one failure. */
    SHRINK_BUDGET = 30 * 1000 * 1000
};

/* In memory that is shared with the child. */
struct shrink_state {
    struct subprocess_progress progress;
    _Atomic bool stops;       /* Set by the parent. */
    _Atomic uint32_t version; /* The version of the text: texts[version % 2] is complete; 0: there
                                 is none yet. */
    _Atomic uint64_t replays, work;
    _Atomic bool
        is_confirming; /* The best scenario is being replayed with the full limit of a stall. */
    size_t length_first, length; /* Statements of the recording, and now. */
    size_t cost;                 /* The rank of the text; see cost_of() in shrink_session.c. */
    bool has_failure;
    bool
        is_complete; /* The best scenario is a local minimum, and only the budget may have ended later strategies. */
    size_t sizes[2];
    struct signature failures[2];
    char texts[2][SHRINK_TEXT_MAX];
};

/* The text is borrowed from `state` until shrink_result_free(). */
struct shrink_result {
    struct shrink_state *state;
    const char *text; /* The best scenario so far, with a final 0; NULL: there is none. */
    const struct signature *failure; /* The failure of that scenario; NULL: unknown. */
    size_t size;
    uint32_t version; /* Of that text; it grows with each better one. */
    double seconds;
    bool is_interrupted; /* By Ctrl-C. */
    bool is_cut_short;   /* Shrinking stopped early, and a comment in the text says so. */
    bool is_late;        /* The child was killed in a step that did not end. */
    bool has_died;       /* The child crashed or hung; see state->progress. */
};

/* Runs the child to its end, and calls `progress` with the intermediate result several times a
 * second. Returns false, with os_error set, if the child cannot be started. */
bool shrink_driver_run(const struct shrink_input *input,
                       void (*progress)(void *context, const struct shrink_result *), void *context,
                       struct shrink_result *out);
void shrink_result_free(struct shrink_result *r);

/* Notes the signature of the finding that the input reproduces. */
void shrink_input_expect(struct shrink_input *input, const struct finding *finding);
/* Returns the built-in Raft as a reference, or NULL if `impl` is that Raft. */
const struct node_impl *shrink_reference_for(const struct node_impl *impl);
/* Returns a quiet run of the input. REQUIRES: the input has choices, not a scenario. */
struct single_run shrink_input_run(const struct shrink_input *input);

#endif
