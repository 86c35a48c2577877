/* scripted.c - the node and the cluster of scripted.h. */
#include "scripted.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/setting.h"
#include "base/common/text.h"
#include "cluster/engine/engine.h"
#include "cluster/world/command.h"
#include "node/catalog/node_hosted.h"
#include "node/host/calls.h"

struct received received;
bool has_forgetful_start, has_panicking_probe, has_long_probe, has_resuming_start;
bool has_temporary_state;
struct cluster *cluster;

struct object {
    struct scripted state;
    struct host *host;
    int file;
};

static struct object *objects[NODE_MAX + 1];
static const struct op *script;
static struct checks *checks;
static struct host_impl declared;
static struct node_impl impl;
static struct {
    unsigned char bytes[64];
    size_t size;
} commands[5];
static unsigned char snapshot[1000], packet[HOST_BYTES_MAX + 1];
static uint64_t last_read;

/* ---- the node ---- */

static void call(struct object *o, const struct op *op) {
    struct host *h = o->host;
    size_t size;
    switch (op->type) {
    case OP_END: return;
    case OP_SAVE: h->pwrite(h, o->file, &o->state, sizeof o->state, 0); return;
    case OP_SYNC: h->sync(h, o->file); return;
    case OP_SYNC_ASYNC: h->sync_async(h, o->file, op->a); return;
    case OP_SEND:
        for (size_t i = 0; i < op->b; i++) packet[i] = (unsigned char)(i % 251);
        h->send(h, (uint32_t)op->a, packet, op->b, "data", nullptr);
        return;
    case OP_ACK:
        h->send(h, (uint32_t)op->a, "", 0, nullptr,
                &(struct host_promise){HOST_PROMISE_APPEND, 0, o->state.status.term, op->b, op->c});
        return;
    case OP_GRANT:
        h->send(
            h, (uint32_t)op->a, "", 0, nullptr,
            &(struct host_promise){HOST_PROMISE_VOTE, (uint32_t)op->a, o->state.status.term, 0, 0});
        return;
    case OP_PRE_VOTE:
        h->send(h, (uint32_t)op->a, "", 0, nullptr,
                &(struct host_promise){HOST_PROMISE_PRE_VOTE, (uint32_t)op->a, op->b, 0, 0});
        return;
    case OP_APPLY:
        h->apply(h, op->a, commands[op->b].bytes, commands[op->b].size - op->c, HOST_EXECUTED);
        return;
    case OP_APPLY_VOID:
        h->apply(h, op->a, commands[op->b].bytes, commands[op->b].size, HOST_EXPIRED);
        return;
    case OP_SNAPSHOT: memcpy(snapshot, h->snapshot(h, &size), sizeof snapshot); return;
    case OP_RESTORE: h->restore(h, op->a, snapshot, sizeof snapshot - op->b); return;
    case OP_REPLY: h->reply(h, op->a, (enum host_outcome)op->b, 0); return;
    case OP_SERVE: h->reply(h, last_read, HOST_OK, 0); return;
    case OP_TIMER: h->set_timer(h, op->a, op->b); return;
    case OP_PANIC: h->panic(h, "Key Error", "no such key\n  at line 7"); return;
    case OP_HALT: h->panic(h, "sync", strerror(-h->sync(h, o->file))); return;
    case OP_EXIT: h->exit(h); return;
    }
}

static void play(void *object) {
    struct object *o = object;
    received.now_us = o->host->now_us;
    received.schedule = o->host->schedule;
    for (; script != nullptr && script->type != OP_END; script++) call(o, script);
}

static void *start(struct host *h, const struct host_config *config) {
    struct object *o = calloc(1, sizeof *o);
    o->host = h;
    o->file = h->open(h, "state", HOST_CREATE);
    if (!has_forgetful_start) h->pread(h, o->file, &o->state, sizeof o->state, 0);
    if (has_resuming_start && !config->is_probe) {
        play(o);
    } else {
        o->state.status.role = HOST_FOLLOWER;
        o->state.status.commit = 0;
    }
    if (config->is_probe) o->state.status.is_deferred = false;
    if (config->is_probe && has_long_probe) o->state.status.last = NODE_LOG_MAX + 1;
    if (config->is_probe && has_panicking_probe) h->panic(h, "Corrupt", "bad record");
    if (config->is_probe && has_temporary_state)
        calls_breach(calls_of(h), "wal", 0, MESSAGE_HOST_TEMPORARY_STATE);
    if (!config->is_probe) objects[config->id] = o;
    return o;
}

