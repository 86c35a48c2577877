/* former_functions.h - the names that signatures gave to the functions of C++ and Rust up to 0.11.0. Only
 * the migrations call this. */
#ifndef FORMER_FUNCTIONS_H
#define FORMER_FUNCTIONS_H

#include "base/common/encoding/json_reader.h"

/* Returns a borrowed array: the signature with each former name of its function, if that is in a loaded library with threads. */
struct json_object *former_functions_of(const char *signature);
/* Takes over such an array from a process that has loaded the library. */
void former_functions_set(const char *signature, struct json_object *list);

#endif
