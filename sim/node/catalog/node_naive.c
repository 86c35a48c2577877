/* node_naive.c - a second Raft, deliberately naive, behind the interface of node.h.
 *
 * It keeps the interface honest: it shares no code with raft/, sends other messages, and keeps its
 * state on the heap, where the cluster cannot look.
 *
 *     the cluster's memory --> struct naive --> log, reallocated for every entry
 *                                           --> sent[], the packets of the last call
 *
 * It is plain where raft/ is thrifty. After a proposal the leader sends at once to every peer, from
 * the first entry that the peer has not acknowledged. A follower that refuses is brought up to date
 * from its commit index, below which all logs agree. A packet with a promise waits for the newest
 * write, whatever that write holds. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raftsim/disk.h"
#include "raftsim/node.h"

enum { BATCH_MAX = NODE_WRITE_MAX / 2, LOG_MAX = 512, TAIL_MAX = LOG_MAX / 4 };

/* No term or index gets here by counting. A packet with a higher one is ignored, because it could
 * make a counter wrap around. */
static const uint64_t NUMBER_MAX = UINT64_MAX / 2;

enum message_kind {
    MESSAGE_VOTE = 1,
    MESSAGE_BALLOT,
    MESSAGE_APPEND,
    MESSAGE_SNAPSHOT,
    MESSAGE_REPLY
};

/* The content of a packet, in 64-bit words; the packet ends after `count` entries. Fields that the
 * kind does not use are 0. A ballot answers a vote; a reply answers an append or a snapshot. */
struct message {
    uint64_t kind, term;
    uint64_t agreed; /* Ballot, reply: 1; 0 is a refusal. */
    union {
        uint64_t candidate; /* Vote, ballot. */
        uint64_t size;      /* Snapshot. */
    };
    uint64_t index, index_term; /* Vote: the last entry. Append: the entry before `entries`.
                                 * Snapshot: the last entry covered. Reply: the last entry known
                                 * to be shared with the leader; in a refusal, the commit index. */
    union {
        uint64_t commit; /* Append. */
        uint64_t state;  /* Snapshot. */
    };
    uint64_t count; /* Append. */
    struct node_entry entries[BATCH_MAX];
};
enum { MESSAGE_HEAD = offsetof(struct message, entries) };

static_assert(sizeof(struct message) == 8 * 8 + BATCH_MAX * 40, "a message has no padding");
static_assert(sizeof(struct message) <= NODE_PACKET_MAX, "a packet holds a message");
static_assert((int)LOG_MAX <= (int)NODE_LOG_MAX, "the disk holds any log");

struct item {
    struct node_entry entry;
    uint64_t write; /* The write that holds the entry; not an earlier write of an equal entry.
                     * Never falls along the log. */
};

struct naive {
    struct node_config config;
    node_set voters; /* Read from the disk. A spare node finds none there and takes no part. */
    enum node_role role;
    node_id vote, leader;
    node_set granted; /* Candidate: the nodes that vote for it. Its own vote counts once it is
                       * durable. */
    uint64_t term, last;
    uint64_t commit;           /* Invariant: snapshot.index <= commit <= last. Never falls. */
    uint64_t written, durable; /* The newest write issued; the newest write reported as durable. */
    uint64_t vote_write;       /* The newest write that holds term and vote. */
    struct node_snapshot snapshot;
    uint64_t size;                            /* Bytes of the snapshot. */
    struct item *log;                         /* The entries snapshot.index + 1 to last. */
    struct node_progress peers[NODE_MAX + 1]; /* Leader: by id. Invariant: match < next. */
    struct node_effects *out;                 /* The effects of the present call. */
    uint32_t sent_count;
    void *sent[NODE_MAX];
};

static struct naive *open_node(const void *node) { return *(struct naive *const *)node; }

static bool is_peer(const struct naive *n, node_id id) {
    return id <= NODE_MAX && id != n->config.self && (n->voters >> id & 1);
}

