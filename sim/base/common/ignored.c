/* ignored.c - says which violations a run can continue past, and keeps a list of them. */
#include "ignored.h"

#include <string.h>

#include "text.h"
#include "violation.h"

bool ignored_allows(unsigned message) {
    const enum message_class class = message_table[message].class;
    return class == CLASS_EARLY_WARNING || class == CLASS_AVAILABILITY ||
           ignored_keeps_rules(message);
}

bool ignored_keeps_rules(unsigned message) {
    if (check_table[message_table[message].check].traits & IS_IGNORABLE) return true;
    if (message_is_of_wire(message)) return true;
    return message_has(message, IS_MINOR | KEEPS_RULES);
}

bool ignored_may_be_automatic(unsigned message) {
    return ignored_keeps_rules(message) && !message_has(message, RECURS);
}

bool ignored_selects_paper(const struct ignored *list) {
    for (uint32_t i = 0; i < list->count; i++)
        if (list->items[i].message == IGNORED_OUTSIDE_PAPER) return true;
    return false;
}

bool ignored_is_outside_paper(const struct ignored *list, unsigned message) {
    return message_table[message].basis != BASIS_PAPER && ignored_selects_paper(list);
}

bool ignored_covers(const struct ignored *list, unsigned message, unsigned variant) {
    if (ignored_is_outside_paper(list, message)) return true;
    for (const struct ignored_signature *s = list->items; s < list->items + list->count; s++)
        if (s->message == message &&
            (s->variant == VARIANT_NONE || variant_includes(s->variant, variant)))
            return true;
    return false;
}

static const char *append(struct ignored *list, struct ignored_signature item) {
    if (list->count == IGNORED_MAX) return "at most 16 signatures can be ignored";
    list->items[list->count++] = item;
    return nullptr;
}

static const char *add(struct ignored *list, struct ignored_signature item) {
    if (item.message == IGNORED_OUTSIDE_PAPER)
        return ignored_selects_paper(list) ? nullptr : append(list, item);
    if (!ignored_allows(item.message))
        return "that message is no early warning and no rule about availability; see 'raftsim list "
               "ignorable'";
    if (item.variant == VARIANT_ANOMALY_LOST || item.variant == VARIANT_ANOMALY_UNDECIDED ||
        item.variant == VARIANT_ANOMALY_REPEATED)
        return "a run cannot continue after the final reads that select this variant; ignore the "
               "whole signature, or make the variant a known finding";
    return ignored_covers(list, item.message, item.variant) ? nullptr : append(list, item);
}

bool ignored_has(const struct ignored *list, const struct violation *v) {
    return ignored_covers(list, v->message, v->variant);
}

bool ignored_add(struct ignored *list, const struct violation *v) {
    const struct ignored_signature item = {(uint16_t)v->message, (uint16_t)v->variant};
    return v->is_found && !ignored_has(list, v) && add(list, item) == nullptr;
}

void ignored_join(struct ignored *list, const struct ignored *more) {
    for (uint32_t i = 0; i < more->count; i++) add(list, more->items[i]);
}

static bool is_named(struct ignored_signature item, const char *signature) {
    char name[IGNORED_SIGNATURE_SIZE];
    struct text t = text_begin(name, sizeof name);
    ignored_add_signature(&t, item);
    return strcmp(name, signature) == 0;
}

const char *ignored_parse(struct ignored *list, const char *signature) {
    if (strcmp(signature, IGNORED_OUTSIDE_PAPER_NAME) == 0)
        return add(list, (struct ignored_signature){.message = IGNORED_OUTSIDE_PAPER});
    for (unsigned message = 0; message < MESSAGE_COUNT; message++) {
        const char *check = check_table[message_table[message].check].name;
        if (strncmp(signature, check, strlen(check)) != 0) continue;
        for (enum variant_id variant = VARIANT_NONE; variant < VARIANT_COUNT; variant++) {
            const struct ignored_signature item = {(uint16_t)message, (uint16_t)variant};
            bool exists = variant == VARIANT_NONE || variant_is_of(variant, message);
            if (exists && is_named(item, signature)) return add(list, item);
        }
    }
    return "expected a signature of 'raftsim list ignorable', with or without a variant";
}

void ignored_add_signature(struct text *out, struct ignored_signature item) {
    if (item.message == IGNORED_OUTSIDE_PAPER) {
        text_add(out, IGNORED_OUTSIDE_PAPER_NAME);
        return;
    }
    const struct violation_message *m = &message_table[item.message];
    text_add(out, "%s/%s", check_table[m->check].name, m->id);
    if (item.variant != VARIANT_NONE)
        text_add(out, VARIANT_SEPARATOR "%s", variant_table[item.variant].name);
}

void ignored_print(const struct ignored *list, const char *before, const char *after,
                   struct text *out) {
    for (uint32_t i = 0; i < list->count; i++) {
        text_add(out, "%s", before);
        ignored_add_signature(out, list->items[i]);
        text_add(out, "%s", after);
    }
}
