/* test_client_checker.c - the three rules, with acknowledgements before and after executions. */
#include <criterion/criterion.h>

#include "check/clients/client_checker.h"

enum { A = 1, B, READ, LATER_READ };

static struct client_checker c;
static const struct origin here = {.node = 1};

static void propose(uint64_t id) { client_checker_request(&c, OPERATION_COMMAND, id, here); }
static void begin_read(uint64_t id) { client_checker_request(&c, OPERATION_READ, id, here); }
static void acknowledge(uint64_t id) { client_checker_acknowledge(&c, id, here); }
static enum client_fault execute(uint64_t id, uint64_t at) {
    return client_checker_execute(&c, id, at).fault;
}
static enum client_fault serve(uint64_t id, uint64_t at) {
    return client_checker_serve(&c, id, at, here).fault;
}
static enum client_fault refuse(uint64_t id) {
    return client_checker_refuse(&c, id, false, here).fault;
}
static enum client_fault refuse_late(uint64_t id) {
    return client_checker_refuse(&c, id, true, here).fault;
}
static enum client_fault conclude(void) { return client_checker_conclude(&c).fault; }

Test(commands, an_acknowledged_one_is_executed_by_the_end) {
    propose(A);
    acknowledge(A);
    cr_assert_eq(conclude(), CLIENT_FAULT_UNEXECUTED);
    cr_assert_eq(execute(A, 5), CLIENT_FAULT_NONE);
    cr_assert_eq(conclude(), CLIENT_FAULT_NONE);
}

Test(commands, only_a_concurrent_one_may_overtake_an_acknowledged_one) {
    for (int is_later = 0; is_later <= 1; is_later++) {
        client_checker_reset(&c);
        propose(A);
        if (!is_later) propose(B);
        acknowledge(A);
        propose(B);
        cr_assert_eq(execute(B, 1), is_later ? CLIENT_FAULT_UNEXECUTED : CLIENT_FAULT_NONE);
    }
}

Test(commands, a_refusal_holds_until_the_next_request) {
    propose(A);
    propose(B);
    cr_assert(refuse_late(A) == CLIENT_FAULT_NONE && refuse_late(B) == CLIENT_FAULT_NONE);
    propose(B);
    cr_assert_eq(execute(B, 1), CLIENT_FAULT_NONE);
    cr_assert_eq(execute(A, 2), CLIENT_FAULT_REFUSED);
}

Test(commands, one_whose_requests_were_all_refused_is_not_executed) {
    propose(A);
    refuse(A);
    propose(A);
    refuse(A);
    cr_assert_eq(execute(A, 1), CLIENT_FAULT_REFUSED);
}

Test(commands, an_unanswered_request_outlasts_the_refusals_of_its_retries) {
    propose(A);
    for (int retry = 0; retry < 2; retry++) {
        propose(A);
        refuse(A);
    }
    cr_assert_eq(execute(A, 1), CLIENT_FAULT_NONE);
}

Test(commands, a_late_refusal_may_repeat_that_of_an_earlier_request) {
    propose(A);
    refuse_late(A);
    propose(A);
    refuse_late(A);
    cr_assert_eq(execute(A, 1), CLIENT_FAULT_NONE);
}

Test(reads, one_remembers_the_acknowledgements_that_were_open_when_it_began) {
    for (int is_executed = 0; is_executed <= 1; is_executed++) {
        client_checker_reset(&c);
        propose(A);
        begin_read(READ);
        acknowledge(A);
        begin_read(LATER_READ);
        if (is_executed) execute(A, 3);
        cr_assert_eq(serve(READ, 0), CLIENT_FAULT_NONE);
        cr_assert_eq(serve(LATER_READ, 0), CLIENT_FAULT_STALE_READ);
    }
}

Test(reads, one_reflects_what_an_earlier_read_has_shown) {
    for (uint64_t position = 1; position <= 2; position++) {
        client_checker_reset(&c);
        propose(A);
        propose(B);
        begin_read(READ);
        acknowledge(A);
        execute(A, 1);
        execute(B, 2);
        serve(READ, 2);
        begin_read(LATER_READ);
        cr_assert_eq(serve(LATER_READ, position),
                     position == 2 ? CLIENT_FAULT_NONE : CLIENT_FAULT_STALE_READ);
    }
}

Test(limits, a_long_run_forgets_no_retried_command_and_blames_no_forgotten_one) {
    propose(A);
    propose(B);
    execute(A, 1);
    execute(B, 2);
    for (uint64_t id = 10; id < 3ull * REPLIES_MAX; id++) {
        propose(id);
        acknowledge(id);
        if (execute(id, id) != CLIENT_FAULT_NONE) cr_assert_fail();
        if (id % 1000 == 0) propose(B);
    }
    acknowledge(A);
    acknowledge(B);
    cr_assert(conclude() == CLIENT_FAULT_NONE && !c.is_full);
    begin_read(READ);
    cr_assert_eq(serve(READ, 2), CLIENT_FAULT_STALE_READ);
}

Test(limits, an_open_acknowledgement_is_not_forgotten_in_silence) {
    propose(A);
    acknowledge(A);
    for (uint64_t id = 10; id < 10 + OPERATIONS_MAX; id++) propose(id);
    cr_assert(c.is_full);
}

/* A command without a request is as old as the run, unless the checker may have forgotten that request. */
Test(commands, one_that_may_be_forgotten_is_not_judged) {
    constexpr int FIRST_OTHER = 100;
    for (int is_full = 0; is_full <= 1; is_full++) {
        client_checker_reset(&c);
        for (uint64_t i = 0; is_full && i < OPERATIONS_MAX; i++) propose(FIRST_OTHER + i);
        propose(A);
        acknowledge(A);
        cr_assert(client_checker_is_open(&c, A) && !client_checker_is_open(&c, B));
        cr_assert_eq(refuse(B), CLIENT_FAULT_NONE);
        cr_assert_eq(execute(B, 1), is_full ? CLIENT_FAULT_NONE : CLIENT_FAULT_REFUSED);
    }
}

/* Each round adds a reply. The first read must see entry 5, until the checker forgets that floor. */
Test(reads, the_replies_after_an_open_one_or_a_pending_read_are_bounded) {
    for (int is_open = 0; is_open <= 1; is_open++) {
        client_checker_reset(&c);
        propose(A);
        if (!is_open) execute(A, 5);
        acknowledge(A);
        const uint64_t replies = c.reply_count;
        for (uint64_t round = 1; round <= REPLIES_MAX; round++) {
            if (round == REPLIES_MAX - 1)
                cr_assert(!c.is_full && client_checker_floor(&c, replies) != nullptr);
            client_checker_show(&c, (struct client_reply){B, OPERATION_COMMAND, 5 + round, here});
        }
        cr_assert_eq(c.is_full, is_open);
        if (!is_open) cr_assert_null(client_checker_floor(&c, replies));
    }
}
