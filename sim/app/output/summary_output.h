/* summary_output.h - the end of a campaign's output, as text or JSON. `run` and `merge` share it. */
#ifndef SUMMARY_OUTPUT_H
#define SUMMARY_OUTPUT_H

#include "output.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "summary.h"

struct summary_options {
    enum output_format format;
    bool is_quiet;  /* Print only the notices. */
    bool is_github; /* Also show the notices as annotations. */
};

/* Sorts the table, and prints it on stdout after an empty line. */
void summary_print_groups(struct finding_table *table);

/* Prints a warning unless all checks are enabled. */
void summary_print_disabled(FILE *out, check_set enabled);

/* Prints how many runs each entry has accepted, and the entries that matched nothing. */
void summary_print_known(FILE *out, const struct known_list *list);

/* Prints the totals, unless `summary` is NULL, and the notices. Text ends with the verdict. */
void summary_print(const struct summary *summary, const struct verdict *verdict,
                   const struct summary_options *options);

#endif
