/* proposal_output.h - prints the result of `raftsim check-node --propose` to stdout. */
#ifndef PROPOSAL_OUTPUT_H
#define PROPOSAL_OUTPUT_H

#include "base/os/terminal/output.h"
#include "search/conformance/proposal.h"

void proposal_print(const struct proposal *p, enum output_format format);

#endif
