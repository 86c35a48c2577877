#include "least_amounts.h"

#include "node/catalog/declared_options.h"
#include "node/catalog/node_facts.h"

bool least_amounts_choose(const struct node_impl *impl, struct option_values *options) {
    const struct node_facts *facts = node_facts(impl);
    bool has_changed = false;
    for (uint32_t i = 0; i < facts->option_count; i++) {
        const struct host_option *option = &facts->options[i];
        const uint64_t present = declared_option_value(option, options);
        uint64_t least = present;
        for (uint32_t j = 0; j < option->count; j++)
            if (option->values[j] != 0 && option->values[j] < least) least = option->values[j];
        if (least < present && option_values_set(options, option->name, least) == nullptr)
            has_changed = true;
    }
    return has_changed;
}
