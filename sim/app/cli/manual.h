/* manual.h - the part of the man page that follows from the tables of commands and options. The
 * rest is in sim/app/manual/raftsim.1.in. */
#ifndef MANUAL_H
#define MANUAL_H

#include <stdio.h>

/* A subsection for each command, in roff. */
void manual_print(FILE *out);

#endif
