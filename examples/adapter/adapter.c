/* adapter.c - connects the library toy.h to raftsim, at level 1. */
#include <raftsim/record_log.h>

#include "toy.h"

enum { TICK_US = 100000 };

struct node {
    struct raftsim_context sim;
    struct record_log wal;
    struct toy *raft;
};

/* ---- the library calls the host ---- */

static void send(void *node, uint32_t to, const void *bytes, size_t size, const char *type) {
    struct host *host = ((struct node *)node)->sim.host;
    host->send(host, to, bytes, size, type, NULL);
}

static void save(void *node, const void *record, size_t size) {
    struct node *n = node;
    raftsim_check(&n->sim, record_log_append(&n->wal, record, size), "write");
    raftsim_check(&n->sim, record_log_sync(&n->wal), "sync");
}

static void apply(void *node, uint64_t index, const void *command, size_t size, bool is_own) {
    struct host *host = ((struct node *)node)->sim.host;
    host->apply(host, index, command, size, HOST_EXECUTED);
    if (is_own) host->reply(host, raftsim_command_header(command).id, HOST_OK, 0);
}

/* ---- the host calls the library ---- */

static void *start(struct host *host, const struct host_config *config) {
    struct node *n = calloc(1, sizeof *n);
    if (n == NULL) abort();
    raftsim_init(&n->sim, host, config);
    struct toy_io io = {n, send, save, apply};
    n->raft = toy_new(config->id, config->node_count, config->seed, io);
    raftsim_check(&n->sim, record_log_open(&n->wal, host, "wal"), "open");
    for (struct record r; record_log_next(&n->wal, &r);) toy_load(n->raft, r.bytes, r.size);
    host->set_timer(host, 0, 1 + raftsim_random(&n->sim) % TICK_US); /* Nodes tick out of step. */
    return n;
}

static void stop(void *node) {
    struct node *n = node;
    record_log_close(&n->wal);
    toy_free(n->raft);
    free(n);
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {
    toy_receive(((struct node *)node)->raft, from, bytes, size);
}

static void timer(void *node, uint64_t id) {
    struct node *n = node;
    n->sim.host->set_timer(n->sim.host, id, TICK_US);
    toy_tick(n->raft);
}

static void propose(void *node, uint64_t request, const void *command, size_t size) {
    struct node *n = node;
    if (!toy_propose(n->raft, command, size))
        n->sim.host->reply(n->sim.host, request, HOST_REFUSED, toy_state(n->raft).leader);
}

static void status(void *node, struct host_status *out) {
    static const enum host_role roles[] = {HOST_FOLLOWER, HOST_CANDIDATE, HOST_LEADER};
    struct toy_state s = toy_state(((struct node *)node)->raft);
    out->role = roles[s.role];
    out->term = s.term;
    out->vote = s.vote;
    out->leader = s.leader;
}

const struct host_impl raftsim_host = {
    .version = HOST_VERSION,
    .level = 1,
    .heartbeat_us = TOY_HEARTBEAT_TICKS * (uint64_t)TICK_US,
    .election_min_us = TOY_ELECTION_TICKS * (uint64_t)TICK_US,
    .election_max_us = 2 * (TOY_ELECTION_TICKS * (uint64_t)TICK_US),
    .start = start,
    .stop = stop,
    .receive = receive,
    .timer = timer,
    .propose = propose,
    .status = status,
};
