/* adapter.c - fits libraft (raft.h, Debian's libraft-dev) to the simulator, by blocking.h.
 *
 * The library calls the functions of `struct raft_io` and `struct raft_fsm` (io.c), which note what
 * it does. raft_start() hands out the two functions by which it is driven: one for ticks, one for
 * messages. It persists its term and vote before a function returns, and its log in the background.
 *
 * The library adds a server as a spare one, which gets no entries, and gives it its role later. At
 * most one server is spare. The simulator does not know it; the words of the disk (node.h) hold it
 * for the last configurations of the log. */
#include "adapter.h"

enum { HEARTBEAT_MS = 100, SNAPSHOT_AFTER_MAX = 16 };

/* ---- the end of each call of the library ---- */

static void end_barrier(struct raft_barrier *request, int status) {
    (void)status;
    raft_free(request);
}

/* Tells the library that its messages have left, and the simulator where the library stands. The
 * library leaves it to its user to begin a term with an entry. */
void finish(struct adapter *a) {
    struct raft *r = &a->raft;
    bool is_leader = r->state == RAFT_LEADER, has_led = a->b.led_from != 0;
    if (is_leader && !has_led)
        raft_barrier(r, raft_malloc(sizeof(struct raft_barrier)), end_barrier);
    for (uint32_t i = 0; i < a->sent_count; i++) a->sent[i]->cb(a->sent[i], 0);
    a->sent_count = 0;
    bool is_waiting = !is_leader && r->election_timer_start == a->now_ms;
    blocking_note(&a->b,
                  (struct blocking_state){.is_leader = is_leader,
                                          .has_restarted = is_leader != has_led || is_waiting,
                                          .last = last_of(&r->log),
                                          .commit = r->last_applied});
    a->b.out->shut_down = r->state == RAFT_UNAVAILABLE;
}

/* ---- time ----
 *
 * The library asks for a tick in every heartbeat interval, in every role. The heartbeat timer
 * supplies those of a leader. The one timer of any other node is its election timer, so its ticks
 * are made up for before its next event. That is equivalent, because such a tick sends and writes
 * nothing: it only ends a leadership transfer that has expired. */

/* The time at which a tick starts an election; io_random() adds nothing to the timeout. */
static raft_time election_due_ms(const struct raft *r) {
    return r->election_timer_start + r->election_timeout;
}

/* Advances the clock of a follower or a candidate. The clock stops just before the election is
 * due, because the simulator decides when that timer fires. */
static void tick_until(struct adapter *a, raft_time until_ms) {
    raft_time due_ms = election_due_ms(&a->raft);
    if (until_ms >= due_ms) until_ms = due_ms - 1;
    while (a->now_ms < until_ms) {
        raft_time next_ms = a->now_ms - a->now_ms % a->tick_ms + a->tick_ms;
        a->now_ms = next_ms < until_ms ? next_ms : until_ms;
        if (a->now_ms == next_ms || a->now_ms == due_ms - 1) a->tick(&a->io);
    }
}

static void pass_time(struct adapter *a, uint64_t now_us) {
    raft_time clock_ms = now_us * HEARTBEAT_MS / a->heartbeat_us;
    raft_time passed_ms = clock_ms > a->clock_ms ? clock_ms - a->clock_ms : 0;
    a->clock_ms = clock_ms;
    if (a->raft.state != RAFT_LEADER) tick_until(a, a->now_ms + passed_ms);
    a->now_ms++; /* Each step has its own time, so that finish() sees a restart of the timer. */
}

static void fire_timer(struct adapter *a) {
    bool is_leader = a->raft.state == RAFT_LEADER;
    if (!is_leader) tick_until(a, election_due_ms(&a->raft));
    a->now_ms += is_leader ? a->tick_ms : 1;
    a->tick(&a->io);
}

/* ---- one event, one call ---- */

