/* wire_traffic.c - follows the messages that nodes send and get. */
#include "wire_traffic.h"

void wire_traffic_begin_run(struct cluster *c) {
    const struct wire_decoder *decoder = node_facts(c->impl)->decoder;
    wire_log_clear(&c->wire);
    c->wire_leader_term = 0;
    decoder->begin_run(decoder->state);
}

/* ---- roles ---- */

/* A reply to a deposed leader has the later term of its sender, who may be the leader of that term. */
static bool shows_leader(const struct cluster *c, const struct wire_message *m,
                         struct sent_role before) {
    const struct sent_role *target = &c->processes[m->target].sent_role;
    if (before.role == NODE_LEADER && before.term == m->term) return false;
    return wire_is_acknowledgement(m) && !(target->role == NODE_LEADER && target->term < m->term);
}

/* A pre-vote begins no term, and its reply says nothing of the voter. Nor does a message that a node only passes on. */
static struct sent_role role_of(const struct cluster *c, const struct wire_message *m,
                                struct sent_role before) {
    if (m->kind == WIRE_PRE_VOTE_REPLY || m->is_relayed) return before;
    if (m->kind == WIRE_PRE_VOTE)
        return (struct sent_role){.role = NODE_PRECANDIDATE, .term = m->term - (m->term > 0)};
    if (wire_is_of_leader(m))
        return (struct sent_role){.role = NODE_LEADER, .term = m->term, .leader = m->source};
    if (m->kind == WIRE_VOTE) return (struct sent_role){.role = NODE_CANDIDATE, .term = m->term};
    const bool follows = shows_leader(c, m, before);
    if (m->term == before.term && !follows) return before;
    return (struct sent_role){.term = m->term, .leader = follows ? m->target : 0};
}

/* Threads may send in another order than they have decided, so a node never returns to an earlier state. */
static void follow_role(struct cluster *c, const struct wire_message *m) {
    struct sent_role *shown = &c->processes[m->source].sent_role;
    const struct sent_role next = role_of(c, m, *shown);
    if (next.term < shown->term) return;
    const bool is_same_term = next.term == shown->term;
    if (is_same_term && next.role == NODE_CANDIDATE && shown->leader != 0) return;
    const uint64_t step = is_same_term && next.role == shown->role ? shown->step : m->step;
    *shown = next;
    shown->step = step;
    if (next.role != NODE_LEADER || next.term <= c->wire_leader_term) return;
    c->wire_leader_term = next.term;
    cluster_cover(c, COVERAGE_ELECTION);
}

node_id wire_leader(const struct cluster *c, node_set among) {
    node_id leader = 0;
    FOR_EACH_NODE (id, among & cluster_ids(c)) {
        const struct process *p = &c->processes[id];
        if (!p->is_alive || p->sent_role.role != NODE_LEADER) continue;
        if (leader == 0 || p->sent_role.term > c->processes[leader].sent_role.term) leader = id;
    }
    return leader;
}

/* ---- packets ---- */

static void add_fact(struct cluster *c, enum fact_type type, node_id id,
                     struct wire_range messages) {
    record_add(c, type, id)->u.messages = messages;
    c->record.unhashed_count++;
}

/* A snapshot counts as installed once its target acknowledges the entries that it has brought. */
static void count_snapshots(struct cluster *c, const struct wire_message *m) {
    struct process *p = &c->processes[m->source];
    if (m->kind == WIRE_SNAPSHOT) cluster_cover(c, COVERAGE_SNAPSHOT_SENT);
    if (m->kind != WIRE_ACCEPTED || m->index <= p->acknowledged_index) return;
    if (p->acknowledged_index < p->offered_index && p->offered_index <= m->index)
        cluster_cover(c, COVERAGE_SNAPSHOT_INSTALLED);
    p->acknowledged_index = m->index;
}

struct wire_range wire_traffic_send(struct cluster *c, node_id source, node_id target,
                                    const void *packet, size_t size) {
    const struct wire_decoder *decoder = node_facts(c->impl)->decoder;
    const struct wire_message route = {
        .source = source, .target = target, .step = c->record.number};
    const wire_id first = c->wire.last + 1;
    decoder->decode(decoder->state, &c->wire, route, packet, size);
    const struct wire_range messages = {first, c->wire.last + 1 - first};
    for (wire_id id = first; id <= c->wire.last; id++) {
        if (wire_at(&c->wire, id)->is_resent) continue;
        wire_log_mark_if_relayed(&c->wire, id);
        follow_role(c, wire_at(&c->wire, id));
        count_snapshots(c, wire_at(&c->wire, id));
    }
    if (messages.count > 0) add_fact(c, FACT_SENT, source, messages);
    return messages;
}

