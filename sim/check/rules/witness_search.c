/* witness_search.c - collects the states of the nodes, and holds an election for each of them. */
#include "witness_search.h"

#include "cluster/world/probe.h"
#include "durable.h"
#include "shadow_members.h"

/* A state in which a node could take part in an election. */
struct state {
    bool is_known;
    bool is_lacking; /* It lacks the entry or the command of the query. */
    uint64_t term;
    node_id vote;
    struct log_key log;
    /* A node that acts on applied configurations must win in that one, too. */
    struct node_members latest, applied;
};

enum { PRESENT, DURABLE, STATES };

/* ---- states ---- */

static bool log_lacks(const struct checks *k, const struct log_shadow *log,
                      const struct witness_query *q) {
    if (q->entry != 0)
        return chain_record_in(&k->chain, log, record_of(k, q->entry)->index) != q->entry;
    for (uint64_t i = log->last; q->command != 0 && i > log->base; i--)
        if (record_of(k, shadow_at(log, i))->command == q->command) return false;
    return true;
}

static struct state state_of_log(const struct checks *k, node_id id, const struct log_shadow *log,
                                 const struct witness_query *q) {
    const struct node_members *latest = shadow_members(k, id, log);
    return (struct state){.is_known = true,
                          .is_lacking = log_lacks(k, log, q),
                          .log = shadow_key(&k->tree, log),
                          .latest = *latest,
                          .applied = shadow_acts_on_apply(&k->nodes[id])
                                         ? *shadow_applied_members(k, id, log)
                                         : *latest};
}

/* A snapshot beyond the chain may hold any command. */
static bool probe_lacks(const struct checks *k, const struct probe *p,
                        const struct witness_query *q) {
    const uint64_t base = p->view.snapshot.index;
    if (q->entry != 0) {
        const struct tree_record *r = record_of(k, q->entry);
        if (r->index <= base) return false;
        return r->index > p->view.last || p->entries[r->index - base - 1].term != r->term;
    }
    if (q->command == 0) return true;
    for (uint64_t i = 0; i < p->view.last - base; i++)
        if (p->entries[i].type == NODE_COMMAND && p->entries[i].command == q->command) return false;
    return base <= k->chain.last;
}

static struct state state_of_probe(const struct checks *k, node_id id,
                                   const struct witness_query *q) {
    const struct probe *p = probe_durable(k->cluster, id);
    const struct node_shadow *n = &k->nodes[id];
    if (p->has_failed || p->has_exited || p->view.is_recovering) return (struct state){0};
    struct state s = {.is_known = true,
                      .is_lacking = probe_lacks(k, p, q),
                      .term = p->view.term,
                      .vote = p->view.vote,
                      .log = {p->view.last_term, p->view.last},
                      .latest = p->members};
    for (uint64_t i = 0; i < p->view.last - p->view.snapshot.index; i++)
        if (p->entries[i].type == NODE_MEMBERS) s.latest = p->entries[i].members;
    s.applied = shadow_acts_on_apply(n) ? *shadow_applied_members(k, id, &n->memory) : s.latest;
    return s;
}

static void collect(const struct checks *k, node_id id, const struct witness_query *q,
                    struct state out[STATES]) {
    const struct node_shadow *n = &k->nodes[id];
    out[PRESENT] = out[DURABLE] = (struct state){0};
    if (wipe_may_abstain_unseen(k->cluster, id)) return;
    if (unseen_has_view(k, id)) {
        out[PRESENT] = state_of_log(k, id, &n->memory, q);
        out[PRESENT].term = cluster_view(k->cluster, id)->term;
        out[PRESENT].vote = cluster_view(k->cluster, id)->vote;
    }
    if (sees(k, SEES_DISK)) {
        out[DURABLE] = state_of_log(k, id, &n->disk, q);
        out[DURABLE].term = n->term;
        out[DURABLE].vote = n->vote;
    } else if (durable_is_probed(k->cluster)) {
        out[DURABLE] = state_of_probe(k, id, q);
    }
}

/* ---- elections ---- */

static bool would_vote(const struct witness_query *q, node_id voter, const struct state *s,
                       node_id candidate, struct log_key log) {
    if (!s->is_known || (is_below(log, s->log) && voter != q->careless)) return false;
    if (q->term == 0 || s->term < q->term) return true;
    return s->term == q->term && (s->vote == 0 || s->vote == candidate || voter == q->forgetful);
}

static bool may_stand(const struct witness_query *q, node_id id, const struct state *s) {
    if (!s->is_known || !s->is_lacking || s->latest.voters == 0 || s->applied.voters == 0)
        return false;
    if (id == q->rival || (q->candidate != 0 && id != q->candidate)) return false;
    return q->term == 0 || s->term < q->term || (s->term == q->term && s->vote == id);
}

/* Returns the voters that would elect the node in that state, or none. */
static node_set elect(const struct checks *k, const struct witness_query *q,
                      struct state states[][STATES], node_id candidate, const struct state *s) {
    node_set voters = 0;
    if (!may_stand(q, candidate, s)) return 0;
    FOR_EACH_NODE (id, q->voters)
        if (would_vote(q, id, &states[id][PRESENT], candidate, s->log) ||
            would_vote(q, id, &states[id][DURABLE], candidate, s->log))
            voters |= node_bit(id);
    if (!cluster_is_quorum(k->cluster, QUORUM_ELECTION, &s->latest, voters) ||
        !cluster_is_quorum(k->cluster, QUORUM_ELECTION, &s->applied, voters))
        return 0;
    return voters & (members_voting(&s->latest) | members_voting(&s->applied));
}

/* A witness that needs no power loss, and that is a voter itself, is the easiest to understand. */
struct witness witness_find(const struct checks *k, struct witness_query query) {
    const struct cluster *c = k->cluster;
    const struct node_members first = {.voters = cluster_voters(c)};
    struct state states[NODE_MAX + 1][STATES];
    struct witness found = {0};
    query.voters &= cluster_ids(c) & ~durable_corrupted(k);
    if (!c->has_changed && !cluster_is_quorum(c, QUORUM_ELECTION, &first, query.voters))
        return found;
    FOR_EACH_NODE (id, query.voters) collect(k, id, &query, states[id]);
    for (int kind = PRESENT; kind < STATES; kind++)
        FOR_EACH_NODE (id, query.voters) {
            const node_set voters = elect(k, &query, states, id, &states[id][kind]);
            if (voters != 0) found = (struct witness){id, voters, states[id][kind].log};
            if (node_set_has(voters, id)) return found;
        }
    return found;
}