static void receive(struct adapter *a, node_id source, const struct packet *p) {
    struct address address = address_of(source);
    struct raft_message m = p->message;
    m.server_id = source;
    m.server_address = address.text;
    if (m.type == RAFT_IO_APPEND_ENTRIES)
        m.append_entries.entries = make_entries(p->entries, m.append_entries.n_entries);
    if (m.type == RAFT_IO_INSTALL_SNAPSHOT) {
        a->received = *p;
        fill_servers(&m.install_snapshot.conf, &p->members);
        m.install_snapshot.data.base = raft_calloc(1, m.install_snapshot.data.len);
    }
    a->receive(&a->io, &m);
}

static void end_apply(struct raft_apply *request, int status, void *result) {
    (void)status, (void)result;
    raft_free(request);
}

static void end_change(struct raft_change *request, int status) {
    (void)status;
    raft_free(request);
}

static void end_transfer(struct raft_transfer *request) { raft_free(request); }

static bool propose(struct adapter *a, uint64_t command) {
    struct raft_apply *request = raft_malloc(sizeof *request);
    struct raft_buffer buffer = {raft_malloc(sizeof command), sizeof command};
    memcpy(buffer.base, &command, sizeof command);
    if (raft_apply(&a->raft, request, &buffer, 1, end_apply) == 0) return true;
    raft_free(buffer.base);
    raft_free(request);
    return false;
}

/* Adds a server as a spare one, gives it its role, or removes it. */
static bool change_server(struct raft *r, raft_id id, int from, int to) {
    struct raft_change *request = raft_malloc(sizeof *request);
    int error = from == NO_ROLE ? raft_add(r, request, id, address_of(id).text, end_change)
                : to == NO_ROLE ? raft_remove(r, request, id, end_change)
                                : raft_assign(r, request, id, to, end_change);
    if (error != 0) raft_free(request);
    return error == 0;
}

/* Takes the first step towards the configuration; voters leave last. False: the library refuses, or
 * another step is needed, for which the operator asks again. */
static bool change(struct raft *r, node_set voters, node_set learners) {
    struct item now = read_servers(&r->configuration);
    struct item wanted = {.members = {.voters = voters, .learners = learners}};
    bool is_done = false;
    for (unsigned i = 0; i < 2 * NODE_MAX; i++) {
        raft_id id = i % NODE_MAX + 1;
        int from = role_of(&now, id), to = role_of(&wanted, id);
        if (from == to || (from == RAFT_VOTER) != (i >= NODE_MAX)) continue;
        if (is_done || !change_server(r, id, from, to)) return false;
        if (from == NO_ROLE) return false; /* It has no role yet. */
        is_done = true;
    }
    return is_done;
}

static bool transfer(struct adapter *a, node_id target) {
    struct raft_transfer *request = raft_calloc(1, sizeof *request);
    if (raft_transfer(&a->raft, request, target, end_transfer) == 0) return true;
    raft_free(request);
    return false;
}

static node_id leader_of(const struct raft *r) {
    if (r->state == RAFT_LEADER) return (node_id)r->id;
    return r->state == RAFT_FOLLOWER ? (node_id)r->follower_state.current_leader.id : 0;
}

