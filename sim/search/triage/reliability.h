/* reliability.h - measures how often a failing test also fails with other seeds (variation.h), and how
 * many seeds it therefore needs. The result does not depend on the speed of the machine. */
#ifndef RELIABILITY_H
#define RELIABILITY_H

#include "search/campaign/job.h"

struct reliability {
    uint32_t trials, failures; /* Among the other seeds. */
    uint32_t seeds;            /* Those that the test gets, including its own. */
    bool is_reliable;          /* They are enough. */
};

/* `failure` is the result of the job; the test gets at least the seeds up to that one. Returns false after Ctrl-C, or with os_error
 * set. */
[[nodiscard]] bool reliability_measure(struct job job, const struct job_result *failure,
                                       struct reliability *out);

#endif
