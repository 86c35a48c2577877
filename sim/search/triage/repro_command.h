/* repro_command.h - the command that reproduces a seed, and the file names of a finding. */
#ifndef REPRO_COMMAND_H
#define REPRO_COMMAND_H

#include "base/common/text.h"
#include "common_options.h"
#include "finding.h"

/* Adds the options that reproduce any seed of the campaign, each after a space. */
void repro_add_options(const struct campaign *campaign, struct text *out);
/* Adds those of them that name the code under test. */
void repro_add_node(const struct node_impl *impl, struct text *out);
/* Adds those that select its runs, and are not the default. */
void repro_add_selection(const struct campaign *campaign, struct text *out);

/* Adds --check, unless all checks are enabled. */
void repro_add_checks(const struct campaign *campaign, struct text *out);
/* Adds --level, if it lowers the level, and --ignore for each of those signatures. */

void repro_add_relaxations(const struct common_options *o, const struct ignored *ignored,
                           struct text *out);

/* Adds the command that reproduces this seed: `program` as it was typed, quoted for a shell, with
 * every option that affects the result. */
void repro_command(const struct campaign *campaign, const char *program, uint64_t seed,
                   struct text *out);
/* Adds the command of the same campaign with only the rules that assume no design. */
void repro_with_paper(const struct campaign *campaign, const char *program, struct text *out);

/* Returns the options of that command other than the seed, or nullptr if they are too long. The text is
 * valid until the next call. */
const char *repro_options(const struct campaign *campaign);

/* Adds the name of the node as a part of a file name: "C01" for a mutant. */
void repro_node_name(const struct node_impl *impl, struct text *out);
/* Adds a name such as "C01-seed-3-commit-quorum": the node, the profile if it is not the default,
 * the seed, and the check or the kind of the finding. */
void repro_file_stem(const struct campaign *campaign, const struct outcome *outcome,
                     struct text *out);

/* Returns the options on which the rate of a known finding depends, to be freed. The text is empty
 * for the default campaign. */
char *repro_sampling(const struct campaign *campaign);

/* Adds the command that replays the failed seed of a scenario after those seeds. */
void repro_scenario(const struct finding *f, const char *program, const struct seed_list *after,
                    struct text *out);
/* Returns the command that writes its HTML report, which is valid until the next call, or nullptr if the
 * run depends on an option that `report` does not have. */
const char *repro_scenario_report(const struct finding *f);

#endif
