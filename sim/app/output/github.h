/* github.h - reports failures to GitHub Actions. Each gets an annotation, and a section in the step
 * summary with a sequence diagram of the shortest failing run. */
#ifndef GITHUB_H
#define GITHUB_H

#include "format.h"

/* Returns true on request, and inside a step of GitHub Actions. */
bool github_is_wanted(bool is_requested);

extern const struct format github_format;

#endif
