/* explanation.h - the meaning and the causes of findings (explanation_table.c). */
#ifndef EXPLANATION_H
#define EXPLANATION_H

#include "base/common/clue.h"

/* The findings that an explanation is about. Of the first five kinds, each is narrower than the one before. */
struct scope {
    enum scope_kind {
        SCOPE_NONE,
        SCOPE_CHECK,
        SCOPE_MESSAGE,
        SCOPE_VARIANT,
        SCOPE_FINDING,
        SCOPE_SELECTION
    } kind;
    enum check_id check;
    enum message_id message;
    enum variant_id variant;
    enum clue clue;
    const char *finding; /* The beginning of a signature. */
};

struct explanation {
    enum explanation_part {
        PART_DETAILS,
        PART_CAUSE,
        PART_ADAPTER_CAUSE,
        PART_LAB_CAUSE,
        PART_DESIGN,
        PART_RULE
    } part;
    const char *
        name; /* Of a cause in JSON and in the headers of mutants, or of a kind of finding; else nullptr. */
    const char *text;
    const struct scope *scopes; /* The last one is of SCOPE_NONE. */
};

/* The last row has no text. */
extern const struct explanation explanation_table[];

/* What a name stands for. Each member is more specific than the one before it. */
struct topic {
    const char *name;
    enum check_id check;     /* CHECK_COUNT: none. */
    enum message_id message; /* MESSAGE_COUNT: all of the check. */
    enum variant_id variant; /* VARIANT_NONE: all of the message. */
};

/* Returns the narrowest of the explanation's scopes that includes the topic, or SCOPE_NONE. */
enum scope_kind explanation_scope(const struct explanation *e, const struct topic *topic);
/* True if the signature is `name`, or continues it with a further part or a variant. Any text may follow a final colon. */
bool explanation_is_within(const char *signature, const char *name);
/* Returns the kind of the signature, or nullptr if it is that of a violation. */
const struct explanation *explanation_of_kind(const char *signature);
/* Returns the rule of the signature or of its kind, or nullptr if that of its check applies. */
const char *explanation_rule(const char *signature);
/* Returns the one cause that the facts of the run select, or nullptr if they fit several mistakes. */
const struct explanation *explanation_cause(const struct violation *v);
const char *explanation_cause_name(const struct violation *v);
/* Returns the design in which a step with that variant is safe, as a clause, or nullptr. */
const char *explanation_design(enum variant_id variant);
/* The same for a design in which all steps with that message are safe. */
const char *explanation_message_design(enum message_id message);
/* Returns what the class of the message means, or nullptr if its text says that. */
const char *explanation_of_class(enum message_id message);

#endif
