/* minimal.c - a sample Raft in one file, to use as a template for raftsim.
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" minimal.c -o libminimal.so
 *     raftsim check-node ./libminimal.so
 *     raftsim run --node ./libminimal.so
 *
 * It has elections and replication (sections 5.1 to 5.4 of the Raft paper), but no snapshots,
 * membership changes or reads. raftsim/node.h explains the interface. */
#include <raftsim/disk.h>
#include <raftsim/node.h>
#include <stdio.h>
#include <string.h>

enum { LOG_MAX = NODE_LOG_MAX, BATCH_MAX = 4 };
enum kind { VOTE, VOTE_REPLY, APPEND, APPEND_REPLY };

/* A packet is one message. Its size is a multiple of 8, as node.h requires. */
struct message {
    uint64_t kind, term, agreed;
    uint64_t candidate;         /* Vote, vote-reply. */
    uint64_t index, index_term; /* Vote: the last entry. Append: the entry before `entries`.
                                 * Append-reply: the last entry that is shared with the leader. */
    uint64_t commit, count;
    struct node_entry entries[BATCH_MAX];
};

/* The simulator reserves `raftsim_node.size` bytes for each node. */
struct minimal {
    struct node_view v; /* Role, term, vote, leader, commit and end of the log. */
    node_id self;
    node_set voters, granted;
    uint64_t written, durable; /* The newest write; the newest write that is durable. */
    uint64_t vote_write;       /* The write that holds the vote. */
    struct node_progress peers[NODE_MAX + 1];
    struct node_entry log[LOG_MAX + 1]; /* From index 1 on; entry 0 has term 0. */
    uint64_t writes[LOG_MAX + 1];       /* The write that holds each entry. */
    struct node_effects *out;
};

/* ---- effects ---- */

/* Everything that a step saves goes into one write. */
static uint64_t open_write(struct minimal *n) {
    if (n->out->write == 0) n->out->write = ++n->written;
    return n->out->write;
}

static void save_vote(struct minimal *n, node_id vote) {
    n->v.vote = vote;
    n->vote_write = open_write(n);
    n->out->save_vote = true;
}

static void append_entry(struct minimal *n, struct node_entry entry) {
    n->log[++n->v.last] = entry;
    n->v.last_term = entry.term;
    n->writes[n->v.last] = open_write(n);
    if (n->out->save_from == 0) n->out->save_from = n->v.last;
}

static void commit_to(struct minimal *n, uint64_t index) {
    if (index <= n->v.commit) return;
    n->out->apply_from = n->v.commit + 1;
    n->out->apply_to = n->v.commit = index;
}

/* Every message except an append waits until the state that it promises is durable. */
static void send_message(struct minimal *n, node_id target, struct message m) {
    unsigned char *bytes = n->out->scratch + n->out->packet_count * sizeof m;
    uint64_t after = m.kind == APPEND || n->written == n->durable ? 0 : n->written;
    m.term = n->v.term;
    memcpy(bytes, &m, sizeof m);
    n->out->packets[n->out->packet_count++] = (struct node_packet){bytes, sizeof m, target, after};
}

static bool is_peer(const struct minimal *n, node_id id) {
    return id != n->self && (n->voters >> id & 1);
}

/* ---- the leader (5.3) ---- */

static void send_entries(struct minimal *n, node_id target) {
    uint64_t before = n->peers[target].next - 1;
    struct message m = {.kind = APPEND, .index = before, .index_term = n->log[before].term};
    m.commit = n->v.commit;
    for (; m.count < BATCH_MAX && before + m.count < n->v.last; m.count++)
        m.entries[m.count] = n->log[before + m.count + 1];
    send_message(n, target, m);
}

static void send_all(struct minimal *n) {
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id)) send_entries(n, id);
}

static node_set holders_of(const struct minimal *n, uint64_t index) {
    node_set holders = n->writes[index] <= n->durable ? node_bit(n->self) : 0;
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id) && n->peers[id].match >= index) holders |= node_bit(id);
    return holders;
}

