/* shrink_driver.h - turns a failing run into the shortest scenario that fails in the same way. It
 * runs in a child process, because a node may crash in any of the thousands of replays.
 *
 *     recording --> shrinker --> the best text so far, in shared memory --> the caller
 *
 * The caller may stop it at any time and keep that text. */
#ifndef SHRINK_DRIVER_H
#define SHRINK_DRIVER_H

#include "search/campaign/job.h"
#include "search/campaign/supervisor.h"
#include "shrink_state.h"

/* The text is borrowed from `state` until shrink_result_free(). */
struct shrink_result {
    struct shrink_state *state;
    const char *text; /* The best scenario so far, with a final 0; nullptr: there is none. */
    const struct signature *failure;       /* The failure of that scenario; nullptr: unknown. */
    const struct description *description; /* The cluster at that failure, if that is known. */
    const struct cited_warnings *warnings; /* Those before it, likewise. */
    bool is_of_other_run; /* It does not come from the input, and a comment in it says so. */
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
[[nodiscard]] bool shrink_driver_run(const struct shrink_input *input,
                                     void (*progress)(void *context, const struct shrink_result *),
                                     void *context, struct shrink_result *out);
void shrink_result_free(struct shrink_result *r);

/* Notes the signature of the finding that the input reproduces, and whether it is a confirmed stall. */
void shrink_input_expect(struct shrink_input *input, const struct outcome *outcome);
/* Returns the built-in Raft as a reference, or nullptr if `impl` is that Raft. */
const struct node_impl *shrink_reference_for(const struct node_impl *impl);
/* Returns a quiet job for the input, which ignores the expectations of a scenario. */
struct job shrink_input_job(const struct shrink_input *input);

#endif
