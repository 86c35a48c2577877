/* adapter.c - connects the library toy.h to raftsim, at level 2. */
#include <raftsim/record_log.h>

#include "toy.h"

enum { TICK_US = 100000 };

struct node {
    struct raftsim_context sim;
    struct record_log wal;
    struct toy *raft;
};

/* ---- the library calls the host ---- */

/* Traces and reports show a packet by its label, so it has all that the receiver will act on. */
static void send(void *node, uint32_t to, const struct toy_message *m, size_t size) {
    const struct raftsim_context *sim = &((struct node *)node)->sim;
    const unsigned long long term = m->term, index = m->index, index_term = m->index_term,
                             count = m->count, commit = m->commit;
    const char *result = m->is_accepted ? "ok" : "refused";
    if (m->type == TOY_VOTE)
        raftsim_send(sim, to, m, size, "vote term %llu last %llu/%llu", term, index_term, index);
    else if (m->type == TOY_VOTE_REPLY)
        raftsim_send(sim, to, m, size, "vote-reply term %llu %s", term, result);
    else if (m->type == TOY_APPEND)
        raftsim_send(sim, to, m, size, "append term %llu prev %llu/%llu entries %llu commit %llu",
                     term, index_term, index, count, commit);
    else
        raftsim_send(sim, to, m, size, "append-reply term %llu %s index %llu", term, result, index);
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

/* ---- the host observes the library ---- */

static void status(void *node, struct host_status *out) {
    static const enum host_role roles[] = {HOST_FOLLOWER, HOST_CANDIDATE, HOST_LEADER};
    const struct toy *raft = ((struct node *)node)->raft;
    struct toy_state s = toy_state(raft);
    out->role = roles[s.role];
    out->term = s.term;
    out->vote = s.vote;
    out->leader = s.leader;
    out->commit = toy_commit_index(raft);
    out->last = toy_last_index(raft); /* Without snapshots, `base` and `base_term` stay 0. */
}

static void entry(void *node, uint64_t index, struct host_entry *out) {
    const struct toy_entry *e = toy_entry_at(((struct node *)node)->raft, index);
    out->term = e->term;
    if (e->size > 0) out->command = raftsim_command_header(e->command).id;
}

const struct host_impl raftsim_host = {
    .version = HOST_VERSION,
    .level = 2,
    .heartbeat_us = TOY_HEARTBEAT_TICKS * (uint64_t)TICK_US,
    .election_min_us = TOY_ELECTION_TICKS * (uint64_t)TICK_US,
    .election_max_us = 2 * (TOY_ELECTION_TICKS * (uint64_t)TICK_US),
    .start = start,
    .stop = stop,
    .receive = receive,
    .timer = timer,
    .propose = propose,
    .status = status,
    .entry = entry,
};
