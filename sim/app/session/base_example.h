/* base_example.h - a shrunk finding that waits for the verdict on its signature.
 *
 * Later seeds may make a signature new. The session has examined other findings by then, so an example
 * keeps its own copy of all that is shown. */
#ifndef BASE_EXAMPLE_H
#define BASE_EXAMPLE_H

#include "app/triage/run_findings.h"

struct base_example {
    struct shown_finding shown;
    /* These are copies from the session, and `shown` refers to them. */
    struct finding finding;
    struct description description;
    struct trace_ring *trace; /* Owned, or NULL. */
};

/* Shrinks the seed's finding, with the node's options unchanged. Returns NULL if the run passes, or is interrupted. */
struct base_example *base_example_new(struct run_session *s, uint64_t seed,
                                      const struct ignored *ignored);
/* Saves its files, shows it, and adds it to the verdict. */
void base_example_show(struct run_session *s, struct base_example *e);
/* The example may be NULL. */
void base_example_free(struct base_example *e);

#endif
