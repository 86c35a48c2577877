/* known_policy.h - applies the file of --known to a command: loads it, replays the scenarios of its
 * entries, and tests their rates. */
#ifndef KNOWN_POLICY_H
#define KNOWN_POLICY_H

#include "common_options.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"

/* Loads the file of --known, if there is one. Returns false, after printing why, if it is invalid.
 * Otherwise the caller frees the list. */
[[nodiscard]] bool known_policy_load(const struct common_options *o, struct known_list *out);

/* Replays the scenarios on that node, and adds a notice for each one that its entry does not accept.
 * With --warnings-as-errors a stale entry is an error, and a stall must reach its limit.
 * Returns another code than EXIT_PASSED, after printing why, if a scenario could not be replayed, or
 * a condition does not fit the node. */
enum exit_code known_policy_replay(const struct common_options *o, const struct known_list *list,
                                   const struct node_impl *impl, struct verdict *v);

/* Ends a campaign or a merge: rewrites the rates for --update-rates, or else reports each one that was
 * exceeded, and each hit of an entry with the rate 0. For such an entry, `investigate` adds what the user should look at. */
void known_policy_apply_rates(const struct common_options *o, const struct campaign *c,
                              const struct campaign_result *r, struct verdict *v,
                              void (*investigate)(void *context, const struct known_entry *entry,
                                                  struct text *advice),
                              void *context);
/* Adds the advice for runs that were not shrunk: their seeds, and the command that shrinks one. */
void known_policy_advise(const char *program, const struct campaign *c,
                         const struct known_entry *entry, struct text *advice);

/* Returns the signatures that the campaign's run of that seed ignores by the time that it ends, or
 * reaches a finding of `until`, which may be nullptr. */
struct ignored known_policy_ignored(const struct campaign *c, uint64_t seed,
                                    const struct known_entry *until);
/* Applies --max-undecided. The share of a shard is left to `merge`, like its rates. */
void known_policy_check_undecided(const struct common_options *o, const struct campaign *c,
                                  const struct campaign_result *r, struct verdict *v);

#endif
