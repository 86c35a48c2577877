/* corpus.h - the directory in which fuzzers keep their inputs.
 *
 *     CORPUS/choices/   inputs of fuzz_cluster
 *     CORPUS/actions/   inputs of fuzz_actions
 *     CORPUS/failing/   inputs at which a fuzzer exited; no fuzzer reads them
 *     CORPUS/near-HASH/ a corpus of its own for each set of scenarios that the user has named
 *
 * corpus_adopt() links inputs of fuzz_cluster that lie in CORPUS itself into the first of these. */
#ifndef CORPUS_H
#define CORPUS_H

#include <stdint.h>

/* Links the inputs in the directory itself into `choices`, and counts them. Returns false, with errno
 * set, if one cannot be linked. */
[[nodiscard]] bool corpus_adopt(const char *directory, uint32_t *count);
/* Removes the inputs that are copies of the file `failing`, because a fuzzer that restarts would fail
 * at them again. One that the user has named is moved beside that file. Returns true if there was one. */
bool corpus_remove_copies(const char *directory, const char *failing);
/* Removes the fuzzer's empty inputs, and returns their number. They are left by a full disk, which
 * libFuzzer does not notice, or by a fuzzer that was killed while it wrote one. */
uint32_t corpus_clean(const char *directory);

#endif
