/* term_outline.c - follows the roles and the lives of the nodes through a recording, and varies the result. */
#include "term_outline.h"

#include <string.h>

#include "search/shrink/passes/pass_order.h"
#include "timed_follow.h"
#include "timed_scenario.h"
#include "timed_statement.h"

/* The first statements are room for those of open_at(). */
enum {
    OPENING_ELECT,
    OPENING_PUT,
    OPENING_CUT,
    OPENING_BACKLOG,
    BACKLOG = 6,
    OPENING_HEAL = OPENING_BACKLOG + BACKLOG,
    OPENING_LENGTH
};

/* ---- the whole run ---- */

struct follower {
    const struct cluster *c;
    struct scenario *out;
    uint64_t cited_step;      /* The first step that the finding cites. */
    bool is_for_bursts;       /* As in term_outline_write(). */
    node_id leader;           /* The last one. */
    wire_id seen;             /* The last message that it has read. */
    struct wire_message news; /* The last message that a fault may follow. */
    uint64_t news_us;
    struct followed {
        bool is_down;
        struct sent_role role;
        uint64_t timer_us,
            election_us; /* When its last timer has fired, and its last election has begun. */
        uint64_t kept;   /* The writes that have survived its last crash. */
    } nodes[NODE_MAX + 1];
};

/* Until the end, each statement has its time since the start. */
static void add_to_term(struct follower *f, uint64_t at_us, struct statement s) {
    size_t position = f->out->statement_count;
    while (f->out->statements[position - 1].clause_us > at_us) position--;
    s.clause = CLAUSE_AFTER;
    s.clause_us = at_us;
    s.line = 0;
    scenario_insert(f->out, position, &s);
}

/* A fault that comes within a few round trips of a message keeps its place after that message. */
static void add_fault(struct follower *f, struct statement s) {
    const struct statement *last = &f->out->statements[f->out->statement_count - 1];
    if (f->news_us > last->clause_us &&
        f->c->clock_us - f->news_us < f->c->config.heartbeat_us / 2) {
        s.cause.source = f->news.source;
        s.cause.kind = (uint8_t)f->news.kind;
    }
    add_to_term(f, f->c->clock_us, s);
}

static void follow_messages(struct follower *f) {
    while (f->seen < f->c->wire.last) {
        const struct wire_message *m = wire_at(&f->c->wire, ++f->seen);
        if (!timed_may_follow(m)) continue;
        f->news = *m;
        f->news_us = f->c->clock_us;
    }
}

/* Returns the follower that has acknowledged least. */
static node_id find_last(const struct cluster *c, node_id leader) {
    node_id last = 0;
    FOR_EACH_NODE (id, cluster_ids(c) & ~node_bit(leader))
        if (last == 0 ||
            c->processes[id].acknowledged_index < c->processes[last].acknowledged_index)
            last = id;
    return last;
}

/* A variant may begin at each statement that has a `leader`, and its `source` then lags. */
static void add_election(struct follower *f, uint64_t at_us, enum form form, node_id id) {
    const node_id leader = f->c->steps <= f->cited_step ? f->leader : 0;
    add_to_term(f, at_us,
                (struct statement){form, .node = id, .source = find_last(f->c, f->leader),
                                   .leader = leader});
}

/* A candidate has not heard of its rivals in the same term. */
static void hide_rivals(struct follower *f, node_id id) {
    FOR_EACH_NODE (rival, cluster_ids(f->c) & ~node_bit(id)) {
        const struct followed *r = &f->nodes[rival];
        if (r->role.role < NODE_CANDIDATE || r->role.term != f->nodes[id].role.term) continue;
        if (r->election_us > 0)
            add_to_term(f, r->election_us - 1,
                        (struct statement){FORM_CUT_ONE_WAY, .source = rival, .node = id});
    }
}

