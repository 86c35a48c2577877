/* mutant.h - the injected bugs. Each is the core with one patch of fuzz/mutants, in a library of its own. */
#ifndef MUTANT_H
#define MUTANT_H

#include <stddef.h>

#include "node_pair.h"

constexpr int MUTANTS_MAX = 256;

/* The build generates the table. Its row mutant_count is the correct core. */
struct mutant {
    const char *id, *title;
    const char *checks;       /* The checks that may fire first, separated by blanks. */
    const char *stepped_name; /* "mutant:ID"; nullptr: the bug needs host.h. */
    const char *hosted_name;  /* "hosted:ID"; nullptr: the bug needs node.h. */
    const char *patch_hash;
};
extern const struct mutant mutant_table[];
extern const size_t mutant_count;

static inline bool mutant_is_correct(const struct mutant *mutant) {
    return mutant == &mutant_table[mutant_count];
}

/* Returns "mutant:ID", or "hosted:ID" if the bug needs host.h. */
static inline const char *mutant_name(const struct mutant *mutant) {
    return mutant->stepped_name != nullptr ? mutant->stepped_name : mutant->hosted_name;
}

/* Returns the mutant that is called "mutant:ID" or "hosted:ID", in any dialects, or nullptr. */
const struct mutant *mutant_find(const char *name);

/* Opens a row of the table by one of its names, and loads its library if necessary. A name always gives
 * the same node. nullptr: no row has that name, or `problem` has been set to the reason. */
const struct node_impl *mutant_open(const char *name, struct node_problem *problem);

/* Returns build_id, followed by the hash of the patch. */
const char *mutant_build_id(const struct mutant *mutant);

#endif
