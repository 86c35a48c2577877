/* strategy.h - the searches for a short scenario, and their order.
 *
 * Each strategy takes a start, such as the recording of the input or another run with its failure, and gives it to a
 * series of passes. The session keeps the best result of all. */
#ifndef STRATEGY_H
#define STRATEGY_H

#include "shrink_session.h"

struct strategy {
    enum { OF_LIBRARIES, OF_SERVERS } nodes;
    bool (*applies)(const struct session *a);
    /* `input` is the recording of the input. A search may take its scenario, and leave an empty one. */
    void (*search)(struct session *a, const struct strategy *row, struct recording *input);
    bool may_give_up; /* A later strategy may have a better start than one that hardly shrinks. */
    size_t variants; /* So many of a timed start are tried, if the budget lasts (timed_passes.h). */
};

/* Runs each strategy that applies in its turn, and frees the recording's scenario. */
void strategies_run(struct session *a, struct recording *input);

/* ---- in mode manual (strategy_manual.c) ---- */

/* Shrinks the recording, and takes its scenario. */
void strategy_shrink_recording(struct session *a, struct reduction *r, struct recording *recorded);
void strategy_input(struct session *a, const struct strategy *row, struct recording *input);
void strategy_other_runs(struct session *a, const struct strategy *row, struct recording *input);
void strategy_resume(struct session *a, const struct strategy *row, struct recording *input);
void strategy_restructure(struct session *a, const struct strategy *row, struct recording *input);

/* ---- in mode timed (strategy_timed.c) ---- */

void strategy_timed_input(struct session *a, const struct strategy *row, struct recording *input);

/* ---- for an executable (strategy_server.c) ---- */

constexpr int OUTLINE_VARIANTS = 45; /* So many are worth trying before another start. */

void strategy_torn_writes(struct session *a, const struct strategy *row, struct recording *input);
void strategy_outline(struct session *a, const struct strategy *row, struct recording *input);
void strategy_outline_again(struct session *a, const struct strategy *row, struct recording *input);
void strategy_converted(struct session *a, const struct strategy *row, struct recording *input);
void strategy_as_written(struct session *a, const struct strategy *row, struct recording *input);
void strategy_short_runs(struct session *a, const struct strategy *row, struct recording *input);
void strategy_resume_timed(struct session *a, const struct strategy *row, struct recording *input);
void strategy_force_elections(struct session *a, const struct strategy *row,
                              struct recording *input);

#endif
