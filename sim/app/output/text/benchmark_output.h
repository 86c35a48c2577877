/* benchmark_output.h - the figures of the recovery benchmarks, for people. */
#ifndef BENCHMARK_OUTPUT_H
#define BENCHMARK_OUTPUT_H

#include <stdio.h>

#include "search/compare/benchmark_notices.h"

/* Each prints a table: that of one build, or that of both. */
void benchmarks_print(FILE *out, const struct benchmark benchmarks[BENCHMARK_COUNT]);
void benchmark_pairs_print(FILE *out, const struct benchmark_pairs *pairs);

/* Prints a line that says how many are worse, and how many were not compared, with the largest
 * ratio of any figure to that of the base. */
void benchmark_pairs_print_counts(FILE *out, const struct benchmark_pairs *pairs);

#endif
