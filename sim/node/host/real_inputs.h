/* real_inputs.h - the real files that a run has read. No seed determines them, so a finding names their hash. */
#ifndef REAL_INPUTS_H
#define REAL_INPUTS_H

#include "base/common/violation.h"

/* Mixes the contents of the file into `hash`. Returns false, and sets errno, if it cannot be read. */
bool real_input_hash(const char *path, uint64_t *hash);

void real_inputs_forget(void); /* Begins a new run. */
void real_inputs_note(const char *path);
void real_inputs_cite(struct violation *);

#endif
