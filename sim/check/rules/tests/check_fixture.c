/* check_fixture.c - the choices that make the wanted event happen, and the verbs. */
#include "check_fixture.h"

#include "cluster/engine/engine.h"

#include <assert.h>
#include <string.h>

/* ---- the world ---- */

static uint32_t answer(struct choices *c, enum choice_label label, uint16_t subject,
                       uint32_t bound) {
    (void)subject;
    const struct world *w = (const struct world *)(const void *)c;
    assert(w->answers[label] < bound);
    return w->answers[label];
}

static void watch(struct world *w, const struct step_record *record) {
    checks_observe(w->checks, w->cluster, record);
    w->is_over = checks_violation(w->checks) != nullptr || checks_undecided(w->checks) != nullptr;
}

void world_open(struct world *w) {
    *w = (struct world){.cluster = cluster_new(&scripted_impl), .checks = checks_new()};
    assert(w->cluster != nullptr);
    assert(w->checks != nullptr);
}

void world_close(struct world *w) {
    cluster_free(w->cluster);
    assert_nodes_stopped();
    checks_free(w->checks);
}

void world_reset(struct world *w, uint32_t node_count, check_set enabled) {
    const struct cluster_config config = {
        .nodes = node_count,
        .spares = w->spares,
        .batch_max = 8,
        .window = 8,
        .chunk = 1,
        .snapshot = 1,
        .retry_us = 100,
        .compact_after = 512,
        .slack_us = UINT32_MAX, /* Any pending event may be made to happen. */
        .election_us_min = 1000,
        .election_us_max = 1001,
        .heartbeat_us = 100,
        .client_us = 100,
        .fault_us = 100,
        .down_us_max = 1,
        .pause_us_max = 1,
        .wipe_same_id = 1, /* A node may lose its disk before it restarts. */
    };
    w->choices = (struct choices){.next = answer};
    choice_ask_all(&w->choices);
    memset(w->answers, 0, sizeof w->answers);
    w->answers[CHOICE_LOSS] = 1; /* The scenarios need packets to leave, not to arrive. */
    w->ignored = 0;
    /* A pending timer can always make a node step. */
    for (node_id id = 1; id <= node_count + w->spares; id++)
        scripts[id] =
            (struct script){.default_timer = NODE_TIMER_ELECTION, .derives_last_term = true};
    checks_reset(w->checks, enabled, &config);
    watch(w, cluster_reset(w->cluster, &config, &w->choices));
}

/* The position of the event in the queue: the answer that makes it the next one. */
static uint32_t position(const struct queue *q, uint32_t key) {
    uint32_t i = 0;
    while (i < q->count && queue_at(q, i).key != key) i++;
    assert(i < q->count);
    return i;
}

static void happens(struct world *w, enum event_type type, node_id id) {
    if (w->is_over) {
        w->ignored++;
        return;
    }
    w->answers[CHOICE_EVENT] = position(&w->cluster->queue, event_key(type, id));
    watch(w, cluster_step(w->cluster));
}

/* ---- what the next step declares ---- */

/* A scenario may skip terms: the skipped terms count as passed. */
static void pass_terms(struct world *w, uint64_t term) {
    if (w->cluster->term_max < term) w->cluster->term_max = term;
}

void saves_vote(struct world *w, node_id id, uint64_t term, node_id vote) {
    pass_terms(w, term);
    struct script *p = &scripts[id];
    script_write(p);
    p->effects.save_vote = true;
    p->view.term = term;
    p->view.vote = vote;
}

static void saves_from(struct world *w, node_id id, uint64_t from) {
    (void)w;
    struct script *p = &scripts[id];
    script_write(p);
    if (p->effects.save_from == 0 || p->effects.save_from > from) p->effects.save_from = from;
}

void saves_command(struct world *w, node_id id, uint64_t index, struct node_entry entry) {
    script_set_entry(&scripts[id], index, entry);
    saves_from(w, id, index);
}

void saves_entry(struct world *w, node_id id, uint64_t index, uint64_t term) {
    saves_command(w, id, index,
                  (struct node_entry){
                      .term = term, .type = NODE_COMMAND, .command = index << 32 | (term + 1)});
}

static struct node_entry members_entry(uint64_t term, struct node_members members) {
    return (struct node_entry){.term = term, .type = NODE_MEMBERS, .members = members};
}

void saves_members(struct world *w, node_id id, uint64_t index, uint64_t term,
                   struct node_members members) {
    saves_command(w, id, index, members_entry(term, members));
}

void truncates(struct world *w, node_id id, uint64_t last) {
    scripts[id].view.last = last;
    saves_from(w, id, last + 1);
}

