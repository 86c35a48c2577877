/* initial_state.h - the state from which a search starts, as a scenario in mode manual that leads to
 * it. A counterexample is that scenario followed by the path to the failure. */
#ifndef INITIAL_STATE_H
#define INITIAL_STATE_H

#include "run/scenario/scenario.h"
#include "run/seed/run.h"

/* Writes the scenario of a new cluster. Returns false if it cannot name the implementation. */
[[nodiscard]] bool initial_state_new(const struct simulator *s, uint32_t nodes,
                                     struct scenario *out);
/* Records a scenario of either mode, so that nothing in it happens by itself, and restricts the
 * simulator to its checks. Returns false if it fails. The caller frees `out` in any case. */
[[nodiscard]] bool initial_state_record(struct simulator *s, const struct scenario *scenario,
                                        struct scenario *out);

enum initial_state_outcome {
    INITIAL_STATE_REACHED,
    INITIAL_STATE_FAILED, /* A check fired, or a statement was not enabled. */
    INITIAL_STATE_CRASHED,
    INITIAL_STATE_HUNG
};
/* Brings the simulator into the initial state. A step that exceeds `hang_seconds` has hung. */
enum initial_state_outcome initial_state_reach(struct simulator *s, const struct scenario *start,
                                               double hang_seconds);

/* True if no statement distinguishes the nodes, which permits symmetry reduction. */
bool initial_state_is_symmetric(const struct scenario *start);

#endif
