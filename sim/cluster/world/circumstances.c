/* circumstances.c - the circumstances of a finding. */
#include "circumstances.h"

#include "base/common/node_set.h"
#include "base/common/violation.h"

#define MET_NAME(id, name) name,
const char *const met_names[MET_COUNT] = {MET_ROWS(MET_NAME)};

bool circumstances_option(const struct circumstances *run, const char *name, uint32_t *value) {
    return option_values_get(&run->config.options, name, value) ||
           option_values_get(&run->defaults, name, value);
}

struct circumstances circumstances_of_nodes(const struct circumstances *run, node_set named) {
    struct circumstances out = *run;
    out.involved = named != 0 ? named : node_set_up_to(run->config.nodes + run->config.spares);
    return out;
}

struct circumstances circumstances_of(const struct circumstances *run, const struct violation *v) {
    return circumstances_of_nodes(run,
                                  violation_waiting_for(v) != nullptr ? 0 : violation_nodes(v));
}

static bool is_intact(const struct option_values *list) {
    bool is_valid = list->count <= OPTION_VALUES_MAX;
    for (uint32_t i = 0; is_valid && i < list->count; i++)
        is_valid = list->items[i].name[OPTION_NAME_SIZE - 1] == 0;
    return is_valid;
}

/* The node may have overwritten the shared memory in which the circumstances have survived it. */
struct circumstances circumstances_of_death(const struct circumstances *run, node_id id) {
    bool is_valid = id <= NODE_MAX &&
                    (uint64_t)run->config.nodes + run->config.spares <= NODE_MAX &&
                    is_intact(&run->defaults) && is_intact(&run->config.options);
    return is_valid ? circumstances_of_nodes(run, id != 0 ? node_bit(id) : 0)
                    : (struct circumstances){0};
}
