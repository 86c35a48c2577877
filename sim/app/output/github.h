/* github.h - reports failures to GitHub Actions. Each gets an annotation, and a section in the step
 * summary with a sequence diagram of the shortest failing run. */
#ifndef GITHUB_H
#define GITHUB_H

#include "finding_output.h"
#include "scenario_report.h"
#include "search/campaign/verdict.h"
#include "search/compare/differential.h"

/* Returns true on request, and inside a step of GitHub Actions. */
bool github_is_wanted(bool is_requested);

/* GitHub shows no more annotations per step than this. `nth` counts failures from 1. */
constexpr int GITHUB_ANNOTATIONS_MAX = 10;

/* Later findings are shown only if they have a shrunk scenario, as the first of each group has. */
void github_show_finding(uint64_t nth, const struct finding *f);
void github_show_scenario(enum output_format format, uint64_t nth,
                          const struct scenario_report *report);
/* For a new finding of a shard, which `merge` has confirmed. `again` may be nullptr. */
void github_show_merged(enum output_format format, const char *signature, const char *text,
                        const char *again);
/* Adds the tables of a campaign with --base to the step summary. */
void github_show_differential(const struct differential *d);
void github_show_notice(enum output_format format, const struct notice *notice);

#endif
