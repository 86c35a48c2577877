/* test_run.c - whole runs of the real node: a run is a function of its seed or of its list of
 * choices, as the digest shows, and packets and events are never lost track of. */
#include "cluster/engine/engine.h"
#include "run/seed/run.h"

#include <criterion/criterion.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/liveness/stall.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"

struct setup {
    enum profile profile;
    uint32_t nodes, steps;
};

static const struct setup setups[] = {
    {PROFILE_SWARM, 3, 1500},  {PROFILE_CRASHY, 1, 600}, {PROFILE_SWARM, 5, 1500},
    {PROFILE_SPLIT, 9, 1500},  {PROFILE_LOSSY, 2, 1000}, {PROFILE_SWARM, NODE_MAX, 3000},
    {PROFILE_CRASHY, 4, 1500}, {PROFILE_CALM, 3, 1000},
};
constexpr int SETUP_COUNT = sizeof setups / sizeof setups[0];

static void draw(const struct setup *w, uint64_t seed, struct cluster_config *config,
                 struct choice_probabilities *probabilities) {
    struct profile_request request = {.profile = w->profile,
                                      .nodes_min = w->nodes,
                                      .nodes_max = w->nodes,
                                      .steps = w->steps,
                                      .log_max = node_raft.log_max};
    profile_draw(&request, seed, config, probabilities);
}

static void execute(struct simulator *s, const struct setup *w, uint64_t seed,
                    struct choice_list *record, struct run_result *out) {
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices c;
    draw(w, seed, &config, &probabilities);
    choices_random(&c, seed, &probabilities, record);
    run_execute(s, &config, &c, out);
}

static void execute_alone(const struct setup *w, uint64_t seed, struct run_result *out) {
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    execute(&s, w, seed, nullptr, out);
    simulator_free(&s);
}

static void check_same(const struct run_result *a, const struct run_result *b, uint32_t setup,
                       uint64_t seed) {
    cr_assert(a->digest == b->digest && a->steps == b->steps && a->events == b->events,
              "setup %u, seed %u", setup, (unsigned)seed);
    cr_assert(a->outcome == b->outcome && a->liveness_us == b->liveness_us);
    cr_assert(memcmp(a->counts, b->counts, sizeof a->counts) == 0);
}

/* Goal: a seed is always the same run, and no two seeds are. Method: setups of all kinds, each seed
 * twice on new memory; the digests of different seeds differ. */
Test(run, same_seed_same_digest) {
    for (uint32_t w = 0; w < SETUP_COUNT; w++) {
        uint64_t before = 0;
        for (uint64_t seed = 1; seed <= 4; seed++) {
            struct run_result a, b;
            execute_alone(&setups[w], seed, &a);
            execute_alone(&setups[w], seed, &b);
            check_same(&a, &b, w, seed);
            cr_assert(a.digest != before && a.steps >= setups[w].steps);
            before = a.digest;
        }
    }
}

/* Goal: a run does not depend on earlier runs in the same simulator. Method: each setup on new
 * memory, then in one simulator before and after every other setup, larger and smaller. */
Test(run, reused_simulator_remembers_nothing) {
    static struct run_result fresh[SETUP_COUNT];
    for (uint32_t w = 0; w < SETUP_COUNT; w++) execute_alone(&setups[w], 7, &fresh[w]);
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (uint32_t a = 0; a < SETUP_COUNT; a++)
        for (uint32_t b = 0; b < SETUP_COUNT; b++) {
            struct run_result result;
            execute(&s, &setups[a], 7, nullptr, &result);
            check_same(&result, &fresh[a], a, 7);
            execute(&s, &setups[b], 7, nullptr, &result);
            check_same(&result, &fresh[b], b, 7);
        }
    simulator_free(&s);
}

/* Goal: a run is its list of choices. Method: a record changes no run; its replay is the same run
 * and uses the whole list; a list that is cut short continues with default answers and is no
 * divergence; a list of another configuration is one. */
