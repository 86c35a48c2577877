/* client_checker.c - each call takes constant time on average. */
#include "client_checker.h"

#include <stddef.h>

static const struct client_verdict no_fault = {.fault = CLIENT_FAULT_NONE};

/* ---- the list of replies ---- */

static struct client_reply *reply_at(struct client_checker *c, uint64_t number) {
    return &c->replies[number % REPLIES_MAX];
}

static void close_replies(struct client_checker *c) {
    while (c->closed_count < c->reply_count && reply_at(c, c->closed_count + 1)->position != 0) {
        const struct client_reply *highest = reply_at(c, c->closed_count);
        struct client_reply *next = reply_at(c, ++c->closed_count);
        if (next->position <= highest->position) *next = *highest;
    }
}

static void add_reply(struct client_checker *c, struct client_reply reply) {
    *reply_at(c, ++c->reply_count) = reply;
    if (c->reply_count - c->closed_count >= REPLIES_MAX) c->is_full = true;
    close_replies(c);
}

void client_checker_reset(struct client_checker *c) {
    c->is_full = false;
    c->operations.count = c->reply_count = c->closed_count = 0;
    *reply_at(c, 0) = (struct client_reply){0};
}

void client_checker_show(struct client_checker *c, struct client_reply reply) {
    if (reply.position > reply_at(c, c->closed_count)->position) add_reply(c, reply);
}

const struct client_reply *client_checker_floor(const struct client_checker *c, uint64_t replies) {
    if (replies > c->closed_count) return &c->replies[(c->closed_count + 1) % REPLIES_MAX];
    const struct client_reply *highest = &c->replies[replies % REPLIES_MAX];
    return highest->position != 0 && c->reply_count - replies < REPLIES_MAX ? highest : nullptr;
}

void client_checker_set_floor(struct client_checker *c, uint64_t position) {
    c->closed_count = ++c->reply_count;
    *reply_at(c, c->reply_count) = (struct client_reply){.position = position};
}

/* ---- operations ---- */

static struct client_operation *add_operation(struct client_checker *c, enum operation_kind kind,
                                              uint64_t id) {
    const struct client_operation *oldest = operations_oldest(&c->operations);
    if (oldest != nullptr && oldest->open_reply != 0) c->is_full = true;
    return operations_add(&c->operations, kind, id);
}

/* A command without a request counts as begun with the run, like those of a scenario's first logs. Returns
 * nullptr if it may be a forgotten one. */
static struct client_operation *find_command(struct client_checker *c, uint64_t id) {
    struct client_operation *op = operations_edit(&c->operations, OPERATION_COMMAND, id);
    if (op != nullptr || operations_oldest(&c->operations) != nullptr) return op;
    return add_operation(c, OPERATION_COMMAND, id);
}

/* An operation that its client keeps repeating must not be forgotten, so it becomes the newest again. */
static void renew(struct client_checker *c, struct client_operation *old) {
    struct client_operation copy = *old;
    old->open_reply = 0;
    struct client_operation *op = add_operation(c, copy.kind, copy.id);
    copy.older = op->older;
    *op = copy;
}

void client_checker_request(struct client_checker *c, enum operation_kind kind, uint64_t id,
                            struct origin origin) {
    struct client_operation *op = operations_edit(&c->operations, kind, id);
    if (op != nullptr) {
        op->has_live_request = !op->is_refused;
        op->is_refused = false;
        op->request_count++;
        renew(c, op);
        return;
    }
    op = add_operation(c, kind, id);
    op->request_count = 1;
    op->replies = c->reply_count;
    op->origin = origin;
}

struct client_verdict client_checker_execute(struct client_checker *c, uint64_t command,
                                             uint64_t position) {
    struct client_operation *op = find_command(c, command);
    if (op == nullptr || op->position != 0) return no_fault;
    op->position = position;
    if (op->open_reply != 0) {
        reply_at(c, op->open_reply)->position = position;
        op->open_reply = 0;
        close_replies(c);
    }
    if (op->is_refused) return (struct client_verdict){CLIENT_FAULT_REFUSED, op, nullptr};
    if (op->replies <= c->closed_count) return no_fault;
    return (struct client_verdict){CLIENT_FAULT_UNEXECUTED, op,
                                   client_checker_floor(c, op->replies)};
}

void client_checker_acknowledge(struct client_checker *c, uint64_t command, struct origin origin) {
    struct client_operation *op = find_command(c, command);
    if (op == nullptr || op->is_answered) return;
    op->is_answered = true;
    add_reply(c, (struct client_reply){command, OPERATION_COMMAND, op->position, origin});
    if (op->position == 0) op->open_reply = c->reply_count;
}

struct client_verdict client_checker_refuse(struct client_checker *c, uint64_t command,
                                            bool is_late, struct origin origin) {
    struct client_operation *op = find_command(c, command);
    if (op == nullptr || op->has_live_request || (op->request_count > 1 && is_late))
        return no_fault;
    op->is_refused = true;
    op->origin = origin;
    return op->position != 0 ? (struct client_verdict){CLIENT_FAULT_REFUSED, op, nullptr}
                             : no_fault;
}

struct client_verdict client_checker_serve(struct client_checker *c, uint64_t read,
                                           uint64_t position, struct origin origin) {
    struct client_operation *op = operations_edit(&c->operations, OPERATION_READ, read);
    if (op == nullptr || op->is_answered) return no_fault;
    op->is_answered = true;
    client_checker_show(c, (struct client_reply){read, OPERATION_READ, position, origin});
    const struct client_reply *floor = client_checker_floor(c, op->replies);
    const bool is_stale = floor != nullptr && (floor->position == 0 || floor->position > position);
    return (struct client_verdict){is_stale ? CLIENT_FAULT_STALE_READ : CLIENT_FAULT_NONE, op,
                                   floor};
}

struct client_verdict client_checker_conclude(const struct client_checker *c) {
    if (c->closed_count == c->reply_count) return no_fault;
    return (struct client_verdict){CLIENT_FAULT_UNEXECUTED, nullptr,
                                   client_checker_floor(c, c->reply_count)};
}

bool client_checker_has_one_request(const struct client_checker *c, uint64_t command) {
    const struct client_operation *op = operations_find(&c->operations, OPERATION_COMMAND, command);
    return op != nullptr && op->request_count == 1;
}

bool client_checker_is_open(const struct client_checker *c, uint64_t command) {
    if (c->closed_count == c->reply_count) return false;
    const struct client_operation *op = operations_find(&c->operations, OPERATION_COMMAND, command);
    return op != nullptr && op->open_reply != 0;
}
