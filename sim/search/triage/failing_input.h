/* failing_input.h - replays an input at which a fuzz target has failed, and hands its run to the triage. */
#ifndef FAILING_INPUT_H
#define FAILING_INPUT_H

#include "run_file.h"
#include "search/fuzzing/fuzzer.h"
#include "search/fuzzing/near_export.h"
#include "triage.h"

struct failing_input {
    /* The caller sets these three. */
    enum fuzzer_target target;
    const char *path;     /* Borrowed. */
    bool has_named_start; /* As in near_start_open(). */

    struct job_result result; /* Of its replay. */

    /* Private. */
    struct run_file file;
    struct choice_list *record; /* nullptr for a scenario with edits, which has the next three. */
    struct near_start start;
    struct near_edits edits;
    struct near_export exported;
};

enum fuzz_replay {
    FUZZ_REPRODUCED,
    FUZZ_NOT_REPRODUCED,
    FUZZ_RULED_OUT,    /* The node has died of an action that its requirements rule out. */
    FUZZ_REPLAY_FAILED /* The cause was printed, unless it is an interrupt. */
};

/* Call failing_input_close() whatever the result is. */
enum fuzz_replay failing_input_replay(struct failing_input *input, const struct common_options *o);

/* An input whose replay has not shown the failure that the fuzz target has reported. */
struct unreproduced_input {
    const char *path;
    const struct fuzzer *fuzzer;
    struct run_end replay;
    enum node_language language;
    uint32_t replays, failures; /* In new processes; 0: they have not run. */
    bool do_replays_differ;
};

/* Emits that, if the replay differs. Further replays then show whether the node depends on its process. */
void failing_input_compare(const struct failing_input *input, const struct common_options *o,
                           const struct fuzzer *fuzzer);

/* REQUIRES: it was reproduced. */
void failing_input_report(struct failing_input *input, struct triage *t);

void failing_input_close(struct failing_input *input);

#endif
