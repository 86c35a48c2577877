/* test_replicas.c - each check of state machines fires on a broken machine, and is silent on the
 * same scenario with a correct one. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "base/common/hash.h"
#include "base/os/intercept.h"
#include "node/machine/machines.h"
#include "node/machine/replicas.h"

/* ---- machines that are wrong in one place ---- */

static const struct machine_impl *right, *model;
static struct machine_impl wrong;
static int calls; /* Outside of a machine's memory, where nothing must decide. */

static size_t apply_by_calls(void *m, const struct machine_command *c, char *reply, size_t max) {
    size_t size = right->apply(m, c, reply, max);
    if (++calls == 4) reply[0] = '!';
    return size;
}
static size_t apply_long(void *m, const struct machine_command *c, char *reply, size_t max) {
    right->apply(m, c, reply, max);
    return max + 1;
}
static size_t apply_dropping(void *m, const struct machine_command *c, char *reply, size_t max) {
    struct machine_command other = *c;
    if (++calls == 4) other.text = "put z 9";
    return right->apply(m, &other, reply, max);
}
static bool load_nothing(void *m, const void *bytes, size_t size) {
    (void)m, (void)bytes, (void)size;
    return true;
}
static size_t query_by_calls(void *m, const char *text, char *reply, size_t max) {
    size_t size = right->query(m, text, reply, max);
    if (++calls % 3 == 0) reply[0] = '!';
    return size;
}
static size_t query_old(void *m, const char *text, char *reply, size_t max) {
    static void *first;
    if (first == nullptr) first = m;
    size_t size = right->query(m, text, reply, max);
    if (first == m) reply[0] = '!';
    return size;
}
static size_t query_writing(void *m, const char *text, char *reply, size_t max) {
    struct machine_command c = {.text = "put q 1", .index = 1};
    right->apply(m, &c, reply, max);
    return right->query(m, text, reply, max);
}
/* These put a long, constant prefix before the difference. */
static const char prefix[] = "table=accounts shard=seven replica=west schema=12 ";
constexpr int PREFIX_SIZE = sizeof prefix - 1;
static size_t describe_long(void *m, char *text, size_t max) {
    memcpy(text, prefix, PREFIX_SIZE);
    return PREFIX_SIZE + right->describe(m, text + PREFIX_SIZE, max - PREFIX_SIZE);
}
static size_t apply_wordy(void *m, const struct machine_command *c, char *reply, size_t max) {
    memcpy(reply, prefix, PREFIX_SIZE);
    return PREFIX_SIZE + apply_by_calls(m, c, reply + PREFIX_SIZE, max - PREFIX_SIZE);
}
static size_t query_wordy(void *m, const char *text, char *reply, size_t max) {
    memcpy(reply, prefix, PREFIX_SIZE);
    return PREFIX_SIZE + query_old(m, text, reply + PREFIX_SIZE, max - PREFIX_SIZE);
}
static size_t describe_constant(void *m, char *text, size_t max) {
    (void)m;
    return (size_t)snprintf(text, max, "a store");
}
static size_t complain(void *m, char *text, size_t max) {
    (void)m, (void)max;
    memcpy(text, "it is broken", 12);
    return 12;
}
static void draw_nothing(struct machine_dice *random_source, bool is_query, char *text,
                         size_t max) {
    (void)random_source, (void)is_query;
    memset(text, 0, max);
}

/* ---- the scenario ---- */

static const char *const commands[] = {"put a 1", "put b 2", "cas a 1 3", "delete b"};
static uint64_t state_after(uint32_t count) {
    uint64_t state = 0;
    for (uint32_t i = 1; i <= count; i++) state = hash_apply(state, 1, i);
    return state;
}
static void apply(struct replicas *r, uint32_t node, uint32_t number, bool is_again) {
    struct replica_entry entry = {.index = number + is_again,
                                  .term = 1,
                                  .operation = number,
                                  .client = 1,
                                  .serial = number,
                                  .is_again = is_again};
    replicas_apply(r, node, &entry);
}

/* Two nodes execute commands; the second one crashes, and a third one gets a snapshot. */
static void run_scenario(struct replicas *r) {
    replicas_reset(r, 0);
    for (uint32_t i = 1; i <= 4; i++) replicas_name(r, i, commands[i - 1]);
    replicas_name(r, 100, "get a b");
    for (uint32_t node = 1; node <= 3; node++) replicas_start(r, node, 0, false);
    for (uint32_t i = 1; i <= 4; i++) apply(r, 1, i, false);
    apply(r, 2, 1, false);
    apply(r, 2, 1, true);
    apply(r, 2, 2, false);
    replicas_query(r, 1, 100);
    replicas_query(r, 2, 100);
    replicas_start(r, 2, state_after(1), true);
    apply(r, 2, 2, false);
    apply(r, 2, 3, false);
    replicas_stage(r, 3, state_after(3), 300, 0, 100);
    replicas_stage(r, 3, state_after(3), 300, 100, 200);
    replicas_restore(r, 3, state_after(3));
    apply(r, 3, 4, false);
    replicas_query(r, 3, 100);
}

