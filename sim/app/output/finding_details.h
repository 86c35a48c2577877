/* finding_details.h - the lines below the message of a finding, which the terminal, JUnit and GitHub share. */
#ifndef FINDING_DETAILS_H
#define FINDING_DETAILS_H

#include "search/triage/finding.h"

constexpr int DETAILS_SIZE = 4 * OUTPUT_COMMAND_MAX;

/* Adds the evidence, what raftsim has seen after a suspect, and the warnings that have preceded a failure. Each line follows a
 * line break, and is indented by its depth. */
void finding_add_details(struct text *t, const struct finding *f, const struct account *run,
                         bool is_verbose);

/* Returns the line that says that a failure needs no fault, or nullptr. It precedes the message. */
const char *finding_preface(const struct finding *f);

#endif
