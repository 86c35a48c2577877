/* nondeterminism.h - two runs of a seed that differ, and their diagnosis, in words and as JSON. */
#ifndef NONDETERMINISM_H
#define NONDETERMINISM_H

#include "base/common/json_writer.h"
#include "base/os/terminal/output.h"
#include "node/catalog/node_language.h"
#include "search/campaign/divergence.h"

constexpr int DELAY_PLACE_SIZE = 200;

/* The first delay of a task that differs between the runs. A place is empty if its run has no delay then. */
struct moved_delay {
    uint64_t step; /* 0: none is known. */
    char fresh[DELAY_PLACE_SIZE], later[DELAY_PLACE_SIZE];
};

struct nondeterminism {
    struct divergence divergence;
    struct diagnosis diagnosis;
    struct moved_delay moved_delay;
    enum node_language language;
    char command[OUTPUT_COMMAND_MAX]; /* Runs the seed after diagnosis.after; empty: too long. */
};

/* Returns the step from which the runs differ, or 0 if it is unknown. */
uint64_t nondeterminism_first_step(const struct nondeterminism *n);
/* Adds what the other run did. If one of them failed, the text continues its message. */
void nondeterminism_add_other_run(struct text *t, const struct divergence *divergence);

/* Returns the command if it is verified to reproduce the finding, or else nullptr. */
const char *nondeterminism_again(const struct nondeterminism *n);
/* Adds the diagnosis, the usual causes, and the command unless it is verified. Each line starts with
 * `before`. */
void nondeterminism_add_lines(struct text *t, const struct nondeterminism *n, const char *before);
/* Adds "usual causes in LANGUAGE: ...". */
void nondeterminism_add_causes(struct text *t, enum divergence_cause cause,
                               enum node_language language);

/* Writes the member "nondeterminism". */
void nondeterminism_put(struct json_writer *w, const struct nondeterminism *n);

#endif
