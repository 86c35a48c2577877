/* A node that breaks a rule of host.h gets that rule as its last call, and one just inside the rule
 * does not. */
#include <criterion/criterion.h>

#include "node/host/instance.h"

static void (*in_start)(struct host *), (*in_status)(struct host *, struct host_status *);
static bool is_wrong, has_node = true;

static void *start(struct host *h, const struct host_config *config) {
    (void)config;
    if (in_start != nullptr) in_start(h);
    return has_node ? h : nullptr;
}

static void stop(void *node) { (void)node; }

static void status(void *node, struct host_status *out) {
    if (in_status != nullptr) in_status(node, out);
}

/* Returns the rule that the start of the node breaks, or -1. */
static int broken_rule(void) {
    static const struct host_impl impl = {.level = 2,
                                          .capabilities = HOST_MEMBERSHIP,
                                          .start = start,
                                          .stop = stop,
                                          .status = status};
    struct instance *in = instances_new(1);
    in->config = (struct host_config){.impl = &impl, .id = 1, .node_count = 3, .voters = 14};
    instance_start(in);
    (void)instance_read_status(in);
    const struct call *last = in->calls.count > 0 ? &in->calls.items[in->calls.count - 1] : nullptr;
    int rule = last != nullptr && last->type == CALL_BREACH ? (int)last->u.breach.rule : -1;
    instance_stop(in);
    instances_free(in, 1);
    return rule;
}

static void expect(enum message_id rule) {
    cr_assert_eq(broken_rule(), -1);
    is_wrong = true;
    cr_assert_eq(broken_rule(), (int)rule);
}

Test(breach, no_node) {
    cr_assert_eq(broken_rule(), -1);
    has_node = false;
    cr_assert_eq(broken_rule(), MESSAGE_HOST_NO_NODE);
}

static void set_timers(struct host *h) {
    for (uint64_t id = 0; id < (uint64_t)TIMERS_MAX + is_wrong; id++) h->set_timer(h, id, 1000);
}

Test(breach, too_many_timers) {
    in_start = set_timers;
    expect(MESSAGE_HOST_TOO_MANY_TIMERS);
}

static void flood(struct host *h) {
    for (uint32_t i = 0; i < (1u << 20) - 1 + is_wrong; i++) h->exit(h);
}

Test(breach, flood) {
    in_start = flood;
    expect(MESSAGE_HOST_FLOOD);
}

static void open_session(struct host *h) {
    h->reply(h, request_id(REQUEST_SESSION, 1), HOST_OK, is_wrong ? 0 : 1);
}

Test(breach, invalid_session) {
    in_start = open_session;
    expect(MESSAGE_HOST_INVALID_SESSION);
}

static void report_role(struct host *h, struct host_status *out) {
    (void)h;
    out->role = (enum host_role)(HOST_LEADER + is_wrong);
}

Test(breach, invalid_enum) {
    in_status = report_role;
    expect(MESSAGE_HOST_INVALID_ENUM);
}

static void report_members(struct host *h, struct host_status *out) {
    (void)h;
    out->members.learners = is_wrong ? 1 << 4 : 1 << 3;
}

Test(breach, invalid_members) {
    in_status = report_members;
    expect(MESSAGE_HOST_INVALID_MEMBERS);
}

static void call_host(struct host *h, struct host_status *out) {
    (void)out;
    if (is_wrong) h->set_timer(h, 1, 1000);
    else h->log(h, "allowed");
}

Test(breach, call_in_status) {
    in_status = call_host;
    expect(MESSAGE_HOST_CALL_IN_STATUS);
}
