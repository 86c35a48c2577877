/* scenario_impl.c - finds the implementations by their names. */
#include "scenario_impl.h"

#include "node/catalog/node_mixed.h"
#include "setup.h"

static const struct node_impl *find_impl(const char *name, struct scenario_impl_error *error) {
    error->name = name;
    return node_open(name, &error->problem);
}

const struct node_impl *scenario_impl(const struct scenario *s, struct scenario_impl_error *error) {
    const struct node_impl *base = find_impl(setup_node(s), error), *by_id[NODE_MAX + 1] = {0};
    bool is_mixed = false;
    for (size_t i = 0; i < s->statement_count && base != nullptr; i++) {
        const struct statement *line = &s->statements[i];
        if (line->form != FORM_NODE_ONE) continue;
        is_mixed = true;
        by_id[line->source] = find_impl(scenario_text(s, line->value), error);
        if (by_id[line->source] == nullptr) return nullptr;
    }
    if (!is_mixed || base == nullptr) return base;
    return node_mix(base, by_id, &error->problem);
}
