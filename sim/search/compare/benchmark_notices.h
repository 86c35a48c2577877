/* benchmark_notices.h - the errors and warnings that follow from the recovery benchmarks. */
#ifndef BENCHMARK_NOTICES_H
#define BENCHMARK_NOTICES_H

#include "benchmark_pair.h"
#include "search/campaign/verdict.h"
#include "service.h"

extern const struct figure_words {
    const char *name, *unit;
} figure_words[FIGURE_COUNT];

struct mean {
    char text[24];
};
/* Returns the mean in the unit of its figure. */
struct mean benchmark_mean(const struct benchmark_figures *f, enum figure figure);

/* Adds a warning for each figure that has become worse, and an error for each new crash. */
void benchmark_pairs_add_notices(const struct benchmark_pairs *pairs, struct verdict *v);
/* Adds the warning. `again` replays its runs, or is nullptr. */
void benchmark_add_poor_service(const struct poor_service *s, const char *again, struct verdict *v);
/* Adds a note if the node does not get all cells. */
void benchmark_add_selection(const struct node_impl *impl, struct verdict *v);

#endif