void receives_snapshot(struct world *w, node_id id, node_id source) {
    (void)w;
    struct script *p = &scripts[id];
    const struct script *s = &scripts[source];
    p->effects.save_chunk = true;
    p->effects.chunk.state = s->view.snapshot.state;
    p->effects.chunk.size = p->effects.chunk.length = s->image.size;
    p->effects.apply_snapshot = true;
    p->image = s->image;
}

void serves(struct world *w, node_id id, uint64_t handle) {
    (void)w;
    struct script *p = &scripts[id];
    p->effects.reads[p->effects.read_count++] =
        (struct node_read){.handle = handle, .is_served = true};
}

void promises(struct world *w, node_id id, struct promise promise, uint64_t after) {
    (void)w;
    script_send(&scripts[id], id == 1 ? 2 : 1, &promise, sizeof promise, after);
}

void promises_vote(struct world *w, node_id id, node_id candidate, uint64_t term, uint64_t after) {
    promises(w, id, (struct promise){.type = PROMISE_VOTE, .candidate = candidate, .term = term},
             after);
}

void promises_prevote(struct world *w, node_id id, node_id candidate, uint64_t term) {
    promises(w, id, (struct promise){.type = PROMISE_PREVOTE, .candidate = candidate, .term = term},
             0);
}

void promises_append(struct world *w, node_id id, uint64_t index, uint64_t term, uint64_t after) {
    struct promise promise = {
        .type = PROMISE_APPEND, .term = scripts[id].view.term, .index = index, .index_term = term};
    promises(w, id, promise, after);
}

/* ---- events ---- */

void steps(struct world *w, node_id id) { happens(w, EVENT_TIMER, id); }

static void hears_packet(struct world *w, node_id id, node_id peer, const struct promise *promise,
                         uint64_t led_term, uint64_t answered_term) {
    struct cluster *c = w->cluster;
    const uint64_t nothing = 0;
    uint32_t slot = network_put(&c->network, peer, id, &nothing, sizeof nothing);
    network_packet(&c->network, slot)->has_promise = promise != nullptr;
    if (promise != nullptr) network_packet(&c->network, slot)->promise = *promise;
    network_packet(&c->network, slot)->led_term = led_term;
    network_packet(&c->network, slot)->answered_term = answered_term;
    bool has_room =
        queue_push(&c->queue, (struct event){.key = event_key(EVENT_PACKET, id), .item = slot});
    assert(has_room);
    happens(w, EVENT_PACKET, id);
}

void hears(struct world *w, node_id id, node_id peer) { hears_packet(w, id, peer, nullptr, 0, 0); }

void hears_promise(struct world *w, node_id id, node_id peer, struct promise promise) {
    hears_packet(w, id, peer, &promise, 0, 0);
}

void hears_leader(struct world *w, node_id id, node_id peer, uint64_t term) {
    hears_packet(w, id, peer, nullptr, term, 0);
}

void hears_answer(struct world *w, node_id id, node_id peer, uint64_t term) {
    hears_packet(w, id, peer, nullptr, 0, term);
}

void syncs_but(struct world *w, node_id id, uint32_t left) {
    w->answers[CHOICE_SYNC_LEFT] = left;
    happens(w, EVENT_SYNC, id);
    w->answers[CHOICE_SYNC_LEFT] = 0;
}

void syncs(struct world *w, node_id id) { syncs_but(w, id, 0); }

void crashes(struct world *w, node_id id, uint32_t kept) {
    w->answers[CHOICE_CRASH] = id;
    w->answers[CHOICE_CRASH_KEEP] = kept;
    happens(w, EVENT_FAULT, 0);
    w->answers[CHOICE_CRASH] = 0;
    w->answers[CHOICE_CRASH_KEEP] = 0;
}

void wipes(struct world *w, node_id id) {
    crashes(w, id, 0);
    w->answers[CHOICE_WIPE] = 1;
    happens(w, EVENT_RESTART, id);
    w->answers[CHOICE_WIPE] = 0;
}

void loses(struct world *w, node_id id, uint32_t count) {
    w->answers[CHOICE_CORRUPT] = 1 + count;
    crashes(w, id, w->cluster->disks[id].pending);
    w->answers[CHOICE_CORRUPT] = 0;
}

void crashes_before(struct world *w, node_id id, uint32_t effect) {
    w->answers[CHOICE_CRASH] = id;
    w->answers[CHOICE_CRASH_POINT] = effect;
    happens(w, EVENT_FAULT, 0);
    w->answers[CHOICE_CRASH] = 0;
    w->answers[CHOICE_CRASH_POINT] = 0;
}

void restarts(struct world *w, node_id id) { happens(w, EVENT_RESTART, id); }

void performs(struct world *w, struct action action) {
    if (w->is_over) {
        w->ignored++;
        return;
    }
    action.at_us = w->cluster->clock_us;
    bool is_possible = cluster_perform(w->cluster, &action) == ACTION_OK;
    assert(is_possible);
    watch(w, &w->cluster->record);
}