static void begin(void) {
    struct shared_error error;
    right = machine_open("kv", &error);
    wrong = *right;
}

static struct replicas *play(const struct machine_impl *impl) {
    struct replicas *r = replicas_new(impl, model);
    calls = 0;
    run_scenario(r);
    cr_assert_null(replicas_undecided(r));
    return r;
}

static void expect(enum message_id message, const char *text) {
    struct replicas *r = play(&wrong);
    const struct violation *outcome = replicas_violation(r);
    cr_assert_not_null(outcome);
    cr_assert_eq(outcome->message, message, "%s", outcome->text);
    cr_assert_str_eq(outcome->text, text);
    replicas_free(r);
}

TestSuite(replicas, .init = begin);

Test(replicas, a_correct_machine_is_no_finding) {
    struct replicas *r = play(right);
    const struct violation *outcome = replicas_violation(r);
    cr_assert_null(outcome, "%s", outcome->text);
    run_scenario(r); /* The next run begins from nothing. */
    cr_assert_null(replicas_violation(r));
    replicas_free(r);
}

Test(replicas, reply) {
    wrong.apply = apply_by_calls;
    expect(MESSAGE_WRONG_REPLY,
           "n1 answered \"put b 2\" at index 2 with \"!k\", but the reference with \"ok\"");
}

/* Goal: a machine must know its last command. Method: the command comes again under another number.
 */
Test(replicas, command_that_is_executed_again) {
    struct replicas *r = replicas_new(right, nullptr);
    replicas_reset(r, 0);
    replicas_name(r, 1, "delete a");
    replicas_name(r, 2, "put a 1");
    replicas_name(r, 3, "cas a 1 2");
    replicas_start(r, 1, 0, false);
    apply(r, 1, 2, false);
    apply(r, 1, 3, false);
    struct replica_entry again = {
        .index = 9, .term = 1, .operation = 3, .client = 1, .serial = 4, .is_again = true};
    replicas_apply(r, 1, &again);
    cr_assert_str_eq(replicas_violation(r)->text, "n1 answered the retry of \"cas a 1 2\" at index "
                                                  "9 with \"no\", but the original with \"yes\"");
    replicas_free(r);
}

Test(replicas, state) {
    wrong.apply = apply_dropping;
    expect(MESSAGE_STATE_DIVERGED, "after \"put b 2\" at index 2, n1 has state \"a=1 z=9\", but "
                                   "the reference has \"a=1 b=2\" (output of describe())");
}

Test(replicas, long_states_show_their_difference) {
    wrong.apply = apply_dropping;
    wrong.describe = describe_long;
    expect(MESSAGE_STATE_DIVERGED,
           "after \"put b 2\" at index 2, n1 has state \"...schema=12 a=1 z=9\", but the reference "
           "has \"...schema=12 a=1 b=2\" (output of describe())");
}

Test(replicas, long_replies_show_their_difference) {
    wrong.apply = apply_wordy;
    expect(MESSAGE_WRONG_REPLY, "n1 answered \"put b 2\" at index 2 with \"...schema=12 !k\", but "
                                "the reference with \"...schema=12 ok\"");
}

Test(replicas, long_answers_to_queries_show_their_difference) {
    wrong.query = query_wordy;
    expect(MESSAGE_WRONG_QUERY_REPLY, "n1 answered query \"get a b\" with \"...schema=12 ! -\", "
                                      "but the reference with \"...schema=12 3 -\"");
}

Test(replicas, equal_descriptions_give_way_to_bytes) {
    wrong.apply = apply_dropping;
    wrong.describe = describe_constant;
    struct replicas *r = play(&wrong);
    const char *text = replicas_violation(r)->text;
    cr_expect(strstr(text, "output of save()") != nullptr && strstr(text, "a store") == nullptr,
              "%s", text);
    replicas_free(r);
}

Test(replicas, snapshot) {
    wrong.load = load_nothing;
    expect(MESSAGE_LOAD_DIFFERS,
           "during a round-trip test, load() restored \"\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\" "
           "instead of \"\\x02\\x00\\x00\\x00\\x01\\x00\\x00\\x00a\\x00\\x00...\", the state at "
           "index 2 (output of save())");
}

