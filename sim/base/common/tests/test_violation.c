/* test_violation.c - the table of checks, and the text, signature and fields of a violation. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/common/violation.h"

#define MAKE(message, ...) violation_make(message, 7, &(struct violation_fields){__VA_ARGS__})

static char output[2048];

static const char *signature(const struct violation *v) {
    struct text t = text_begin(output, sizeof output);
    violation_add_signature(&t, v);
    return output;
}

static const char *json(void (*put)(struct json_writer *, const char *, const struct violation *),
                        const struct violation *v) {
    struct text t = text_begin(output, sizeof output);
    put(&(struct json_writer){.text = &t}, nullptr, v);
    return output;
}

static bool is_identifier(const char *id) {
    return *id != 0 && id[strspn(id, "abcdefghijklmnopqrstuvwxyz-")] == 0;
}

Test(violation, checks_have_unique_names_and_a_message) {
    check_set with_message = 0;
    for (int i = 0; i < MESSAGE_COUNT; i++) with_message |= check_bit(message_table[i].check);
    cr_assert_eq(with_message, CHECK_ALL);
    enum check_id id;
    for (uint32_t i = 0; i < CHECK_COUNT; i++) {
        const struct check *check = &check_table[i];
        cr_assert(is_identifier(check->name) && check_find(check->name, &id) && id == i, "%s",
                  check->name);
        cr_assert(check->section[0] != 0 && check->holds[0] != 0, "%s", check->name);
    }
    cr_assert_not(check_find("no-such-check", &id));
    cr_assert_not(check_find("", &id));
}

/* Stored sets of checks depend on these positions. */
Test(violation, released_checks_keep_their_bits) {
    static const char released[] =
        "contract election-safety leader-append-only log-matching leader-completeness "
        "state-machine-safety commit-quorum committed-durability vote-once promise-durable "
        "monotonic "
        "next-above-match match-truth configuration recovery acknowledged client-order "
        "exactly-once "
        "linearizable-reads pre-vote shadow machine-reply machine-state machine-snapshot "
        "machine-query machine-invariant contact transfer stability progress ";
    struct text t = text_begin(output, sizeof released);
    for (int i = 0; i < CHECK_COUNT; i++) text_add(&t, "%s ", check_table[i].name);
    cr_assert_str_eq(output, released);
}

Test(violation, signatures_are_unique) {
    for (const struct violation_message *a = message_table; a < message_table + MESSAGE_COUNT;
         a++) {
        cr_assert(is_identifier(a->id), "%s", a->id);
        for (const struct violation_message *b = message_table; b < a; b++)
            cr_assert(a->check != b->check || strcmp(a->id, b->id) != 0, "%s", a->id);
    }
}

/* Goal: each template names only known fields, and its text fits. Method: every field is set, and
 * the fields that quote a state machine have the width of an excerpt. */
Test(violation, every_template_renders) {
#define INTEGER(name) .name = 63,
#define STRING(name) .name = "a round trip",
    struct violation_fields fields = {VIOLATION_FIELDS(INTEGER, INTEGER, STRING)};
    fields.request = fields.actual = fields.expected =
        "0123456789012345678901234567890123456789...";
    for (int i = 0; i < MESSAGE_COUNT; i++) {
        struct violation v = violation_make((enum message_id)i, 1, &fields);
        cr_expect(v.field_count > 0 && strpbrk(v.text, "{}[]") == nullptr, "%s", v.text);
        cr_expect_lt(strlen(v.text), sizeof v.text - 1, "%s", v.text);
    }
}

/* The test above renders only the first wording of each template. */
Test(violation, every_wording_names_known_fields_and_fits) {
#define NAME(name) "{" #name "}"
    static const char known[] = VIOLATION_FIELDS(NAME, NAME, NAME);
    for (const struct violation_message *m = message_table; m < message_table + MESSAGE_COUNT;
         m++) {
        int count = 0;
        for (const char *at = m->template; *at != 0; at++) {
            if (strncmp(at, WORDING_SEPARATOR, strlen(WORDING_SEPARATOR)) == 0) count = 0;
            if (*at != '{') continue;
            char name[40];
            struct text t = text_begin(name, sizeof name);
            text_add(&t, "%.*s", (int)strcspn(at, "}") + 1, at);
            cr_expect_not_null(strstr(known, name), "%s in %s", name, m->id);
            const char *again = strstr(at + 1, name), *end = strstr(at, WORDING_SEPARATOR);
            if (again == nullptr || (end != nullptr && again > end)) count++;
            cr_expect_leq(count, VIOLATION_FIELDS_MAX, "%s", m->id);
        }
    }
}

Test(violation, text_signature_and_fields_agree) {
    struct violation v = MAKE(MESSAGE_TOO_FEW_VOTES, .node = 2, .term = 5, .count = 1, .size = 3,
                              .group = "voters", .index = 99);
    cr_assert(v.is_found && v.check == CHECK_ELECTION_SAFETY && v.step == 7);
    cr_assert_str_eq(v.text, "n2 became leader in term 5 with votes from only 1 of 3 voters");
    cr_assert_str_eq(signature(&v), "election-safety/too-few-votes");
    cr_assert_str_eq(json(violation_put_fields, &v),
                     "{\"node\":2,\"term\":5,\"count\":1,\"size\":3,\"group\":\"voters\"}");
    cr_assert_null(violation_waiting_for(&v));
    cr_assert_str_eq(json(violation_put_fields, &(struct violation){0}), "{}");
}

