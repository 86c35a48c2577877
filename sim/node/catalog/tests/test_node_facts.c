/* test_node_facts.c - what loading a node finds out about it. */
#include <criterion/criterion.h>

#include "node/catalog/node_facts.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/node_mixed.h"
#include "node/catalog/nodes.h"

Test(node_facts, an_unknown_version_or_capability_is_refused) {
    struct host_impl host = *node_find("hosted:raft")->host;
    struct node_impl impl;
    host.version = HOST_VERSION_EXTENDED;
    cr_assert_null(node_hosted_make(&host, &impl));
    host.more_capabilities = UINT64_C(1) << 63;
    cr_assert_not_null(node_hosted_make(&host, &impl));
    host.more_capabilities = 0;
    host.version++;
    cr_assert_not_null(node_hosted_make(&host, &impl));
}

Test(node_facts, a_mixed_cluster_costs_as_much_as_its_slowest_node) {
    const struct node_impl *core = node_find("hosted:raft");
    struct node_impl program = *core;
    node_facts_fill(&program, (struct node_facts){.runtime = RUNTIME_PIPE});
    const struct node_impl *by_id[NODE_MAX + 1] = {[2] = &program};
    const struct node_impl *mixed = node_mix(core, by_id, &(struct node_problem){0});
    cr_assert_gt(node_facts(&program)->event_cost_us, node_facts(core)->event_cost_us);
    cr_assert_eq(node_facts(mixed)->event_cost_us, node_facts(&program)->event_cost_us);
}
