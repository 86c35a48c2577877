/* stall_report.c - finds the node that is stuck, and describes it and its exchange with the others. */
#include "stall_report.h"

#include <string.h>

#include "base/common/panic_text.h"
#include "base/common/text.h"
#include "cluster/liveness/liveness.h"
#include "cluster/workload/client.h"
#include "cluster/workload/workload.h"
#include "cluster/world/wire/wire_traffic.h"
#include "describe.h"
#include "key_value/clients/kv_stall.h"
#include "silent_nodes.h"

typedef unsigned long long ull;

struct stall {
    const struct cluster *c;
    const struct stall_watch *watch;
    const struct exchange *exchange;
    enum waiting_for waiting_for;
    node_id leader;  /* 0: there is none, or the nodes do not reveal it. */
    node_id ahead;   /* The leader or, without the logs, the member that has applied most. */
    node_set silent; /* As in silent_nodes.h. */
    struct stall_report *out;
};

/* "n1,n3" */
static void add_nodes(struct text *t, node_set nodes) {
    FOR_EACH_NODE (id, nodes) text_add(t, "%sn%u", id == node_set_first(nodes) ? "" : ",", id);
}

static const char *has_or_have(node_set nodes) {
    return node_set_count(nodes) == 1 ? "has" : "have";
}

/* True if the step is in the second half of the stall. */
static bool is_recent(const struct stall *s, uint64_t step) { return step > s->out->middle_step; }

static bool repeats(const struct stall *s, const struct exchange_kind *kind) {
    constexpr int REPEATS_MIN = 3;
    return kind->count >= REPEATS_MIN && is_recent(s, kind->last_step);
}

/* ---- the node that is stuck ---- */

/* A follower that has committed as much as its leader does not lag, even if both must commit more. */
static enum lag lag_of(const struct stall *s, node_id id) {
    const struct cluster *c = s->c;
    const struct process *p = &c->processes[id], *ahead = &c->processes[s->ahead];
    enum lag lag = c->level >= LEVEL_LOG ? liveness_lag(c, id, s->ahead) : LAG_NONE;
    if (lag == LAG_COMMIT && id != s->ahead && p->view.commit >= ahead->view.commit)
        return LAG_NONE;
    if (lag != LAG_NONE) return lag;
    if (!p->is_alive) return LAG_DOWN;
    if (s->leader != 0 && p->view.term != cluster_view(c, s->leader)->term) return LAG_TERM;
    return p->state != ahead->state && p->applied < ahead->applied ? LAG_APPLY : LAG_NONE;
}

/* The step since which the node has not advanced in the respect in which it lags. */
static uint64_t stuck_since(const struct stall *s, node_id id) {
    const struct stall_marks *marks = &s->watch->marks[id];
    enum lag lag = lag_of(s, id);
    if (lag == LAG_COMMIT) return marks->commit.step;
    return lag == LAG_MISSING_ENTRIES ? marks->last.step : marks->applied.step;
}

/* Returns the members that have not caught up under load, although their leader has and still advances.
 * One that installs snapshot after snapshot may have advanced later than a healthy follower. */
static node_set starved_followers(const struct stall *s) {
    const struct goal *g = &s->c->goal;
    if (g->stage != GOAL_LOAD || !node_set_has(g->caught_up, s->ahead)) return 0;
    return is_recent(s, stuck_since(s, s->ahead)) ? liveness_members(s->c) & ~g->caught_up : 0;
}

/* Returns the one of these nodes that has lagged longest without advancing; 0: none lags. */
static node_id stuck_longest(const struct stall *s, node_set nodes) {
    node_id found = 0;
    FOR_EACH_NODE (id, nodes) {
        if (lag_of(s, id) == LAG_NONE) continue;
        if (found == 0 || stuck_since(s, id) < stuck_since(s, found)) found = id;
    }
    return found;
}

/* While clients write, healthy followers lag too, but they advance. A follower that does not may be
 * the reason why its leader commits nothing, so it comes before the leader. */
