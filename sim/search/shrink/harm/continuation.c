/* continuation.c - writes continuations, and tries them as candidates of the shrinker.
 *
 *     recorded actions | separate the voters | elect the witness | write there | ask the rival
 *
 * Which packets must arrive, and which nodes must lose their unsynced writes, depends on the bug. Each
 * variant therefore draws its optional statements at random. */
#include "continuation.h"

#include <stdio.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/common/node_set.h"
#include "node/catalog/node_pair.h"
#include "search/shrink/record/recording.h"

constexpr int VARIANTS = 256;
constexpr int COMMANDS = 3;

struct continuation {
    node_id witness, rival;
    node_set voters, all;
    size_t recorded; /* The number of statements up to the warning. */
    size_t read;     /* For a warning about a read, the position of the last one; otherwise 0. */
    /* A forced election is too early for a correct lease, unless this time passes first. */
    uint64_t lease_us;
    bool is_electing;   /* The witness needs no forced election. */
    bool has_same_term; /* It must win the term of its rival. */
    text_id commands[COMMANDS];
};

/* ---- one variant ---- */

struct writer {
    const struct continuation *plan;
    struct statement *next, *end;
    uint64_t random;
};

static bool flip(struct writer *w) {
    w->random = hash_words(1, &w->random, 1);
    return w->random >> 63;
}

static void add_continued(struct writer *w, struct statement s) {
    assert(w->next < w->end);
    *w->next++ = s;
}

static void act(struct writer *w, enum form form, node_id id) {
    add_continued(w, (struct statement){.form = form, .node = id});
}

static void settle(struct writer *w, node_set nodes) {
    add_continued(w, (struct statement){.form = FORM_SETTLE_SOME, .set = nodes});
}

/* Some leaders replicate only with a heartbeat, or after a probe. */
static void write_at(struct writer *w, node_id leader, node_set nodes, text_id command) {
    add_continued(w, (struct statement){.form = FORM_PROPOSE, .node = leader, .name = command});
    settle(w, nodes);
    for (int i = 0; i < 2; i++) {
        act(w, FORM_HEARTBEAT, leader);
        settle(w, nodes);
    }
}

/* The rival may still have to win, or to apply what it has committed. */
static void let_rival_finish(struct writer *w) {
    const struct continuation *p = w->plan;
    act(w, FORM_CONTINUE, p->rival);
    if (flip(w)) return;
    const node_set nodes = node_bit(p->rival) | (flip(w) ? p->all & ~p->voters : 0);
    settle(w, nodes);
    if (flip(w)) write_at(w, p->rival, nodes, p->commands[2]);
}

static void separate_voters(struct writer *w) {
    const struct continuation *p = w->plan;
    const node_set others = p->all & ~p->voters;
    const bool may_crash = flip(w), crashes_peers = flip(w);
    if (flip(w)) act(w, FORM_DROP_ALL, 0);
    FOR_EACH_NODE (id, p->voters)
        if (may_crash && ((crashes_peers && id != p->witness) || flip(w))) act(w, FORM_CRASH, id);
    act(w, FORM_HEAL, 0);
    if (others != 0)
        add_continued(
            w, (struct statement){.form = FORM_PARTITION, .set = p->voters, .other = others});
    FOR_EACH_NODE (id, p->voters) act(w, FORM_RESTART, id);
}

/* `elect` overcomes leader stickiness, but drops packets that the rival may need later. */
static void elect_witness(struct writer *w) {
    const struct continuation *p = w->plan;
    if (flip(w)) settle(w, p->voters);
    if (p->lease_us != 0)
        add_continued(w, (struct statement){.clause = CLAUSE_AFTER, .clause_us = p->lease_us});
    if (flip(w)) act(w, FORM_ELECT, p->witness);
    for (int i = 0; i < 3; i++) {
        act(w, FORM_TIMEOUT, p->witness);
        settle(w, p->voters);
    }
}

static void ask_rival(struct writer *w) {
    const struct continuation *p = w->plan;
    if (flip(w)) act(w, FORM_DROP_ALL, 0);
    act(w, FORM_HEAL, 0);
    act(w, FORM_RESTART, p->rival);
    write_at(w, p->rival, p->all & ~node_bit(p->witness), p->commands[1]);
    act(w, FORM_HEARTBEAT, p->witness);
    act(w, FORM_SETTLE, 0);
}

/* A candidate asks for each vote only once. For a second vote, its request must have been delayed. */
static void delay_witness(struct statement *recorded, size_t count, node_id witness) {
    for (struct statement *s = recorded + count; s-- > recorded;) {
        if (s->node == witness && (s->form == FORM_TIMEOUT || s->form == FORM_TIMER)) return;
        if (s->form == FORM_DELIVER && (s->node == witness || s->source == witness))
            s->form = FORM_REMOVED;
    }
}