/* ---- the log and its writes ---- */

/* Returns the write of this step, a new one if needed. */
static uint64_t open_write(struct naive *n) {
    if (n->out->write == 0) n->out->write = ++n->written;
    return n->out->write;
}

static void save_vote(struct naive *n, node_id vote) {
    n->vote = vote;
    n->vote_write = open_write(n);
    n->out->save_vote = true;
}

static void save_snapshot(struct naive *n, struct node_snapshot snapshot, uint64_t size) {
    assert(snapshot.index > n->snapshot.index);
    n->snapshot = snapshot;
    n->size = size;
    open_write(n);
    n->out->save_snapshot = true;
}

static struct item *item_at(const struct naive *n, uint64_t index) {
    assert(index > n->snapshot.index && index <= n->last);
    return &n->log[index - n->snapshot.index - 1];
}

static uint64_t term_at(const struct naive *n, uint64_t index) {
    return index == n->snapshot.index ? n->snapshot.term : item_at(n, index)->entry.term;
}

/* True if the log has that entry. Entries that the snapshot covers are committed, so every leader
 * has them. */
static bool holds_entry(const struct naive *n, uint64_t index, uint64_t term) {
    return index < n->snapshot.index || (index <= n->last && term_at(n, index) == term);
}

/* The last quarter is reserved for no-ops: after a restart the node cannot compact until a new
 * leader has committed one. */
static bool has_room(const struct naive *n, uint64_t type) {
    return n->last - n->snapshot.index < (type == NODE_NOOP ? LOG_MAX : LOG_MAX - LOG_MAX / 4);
}

/* Makes `item` the last one of the log, at `index`. */
static void cut_and_put(struct naive *n, uint64_t index, struct item item) {
    assert(index > n->commit && index <= n->last + 1 && index - n->snapshot.index <= LOG_MAX);
    struct item *log = realloc(n->log, (index - n->snapshot.index) * sizeof item);
    assert(log != NULL);
    n->log = log;
    n->last = index;
    *item_at(n, index) = item;
}

static void put_entry(struct naive *n, uint64_t index, struct node_entry entry) {
    if (index <= n->last) assert(n->role != NODE_LEADER); /* Leader Append-Only (5.3). */
    cut_and_put(n, index, (struct item){entry, open_write(n)});
    if (n->out->save_from == 0) n->out->save_from = index;
}

static void commit_to(struct naive *n, uint64_t index) {
    assert(index <= n->last);
    if (index <= n->commit) return;
    n->out->apply_from = n->commit + 1;
    n->out->apply_to = index;
    n->commit = index;
}

/* Drops the entries up to `index`, which the state machine covers, if they are durable here. */
static void compact_log(struct naive *n, uint64_t index, uint64_t state, uint64_t size) {
    if (index <= n->snapshot.index || index > n->commit) return;
    if (item_at(n, index)->write > n->durable) return;
    struct node_snapshot snapshot = {index, term_at(n, index), state};
    memmove(n->log, item_at(n, index) + 1, (n->last - index) * sizeof n->log[0]);
    save_snapshot(n, snapshot, size);
}

/* Replaces the whole log by a received snapshot, which is one chunk. */
static void install_snapshot(struct naive *n, struct node_snapshot snapshot, uint64_t size) {
    assert(snapshot.index > n->commit);
    n->out->save_chunk = true;
    n->out->chunk.state = snapshot.state;
    n->out->chunk.size = n->out->chunk.length = size;
    n->out->chunk.offset = 0;
    free(n->log);
    n->log = NULL;
    n->last = n->commit = snapshot.index;
    save_snapshot(n, snapshot, size);
    n->out->save_from = snapshot.index + 1;
    n->out->apply_snapshot = true;
}

/* ---- messages ---- */

static bool is_promise(const struct message *m) {
    return m->kind == MESSAGE_VOTE || m->kind == MESSAGE_BALLOT || m->kind == MESSAGE_REPLY;
}