static node_id find_lagging(const struct stall *s) {
    if (s->ahead == 0) return 0;
    const node_id starved = stuck_longest(s, starved_followers(s));
    if (starved != 0) return starved;
    const node_id found = stuck_longest(s, liveness_members(s->c) & ~node_bit(s->ahead));
    if (lag_of(s, s->ahead) == LAG_NONE) return found;
    if (found == 0) return s->ahead;
    bool advances = is_recent(s, stuck_since(s, found));
    return advances && stuck_since(s, s->ahead) < stuck_since(s, found) ? s->ahead : found;
}

static void add_name(struct text *t, const struct stall *s, node_id id) {
    if (id == s->leader) text_add(t, "leader ");
    else if (describe_is_learner(s->c, id)) text_add(t, "learner ");
    text_add(t, "n%u", id);
}

/* A mark is the highest index so far, which a restart or a truncation may have left behind. */
static void add_mark(struct text *t, const struct cluster *c, const char *name,
                     const struct stall_mark *mark, uint64_t present) {
    if (present < mark->index)
        text_add(t, " is back at %s index %llu, and", name, (ull)cluster_own_index(c, present));
    text_add(t, " has not advanced beyond %s index %llu since step %llu, while ", name,
             (ull)cluster_own_index(c, mark->index), (ull)mark->step);
}

/* Returns false if the kind of lag has no figures on both sides. */
static bool add_lag(struct text *t, const struct stall *s, node_id id) {
    const struct stall_marks *marks = &s->watch->marks[id];
    const struct process *p = &s->c->processes[id], *ahead = &s->c->processes[s->ahead];
    enum lag lag = lag_of(s, id);
    if (lag != LAG_MISSING_ENTRIES && lag != LAG_COMMIT && lag != LAG_APPLY && lag != LAG_CONFLICT)
        return false;
    add_name(t, s, id);
    if (lag == LAG_CONFLICT)
        text_add(t, " keeps an entry of term %llu at index %llu, while ", (ull)p->view.last_term,
                 (ull)cluster_own_index(s->c, p->view.last));
    if (lag == LAG_MISSING_ENTRIES) add_mark(t, s->c, "log", &marks->last, p->view.last);
    if (lag == LAG_COMMIT) add_mark(t, s->c, "commit", &marks->commit, p->view.commit);
    if (lag == LAG_APPLY) add_mark(t, s->c, "applied", &marks->applied, p->applied);
    if (id == s->ahead) text_add(t, "it");
    else add_name(t, s, s->ahead);
    if (lag == LAG_CONFLICT) text_add(t, " has one of term %llu", (ull)ahead->view.last_term);
    else if (lag == LAG_MISSING_ENTRIES || (lag == LAG_COMMIT && id == s->ahead))
        text_add(t, " has entries up to %llu", (ull)cluster_own_index(s->c, ahead->view.last));
    else if (lag == LAG_COMMIT || id == s->ahead)
        text_add(t, " has committed %llu", (ull)cluster_own_index(s->c, ahead->view.commit));
    else text_add(t, " has applied %llu", (ull)cluster_own_index(s->c, ahead->applied));
    return true;
}

/* ---- other obstacles ---- */

static void add_first_wait(struct text *t, const struct stall *s) {
    char lines[sizeof s->out->stuck];
    describe_goal(s->c, lines, sizeof lines);
    /* The node that a client asks is a detail of this moment. */
    const size_t line_size = strcspn(lines, "\n");
    const char *asks = memmem(lines, line_size, ", it asks n", strlen(", it asks n"));
    text_add(t, "%.*s", (int)(asks != nullptr ? (size_t)(asks - lines) : line_size), lines);
}

static void add_candidates(struct text *t, const struct stall *s) {
    const struct exchange *e = s->exchange;
    node_set candidates = e->candidates & s->c->live_quorum;
    node_set others = s->c->live_quorum & ~candidates;
    text_add(t, "since step %llu, ", (ull)e->step);
    if (candidates != 0) {
        add_nodes(t, candidates);
        text_add(t, " %s asked for votes%s", has_or_have(candidates), others != 0 ? ", and " : "");
    }
    if (others == 0) return;
    add_nodes(t, others);
    text_add(t, " %s not%s", has_or_have(others), candidates != 0 ? "" : " asked for votes");
}

