/* node_language.h - guesses the language of the code under test from its files, for advice. */
#ifndef NODE_LANGUAGE_H
#define NODE_LANGUAGE_H

#include "raftsim/node.h"

enum node_language {
    LANGUAGE_UNKNOWN,
    LANGUAGE_C,
    LANGUAGE_CPP,
    LANGUAGE_RUST,
    LANGUAGE_GO,
    LANGUAGE_PYTHON,
    LANGUAGE_JAVA,
    LANGUAGE_EXECUTABLE, /* The programs of a server's description, in any language. */
    LANGUAGE_COUNT
};

/* Reads the files of the node, its upgrade and its state machine. The language is unknown unless they
 * all have the same one. */
enum node_language node_language_of(const struct node_impl *impl);
enum node_language node_language_of_file(const char *path);
/* True for a library that `raftsim lab` has built, which contains the driver of sdk/lab. */
bool node_file_is_lab(const char *path);
/* Returns nullptr for LANGUAGE_UNKNOWN. */
const char *node_language_name(enum node_language language);

#endif
