/* test_shrink_timed.c - the passes for a timed scenario leave alone what is not their subject. */
#include "search/shrink/timed/timed_passes.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/node_hosted.h"
#include "run/scenario/scenario_parse.h"

/* ---- a node that panics at its first command, whatever the timing ---- */

static void *start(struct host *host, const struct host_config *config) {
    (void)config;
    return host;
}

static void stop(void *node) { (void)node; }
static void timer(void *node, uint64_t id) { (void)node, (void)id; }

static void receive(void *node, uint32_t source, const void *bytes, size_t size) {
    (void)node, (void)source, (void)bytes, (void)size;
}

static void propose(void *node, uint64_t request, const void *command, size_t size) {
    struct host *host = node;
    (void)request, (void)command, (void)size;
    host->panic(host, "command", "a command has arrived");
}

static struct budget unlimited;
static struct simulator simulator;
static struct shrinker k;

static void begin(const char *text) {
    static const struct host_impl host = {.version = HOST_VERSION,
                                          .start = start,
                                          .stop = stop,
                                          .receive = receive,
                                          .timer = timer,
                                          .propose = propose};
    static struct node_impl impl;
    struct scenario s;
    struct scenario_errors errors;
    cr_assert_null(node_hosted_make(&host, &impl));
    impl.name = "panicking";
    cr_assert(simulator_new(&simulator, &impl, CHECK_ALL));
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    k.options.voters_min = 3;
    cr_assert(shrink_begin(&k, &simulator, nullptr, &s, nullptr, &unlimited));
}

static void end(void) {
    struct scenario s = shrink_end(&k);
    scenario_free(&s);
    trials_close(&k.trials);
    simulator_free(&simulator);
}

static const struct statement *last_statement(void) {
    return &k.scenario.statements[k.scenario.statement_count - 1];
}

#define FAILURE "cluster 3\nat 10ms propose n1 \"x=1\"\n"

Test(shrink_timed, a_failure_before_the_liveness_phase_loses_that_phase) {
    begin(FAILURE "at 20ms liveness\n");
    shrink_server_run(&k);
    cr_expect_eq(last_statement()->form, FORM_RUN);
    end();
}

Test(shrink_timed, a_scenario_without_a_liveness_phase_keeps_its_short_end) {
    begin(FAILURE "run 1ms\n");
    shrink_server_run(&k);
    cr_expect_eq(last_statement()->form, FORM_RUN);
    cr_expect_leq(last_statement()->time_us, 1000);
    end();
}

/* Every odd variant is thinned out, and a multiple of three also keeps its beginning. */
Test(shrink_timed, thinning_removes_only_noise) {
    constexpr int VARIANTS = 20;
    int without_noise = 0;
    for (size_t i = 0; i < VARIANTS; i++) {
        begin("cluster 3\nat 1ms drop next n1 -> n2\nat 2ms isolate n3\n"
              "at 10ms propose n1 \"x=1\"\nrun 1ms\n");
        const size_t variant = 3 + 6 * i;
        cr_expect(shrink_timed_reproduce(&k, variant, variant + 1), "variant %zu", variant);
        cr_expect_not_null(scenario_find(&k.scenario, FORM_ISOLATE));
        without_noise += scenario_find(&k.scenario, FORM_DROP_NEXT) == nullptr;
        end();
    }
    cr_expect_gt(without_noise, 0);
    cr_expect_lt(without_noise, VARIANTS);
}