/* Followers are right to refuse requests, so only the leader counts if there is one. */
static bool is_request(const struct stall *s, const struct exchange_kind *kind) {
    return (kind->type == EXCHANGE_TAKEN || kind->type == EXCHANGE_REFUSED) &&
           (s->leader == 0 || kind->target == s->leader) && repeats(s, kind);
}

static const char *request_verb(enum exchange_type type) {
    return type == EXCHANGE_TAKEN ? "taken" : "refused";
}

static void add_requests(struct text *t, const struct stall *s, enum exchange_type type) {
    const struct exchange *e = s->exchange;
    node_set nodes = 0;
    uint64_t count = 0;
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++) {
        if (kind->type != type || !is_request(s, kind)) continue;
        nodes |= node_bit(kind->target);
        count += kind->count;
    }
    if (nodes == 0) return;
    text_add(t, "; ");
    add_nodes(t, nodes);
    text_add(t, " %s %s %llu requests", has_or_have(nodes), request_verb(type), (ull)count);
}

static void add_stalled_apply(struct text *t, const struct stall *s) {
    struct stall_mark highest = {0, UINT64_MAX};
    FOR_EACH_NODE (id, s->c->live_quorum) {
        struct stall_mark mark = s->watch->marks[id].applied;
        if (mark.index > highest.index || (mark.index == highest.index && mark.step < highest.step))
            highest = mark;
    }
    if (highest.step > s->exchange->step || !s->c->workload->shows_progress) return;
    text_add(t, "; no node has applied an index beyond %llu",
             (ull)cluster_own_index(s->c, highest.index));
}

static bool waits_for_clients(const struct stall *s) {
    return s->waiting_for == WAITING_CLIENTS || s->waiting_for == WAITING_REPLIES;
}

/* The request that the clients happen to wait for may be one that a healthy node refuses, so it is left out. */
static void add_silent(struct text *t, const struct stall *s) {
    char wait[sizeof s->out->stuck];
    describe_goal(s->c, wait, sizeof wait);
    add_nodes(t, s->silent);
    text_add(t, " %s stopped serving and refusing requests, and %.*s", has_or_have(s->silent),
             (int)strcspn(wait, ":\n"), wait);
}

/* If no node answers, the error of a request says most. If the clients wait for the only silent node, they name it. */
static bool leads_with_silent(const struct stall *s) {
    return s->silent != 0 && s->silent != s->c->live_quorum && !client_all_are_done(s->c) &&
           s->silent != node_bit(kv_stall_find(s->c).node);
}

static void write_stuck(const struct stall *s) {
    struct text t = text_begin(s->out->stuck, sizeof s->out->stuck);
    node_id lagging = s->out->lagging;
    if (leads_with_silent(s)) add_silent(&t, s);
    else if (s->waiting_for == WAITING_ELECTION) add_candidates(&t, s);
    else if (s->waiting_for != WAITING_REPLICATION || lagging == 0 || !add_lag(&t, s, lagging))
        add_first_wait(&t, s);
    if (!waits_for_clients(s)) return;
    add_requests(&t, s, EXCHANGE_TAKEN);
    add_requests(&t, s, EXCHANGE_REFUSED);
    add_stalled_apply(&t, s);
}

/* ---- the cycle ---- */

/* If a node lags, only its packets are of interest. */
static bool is_of_lagging(const struct stall *s, const struct exchange_kind *kind) {
    node_id lagging = s->out->lagging;
    return kind->type == EXCHANGE_PACKET &&
           (lagging == 0 || kind->source == lagging || kind->target == lagging);
}

static bool is_in_cycle(const struct stall *s, const struct exchange_kind *kind) {
    return is_of_lagging(s, kind) && repeats(s, kind);
}

/* The packets of the cycle whose labels begin with the same word. */
struct packet_type {
    const char *name;
    int length;
    node_set sources, targets;
};

constexpr int PACKET_TYPES_MAX = 8;
struct cycle {
    uint64_t packets, step;
    node_set sources, targets;
    uint32_t type_count;
    struct packet_type types[PACKET_TYPES_MAX];
};

