/* about.h - what is known of a run beside its events: where it is from, and how it ended. */
#ifndef ABOUT_H
#define ABOUT_H

#include <stdint.h>

#include "base/common/violation.h"
#include "check/describe/passed_warnings.h"
#include "node/machine/replicas.h"

/* Texts are borrowed; nullptr or empty: there is none. */
struct report_about {
    const char *title;        /* "A run of seed 42, profile swarm", or the title of the scenario. */
    const char *node, *build; /* The implementation under test. */
    const char *file;         /* The file that was run, as it was named. */
    const char *replay;       /* The command that runs it again. */
    const char *directory;    /* The working directory of that command. */
    const char *scenario;     /* The text of the scenario. */
    bool is_of_finding;       /* The command that has found the failure writes the page. */
    bool has_failed;
    char outcome[64];      /* "violation commit-quorum", "held", "stalled progress", ... */
    char text[1536];       /* The message of the finding. */
    const char *check;     /* The name of the check that failed. */
    char cause[512];       /* The line that the terminal prints about its cause. */
    char observation[512]; /* The one about the variant of a stall. */
    struct violation violation;
    char search[512]; /* What raftsim has seen after a suspect. */
    struct cited_warnings warnings;
    const char *warning_causes[PASSED_WARNINGS_MAX]; /* The usual cause of each; may be nullptr. */
    uint32_t crashed_node; /* The node in whose call the process died or hung, or 0. */
    char waits[4096];      /* Lines: what a run that has stalled waits for. */
    char backtrace[8192];  /* Lines: those of a panic. */
    char log_lines[4096];  /* Lines: the last ones that the blamed node has logged. */
    uint64_t step;         /* The last one. */
    uint64_t digest;
    /* If the caller sets this to shared memory, a replay fills it in. */
    struct replica_states *machines;
};

#endif
