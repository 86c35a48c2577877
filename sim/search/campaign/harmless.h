/* harmless.h - runs past harmless findings.
 *
 * The run starts again with the finding's signature among those that the checks ignore (ignored.h). That
 * repeats its beginning, but it is then exactly the run that a later finding reproduces. */
#ifndef HARMLESS_H
#define HARMLESS_H

#include "known.h"
#include "outcome.h"

struct harmless_loop {
    const struct known_list *known; /* May be nullptr. */
    bool ignores_all;        /* Every violation of ignored_may_be_automatic() counts as harmless. */
    struct ignored *ignored; /* Gets the signatures. */
    /* Runs once with that list, and returns the finding. nullptr ends the loop. */
    const struct outcome *(*run)(void *context);
    /* May be nullptr. It is called after the list has got a signature, and returns false to end the loop.
     * With `ignores_all`, the entry is nullptr. */
    bool (*on_ignored)(void *context, const struct known_entry *entry);
    void *context;
};

/* Returns the result of the last run. */
const struct outcome *harmless_loop_run(const struct harmless_loop *loop);

#endif
