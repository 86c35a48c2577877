/* results_json.h - the member `operations` of a summary, which a node without such counts lacks. */
#ifndef RESULTS_JSON_H
#define RESULTS_JSON_H

#include "base/common/json_writer.h"
#include "base/common/result_counts.h"

struct json_object;

void results_put(struct json_writer *w, const struct result_counts *counts);
void results_add_summary(struct result_counts *sum, struct json_object *summary);

#endif
