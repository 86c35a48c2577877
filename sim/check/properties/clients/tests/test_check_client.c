/* test_check_client.c - the checks of what clients saw (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"
#include "cluster/workload/client.h"

/* n1, the leader of term 1, commits the entry at `index` and applies it with that verdict. */
static void does(struct world *w, uint64_t index, struct node_entry entry,
                 enum node_verdict verdict) {
    entry.term = 1;
    for (node_id id = 1; id <= 2; id++) {
        saves_command(w, id, index, entry);
        scripts[id].verdicts[index % NODE_LOG_MAX] = (uint8_t)verdict;
        steps(w, id);
        syncs(w, id);
    }
    learns(w, 1, 2, index);
    answers(w, 1, index);
}

static struct node_entry command(uint32_t client, uint64_t number) {
    return (struct node_entry){.type = NODE_COMMAND, .command = command_of(client, number)};
}

static void executes(struct world *w, uint64_t index, uint32_t client, uint64_t number) {
    does(w, index, command(client, number), NODE_EXECUTED);
}

/* ---- client-order, exactly-once ---- */

TestSuite(client_order, .init = open_world, .fini = close_world);

enum { IN_ORDER, LOWER_NUMBER, LOWER_WITHOUT_SESSION, FAR_LOWER_WITHOUT_SESSION };
static void run_order(struct world *w, uint32_t variant) {
    uint32_t client = variant == IN_ORDER || variant == LOWER_NUMBER ? 1 : 0;
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, client, 3);
    executes(w, 2, 2, 2); /* A command of another client. */
    if (variant == IN_ORDER) {
        does(w, 3, command(client, 2), NODE_EXPIRED);
        struct node_entry session = {.type = NODE_SESSION, .command = command_of(client, 1)};
        does(w, 4, session, NODE_EXECUTED);
        executes(w, 5, client, 5); /* The operation 4 was a read. */
        executes(w, 6, 0, 1);
    } else if (variant == FAR_LOWER_WITHOUT_SESSION) {
        executes(w, 3, client, 100);
        executes(w, 4, client, 20); /* Too far back to know whether it was executed before. */
    } else {
        executes(w, 3, client, 2);
    }
}

/* The commands of a client are executed in the order of their numbers, even for the client
 * without a session (D 6.3). An expired command is not executed, and the entry that opens a
 * session is no command. */
Test(client_order, commands_execute_in_the_order_of_their_numbers) {
    PASSES(3, run_order, IN_ORDER);
    FAILS(3, run_order, LOWER_NUMBER, "client-order/out-of-order");
    FAILS(3, run_order, LOWER_WITHOUT_SESSION, "client-order/out-of-order");
    FAILS(3, run_order, FAR_LOWER_WITHOUT_SESSION, "client-order/out-of-order");
}

TestSuite(exactly_once, .init = open_world, .fini = close_world);

enum { RETRIES_SKIPPED, LAST_EXECUTED_AGAIN, EARLIER_EXECUTED_AGAIN };
static void run_retry(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 1, 1);
    executes(w, 2, 1, 3);
    executes(w, 3, 2, 2);
    enum node_verdict verdict = variant == RETRIES_SKIPPED ? NODE_DUPLICATE : NODE_EXECUTED;
    if (variant != EARLIER_EXECUTED_AGAIN) does(w, 4, command(1, 3), verdict);
    else does(w, 4, command(1, 1), verdict);
    if (variant == RETRIES_SKIPPED) does(w, 5, command(1, 1), verdict);
}

/* A retry of the last command, or of one before it, is not executed again (D 6.3). */
Test(exactly_once, a_retry_is_not_executed_again) {
    PASSES(3, run_retry, RETRIES_SKIPPED);
    FAILS(3, run_retry, LAST_EXECUTED_AGAIN, "exactly-once/executed-twice");
    FAILS(3, run_retry, EARLIER_EXECUTED_AGAIN, "exactly-once/executed-twice");
}

enum { ALL_DISTINCT, REPEATED_AT_ONCE, REPEATED_63_LATER, REPEATED_64_LATER };
static void run_late_retry(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 0, 1);
    executes(w, 2, 0, 2);
    executes(w, 3, 0, variant == REPEATED_AT_ONCE ? 2 : 65);
    if (variant == REPEATED_AT_ONCE) return;
    executes(w, 4, 0, variant == ALL_DISTINCT ? 66 : variant == REPEATED_63_LATER ? 2 : 1);
}

/* The client without a session never retries, so none of its commands may be executed twice,
 * however late. */
Test(exactly_once, without_a_session) {
    PASSES(3, run_late_retry, ALL_DISTINCT);
    FAILS(3, run_late_retry, REPEATED_AT_ONCE, "exactly-once/executed-twice");
    FAILS(3, run_late_retry, REPEATED_63_LATER, "exactly-once/executed-twice");
    FAILS(3, run_late_retry, REPEATED_64_LATER, "exactly-once/executed-twice");
}

