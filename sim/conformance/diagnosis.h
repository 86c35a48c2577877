/* diagnosis.h - suggests which mistake of an adapter has failed a conformance test.
 *
 * Most failures of a new adapter have a simple cause: it never makes one of the calls of host.h, or
 * never fills in a field. */
#ifndef DIAGNOSIS_H
#define DIAGNOSIS_H

#include "activity.h"

/* Returns the likely mistake of a node that has sent nothing in a test, as a literal sentence. `idle`
 * is the activity of a cluster that was left alone for many election timeouts. */
const char *diagnosis_of_silence(const struct activity *idle);

/* Returns the likely mistake as a literal sentence, or NULL. It assumes that the run has failed, with
 * that violation or without one, and that all earlier tests have passed. */
const char *diagnosis_find(const struct activity *a, const struct host_impl *impl,
                           const struct violation *v);

#endif