void begins_read(struct world *w, uint64_t handle) {
    static struct step_record record;
    record.fact_count = 1;
    record.facts[0] = (struct fact){.type = FACT_READ, .u.read.handle = handle};
    if (!w->is_over) watch(w, &record);
    else w->ignored++;
}

/* ---- transitions ---- */

void follows(struct world *w, node_id id, uint64_t term) {
    scripts[id].view.role = NODE_FOLLOWER;
    saves_vote(w, id, term, 0);
    steps(w, id);
    syncs(w, id);
}

void votes(struct world *w, node_id id, node_id candidate, uint64_t term) {
    struct script *p = &scripts[id];
    p->view.role = id == candidate ? NODE_CANDIDATE : NODE_FOLLOWER;
    saves_vote(w, id, term, candidate);
    promises_vote(w, id, candidate, term, p->written);
    steps(w, id);
}

void leads(struct world *w, node_id id, uint64_t term) {
    struct script *p = &scripts[id];
    p->view.role = NODE_LEADER;
    p->view.leader = id;
    p->view.term = term;
    pass_terms(w, term);
    for (node_id peer = 1; peer <= NODE_MAX; peer++)
        p->peers[peer] = (struct node_progress){.match = 0, .next = p->view.last + 1};
    steps(w, id);
}

void elects(struct world *w, node_id id, uint64_t term, node_set voters) {
    for (node_id voter = 1; voter <= NODE_MAX; voter++) {
        if (!(voters & node_bit(voter))) continue;
        votes(w, voter, id, term);
        syncs(w, voter);
    }
    leads(w, id, term);
}

/* A step with what was declared; a follower also promises the entry. */
static void takes(struct world *w, node_id id, uint64_t index, uint64_t term) {
    const struct script *p = &scripts[id];
    if (p->view.role != NODE_LEADER) promises_append(w, id, index, term, p->written);
    steps(w, id);
}

void appends(struct world *w, node_id id, uint64_t index, uint64_t term) {
    saves_entry(w, id, index, term);
    takes(w, id, index, term);
}

void stores(struct world *w, node_id id, uint64_t index, uint64_t term) {
    saves_entry(w, id, index, term);
    steps(w, id);
    syncs(w, id);
}

void reconfigures(struct world *w, node_id id, uint64_t index, uint64_t term,
                  struct node_members members) {
    saves_members(w, id, index, term, members);
    takes(w, id, index, term);
}

void replicates(struct world *w, node_set targets, uint64_t index, uint64_t term) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        if (!(targets & node_bit(id))) continue;
        appends(w, id, index, term);
        syncs(w, id);
    }
}

void replicates_members(struct world *w, node_set targets, uint64_t index, uint64_t term,
                        struct node_members members) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        if (!(targets & node_bit(id))) continue;
        reconfigures(w, id, index, term, members);
        syncs(w, id);
    }
}

void copies(struct world *w, node_id id, node_id source, uint64_t index) {
    struct node_entry e = script_entry(&scripts[source], index);
    saves_command(w, id, index, e);
    takes(w, id, index, e.term);
    syncs(w, id);
}

void learns(struct world *w, node_id id, node_id peer, uint64_t match) {
    scripts[id].peers[peer] = (struct node_progress){.match = match, .next = match + 1};
    hears(w, id, peer);
}

void commits(struct world *w, node_id id, uint64_t index) {
    struct script *p = &scripts[id];
    p->effects.apply_from = p->view.commit + 1;
    p->effects.apply_to = index;
    p->view.commit = index;
    steps(w, id);
}

void answers(struct world *w, node_id id, uint64_t index) {
    struct script *p = &scripts[id];
    p->effects.answer_from = p->view.commit + 1;
    commits(w, id, index);
}

void takes_snapshot(struct world *w, node_id id, struct node_snapshot snapshot) {
    struct script *p = &scripts[id];
    script_write(p);
    p->effects.save_snapshot = true;
    if (!p->effects.apply_snapshot)
        p->image = (struct node_image){.size = 1, .members = script_members(p, snapshot.index)};
    p->view.snapshot = snapshot;
    steps(w, id);
}

void compacts(struct world *w, node_id id) {
    const struct process *process = &w->cluster->processes[id];
    uint64_t index = process->applied;
    takes_snapshot(
        w, id,
        (struct node_snapshot){index, script_entry(&scripts[id], index).term, process->state});
}

void installs(struct world *w, node_id id, node_id source) {
    struct script *p = &scripts[id];
    receives_snapshot(w, id, source);
    truncates(w, id, scripts[source].view.snapshot.index);
    p->view.commit = p->view.last;
    takes_snapshot(w, id, scripts[source].view.snapshot);
}