static void add_to_cycle(struct cycle *cycle, const struct exchange_kind *kind) {
    int length = (int)strcspn(kind->label, " {(");
    struct packet_type *type = cycle->types, *end = type + cycle->type_count;
    while (type < end &&
           (type->length != length || memcmp(type->name, kind->label, (size_t)length) != 0))
        type++;
    if (type == cycle->types + PACKET_TYPES_MAX) return;
    if (type == end)
        cycle->types[cycle->type_count++] = (struct packet_type){kind->label, length, 0, 0};
    type->sources |= node_bit(kind->source);
    type->targets |= node_bit(kind->target);
    cycle->sources |= type->sources;
    cycle->targets |= type->targets;
    if (cycle->packets == 0) cycle->step = kind->step;
    cycle->packets += kind->count;
}

/* A few steps without a packet are no silence. */
static void add_silence(struct text *t, const struct stall *s) {
    const struct exchange *e = s->exchange;
    node_id lagging = s->out->lagging;
    uint64_t step = e->step;
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
        if (is_of_lagging(s, kind) && kind->last_step > step) step = kind->last_step;
    if (node_set_count(s->c->reach) < 2) return;
    if (s->c->network.used == 0) text_add(t, "no node has sent a packet in the whole run");
    else if (!stall_has_lasted(s->watch, 1) || is_recent(s, step)) return;
    else if (lagging == 0) text_add(t, "no packet has arrived since step %llu", (ull)step);
    else text_add(t, "no packet to or from n%u has arrived since step %llu", lagging, (ull)step);
}

/* A node of a later term would depose the leader by a reply, but may send only requests of its own. Some
 * designs never reply within the event of a packet, so the missing reply counts only if another node
 * sends one. */
static bool ignores_leader(const struct stall *s, node_id id) {
    const struct exchange *e = s->exchange;
    if (e->repliers[s->leader] == 0 || node_set_has(e->repliers[s->leader], id)) return false;
    if (id == 0 || cluster_view(s->c, id)->term <= cluster_view(s->c, s->leader)->term)
        return false;
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
        if (is_in_cycle(s, kind) && kind->source == s->leader && kind->target == id) return true;
    return false;
}

/* A healthy node may be right to ignore the one that lags, so only a node that sends nothing is mute. */
static void add_missing_replies(struct text *t, const struct stall *s, node_set targets) {
    const struct exchange *e = s->exchange;
    node_set mute = targets;
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
        if (kind->type == EXCHANGE_PACKET) mute &= ~node_bit(kind->source);
    if (mute != 0) {
        text_add(t, ", and nothing back from ");
        add_nodes(t, mute);
    } else if (ignores_leader(s, s->out->lagging)) {
        text_add(t, ", and n%u replies to no packet of n%u", s->out->lagging, s->leader);
    }
}

static void write_cycle(const struct stall *s) {
    const struct exchange *e = s->exchange;
    struct text t = text_begin(s->out->cycle, sizeof s->out->cycle);
    struct cycle cycle = {0};
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
        if (is_in_cycle(s, kind)) add_to_cycle(&cycle, kind);
    if (cycle.packets == 0) {
        add_silence(&t, s);
        return;
    }
    text_add(&t, "at least %llu packets repeat, counted from step %llu:", (ull)cycle.packets,
             (ull)cycle.step);
    for (const struct packet_type *type = cycle.types; type < cycle.types + cycle.type_count;
         type++) {
        text_add(&t, "%s", type == cycle.types ? " " : ", ");
        add_nodes(&t, type->sources);
        text_add(&t, " -> ");
        add_nodes(&t, type->targets);
        text_add(&t, " %.*s", type->length, type->name);
    }
    add_missing_replies(&t, s, cycle.targets & s->c->live_quorum);
}

/* ---- evidence ---- */

/* Returns the text of the new item, which has no room if the list is full. */
static struct text cite_in_stall(struct stall_report *out, uint64_t step, node_id node) {
    static char unused[1];
    if (out->evidence_count == EVIDENCE_OF_RULE_MAX) return text_begin(unused, sizeof unused);
    struct evidence *item = &out->evidence[out->evidence_count++];
    *item = (struct evidence){.step = step, .node = node};
    return text_begin(item->text, sizeof item->text);
}

