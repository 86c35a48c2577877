/* fault_table.h - describes the faults that the statement `faults` can name, for `raftsim list`. */
#ifndef FAULT_TABLE_H
#define FAULT_TABLE_H

#include "base/common/choice_table.h"

struct fault_row {
    const char *statement; /* It injects the fault at an exact point. */
    const char *chance;    /* When a random one can happen. */
    const char *effect;
};

/* Only the labels of the kind CHOICE_KIND_FAULT have a row. */
extern const struct fault_row fault_table[CHOICE_LABEL_COUNT];

#endif
