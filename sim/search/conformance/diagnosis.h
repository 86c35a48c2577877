/* diagnosis.h - names the mistake of an adapter that has failed a conformance test.
 *
 * Most failures of a new adapter have a simple cause: it never makes one of the calls of host.h, or
 * never fills in a field. A failed test cannot show that, because it may have ended before the call was
 * due. So the node also gets a trial run: a minute with clients and without faults, and then a restart
 * of all nodes. A hint states only what one of the two runs has shown. */
#ifndef DIAGNOSIS_H
#define DIAGNOSIS_H

#include "node_suite.h"

/* Sets the hint of a failed test, if there is evidence for one. Returns false after Ctrl-C, or with
 * os_error set. */
[[nodiscard]] bool diagnosis_add_hint(struct node_test *test);

#endif
