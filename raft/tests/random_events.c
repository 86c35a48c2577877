/* random_events.c - see random_events.h. */
#include "random_events.h"

static uint64_t next(uint64_t *random_source) { /* splitmix64 */
    uint64_t z = *random_source += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

uint64_t roll(uint64_t *random_source, uint64_t bound) { return next(random_source) % bound; }

static bool one_in(uint64_t *random_source, uint64_t bound) {
    return roll(random_source, bound) == 0;
}

/* A number from low to high or, rarely, one that overflows a counter. */
static uint64_t roll_number(uint64_t *random_source, uint64_t low, uint64_t high) {
    static const uint64_t extremes[] = {0, UINT64_MAX / 2, UINT64_MAX / 2 + 1, UINT64_MAX};
    if (one_in(random_source, 2048)) return extremes[roll(random_source, 4)];
    return low == 0 && high == UINT64_MAX ? next(random_source)
                                          : low + roll(random_source, high - low + 1);
}

static raft_term roll_term(uint64_t *random_source, const struct raft *r) {
    uint64_t pick = roll(random_source, 16);
    if (pick == 0) return roll_number(random_source, r->term, r->term + 2);
    if (pick <= 2) return roll_number(random_source, r->term > 2 ? r->term - 2 : 0, r->term);
    return r->term;
}

/* Half of the terms are those that the log has there, so that messages often fit. */
static raft_term roll_term_at(uint64_t *random_source, const struct raft *r, raft_index index) {
    if (one_in(random_source, 2) || index < r->snapshot.index || index > r->last)
        return roll_number(random_source, 0, 4);
    return index == r->snapshot.index ? r->snapshot.term : raft_entry_at(r, index)->term;
}

static raft_index roll_index(uint64_t *random_source, const struct raft *r) {
    raft_index low = one_in(random_source, 8) ? 0 : r->snapshot.index;
    if (one_in(random_source, 4) && r->last > 2) low = r->last - 2;
    return roll_number(random_source, low, r->last + 2);
}

static uint8_t roll_byte(uint64_t *random_source, uint64_t usual) {
    return (uint8_t)(one_in(random_source, 64) ? roll(random_source, 256) : usual);
}

struct raft_members roll_members(uint64_t *random_source) {
    struct raft_members m = {0};
    for (raft_id id = 1; id <= 6; id++) {
        uint64_t pick = roll(random_source, 8);
        if (pick < 5) m.voters |= (raft_set)1 << id;
        if (pick == 5) m.learners |= (raft_set)1 << id;
    }
    if (m.voters == 0) m.voters = 2;
    m.learners &= ~m.voters;
    if (one_in(random_source, 3)) m.outgoing = roll(random_source, 128) & ~(raft_set)1;
    return m;
}

struct raft_config roll_config(uint64_t *random_source) {
    bool check_quorum = one_in(random_source, 2);
    return (struct raft_config){
        .self = 1,
        .batch_max = (uint8_t)(1 + roll(random_source, RAFT_BATCH_MAX)),
        .patience = (uint8_t)(1 + roll(random_source, 4)),
        .pre_vote = one_in(random_source, 2),
        .check_quorum = check_quorum,
        .window = (uint16_t)(1 + roll(random_source, 20)),
        .chunk_max = (uint32_t)(1 + roll(random_source, 20)),
        .lease_us = check_quorum && one_in(random_source, 2) ? 1 + roll(random_source, 1000) : 0,
    };
}

static struct raft_entry roll_entry(uint64_t *random_source, const struct raft *r,
                                    raft_index index) {
    struct raft_entry e = {.term = roll_term_at(random_source, r, index)};
    uint64_t pick = roll(random_source, 16);
    e.type = pick < 12 ? RAFT_COMMAND : pick < 14 ? RAFT_SESSION : RAFT_NOOP;
    e.command = 1 + roll(random_source, 1000);
    if (pick < 8) e.session = roll_index(random_source, r);
    if (pick < 8) e.serial = roll(random_source, 8);
    if (pick == 15) e = (struct raft_entry){.term = e.term, .type = RAFT_MEMBERS};
    if (pick == 15) e.members = roll_members(random_source);
    if (pick == 15 && one_in(random_source, 16)) e.members.voters = roll(random_source, 128);
    if (one_in(random_source, 512)) e.type = next(random_source);
    return e;
}

/* Most chunks continue the snapshot that the message names. */
static void roll_chunk(uint64_t *random_source, const struct raft *r, struct raft_message *m) {
    struct raft_snapshot *s = &m->chunk.snapshot;
    bool goes_on = r->incoming.index != 0 && !one_in(random_source, 4);
    if (goes_on) m->index = r->incoming.index;
    if (goes_on) m->index_term = r->incoming.term;
    *s = (struct raft_snapshot){.index = m->index, .term = m->index_term, .state = m->index};
    s->size = goes_on ? r->incoming.size : roll_number(random_source, 1, 64);
    s->members = roll_members(random_source);
    for (uint32_t i = 0; i < RAFT_SESSIONS_MAX; i++)
        if (one_in(random_source, 3))
            s->sessions[i].id = s->sessions[i].active = 1 + roll(random_source, 64);
    m->chunk.offset = goes_on ? r->incoming.offset : 0;
    m->chunk.length = roll_number(random_source, 1, s->size > m->chunk.offset ? s->size : 1);
    if (one_in(random_source, 8)) m->chunk.offset = roll_number(random_source, 0, s->size);
    if (one_in(random_source, 32)) s->index = roll_index(random_source, r);
    if (one_in(random_source, 32)) s->size = roll_number(random_source, 0, 3);
}

/* A reply that a peer of this node would send, given the node's role. */
static void make_answer(const struct raft *r, struct raft_message *m) {
    m->term = r->term;
    m->tag = r->role == RAFT_LEADER ? r->round : r->term;
    if (r->role == RAFT_CANDIDATE) m->type = RAFT_VOTE_REPLY;
    if (r->role == RAFT_PRECANDIDATE) m->type = RAFT_PREVOTE_REPLY;
    if (r->role == RAFT_FOLLOWER && r->read_count > 0) m->tag = r->reads[0].handle;
    if (r->role != RAFT_LEADER || m->source > RAFT_NODES_MAX) return;
    if (m->type < RAFT_APPEND_REPLY) m->type = RAFT_APPEND_REPLY;
    bool is_peer = (r->members.voters | r->members.outgoing) >> m->source & 1;
    if (is_peer) m->index = r->peers[m->source].next - 1; /* The last index that was sent. */
}

static struct raft_message roll_message(uint64_t *random_source, const struct raft *r) {
    struct raft_message m = {
        .type = roll_byte(random_source, roll(random_source, RAFT_READ_REPLY + 1)),
        .source = roll_byte(random_source, 2 + roll(random_source, 5)),
        .target = roll_byte(random_source, r->config.self),
        .accepted = !one_in(random_source, 3),
        .transfer = one_in(random_source, 8),
        .term = roll_term(random_source, r),
        .index = roll_index(random_source, r),
        .commit = roll_index(random_source, r),
        .hint = roll_index(random_source, r),
        .tag = roll(random_source, 8),
    };
    if (!one_in(random_source, 4)) make_answer(r, &m);
    m.index_term = roll_term_at(random_source, r, m.index);
    if (m.type == RAFT_CHUNK) roll_chunk(random_source, r, &m);
    if (m.type != RAFT_APPEND && !one_in(random_source, 64)) return m;
    m.entry_count = roll_byte(random_source, roll(random_source, RAFT_BATCH_MAX + 1));
    for (raft_index i = 0; i < RAFT_BATCH_MAX; i++)
        m.entries[i] = roll_entry(random_source, r, m.index + 1 + i);
    return m;
}

static void roll_propose(uint64_t *random_source, const struct raft *r, struct raft_event *event) {
    struct raft_entry e = roll_entry(random_source, r, r->last);
    event->type = RAFT_PROPOSE;
    event->u.propose.type = one_in(random_source, 4) ? RAFT_SESSION : RAFT_COMMAND;
    event->u.propose.command = e.command;
    event->u.propose.session = e.session;
    event->u.propose.serial = e.serial;
}

static void roll_change(uint64_t *random_source, const struct raft *r, struct raft_event *event) {
    struct raft_members m = roll_members(random_source);
    event->type = RAFT_CHANGE;
    event->u.change.voters = m.voters;
    event->u.change.learners = m.learners;
    event->u.change.is_joint = one_in(random_source, 4);
    if (one_in(random_source, 2))
        event->u.change.voters = r->members.voters ^ (raft_set)2 << roll(random_source, 6);
    if (one_in(random_source, 16)) event->u.change.voters = roll(random_source, 4);
}

struct raft_event roll_event(uint64_t *random_source, const struct raft *r,
                             struct raft_message *m) {
    struct raft_event event = {.type = RAFT_RECEIVE, .now_us = r->now_us + roll(random_source, 50)};
    if (one_in(random_source, 64)) event.now_us = next(random_source);
    uint64_t pick = roll(random_source, 32);
    if (pick < 3) {
        roll_propose(random_source, r, &event);
    } else if (pick < 8) {
        event.type = RAFT_SAVED;
        event.u.saved = one_in(random_source, 2) ? r->written : roll(random_source, r->written + 1);
    } else if (pick < 10) {
        event.type = RAFT_COMPACT;
        event.u.compact.index = roll_index(random_source, r);
        event.u.compact.state = next(random_source);
        event.u.compact.size = 1 + roll(random_source, 64);
    } else if (pick < 12) {
        event.type = RAFT_TIMEOUT;
    } else if (pick < 14) {
        event.type = RAFT_READ;
        event.u.read = *random_source;
    } else if (pick == 14) {
        roll_change(random_source, r, &event);
    } else if (pick == 15 && one_in(random_source, 4)) {
        event.type = RAFT_TRANSFER;
        event.u.target = roll_byte(random_source, 1 + roll(random_source, 4));
    } else {
        *m = roll_message(random_source, r);
        event.u.message = m;
    }
    return event;
}
