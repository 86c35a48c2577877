/* unchecked_output.h - says which checks, rules and faults a campaign has left out. */
#ifndef UNCHECKED_OUTPUT_H
#define UNCHECKED_OUTPUT_H

#include <stdio.h>

#include "search/campaign/campaign.h"

/* Prints nothing if nothing is off. `exemptions` is NULL if they were not counted. */
void unchecked_print(FILE *out, const struct campaign *c, const struct exemption_counts *exemptions,
                     bool is_verbose);

/* Names the opt-in faults that the campaign does not inject, and how to enable them. */
void unchecked_print_faults(FILE *out, const struct campaign *c);

#endif