static void post_message(struct naive *n, node_id target, struct message message) {
    assert(n->sent_count < NODE_MAX && message.count <= BATCH_MAX);
    message.term = n->term;
    size_t size = MESSAGE_HEAD + message.count * sizeof message.entries[0];
    void *bytes = malloc(size);
    assert(bytes != NULL);
    memcpy(bytes, &message, size);
    n->sent[n->sent_count++] = bytes;
    uint64_t after = is_promise(&message) && n->written > n->durable ? n->written : 0;
    n->out->packets[n->out->packet_count++] =
        (struct node_packet){bytes, (uint16_t)size, target, after};
}

static void free_sent(struct naive *n) {
    while (n->sent_count > 0) free(n->sent[--n->sent_count]);
}

static bool read_message(const void *bytes, size_t size, struct message *out) {
    if (size < MESSAGE_HEAD || size > sizeof *out) return false;
    memcpy(out, bytes, size);
    if (out->kind < MESSAGE_VOTE || out->kind > MESSAGE_REPLY || out->count > BATCH_MAX)
        return false;
    if (size != MESSAGE_HEAD + out->count * sizeof out->entries[0]) return false;
    return out->term >= 1 && out->term <= NUMBER_MAX && out->index <= NUMBER_MAX;
}

/* ---- the leader (5.3) ---- */

static void send_append(struct naive *n, node_id target) {
    uint64_t next = n->peers[target].next;
    assert(next > n->snapshot.index && next <= n->last + 1);
    struct message message = {.kind = MESSAGE_APPEND, .index = next - 1, .commit = n->commit};
    message.index_term = term_at(n, next - 1);
    while (message.count < n->config.batch_max && next + message.count <= n->last) {
        message.entries[message.count] = item_at(n, next + message.count)->entry;
        message.count++;
    }
    post_message(n, target, message);
}

/* Sends the entries that the peer has not acknowledged, or the snapshot if the log no longer holds
 * them. */
static void send_entries(struct naive *n, node_id target) {
    const struct node_snapshot *s = &n->snapshot;
    if (n->peers[target].next > s->index) {
        send_append(n, target);
        return;
    }
    struct message message = {.kind = MESSAGE_SNAPSHOT, .index = s->index, .state = s->state};
    message.index_term = s->term;
    message.size = n->size;
    post_message(n, target, message);
}

static void send_all(struct naive *n) {
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id)) send_entries(n, id);
}

/* True if the entry at `index` is durable on a quorum. */
static bool is_replicated(const struct naive *n, uint64_t index) {
    node_set holders = item_at(n, index)->write <= n->durable ? node_bit(n->config.self) : 0;
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id) && n->peers[id].match >= index) holders |= node_bit(id);
    return node_is_majority(n->voters, holders);
}

/* A leader counts replicas only for entries of its own term, which are the last ones of its log
 * (5.4.2). */
static void advance_commit(struct naive *n) {
    uint64_t index = n->last;
    while (index > n->commit && !is_replicated(n, index)) index--;
    if (index == n->commit || term_at(n, index) != n->term) return;
    uint64_t from = n->commit + 1;
    while (term_at(n, from) != n->term) from++; /* No client waits here for earlier terms. */
    commit_to(n, index);
    n->out->answer_from = from;
}

static void become_leader(struct naive *n) {
    n->role = NODE_LEADER;
    n->leader = n->config.self;
    for (node_id id = 1; id <= NODE_MAX; id++)
        n->peers[id] = (struct node_progress){.match = 0, .next = n->last + 1};
    put_entry(n, n->last + 1, (struct node_entry){.term = n->term, .type = NODE_NOOP});
    send_all(n);
    n->out->timer = NODE_TIMER_HEARTBEAT;
}