static void cite_kind(const struct stall *s, const struct exchange_kind *kind) {
    struct text t = cite_in_stall(s->out, kind->step, kind->target);
    if (kind->type == EXCHANGE_PACKET)
        text_add(&t, "n%u -> n%u %s", kind->source, kind->target, kind->label);
    else text_add(&t, "n%u has %s a request", kind->target, request_verb(kind->type));
    text_add(&t, " (%llu more like it)", (ull)kind->count - 1);
}

/* Nodes that disagree about the members explain many stalls. Equal configurations share a line. */
static void cite_configurations(const struct stall *s) {
    constexpr int LINES_MAX = 4;
    const struct cluster *c = s->c;
    node_set rest = 0;
    FOR_EACH_NODE (id, c->live_quorum)
        if (c->processes[id].is_alive) rest |= node_bit(id);
    for (int lines = 0; rest != 0 && lines < LINES_MAX && c->has_changed; lines++) {
        const struct node_members first = cluster_members(c, node_set_first(rest));
        node_set same = 0;
        FOR_EACH_NODE (id, rest) {
            const struct node_members m = cluster_members(c, id);
            if (memcmp(&m, &first, sizeof m) == 0) same |= node_bit(id);
        }
        rest &= ~same;
        struct text t = cite_in_stall(s->out, 0, 0);
        add_nodes(&t, same);
        text_add(&t, " %s ", has_or_have(same));
        describe_members(&t, &first);
    }
}

/* A store may change its voters unseen, and then rightly waits for these nodes. */
static void cite_outsiders(const struct stall *s) {
    const node_set outside = cluster_ids(s->c) & ~s->c->live_quorum;
    if (!node_facts(s->c->impl)->may_hide_members || outside == 0) return;
    struct text t = cite_in_stall(s->out, 0, 0);
    text_add(&t, "the cluster must work without ");
    add_nodes(&t, outside);
    text_add(&t, ", because raftsim takes the other nodes for a majority of the voters");
}

static void cite_overflow(const struct stall *s) {
    const struct network *n = &s->c->network;
    if (n->overflow_step <= s->watch->progress.step) return;
    struct text t = cite_in_stall(s->out, 0, 0);
    text_add(&t,
             "the simulated network was full, and has dropped %llu packets, the last in step %llu",
             (ull)n->overflow_count, (ull)n->overflow_step);
}

static void cite_term(const struct stall *s) {
    const struct exchange *e = s->exchange;
    if (s->c->level < LEVEL_ROLE || exchange_term(s->c) <= e->term) return;
    struct text t = cite_in_stall(s->out, 0, 0);
    text_add(&t, "the term has risen from %llu to %llu since step %llu", (ull)e->term,
             (ull)exchange_term(s->c), (ull)e->step);
}

/* Not all pairs of nodes may fit, so each is cited in full before the next one. */
static void cite_pairs(const struct stall *s, node_id first, node_set others) {
    const struct exchange *e = s->exchange;
    FOR_EACH_NODE (other, others) {
        node_set pair = node_bit(first) | node_bit(other);
        for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
            if (is_in_cycle(s, kind) && (node_bit(kind->source) | node_bit(kind->target)) == pair)
                cite_kind(s, kind);
    }
}

/* Without a leader, the node with the newest log should win, so its packets come first. */
static void cite_cycle(const struct stall *s) {
    const struct exchange *e = s->exchange;
    cite_term(s);
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++)
        if (waits_for_clients(s) && is_request(s, kind)) cite_kind(s, kind);
    node_id first = s->ahead != 0 ? s->ahead : liveness_newest_log(s->c);
    node_set rest = s->c->reach & ~node_bit(first);
    cite_pairs(s, first, rest);
    FOR_EACH_NODE (id, rest) cite_pairs(s, id, rest & ~node_set_up_to(id));
}

/* ---- a store ---- */

