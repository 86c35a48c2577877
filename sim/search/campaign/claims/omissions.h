/* omissions.h - the features and the faults that no run of a campaign has, because of its node or its settings. */
#ifndef OMISSIONS_H
#define OMISSIONS_H

#include "base/common/json_writer.h"

struct campaign;
struct claims;
struct json_object;

constexpr int OMISSION_COUNT = 23;

/* All zeros: nothing is known to be omitted. */
struct omissions {
    char reasons[OMISSION_COUNT][48]; /* By the rows of omissions.c; empty: it is not omitted. */
};

struct omissions omissions_of(const struct campaign *c);
/* Adds them to what the claims leave unchecked. `node` is its name, which selects the wording of flags. */
void omissions_add(struct claims *claims, const struct omissions *o, const char *node);

/* These write and read the field of a summary. */
void omissions_put(struct json_writer *w, const struct omissions *o);
void omissions_read(struct omissions *o, struct json_object *summary);

#endif
