/* unchecked.h - describes the rules and faults that are off for a node. The caller frees each text. */
#ifndef UNCHECKED_H
#define UNCHECKED_H

#include <stdio.h>

#include "base/common/exemption.h"
#include "search/campaign/campaign_parameters.h"

/* Returns a short list in plain words, or nullptr if it is empty. */
char *unchecked_list(const struct campaign *c);
/* Returns lines with the name and the need of each item, or nullptr if the list says all. */
char *unchecked_details(const struct campaign *c, const struct exemption_counts *exemptions);
/* Writes the line for the faults, unless none is off. */
void unchecked_write_faults(FILE *out, const struct campaign *c);

#endif