/* Followers may rightly refuse more requests than their leader fails, so each node has its own line. */
static void cite_errors(const struct stall *s, node_set nodes) {
    const struct kv_history *h = &s->c->kv_history;
    FOR_EACH_NODE (node, nodes) {
        struct result_counts counts = {0};
        for (kv_id id = h->last; id > 0 && kv_at(h, id)->begun.step >= s->watch->progress.step;
             id--) {
            const struct kv_operation *o = kv_at(h, id);
            if (o->node != node || o->type >= KV_WATCH) continue;
            const char *error = o->result == KV_PENDING ? "no reply"
                                : o->note[0] != 0       ? o->note
                                                        : kv_result_names[o->result];
            result_counts_note(&counts, "",
                               o->result == KV_OK || o->result == KV_MISMATCH ? nullptr : error);
        }
        const struct result_count *all = &counts.items[0];
        if (all->failures <= all->successes) continue;
        struct text t = cite_in_stall(s->out, 0, 0);
        text_add(&t, "n%u has failed %llu of its last %llu requests, most often with: %s", node,
                 (ull)all->failures, (ull)all->failures + all->successes, all->errors[0].text);
    }
}

/* The lines of the first nodes fill the evidence. Equal ones appear once. */
static void cite_notes(const struct stall *s, const char *lines, const char *mark) {
    for (; *lines != 0; lines = panic_text_next_line(lines)) {
        const char *note = panic_text_after(lines, mark);
        if (note == nullptr) continue;
        const int length = (int)strcspn(note, "\n");
        bool is_new = true;
        for (uint32_t i = 0; i < s->out->evidence_count; i++)
            is_new &= strncmp(s->out->evidence[i].text, note, (size_t)length) != 0;
        if (!is_new || s->out->evidence_count == EVIDENCE_OF_RULE_MAX) continue;
        struct text t = cite_in_stall(s->out, 0, 0);
        text_add(&t, "%.*s", length, note);
        s->out->evidence[s->out->evidence_count - 1].is_detail = strcmp(mark, DETAIL_MARK) == 0;
    }
}

static void cite_programs(const struct stall *s, node_set nodes, const char *mark) {
    FOR_EACH_NODE (id, node_facts(s->c->impl)->has_kernel ? nodes : 0)
        if (s->c->processes[id].is_alive) cite_notes(s, s->c->driver->stacks(s->c, id), mark);
}

static void cite_message(const struct stall *s, wire_id id) {
    const struct wire_message *m = wire_at(&s->c->wire, id);
    struct text t = cite_in_stall(s->out, m->step, m->source);
    text_add(&t, "n%u sent n%u: ", m->source, m->target);
    wire_add_text(&t, &s->c->wire, id);
}

/* Counts the messages of elections since the last progress, and cites the last refusal with its request. */
static void cite_elections(const struct stall *s) {
    const struct wire_log *log = &s->c->wire;
    uint32_t requests = 0, grants = 0, refusals = 0;
    wire_id request = 0, refusal = 0;
    for (wire_id id = log->last; id > 0 && wire_at(log, id)->step > s->watch->progress.step; id--) {
        const struct wire_message *m = wire_at(log, id), *last = wire_at(log, refusal);
        if (m->is_resent) continue;
        if (m->kind == WIRE_VOTE || m->kind == WIRE_PRE_VOTE) {
            requests++;
            if (request == 0 && refusal != 0 && m->source == last->target &&
                m->target == last->source)
                request = id;
        } else if (m->kind == WIRE_VOTE_REPLY || m->kind == WIRE_PRE_VOTE_REPLY) {
            *(m->is_granted ? &grants : &refusals) += 1;
            if (refusal == 0 && !m->is_granted) refusal = id;
        }
    }
    if (request != 0) cite_message(s, request);
    if (refusal != 0) cite_message(s, refusal);
    struct text t = cite_in_stall(s->out, 0, 0);
    text_add(&t,
             "no node leads; since step %llu, the decoder has seen %u request%s for a vote, %u "
             "granted and %u refused",
             (ull)s->watch->progress.step, requests, plural(requests), grants, refusals);
}

