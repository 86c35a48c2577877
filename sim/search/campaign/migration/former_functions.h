/* former_functions.h - the names that signatures gave to the functions of C++ and Rust up to 0.11.0. Only
 * known_migration.c calls this. */
#ifndef FORMER_FUNCTIONS_H
#define FORMER_FUNCTIONS_H

#include <stdbool.h>

/* True if the signature names a function of a loaded library with threads, and the pattern matches the
 * signature with a former name of that function. */
bool former_functions_match(const char *pattern, const char *signature);

#endif
