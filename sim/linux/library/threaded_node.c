/* threaded_node.c - each event enters the node's process, starts a thread, and runs all threads
 * until they wait. */
#include "threaded_node.h"

#include <malloc.h>
#include <string.h>
#include <sys/param.h>

#include "coverage_hooks.h"
#include "linux/kernel/files/page_cache.h"
#include "linux/kernel/host_proxy.h"
#include "linux/kernel/sockets/socket_state.h"
#include "linux/kernel/threads/scheduler.h"
#include "node/host/host_tiers.h"
#include "process_heap.h"
#include "simulated_process.h"
#include "thread_stacks.h"
#include "threaded_status.h"

/* The same in all processes. */
static const struct host_impl *inner;
static struct host_impl outer;

static struct host_config config;
static void *node;
static struct host *real_host;

/* Returns false if the process has not failed. */
static bool report_failure(void) {
    const struct process_failure *failure = simulated_process_failure();
    if (failure != nullptr) real_host->panic(real_host, failure->kind, failure->text);
    return failure != nullptr;
}

static void end_event(void) {
    page_cache_write_back();
    if (!report_failure()) proxy_set_wake_timer();
}

/* ---- the start ---- */

static void call_start(void *unused) {
    (void)unused;
    strcpy(scheduler_current->name, "start");
    node = inner->start(kernel_host, &config);
    if (node == nullptr) threaded_panic("no node", "start() returns NULL");
}

static void *start(struct host *host, const struct host_config *given) {
    struct simulated_process *process =
        simulated_process_start(given->is_probe ? 0 : given->id, given->seed);
    real_host = host;
    config = *given;
    config.impl = inner;
    kernel_is_tracing = config.is_tracing;
    config.is_tracing |= coverage_counts_blocks;
    network_place = (struct network_place){.node = config.id,
                                           .node_count = config.node_count,
                                           .process_count = 1,
                                           .election_us = config.election_min_us};
    proxy_start(host, inner->synced != nullptr);
    (void)simulated_process_call(call_start, nullptr);
    scheduler_finish_computations(); /* The status of a start cannot wait for a later event. */
    proxy_end_start();
    threaded_status_start(&config, node);
    end_event();
    return process;
}

static void stop(void *process) { simulated_process_drop(process); }

/* ---- events ---- */

enum event_type {
    RECEIVE,
    TIMER,
    PROPOSE,
    SYNCED,
    COMPACT,
    READ,
    OPEN_SESSION,
    CHANGE,
    TRANSFER,
    DISCONNECTED,
    SHUTDOWN,
    TCP_FAULT,
    KV_REQUEST
};

struct event {
    enum event_type type;
    uint32_t peer;   /* The sender, the target of a transfer, or the disconnected peer. */
    uint64_t number; /* The timer, token or request. */
    bool is_joint;
    size_t size; /* Of the bytes that follow the event in its thread. */
};

constexpr int BYTES_OFFSET = 32; /* As aligned as the host's own buffers. */
static_assert(sizeof(struct event) <= BYTES_OFFSET, "the bytes follow the event");

static void *event_main(void *unused) {
    const struct event *e = (const struct event *)scheduler_current->extra;
    const void *bytes = scheduler_current->extra + BYTES_OFFSET;
    (void)unused;
    switch (e->type) {
    case RECEIVE: inner->receive(node, e->peer, bytes, e->size); break;
    case TIMER:
        if (inner->timer == nullptr)
            threaded_panic("no timer()", "a timer needs the callback timer()");
        inner->timer(node, e->number);
        break;
    case PROPOSE: inner->propose(node, e->number, bytes, e->size); break;
    case SYNCED: inner->synced(node, e->number); break;
    case COMPACT: inner->compact(node); break;
    case READ: inner->read(node, e->number); break;
    case OPEN_SESSION: inner->open_session(node, e->number); break;
    case CHANGE: inner->change(node, e->number, bytes, e->is_joint); break;
    case TRANSFER: inner->transfer(node, e->number, e->peer); break;
    case DISCONNECTED: inner->disconnected(node, e->peer); break;
    case SHUTDOWN: inner->shutdown(node); break;
    case TCP_FAULT: inner->tcp_fault(node, bytes); break;
    case KV_REQUEST: inner->kv_request(node, bytes); break;
    }
    return nullptr;
}