Test(replicas, query) {
    wrong.query = query_old;
    expect(MESSAGE_WRONG_QUERY_REPLY,
           "n1 answered query \"get a b\" with \"! -\", but the reference with \"3 -\"");
}

Test(replicas, query_that_differs_when_asked_again) {
    wrong.query = query_by_calls;
    expect(MESSAGE_QUERY_UNSTABLE,
           "n1 answered query \"get a b\" first with \"3 -\" and then with \"! -\"");
}

Test(replicas, query_that_writes) {
    wrong.query = query_writing;
    struct replicas *r = play(&wrong);
    const struct violation *outcome = replicas_violation(r);
    cr_assert_eq(outcome->message, MESSAGE_QUERY_WRITES);
    /* The query has changed the reference, too, so only the saved bytes show the state before it. */
    cr_expect(strstr(outcome->text, "(output of save())") != nullptr, "%s", outcome->text);
    replicas_free(r);
}

Test(replicas, invariant) {
    wrong.invariant = complain;
    expect(MESSAGE_INVARIANT_FAILED,
           "the state machine invariant failed on n1 after entry 1: it is broken");
}

Test(replicas, reply_that_is_too_long) {
    wrong.apply = apply_long;
    expect(MESSAGE_MACHINE_OVERFLOW,
           "apply() of the state machine returned 4097 bytes, but machine.h allows at most 4096");
}

Test(replicas, empty_command) {
    wrong.draw = draw_nothing;
    struct replicas *r = replicas_new(&wrong, nullptr);
    replicas_reset(r, 1);
    replicas_start(r, 1, 0, false);
    apply(r, 1, 1, false);
    cr_assert_eq(replicas_violation(r)->message, MESSAGE_MACHINE_DRAW);
    replicas_free(r);
}

/* Chunks of two snapshots that the node takes for one. */
Test(replicas, mixed_chunks) {
    struct replicas *r = replicas_new(right, nullptr);
    replicas_reset(r, 0);
    for (uint32_t i = 1; i <= 4; i++) replicas_name(r, i, commands[i - 1]);
    replicas_start(r, 1, 0, false);
    replicas_start(r, 2, 0, false);
    for (uint32_t i = 1; i <= 4; i++) apply(r, 1, i, false);
    replicas_stage(r, 2, state_after(2), 300, 0, 100);
    replicas_stage(r, 2, state_after(3), 300, 100, 200);
    replicas_restore(r, 2, state_after(3));
    cr_assert_eq(replicas_violation(r)->check, CHECK_MACHINE_SNAPSHOT);
    replicas_free(r);
}

static const char *text_of(struct replicas *r, uint64_t operation, bool is_query) {
    static char text[REQUEST_NOTATION_SIZE];
    cr_assert(replicas_text(r, operation, is_query, text));
    return text;
}

/* Without names, the same node seed gives the same commands, and another seed others. */
Test(replicas, drawn_texts) {
    struct replicas *r = replicas_new(right, nullptr);
    char first[REQUEST_NOTATION_SIZE];
    replicas_reset(r, 0);
    cr_assert_str_eq(text_of(r, 7, false), "put a 0");
    cr_assert_str_eq(text_of(r, 7, true), "get a");
    replicas_reset(r, 5);
    snprintf(first, sizeof first, "%s", text_of(r, 7, false));
    cr_assert_str_eq(text_of(r, 7, false), first);
    uint32_t others = 0;
    for (uint64_t i = 0; i < 100; i++) others += strcmp(text_of(r, i, false), first) != 0;
    cr_assert_gt(others, 50);
    replicas_free(r);
}

/* ---- clocks and random bytes ---- */

/* A sanitizer also defines time(), so the linker needs another reason to take raftsim's. */
__attribute__((used)) static int (*const link_intercept)(clockid_t,
                                                         struct timespec *) = intercept_real_clock;

static size_t apply_dated(void *m, const struct machine_command *c, char *reply, size_t max) {
    char text[32];
    struct machine_command dated = *c;
    snprintf(text, sizeof text, "put a %d", (int)(time(nullptr) / 86400 / 365 % 10));
    if (c->index == 3) dated.text = text;
    return right->apply(m, &dated, reply, max);
}

Test(replicas, state_that_depends_on_the_year) {
    wrong.apply = apply_dated;
    expect(MESSAGE_STATE_DIVERGED,
           "after \"cas a 1 3\" at index 3 and a call of time(), n1 has state \"a=5 b=2\", but the "
           "reference has \"a=6 b=2\" (output of describe())");
}

