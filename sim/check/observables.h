/* observables.h - the facts that an implementation offers to the checks. */
#ifndef OBSERVABLES_H
#define OBSERVABLES_H

#include "observable.h"
#include "raftsim/node.h"
#include "violation.h"

/* `level` is that of the run, which may be below that of the implementation. */
observable_set observables_of(const struct node_impl *impl, enum level level);

#endif