static void enter(void *process) {
    simulated_process_enter(process);
    proxy_begin_event();
}

/* Returns the thread's copy of the bytes, or nullptr if the process has failed. */
static void *spawn_event(struct event event, const void *bytes) {
    static const char names[][sizeof scheduler_current->name] = {
        [RECEIVE] = "receive",           [TIMER] = "timer",
        [PROPOSE] = "propose",           [SYNCED] = "synced",
        [COMPACT] = "compact",           [READ] = "read",
        [OPEN_SESSION] = "open_session", [CHANGE] = "change",
        [TRANSFER] = "transfer",         [DISCONNECTED] = "disconnected",
        [SHUTDOWN] = "shutdown",         [TCP_FAULT] = "tcp_fault",
        [KV_REQUEST] = "kv_request"};
    struct thread *thread = scheduler_spawn(event_main, nullptr, BYTES_OFFSET + event.size);
    if (thread == nullptr) return nullptr;
    thread->is_detached = true;
    memcpy(thread->name, names[event.type], sizeof thread->name);
    *(struct event *)thread->extra = event;
    if (bytes != nullptr) memcpy(thread->extra + BYTES_OFFSET, bytes, event.size);
    return thread->extra + BYTES_OFFSET;
}

static void run(void) {
    scheduler_run();
    threaded_status_end_event();
    if (scheduler_is_nearly_full() && !proxy_has_delay())
        scheduler_check_pile_up(config.election_max_us);
    end_event();
}

static void handle(void *process, struct event event, const void *bytes) {
    enter(process);
    spawn_event(event, bytes);
    run();
}

/* A start may sleep to outlast a lease that the node has granted before it crashed. That time has
 * not passed for the other nodes, so the node must not answer them yet. */
static void receive(void *process, uint32_t from, const void *bytes, size_t size) {
    simulated_process_enter(process);
    if (config.lease_us > 0 && proxy_is_within_start()) return;
    enter(process);
    if (!network_receive(bytes, size))
        spawn_event((struct event){.type = RECEIVE, .peer = from, .size = size}, bytes);
    run();
}

static void timer(void *process, uint64_t id) {
    enter(process);
    if (id == PROXY_WAKE_TIMER) {
        proxy_wake_timer_has_fired();
        scheduler_wake_expired();
    } else {
        spawn_event((struct event){.type = TIMER, .number = id - 1}, nullptr);
    }
    run();
}

static void synced(void *process, uint64_t token) {
    struct event event = {.type = SYNCED};
    enter(process);
    if (proxy_complete_syncs(token, &event.number)) spawn_event(event, nullptr);
    run();
}

static void propose(void *process, uint64_t request, const void *command, size_t size) {
    handle(process, (struct event){.type = PROPOSE, .number = request, .size = size}, command);
}

static void compact(void *process) { handle(process, (struct event){.type = COMPACT}, nullptr); }

static void read_state(void *process, uint64_t request) {
    handle(process, (struct event){.type = READ, .number = request}, nullptr);
}

static void open_session(void *process, uint64_t request) {
    handle(process, (struct event){.type = OPEN_SESSION, .number = request}, nullptr);
}

static void change(void *process, uint64_t request, const struct host_members *wanted,
                   bool is_joint) {
    const struct event event = {
        .type = CHANGE, .number = request, .is_joint = is_joint, .size = sizeof *wanted};
    handle(process, event, wanted);
}

static void transfer(void *process, uint64_t request, uint32_t target) {
    handle(process, (struct event){.type = TRANSFER, .number = request, .peer = target}, nullptr);
}

static void disconnected(void *process, uint32_t peer) {
    enter(process);
    network_apply_fault(&(struct host_tcp_fault){.type = HOST_TCP_RESET, .peer = peer});
    spawn_event((struct event){.type = DISCONNECTED, .peer = peer}, nullptr);
    run();
}

static void tcp_fault(void *process, const struct host_tcp_fault *fault) {
    enter(process);
    network_apply_fault(fault);
    spawn_event((struct event){.type = TCP_FAULT, .size = sizeof *fault}, fault);
    run();
}

