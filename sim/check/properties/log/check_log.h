/* check_log.h - the rules about logs. They are checked while a shadow follows its node, so the front
 * ends call them, and not dispatch.c. */
#ifndef CHECK_LOG_H
#define CHECK_LOG_H

#include "check/rules/shadow.h"

/* A leader has kept its term in this step. Call this before the shadow follows. */
void check_log_append_only(struct checks *k, const struct observation *o);
/* The shadow of the log in memory gets the entries from o->changed_from on. */
void check_log_append(struct checks *k, const struct observation *o);
/* FACT_FILL */
void check_log_fill(struct checks *k, const struct observation *o);

#endif