/* A leader counts replicas only of entries of its own term (5.4.2). */
static void advance_commit(struct minimal *n) {
    uint64_t index = n->v.last, first = n->v.commit + 1;
    while (index > n->v.commit && !node_is_majority(n->voters, holders_of(n, index))) index--;
    if (index == n->v.commit || n->log[index].term != n->v.term) return;
    while (n->log[first].term != n->v.term) first++;
    commit_to(n, index);
    n->out->answer_from = first; /* Clients wait here only for entries of this term. */
}

static void become_leader(struct minimal *n) {
    n->v.role = NODE_LEADER;
    n->v.leader = n->self;
    for (node_id id = 1; id <= NODE_MAX; id++)
        n->peers[id] = (struct node_progress){.match = 0, .next = n->v.last + 1};
    append_entry(n, (struct node_entry){.term = n->v.term, .type = NODE_NOOP});
    send_all(n);
    n->out->timer = NODE_TIMER_HEARTBEAT;
}

static void receive_append_reply(struct minimal *n, node_id source, const struct message *m) {
    struct node_progress *peer = &n->peers[source];
    if (n->v.role != NODE_LEADER || m->term < n->v.term) return;
    if (m->index < peer->match || (m->agreed && m->index == peer->match)) return; /* Stale reply. */
    if (m->agreed) peer->match = m->index;
    peer->next = m->index + 1;
    advance_commit(n);
    if (peer->next <= n->v.last) send_entries(n, source);
}

/* ---- the follower (5.2, 5.3) ---- */

static void enter_term(struct minimal *n, uint64_t term, node_id vote) {
    if (n->v.role == NODE_LEADER) n->out->timer = NODE_TIMER_ELECTION;
    n->v.role = NODE_FOLLOWER;
    n->v.leader = 0;
    n->v.term = term;
    save_vote(n, vote);
}

static void receive_append(struct minimal *n, node_id source, const struct message *m) {
    struct message reply = {.kind = APPEND_REPLY, .index = n->v.commit};
    if (m->term == n->v.term) {
        n->v.role = NODE_FOLLOWER;
        n->v.leader = source;
        n->out->timer = NODE_TIMER_ELECTION;
        reply.agreed = m->index <= n->v.last && n->log[m->index].term == m->index_term;
    }
    if (reply.agreed) {
        reply.index = m->index;
        for (uint64_t i = 0; i < m->count; i++) {
            uint64_t index = ++reply.index;
            if (index <= n->v.last && n->log[index].term == m->entries[i].term) continue;
            n->v.last = index - 1; /* The rest conflicts with the leader's log. */
            append_entry(n, m->entries[i]);
        }
        commit_to(n, m->commit < reply.index ? m->commit : reply.index);
    }
    reply.index_term = n->log[reply.index].term;
    send_message(n, source, reply);
}

/* ---- elections (5.2, 5.4.1) ---- */

static void start_election(struct minimal *n) {
    if (n->v.last == LOG_MAX || !(n->voters >> n->self & 1)) return;
    enter_term(n, n->v.term + 1, n->self);
    n->v.role = NODE_CANDIDATE;
    n->granted = 0; /* Its own vote counts when it is durable. */
    struct message m = {.kind = VOTE, .candidate = n->self, .index = n->v.last};
    m.index_term = n->v.last_term;
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id)) send_message(n, id, m);
}

static void receive_vote(struct minimal *n, node_id source, const struct message *m) {
    bool is_recent =
        m->index_term != n->v.last_term ? m->index_term > n->v.last_term : m->index >= n->v.last;
    bool agreed = m->term == n->v.term && is_recent && (n->v.vote == 0 || n->v.vote == source);
    if (agreed) save_vote(n, source);
    if (agreed) n->out->timer = NODE_TIMER_ELECTION;
    send_message(n, source,
                 (struct message){.kind = VOTE_REPLY, .agreed = agreed, .candidate = source});
}

static void count_vote(struct minimal *n, node_id voter) {
    n->granted |= node_bit(voter);
    if (n->v.role == NODE_CANDIDATE && node_is_majority(n->voters, n->granted)) become_leader(n);
}

/* ---- events ---- */

