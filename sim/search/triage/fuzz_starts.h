/* fuzz_starts.h - the scenarios on the command line of `raftsim fuzz`. */
#ifndef FUZZ_STARTS_H
#define FUZZ_STARTS_H

#include "common_options.h"
#include "run/scenario/file_list.h"

/* Without scenarios, it is all zeros. */
struct fuzz_starts {
    struct file_list files;
    struct fuzz_start {
        char *input;         /* Owned (near_input.h). */
        const char *missing; /* Why it is skipped, as in struct near_start; nullptr: it is not. */
    } *items;                /* Owned: one for each file. */
    size_t fitting;
    uint64_t hash; /* Of those that fit. */
};

/* Returns true for a file, a name that ends in .scn, and a directory of scenarios that is no corpus. */
bool fuzz_starts_are_meant(char *path);
/* As in `replay`, the scenarios name the node unless --node does, so this may change the campaign's node.
 * Returns false, after printing why, if a file is unusable. The caller frees `out` in either case. */
[[nodiscard]] bool fuzz_starts_read(struct common_options *o, char **paths, size_t count,
                                    struct fuzz_starts *out);
void fuzz_starts_free(struct fuzz_starts *starts);

#endif