/* A node sends its requests only after a sync, so its election has begun with its last timer. */
static void follow_role(struct follower *f, node_id id) {
    struct followed *n = &f->nodes[id];
    const struct sent_role now = f->c->processes[id].sent_role, before = n->role;
    n->role = now;
    if (now.role == before.role && now.term == before.term) return;
    if (now.role == NODE_PRECANDIDATE ||
        (now.role == NODE_CANDIDATE && before.role != NODE_PRECANDIDATE))
        add_election(f, n->election_us = n->timer_us, FORM_TIMEOUT, id);
    if (now.role == NODE_CANDIDATE) hide_rivals(f, id);
    if (now.role != NODE_LEADER) return;
    const struct statement *last = &f->out->statements[f->out->statement_count - 1];
    /* No message shows that a leader has stepped down, so `elect` alone would not elect it again. */
    const bool keeps_timeout = f->is_for_bursts && id == f->leader;
    if (last->form == FORM_TIMEOUT && last->node == id && !keeps_timeout) f->out->statement_count--;
    f->leader = id;
    add_election(f, f->c->clock_us, FORM_ELECT, id);
}

static void follow_life(struct follower *f, node_id id) {
    const struct process *p = &f->c->processes[id];
    struct followed *n = &f->nodes[id];
    if (!p->is_alive && !n->is_down)
        add_fault(f, (struct statement){FORM_CRASH, .node = id, .count = n->kept});
    if (p->is_alive && n->is_down)
        add_to_term(f, f->c->clock_us, (struct statement){FORM_RESTART, .node = id});
    n->is_down = !p->is_alive;
}

static bool is_copied(const struct statement *s) {
    if (statement_has(s, TRAIT_UNTIL) || statement_has(s, TRAIT_PENDING)) return false;
    if (statement_has(s, TRAIT_REQUEST) || statement_performs(s, ACTION_TEAR_FILE)) return true;
    const enum form_effect effect = statement_effect(s);
    return effect == EFFECT_LINKS || effect == EFFECT_HEAL || effect == EFFECT_DISK ||
           effect == EFFECT_LASTING;
}

static void follow_statement(struct follower *f, const struct scenario *from, struct statement s) {
    follow_messages(f);
    if (s.form == FORM_TIMER) f->nodes[s.node].timer_us = f->c->clock_us;
    if (statement_effect(&s) == EFFECT_DOWN) f->nodes[s.node].kept = s.count;
    if (is_copied(&s)) {
        const char *name = scenario_text(from, s.name);
        if (s.form == FORM_KV_CALL) s.name = scenario_add_text(f->out, name, strlen(name));
        if (statement_has(&s, TRAIT_REQUEST)) add_to_term(f, f->c->clock_us, s);
        else add_fault(f, s);
    }
    FOR_EACH_NODE (id, cluster_ids(f->c)) {
        follow_role(f, id);
        follow_life(f, id);
    }
}

static bool is_refused(const struct kv_history *h, const struct statement *s) {
    for (kv_id id = h->last; id > 0 && statement_has(s, TRAIT_REQUEST); id--)
        if (kv_at(h, id)->begun.at_us == s->clause_us && kv_at(h, id)->node == s->node)
            return kv_at(h, id)->result == KV_REFUSED;
    return false;
}

static void use_gaps(struct follower *f, size_t first) {
    uint64_t last_us = 0;
    size_t count = first;
    for (size_t i = first; i < f->out->statement_count; i++) {
        struct statement s = f->out->statements[i];
        if (is_refused(&f->c->kv_history, &s)) continue;
        s.clause_us -= last_us;
        last_us += s.clause_us;
        f->out->statements[count++] = s;
    }
    f->out->statement_count = count;
}

/* Only the variants are worth a replay, so the whole outline begins with a condition that cannot hold yet. */
static void fill_opening(const struct kv_history *h, struct statement *opening) {
    for (uint32_t i = 0; i < OPENING_LENGTH; i++)
        opening[i] = (struct statement){FORM_KV_PUT, CLAUSE_AFTER, .node = 1,
                                        .key = h->key_max + 1 + i, .written = h->value_max + 1 + i};
    opening[OPENING_ELECT] = (struct statement){FORM_LEADER, CLAUSE_UNTIL, .node = 1};
}

