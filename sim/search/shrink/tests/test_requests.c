/* test_requests.c - removing a statement never leaves a request that no campaign would make. */
#include "search/shrink/passes/pass_order.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "search/shrink/explain/annotate.h"

/* ---- a node ---- */

/* The core on host.h. It panics when it is asked to remove n1, or gets a read for the second time. */
static const struct host_impl *core;
static struct host *host_of_n1;
static uint64_t last_read;

static void *start(struct host *host, const struct host_config *config) {
    if (config->id == 1 && !config->is_probe) host_of_n1 = host;
    if (!config->is_probe) last_read = 0;
    return core->start(host, config);
}

static void change(void *node, uint64_t request, const struct host_members *wanted, bool is_joint) {
    if (!(wanted->voters & 1 << 1)) host_of_n1->panic(host_of_n1, "removed", "removed");
    else core->change(node, request, wanted, is_joint);
}

static void read_once(void *node, uint64_t request) {
    if (request == last_read) host_of_n1->panic(host_of_n1, "repeated", "repeated");
    else core->read(node, request);
    last_read = request;
}

static struct budget unlimited;
static struct simulator simulator;
static struct shrinker k;

static void begin(const char *text) {
    static struct host_impl host;
    static struct node_impl impl;
    struct scenario s;
    struct scenario_errors errors;
    core = node_find("hosted:raft")->host;
    host = *core;
    host.start = start;
    host.change = change;
    host.read = read_once;
    cr_assert_null(node_hosted_make(&host, &impl));
    impl.name = "touchy";
    cr_assert(simulator_new(&simulator, &impl, CHECK_ALL));
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    cr_assert(shrink_begin(&k, &simulator, nullptr, &s, nullptr, &unlimited));
}

static void end(void) {
    struct scenario s = shrink_end(&k);
    scenario_free(&s);
    trials_close(&k.trials);
    simulator_free(&simulator);
}

static bool can_remove(enum form form) {
    shrink_copy(&k);
    k.candidate[scenario_find(&k.scenario, form) - k.scenario.statements].form = FORM_REMOVED;
    return shrink_try_copy(&k);
}

/* ---- the tests ---- */

#define HEAD "cluster 3\nmode manual\n"

/* A set loses the nodes that the cluster does not have. */
Test(requests, a_configuration_keeps_a_voter, .fini = end) {
    begin(HEAD "spare n4\ntimeout n1\nreconfigure {n4} via n1\n");
    cr_expect_not(can_remove(FORM_SPARE));
    cr_expect(can_remove(FORM_TIMEOUT));
}

Test(requests, a_configuration_can_still_elect_a_leader, .fini = end) {
    begin(HEAD "stop n2\nrestart n2\nreconfigure {n2 n3} via n1\n");
    cr_expect_not(can_remove(FORM_RESTART));
    cr_expect(can_remove(FORM_STOP));
}

Test(requests, shrinking_keeps_the_isolation_that_a_retry_needs, .fini = end) {
    begin(HEAD "timeout n1\nsettle\nisolate n1\nread n1 c1.1\nsettle {n1 n2}\nread n1 c1.1\n");
    cr_expect_not(can_remove(FORM_ISOLATE));
    cr_expect(can_remove(FORM_SETTLE_SOME));
}

/* Goal: such a request of the input stays and is named, but allows no request of another kind. */
Test(requests, the_input_keeps_its_own, .fini = end) {
    begin(HEAD "spare n4\nstop n4\ntimeout n1\nreconfigure {n4} via n1\n");
    cr_expect_not(can_remove(FORM_SPARE));
    cr_expect(can_remove(FORM_TIMEOUT));
    cr_assert(annotate_scenario(&k, true));
    bool is_named = false;
    for (size_t i = 0; i < k.scenario.statement_count; i++)
        is_named |= strstr(scenario_text(&k.scenario, k.scenario.statements[i].comment),
                           "can elect") != nullptr;
    cr_expect(is_named);
}