/* A read is stale only if the write precedes it, so the election is inserted before the read. */
static size_t write_variant(struct shrinker *k, const void *plan, size_t variant) {
    const struct continuation *p = plan;
    const struct statement *recorded = k->scenario.statements;
    const size_t kept = p->read != 0 ? p->read : p->recorded;
    struct writer w = {p, k->candidate + kept, k->candidate + k->scenario.statement_count, variant};
    shrink_copy(k);
    if (p->has_same_term && variant >= VARIANTS / 4 && flip(&w))
        delay_witness(k->candidate, kept, p->witness);
    if (p->read == 0) let_rival_finish(&w);
    else if (recorded[kept].clause == CLAUSE_AT)
        add_continued(
            &w, (struct statement){.clause = CLAUSE_AT, .clause_us = recorded[kept].clause_us});
    separate_voters(&w);
    /* A lease may outlast only an election that the nodes have begun by themselves. */
    const bool is_forced = !p->is_electing && (p->read == 0 || flip(&w));
    if (is_forced) elect_witness(&w);
    else settle(&w, p->voters);
    write_at(&w, p->witness, p->voters, p->commands[0]);
    if (p->read == 0) ask_rival(&w);
    else act(&w, FORM_HEAL, 0);
    for (size_t i = kept; i < p->recorded; i++) {
        struct statement later = recorded[i];
        if (is_forced && later.clause == CLAUSE_AT) later.clause_us += p->lease_us;
        add_continued(&w, later);
    }
    return shrink_close_gaps(k, (size_t)(w.next - k->candidate));
}

static size_t write_liveness(struct shrinker *k, const void *plan, size_t variant) {
    const size_t count = ((const struct continuation *)plan)->recorded;
    (void)variant;
    shrink_copy(k);
    k->candidate[count] = (struct statement){.form = FORM_LIVENESS};
    return count + 1;
}

/* ---- preparing ---- */

static void drop_repeated_times(struct scenario *s) {
    uint64_t now_us = 0;
    for (struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (line->clause != CLAUSE_AT) continue;
        if (line->clause_us == now_us) line->clause = CLAUSE_PLAIN;
        now_us = line->clause_us;
    }
}

/* The cluster is at the warning. A state machine draws the texts of commands with recorded names. */
static struct continuation make_plan(const struct cluster *c, const struct violation *v,
                                     struct scenario *s) {
    struct continuation p = {.witness = v->election.winner,
                             .rival = v->election.rival,
                             .voters = v->election.voters | node_bit(v->election.winner),
                             .all = cluster_ids(c),
                             .has_same_term = v->election.rival != 0,
                             .is_electing = message_has(v->message, HAS_SUCCESSOR)};
    if (p.rival == 0) p.rival = cluster_leader(c, p.all & ~node_bit(p.witness));
    if (p.rival == 0) p.rival = (node_id)(p.witness % cluster_count(c) + 1);
    /* A forgetful rival could vote for the witness, but would then no longer lead. */
    if (p.is_electing || p.has_same_term) p.voters &= ~node_bit(p.rival);
    if (!p.is_electing && v->message != MESSAGE_LEASE_EXPIRED)
        p.lease_us = 2 * (uint64_t)c->config.election_us_max;
    for (int i = 0; i < COMMANDS; i++) {
        char name[24];
        const int length = snprintf(name, sizeof name,
                                    node_has_machine(c->impl) ? "c0.100000%d" : "\"y=%d\"", i + 1);
        p.commands[i] = scenario_add_text(s, name, (size_t)length);
    }
    return p;
}

static size_t find_read(const struct scenario *s, const struct violation *v) {
    const bool is_of_read = v->check == CHECK_READ_QUORUM || v->check == CHECK_LEADER_LEASE ||
                            v->message == MESSAGE_STALE_LEASE;
    for (size_t i = s->statement_count; is_of_read && i-- > 0;)
        if (s->statements[i].form == FORM_READ) return i;
    return 0;
}

/* ---- the search ---- */

bool continuation_search(struct shrinker *k, struct simulator *simulator,
                         const struct scenario *run, const struct signature *wanted,
                         struct budget *budget, struct scenario *out) {
    struct passed_warnings *warnings = simulator->warnings;
    struct recording r;
    simulator->warnings = nullptr;
    recording_with_names(simulator, run, &r);
    simulator->warnings = warnings;
    struct continuation p = make_plan(simulator->cluster, &r.failure.violation, &r.scenario);
    const bool has_ended = scenario_find(&r.scenario, FORM_LIVENESS) != nullptr;
    drop_repeated_times(&r.scenario);
    k->options = (struct pass_options){0};
    (void)shrink_begin(k, simulator, k->reference, &r.scenario, nullptr, budget);
    k->failure = *wanted;
    k->events = 0; /* A continuation may be much longer than its run. */
    p.recorded = k->scenario.statement_count;
    p.read = find_read(&k->scenario, &r.failure.violation);
    const size_t written_max = 48 + 2 * (size_t)node_set_count(p.all);
    bool has_room =
        !has_ended && !k->scenario.has_failed && k->candidate != nullptr && k->played != nullptr;
    for (size_t i = 0; has_room && i < written_max; i++) has_room = shrink_grow(k);
    const bool is_found =
        has_room &&
        ((p.witness != 0 && shrink_search(k, write_variant, &p, 0, VARIANTS) < VARIANTS) ||
         shrink_search(k, write_liveness, &p, 0, 1) == 0);
    *out = shrink_end(k);
    if (!is_found) scenario_free(out);
    return is_found;
}
