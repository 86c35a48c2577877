/* explanation.c - finds the explanations of a signature. */
#include "explanation.h"

#include <string.h>

bool explanation_is_within(const char *signature, const char *name) {
    size_t length = strlen(name);
    if (strncmp(signature, name, length) != 0) return false;
    char next = signature[length];
    return next == 0 || next == '/' || next == VARIANT_SEPARATOR[0];
}

const struct explanation *explanation_of_kind(const char *signature) {
    for (const struct explanation *e = kind_explanations; e->name != NULL; e++)
        if (explanation_is_within(signature, e->name)) return e;
    return NULL;
}

const char *explanation_rule(const char *signature) {
    for (const struct explanation *e = signature_explanations; e->name != NULL; e++)
        if (e->rule != NULL && explanation_is_within(signature, e->name)) return e->rule;
    const struct explanation *kind = explanation_of_kind(signature);
    return kind != NULL ? kind->rule : NULL;
}

const char *explanation_design(enum variant_id variant) {
    if (variant == VARIANT_CLEARED_HAS_ENTRY || variant == VARIANT_VICTORY_HAS_ENTRY)
        return "your winner relies on its first entry, with which it refuses every rival of its "
               "term";
    if (variant == VARIANT_MATCH_AT_COMMIT)
        return "your leader uses its match indexes only to commit later entries";
    if (variant == VARIANT_ANNOUNCED_UNSEEN)
        return "your leader learns of commits in another way, such as from its followers or "
               "through a relay, or half of an even number of voters may commit";
    if (variant == VARIANT_ANNOUNCED_HALF)
        return "half of an even number of voters may commit in your design";
    if (variant == VARIANT_DISRUPTION_SUCCESSOR) return "your leader chooses its successor itself";
    return NULL;
}

const char *explanation_of_class(enum message_class class) {
    switch (class) {
    case CLASS_EARLY_WARNING:
        return "this is an early warning: the step is unsafe, even if no client was harmed yet";
    case CLASS_AVAILABILITY:
        return "this rule protects availability or speed; Raft is safe without it";
    case CLASS_RETIRED: return "this version no longer has that rule, but files may still name it";
    case CLASS_OUTCOME:
    case CLASS_INTERFACE: return NULL;
    }
    assert(false);
    return NULL;
}
