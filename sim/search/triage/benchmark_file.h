/* benchmark_file.h - saves runs of the recovery benchmarks as scenarios. */
#ifndef BENCHMARK_FILE_H
#define BENCHMARK_FILE_H

#include "common_options.h"

struct benchmark_choice {
    size_t index;
    uint64_t seed;
};

/* `is_checked` is as for benchmark_scenario(). Returns the command that replays the files, which the caller frees, or nullptr if
 * they cannot be saved. */
char *benchmark_save(const struct common_options *o, const struct benchmark_choice *runs,
                     size_t count, bool is_checked);

#endif
