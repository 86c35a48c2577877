/* differential_json.h - a comparison as a member of the JSON summary, which `merge` reads back. */
#ifndef DIFFERENTIAL_JSON_H
#define DIFFERENTIAL_JSON_H

#include "base/common/json_writer.h"
#include "differential.h"

struct json_object;

/* Writes the member "base". */
void differential_put(struct json_writer *w, const struct differential *d);
/* Adds the counts of such a member. Returns false if it is malformed. */
[[nodiscard]] bool differential_add_json(struct differential *d, struct json_object *member);

#endif
