/* test_dialects.c - names with dialects, and a report that no command shows. tests/dialects has the
 * other tests. */
#include <criterion/criterion.h>

#include "node/catalog/node_name.h"
#include "node/catalog/node_redeclared.h"
#include "node/catalog/nodes.h"
#include "node/host/instance.h"

Test(dialects, belong_to_the_node_in_a_name) {
    struct node_name parts;
    cr_assert(node_name_parse("hosted:raft+tasks->hosted:R01+late-sends+kv+./model.so", &parts));
    cr_expect_str_eq(parts.node, "hosted:raft+tasks");
    cr_expect_str_eq(parts.upgrade, "hosted:R01+late-sends");
    cr_expect_str_eq(parts.machine, "kv");
    cr_expect_str_eq(parts.model, "./model.so");
    cr_assert(node_name_parse("hosted:raft+store.so", &parts));
    cr_expect_str_eq(parts.machine, "store.so");
}

/* The node is a sole voter that leads by the end of its start. */
static uint64_t own_match(const struct node_impl *node) {
    const struct host_impl *impl = node->host;
    struct instance *in = instances_new(1);
    in->config = (struct host_config){.impl = impl,
                                      .id = 1,
                                      .node_count = 1,
                                      .voters = 1 << 1,
                                      .election_min_us = 2000,
                                      .election_max_us = 4000,
                                      .heartbeat_us = 500};
    instance_start(in);
    struct host_status status = {0};
    impl->status(in->node, &status);
    cr_expect_eq(status.role, HOST_LEADER);
    instance_stop(in);
    instances_free(in, 1);
    return status.match[1];
}

Test(dialects, stale_matches_include_that_of_the_leader) {
    cr_expect_eq(own_match(node_find("hosted:raft+sole-voter-start+never-syncs")), 0);
    cr_expect_eq(own_match(node_find("hosted:raft+sole-voter-start+never-syncs+stale-matches")), 1);
}

/* Programs and servers find their state through config.impl in the same way. */
Test(dialects, remain_when_other_flags_are_tried) {
    const struct node_impl *node =
        node_find("hosted:raft+sole-voter-start+never-syncs+stale-matches");
    cr_expect_eq(own_match(node_redeclare(node, host_flags_of(node->host))), 1);
}