enum { TRUE_DUPLICATE, SKIPPED_NUMBER, NEW_NUMBER, OTHER_CLIENT };
static void run_lost_command(struct world *w, uint32_t variant) {
    const struct node_entry last[] = {
        [TRUE_DUPLICATE] = command(1, 2),
        [SKIPPED_NUMBER] = command(1, 1),
        [NEW_NUMBER] = command(1, 3),
        [OTHER_CLIENT] = command(2, 2),
    };
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 1, 2);
    does(w, 2, last[variant], NODE_DUPLICATE);
}

/* A command is taken for a duplicate, and so acknowledged, although no command of that client with
 * its number was executed (D 6.3). */
Test(exactly_once, a_duplicate_must_have_been_executed) {
    PASSES(3, run_lost_command, TRUE_DUPLICATE);
    FAILS(3, run_lost_command, SKIPPED_NUMBER, "exactly-once/false-duplicate");
    FAILS(3, run_lost_command, NEW_NUMBER, "exactly-once/false-duplicate");
    FAILS(3, run_lost_command, OTHER_CLIENT, "exactly-once/false-duplicate");
}

/* Commands of clients that do not exist are not checked. */
Test(exactly_once, unknown_client) {
    struct world *w = begin_run(3, CHECK_ALL);
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, CONFIG_CLIENTS_MAX + 1, 2);
    executes(w, 2, CONFIG_CLIENTS_MAX + 1, 1);
    executes(w, 3, UINT16_MAX, 1);
    executes(w, 4, UINT16_MAX, 1);
    begins_read(w, command_of(UINT16_MAX, 1));
    serves(w, 2, command_of(UINT16_MAX, 1));
    steps(w, 2);
    EXPECT_PASS();
}

enum { SAME_VERDICTS, EXECUTED_ON_ONE_NODE, SKIPPED_FOR_ANOTHER_REASON };
static void run_verdicts(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 1, 1);
    does(w, 2, command(1, 1), NODE_DUPLICATE);
    executes(w, 3, 1, 2);
    if (variant == EXECUTED_ON_ONE_NODE) scripts[2].verdicts[3] = NODE_DUPLICATE;
    if (variant == SKIPPED_FOR_ANOTHER_REASON) scripts[2].verdicts[2] = NODE_EXPIRED;
    commits(w, 2, 3);
    if (variant != SAME_VERDICTS) return;
    cr_assert_eq(w->cluster->processes[1].state, w->cluster->processes[2].state);
    compacts(w, 2);
}

/* Whether an entry is executed is a function of the log, the same on all nodes (D 6.3). Nodes of
 * different builds may differ in the reason why it is not. */
Test(exactly_once, same_on_all_nodes) {
    PASSES(3, run_verdicts, SKIPPED_FOR_ANOTHER_REASON);
    PASSES(3, run_verdicts, SAME_VERDICTS);
    FAILS(3, run_verdicts, EXECUTED_ON_ONE_NODE, "state-machine-safety/apply-result-differs");
    cr_assert_str_eq(verdict_text(&world), "n1 applied entry 3 as executed in step 23, but n2 "
                                           "applied it (c1.2 of term 1) as duplicate");
}

/* ---- against the definition ---- */

constexpr int NUMBERS = 200;
constexpr int STEPS = 150;

/* Executes the numbers one after the other. True if the check fires, which must be at the last
 * one. */
static bool checks_contract(const uint64_t *numbers, uint32_t count, enum check_id check) {
    world_reset(&world, 3, check_bit(check));
    elects(&world, 1, 1, nodes(1, 2));
    for (uint32_t i = 0; i < count; i++) executes(&world, i + 1, 1, numbers[i]);
    cr_assert_eq(world.ignored, 0, "not at the last one: %s", verdict_text(&world));
    return world.is_over;
}

/* Goal: the window of executed commands slides correctly. Method: numbers that rise by jumps of
 * all sizes, and then one more number anywhere: it is in order, or was executed, or neither, however far
 * back it is. */
Test(client_order, does_as_the_definition) {
    uint64_t random = 1;
    for (uint32_t round = 0; round < 300; round++) {
        uint64_t numbers[STEPS];
        bool was_there[NUMBERS] = {false};
        uint64_t number = 0;
        uint32_t count = 0;
        while (count < 20) {
            number += 1 + (random_next(&random) >> 32) % (round % 3 == 0 ? 70 : 4);
            if (number >= NUMBERS) break;
            was_there[number] = true;
            numbers[count++] = number;
        }
        uint64_t last = 1 + (random_next(&random) >> 32) % (NUMBERS - 1);
        uint64_t top = numbers[count - 1];
        numbers[count++] = last;
        cr_assert_eq(checks_contract(numbers, count, CHECK_EXACTLY_ONCE), was_there[last]);
        cr_assert_eq(checks_contract(numbers, count, CHECK_CLIENT_ORDER),
                     last < top && !was_there[last]);
    }
}

/* ---- linearizable-reads ---- */

TestSuite(linearizable_reads, .init = open_world, .fini = close_world);

