/* stepped_log.h - the shadow of the log in memory follows what each step declares. */
#ifndef STEPPED_LOG_H
#define STEPPED_LOG_H

#include "check/rules/shadow.h"

/* The shadow becomes a copy of the durable log. */
void stepped_log_start(struct checks *k, const struct observation *o);
/* A step that is not quiet. */
void stepped_log_step(struct checks *k, const struct observation *o);
/* The node has the log that it has declared. */
void stepped_log_compare(struct checks *k, const struct observation *o);

#endif
