/* packet_history.c - keeps the label of each delivered packet, and finds those that evidence cites. */
#include "packet_history.h"

#include <string.h>

#include "base/common/clue.h"
#include "performed_text.h"

static void follow_nodes(struct packet_history *h, const struct cluster *c,
                         const struct performed *p, uint64_t trigger) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type == FACT_START) h->start_steps[f->node] = c->steps;
        if (f->type != FACT_STEP) continue;
        const struct node_view *before = c->record.before, *after = cluster_view(c, f->node);
        if (after->term != before->term) h->term_steps[f->node] = trigger;
        if (after->role != NODE_LEADER || before->role == NODE_LEADER) continue;
        h->winner = f->node;
        h->victory_step = c->steps;
    }
}

static node_id find_restarted(const struct packet_history *h, const struct packet *p) {
    if (p->sent_step == 0) return 0;
    if (h->start_steps[p->target] >= p->sent_step) return p->target;
    return h->start_steps[p->source] >= p->sent_step ? p->source : 0;
}

void packet_history_add(struct packet_history *h, const struct cluster *c,
                        const struct performed *p) {
    struct handled_step *s = &h->steps[c->steps % PACKET_HISTORY_STEPS];
    if (c->steps != h->last_step) {
        s->step = s->trigger = h->last_step = c->steps;
        s->target = 0;
    }
    uint64_t trigger = triggers_follow(&h->triggers, c, p);
    /* An executable reads its packets when it likes, so no earlier step is known to be a cause. */
    if (trigger != c->steps && !node_facts(c->impl)->has_kernel) s->trigger = trigger;
    follow_nodes(h, c, p, trigger);
    /* A packet that does not arrive takes no step, so `s` is then the record of an earlier event. */
    if (p->action->type != ACTION_DELIVER || p->fact_count == 0) return;
    s->echo_step = p->packet->echo_step;
    s->messages = p->packet->messages;
    s->target = p->packet->target;
    s->packet.source = p->packet->source;
    s->packet.is_duplicate = p->packet->is_copy;
    s->packet.sent_step = p->packet->sent_step;
    s->packet.restarted = find_restarted(h, p->packet);
    s->packet.delivered_step = c->steps;
    performed_text_packet(c, p->packet, s->packet.label, sizeof s->packet.label);
}

static const struct handled_step *find_step(const struct packet_history *h, uint64_t step) {
    const struct handled_step *s = &h->steps[step % PACKET_HISTORY_STEPS];
    return step != 0 && s->step == step ? s : nullptr;
}

static const struct evidence_packet *packet_of(const struct packet_history *h,
                                               const struct evidence *e) {
    const struct handled_step *s = find_step(h, e->step);
    if (s != nullptr && s->target == 0) s = find_step(h, s->trigger);
    if (s == nullptr || s->target == 0 || s->target != e->node || e->is_fault) return nullptr;
    return &s->packet;
}

/* ---- decoded replies ---- */

static bool answers(const struct wire_message *reply, const struct wire_message *request) {
    if (request->source != reply->target || request->term != reply->term) return false;
    if (reply->kind == WIRE_PRE_VOTE_REPLY) return request->kind == WIRE_PRE_VOTE;
    if (reply->kind == WIRE_VOTE_REPLY) return request->kind == WIRE_VOTE;
    if (request->kind != WIRE_APPEND && request->kind != WIRE_SNAPSHOT) return false;
    if (reply->kind == WIRE_REJECTED) return request->index == reply->index;
    return reply->kind == WIRE_ACCEPTED && request->index + request->entry_count == reply->index;
}

/* Returns the last packet before the reply with a request that fits it, or nullptr. */
static const struct evidence_packet *find_request(const struct packet_history *h,
                                                  const struct wire_log *log,
                                                  const struct wire_message *reply) {
    for (uint64_t step = reply->step; step > 0 && reply->step - step < PACKET_HISTORY_STEPS;
         step--) {
        const struct handled_step *s = find_step(h, step);
        for (uint32_t i = 0; s != nullptr && s->target == reply->source && i < s->messages.count;
             i++)
            if (answers(reply, wire_at(log, s->messages.first + i))) return &s->packet;
    }
    return nullptr;
}

/* ---- votes ---- */

/* Packets are opaque, so only the first word of a label shows their type. */
static bool is_vote_reply(const char *label) {
    char type[EVIDENCE_LABEL_SIZE];
    struct text t = text_begin(type, sizeof type);
    text_add(&t, "%.*s", (int)strcspn(label, " {("), label);
    return strcasestr(type, "vote") != nullptr &&
           (strcasestr(type, "reply") != nullptr || strcasestr(type, "res") != nullptr);
}