Test(violation, nodes_are_listed_once) {
    struct violation v =
        MAKE(MESSAGE_MATCH_NOT_DURABLE, .node = 2, .peer = 3, .term = 1, .index = 4);
    cr_assert_str_eq(json(violation_put_nodes, &v), "[2,3]");
    v = MAKE(MESSAGE_VOTE_OVERWRITTEN, .node = 2, .previous_vote = 3, .term = 1, .vote = 0);
    cr_assert_str_eq(json(violation_put_nodes, &v), "[2,3]");
    cr_assert_not_null(strstr(v.text, "with none"), "%s", v.text);
}

Test(violation, stall_adds_what_it_waits_for) {
    struct violation v = MAKE(MESSAGE_NO_LEADER, .time_us = 9, .waiting_for = "election");
    cr_assert_str_eq(signature(&v), "progress/no-leader/election");
}

Test(violation, optional_part_needs_its_field) {
    struct violation v = MAKE(MESSAGE_LOAD_FAILED, .index = 4, .event = "a restart", .node = 2);
    cr_assert_str_eq(v.text, "load() failed for the state at index 4 during a restart on n2");
    v = MAKE(MESSAGE_LOAD_FAILED, .index = 4, .event = "a test");
    cr_assert_str_eq(v.text, "load() failed for the state at index 4 during a test");
    cr_assert_str_eq(json(violation_put_fields, &v), "{\"index\":4,\"event\":\"a test\"}");
}

Test(violation, the_first_wording_whose_field_is_set_is_used) {
    struct violation v = MAKE(MESSAGE_ACK_UNEXECUTED, .node = 1, .entry = "a | b");
    cr_assert_str_eq(v.text, "n1 acknowledged a | b, which no node has executed");
    v = MAKE(MESSAGE_ACK_UNEXECUTED, .node = 1, .entry = "x", .index = 3, .leader_commit = 2);
    cr_assert_str_eq(json(violation_put_fields, &v),
                     "{\"node\":1,\"entry\":\"x\",\"index\":3,\"leader_commit\":2}");
    v = MAKE(MESSAGE_ACK_UNEXECUTED, .node = 1, .entry = "x", .index = 3, .other_entry = "y");
    cr_assert_str_eq(v.text, "n1 acknowledged x, which no node has executed: it was appended at "
                             "index 3, but y is committed there");
}

Test(violation, user_text_is_not_a_template) {
    struct violation v =
        MAKE(MESSAGE_INVARIANT_FAILED, .node = 1, .index = 2, .reason = "{node} [%s]\n\"");
    cr_assert_str_eq(v.text,
                     "the state machine invariant failed on n1 after entry 2: {node} [%s]\\x0a\"");
    cr_assert_not_null(strstr(json(violation_put_fields, &v), "\"reason\":\"{node} [%s]\\"), "%s",
                       output);
}

Test(violation, long_fields_are_truncated) {
    char huge[1000] = {0};
    memset(huge, 'x', sizeof huge - 1);
    struct violation v = MAKE(MESSAGE_WRONG_QUERY_REPLY, .node = 1, .request = huge, .actual = huge,
                              .expected = huge);
    cr_assert_eq(strlen(v.text), sizeof v.text - 1);
    cr_assert_not_null(
        strstr(json(violation_put_fields, &v), "x\",\"actual\":\"\",\"expected\":\"\"}"), "%s",
        output);
}

Test(violation, evidence_is_in_the_order_of_its_steps) {
    struct violation v = MAKE(MESSAGE_NO_LEADER, .time_us = 9, .waiting_for = "election");
    violation_add_evidence(&v, 0, 0, "no step");
    violation_add_evidence(&v, 7, 2, "first of %d", 7);
    violation_add_evidence(&v, 3, 1, "%s", "a\nb");
    violation_add_evidence(&v, 7, 3, "second");
    cr_assert_str_eq(json(violation_put_evidence, &v),
                     "[{\"step\":3,\"node\":1,\"text\":\"a\\\\x0ab\"},"
                     "{\"step\":7,\"node\":2,\"text\":\"first of 7\"},"
                     "{\"step\":7,\"node\":3,\"text\":\"second\"},"
                     "{\"step\":null,\"node\":null,\"text\":\"no step\"}]");
}

Test(violation, keeps_the_evidence_that_was_added_first) {
    struct violation v = MAKE(MESSAGE_NO_LEADER, .time_us = 9, .waiting_for = "election");
    for (uint64_t step = 100; step > 0; step--) violation_add_evidence(&v, step, 1, "%200s", "");
    cr_assert_eq(v.evidence_count, EVIDENCE_MAX);
    cr_assert_eq(v.evidence[0].step, 101 - EVIDENCE_MAX);
    cr_assert_eq(v.evidence[EVIDENCE_MAX - 1].step, 100);
}

/* A removed node that causes an election is cited for each of these two reasons. */
Test(violation, keeps_a_fact_of_the_state_once) {
    struct violation v = MAKE(MESSAGE_ELECTION_AFTER_REMOVAL, .node = 1, .target = 3);
    for (int i = 0; i < 2; i++) violation_add_evidence(&v, 0, 3, "n3 is candidate in term 4");
    cr_assert_eq(v.evidence_count, 1);
}