static const uint64_t READ_A = (uint64_t)1 << 48 | 7, READ_B = (uint64_t)1 << 48 | 8,
                      READ_OF_2 = (uint64_t)2 << 48 | 7;

static void serve(struct world *w, node_id id, uint64_t handle) {
    serves(w, id, handle);
    steps(w, id);
}

enum { BEGUN_BEFORE_ACKNOWLEDGEMENT, BEGUN_AFTER_ACKNOWLEDGEMENT };
/* n1 acknowledges 1/1 and has applied 2/1; n2 has applied nothing. */
static void run_stale_read(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    if (variant == BEGUN_BEFORE_ACKNOWLEDGEMENT) begins_read(w, READ_A);
    executes(w, 1, 1, 1);
    if (variant != BEGUN_BEFORE_ACKNOWLEDGEMENT) begins_read(w, READ_A);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 2);
    commits(w, 1, 2);
    serve(w, 2, READ_A);
    if (variant == BEGUN_AFTER_ACKNOWLEDGEMENT) return;
    begins_read(w, READ_B);
    commits(w, 2, 1); /* n2 applies what was acknowledged. */
    serve(w, 2, READ_B);
}

/* A read that begins after an acknowledgement sees the acknowledged entry (8, D 6.4). */
Test(linearizable_reads, after_an_acknowledgement) {
    PASSES(3, run_stale_read, BEGUN_BEFORE_ACKNOWLEDGEMENT);
    FAILS(3, run_stale_read, BEGUN_AFTER_ACKNOWLEDGEMENT,
          "linearizable-reads/stale-read@at-follower");
}

enum { CONCURRENT_READ, LATER_READ_OF_OTHER_CLIENT, LATER_READ_OF_SAME_CLIENT };
static void run_stale_after_read(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    begins_read(w, READ_A);
    if (variant == CONCURRENT_READ) begins_read(w, READ_OF_2);
    serve(w, 1, READ_A);
    if (variant != CONCURRENT_READ)
        begins_read(w, variant == LATER_READ_OF_OTHER_CLIENT ? READ_OF_2 : READ_B);
    serve(w, 2, variant == LATER_READ_OF_SAME_CLIENT ? READ_B : READ_OF_2);
}

/* A read sees all that another read, of the same client or of another one, has seen before it
 * began. */
Test(linearizable_reads, after_a_read) {
    PASSES(3, run_stale_after_read, CONCURRENT_READ);
    FAILS(3, run_stale_after_read, LATER_READ_OF_OTHER_CLIENT,
          "linearizable-reads/stale-read@at-follower");
    FAILS(3, run_stale_after_read, LATER_READ_OF_SAME_CLIENT,
          "linearizable-reads/stale-read@at-follower");
}

enum { MISSES_EXPIRED_COMMAND, MISSES_DUPLICATE };
static void run_expired(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 1, 1);
    does(w, 2, command(1, 1), variant == MISSES_EXPIRED_COMMAND ? NODE_EXPIRED : NODE_DUPLICATE);
    commits(w, 2, 1);
    begins_read(w, READ_A);
    serve(w, 2, READ_A);
}

/* An answer that a session has expired shows nothing; an answer that a command was executed
 * before shows its index. */
Test(linearizable_reads, after_an_expiry) {
    PASSES(3, run_expired, MISSES_EXPIRED_COMMAND);
    FAILS(3, run_expired, MISSES_DUPLICATE, "linearizable-reads/stale-read@at-follower");
}

enum { SECOND_REPLY_STALE, FIRST_REPLY_STALE };
static void run_late_reply(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    executes(w, 1, 1, 1);
    begins_read(w, READ_A);
    begins_read(w, READ_B);
    if (variant == SECOND_REPLY_STALE) serve(w, 1, READ_A);
    serve(w, 2, READ_A);
    if (variant == SECOND_REPLY_STALE) serve(w, 3, 0);
}

/* The first reply to a read counts, even if its client has begun another. A second one is ignored, and so is a reply to a read that never began. */
Test(linearizable_reads, only_the_first_reply_counts) {
    PASSES(3, run_late_reply, SECOND_REPLY_STALE);
    FAILS(3, run_late_reply, FIRST_REPLY_STALE, "linearizable-reads/stale-read@at-follower");
}

enum { APPLIES_ALL, APPLIES_TOO_FEW };
static void run_served_with_the_apply(struct world *w, uint32_t variant) {
    agree(w, 2);
    begins_read(w, READ_A);
    serve(w, 1, READ_A);
    begins_read(w, READ_B);
    serves(w, 2, READ_B);
    commits(w, 2, variant == APPLIES_ALL ? 2 : 1);
}

/* A read sees the entries that its own step has applied (8). */
Test(linearizable_reads, served_with_the_apply) {
    PASSES(3, run_served_with_the_apply, APPLIES_ALL);
    FAILS(3, run_served_with_the_apply, APPLIES_TOO_FEW,
          "linearizable-reads/stale-read@at-follower");
}