/* Adds the remark to the item about that packet, which is new unless a check has cited the packet. */
static void cite_reply(const struct handled_step *s, const char *remark, struct violation *v) {
    struct evidence *item = nullptr;
    for (struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->step == s->step && e->node == s->target && !e->is_fault) item = e;
    if (item == nullptr)
        item = violation_add_evidence(v, s->step, s->target, "n%u received a vote reply from n%u",
                                      s->target, s->packet.source);
    if (item == nullptr) return;
    const size_t length = strlen(item->text);
    struct text t = text_begin(item->text + length, sizeof item->text - length);
    text_add(&t, "%s", remark);
}

/* The checks know who has voted, but not what the winner has counted. */
static void cite_suspect_votes(const struct packet_history *h, struct violation *v) {
    const struct handled_step *first[NODE_MAX + 1] = {0};
    const struct handled_step *victory = find_step(h, h->victory_step);
    const uint64_t deciding = victory != nullptr ? victory->trigger : 0;
    const uint64_t start = h->term_steps[h->winner];
    for (uint64_t step = start; start != 0 && step <= h->victory_step; step++) {
        const struct handled_step *s = find_step(h, step);
        if (s == nullptr || s->target != h->winner) continue;
        if (!is_vote_reply(s->packet.label)) continue;
        const node_id voter = (node_id)s->packet.source;
        if (s->echo_step != 0 && s->echo_step < start) {
            cite_reply(s, "; it answers a request from before this election", v);
            if (step == deciding) clue_add(v, CLUE_STALE_VOTE);
        } else if (first[voter] == nullptr) {
            first[voter] = s;
        } else {
            cite_reply(first[voter], "", v);
            cite_reply(s, "; that node has already replied in this election", v);
            if (step == deciding && strcmp(s->packet.label, first[voter]->packet.label) == 0)
                clue_add(v, CLUE_REPEATED_VOTE);
        }
    }
}

static bool is_wrong_victory(const struct packet_history *h, const struct violation *v) {
    return v->is_found && v->step == h->victory_step &&
           (v->check == CHECK_ELECTION_SAFETY || v->message == MESSAGE_VOTES_NOT_DURABLE);
}

static bool cites_node(const struct violation *v, uint32_t id) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->node == id) return true;
    return false;
}

/* ---- all evidence ---- */

/* A leader has counted a reply from a node that the rule has cited for its missing copy. Only the request
 * shows whether that reply was wrong. */
static void cite_request(const struct packet_history *h, struct violation *v) {
    const struct evidence_packet *reply =
        packet_of(h, &(struct evidence){.step = v->step, .node = v->blamed});
    if (reply == nullptr || !cites_node(v, reply->source)) return;
    const struct evidence_packet *request =
        packet_of(h, &(struct evidence){.step = reply->sent_step, .node = reply->source});
    if (request == nullptr || request->source != v->blamed) return;
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (packet_of(h, e) == request) return;
    struct evidence *e = violation_add_evidence(
        v, reply->sent_step, reply->source, "n%u sent the reply that n%u received in step %llu",
        reply->source, v->blamed, (unsigned long long)reply->delivered_step);
    if (e != nullptr) e->is_aside = true;
}

void packet_history_cite(const struct packet_history *h, const struct cluster *c,
                         struct violation *v) {
    /* The evidence of a stall consists of packets, and quotes their labels itself. */
    if (violation_waiting_for(v) != nullptr) return;
    if (is_wrong_victory(h, v)) cite_suspect_votes(h, v);
    if (message_has(v->message, CITES_REQUEST)) cite_request(h, v);
    for (struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        const bool is_reply = e->sent != 0 && wire_is_reply(wire_at(&c->wire, e->sent));
        const struct evidence_packet *packet =
            is_reply ? find_request(h, &c->wire, wire_at(&c->wire, e->sent)) : packet_of(h, e);
        for (const struct evidence *earlier = v->evidence; earlier < e; earlier++)
            if (packet != nullptr && earlier->packet.delivered_step == packet->delivered_step)
                packet = nullptr;
        if (packet == nullptr) continue;
        if (message_is_of_wire(v->message) && strstr(e->text, packet->label) != nullptr) continue;
        e->packet = *packet;
        if (e->step == v->step && packet->restarted == e->node) clue_add(v, CLUE_OLD_INCARNATION);
    }
}
