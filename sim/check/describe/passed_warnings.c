/* passed_warnings.c - converts between violations and the warnings of a run. */
#include "passed_warnings.h"

#include <string.h>

#include "base/common/text.h"

struct passed_warning passed_warning_of(const struct violation *v) {
    struct passed_warning w = {.message = v->message,
                               .variant = v->variant,
                               .step = v->step,
                               .clues = v->clues,
                               .circumstances.involved = violation_nodes(v)};
    struct text signature = text_begin(w.signature, sizeof w.signature);
    violation_add_signature(&signature, v);
    memcpy(w.text, v->text, sizeof w.text);
    return w;
}

struct violation cited_warning(const struct cited_warnings *cited, uint32_t index) {
    const struct passed_warning *w = &cited->list.items[index];
    const struct violation *first = &cited->first;
    if (first->is_found && first->message == w->message && first->step == w->step) return *first;
    struct violation v = {.is_found = true,
                          .check = message_table[w->message].check,
                          .message = w->message,
                          .variant = w->variant,
                          .step = w->step,
                          .clues = w->clues};
    memcpy(v.text, w->text, sizeof v.text);
    return v;
}

bool passed_warnings_have(const struct passed_warnings *list, enum message_id message) {
    for (uint32_t i = 0; i < list->count; i++)
        if (list->items[i].message == message) return true;
    return false;
}
