/* later_failure.h - looks past an early warning: in the rest of its scenario, or by a search (harm_search.h).
 *
 * What either finds is a failure with its own signature. raftsim cannot know whether the warning has caused it. */
#ifndef LATER_FAILURE_H
#define LATER_FAILURE_H

#include "finding.h"
#include "tracing.h"

/* Returns the job that runs the seed of that outcome past its warnings, and past all expectations. */
struct job later_failure_job(const struct job *job, const struct job_result *first);

/* `first` is the result of the job. If that is an early warning of a scenario, this continues the run. Returns true if it then has
 * a harm that `known` does not accept, which goes to `out`. `trace` may be nullptr. */
[[nodiscard]] bool later_failure_follow(const struct job *job, const struct job_result *first,
                                        const struct known_list *known, const struct trace *trace,
                                        struct job_result *out);

/* The failure that a search has found. */
struct later_failure {
    struct finding finding;
    struct scenario scenario; /* Its run. */
    struct shrink_input
        original; /* The same run as a seed if it is one, because that offers the shrinker more. */
};

/* Searches, and notes the result in the warning. Returns nullptr if there is no failure that `known` does not accept. */
struct later_failure *later_failure_search(struct finding *warning, const struct known_list *known,
                                           struct tracing *tracing);
void later_failure_free(struct later_failure *later);

#endif
