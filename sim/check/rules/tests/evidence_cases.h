/* evidence_cases.h - tests of the message and the evidence of a violation.
 *
 * A script on the nodes of scripted.h marks its events with letters. The expected output writes "$a" for
 * the step that was marked with 'a', and "$z" for the last step. */
#ifndef EVIDENCE_CASES_H
#define EVIDENCE_CASES_H

#include <stddef.h>

struct evidence_case {
    void (*script)(void);
    const char *output; /* The signature, the message and the evidence, as lines. */
};

/* Marks the last step. */
void mark(char letter);
void evidence_cases_run(const struct evidence_case *cases, size_t count);

#endif
