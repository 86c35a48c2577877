/* finding_json.h - the JSON record of a finding. merge_read.c reads it back. */
#ifndef FINDING_JSON_H
#define FINDING_JSON_H

#include "search/triage/finding.h"
#include "search/triage/outcome_text.h"

/* Prints the record on stdout. REQUIRES: description and trace are nullptr if they are empty. */
void finding_print_json(const struct finding *f);

/* Writes the JSON members "signature", "variant", "fields" and "evidence", which are null for nullptr, and any "breach". */
void finding_put_signature(struct json_writer *w, const struct outcome *outcome);
/* Writes `backtrace` and `log_lines`, unless they are empty. The lines may be nullptr. */
void finding_put_node_output(struct json_writer *w, const char *backtrace, const char *log_lines);

#endif
