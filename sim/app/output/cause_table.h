/* cause_table.h - the one cause that a finding names, if the facts of its run select one. */
#ifndef CAUSE_TABLE_H
#define CAUSE_TABLE_H

#include "base/common/violation.h"

struct named_cause {
    const char *name; /* In JSON, and in the headers of mutants and wrong nodes. */
    const char *text; /* One sentence. */
};

/* Both members are NULL if the violation is empty, or if its facts fit several mistakes. */
struct named_cause cause_of(const struct violation *v);

#endif
