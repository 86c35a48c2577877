/* counterexample.h - writes the path to a failure as a scenario. */
#ifndef COUNTEREXAMPLE_H
#define COUNTEREXAMPLE_H

#include "base/common/store.h"
#include "explore.h"
#include "run/scenario/scenario.h"
#include "search/campaign/outcome.h"

/* Returns the failure with which explore_run() has ended. `place` and `crash` are the records that
 * the cluster and crash_keep() filled during the search. Call this first, because the other
 * functions overwrite the simulator. */
struct outcome counterexample_finding(const struct explorer *x, const struct cluster_place *place,
                                      const struct crash *crash);

/* Appends the path to the scenario from which the search started. That scenario has no expectation
 * and uses `set disk manual`. A replay of the result ends with the same failure. Overwrites the
 * simulator. REQUIRES: explore_run() has ended with a violation, a crash or a hang. */
void counterexample_add(struct explorer *x, struct scenario *s);
/* Calls counterexample_add(), and writes the scenario to a file, as a kept test unless a node hangs. `text` receives
 * the content, or nullptr, which the caller frees even after a failure. */
[[nodiscard]] bool counterexample_save(struct explorer *x, const struct outcome *outcome,
                                       struct scenario *s, const char *path, char **text,
                                       struct store_error *error);

#endif
