/* benchmark_scenario.h - the scenario of a benchmark (benchmark_table.h), for one node and one seed.
 *
 * The first line of a file in scenarios/recovery is its title. The second is `assumes`, so that a replay of the file fails
 * no slow node; a benchmark omits that line. A comment marks the first measured statement, as it does in a cell. */
#ifndef BENCHMARK_SCENARIO_H
#define BENCHMARK_SCENARIO_H

#include "benchmark_table.h"
#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"

/* The `within 30s` of the scenarios, in shortest election timeouts. */
constexpr int BENCHMARK_LIMIT_TIMEOUTS = 200;

/* With `is_checked`, the scenario has the campaign's checks of safety. Otherwise only a panic or a crash fails it.
 * Returns false if the settings of the campaign conflict with the benchmark. Otherwise the caller frees `out`. */
[[nodiscard]] bool benchmark_scenario(const struct campaign *c, size_t index, uint64_t seed,
                                      bool is_checked, struct scenario *out);
/* Returns the index of the statement at which the measurement begins. */
size_t benchmark_first_measured(const struct scenario *s);

#endif