/* The strings follow the copy of the request. */
static void kv_request(void *process, const struct host_kv_request *given) {
    const size_t size =
        sizeof *given + strlen(given->key) + strlen(given->value) + strlen(given->expected) + 3;
    enter(process);
    struct host_kv_request *copy =
        spawn_event((struct event){.type = KV_REQUEST, .size = size}, nullptr);
    if (copy != nullptr) {
        char *key = (char *)(copy + 1), *value = stpcpy(key, given->key) + 1;
        char *expected = stpcpy(value, given->value) + 1;
        stpcpy(expected, given->expected);
        *copy = *given;
        copy->key = key;
        copy->value = value;
        copy->expected = expected;
    }
    run();
}

static void begin_shutdown(void *process) {
    handle(process, (struct event){.type = SHUTDOWN}, nullptr);
}

/* ---- reports ---- */

static void status(void *process, struct host_status *out) {
    enter(process);
    threaded_status_read(out);
    report_failure();
}

static void entry(void *process, uint64_t index, struct host_entry *out) {
    enter(process);
    threaded_status_read_entry(index, out);
    report_failure();
}

struct leadership {
    uint32_t leader;
    uint64_t *term;
};

static void *call_leader(void *argument) {
    struct leadership *out = argument;
    out->leader = inner->leader(node, out->term);
    return nullptr;
}

static uint32_t leader(void *process, uint64_t *term) {
    struct leadership answer = {.term = term};
    enter(process);
    scheduler_observe(call_leader, &answer);
    report_failure();
    return answer.leader;
}

static void *call_stacks(void *out) {
    *(const char **)out = inner->stacks(node);
    return nullptr;
}

static const char *stacks(void *process) {
    const char *preface = nullptr;
    enter(process);
    if (inner->stacks != nullptr && !scheduler_observer_waits())
        scheduler_observe(call_stacks, (void *)&preface);
    return simulated_process_failure() == nullptr ? stacks_describe_waits(preface) : "";
}

/* What a cut link has not acknowledged lies in the node's heap, but belongs to its kernel. */
void threaded_node_measure(const struct host_impl *impl, void *process, struct usage *out) {
    if (impl->stop != stop) return;
    simulated_process_enter(process);
    for (const struct thread *t = scheduler_oldest; t != nullptr; t = t->newer)
        out->amounts[RESOURCE_THREADS]++;
    out->amounts[RESOURCE_SOCKETS] = sockets_count_open();
    out->amounts[RESOURCE_DESCRIPTORS] = descriptors_count();
    uint64_t bytes = heap_allocated_bytes();
    for (const struct socket *s = sockets; s != nullptr; s = s->next)
        bytes -= MIN(bytes, malloc_usable_size(s->stream.output.memory));
    out->amounts[RESOURCE_HEAP] = bytes;
}

/* ---- the declaration ---- */

const struct host_impl *threaded_node_wrap(const struct host_impl *impl) {
    if (!host_has_known_version(impl)) return impl;
    inner = impl;
    host_copy_declaration(&outer, impl);
    outer.variations |= HOST_TASKS | HOST_DEFERRED_STATUS;
    outer.stop = stop;
    outer.synced = synced;
    outer.stacks = stacks;
    outer.timer = timer; /* A node whose threads sleep needs no timers. */
    if (impl->start != nullptr) outer.start = start;
    if (impl->receive != nullptr) outer.receive = receive;
    if (impl->propose != nullptr) outer.propose = propose;
    if (impl->status != nullptr) outer.status = status;
    if (impl->entry != nullptr) outer.entry = entry;
    if (impl->compact != nullptr) outer.compact = compact;
    if (impl->read != nullptr) outer.read = read_state;
    if (impl->open_session != nullptr) outer.open_session = open_session;
    if (impl->change != nullptr) outer.change = change;
    if (impl->transfer != nullptr) outer.transfer = transfer;
    if (outer.disconnected != nullptr) outer.disconnected = disconnected;
    if (outer.shutdown != nullptr) outer.shutdown = begin_shutdown;
    if (outer.tcp_fault != nullptr) outer.tcp_fault = tcp_fault;
    if (outer.kv_request != nullptr) outer.kv_request = kv_request;
    if (outer.leader != nullptr) outer.leader = leader;
    return &outer;
}
