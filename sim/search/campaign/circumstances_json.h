/* circumstances_json.h - the circumstances of a finding in its JSON record, from which a merge tests
 * the conditions of its own known findings. */
#ifndef CIRCUMSTANCES_JSON_H
#define CIRCUMSTANCES_JSON_H

#include "base/common/json_writer.h"
#include "cluster/world/circumstances.h"

struct json_object;

/* Writes null if they are unknown. */
void circumstances_put(struct json_writer *w, const char *key, const struct circumstances *run);
/* They are unknown if the value is nullptr, or not such an object. */
struct circumstances circumstances_read(struct json_object *value);

#endif
