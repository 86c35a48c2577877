/* fuzzer.h - runs a libFuzzer target in a child process and parses its output. fuzz/target.h describes
 * the other side.
 *
 *     #4096 pulse  cov: 1874 ft: 8540 corp: 698/270Kb ...     --> inputs
 *     raftsim-totals 4090 2 5120345                            --> totals
 *     raftsim-accepted 0 vote-once/second-vote                 --> on_accepted
 *     vote-once: n2 votes for n3 in term 4, after n1           --> check, failure
 *     raftsim-signature vote-once/second-vote                  --> signature
 *     raftsim-detail step 31: n2 voted for n1                  --> failure
 *     Test unit written to corpus/failing/crash-0f3a...        --> finding
 *     raftsim-saved corpus/failing/violation-512-0             --> finding, has_continued */
#ifndef FUZZER_H
#define FUZZER_H

#include <limits.h>
#include <stdio.h>

#include "base/common/case_counts.h"
#include "base/os/subprocess.h"
#include "search/campaign/campaign_parameters.h"
#include "search/campaign/outcome.h"

/* The fuzz targets find different bugs. */
enum fuzzer_target {
    FUZZER_PLANS,   /* An input is the plan of a timed run. */
    FUZZER_ACTIONS, /* An input is a scenario with edits. */
    FUZZER_TARGETS
};

/* The edits of the bundled scenarios start this much later, because plans find most bugs within that time. */
#define FUZZER_HEAD_START_SECONDS 0.5

struct fuzzer_options {
    enum fuzzer_target target;
    const struct campaign *campaign; /* Supplies the node, the checks, --nodes and --set. */
    const char *corpus;              /* Fuzzers may share it; see corpus.h. */
    bool
        keeps_going; /* The fuzzer continues after any violation, and reports each signature once. */
    uint32_t other_fuzzers; /* The fuzzer gets a share of the time of so many; 0: a whole CPU. */
    bool has_named_starts;  /* As in near_start.h. */
    uint32_t seed;          /* 0: libFuzzer picks one. */
    /* The fuzzer continues after a violation that one of these accepts, and fuzzer_poll() passes the
     * index of the first such one to `on_accepted`. */
    const struct fuzzer_accepted {
        const char *pattern;
        const struct conditions *conditions; /* May be nullptr. */
        bool is_harmless;                    /* The run continues, too. */
    } *accepted;
    size_t accepted_count;
    void (*on_accepted)(void *context, size_t index, const char *signature, bool has_ended);
    void *context;
};

struct fuzzer_totals {
    uint64_t passed, undecided; /* Runs. */
    uint64_t steps;
    struct case_counts cases; /* The uses of exemptions are left out. */
};

struct fuzzer {
    struct subprocess process;
    struct fuzzer_totals totals;
    double totals_time;                    /* When it started, or last reported its totals. */
    uint64_t inputs;                       /* The size of its corpus. */
    enum check_id check;                   /* The check that fired; CHECK_COUNT: none. */
    char signature[OUTCOME_SIGNATURE_MAX]; /* That of its violation; "": it is unknown. */
    char failure[8192];                    /* The lines of its message, evidence and backtrace. */
    char finding[PATH_MAX];                /* The path of the failing input; "": none. */
    bool has_continued;      /* It has survived that finding, which the next poll forgets. */
    char line[3 * PATH_MAX]; /* The current or last line of its output. */
    /* Private. */
    size_t length;
    FILE *output; /* A pipe from the process; nullptr once all of it has been read. */
    void (*on_accepted)(void *context, size_t index, const char *signature, bool has_ended);
    void *context;
};

/* What a user must do if the targets are missing, or lack libFuzzer. */
#define FUZZER_INSTALL_ADVICE                                                                      \
    "install clang-22 and libclang-rt-22-dev (Fedora: clang and compiler-rt); then, in a clone, "  \
    "run "                                                                                         \
    "'./dev fuzz' for build/raftsim, or 'pipx install --force .' for an installed raftsim"

/* Returns true if the fuzz targets exist, in a build directory or installed. */
bool fuzzer_has_targets(void);
/* Returns true if the targets exist and were built with libFuzzer. */
bool fuzzer_is_built(void);

/* Creates the directories and starts the target, which has no time limit. Returns false, with os_error set, on failure. */
[[nodiscard]] bool fuzzer_start(struct fuzzer *f, const struct fuzzer_options *options);
/* Parses new output without blocking, up to a finding after which the fuzzer has continued. Returns false
 * once it has ended, and all its output is parsed. */
bool fuzzer_poll(struct fuzzer *f);
/* Kills the fuzzer if it is running. Further polls still get its last output. */
void fuzzer_stop(struct fuzzer *f);

#endif