Test(run, replay_is_the_same_run) {
    constexpr int CHOICES_MAX = 1 << 20;
    struct choice *items = malloc(CHOICES_MAX * sizeof *items);
    struct simulator s;
    cr_assert(items != nullptr && simulator_new(&s, &node_raft, CHECK_ALL));
    for (uint32_t w = 0; w < SETUP_COUNT; w++) {
        struct choice_list list = {.items = items, .capacity = CHOICES_MAX};
        struct run_result plain, recorded, replayed;
        execute(&s, &setups[w], 9, nullptr, &plain);
        execute(&s, &setups[w], 9, &list, &recorded);
        cr_assert(list.count <= CHOICES_MAX);
        check_same(&plain, &recorded, w, 9);
        struct cluster_config config;
        struct choice_probabilities probabilities;
        draw(&setups[w], 9, &config, &probabilities);
        struct choices c;
        choices_replay(&c, items, list.count);
        run_execute(&s, &config, &c, &replayed);
        check_same(&plain, &replayed, w, 9);
        cr_assert(c.u.replay.position == list.count && !c.is_exhausted);
        choices_replay(&c, items, list.count / 2);
        run_execute(&s, &config, &c, &replayed);
        cr_assert(c.is_exhausted && replayed.outcome != RUN_DIVERGED);
        config.client_us++;
        choices_replay(&c, items, list.count);
        run_execute(&s, &config, &c, &replayed);
        cr_assert(replayed.outcome == RUN_DIVERGED);
    }
    simulator_free(&s);
    free(items);
}

/* Every slot that was used is either free, in flight or held, and only once. */
static void check_slots(const struct cluster *c) {
    const struct network *n = &c->network;
    uint32_t places[NETWORK_PACKETS_MAX + 1] = {0};
    for (uint32_t slot = n->free_first; slot != 0; slot = n->packets[slot].next) places[slot]++;
    for (uint32_t i = 0; i < c->queue.count; i++)
        if (event_type(queue_at(&c->queue, i)) == EVENT_PACKET)
            places[queue_at(&c->queue, i).item]++;
    for (uint32_t id = 1; id <= cluster_count(c); id++) {
        uint32_t slot = n->held_first[id];
        for (; slot != 0; slot = n->packets[slot].next) places[slot]++;
    }
    for (uint32_t slot = 1; slot <= n->used; slot++)
        cr_assert(places[slot] == 1, "slot %u is in %u places", slot, places[slot]);
}

/* The pending events of a node are those that its state needs. */
static void check_process(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    uint32_t counts[EVENT_CONTINUE + 1] = {0};
    for (uint32_t i = 0; i < c->queue.count; i++)
        if (event_node(queue_at(&c->queue, i)) == id) counts[event_type(queue_at(&c->queue, i))]++;
    bool is_gone = c->gone >> id & 1, is_hung = p->hung_us == UINT64_MAX;
    cr_assert(counts[EVENT_RESTART] == (!p->is_alive && !is_gone), "n%u", id);
    if (is_hung) return; /* The sync that it waits for never ends. */
    cr_assert(counts[EVENT_SYNC] == (p->is_alive && p->is_syncing), "n%u", id);
    cr_assert(counts[EVENT_COMPACT] == (p->is_alive && p->is_compacting), "n%u", id);
    cr_assert(counts[EVENT_TIMER] <= p->is_alive, "n%u", id);
    cr_assert((c->disks[id].pending > 0) == (p->is_alive && p->is_syncing), "n%u", id);
}

/* Goal: in any setup the clock never goes back, no packet is lost track of, and the pending events
 * fit the nodes. Method: swarm runs, half of them with an infinite slack and any event chosen;
 * slots and events are checked every few events, in the liveness phase, too. */
Test(run, books_balance) {
    struct cluster *c = cluster_new(&node_raft);
    cr_assert(c != nullptr);
    for (uint64_t seed = 0; seed < 60; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        struct choices source;
        draw(&setups[seed % 3], seed, &config, &probabilities);
        if (seed % 2 == 0) config.slack_us = UINT32_MAX;
        if (seed % 2 == 0) probabilities.by_label[CHOICE_EVENT] = CHOICE_UNIFORM;
        choices_random(&source, seed, &probabilities, nullptr);
        cluster_reset(c, &config, &source);
        for (uint32_t n = 0; n < 6000; n++) {
            uint64_t clock_us = c->clock_us;
            cluster_step(c);
            cr_assert(c->clock_us >= clock_us && c->events == n + 1);
            if (n == 4000) cluster_begin_liveness(c);
            if (n % 32 != 0) continue;
            check_slots(c);
            for (node_id id = 1; id <= cluster_count(c); id++) check_process(c, id);
        }
    }
    cluster_free(c);
}