static void receive_reply(struct naive *n, node_id source, const struct message *m) {
    struct node_progress *peer = &n->peers[source];
    if (m->term < n->term || n->role != NODE_LEADER || m->index > n->last) return;
    bool is_news =
        m->agreed ? m->index > peer->match : m->index >= peer->match && m->index + 1 < peer->next;
    if (!is_news) return; /* The reply is out of date. */
    peer->next = m->index + 1;
    if (m->agreed) {
        peer->match = m->index;
        advance_commit(n);
    }
    if (peer->next <= n->last) send_entries(n, source);
}

/* ---- the follower (5.3, 7) ---- */

static void become_follower(struct naive *n, uint64_t term) {
    assert(term > n->term);
    if (n->role == NODE_LEADER) n->out->timer = NODE_TIMER_ELECTION;
    n->role = NODE_FOLLOWER;
    n->leader = 0;
    n->term = term;
    save_vote(n, 0);
}

static void send_reply(struct naive *n, node_id target, bool agreed, uint64_t index) {
    if (index < n->snapshot.index) index = n->snapshot.index; /* The leader shares that, too. */
    struct message message = {.kind = MESSAGE_REPLY, .agreed = agreed, .index = index};
    message.index_term = term_at(n, index);
    post_message(n, target, message);
}

/* Appends the entries that the log lacks, and drops own entries only where they conflict. Returns
 * the last index that is shared with the leader. It stops where the log is full, or where the
 * message contradicts a committed entry, which no leader's message does. */
static uint64_t take_entries(struct naive *n, const struct message *m) {
    uint64_t index = m->index;
    for (uint64_t i = 0; i < m->count; i++, index++) {
        if (holds_entry(n, index + 1, m->entries[i].term)) continue;
        if (index < n->commit) break;
        if (index == n->last && !has_room(n, m->entries[i].type)) {
            /* The leader may need this node for its next commit, so the snapshot cannot wait. */
            n->out->wants_snapshot = n->commit > n->snapshot.index;
            break;
        }
        put_entry(n, index + 1, m->entries[i]);
    }
    return index;
}

static void receive_append(struct naive *n, node_id source, const struct message *m) {
    bool agreed = holds_entry(n, m->index, m->index_term);
    uint64_t shared = agreed ? take_entries(n, m) : n->commit;
    if (agreed) commit_to(n, m->commit < shared ? m->commit : shared);
    send_reply(n, source, agreed, shared);
}

/* If the log holds the snapshot's last entry, the prefix up to there is committed, and the entries
 * that follow stay (figure 13). */
static void receive_snapshot(struct naive *n, node_id source, const struct message *m) {
    struct node_snapshot snapshot = {m->index, m->index_term, m->state};
    if (holds_entry(n, m->index, m->index_term)) commit_to(n, m->index);
    else if (m->index > n->commit) install_snapshot(n, snapshot, m->size);
    else return; /* It contradicts a committed entry, which no leader's message does. */
    send_reply(n, source, true, m->index);
}

static void receive_leader(struct naive *n, node_id source, const struct message *m) {
    if (m->term < n->term) {
        send_reply(n, source, false, n->commit); /* Because of the term it steps down. */
        return;
    }
    if (n->role == NODE_LEADER) return; /* A term has one leader: this node. */
    n->role = NODE_FOLLOWER;
    n->leader = source;
    n->out->timer = NODE_TIMER_ELECTION;
    if (m->kind == MESSAGE_APPEND) receive_append(n, source, m);
    else receive_snapshot(n, source, m);
}

/* ---- elections (5.2, 5.4.1) ---- */

/* A node without room for a leader's no-op starts no election; neither does a spare node. */
static void start_election(struct naive *n) {
    n->out->timer = NODE_TIMER_ELECTION;
    if (!has_room(n, NODE_NOOP) || n->voters == 0) return;
    become_follower(n, n->term + 1);
    save_vote(n, n->config.self);
    n->role = NODE_CANDIDATE;
    n->granted = 0;
    struct message message = {.kind = MESSAGE_VOTE, .candidate = n->config.self};
    message.index = n->last;
    message.index_term = term_at(n, n->last);
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (is_peer(n, id)) post_message(n, id, message);
}

