/* stall_variant.c - reads the variant of a stall from the state of the nodes and their recent history.
 *
 * The variant must not depend on the moment at which the limit ends the run, so only what lasts or
 * repeats counts: an event is "recent" if it is in the second half of the stall. */
#include "stall_variant.h"

#include "key_value/rules/kv_report.h"
#include <string.h>

#include "check/describe/describe.h"
#include "check/describe/stall_report.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/leaders.h"
#include "check/rules/shadow_members.h"
#include "cluster/liveness/liveness.h"

static bool is_recent(const struct stall_report *stall, uint64_t step) {
    return step > stall->middle_step;
}

static bool is_elected_again(const struct checks *k, const struct stall_report *stall) {
    const struct leader_record *r = leader_of(k, k->term_max);
    return r != nullptr && is_recent(stall, r->step);
}

/* ---- without a leader ---- */

static bool asks_for_votes(enum node_role role) {
    return role == NODE_CANDIDATE || role == NODE_PRECANDIDATE;
}

/* What the nodes of the live quorum have done recently. */
struct elections {
    node_set live, candidates;
    node_set rising; /* They have entered a new term. */
};

static struct elections find_elections(const struct checks *k, const struct stall_report *stall) {
    struct elections e = {0};
    FOR_EACH_NODE (id, k->cluster->live_quorum) {
        const struct node_history *h = &k->nodes[id].history;
        if (!k->nodes[id].is_alive) continue;
        e.live |= node_bit(id);
        if (asks_for_votes(cluster_view(k->cluster, id)->role)) e.candidates |= node_bit(id);
        for (uint32_t i = 0; i < HISTORY_EVENTS_MAX && i < h->event_count; i++) {
            const struct history_event *event = &h->events[i];
            if (event->type != HISTORY_CHANGE || !is_recent(stall, event->step)) continue;
            if (asks_for_votes(event->role)) e.candidates |= node_bit(id);
            if (event->is_new_term) e.rising |= node_bit(id);
        }
    }
    return e;
}

static struct log_key log_of(const struct checks *k, node_id id) {
    return shadow_key(&k->tree, &k->nodes[id].memory);
}

static node_set voters_of(const struct checks *k, node_id id) {
    return members_voting(shadow_acting(k, id));
}

static node_id best_candidate(const struct checks *k, node_set candidates) {
    node_id best = node_set_first(candidates);
    FOR_EACH_NODE (id, candidates)
        if (is_below(log_of(k, best), log_of(k, id))) best = id;
    return best;
}

/* The terms of rival candidates differ by one for a moment. */
static bool stays_ahead(const struct checks *k, const struct elections *e, node_id id,
                        node_id candidate) {
    uint64_t term = cluster_view(k->cluster, candidate)->term;
    return cluster_view(k->cluster, id)->term > term + node_set_has(e->rising, candidate);
}

/* Returns what keeps the candidate with the newest log from the votes that it needs. */
static enum variant_id find_obstacle(const struct checks *k, const struct elections *e) {
    node_id best = best_candidate(k, e->candidates);
    node_set voters = voters_of(k, best) & e->live & ~node_bit(best);
    node_set newer = 0, removed = 0, unaware = 0, ahead = 0, led = 0;
    FOR_EACH_NODE (id, voters) {
        if (is_below(log_of(k, best), log_of(k, id))) newer |= node_bit(id);
        if (!node_set_has(voters_of(k, id), id)) removed |= node_bit(id);
        if (!node_set_has(voters_of(k, id), best)) unaware |= node_bit(id);
        if (stays_ahead(k, e, id, best)) ahead |= node_bit(id);
        if (cluster_view(k->cluster, id)->leader != 0) led |= node_bit(id);
    }
    if ((newer & removed) != 0) return VARIANT_STALL_REMOVED_SILENT;
    if (newer != 0) return VARIANT_STALL_NEWEST_SILENT;
    if (!cluster_is_quorum(k->cluster, QUORUM_ELECTION, shadow_acting(k, best), e->live))
        return VARIANT_STALL_NO_QUORUM;
    if (unaware != 0) return VARIANT_STALL_UNKNOWN_CANDIDATE;
    if (ahead != 0) return VARIANT_STALL_LATER_TERM;
    if (led != 0) return VARIANT_STALL_KEEPS_LEADER;
    bool has_rival = (voters & e->candidates & e->rising) != 0;
    return has_rival ? VARIANT_STALL_SPLIT_VOTES : VARIANT_STALL_NO_VOTES;
}

static enum variant_id classify_election(const struct checks *k, const struct stall_report *stall) {
    struct elections e = find_elections(k, stall);
    if (e.candidates == 0) return VARIANT_STALL_NO_CANDIDATE;
    return sees(k, SEES_LOG) ? find_obstacle(k, &e) : VARIANT_NONE;
}

/* ---- with a node that lags ---- */

static bool has_heard(const struct checks *k, const struct stall_report *stall, node_id id,
                      node_id peer) {
    const struct history_packet *p = history_packet(k, id, peer);
    return p != nullptr && is_recent(stall, p->step);
}

static bool is_prefix(const struct checks *k, node_id id, node_id leader) {
    const struct log_shadow *log = &k->nodes[id].memory;
    return log->last == log->base || chain_record_in(&k->chain, &k->nodes[leader].memory,
                                                     log->last) == shadow_at(log, log->last);
}

