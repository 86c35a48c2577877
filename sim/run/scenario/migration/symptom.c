/* symptom.c - recognises each symptom in a step. A test must never pass with its bug, so doubt counts as a yes. */
#include "symptom.h"

#include <assert.h>

#include "check/rules/durable.h"
#include "run/seed/run.h"

static bool is_step_of(const struct cluster *c, node_id id) {
    return c->record.effects != nullptr && c->record.node == id && c->processes[id].is_alive;
}

static bool is_step_in_term(const struct cluster *c, const struct symptom *s) {
    return c->level >= LEVEL_LOG && is_step_of(c, s->node) &&
           cluster_view(c, s->node)->term == s->term;
}

static bool commits_old_entry(const struct cluster *c, const struct symptom *s) {
    if (!is_step_in_term(c, s) || c->processes[s->node].is_behind) return false;
    const struct node_view *before = c->record.before, *v = cluster_view(c, s->node);
    if (before->role != NODE_LEADER || v->role != NODE_LEADER || v->commit <= before->commit)
        return false;
    if (v->commit <= v->snapshot.index) return v->snapshot.term < v->term;
    return v->commit <= v->last &&
           c->impl->entry(cluster_node(c, s->node), v->commit).term < v->term;
}

static bool commits_early(const struct simulator *simulator, const struct symptom *s) {
    return is_step_in_term(simulator->cluster, s) &&
           simulator->checks->nodes[s->node].early_commit != 0;
}

static bool exposes_early_commit(const struct simulator *simulator, const struct symptom *s) {
    const struct cluster *c = simulator->cluster;
    return commits_early(simulator, s) &&
           (c->record.effects->packet_count > 0 || c->disks[s->node].pending == 0);
}

static bool commits_with_few_copies(const struct checks *k) {
    return k->has_commit_without_quorum || k->wire.has_commit_without_majority;
}

static bool counts_unmarked_pre_votes(const struct checks *k) {
    return exemption_uses(&checks_cases(k)->exemptions, EXEMPTION_PREVOTES_WITHOUT_PROMISES) > 0;
}

static bool names_unelected_leader(const struct cluster *c, const struct symptom *s) {
    const struct node_view *v = cluster_view(c, s->node);
    return c->record.node == s->node && v->leader == s->other && v->term == s->term &&
           cluster_view(c, s->other)->role != NODE_LEADER;
}

/* Heartbeats are counted as in check_catch_up.c, but also while the follower may await a repeated append. */
static bool sends_entries_late(struct symptom_watch *w, const struct cluster *c,
                               const struct symptom *s) {
    constexpr int LATE_HEARTBEATS_MAX = 3;
    if (!c->is_liveness_phase || c->level < LEVEL_LOG || !is_step_of(c, s->node)) return false;
    if (c->record.source == s->other) w->contact_us = c->clock_us;
    if (c->record.event != NODE_TIMEOUT || c->clock_us - w->contact_us < c->config.heartbeat_us / 2)
        return false;
    const struct node_view *leader = cluster_view(c, s->node), *peer = cluster_view(c, s->other);
    const bool is_led = leader->role == NODE_LEADER && peer->term == leader->term &&
                        c->processes[s->other].is_alive &&
                        !network_is_cut(&c->network, s->node, s->other);
    const bool is_late = is_led && (peer->last < w->due || peer->last_term < w->due_term);
    w->late_heartbeats = is_late ? w->late_heartbeats + 1 : 0;
    w->contact_us = c->clock_us;
    w->due = leader->last;
    w->due_term = leader->last_term;
    return w->late_heartbeats > LATE_HEARTBEATS_MAX;
}

/* The rules accept no such request if they see all effects of a step. */
static bool asks_early(const struct simulator *simulator, const struct symptom *s) {
    const struct cluster *c = simulator->cluster;
    if (c->level < LEVEL_ROLE || sees(simulator->checks, SEES_EFFECTS)) return false;
    for (const struct fact *f = c->record.facts; f < c->record.facts + c->record.fact_count; f++) {
        if (f->type != FACT_LEAVE || f->node != s->node) continue;
        const struct promise *p = &f->u.promise;
        if (p->type != PROMISE_VOTE || p->candidate != s->node) continue;
        const struct node_view *v = durable_view(c, s->node);
        if (v != nullptr && (v->term < p->term || (v->term == p->term && v->vote != s->node)))
            return true;
    }
    return false;
}

static bool is_shown(struct symptom_watch *w, const struct symptom *s,
                     const struct simulator *simulator) {
    const struct cluster *c = simulator->cluster;
    switch (s->kind) {
    case SYMPTOM_OLD_ENTRY_COMMIT: return commits_old_entry(c, s);
    case SYMPTOM_EARLY_COMMIT: return commits_early(simulator, s);
    case SYMPTOM_EXPOSED_COMMIT: return exposes_early_commit(simulator, s);
    case SYMPTOM_FEW_COPIES: return commits_with_few_copies(simulator->checks);
    case SYMPTOM_UNMARKED_PRE_VOTES: return counts_unmarked_pre_votes(simulator->checks);
    case SYMPTOM_UNELECTED_LEADER: return names_unelected_leader(c, s);
    case SYMPTOM_LATE_ENTRIES: return sends_entries_late(w, c, s);
    case SYMPTOM_EARLY_REQUEST: return asks_early(simulator, s);
    case SYMPTOM_UNDECLARED_CALL: return !node_has(c->impl, HOST_EXTENDED_FILES);
    case SYMPTOM_DENIED_CALL: return true;
    case SYMPTOM_NONE: break;
    }
    assert(false);
    return false;
}

void symptom_observe(struct symptom_watch *w, const struct symptom *s,
                     const struct simulator *simulator) {
    const uint32_t count = cluster_count(simulator->cluster);
    if (s->node > count || s->other > count) return; /* An edit has removed the node. */
    w->is_seen = w->is_seen || is_shown(w, s, simulator);
}