static void receive_packet(struct minimal *n, node_id source, const struct message *m) {
    if (!is_peer(n, source)) return;
    if (m->term > n->v.term) enter_term(n, m->term, 0);
    if (m->kind == VOTE) receive_vote(n, source, m);
    if (m->kind == VOTE_REPLY && m->agreed && m->term == n->v.term) count_vote(n, source);
    if (m->kind == APPEND) receive_append(n, source, m);
    if (m->kind == APPEND_REPLY) receive_append_reply(n, source, m);
}

static void receive_proposal(struct minimal *n, uint64_t command) {
    n->out->leader = n->v.leader;
    n->out->refused = n->v.role != NODE_LEADER || n->v.last == LOG_MAX;
    if (n->out->refused) return;
    append_entry(n, (struct node_entry){n->v.term, NODE_COMMAND, {{.command = command}}});
    send_all(n);
}

static void receive_durable(struct minimal *n, uint64_t write) {
    n->durable = write;
    if (n->v.role == NODE_LEADER) advance_commit(n);
    if (n->vote_write <= write && n->v.vote == n->self) count_vote(n, n->self);
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    struct minimal *n = node;
    n->out = out;
    node_effects_begin(out);
    if (event->type == NODE_RECEIVE)
        receive_packet(n, event->u.packet.source, event->u.packet.bytes);
    if (event->type == NODE_PROPOSE) receive_proposal(n, event->u.propose.command);
    if (event->type == NODE_SAVED) receive_durable(n, event->u.saved);
    if (event->type != NODE_TIMEOUT) return;
    bool is_leader = n->v.role == NODE_LEADER;
    out->timer = is_leader ? NODE_TIMER_HEARTBEAT : NODE_TIMER_ELECTION;
    if (is_leader) send_all(n);
    else start_election(n);
}

/* After a crash, the node has only its durable state. */
static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    struct minimal *n = node;
    memset(n, 0, sizeof *n);
    n->self = config->self;
    n->voters = disk->image.members.voters;
    memcpy(n->log + 1, disk->entries, disk->entry_count * sizeof n->log[0]);
    n->v = (struct node_view){.term = disk->term, .vote = disk->vote, .last = disk->entry_count};
    n->v.last_term = n->log[n->v.last].term;
    n->v.snapshot = disk->snapshot;
    n->out = out;
    node_effects_begin(out);
    out->timer = NODE_TIMER_ELECTION;
}

/* ---- observers for the checks ---- */

static void view(const void *node, struct node_view *out) {
    *out = ((const struct minimal *)node)->v;
}

static struct node_entry entry(const void *node, uint64_t index) {
    return ((const struct minimal *)node)->log[index];
}

static void members(const void *node, struct node_members *out) {
    *out = (struct node_members){.voters = ((const struct minimal *)node)->voters};
}

static void image(const void *node, struct node_image *out) {
    *out = (struct node_image){.members.voters = ((const struct minimal *)node)->voters};
}

static struct node_progress progress(const void *node, node_id peer) {
    return ((const struct minimal *)node)->peers[peer];
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    const struct message *m = bytes;
    (void)size;
    enum promise_type type = m->kind == APPEND_REPLY ? PROMISE_APPEND : PROMISE_VOTE;
    *out = (struct promise){type, (node_id)m->candidate, m->term, m->index, m->index_term};
    return m->kind == VOTE || (m->kind != APPEND && m->agreed);
}

static void describe(const void *bytes, size_t size, char *text, size_t text_size) {
    static const char *const kinds[] = {"vote", "vote-reply", "append", "append-reply"};
    const struct message *m = bytes;
    (void)size;
    snprintf(text, text_size, "%s%s %u/%u term %u", kinds[m->kind], m->agreed ? " agreed" : "",
             (unsigned)m->index_term, (unsigned)m->index, (unsigned)m->term);
}

const struct node_impl raftsim_node = {
    .version = NODE_VERSION,
    .size = sizeof(struct minimal),
    .log_max = LOG_MAX,
    .supports = NODE_HAS_NEXT | NODE_HAS_NOOP | NODE_HAS_PENDING_WRITES,
    .start = start,
    .step = step,
    .view = view,
    .entry = entry,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = promise,
    .describe = describe,
};