static void receive(void *object, uint32_t from, const void *bytes, size_t size) {
    (void)from;
    for (size_t i = 0; i < size; i++) cr_assert_eq(((const unsigned char *)bytes)[i], i % 251);
    received.packets++;
    received.size = size;
    play(object);
}

static void timer(void *object, uint64_t id) {
    received.timers++;
    received.timer = id;
    play(object);
}

static void propose(void *object, uint64_t request, const void *command, size_t size) {
    memcpy(commands[request].bytes, command, commands[request].size = size);
    play(object);
}

static void on_read(void *object, uint64_t request) {
    last_read = request;
    play(object);
}

static void synced(void *object, uint64_t token) {
    received.token = token;
    play(object);
}

static void status(void *object, struct host_status *out) {
    *out = ((struct object *)object)->state.status;
}

static void entry(void *object, uint64_t index, struct host_entry *out) {
    *out = ((struct object *)object)->state.log[index];
}

/* ---- the cluster ---- */

struct host_impl *declare(uint32_t level) {
    declared = (struct host_impl){.version = HOST_VERSION,
                                  .level = level,
                                  .capabilities = HOST_READS,
                                  .start = start,
                                  .stop = free,
                                  .receive = receive,
                                  .timer = timer,
                                  .propose = propose,
                                  .status = status,
                                  .entry = entry,
                                  .synced = synced,
                                  .compact = play,
                                  .read = on_read};
    return &declared;
}

void begin(uint32_t nodes) { begin_ignoring(nodes, nullptr); }

void begin_ignoring(uint32_t nodes, const char *signature) {
    struct cluster_config config = setting_defaults().config;
    if (signature != nullptr) cr_assert_null(ignored_parse(&config.ignored, signature));
    config.nodes = nodes;
    cluster_free(cluster);
    checks_free(checks);
    cr_assert_null(node_hosted_make(&declared, &impl));
    impl.name = "scripted";
    cluster = cluster_new(&impl);
    checks = checks_new();
    script = nullptr;
    checks_reset(checks, CHECK_ALL, &config);
    checks_observe(checks, cluster, cluster_reset_manual(cluster, &config));
    for (uint64_t number = 1; number <= 3; number++)
        perform_with((struct action){.type = ACTION_PROPOSE,
                                     .node = 1,
                                     .u.request.command = command_of(0, number)},
                     nullptr);
    received = (struct received){0};
}

struct scripted *node(node_id id) { return &objects[id]->state; }

bool perform_with(struct action action, const struct op *ops) {
    script = ops;
    action.at_us = cluster->clock_us;
    bool is_possible = cluster_perform(cluster, &action) == ACTION_OK;
    script = nullptr;
    checks_observe(checks, cluster, &cluster->record);
    return is_possible;
}

void complete(node_id id) {
    cr_assert(
        perform_with((struct action){.type = ACTION_SYNC, .node = id, .u.count = 1}, nullptr));
}

void crash(node_id id, uint32_t kept) {
    cr_assert(perform_with((struct action){.type = ACTION_CRASH, .node = id, .u.crash.kept = kept},
                           nullptr));
}

void restart(node_id id) {
    cr_assert(ACT(RESTART, id, NOTHING));
    while (ACT(CONTINUE, id, NOTHING)) continue;
}

bool deliver(node_id source, node_id target) {
    return perform_with(
        (struct action){.type = ACTION_DELIVER, .source = source, .node = target, .nth = 1},
        nullptr);
}

void store(node_id id) {
    EVENT(id, SAVE, SYNC);
    complete(id);
}

struct checks *scripted_checks(void) { return checks; }

const char *outcome(void) {
    static char signature[200];
    struct text t = text_begin(signature, sizeof signature);
    if (checks_violation(checks) != nullptr) violation_add_signature(&t, checks_violation(checks));
    else cr_assert_null(checks_undecided(checks), "%s", checks_undecided(checks));
    cr_assert_not(has_lost_track(), "%s", checks_lost_track(checks));
    return signature;
}

const struct violation *found_violation(void) { return checks_violation(checks); }

bool has_lost_track(void) {
    return checks_violation(checks) == nullptr && checks_undecided(checks) == nullptr &&
           checks_lost_track(checks) != nullptr;
}

bool is_undecided(void) {
    return checks_violation(checks) == nullptr && checks_undecided(checks) != nullptr;
}
