/* check_retention.h - a node that reports its log never drops a committed entry from it (5.3). */
#ifndef CHECK_RETENTION_H
#define CHECK_RETENTION_H

#include "observation.h"
#include "shadow.h"

/* Called after each step whose view is current, once the shadow of the log has followed it. */
void check_retention_step(struct checks *k, const struct observation *o);

#endif
