/* real_inputs.h - the real files that a run has read. No seed determines them, so a finding names their hash,
 * and a saved run lists them. */
#ifndef REAL_INPUTS_H
#define REAL_INPUTS_H

#include "base/common/text.h"
#include "base/common/violation.h"

/* Mixes the contents of the file into `hash`. Returns false, and sets errno, if it cannot be read. */
[[nodiscard]] bool real_input_hash(const char *path, uint64_t *hash);

void real_inputs_forget(void); /* Begins a new run. */
void real_inputs_note(const char *path);
void real_inputs_cite(struct violation *);

/* A list of them is a text, in which each line has a hash and a path. It includes the directories, whose hash covers
 * their names. While a list is kept, each run in a child of this process replaces it. */
void real_inputs_keep_list(bool is_kept);
/* Returns nullptr if the list is empty. The result is valid while the list is kept. */
char *real_inputs_list(void);
/* Adds a line that starts with `before` for each of the first inputs in `list` that are no longer the same. An input
 * has only moved if the kept list has its hash. Returns their number. */
uint32_t real_inputs_add_changed(const char *list, const char *before, struct text *out);

#endif
