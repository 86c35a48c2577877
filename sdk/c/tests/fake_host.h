/* fake_host.h - a host for the tests of the C and C++ SDKs. It has the simulator's file system,
 * whose syncs complete at once, and prints the other calls to a transcript. */
#ifndef FAKE_HOST_H
#define FAKE_HOST_H

#include <raftsim/host.h>

#ifdef __cplusplus
extern "C" {
#endif

#include "files.h"

extern struct host fake_host;
extern struct files *fake_files;
extern size_t fake_write_max; /* pwrite() takes at most so many bytes, until fake_reset(). */

/* Empties the files and the transcript. */
void fake_reset(void);
/* Returns the transcript since the last call, one line for each call of the host. */
const char *fake_calls(void);
/* Ends the test unless that transcript is the expected one. */
void fake_expect(const char *expected);

#ifdef __cplusplus
}
#endif

#endif
