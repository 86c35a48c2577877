/* dispatch.h - gives the facts of a step to the rules. */
#ifndef DISPATCH_H
#define DISPATCH_H

#include "shadow.h"

/* Stops at the first fact that leaves the run undecided. */
void dispatch_record(struct checks *k, const struct cluster *c, const struct step_record *record);

#endif
