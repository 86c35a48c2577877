/* common_options.h - the options that several commands share. The command line fills them in, and passes them to
 * sim/search, which gets a command's own options as further arguments. */
#ifndef COMMON_OPTIONS_H
#define COMMON_OPTIONS_H

#include "base/os/exit_code.h"
#include "base/os/terminal/output.h"
#include "node/catalog/nodes.h"
#include "search/campaign/campaign.h"

struct printer;

struct common_options {
    const char *program; /* As it was typed. */

    /* What runs. */
    struct campaign campaign;
    bool has_node;              /* --node names an implementation. */
    bool has_seeds, has_checks; /* --seed or --seeds, and --check, were given. */
    bool has_sizes;             /* --nodes was given. */
    const char *machine;        /* --machine; nullptr: that of the node, or of the file. */
    const char *model;          /* --model; likewise. */
    uint32_t observe;           /* --level, as a value of the setting `observe`. */
    bool no_fork;

    /* What fails. */
    const char *known;  /* The file of known findings; nullptr: none. */
    bool updates_rates; /* That file gets the measured rates. */
    bool warnings_are_errors;

    /* What is saved. */
    const char *out_dir;
    bool no_shrink;
    uint32_t shrink_workers; /* The value of --jobs; 0: it was not given. */
    const char *export;      /* Where the recorded scenario goes; nullptr: nowhere. */
    bool is_explained;       /* That scenario has comments. */
    const char *dump;        /* The directory for the nodes' files; nullptr: none. */
    const char *junit;       /* The file that gets JUnit XML; nullptr: none. */

    /* What is printed. */
    const struct printer *printer;
    bool is_quiet; /* No progress is shown. */
    bool has_trace;
    uint64_t trace_until; /* The step after which the trace ends; 0: the end of the run. */
    uint32_t trace_last;  /* Print only so many of its last lines; 0: all. */
    node_set trace_nodes; /* Only actions of these nodes; 0: of all. */
    bool trace_logs;      /* It shows the log of a node whenever that changes. */
};

#endif
