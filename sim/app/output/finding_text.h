/* finding_text.h - describes a finding in the words that all output formats share. */
#ifndef FINDING_TEXT_H
#define FINDING_TEXT_H

#include "nondeterminism.h"
#include "output.h"
#include "run/seed/trace.h"
#include "search/campaign/campaign.h"
#include "search/shrink/engine/signature.h"

/* The facts that accompany a finding. All are borrowed, and NULL means that there is none. */
struct finding_context {
    const char *node, *build;                 /* Required. */
    const char *origin;                       /* Required; for example "seed 42, profile swarm". */
    const char *profile;                      /* The kind of run that its seed has. */
    const struct option_values *node_options; /* Those of the run that are not the default. */
    const char *program;                      /* The name of the program, as it was typed. */
    const char *saved_run;                    /* The path of the saved run. */
    const char *report;                       /* The path of the HTML report. */
    const char *scenario;                     /* The path of the shrunk scenario. */
    const char *scenario_text;                /* Its text. */
    const struct signature *scenario_failure; /* Its failure, with its nodes, indexes and steps. */
    const struct description *scenario_description; /* Required with that failure. */
    bool has_other_scenario;                        /* It was shrunk from another run. */
    const char *continuation; /* The text of the scenario that confirms its failure. */
    const char *shrink_again; /* The command that resumes an unfinished shrink. */
    const char *again;        /* The command that reproduces the run from its seed. */
    const char *with_paper;   /* That of its campaign, with only the rules that assume no design. */
    const struct description *description; /* The final state of the cluster; may be empty. */
    bool is_verbose;                /* The text includes the rule, the logs and the original run. */
    const struct trace_ring *trace; /* The last actions; may be empty. */
    const struct nondeterminism *nondeterminism; /* The diagnosis of a divergence. */
    const char *start,
        *changes;       /* The scenario that the fuzzer has edited, and a line for each change. */
    bool is_random_run; /* The fuzzer has drawn the run, and edited no scenario for it. */
    const struct known_list *known; /* The entries that have not accepted it. */
};

struct finding_text {
    char outcome[64]; /* As in a saved run: "violation commit-quorum", "aborted SIGABRT", "held". */
    char message[3 * OUTPUT_TEXT_MAX]; /* That of a divergence also names both runs. */
};
/* NULL stands for a run that passed. */
struct finding_text finding_describe(const struct finding *finding);

/* Returns the name of the event that the node was handling. */
const char *finding_event_name(const struct cluster_place *place);

/* The section of the paper, or the header, that a text cites for the violation; NULL: none. */
const char *finding_section(const struct violation *v);
/* Adds each piece of evidence, and each packet, after a line break. */
void finding_add_evidence(struct text *t, const struct violation *v);

/* How a new finding relates to a file of known findings. Each text may be empty. */
struct finding_known {
    char unmet[OUTPUT_COMMAND_MAX]; /* A line for each entry that has its signature. */
    char line[OUTPUT_COMMAND_MAX];  /* The entry that a user can add to accept it. */
};
/* `list` and `shrunk` may be NULL. */
void finding_relate(const struct known_list *list, const char *signature,
                    const struct circumstances *run, const struct signature *shrunk,
                    struct finding_known *out);
void finding_relate_in(const struct finding *finding, const struct finding_context *context,
                       struct finding_known *out);
/* True if the user has given a file of known findings. Others are not advised to accept a bug. */
bool finding_has_known_file(const struct known_list *list);

#endif
