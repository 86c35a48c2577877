/* sequence.c - the sequences, and the observer that follows them. */
#include "sequence.h"

/* ---- what nodes are and hold ---- */

static bool leads_in(const struct cluster *c, node_id id, uint64_t term) {
    const struct node_view *v = cluster_view(c, id);
    return c->processes[id].is_alive && v->role == NODE_LEADER && v->term == term;
}

/* A live node has an entry of that term there, above its snapshot. */
static bool holds_entry(const struct cluster *c, node_id id, uint64_t index, uint64_t term) {
    const struct node_view *v = cluster_view(c, id);
    bool is_there = c->processes[id].is_alive && index > v->snapshot.index && index <= v->last;
    return is_there && c->impl->entry(cluster_node(c, id), index).term == term;
}

/* Within a snapshot, any entry may have been the one that was committed there. */
static bool is_committed(const struct cluster *c, uint64_t index, uint64_t term) {
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct node_view *v = cluster_view(c, id);
        if (v->commit < index) continue;
        if (v->snapshot.index >= index || holds_entry(c, id, index, term)) return true;
    }
    return false;
}

/* The nodes of the set are a quorum for that node. */
static bool has_quorum(const struct cluster *c, node_id id, node_set set) {
    struct node_members m = cluster_members(c, id);
    return node_is_quorum(&m, set);
}

static bool takes_office(const struct sequence_step *s) {
    return s->node != 0 && s->before->role != NODE_LEADER && s->after->role == NODE_LEADER;
}

static bool appends_members(const struct sequence_step *s) {
    if (s->node == 0 || s->after->role != NODE_LEADER) return false;
    uint64_t from = s->cluster->effects.save_from;
    return from != 0 && s->cluster->processes[s->node].members_index >= from;
}

/* ---- a stale leader is asked to read ---- */

static bool leader_is_cut_off(struct sequence_binding *binding, const struct sequence_step *s) {
    const struct cluster *c = s->cluster;
    bool is_cut = s->action->type == ACTION_PARTITION || s->action->type == ACTION_CUT;
    node_id leader = is_cut ? cluster_leader(c, cluster_ids(c)) : 0;
    node_set reached = node_bit(leader);
    if (leader == 0) return false;
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (!network_is_cut(&c->network, leader, id) && !network_is_cut(&c->network, id, leader))
            reached |= node_bit(id);
    *binding = (struct sequence_binding){.first = leader, .office = cluster_view(c, leader)->term};
    return !has_quorum(c, leader, reached);
}

static bool other_takes_office(struct sequence_binding *binding, const struct sequence_step *s) {
    if (!takes_office(s) || s->node == binding->first) return false;
    binding->second = s->node;
    binding->index = s->after->commit;
    return true;
}

static bool other_commits(struct sequence_binding *binding, const struct sequence_step *s) {
    return s->node == binding->second && s->after->commit > binding->index;
}

static bool first_is_read(struct sequence_binding *binding, const struct sequence_step *s) {
    return s->action->type == ACTION_READ && s->node == binding->first;
}

static bool first_leads_no_more(const struct sequence_binding *binding, const struct cluster *c) {
    return !leads_in(c, binding->first, binding->office);
}

/* ---- an old entry on a majority is overwritten (5.4.2) ---- */

/* The last entry before the leader's own. */
static bool leader_has_old_entry(struct sequence_binding *binding, const struct sequence_step *s) {
    if (!takes_office(s) || s->before->last <= s->after->commit) return false;
    *binding = (struct sequence_binding){.first = s->node,
                                         .office = s->after->term,
                                         .index = s->before->last,
                                         .term = s->before->last_term};
    return true;
}

static bool majority_has_entry(struct sequence_binding *binding, const struct sequence_step *s) {
    if (s->node == 0 || s->cluster->effects.save_from == 0) return false;
    binding->holders = 0;
    for (node_id id = 1; id <= cluster_count(s->cluster); id++)
        if (holds_entry(s->cluster, id, binding->index, binding->term))
            binding->holders |= node_bit(id);
    return has_quorum(s->cluster, binding->first, binding->holders);
}

static bool first_loses_office(struct sequence_binding *binding, const struct sequence_step *s) {
    return !leads_in(s->cluster, binding->first, binding->office);
}

static bool holder_drops_entry(struct sequence_binding *binding, const struct sequence_step *s) {
    uint64_t from = s->node != 0 ? s->cluster->effects.save_from : 0;
    return from != 0 && from <= binding->index && (binding->holders >> s->node & 1) &&
           !holds_entry(s->cluster, s->node, binding->index, binding->term);
}

static bool entry_is_committed(const struct sequence_binding *binding, const struct cluster *c) {
    return is_committed(c, binding->index, binding->term);
}

/* ---- two leaders change the members (D 4.1) ---- */

static bool leader_appends_members(struct sequence_binding *binding,
                                   const struct sequence_step *s) {
    if (!appends_members(s)) return false;
    *binding = (struct sequence_binding){.first = s->node,
                                         .term = s->after->term,
                                         .index = s->cluster->processes[s->node].members_index};
    return true;
}

static bool other_appends_members(struct sequence_binding *binding, const struct sequence_step *s) {
    return appends_members(s) && s->node != binding->first &&
           !holds_entry(s->cluster, s->node, binding->index, binding->term);
}

static bool first_drops_entry(struct sequence_binding *binding, const struct sequence_step *s) {
    return s->node == binding->first &&
           !holds_entry(s->cluster, s->node, binding->index, binding->term);
}

static bool first_has_no_entry(const struct sequence_binding *binding, const struct cluster *c) {
    return !holds_entry(c, binding->first, binding->index, binding->term);
}

