/* benchmark_scenario.h - the scenario of a recovery benchmark, for one node and one seed.
 *
 * Each benchmark is a file in scenarios/recovery or in followers/, which the build embeds. Its first line is its
 * title. The second is `assumes`, so that a replay of the file fails no slow node; a benchmark omits that line.
 * The set-up builds the state that matters, and all that follows `end setup` is measured. */
#ifndef BENCHMARK_SCENARIO_H
#define BENCHMARK_SCENARIO_H

#include "base/common/embedded_text.h"
#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"

enum {
    BENCHMARK_COUNT = 26,
    BENCHMARK_LIMIT_TIMEOUTS =
        200 /* The `within 30s` of the files, in shortest election timeouts. */
};

/* They are in the order of meson.build. */
extern const struct embedded_text benchmark_texts[];

/* With `is_checked`, the scenario has the campaign's checks of safety. Otherwise only a panic or a crash fails it.
 * Returns false if the settings of the campaign conflict with the file. Otherwise the caller frees `out`. */
bool benchmark_scenario(const struct campaign *c, size_t index, uint64_t seed, bool is_checked,
                        struct scenario *out);

#endif