/* ---- a node that floods the network: for each packet that it gets it sends two ---- */

static const uint64_t flood_bytes = 1;

static void flood_send(struct node_effects *out, node_id target) {
    out->packets[out->packet_count++] =
        (struct node_packet){.bytes = &flood_bytes, .size = sizeof flood_bytes, .target = target};
}

static void flood_start(void *node, const struct node_config *config, const struct disk *disk,
                        struct node_effects *out) {
    (void)disk;
    memset(out, 0, offsetof(struct node_effects, scratch));
    *(node_id *)node = config->self;
    out->timer = NODE_TIMER_ELECTION;
}

static void flood_step(void *node, const struct node_event *event, struct node_effects *out) {
    memset(out, 0, offsetof(struct node_effects, scratch));
    out->refused = event->type == NODE_PROPOSE;
    node_id self = *(node_id *)node;
    if (event->type == NODE_TIMEOUT) out->timer = NODE_TIMER_ELECTION;
    if (event->type != NODE_TIMEOUT && event->type != NODE_RECEIVE) return;
    flood_send(out, self % 3 + 1);
    flood_send(out, (self + 1) % 3 + 1);
}

static void flood_view(const void *node, struct node_view *out) {
    (void)node;
    *out = (struct node_view){0};
}

static void flood_members(const void *node, struct node_members *out) {
    (void)node;
    *out = (struct node_members){.voters = node_set_up_to(3)};
}

static void flood_image(const void *node, struct node_image *out) {
    memset(out, 0, sizeof *out);
    flood_members(node, &out->members);
}

static void flood_stop(void *node) { (void)node; }

static bool flood_promise(const void *bytes, size_t size, struct promise *out) {
    (void)bytes, (void)size, (void)out;
    return false;
}

/* Goal: a liveness phase in which messages multiply ends after a bounded number of events, long before
 * its time is over, and the text says so. */
Test(run, a_storm_of_messages_is_bounded) {
    struct node_impl impl = {.name = "flood",
                             .size = 16,
                             .log_max = 256,
                             .start = flood_start,
                             .step = flood_step,
                             .stop = flood_stop,
                             .view = flood_view,
                             .members = flood_members,
                             .image = flood_image,
                             .promise = flood_promise};
    struct setup liveness = {PROFILE_CALM, 3, 100};
    struct simulator s;
    struct run_result result;
    cr_assert(simulator_new(&s, &impl, check_bit(CHECK_PROGRESS)));
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    draw(&liveness, 1, &config, &probabilities);
    config.spares = config.reserve = config.operator_us = 0;
    choices_random(&choices, 1, &probabilities, nullptr);
    run_execute(&s, &config, &choices, &result);
    cr_expect_eq(result.outcome, RUN_STALLED);
    cr_expect(result.violation.message == MESSAGE_STORM, "%s", result.violation.text);
    cr_expect_lt(result.events, 2 * 3 * STALL_STORM_EVENTS);
    const uint64_t events = result.events;

    s.screens_stalls = true;
    choices_random(&choices, 1, &probabilities, nullptr);
    run_execute(&s, &config, &choices, &result);
    cr_expect(result.violation.message == MESSAGE_STORM, "%s", result.violation.text);
    cr_expect_lt(result.events, events / 3);
    simulator_free(&s);
}

/* Goal: faults that keep the nodes from taking steps end. Method: one node, and faults every 0.1
 * ms: the node takes few of its steps, and the run passes. */
Test(run, faults_end_without_steps) {
    struct setup crashy = {PROFILE_CRASHY, 1, 1000};
    struct simulator s;
    struct run_result result;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    draw(&crashy, 1, &config, &probabilities);
    config.fault_us = 100;
    choices_random(&choices, 1, &probabilities, nullptr);
    run_execute(&s, &config, &choices, &result);
    cr_expect_eq(result.outcome, RUN_PASSED);
    cr_expect_lt(result.steps, 1000);
    cr_expect_lt(result.events, 1000 * RUN_FAULT_EVENTS + STALL_STORM_EVENTS);
    simulator_free(&s);
}
