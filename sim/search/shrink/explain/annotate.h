/* annotate.h - makes a shrunk scenario readable: the first node to act is n1, commands have short
 * names, and comments mark the significant events. */
#ifndef ANNOTATE_H
#define ANNOTATE_H

#include "search/shrink/engine/shrinker.h"

/* Renames nodes and operations, provided that the scenario keeps its failure signature. */
void annotate_names(struct shrinker *k);
/* Adds a title, the section of the paper, comments, and the expected violation. `is_minimal`: shrinking
 * has finished, so the failure needs the faults that are left.
 * Returns false, and adds nothing, if its replay breaks a guarantee that the input kept. */
[[nodiscard]] bool annotate_scenario(struct shrinker *k, bool is_minimal);

#endif