/* ---- a vote survives a crash (5.2) ---- */

static bool node_votes(struct sequence_binding *binding, const struct sequence_step *s) {
    if (s->node == 0 || s->after->vote == 0 || s->after->vote == s->node) return false;
    if (s->before->term == s->after->term && s->before->vote == s->after->vote) return false;
    *binding = (struct sequence_binding){
        .first = s->node, .second = s->after->vote, .term = s->after->term};
    return true;
}

static bool first_restarts_with_vote(struct sequence_binding *binding,
                                     const struct sequence_step *s) {
    const struct node_view *v = cluster_view(s->cluster, binding->first);
    return s->action->type == ACTION_RESTART && s->action->node == binding->first &&
           v->term == binding->term && v->vote == binding->second;
}

static bool other_candidate_asks(struct sequence_binding *binding, const struct sequence_step *s) {
    node_id source = s->action->source;
    if (s->action->type != ACTION_DELIVER || s->node != binding->first || source == binding->second)
        return false;
    const struct node_view *v = cluster_view(s->cluster, source);
    return v->role == NODE_CANDIDATE && v->term == binding->term;
}

static bool term_is_over(const struct sequence_binding *binding, const struct cluster *c) {
    return cluster_view(c, binding->first)->term > binding->term;
}

/* ---- an acknowledgement outlives a leadership (5.3) ---- */

static bool leader_is_deposed(struct sequence_binding *binding, const struct sequence_step *s) {
    if (s->node == 0 || s->before->role != NODE_LEADER || s->after->role == NODE_LEADER)
        return false;
    *binding = (struct sequence_binding){.first = s->node, .term = s->before->term};
    return true;
}

static bool first_takes_office(struct sequence_binding *binding, const struct sequence_step *s) {
    return takes_office(s) && s->node == binding->first;
}

static bool old_acknowledgement_arrives(struct sequence_binding *binding,
                                        const struct sequence_step *s) {
    if (s->action->type != ACTION_DELIVER || s->node != binding->first) return false;
    const struct promise *promise = &s->packet->promise;
    return s->packet->has_promise && promise->type == PROMISE_APPEND &&
           promise->term == binding->term;
}

static bool first_is_down(const struct sequence_binding *binding, const struct cluster *c) {
    return !c->processes[binding->first].is_alive;
}

/* ---- the table ---- */

const struct sequence sequence_table[SEQUENCE_COUNT] = {
    {"a stale leader is asked to read",
     first_leads_no_more,
     {{"a leader is cut off from a quorum", leader_is_cut_off},
      {"another node is elected", other_takes_office},
      {"it commits", other_commits},
      {"a client reads at the old leader", first_is_read}}},
    {"an old entry on a majority is overwritten",
     entry_is_committed,
     {{"a leader is elected with an uncommitted entry", leader_has_old_entry},
      {"a majority has the entry", majority_has_entry},
      {"the leader is deposed before it commits", first_loses_office},
      {"one of those nodes overwrites it", holder_drops_entry}}},
    {"two leaders change the members",
     first_has_no_entry,
     {{"a leader appends a configuration", leader_appends_members},
      {"another leader that lacks it appends a configuration", other_appends_members},
      {"the first leader rolls its configuration back", first_drops_entry}}},
    {"a vote survives a crash",
     term_is_over,
     {{"a node votes", node_votes},
      {"it restarts with its vote", first_restarts_with_vote},
      {"another candidate of that term requests its vote", other_candidate_asks}}},
    {"an acknowledgement outlives a leadership",
     first_is_down,
     {{"a leader is deposed", leader_is_deposed},
      {"it is elected again", first_takes_office},
      {"an acknowledgement of its earlier term arrives", old_acknowledgement_arrives}}},
};

uint32_t sequence_length(const struct sequence *sequence) {
    uint32_t length = 0;
    while (length < SEQUENCE_LENGTH_MAX && sequence->conditions[length].text != nullptr) length++;
    return length;
}

/* ---- the observer ---- */

/* While only the first condition has come, a later one of its kind takes its place. */
static void follow_sequence(struct sequence_watch *w, uint32_t i, const struct sequence_step *s) {
    const struct sequence *sequence = &sequence_table[i];
    struct sequence_binding *binding = &w->bindings[i], fresh;
    uint32_t *reached = &w->reached[i];
    if (sequence->conditions[*reached].comes(binding, s)) {
        ++*reached;
        if (w->most[i] < *reached) w->most[i] = *reached;
        if (*reached < sequence_length(sequence)) return;
        w->completions[i]++;
        *reached = 0;
    } else if (*reached == 1 && sequence->conditions[0].comes(&fresh, s)) {
        *binding = fresh;
    } else if (*reached > 0 && sequence->is_lost(binding, s->cluster)) {
        *reached = 0;
    }
}

static node_id find_step(const struct performed *p) {
    for (uint32_t i = 0; i < p->fact_count; i++)
        if (p->facts[i].type == FACT_STEP) return p->facts[i].node;
    return 0;
}

static void observe_action(struct observer *self, const struct cluster *c,
                           const struct performed *p) {
    struct sequence_step s = {
        .cluster = c, .action = p->action, .packet = p->packet, .node = find_step(p)};
    if (s.node != 0 && c->processes[s.node].has_breached) return;
    if (s.node != 0) {
        s.before = c->record.before;
        s.after = cluster_view(c, s.node);
    }
    for (uint32_t i = 0; i < SEQUENCE_COUNT; i++)
        follow_sequence((struct sequence_watch *)self, i, &s);
}

void sequence_watch_begin(struct sequence_watch *w) {
    *w = (struct sequence_watch){.observer.observe = observe_action};
}
