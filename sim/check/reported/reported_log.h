/* reported_log.h - the shadow of the log in memory follows the status of a node that reports. */
#ifndef REPORTED_LOG_H
#define REPORTED_LOG_H

#include "shadow.h"

/* A step that is not quiet. o->changed_from is a hint, which this corrects. */
void reported_log_step(struct checks *k, struct observation *o);

#endif