/* A node may hide entries that conflict with its snapshot, and still be misled by them. */
static bool has_reached(const struct provenance *p, uint64_t snapshot) {
    const struct log_loss *loss = &p->losses[(p->loss_count - 1) % PROVENANCE_LOSSES_MAX];
    return p->log.last > snapshot ||
           (p->loss_count > 0 && loss->base > loss->before.base && loss->before.last >= snapshot);
}

static enum variant_id classify_log(const struct checks *k, const struct stall_report *stall,
                                    node_id id, node_id leader) {
    const struct node_shadow *n = &k->nodes[id];
    const struct node_view *v = cluster_view(k->cluster, id);
    const struct node_view *ahead = cluster_view(k->cluster, leader);
    if (n->provenance.restore.to != 0 && is_recent(stall, n->provenance.restore.origin.step))
        return has_reached(&n->provenance, n->provenance.restore.to)
                   ? VARIANT_STALL_SNAPSHOTS_OVER_LOG
                   : VARIANT_STALL_SNAPSHOTS;
    if (!is_prefix(k, id, leader)) return VARIANT_STALL_CONFLICT;
    const uint64_t final = liveness_final_entry(k->cluster, leader);
    if (v->last < final) return VARIANT_STALL_MISSING;
    if (v->commit < ahead->commit && v->commit < final) return VARIANT_STALL_COMMIT;
    switch (liveness_lag(k->cluster, id, leader)) {
    case LAG_COMMIT: return VARIANT_STALL_LEADER_COMMIT;
    case LAG_RECOVERY: return VARIANT_NONE;
    default: return VARIANT_STALL_APPLY;
    }
}

/* Followers of a node that relays get their packets from any node. */
static enum variant_id classify_lag(const struct checks *k, const struct stall_report *stall,
                                    node_id leader) {
    node_id id = stall->lagging;
    const struct cluster *c = k->cluster;
    if (!c->processes[id].is_alive) return VARIANT_STALL_DOWN;
    if (cluster_view(c, id)->term > cluster_view(c, leader)->term) return VARIANT_STALL_LATER_TERM;
    if (id != leader && sees(k, SEES_DIRECT_REPLIES)) {
        if (!has_heard(k, stall, id, leader)) return VARIANT_STALL_NO_PACKETS;
        if (!has_heard(k, stall, leader, id)) return VARIANT_STALL_NO_REPLIES;
    }
    return sees(k, SEES_LOG) ? classify_log(k, stall, id, leader) : VARIANT_NONE;
}

/* ---- any stall ---- */

static enum variant_id classify_stall(const struct checks *k, const struct stall_report *stall,
                                      node_id leader) {
    if (stall->is_advancing) return VARIANT_STALL_ADVANCING;
    if (is_elected_again(k, stall)) return VARIANT_STALL_DEPOSED;
    if (leader == 0) return classify_election(k, stall);
    if (stall->lagging != 0) return classify_lag(k, stall, leader);
    switch (describe_waiting(k->cluster)) {
    case WAITING_CLIENTS:
    case WAITING_REPLIES:
        return stall->is_refusing ? VARIANT_STALL_REFUSED : VARIANT_STALL_UNANSWERED;
    case WAITING_TRANSFER:
    case WAITING_MEMBERSHIP_CHANGE: return VARIANT_STALL_IDLE;
    default: return VARIANT_NONE;
    }
}

/* Tasks of a busy node wait for each other all the time. Only those of a node that should act, and has
 * nothing else to do, are suspects. Returns 0 if there is no such node. */
static node_id find_suspect(enum variant_id variant, node_id leader, node_id lagging) {
    switch (variant) {
    case VARIANT_STALL_NO_REPLIES: return lagging;
    case VARIANT_STALL_NO_PACKETS:
    case VARIANT_STALL_REFUSED:
    case VARIANT_STALL_UNANSWERED:
    case VARIANT_STALL_IDLE: return leader;
    default: return 0;
    }
}

void stall_variant_add(struct checks *k, const struct stall_report *stall) {
    const struct violation *v = k->found.latest;
    if (v == nullptr || !variant_is_of(VARIANT_STALL_ADVANCING, v->message)) return;
    kv_report_stall(k);
    if (stall->middle_step == 0 || !k->has_history || !sees(k, SEES_ROLE)) return;
    node_id leader = cluster_leader(k->cluster, k->cluster->live_quorum);
    enum variant_id variant = classify_stall(k, stall, leader);
    check_variant(&k->found, variant);
    stall_variant_add_blocked_call(k, find_suspect(variant, leader, stall->lagging));
}

void stall_variant_add_blocked_call(struct checks *k, node_id id) {
    static const char mark[] = "blocked in ";
    const struct cluster *c = k->cluster;
    if (k->found.latest == nullptr || id == 0 || sees(k, SEES_WHOLE_EVENTS)) return;
    const char *line = c->processes[id].is_alive ? c->driver->stacks(c, id) : nullptr;
    while (line != nullptr && strncmp(line, mark, strlen(mark)) != 0) {
        line = strchr(line, '\n');
        if (line != nullptr) line++;
    }
    if (line != nullptr) violation_set_blocked_call(k->found.latest, line + strlen(mark));
}