static void count_vote(struct naive *n, node_id voter) {
    n->granted |= node_bit(voter);
    if (node_is_majority(n->voters, n->granted)) become_leader(n);
}

static bool is_up_to_date(const struct naive *n, const struct message *m) {
    uint64_t own = term_at(n, n->last);
    return m->index_term > own || (m->index_term == own && m->index >= n->last);
}

static void receive_vote(struct naive *n, node_id source, const struct message *m) {
    bool agreed = m->term == n->term && (n->vote == 0 || n->vote == source) && is_up_to_date(n, m);
    if (agreed) {
        save_vote(n, source);
        n->out->timer = NODE_TIMER_ELECTION;
    }
    post_message(n, source,
                 (struct message){.kind = MESSAGE_BALLOT, .agreed = agreed, .candidate = source});
}

static void receive_ballot(struct naive *n, node_id source, const struct message *m) {
    if (m->term == n->term && n->role == NODE_CANDIDATE && m->agreed) count_vote(n, source);
}

/* ---- events ---- */

static void receive_packet(struct naive *n, node_id source, const void *bytes, size_t size) {
    struct message m;
    if (!is_peer(n, source) || !read_message(bytes, size, &m)) return;
    if (m.term > n->term) become_follower(n, m.term);
    switch ((enum message_kind)m.kind) {
    case MESSAGE_VOTE: receive_vote(n, source, &m); return;
    case MESSAGE_BALLOT: receive_ballot(n, source, &m); return;
    case MESSAGE_APPEND:
    case MESSAGE_SNAPSHOT: receive_leader(n, source, &m); return;
    case MESSAGE_REPLY: receive_reply(n, source, &m); return;
    }
    assert(false);
}

static void receive_timeout(struct naive *n) {
    if (n->role != NODE_LEADER) {
        start_election(n);
        return;
    }
    send_all(n);
    n->out->timer = NODE_TIMER_HEARTBEAT;
}

static void receive_proposal(struct naive *n, const struct node_event *event) {
    assert(event->u.propose.command != 0);
    n->out->leader = n->leader;
    n->out->refused =
        n->role != NODE_LEADER || !has_room(n, NODE_COMMAND) || n->last - n->commit >= TAIL_MAX;
    if (n->out->refused) return;
    struct node_entry entry = {.term = n->term, .type = event->u.propose.type};
    entry.command = event->u.propose.command;
    entry.session = event->u.propose.session;
    entry.serial = event->u.propose.serial;
    put_entry(n, n->last + 1, entry);
    send_all(n);
}

/* The node counts its own vote and its own copy of an entry only when they are durable: a crash can
 * no longer undo them. */
static void receive_durable(struct naive *n, uint64_t write) {
    assert(write >= n->durable && write <= n->written);
    n->durable = write;
    if (n->role == NODE_LEADER) advance_commit(n);
    if (n->role == NODE_CANDIDATE && n->vote_write <= write) count_vote(n, n->config.self);
}

/* ---- the interface ---- */

static void begin_call(struct naive *n, struct node_effects *out) {
    free_sent(n);
    n->out = out;
    node_effects_begin(out);
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    struct naive *n = calloc(1, sizeof *n);
    assert(n != NULL);
    *(struct naive **)node = n;
    n->config = *config;
    n->voters = disk->image.members.voters;
    n->size = disk->image.size;
    n->term = disk->term;
    n->vote = disk->vote;
    n->snapshot = disk->snapshot;
    n->commit = n->last = disk->snapshot.index;
    for (uint32_t i = 0; i < disk->entry_count; i++)
        cut_and_put(n, n->last + 1, (struct item){.entry = disk->entries[i]});
    begin_call(n, out);
    out->timer = NODE_TIMER_ELECTION;
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    struct naive *n = open_node(node);
    begin_call(n, out);
    switch (event->type) {
    case NODE_RECEIVE:
        receive_packet(n, event->u.packet.source, event->u.packet.bytes, event->u.packet.size);
        return;
    case NODE_TIMEOUT: receive_timeout(n); return;
    case NODE_PROPOSE: receive_proposal(n, event); return;
    case NODE_SAVED: receive_durable(n, event->u.saved); return;
    case NODE_COMPACT:
        compact_log(n, event->u.compact.index, event->u.compact.state, event->u.compact.size);
        return;
    case NODE_READ:
    case NODE_CHANGE:
    case NODE_TRANSFER:
    case NODE_CONTINUE:
    case NODE_FAILED: break; /* The node neither supports these nor asks for them. */
    }
    assert(false);
}

