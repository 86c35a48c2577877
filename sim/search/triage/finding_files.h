/* finding_files.h - saves the run of a finding, and shrinks it into a scenario beside that. */
#ifndef FINDING_FILES_H
#define FINDING_FILES_H

#include "finding.h"

/* Returns the file after which the others are named; nullptr: it is not saved. */
const char *finding_file(const struct finding *f);

/* Saves the run, and its scenario if it has one, unless they are saved already. Returns false after printing why. */
[[nodiscard]] bool finding_save(struct finding *f);

/* Shrinks that form of its run, within its budget or the usual one. A saved finding gets the file of the scenario. */
void finding_shrink(struct finding *f, struct shrink_input run);

#endif
