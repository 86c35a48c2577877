/* program_usage.h - measures what the program uses, without what its simulated kernel does. */
#ifndef PROGRAM_USAGE_H
#define PROGRAM_USAGE_H

#include "base/common/usage.h"

/* Sets its threads, descriptors and memory. */
void program_usage_measure(struct usage *);

#endif
