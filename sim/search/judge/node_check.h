/* node_check.h - raftsim check-node: the conformance tests and the benchmarks, the known bugs, or a proposal.
 * The campaign of the options has the node and the known findings. Each function concludes the verdict. */
#ifndef NODE_CHECK_H
#define NODE_CHECK_H

#include "search/campaign/verdict.h"
#include "search/conformance/proposal.h"
#include "search/triage/common_options.h"

/* These replay a suite. Its tests and its summary go to the printer. */
void node_check_conformance(const struct common_options *o, struct verdict *v);
/* `typed_name` is that of the node in the commands that replay a scenario. */
void node_check_known_bugs(const struct common_options *o, const char *typed_name,
                           struct verdict *v);

/* The node must be one of host.h. Returns false if the search has not ended. The caller frees the proposal in either case. */
[[nodiscard]] bool node_check_propose(const struct common_options *o, struct verdict *v,
                                      struct proposal *out);

#endif
