/* dispatch.h - gives the facts of a step to the rules. */
#ifndef DISPATCH_H
#define DISPATCH_H

#include "shadow.h"

/* Stops at the first fact that leaves the run undecided. */
void dispatch_record(struct checks *k, const struct cluster *c, const struct step_record *record);
/* If the run is undecided only because the rules have lost track of a node, lets it continue with the
 * rules of level 0, and returns true. REQUIRES: it is undecided, and no rule is running. */
__attribute__((cold)) bool dispatch_resume(struct checks *k);

#endif