static void stop(void *node) {
    struct naive *n = open_node(node);
    free_sent(n);
    free(n->log);
    free(n);
}

static void view(const void *node, struct node_view *out) {
    const struct naive *n = open_node(node);
    *out = (struct node_view){.role = n->role,
                              .vote = n->vote,
                              .leader = n->leader,
                              .term = n->term,
                              .commit = n->commit,
                              .last = n->last,
                              .last_term = term_at(n, n->last),
                              .snapshot = n->snapshot};
}

static struct node_entry entry(const void *node, uint64_t index) {
    return item_at(open_node(node), index)->entry;
}

static enum node_verdict verdict(const void *node, uint64_t index) {
    (void)node, (void)index;
    return NODE_EXECUTED;
}

static void members(const void *node, struct node_members *out) {
    *out = (struct node_members){.voters = open_node(node)->voters};
}

static void image(const void *node, struct node_image *out) {
    *out = (struct node_image){.size = open_node(node)->size};
    members(node, &out->members);
}

static struct node_progress progress(const void *node, node_id peer) {
    return open_node(node)->peers[peer];
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    struct message m;
    if (!read_message(bytes, size, &m) || !is_promise(&m)) return false;
    out->type = m.kind == MESSAGE_REPLY ? PROMISE_APPEND : PROMISE_VOTE;
    out->candidate = (node_id)m.candidate;
    out->term = m.term;
    out->index = m.index;
    out->index_term = m.index_term;
    return m.kind == MESSAGE_VOTE || m.agreed;
}

static void describe(const void *bytes, size_t size, char *text, size_t text_size) {
    typedef unsigned long long ull;
    static const char *const kinds[] = {[MESSAGE_VOTE] = "vote",
                                        [MESSAGE_BALLOT] = "vote-reply",
                                        [MESSAGE_APPEND] = "append",
                                        [MESSAGE_SNAPSHOT] = "snapshot",
                                        [MESSAGE_REPLY] = "append-reply"};
    struct message m;
    char outcome[16] = "", entries[40] = "";
    if (!read_message(bytes, size, &m)) {
        snprintf(text, text_size, "no message");
        return;
    }
    if (m.kind == MESSAGE_BALLOT || m.kind == MESSAGE_REPLY)
        snprintf(outcome, sizeof outcome, " %s", m.agreed ? "agreed" : "refused");
    if (m.kind == MESSAGE_APPEND)
        snprintf(entries, sizeof entries, " %llu entries behind", (ull)m.count);
    snprintf(text, text_size, "%s%s%s %llu/%llu term %llu", kinds[m.kind], outcome, entries,
             (ull)m.index_term, (ull)m.index, (ull)m.term);
}

const struct node_impl node_naive = {
    .version = NODE_VERSION,
    .name = "naive",
    .size = sizeof(struct naive *),
    .log_max = LOG_MAX,
    .supports = NODE_HAS_NEXT | NODE_HAS_NOOP | NODE_HAS_PENDING_WRITES,
    .start = start,
    .step = step,
    .stop = stop,
    .view = view,
    .entry = entry,
    .verdict = verdict,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = promise,
    .describe = describe,
};
