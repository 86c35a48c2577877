/* function_name.h - short, readable names of the functions of C, C++ and Rust, for stacks. */
#ifndef FUNCTION_NAME_H
#define FUNCTION_NAME_H

#include <stddef.h>
#include <stdint.h>

/* Writes the qualified name in a symbol, such as "store::Log::append", without parameters, template
 * arguments or hashes. A lambda has the name of the function around it. A symbol that is not mangled
 * is copied. REQUIRES: size >= 1. */
void function_name_demangle(const char *symbol, char *name, size_t size);

/* The name of the function that starts at `address`, which stays valid; nullptr in a run-time library.
 * Only the first call for an address reads the library's file. */
const char *function_name_at(uintptr_t address);

#endif
