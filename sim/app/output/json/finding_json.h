/* finding_json.h - the JSON record of a finding. merge_read.c reads it back. */
#ifndef FINDING_JSON_H
#define FINDING_JSON_H

#include "search/triage/finding.h"
#include "search/triage/outcome_text.h"

void finding_print_json(const struct finding *f);

/* These write the members that the record of a failed test shares with it. The first ones are null for nullptr, and for a
 * test without a signature. */
void finding_put_failure(struct json_writer *w, const struct finding *f);
void finding_put_state(struct json_writer *w, const struct description *d);
void finding_put_divergence(struct json_writer *w, const struct finding *f);

#endif