static size_t query_random(void *m, const char *text, char *reply, size_t max) {
    (void)m, (void)text, (void)max;
    return (size_t)getrandom(reply, 8, 0);
}

Test(replicas, query_that_is_random) {
    wrong.query = query_random;
    struct replicas *r = play(&wrong);
    cr_assert(strstr(replicas_violation(r)->text, "n1 called getrandom() and answered query"));
    replicas_free(r);
}

static size_t apply_timed(void *m, const struct machine_command *c, char *reply, size_t max) {
    cr_assert_gt(time(nullptr), 0);
    return right->apply(m, c, reply, max);
}

Test(replicas, a_clock_that_decides_nothing_is_no_finding) {
    wrong.apply = apply_timed;
    struct replicas *r = play(&wrong);
    cr_assert_null(replicas_violation(r));
    replicas_free(r);
}

/* ---- the model ---- */

Test(replicas, an_equal_model_is_no_finding) {
    model = right;
    struct replicas *r = play(right);
    cr_assert_null(replicas_violation(r));
    replicas_free(r);
}

static size_t apply_shouting(void *m, const struct machine_command *c, char *reply, size_t max) {
    size_t size = right->apply(m, c, reply, max);
    if (c->index == 2) reply[0] = '!';
    return size;
}

Test(replicas, reply_that_differs_from_the_model) {
    model = right;
    wrong.apply = apply_shouting;
    expect(MESSAGE_MODEL_REPLY,
           "the state machine answered \"put b 2\" at index 2 with \"!k\", but "
           "the model with \"ok\"");
}

static size_t query_nothing(void *m, const char *text, char *reply, size_t max) {
    (void)m, (void)text, (void)reply, (void)max;
    return 0;
}

Test(replicas, query_that_differs_from_the_model) {
    model = right;
    wrong.query = query_nothing;
    expect(MESSAGE_MODEL_QUERY_REPLY, "after index 1, the state machine answered query \"get a\" "
                                      "with \"\", but the model with \"1\"");
}

/* ---- bytes, timestamps and earlier replies ---- */

/* The command is a NUL and the last reply, and the reply is the command's size and timestamp. */
static size_t draw_echo(struct machine_dice *random_source, bool is_query, void *bytes,
                        size_t max) {
    (void)is_query, (void)max;
    struct machine_exchange last = {.reply = ""};
    machine_earlier(random_source, 0, &last);
    *(char *)bytes = 0;
    memcpy((char *)bytes + 1, last.reply, last.reply_size);
    return 1 + last.reply_size;
}
static size_t apply_echo(void *m, const struct machine_command *c, char *reply, size_t max) {
    (void)m;
    return (size_t)snprintf(reply, max, "%zu at %d", c->size, (int)c->time_us);
}
static size_t query_echo(void *m, const void *text, size_t size, char *reply, size_t max) {
    (void)m, (void)max;
    memcpy(reply, text, size);
    return size;
}

Test(replicas, workload_of_version_2) {
    char reply[REPLICA_REPLY_SIZE];
    wrong.draw_bytes = draw_echo;
    wrong.apply = apply_echo;
    wrong.query_bytes = query_echo;
    struct replicas *r = replicas_new(&wrong, nullptr);
    replicas_reset(r, 1);
    replicas_name(r, 100, "a\\x00b");
    for (uint32_t node = 1; node <= 2; node++) {
        replicas_set_clocks(r, 0, 70 * node);
        replicas_start(r, node, 0, false);
        for (uint32_t i = 1; i <= 3; i++) apply(r, node, i, false);
    }
    replicas_query(r, 2, 100);
    cr_assert_null(replicas_violation(r));
    cr_assert_str_eq(text_of(r, 1, false), "\\x00");
    cr_assert_str_eq(text_of(r, 2, false), "\\x001 at 70");
    cr_assert_str_eq(text_of(r, 3, false), "\\x008 at 70");
    cr_assert(replicas_reply(r, 100, reply));
    cr_assert_str_eq(reply, "\"a\\x00b\"");
    replicas_free(r);
}

static size_t draw_long(struct machine_dice *random_source, bool is_query, void *bytes,
                        size_t max) {
    (void)random_source, (void)is_query, (void)bytes;
    return max + 1;
}

Test(replicas, command_that_is_too_long) {
    wrong.draw_bytes = draw_long;
    expect(MESSAGE_MACHINE_OVERFLOW, "draw_bytes() of the state machine returned 1024 bytes, but "
                                     "machine.h allows at most 1023");
}
