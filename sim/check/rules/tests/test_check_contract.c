/* test_check_contract.c - a breach of node.h is a finding that names the rule (story.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "variants.h"

TestSuite(contract, .init = open_world, .fini = close_world);

enum { LEGAL, FORGED, FORGED_2, FORGED_3 };

static void expect_variants(enum check_id check, uint32_t count, scenario *run, uint32_t last) {
    PASSES(count, run, LEGAL);
    for (uint32_t variant = FORGED; variant <= last; variant++)
        for (int is_alone = 1; is_alone >= 0; is_alone--) {
            run(begin_run(count, is_alone ? check_bit(check) : CHECK_ALL), variant);
            const struct violation *v = checks_violation(world.checks);
            cr_assert(v != NULL && v->check == check && world.ignored == 0, "variant %u: %s",
                      variant, verdict_text(&world));
        }
}

/* As many reads end as the batch holds, or more. */
static void tell_reads(struct world *w, uint32_t variant) {
    agree(w, 1);
    scripts[1].effects.read_count = NODE_READS_MAX + (variant == FORGED);
    steps(w, 1);
}

/* The breach is the first in the table, so it is reported whatever else the step does. */
Test(contract, step) {
    expect_variants(CHECK_CONTRACT, 3, tell_reads, FORGED);
    cr_assert_eq(checks_violation(world.checks)->check, CHECK_CONTRACT);
    cr_assert_str_eq(verdict_text(&world),
                     "n1 returned read_count = 33, but node.h requires at most NODE_READS_MAX");
    cr_assert_eq(checks_violation(world.checks)->step, world.cluster->steps);
}

static void tell_start(struct world *w, uint32_t variant) {
    agree(w, 2);
    crashes(w, 2, 0);
    scripts[2].start_term = variant == FORGED ? 3 : 2;
    restarts(w, 2);
}

/* A node starts in a term that no node can have reached. */
Test(contract, start) { expect_variants(CHECK_CONTRACT, 3, tell_start, FORGED); }

/* n3 promises its vote to n4, which does not exist, or to nobody, or makes a promise of no known
 * type. */
static void tell_promise(struct world *w, uint32_t variant) {
    struct promise promise = {.type = PROMISE_VOTE, .candidate = 2, .term = 1};
    if (variant == FORGED) promise.candidate = 4;
    if (variant == FORGED_2) promise.candidate = 0;
    if (variant == FORGED_3) promise.type = (enum promise_type)77;
    saves_vote(w, 3, 1, 2);
    promises(w, 3, promise, variant == LEGAL ? 1 : 0);
    steps(w, 3);
}

Test(contract, promise) { expect_variants(CHECK_CONTRACT, 3, tell_promise, FORGED_3); }

/* If the check is off, a breach is still not accepted: the run ends undecided. */
Test(contract, undecided_without_the_check) {
    world_reset(&world, 3, CHECK_ALL & ~check_bit(CHECK_CONTRACT));
    tell_reads(&world, FORGED);
    cr_assert_null(checks_violation(world.checks));
    cr_assert_not_null(checks_undecided(world.checks));
    cr_assert_not_null(strstr(verdict_text(&world), "breaks the contract"));
}

/* Goal: a log without limit is no mistake of its node. Method: a log that is one entry too long. */
Test(contract, undecided_by_a_long_log) {
    struct node_impl endless = scripted_impl;
    for (uint32_t has_flag = 0; has_flag < 2; has_flag++) {
        if (has_flag) endless.supports |= NODE_LOGS_WITHOUT_LIMIT;
        world.cluster->impl = &endless;
        world_reset(&world, 3, CHECK_ALL);
        agree(&world, 1);
        scripts[1].view.last = world.cluster->log_max[1] + 1;
        steps(&world, 1);
        cr_expect((checks_violation(world.checks) == NULL) == has_flag);
        cr_expect_not_null(checks_undecided(world.checks));
    }
    world.cluster->impl = &scripted_impl;
}