/* A leader that the others have left for a later term may not know that. */
static void cite_roles(const struct stall *s) {
    const struct cluster *c = s->c;
    const node_id leader = wire_leader(c, c->live_quorum);
    const struct sent_role *role = &c->processes[leader].sent_role;
    node_set later = 0;
    FOR_EACH_NODE (id, c->live_quorum)
        if (c->processes[id].sent_role.term > role->term) later |= node_bit(id);
    if (leader == 0) {
        cite_elections(s);
        return;
    }
    struct text t = cite_in_stall(s->out, 0, 0);
    text_add(&t, "n%u has acted as the leader of term %llu since step %llu", leader,
             (ull)role->term, (ull)role->step);
    if (later == 0) return;
    text_add(&t, ", but ");
    add_nodes(&t, later);
    text_add(&t, " %s sent messages of a later term", has_or_have(later));
}

static void cite_store(const struct stall *s) {
    const node_set live = s->c->live_quorum;
    const node_set blamed =
        s->silent | (client_all_are_done(s->c) ? 0 : live & node_bit(kv_stall_find(s->c).node));
    if (wire_shows_roles(s->c)) cite_roles(s);
    cite_errors(s, s->silent);
    cite_programs(s, blamed, NOTE_MARK);
    cite_errors(s, live & ~s->silent);
    cite_programs(s, live & ~blamed, NOTE_MARK);
    cite_programs(s, node_bit(node_set_first(blamed != 0 ? blamed : live)), DETAIL_MARK);
}

/* ---- all of them ---- */

static node_id find_ahead(const struct cluster *c, node_id leader) {
    if (c->level >= LEVEL_LOG) return leader;
    node_id ahead = leader;
    FOR_EACH_NODE (id, liveness_members(c))
        if (ahead == 0 || c->processes[id].applied > c->processes[ahead].applied) ahead = id;
    return ahead;
}

void stall_report_write(const struct cluster *c, const struct stall_watch *w,
                        const struct exchange *e, enum stall_limit limit, const char *full,
                        struct stall_report *out) {
    constexpr int ELECTIONS_MIN =
        4; /* Half of them span an election timeout, and a few heartbeats. */
    struct stall s = {
        .c = c, .watch = w, .exchange = e, .waiting_for = describe_waiting(c), .out = out};
    if (c->level >= LEVEL_ROLE) s.leader = cluster_leader(c, c->live_quorum);
    s.ahead = find_ahead(c, s.leader);
    s.silent = silent_nodes(c);
    /* Elections may have preceded the time under a stable leader, and are then no part of the stall. */
    const bool is_stable = s.leader != 0 && w->stable_waited_us > w->stable_limit_us / 4;
    const uint64_t from = is_stable && w->stable.step > e->step ? w->stable.step : e->step;
    out->is_storm = limit == STALL_EVENT_LIMIT;
    out->node_events = stall_node_events(w, c);
    out->middle_step = (from + c->steps) / 2;
    out->is_advancing = !stall_has_lasted(w, ELECTIONS_MIN);
    out->is_refusing = is_recent(&s, e->refusal_steps[s.leader]);
    out->lagging = waits_for_clients(&s) ? 0 : find_lagging(&s);
    out->stuck[0] = out->cycle[0] = 0;
    out->evidence_count = 0;
    cite_outsiders(&s);
    cite_overflow(&s);
    if (full != nullptr) {
        struct text t = cite_in_stall(out, 0, 0);
        text_add(&t, "the run ends before the limit of a stall: %s", full);
    }
    if (c->setup_awaits != 0) {
        struct text t = cite_in_stall(out, 0, 0);
        text_add(&t, "the setup phase has not ended: %s",
                 c->setup_awaits & 1 ? "no write was acknowledged"
                                     : "a voter has applied no command");
    }
    write_stuck(&s);
    const bool is_store = node_is_store(c->impl);
    if (is_store) cite_store(&s);
    /* The labels of a store's packets do not distinguish a fruitless exchange from heartbeats. */
    if (is_store && !out->is_storm) {
        struct text t = text_begin(out->cycle, sizeof out->cycle);
        add_silence(&t, &s);
        return;
    }
    write_cycle(&s);
    cite_configurations(&s);
    cite_cycle(&s);
}
