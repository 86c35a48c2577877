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

const char *explanation_lab_causes(const char *signature) {
    for (const struct explanation *e = signature_explanations; e->name != NULL; e++)
        if (e->lab != NULL && explanation_is_within(signature, e->name)) return e->lab;
    const struct explanation *e = explanation_of_kind(signature);
    for (int i = 0; i < CHECK_COUNT; i++)
        if (explanation_is_within(signature, check_table[i].name)) e = check_explanations[i];
    if (e == NULL) return NULL;
    return e->lab != NULL ? e->lab : e->implementation;
}
