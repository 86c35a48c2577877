/* counters.h - records which loaded libraries have the coverage counters that guide libFuzzer. */
#ifndef COUNTERS_H
#define COUNTERS_H

#include <stdbool.h>

/* Called while an instrumented library is loaded, with the address of its counters. */
void counters_register(const void *counters);
/* Returns true if the file is a loaded library that has registered counters. */
bool counters_are_in(const char *path);

#endif
