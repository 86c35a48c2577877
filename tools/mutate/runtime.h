/* runtime.h - records the outcomes of the checks in a copy that scratch.py has instrumented. */
#ifndef MUTATE_RUNTIME_H
#define MUTATE_RUNTIME_H

/* It has one byte for each outcome, which is set once that has occurred. */
extern unsigned char *mutate_record;
/* The outcome of a condition that is replaced by its opposite, or -1. */
extern long mutate_suppressed;

/* The outcome `first` means that the condition is false, and the next one that it is true. */
static inline _Bool mutate_condition(long first, _Bool value) {
    mutate_record[first + value] = 1;
    return value != (first + value == mutate_suppressed);
}

#endif
