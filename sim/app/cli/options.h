/* options.h - the parsed and validated command line. */
#ifndef OPTIONS_H
#define OPTIONS_H

#include "app/output/format.h"
#include "search/campaign/job.h"
#include "search/explore/explore.h"
#include "search/triage/common_options.h"

constexpr int OPTIONS_GIVEN_MAX = 100;

struct command_row;
struct option_row;
struct report_format;

struct given_option {
    const struct option_row *row;
    const char *value; /* Borrowed from the command line. */
};

/* The options of all commands: each command reads its own. */
struct options {
    const struct command_row *command; /* nullptr only with is_help or is_version. */
    bool is_help, is_version;
    bool is_brief; /* With is_help: the option was -h, and not --help. */
    struct common_options common;
    struct printing printing;
    /* detect: the chosen ones of mutant_table; without any, all of them and the correct node. */
    bool has_mutants, mutants[MUTANTS_MAX];
    bool is_node_h;         /* detect: no mutant runs through host.h. */
    uint32_t methods;       /* detect: bit i: method i of detect_trial.h. */
    uint32_t trials;        /* detect */
    bool has_client;        /* detect */
    uint32_t shrunk_trials; /* detect: so many runs of each row are shrunk. */
    const char *checkout; /* adapters, line-coverage: --path; nullptr: a release of the library. */
    const char *library;  /* line-coverage: --library, or nullptr. */
    bool is_for_fuzzer;   /* adapters: --fuzz */
    const char *progress; /* run, explore: the file of --continue; nullptr: none. */
    const char *file;     /* The first argument that is not an option, or nullptr. */
    char **files;         /* All such arguments; borrowed from the command line. */
    size_t file_count;
    struct node_problem node_problem; /* Why --node cannot be had; or empty. */
    char problem[512];                /* Why the value of another option is wrong; or empty. */
    const char
        *malformed_option; /* NAME=VALUE of --set, for no setting and no number; or nullptr. */
    const struct node_impl *upgrade; /* --upgrade; nullptr: nodes have one build. */
    const char *base_name;           /* run: --base; nullptr: none. */
    const struct node_impl *base;    /* That node, with the state machine of the campaign. */
    enum job_verdict verdict;        /* replay: --expect */
    enum check_id verdict_check;     /* replay: --expect CHECK */
    const char *output; /* shrink: where the scenario goes; nullptr: to stdout. report: the
                         * file; nullptr: beside the run. */
    const struct report_format *report;   /* report: --format; nullptr: a page. */
    bool is_written, is_checked;          /* fmt: -w, --check */
    uint32_t explore_nodes;               /* explore: the size of a new cluster. */
    struct bounds bounds;                 /* explore */
    struct explore_limits explore_limits; /* explore */
    bool quick;                           /* bench */
    bool rechecks;                        /* run */
    bool proposes;                        /* check-node */
    bool has_threads;                     /* new-node */
    bool has_bare_seeds;                  /* The value of --seeds is a number, and not a range. */
    /* lab, line-coverage: the options to pass on, in their order. The count includes those that did
     * not fit. */
    struct given_option given[OPTIONS_GIVEN_MAX];
    size_t given_count;
};

#endif
