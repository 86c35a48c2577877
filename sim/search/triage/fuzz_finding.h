/* fuzz_finding.h - replays, saves, shrinks and prints a failing input of the fuzzer. */
#ifndef FUZZ_FINDING_H
#define FUZZ_FINDING_H

#include "finding.h"
#include "run_file.h"
#include "search/fuzzing/fuzzer.h"
#include "search/fuzzing/near_export.h"
#include "tracing.h"

struct failing_input {
    enum fuzzer_target target;
    const char *path;     /* Borrowed. */
    bool has_named_start; /* As in near_start_open(). */
};

struct fuzz_finding {
    struct outcome outcome;
    /* Private. */
    struct failing_input input;
    struct run_file file;
    struct choice_list *record; /* nullptr for a scenario with edits, which has the next three. */
    struct near_start start;
    struct near_edits edits;
    struct near_export exported;
    struct description description;
    struct tracing tracing;
};

enum fuzz_replay {
    FUZZ_REPRODUCED,
    FUZZ_NOT_REPRODUCED,
    FUZZ_RULED_OUT,    /* The node has died of an action that its requirements rule out. */
    FUZZ_REPLAY_FAILED /* The cause was printed, unless it is an interrupt. */
};

/* Call fuzz_finding_close() whatever the result is. */
enum fuzz_replay fuzz_finding_replay(struct fuzz_finding *f, const struct common_options *o,
                                     const struct known_list *known, struct failing_input input);
/* Prints the failure that the fuzz target has reported for its input, if the replay `f` has not shown
 * the same. Further replays then show whether the node depends on its process. */
void fuzz_finding_compare(const struct fuzz_finding *f, enum fuzz_replay replay,
                          const struct common_options *o, const struct fuzzer *fuzzer);
/* Saves a reproduced finding in the directory of --out, shrinks it, and shows it.
 * Returns false, after printing why, if it cannot be saved. */
[[nodiscard]] bool fuzz_finding_report(struct fuzz_finding *f, const struct common_options *o,
                                       const struct finding_printer *printer);
void fuzz_finding_close(struct fuzz_finding *f);

#endif
