/* behaviour.h - reports to the fuzzer what a cluster does (feedback.h). */
#ifndef BEHAVIOUR_H
#define BEHAVIOUR_H

#include "search/fuzzing/change_sequences.h"

/* Reports that an input has begun. libFuzzer 14 exits if its first input has no coverage at all. */
void behaviour_note_input(void);
/* Reports the present state: few bits about roles, terms, logs and faults. Which node is which does
 * not matter. */
void behaviour_note(const struct cluster *c);
/* Reports what has happened in the whole run, and how often (coverage_point.h). */
void behaviour_note_counts(const struct cluster *c);
/* Reports the sequences of changes that the run has had, in place of its states. */
void behaviour_note_sequences(const struct change_sequences *s);

#endif
