/* harmless_functions.h - the functions of the C library that a node may call although they are not
 * replaced. Each only computes, or works on memory or on a stream, which is always a simulated one. */
#ifndef HARMLESS_FUNCTIONS_H
#define HARMLESS_FUNCTIONS_H

bool harmless_includes(const char *symbol);

#endif
