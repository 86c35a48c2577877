/* check_client.h - what clients saw: client-order, exactly-once (D 6.3), linearizable-reads
 * (8, D 6.4). */
#ifndef CHECK_CLIENT_H
#define CHECK_CLIENT_H

#include "observation.h"
#include "shadow.h"

/* FACT_APPLY, where no state machine has applied the entry before. */
void check_client_apply(struct checks *k, const struct observation *o);
/* A client has learned that the log is applied up to `index`. */
void check_client_show(struct checks *k, uint64_t index);
/* FACT_REFUSE */
void check_client_refusal(struct checks *k, const struct observation *o);
/* FACT_READ */
void check_client_read(struct checks *k, const struct observation *o);
/* FACT_SERVE */
void check_client_serve(struct checks *k, const struct observation *o);

#endif
