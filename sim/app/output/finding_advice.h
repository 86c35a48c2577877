/* finding_advice.h - the part of a finding that explains it, which campaigns and scenarios share: the
 * message, its evidence, the rule, the logs, and the commands that lead further. It goes to stdout. */
#ifndef FINDING_ADVICE_H
#define FINDING_ADVICE_H

#include "base/common/violation.h"
#include "cluster/world/circumstances.h"
#include "node/catalog/wording.h"

/* These two are output_line() and output_lines() in that wording. */
void advice_print_line(enum wording wording, const char *label, const char *text);
void advice_print_lines(enum wording wording, const char *heading, const char *lines);

/* Prints the `log_lines` of a description, which may be nullptr or empty. The wording changes only the name
 * of the node before each line. */
void advice_print_log_lines(enum wording wording, const char *lines);
/* Adds the line that says what the variant of a stall or of a safe design has observed, if there is one. */
void advice_add_observation(struct text *t, const struct violation *v);
#define CAUSE_LABEL "usual cause: "
/* Returns the cause of the violation, which may be empty, or nullptr if its facts select none. */
const char *advice_cause(const struct violation *v);
struct advice_context {
    enum wording wording;
    const char *signature;
    const char *with_paper; /* As in struct finding. */
    bool
        follows_warning; /* The finding lists one, which says more than the class of its own message. */
    bool may_lead_to_harm; /* See outcome_may_lead_to_harm(). */
    bool is_verbose;
};
/* Prints the usual cause of the finding, or else the rule that it has broken,
 * which `is_verbose` always adds. Notes if it need not have done any harm, or may stem from a status
 * that was half done. `v` may be empty. */
void advice_print_cause(const struct advice_context *advice, const struct violation *v);
/* Adds the design in which the step would be safe, if one is known, and how to make raftsim accept it. */
void advice_add_way_out(struct text *t, const struct violation *v);
/* Prints that, except to a student. */
void advice_print_way_out(enum wording wording, const char *label, const struct violation *v);
/* Notes that the run had a crash which a requirement could rule out. Only in a scenario does that
 * suggest a connection with the failure. */
void advice_print_creation_crash(enum wording wording, const struct circumstances *run);
/* Prints the table of violation_logs_write(), which may be nullptr or empty. */
void advice_print_logs(enum wording wording, const char *logs);
/* Tells a student how the names in scenarios, traces and reports relate to the peers. */
void advice_print_peer_names(enum wording wording);
/* Prints the command that explains the signature. */
void advice_print_explain(const char *program, const char *signature);
/* Prints the command that keeps the scenario or the saved run as a regression test. */
void advice_print_keep(const char *indent, const char *program, const char *path);

#endif
