/* summary_output.h - the end of a campaign's output for a terminal. `run` and `merge` share it. */
#ifndef SUMMARY_OUTPUT_H
#define SUMMARY_OUTPUT_H

#include "base/os/terminal/output.h"
#include "last_line.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "search/judge/summary.h"
#include "search/triage/common_options.h"

/* Prints how many runs each entry has accepted. */
void summary_print_known(FILE *out, const struct known_list *list);

/* Prints the line with the seeds, the node and the settings. */
void summary_print_settings(FILE *out, const struct summary *s);
/* These print the main counts in one line, and all coverage points in one line each. */
void summary_print_achieved(FILE *out, const struct tally *t);
void summary_print_coverage(FILE *out, const struct campaign_result *result);

/* These print the table of findings and the totals on stdout. `overview` is as in struct format. */
void summary_print_seeds(const struct summary *s, const struct verdict *v, const char *overview);
void summary_print_fuzzing(const struct summary *s, const struct verdict *v);

/* The top of a finding has usually left the screen. Several signatures have their table instead. */
void summary_repeat_headline(const struct summary *s);

#endif
