/* own_library.h - loads the libraries that come with raftsim: the mutants and the dialects.
 *
 * They are a part of the same build, and trusted like the program, so they run without confinement. They
 * import only the C library, because a symbol that the program exported would replace a user's function of
 * the same name. */
#ifndef OWN_LIBRARY_H
#define OWN_LIBRARY_H

#include "node_pair.h"

/* Returns the address of a symbol of the library DIRECTORY/NAME, which stays loaded. nullptr: `problem` has
 * the reason. */
const void *own_library_symbol(const char *directory, const char *name, const char *symbol,
                               struct node_problem *problem);

#endif
