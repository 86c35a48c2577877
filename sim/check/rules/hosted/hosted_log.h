/* hosted_log.h - the shadow of the log in memory follows the status of a node that reports. */
#ifndef HOSTED_LOG_H
#define HOSTED_LOG_H

#include "check/rules/shadow.h"

/* A step that is not quiet. o->changed_from is a hint, which this corrects. */
void hosted_log_step(struct checks *k, struct observation *o);

#endif
