/* model.h - compares the reference with the model, a second implementation. The model executes each
 * command with the reference, and never saves or loads a snapshot. */
#ifndef MODEL_H
#define MODEL_H

#include "comparison.h"

/* Executes the last record's command, and compares the reply and the checks' own queries. */
void model_advance(struct replicas *r);
/* Compares the replies to one query. */
void model_query(struct replicas *r, const struct request *request);

#endif
