/* exploration_output.h - prints the totals of the model checker for a terminal. */
#ifndef EXPLORATION_OUTPUT_H
#define EXPLORATION_OUTPUT_H

#include "search/judge/exploration.h"

void exploration_print(const struct exploration *e);

#endif