void wire_traffic_arrive(struct cluster *c, const struct packet *p) {
    assert(p->messages.count > 0);
    add_fact(c, FACT_ARRIVED, p->target, p->messages);
    for (uint32_t i = 0; i < p->messages.count; i++) {
        const struct wire_message *m = wire_at(&c->wire, p->messages.first + i);
        wire_log_note_arrival(&c->wire, p->messages.first + i);
        if (m->kind == WIRE_SNAPSHOT) c->processes[p->target].offered_index = m->index;
    }
}

void wire_traffic_add_label(struct text *t, const struct cluster *c, struct wire_range messages) {
    for (uint32_t i = 0; i < messages.count && !t->is_cut; i++) {
        if (i > 0) text_add(t, "; ");
        wire_add_text(t, &c->wire, messages.first + i);
    }
    if (wire_at(&c->wire, messages.first)->is_resent) text_add(t, " (resent)");
    text_mark_cut(t, "...");
}

bool wire_packet_has(const struct cluster *c, const struct packet *p,
                     bool (*holds)(const struct wire_message *)) {
    for (uint32_t i = 0; i < p->messages.count; i++)
        if (holds(wire_at(&c->wire, p->messages.first + i))) return true;
    return false;
}

/* ---- the whole run ---- */

/* Returns 0 if no write has succeeded. */
static uint64_t first_acknowledged_step(const struct kv_history *h) {
    uint64_t step = 0;
    for (kv_id id = 1; id <= h->last; id++) {
        const struct kv_operation *o = kv_at(h, id);
        if (kv_has_written(o) && (step == 0 || o->ended.step < step)) step = o->ended.step;
    }
    return step;
}

/* The leader that has committed a write says so in its later appends. Its first one to each follower may have been made
 * before, and a heartbeat or an append without a previous entry need not have a commit index. */
static bool lacks_commits(const struct wire_log *log, uint64_t written_step) {
    uint64_t term = 0;
    node_set targets = 0;
    bool is_due = false;
    for (wire_id id = 1; id <= log->last; id++) {
        const struct wire_message *m = wire_at(log, id);
        if (m->commit > 0 && m->kind != WIRE_SNAPSHOT) return false;
        if (m->kind != WIRE_APPEND || m->is_resent || m->is_relayed) continue;
        if (m->step <= written_step && m->term > term) term = m->term;
        if (m->step <= written_step || m->term != term || m->index == 0) continue;
        is_due |= node_set_has(targets, m->target);
        targets |= node_bit(m->target);
    }
    return is_due;
}

/* The founder of a cluster may lead without a vote, but then it has not asked for one. */
static bool lacks_votes(const struct wire_log *log) {
    uint64_t asked_terms[NODE_MAX + 1] = {0};
    node_id founder = 0;
    for (wire_id id = 1; id <= log->last && log->totals[WIRE_VOTE_REPLY] == 0; id++) {
        const struct wire_message *m = wire_at(log, id);
        if (m->kind == WIRE_VOTE) asked_terms[m->source] = m->term;
        if (!wire_is_of_leader(m) || m->is_relayed) continue;
        if (founder == 0) founder = m->source;
        if (m->source != founder || (m->term != 0 && m->term == asked_terms[founder])) return true;
    }
    return false;
}

/* A single voter writes without a message, and may still be the only one before the liveness phase. */
void wire_traffic_conclude(const struct cluster *c) {
    const struct wire_decoder *decoder = node_facts(c->impl)->decoder;
    if (decoder == nullptr || c->config.nodes == 1) return;
    const uint64_t written_step = first_acknowledged_step(&c->kv_history);
    if (written_step == 0) return;
    if (!c->is_liveness_phase && (!decoder->has_all_voters || c->setup_awaits != 0)) return;
    if (c->wire.entries.count == 0)
        decoder->reject(decoder->state,
                        "has found no append with entries, although writes succeed");
    else if (lacks_commits(&c->wire, written_step))
        decoder->reject(decoder->state, "has found no commit index, although writes succeed");
    else if (lacks_votes(&c->wire))
        decoder->reject(decoder->state, "has found no vote, although a leader was elected");
}
