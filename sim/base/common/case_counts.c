/* case_counts.c - expands the table of cases, and adds up their counts. */
#include "case_counts.h"

const struct case_row case_table[CASE_COUNT] = {
#define CASE(id, name, meaning) {name, meaning},
#include "check/properties/properties.def"
};

const char *const decoded_total_names[DECODED_TOTAL_COUNT] = {"writes", "entries", "commits"};

void case_counts_add(struct case_counts *sum, const struct case_counts *counts) {
    for (int i = 0; i < CASE_COUNT; i++) sum->of[i] += counts->of[i];
    for (int i = 0; i < DECODED_TOTAL_COUNT; i++) sum->decoded[i] += counts->decoded[i];
    exemption_counts_add(&sum->exemptions, &counts->exemptions);
}
