/* guide.h - tells the author of an adapter what raftsim cannot check yet, and what would enable it. */
#ifndef GUIDE_H
#define GUIDE_H

#include <stdio.h>

#include "base/common/text.h"
#include "base/common/violation.h"
#include "raftsim/node.h"

/* Prints the level of the run, the checks that it leaves off, and what the node could report or
 * declare next. Prints nothing for a node of node.h with all its checks. */
void guide_print(FILE *out, const struct node_impl *impl, enum level level);

/* Adds the one thing that the node should report or declare next, as the rest of a sentence. Adds nothing
 * if there is none. `propose` is the command that tries the flags which need no code. */
void guide_add_next(struct text *out, const struct node_impl *impl, enum level level,
                    const char *propose);

#endif
