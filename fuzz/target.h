/* target.h - what fuzz_cluster and fuzz_actions share: their options, and the lines that they print for
 * `raftsim fuzz` (sim/search/fuzzing/fuzzer.h). libFuzzer ignores options that start with two dashes:
 *
 *     --build=ID         rejects the call unless the target has this build id
 *     --node=NAME        the node, as in a saved run (default: $RAFTSIM_NODE, or raft)
 *     --request=TEXT     the values of --nodes and --set, as in input.h
 *     --check=NAME       enables only the named checks, or the rules of `paper`; may be repeated
 *     --ignore=SIGNATURE lets a run continue past such a violation; may be repeated
 *     --accept=PATTERN   counts a violation with such a signature, and continues; may be repeated
 *     --when=CONDITIONS  limits the preceding --accept to runs that meet them (known_condition.h)
 *     --harmless         lets a run continue past what the preceding --accept accepts
 *     --keep-going       saves the input of a new signature beside libFuzzer's findings, and continues
 *     --named            fuzz_actions takes its starts as the user's own (near_start.h)
 *     --beside=COUNT     takes only a share of the time of that many other fuzzers */
#ifndef TARGET_H
#define TARGET_H

#include "search/fuzzing/input.h"

/* The result for an input that libFuzzer should keep out of the corpus; before version 15 it ignores
 * the result. Honggfuzz exits at any result but 0, which .clusterfuzzlite/build.sh therefore sets. */
#ifndef REJECTED
#define REJECTED (-1)
#endif

struct target {
    const char *node, *request;
    struct campaign campaign;
    struct simulator simulator;
    struct ignored ignored; /* What every run begins with. */
    bool has_named_starts;
    uint32_t other_fuzzers; /* The value of --beside; 0: it was not given. */
};
extern struct target target;

/* Exits with status 2 if an option is invalid. */
void target_initialize(int argc, char **argv);
/* Must be called first for every input, which is borrowed until its run ends. */
void target_begin_input(const uint8_t *data, size_t size);
/* Returns true if the violation is harmless, and was added to `ignored`. The input must run again. */
bool target_ignores(const struct violation *violation, struct ignored *ignored);
/* Counts the run, and returns the result for libFuzzer. Without --keep-going, it aborts at a violation
 * that is not accepted, so that libFuzzer saves the input. */
int target_end_run(const struct violation *violation, bool is_undecided, uint64_t steps);
/* With --beside, sleeps after each slice of work, so that the target gets this share of the time of the other
 * fuzzers. Returns true at the end of a slice. */
bool target_keep_to_share(double share);

#endif
