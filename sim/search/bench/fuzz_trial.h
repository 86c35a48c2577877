/* fuzz_trial.h - runs the fuzz targets on one node, as `raftsim fuzz` does, but from an empty corpus in
 * a temporary directory. The head start of the first target is measured in CPU time. */
#ifndef FUZZ_TRIAL_H
#define FUZZ_TRIAL_H

#include "search/fuzzing/fuzzer.h"

struct fuzz_trial {
    char directory[PATH_MAX];      /* "": no trial is running. */
    struct fuzzer_options options; /* Those of the fuzzer that was started last. */
    struct fuzzer fuzzers[FUZZER_TARGETS];
    double cpu_seconds;          /* The sum over both fuzzers. */
    const struct fuzzer *finder; /* The fuzzer that found a failing input; nullptr: none. */
};

/* Returns false, with os_error set, on failure. Call fuzz_trial_stop() in either case. */
[[nodiscard]] bool fuzz_trial_start(struct fuzz_trial *t, const struct campaign *campaign,
                                    uint32_t seed);
/* Returns true while no fuzzer has exited. Does not block. */
bool fuzz_trial_poll(struct fuzz_trial *t);
/* Kills both fuzzers and removes the directory. */
void fuzz_trial_stop(struct fuzz_trial *t);

#endif