static void handle(void *node, const struct node_event *event) {
    struct adapter *a = node;
    struct raft *r = &a->raft;
    struct node_effects *out = a->b.out;
    switch (event->type) {
    case NODE_RECEIVE: receive(a, event->u.packet.source, event->u.packet.bytes); break;
    case NODE_TIMEOUT: fire_timer(a); break;
    case NODE_PROPOSE: out->refused = !propose(a, event->u.propose.command); break;
    case NODE_CHANGE:
        out->refused = !change(r, event->u.change.voters, event->u.change.learners);
        break;
    case NODE_TRANSFER: out->refused = !transfer(a, event->u.target); break;
    case NODE_COMPACT: io_store_snapshot(a, event); break;
    default: break;
    }
    out->leader = leader_of(r);
    finish(a);
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    struct adapter *a = node;
    heap_use(&a->memory);
    pass_time(a, event->now_us);
    blocking_step(&a->b, node, event, out, handle);
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    struct adapter *a = node;
    memset(a, 0, sizeof *a);
    heap_begin(&a->memory);
    blocking_start(&a->b, disk->snapshot.index, out);
    a->b.is_background = true;
    a->disk = disk;
    a->heartbeat_us = config->heartbeat_us;
    a->term = disk->term;
    a->snapshot = disk->snapshot;
    a->size = disk->image.size;
    a->members = (struct item){.term = disk->image.extra[0], .type = NODE_MEMBERS};
    a->members.spare = disk->image.extra[1];
    memcpy(a->spares, disk->words, sizeof a->spares);
    a->members.members = disk->image.members;
    io_begin(a);
    struct raft *r = &a->raft;
    raft_init(r, &a->io, &a->fsm, config->self, address_of(config->self).text);
    raft_set_heartbeat_timeout(r, HEARTBEAT_MS);
    raft_set_election_timeout(r, HEARTBEAT_MS * (config->patience + 1));
    raft_set_install_snapshot_timeout(r, HEARTBEAT_MS * (config->patience + 1));
    raft_set_snapshot_threshold(r, 1 + config->seed % SNAPSHOT_AFTER_MAX);
    /* node.h has no options, and the library has no window or batch size, so those settings serve. */
    raft_set_snapshot_trailing(r, config->window);
    raft_set_max_catch_up_rounds(r, config->batch_max);
    raft_set_pre_vote(r, config->pre_vote);
    raft_start(r);
}

static void stop(void *node) { heap_free(&((struct adapter *)node)->memory); }

/* ---- what the simulator asks ---- */

static void view(const void *node, struct node_view *out) {
    const struct adapter *a = node;
    const struct raft *r = &a->raft;
    uint64_t last = last_of(&r->log);
    *out = (struct node_view){.vote = (node_id)r->voted_for,
                              .leader = leader_of(r),
                              .term = r->current_term,
                              .commit = a->b.commit,
                              .last = last,
                              .last_term = term_of(&r->log, last),
                              .snapshot = a->snapshot};
    if (r->state == RAFT_CANDIDATE)
        out->role = r->candidate_state.in_pre_vote ? NODE_PRECANDIDATE : NODE_CANDIDATE;
    if (r->state != RAFT_LEADER) return;
    out->role = NODE_LEADER;
    out->transfer = r->transfer != NULL ? (node_id)r->transfer->id : 0;
}

static struct node_entry entry(const void *node, uint64_t index) {
    struct item i = read_entry(find_entry(&((const struct adapter *)node)->raft.log, index));
    struct node_entry out = {.term = i.term, .type = i.type};
    if (i.type == NODE_MEMBERS) out.members = i.members;
    else out.command = i.command;
    return out;
}

static void members(const void *node, struct node_members *out) {
    *out = read_servers(&((const struct adapter *)node)->raft.configuration).members;
}

static void image(const void *node, struct node_image *out) {
    const struct adapter *a = node;
    *out = (struct node_image){.size = a->size, .members = a->members.members};
    out->extra[0] = a->members.term;
    out->extra[1] = a->members.spare;
}

static struct node_progress progress(const void *node, node_id peer) {
    const struct raft *r = &((const struct adapter *)node)->raft;
    unsigned i = 0;
    while (r->configuration.servers[i].id != peer) i++;
    const struct raft_progress *p = &r->leader_state.progress[i];
    return (struct node_progress){p->match_index, p->next_index};
}

const struct node_impl raftsim_node = {
    .version = NODE_VERSION,
    .size = sizeof(struct adapter),
    .log_max = LOG_MAX,
    .supports = NODE_HAS_CHANGES | NODE_HAS_TRANSFERS | NODE_HAS_PRE_VOTE | NODE_HAS_NOOP |
                NODE_HAS_NEXT | NODE_HAS_PENDING_WRITES | NODE_LOGS_FIRST_MEMBERS |
                NODE_LOGS_WITHOUT_LIMIT | NODE_STORES_MEMBERS | NODE_NEEDS_TCP |
                NODE_NEEDS_NEW_IDS | NODE_NEEDS_TWO_VOTERS,
    .start = start,
    .step = step,
    .stop = stop,
    .view = view,
    .entry = entry,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = packet_promise,
    .describe = packet_describe,
};
