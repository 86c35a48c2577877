/* check_read.h - the grounds on which a read is served, and the promise behind a lease (D 6.4). */
#ifndef CHECK_READ_H
#define CHECK_READ_H

#include "observation.h"
#include "shadow.h"

void check_read_reset(struct checks *k);
void check_read_begin(struct checks *k, const struct observation *o);
/* REQUIRES: the cluster stamps its packets. */
void check_read_step(struct checks *k, const struct observation *o);
void check_read_serve(struct checks *k, const struct observation *o);
void check_read_prevote(struct checks *k, const struct observation *o);

#endif
