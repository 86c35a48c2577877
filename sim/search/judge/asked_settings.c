/* asked_settings.c - compares --set and --nodes with the record of the node. */
#include "asked_settings.h"

#include "base/common/setting.h"
#include "base/os/terminal/output.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"

bool asked_settings_check(const struct campaign *c) {
    struct cluster_config drawn;
    struct choices choices;
    if (c->override_count > 0) campaign_draw(c, c->first, nullptr, &drawn, &choices);
    for (const struct campaign_override *set = c->overrides; set < c->overrides + c->override_count;
         set++) {
        char reason[200];
        struct text t = text_begin(reason, sizeof reason);
        if (!needs_accept(c->impl, drawn, set->field, set->value, &t))
            return output_fail("--set %s=%s: '%s' %s", set->field->name,
                               setting_show(set->field, set->value), c->impl->name, reason);
    }
    const struct campaign_override *nodes = campaign_override_of(c, config_find("nodes"));
    if ((nodes != nullptr ? nodes->value : c->request.nodes_max) > 1 ||
        !node_requires(c->impl, HOST_TWO_VOTERS))
        return true;
    return output_fail("%s1: '%s' requires at least two voters",
                       nodes != nullptr ? "--set nodes=" : "--nodes ", c->impl->name);
}
