/* has_all.c - sources for version 1 may declare MACHINE_HAS_ALL, and have no files. */
#include <raftsim/machine.h>

_Static_assert(MACHINE_HAS_ALL == MACHINE_HAS_RETRIES, "MACHINE_HAS_ALL must not grow");
