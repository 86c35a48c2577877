/* claims_output.h - prints the claims and the notes of a verdict. */
#ifndef CLAIMS_OUTPUT_H
#define CLAIMS_OUTPUT_H

#include <stdio.h>

#include "search/campaign/verdict.h"

/* With `is_verbose`, each property has its count, and all that is off has its name. */
void claims_print_held(FILE *out, const struct claims *claims, bool is_verbose);
void claims_print_unchecked(FILE *out, const struct claims *claims, bool is_verbose);
void claims_print_notes(FILE *out, const struct verdict *v, bool is_verbose);
/* Prints all three. */
void claims_print(FILE *out, const struct verdict *v, bool is_verbose);
/* Writes the claims, the counts on which they rest, and the notes. */
void claims_put(struct json_writer *w, const struct verdict *v, const struct case_counts *counts);

#endif
