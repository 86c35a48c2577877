/* explanation.c - finds the explanations of a signature. */
#include "explanation.h"

#include <limits.h>
#include <string.h>

bool explanation_is_within(const char *signature, const char *name) {
    size_t length = strlen(name);
    if (strncmp(signature, name, length) != 0) return false;
    char next = signature[length];
    return next == 0 || next == '/' || next == VARIANT_SEPARATOR[0] || name[length - 1] == ':';
}

static enum scope_kind kind_for(const struct scope *s, const struct topic *t) {
    switch (s->kind) {
    case SCOPE_NONE: break;
    case SCOPE_CHECK: return s->check == t->check ? SCOPE_CHECK : SCOPE_NONE;
    case SCOPE_MESSAGE: return s->message == t->message ? SCOPE_MESSAGE : SCOPE_NONE;
    case SCOPE_VARIANT: return s->variant == t->variant ? SCOPE_VARIANT : SCOPE_NONE;
    case SCOPE_FINDING:
        return explanation_is_within(t->name, s->finding) ? SCOPE_FINDING : SCOPE_NONE;
    case SCOPE_SELECTION:
        if (s->message != t->message) return SCOPE_NONE;
        if (s->variant == VARIANT_NONE || t->variant == VARIANT_NONE) return SCOPE_MESSAGE;
        return s->variant == t->variant ? SCOPE_VARIANT : SCOPE_NONE;
    }
    assert(false);
    return SCOPE_NONE;
}

enum scope_kind explanation_scope(const struct explanation *e, const struct topic *topic) {
    enum scope_kind narrowest = SCOPE_NONE;
    for (const struct scope *s = e->scopes; s->kind != SCOPE_NONE; s++)
        if (kind_for(s, topic) > narrowest) narrowest = kind_for(s, topic);
    return narrowest;
}

static const struct explanation *find(enum explanation_part part, struct topic topic) {
    for (const struct explanation *e = explanation_table; e->text != nullptr; e++)
        if (e->part == part && explanation_scope(e, &topic) != SCOPE_NONE) return e;
    return nullptr;
}

static const char *text_of(const struct explanation *e) { return e != nullptr ? e->text : nullptr; }

const struct explanation *explanation_of_kind(const char *signature) {
    for (const struct explanation *e = explanation_table; e->text != nullptr; e++)
        if (e->part == PART_RULE && strchr(e->name, '/') == nullptr &&
            explanation_is_within(signature, e->name))
            return e;
    return nullptr;
}

const char *explanation_rule(const char *signature) {
    return text_of(
        find(PART_RULE, (struct topic){signature, CHECK_COUNT, MESSAGE_COUNT, VARIANT_NONE}));
}

static bool selects(const struct scope *s, const struct violation *v) {
    return s->kind == SCOPE_SELECTION && s->message == v->message &&
           (s->variant == VARIANT_NONE || s->variant == v->variant) &&
           (s->clue == CLUE_NONE || clue_is_in(v, s->clue));
}

const struct explanation *explanation_cause(const struct violation *v) {
    const struct explanation *best = nullptr;
    unsigned best_rank = UINT_MAX;
    for (const struct explanation *e = explanation_table; v->is_found && e->text != nullptr; e++)
        for (const struct scope *s = e->scopes; s->kind != SCOPE_NONE; s++) {
            const unsigned rank = s->clue == CLUE_NONE ? CLUE_COUNT : s->clue;
            if (!selects(s, v) || rank >= best_rank) continue;
            best = e;
            best_rank = rank;
        }
    return best;
}

const char *explanation_cause_name(const struct violation *v) {
    const struct explanation *cause = explanation_cause(v);
    return cause != nullptr ? cause->name : nullptr;
}

const char *explanation_design(enum variant_id variant) {
    return text_of(find(PART_DESIGN, (struct topic){"", CHECK_COUNT, MESSAGE_COUNT, variant}));
}

const char *explanation_message_design(enum message_id message) {
    return text_of(
        find(PART_DESIGN, (struct topic){"", message_table[message].check, message, VARIANT_NONE}));
}

const char *explanation_of_class(enum message_id message) {
    if (message_warns_early(message))
        return "this is an early warning, whose rule assumes the usual design of Raft";
    switch (message_table[message].class) {
    case CLASS_EARLY_WARNING:
        return "no client may have been harmed yet, but the rule assumes no design";
    case CLASS_AVAILABILITY:
        return "this rule protects availability or speed; Raft is safe without it";
    case CLASS_RETIRED: return "this version no longer has that rule, but files may still name it";
    case CLASS_INTERFACE:
        return "this is a breach of an interface of raftsim; Raft's rules may still hold";
    case CLASS_OUTCOME: return nullptr;
    }
    assert(false);
    return nullptr;
}
