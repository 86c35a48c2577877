/* benchmark_file.h - saves one run of a recovery benchmark as a scenario. */
#ifndef BENCHMARK_FILE_H
#define BENCHMARK_FILE_H

#include "common_options.h"

/* `is_checked` is as for benchmark_scenario(). Returns the command that replays the file, which the caller frees, or NULL if it cannot be saved. */
char *benchmark_save(const struct common_options *o, size_t index, uint64_t seed, bool is_checked);

#endif
