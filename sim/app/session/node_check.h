/* node_check.h - what the three sessions of `raftsim check-node` have in common. */
#ifndef NODE_CHECK_H
#define NODE_CHECK_H

#include "app/output/last_line.h"
#include "base/os/terminal/progress_line.h"
#include "run/scenario/requirement.h"
#include "search/campaign/job.h"
#include "search/campaign/known.h"
#include "search/triage/common_options.h"

enum { NODE_CHECK_TEXT_MAX = 4000 + NODE_NAME_SIZE };

struct subject node_check_subject(const struct common_options *o, const struct node_impl *impl);
/* Counts the failure if it is a known finding, and returns its entry; otherwise NULL. */
const struct known_entry *node_check_accept_known(const struct common_options *o,
                                                  const struct job_result *r);
/* Prints the text as an error, counts that in `line`, and returns the exit code. */
enum exit_code node_check_report_untested(const struct common_options *o, struct last_line *line,
                                          const char *text);
void node_check_show_progress(struct progress_line *p, const struct last_line *line);
/* Calls known_policy_replay() for a command without a verdict: it prints the notices, and returns their code. */
enum exit_code known_policy_verify(const struct common_options *o, const struct known_list *list,
                                   const struct node_impl *impl);

#endif
