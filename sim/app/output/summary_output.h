/* summary_output.h - the end of a campaign's output, as text or JSON. `run` and `merge` share it. */
#ifndef SUMMARY_OUTPUT_H
#define SUMMARY_OUTPUT_H

#include "base/os/terminal/output.h"
#include "last_line.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "search/judge/summary.h"

struct summary_options {
    enum output_format format;
    bool is_quiet;  /* Print only the notices. */
    bool is_github; /* Also show the notices as annotations. */
};

/* Prints the table on stdout after an empty line. */
void summary_print_groups(const struct finding_table *table);

/* Prints how many runs each entry has accepted. */
void summary_print_known(FILE *out, const struct known_list *list);

/* Prints the line with the seeds, the node and the settings. */
void summary_print_settings(FILE *out, const struct summary *s);
/* These print the main counts in one line, and all coverage points in one line each. */
void summary_print_achieved(FILE *out, const struct tally *t);
void summary_print_coverage(FILE *out, const struct campaign_result *result);
/* `s` may be NULL. */
struct last_line summary_last_line(const struct summary *s, const struct verdict *v);

/* Prints the totals, unless `summary` is NULL, and the notices. Text ends with the verdict. */
void summary_print(const struct summary *summary, const struct verdict *verdict,
                   const struct summary_options *options);
#endif
