/* saved_run.h - a run as a file: build, configuration, list of choices, and outcome.
 *
 *     raftsim-run 1                         text, compressed with gzip; plain text is read as well
 *     build 1f0c9a7be2d4-log256
 *     node mutant:C01
 *     check election-safety                 each check that was on
 *     ...
 *     origin seed 42, profile swarm
 *     nodes 5                               each field of the configuration (config.h)
 *     ...
 *     option max-inflight 4                 each option of the node that is not at its default
 *     ignore pre-vote/vote-refused          each signature that does not end the run (ignored.h)
 *     outcome violation commit-quorum
 *     text n1 leads term 3 ...
 *     at-step 1873
 *     digest 0123456789abcdef
 *     choices 4711
 *     latency 258 9001 4321                 label, subject, bound, value
 *     ...
 *     actions 812                           bytes: the run as a scenario in mode manual (export.h)
 *     title "A run of seed 42, profile swarm"
 *     ...
 *     inputs 96                             bytes: the real files that an executable has read (real_inputs.h)
 *     ...
 *     end
 *
 * The choices lead to the same run on the same build alone. Another build uses the actions, if the run has any.
 *
 * An input of the fuzzer is a saved run, too: one line, then bytes, which sim/search/fuzzing/input.h
 * describes.
 *
 *     raftsim-bytes 3 1f0c9a7be2d4-log256 raft
 *     ... */
#ifndef SAVED_RUN_H
#define SAVED_RUN_H

#include "base/common/choice.h"
#include "base/common/config.h"
#include "node/catalog/node_name.h"
#include "run.h"

constexpr int SAVED_RUN_VERSION = 1;
constexpr int SAVED_RUN_BYTES_VERSION = 3;

struct saved_run {
    char build[64];
    char node[NODE_NAME_SIZE]; /* The name of the implementation. */
    char origin[64];           /* The origin of the choices, such as "seed 42, profile swarm". */
    check_set enabled;         /* Checks. */
    struct cluster_config config;
    char outcome[64]; /* "held", "violation NAME", "stalled progress", "aborted SIGABRT", ... */
    char text[256];   /* One sentence. */
    uint64_t at_step, digest;
    struct choice_list choices; /* Its items are owned after saved_run_load. */
    char *actions;              /* Text; nullptr: it has none. Owned after saved_run_load. */
    char *inputs;               /* As in real_inputs.h; nullptr: it has none. Owned likewise. */
    bool is_bytes;          /* It has bytes instead of choices; outcome and digest are unknown. */
    uint32_t bytes_version; /* The format of the bytes. */
    uint8_t *bytes;         /* Owned after saved_run_load. */
    size_t size;
};

struct saved_run_error {
    char text[320]; /* "FILE:LINE:COLUMN: what is wrong; what was expected" */
};

/* Replaces an older file at the path only when the whole new file is durable. */
[[nodiscard]] bool saved_run_save(const char *path, const struct saved_run *a,
                                  struct saved_run_error *error);
/* Finds the path "DIRECTORY/STEM.run", or with "-2", "-3", ... after the stem: the first one at
 * which there is no file, or a saved run of the same node, seed, checks and configuration, which
 * the new one may replace. The scenario and the report beside it must be replaceable too. */
[[nodiscard]] bool saved_run_path(const char *directory, const char *stem,
                                  const struct saved_run *a, char *path, size_t size,
                                  struct saved_run_error *error);
/* Loads the whole file or nothing: on an error there is nothing to free. */
[[nodiscard]] bool saved_run_load(const char *path, struct saved_run *a,
                                  struct saved_run_error *error);
void saved_run_free(struct saved_run *a);

/* Copies format, build and node from the line "raftsim-bytes 3 BUILD NODE\n" at the front, and returns the
 * length of the line; 0 when there is no such line. */
size_t saved_run_bytes_head(const uint8_t *bytes, size_t size, struct saved_run *a);

/* True for the run that a search has found after an early warning. */
static inline bool saved_run_has_only_actions(const struct saved_run *a) {
    return a->actions != nullptr && a->choices.count == 0 && a->at_step > 0;
}

#endif