/* The gaps of the run had its latencies, so the outline has their mean. */
bool term_outline_write(struct player *p, struct simulator *simulator,
                        const struct recording *recording, bool is_for_bursts,
                        struct scenario *out) {
    const struct scenario *from = &recording->scenario;
    const struct violation *v = &recording->failure.violation;
    const struct play_options options = {.seed = setup_seed(from), .is_lenient = true};
    struct follower f = {simulator->cluster, out, .is_for_bursts = is_for_bursts,
                         .cited_step = v->evidence_count > 0 && v->evidence[0].step != 0
                                           ? v->evidence[0].step
                                           : UINT64_MAX};
    struct cluster_config mean = recording->config;
    struct play_result result;
    mean.latency_us_min += (mean.latency_us_max - mean.latency_us_min) / 2;
    mean.sync_us_min += (mean.sync_us_max - mean.sync_us_min) / 2;
    if (!timed_scenario_copy_head(from, &mean, f.c->impl->name, out)) return false;
    for (int i = 0; i < OPENING_LENGTH; i++) add_to_term(&f, 0, (struct statement){0});
    const size_t first = out->statement_count;
    scenario_play_begin(p, simulator, from, &options, &result);
    for (size_t i = 0; i < from->statement_count && !p->has_ended && !out->has_failed; i++) {
        if (statement_has(&from->statements[i], TRAIT_LIVENESS)) break;
        scenario_play_to(p, i + 1);
        follow_statement(&f, from, from->statements[i]);
    }
    use_gaps(&f, first);
    fill_opening(&f.c->kv_history, out->statements + first - OPENING_LENGTH);
    if (recording->has_ended_faults)
        scenario_add(out, &(struct statement){.form = FORM_FINALLY_WORKLOAD});
    scenario_add(out, recording->has_ended_faults
                          ? &(struct statement){.form = FORM_LIVENESS}
                          : &(struct statement){FORM_RUN, .time_us = mean.election_us_min});
    return !out->has_failed;
}

/* ---- variants ---- */

/* Returns the statement of that form with so many others between it and the cited step, or else the first one; 0: there is none. */
static size_t find_start(const struct shrinker *k, enum form form, size_t skipped) {
    size_t start = 0;
    for (size_t i = k->scenario.statement_count; i-- > 0;) {
        const struct statement *s = &k->scenario.statements[i];
        if (s->leader == 0 || s->form != form) continue;
        start = i;
        if (skipped-- == 0) break;
    }
    return start;
}

/* Of all before the start, only the faults that last remain. A backlog of writes may take the place of the rest. */
static void open_at(struct shrinker *k, struct statement *opening, struct statement *start,
                    bool has_backlog) {
    constexpr int SETUP_TIMEOUTS =
        5; /* A setup phase ends a little sooner after the first write. */
    const struct cluster_config *config = &k->simulator->cluster->config;
    const bool has_setup = k->played[opening - k->candidate].is_in_setup;
    for (struct statement *s = opening + OPENING_LENGTH; s < start; s++) {
        const bool is_fault =
            !statement_has(s, TRAIT_REQUEST) && statement_effect(s) != EFFECT_PASSING;
        if (!is_fault || statement_is_undone(s, start)) s->form = FORM_REMOVED;
        s->clause_us = s->cause.source = 0;
    }
    for (struct statement *s = opening; s < opening + OPENING_LENGTH; s++) s->node = start->leader;
    opening[OPENING_ELECT] = (struct statement){FORM_ELECT, .node = start->leader};
    opening[OPENING_PUT].clause_us = has_setup ? config->election_us_min : 0;
    opening[OPENING_CUT] = (struct statement){FORM_ISOLATE, CLAUSE_AFTER,
                                              has_setup ? SETUP_TIMEOUTS * config->election_us_max
                                                        : config->heartbeat_us,
                                              .node = start->source};
    opening[OPENING_HEAL] = (struct statement){
        FORM_HEAL, CLAUSE_AFTER,
        has_backlog ? config->heartbeat_us : opening[OPENING_CUT].clause_us, .node = 0};
    for (int i = OPENING_CUT; i < OPENING_HEAL && !has_backlog; i++) opening[i].form = FORM_REMOVED;
    if (start->form == FORM_ELECT) start->form = FORM_REMOVED;
    start->clause_us = 0;
}

/* An election that nobody has won seldom matters once a later one has a winner. In a variant, it may get one itself.
 * But `elect` does nothing if its node still leads, so those that precede a new term of `leader` stay; it may be 0. */
static bool is_of_lost_election(const struct statement *s, const struct statement *end,
                                node_id leader) {
    if (s->form != FORM_TIMEOUT && s->form != FORM_CUT_ONE_WAY) return false;
    while (s < end && s->form != FORM_ELECT) s++;
    return s < end && s->node != leader;
}

/* A limit of the server is often reached by the writes that the last leader leaves uncommitted. Whether one write
 * reaches it depends on all earlier entries, but a burst reaches a small limit wherever it begins. So the unused
 * backlog follows the last write before the last election. */
