/* options.h - the parsed and validated command line. */
#ifndef OPTIONS_H
#define OPTIONS_H

#include "exit_code.h"
#include "explore.h"
#include "nodes.h"
#include "output.h"
#include "scenario_job.h"

enum { OPTIONS_GIVEN_MAX = 100 };

struct command_row;
struct option_row;
struct report_format;

struct given_option {
    const struct option_row *row;
    const char *value; /* Borrowed from the command line. */
};

/* The options of all commands: each command reads its own. */
struct options {
    const struct command_row *command; /* NULL only with is_help or is_version. */
    bool is_help, is_version;
    bool is_brief;       /* With is_help: the option was -h, and not --help. */
    const char *program; /* As it was typed. */
    struct campaign campaign;
    /* detect: the chosen ones of mutant_table; without any, all of them and the correct node. */
    bool has_mutants, mutants[MUTANTS_MAX];
    bool is_node_h;         /* detect: no mutant runs through host.h. */
    uint32_t methods;       /* detect: bit i: method i of detect_trial.h. */
    uint32_t trials;        /* detect */
    uint32_t observe;       /* --level, as a value of the setting `observe`. */
    bool has_client;        /* detect */
    uint32_t shrunk_trials; /* detect: so many runs of each row are shrunk. */
    const char *out_dir;
    const char *checkout; /* adapters, line-coverage: --path; NULL: a release of the library. */
    const char *library;  /* line-coverage: --library, or NULL. */
    bool is_for_fuzzer;   /* adapters: --fuzz */
    const char *progress; /* run: the file of --continue; NULL: none. */
    const char *file;     /* The first argument that is not an option, or NULL. */
    char **files;         /* All such arguments; borrowed from the command line. */
    size_t file_count;
    bool has_node;                    /* replay: --node names an implementation. */
    struct node_problem node_problem; /* Why --node cannot be had; or empty. */
    char problem[512];                /* Why the value of another option is wrong; or empty. */
    const char *malformed_option; /* NAME=VALUE of --set, for no setting and no number; or NULL. */
    const struct node_impl *upgrade;   /* --upgrade; NULL: nodes have one build. */
    const char *base_name;             /* run: --base; NULL: none. */
    const struct node_impl *base;      /* That node, with the state machine of the campaign. */
    const char *machine;               /* --machine; NULL: that of the node, or of the file. */
    const char *model;                 /* --model; likewise. */
    enum scenario_job_verdict verdict; /* replay: --expect */
    enum check_id verdict_check;       /* replay: --expect CHECK */
    const char *output; /* shrink: where the scenario goes; NULL: to stdout. report: the
                         * file; NULL: beside the run. */
    const struct report_format *report; /* report: --format; NULL: a page. */
    const char *export;          /* run, replay: where the recorded scenario goes; NULL: nowhere. */
    bool is_explained;           /* run, replay: the export has comments. */
    const char *known;           /* The file of known findings; NULL: none. */
    bool updates_rates;          /* run, merge: that file gets the measured rates. */
    const char *junit;           /* run, replay: the file that gets JUnit XML; NULL: none. */
    bool is_github;              /* run, replay: annotations and a summary for GitHub Actions. */
    bool is_quiet;               /* run, replay: only failures are printed. */
    bool warnings_are_errors;    /* run, merge */
    bool is_written, is_checked; /* fmt: -w, --check */
    enum output_format format;
    uint32_t explore_nodes;               /* explore: the size of a new cluster. */
    struct bounds bounds;                 /* explore */
    struct explore_limits explore_limits; /* explore */
    bool quick;                           /* bench */
    bool no_fork;                         /* replay */
    bool has_trace;                       /* run, replay: print a trace. */
    uint64_t trace_until;       /* The step after which the trace ends; 0: the end of the run. */
    uint32_t trace_last;        /* Print only so many of its last lines; 0: all. */
    node_set trace_nodes;       /* Only actions of these nodes; 0: of all. */
    bool trace_logs;            /* It shows the log of a node whenever that changes. */
    bool has_coverage;          /* run, merge: print the coverage table. */
    bool is_verbose;            /* A finding includes its last actions and the node states. */
    uint32_t shrink_workers;    /* The value of --jobs; 0: it was not given. */
    bool rechecks;              /* run */
    bool proposes;              /* check-node */
    bool has_threads;           /* new-node */
    bool no_shrink;             /* run, report */
    bool has_seeds, has_checks; /* run: --seed or --seeds, and --check, were given. */
    bool has_bare_seeds;        /* The value of --seeds is a number, and not a range. */
    /* lab, line-coverage: the options to pass on, in their order. The count includes those that did
     * not fit. */
    struct given_option given[OPTIONS_GIVEN_MAX];
    size_t given_count;
};

#endif
