/* declared_log.h - the shadow of the log in memory follows what each step declares. */
#ifndef DECLARED_LOG_H
#define DECLARED_LOG_H

#include "shadow.h"

/* The shadow becomes a copy of the durable log. */
void declared_log_start(struct checks *k, const struct observation *o);
/* A step that is not quiet. */
void declared_log_step(struct checks *k, const struct observation *o);
/* The node has the log that it has declared. */
void declared_log_compare(struct checks *k, const struct observation *o);

#endif