static void add_burst(struct shrinker *k, struct statement *opening,
                      const struct statement *start) {
    struct statement *const backlog = opening + OPENING_BACKLOG, *last = nullptr, *write = nullptr;
    struct statement burst[BACKLOG];
    for (struct statement *s = opening + OPENING_LENGTH; s < shrink_copy_end(k); s++) {
        if (s->form == FORM_KV_PUT && s > start) write = s;
        if (s->form == FORM_ELECT || s->form == FORM_TIMEOUT) last = write;
    }
    if (last == nullptr) return;
    memcpy(burst, &k->scenario.statements[backlog - k->candidate], sizeof burst);
    for (int i = 0; i < BACKLOG; i++) burst[i].node = last->node;
    memmove(backlog, backlog + BACKLOG, (size_t)(last + 1 - (backlog + BACKLOG)) * sizeof *last);
    memcpy(last + 1 - BACKLOG, burst, sizeof burst);
}

/* Short gaps keep the timers of the nodes from starting elections of their own. With bursts, one round in three has a
 * backlog instead, which a follower misses. */
static size_t edit_variant(struct shrinker *k, const void *has_bursts, size_t index) {
    static const struct {
        enum form form;
        size_t skipped;
    } starts[] = {{FORM_ELECT, 1}, {FORM_ELECT, 0}, {FORM_TIMEOUT, 0},
                  {FORM_ELECT, 2}, {FORM_ELECT, 1}, {FORM_TIMEOUT, 1},
                  {FORM_ELECT, 3}, {FORM_ELECT, 0}, {FORM_ELECT, 6}};
    static const uint8_t half_heartbeats[] = {4, 8, 1, 2, 40};
    constexpr int STARTS = sizeof starts / sizeof starts[0];
    constexpr int DROPPED_ONE_IN = 6;
    const uint64_t heartbeat_us = k->simulator->cluster->config.heartbeat_us;
    const size_t round = index / STARTS,
                 start = find_start(k, starts[index % STARTS].form, starts[index % STARTS].skipped);
    const uint64_t longest_us = heartbeat_us * half_heartbeats[round % sizeof half_heartbeats] / 2;
    const bool omits_defeats = k->scenario.statements[start].form == FORM_ELECT && round % 2 == 0;
    const bool adds_writes = *(const bool *)has_bursts;
    const bool has_burst = adds_writes && round % 3 != 1;
    const bool has_backlog = adds_writes ? !has_burst : index % 2 == 1;
    node_id leader = k->scenario.statements[start].leader;
    uint64_t random = index;
    shrink_copy(k);
    struct statement *opening = k->candidate;
    while (opening->clause != CLAUSE_UNTIL) opening++;
    for (struct statement *s = opening + OPENING_LENGTH; s < shrink_copy_end(k); s++) {
        if (s->clause != CLAUSE_AFTER || s <= k->candidate + start) continue;
        const uint32_t thirds = round >= 1 ? 1 + random_below(&random, 6) : 3;
        s->clause_us = s->clause_us * thirds / 3;
        if (s->clause_us > longest_us) s->clause_us = longest_us;
        if (s->form == FORM_ELECT) leader = s->node;
        if (omits_defeats && is_of_lost_election(s, shrink_copy_end(k), adds_writes ? leader : 0))
            s->form = FORM_REMOVED;
        if (round >= 2 && random_below(&random, DROPPED_ONE_IN) == 0) s->form = FORM_REMOVED;
    }
    if (start != 0) open_at(k, opening, k->candidate + start, has_backlog);
    for (int i = 0; i < OPENING_LENGTH && start == 0; i++) opening[i].form = FORM_REMOVED;
    if (has_burst) add_burst(k, opening, k->candidate + start);
    for (struct statement *s = opening; s < shrink_copy_end(k); s++)
        if (s->form == FORM_ELECT || s->form == FORM_TIMEOUT) s->source = s->leader = 0;
    return shrink_close_gaps(k, k->scenario.statement_count);
}

bool term_outline_reproduce(struct shrinker *k, size_t first, size_t end) {
    return shrink_search(k, edit_variant, &(bool){false}, first, end) < end;
}

bool term_outline_reproduce_with_bursts(struct shrinker *k, size_t first, size_t end) {
    return shrink_search(k, edit_variant, &(bool){true}, first, end) < end;
}
