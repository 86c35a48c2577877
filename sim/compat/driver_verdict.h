/* driver_verdict.h - the Go package raftsim/server compares the reads of a driver with Write and Read, and
 * reports a contradiction through panic(). Up to 0.7.0, such a finding was filed as a panic. */
#ifndef DRIVER_VERDICT_H
#define DRIVER_VERDICT_H

#include "base/common/violation.h"

/* The kind with which 0.7.0 has reported MESSAGE_TWO_LEADERS for a server. */
#define DRIVER_TWO_LEADERS "server: two leaders in one term"

/* The kind with which any client reports a violation of its own. */
#define DRIVER_ASSERTION "server: an assertion of the client fails"

/* Returns the message for that kind of a panic, which is MESSAGE_PANICKED for all others. */
enum message_id driver_verdict_message(const char *kind);
/* Adds the signature that 0.7.0 had for this one. False: it has not changed. */
bool driver_verdict_add_former(struct text *t, const char *signature);

#endif
