/* test_explore.c - the exhaustive search leaves nothing out, and finds planted bugs by the shortest
 * way. */
#include "search/explore/explore.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "check/rules/stepped/check_checkpoint.h"
#include "cluster/engine/engine.h"
#include "node/catalog/nodes.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "search/explore/counterexample.h"
#include "search/explore/explore_file.h"

static void open_simulator(struct simulator *s, const struct node_impl *impl) {
    cr_assert(simulator_new(s, impl, CHECK_ALL));
}

static void reset(struct simulator *s, const struct cluster_config *config) {
    checks_reset(s->checks, CHECK_ALL, config);
    checks_observe(s->checks, s->cluster, cluster_reset_manual(s->cluster, config));
}

static struct cluster_config config_of(uint32_t nodes) {
    struct cluster_config config = setting_defaults().config;
    config.nodes = nodes;
    return config;
}

static enum explore_end explore(struct explorer *x, struct simulator *s, uint32_t nodes,
                                const struct bounds *bounds, bool has_twins) {
    const struct explore_limits limits = {.depth = 0};
    struct cluster_config config = config_of(nodes);
    reset(s, &config);
    cr_assert(explore_begin(x, s, bounds, has_twins));
    return explore_run(x, &limits);
}

/* ---- bugs ---- */

/* The bounds within which a mutant fails, and the fewest moves that it takes. */
static const struct quarry {
    const char *mutant;
    uint32_t nodes;
    struct bounds bounds;
    enum check_id check;
    uint32_t moves;
} quarries[] = {
    {"C01", 3, {.most[BOUND_TIMEOUTS] = 2}, CHECK_COMMIT_QUORUM, 14},
    {"E02", 4, {.most = {[BOUND_TIMEOUTS] = 2, [BOUND_DUPLICATES] = 2}}, CHECK_ELECTION_SAFETY, 6},
    {"E03", 3, {.most[BOUND_TIMEOUTS] = 3}, CHECK_VOTE_ONCE, 6},
    {"P01", 3, {.most[BOUND_TIMEOUTS] = 1}, CHECK_PROMISE_DURABLE, 3},
    {"R01",
     3,
     {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1, [BOUND_DUPLICATES] = 1},
      .command_first = 1},
     CHECK_MATCH_TRUTH,
     13},
    {"ST07",
     3,
     {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1, [BOUND_CRASHES] = 1},
      .command_first = 1},
     CHECK_SHADOW,
     7},
};

/* The scenario that the search writes must fail as the search did, and hold with a correct core. */
static void replay(struct explorer *x, const struct quarry *q) {
    static struct player player;
    struct simulator correct;
    struct scenario s;
    struct scenario_error error;
    struct play_result result;
    struct play_options options = {.seed = 1};
    char cluster[40];
    scenario_begin(&s);
    snprintf(cluster, sizeof cluster, "cluster %u", q->nodes);
    cr_assert(scenario_parse_line(&s, cluster, &error));
    cr_assert(scenario_parse_line(&s, "mode manual", &error));
    cr_assert(scenario_parse_line(&s, "set disk manual", &error));
    counterexample_add(x, &s);
    scenario_play(&player, x->cache.codec.simulator, &s, &options, &result);
    cr_expect(result.outcome == PLAY_PASSED && result.violation.is_found, "%s: %s", q->mutant,
              result.text);
    cr_expect_eq(result.violation.check, q->check);
    open_simulator(&correct, &node_raft);
    options.is_lenient = true;
    scenario_play(&player, &correct, &s, &options, &result);
    cr_expect(!result.violation.is_found, "%s, correct core: %s", q->mutant, result.text);
    simulator_free(&correct);
    scenario_free(&s);
}

Test(explore, finds_bugs_by_the_shortest_way, .timeout = 300) {
    for (size_t i = 0; i < sizeof quarries / sizeof quarries[0]; i++) {
        const struct quarry *q = &quarries[i];
        char name[40];
        struct simulator simulator;
        struct explorer x;
        snprintf(name, sizeof name, "mutant:%s", q->mutant);
        open_simulator(&simulator, node_find(name));
        enum explore_end end = explore(&x, &simulator, q->nodes, &q->bounds, true);
        cr_assert_eq(end, EXPLORE_VIOLATED, "%s: end %d", q->mutant, end);
        cr_expect_eq(x.depth + 1, q->moves, "%s: %u moves", q->mutant, x.depth + 1);
        replay(&x, q);
        explore_free(&x);
        simulator_free(&simulator);
    }
}

/* ---- nothing is left out ---- */

/* The plainest search there is: whole checkpoints, packets in flight included, and one action after
 * the other. Packets get lost, nodes stay down, and crash within steps. */
struct plain {
    struct simulator *simulator;
    struct cluster_config config;
    struct bounds bounds;
    struct intern_table states;   /* Checkpoints, behind what was used of the bounds. */
    struct intern_table clusters; /* Those of them without packets, if every node is up. */
    uint32_t used;                /* The bounded moves that were made. */
};

static struct bytes_writer write_cluster(const struct simulator *s, struct bytes_writer w) {
    cluster_save(s->cluster, CHECKPOINT_STATE, &w);
    return w;
}

static bool is_up(const struct cluster *c) {
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (!c->processes[id].is_alive) return false;
    return true;
}

static void add_cluster(struct intern_table *clusters, struct simulator *s) {
    unsigned char bytes[10000];
    network_drop_all(&s->cluster->network);
    struct bytes_writer w = write_cluster(s, bytes_begin(bytes, sizeof bytes));
    intern_add(clusters, bytes, w.size);
}

static void add_state(struct plain *p) {
    unsigned char bytes[10000];
    struct bytes_writer w = bytes_begin(bytes, sizeof bytes);
    uint32_t count = p->states.count;
    memcpy(bytes, &p->used, sizeof p->used);
    w.size = sizeof p->used;
    w = write_cluster(p->simulator, w);
    checks_save(p->simulator->checks, p->simulator->cluster, CHECKPOINT_STATE, &w);
    intern_add(&p->states, bytes, w.size);
    if (p->states.count > count && is_up(p->simulator->cluster))
        add_cluster(&p->clusters, p->simulator);
}

static void load_state(struct plain *p, uint32_t state) {
    struct bytes_reader r =
        bytes_open(intern_at(&p->states, state), intern_size(&p->states, state));
    memcpy(&p->used, r.data, sizeof p->used);
    r.position = sizeof p->used;
    cr_assert(cluster_load(p->simulator->cluster, &p->config, NULL, &r));
    cr_assert(checks_load(p->simulator->checks, CHECK_ALL, p->simulator->cluster, &r));
}

static bool act(struct simulator *s, const struct action *a) {
    if (cluster_perform(s->cluster, a) != ACTION_OK) return false;
    checks_observe(s->checks, s->cluster, &s->cluster->record);
    cr_assert(checks_violation(s->checks) == NULL, "%s", checks_violation(s->checks)->text);
    return true;
}

/* The same action with a crash before each of its effects. */
static void try_crashes(struct plain *p, uint32_t state, const struct transition *move) {
    enum { PACKETS = 2, WRITES = 2 };
    const struct cluster *c = p->simulator->cluster;
    for (int i = 0; i < (CRASH_END + 1) * PACKETS * (WRITES + 1); i++) {
        struct action crash = {.type = ACTION_CRASH_BEFORE, .node = move->action.node};
        crash.u.crash.point = (enum crash_point)(i / (PACKETS * (WRITES + 1)));
        crash.nth = 1u + (uint32_t)i / (WRITES + 1) % PACKETS;
        crash.u.crash.kept = (uint32_t)i % (WRITES + 1);
        load_state(p, state);
        p->used += bound_units[move->bound];
        if (bound_used(p->used, BOUND_CRASHES) >= p->bounds.most[BOUND_CRASHES]) return;
        p->used += bound_units[BOUND_CRASHES];
        if (!act(p->simulator, &crash) || !act(p->simulator, &move->action)) continue;
        if (!c->processes[move->action.node].is_alive) add_state(p);
    }
}

static void try_move(struct plain *p, uint32_t state, const struct transition *move) {
    struct action crash = move->action; /* If that tears writes. */
    crash.type = ACTION_CRASH;
    load_state(p, state);
    p->used += bound_units[move->bound];
    bool is_done = act(p->simulator, &move->action);
    if (is_done && move->action.type == ACTION_TEAR) is_done = act(p->simulator, &crash);
    if (is_done) add_state(p);
    if (move->action.type <= ACTION_TRANSFER) try_crashes(p, state, move);
}

static void try_packet(struct plain *p, uint32_t state, uint32_t slot) {
    load_state(p, state);
    const struct packet *packet = network_packet(&p->simulator->cluster->network, slot);
    struct transition move = {.action = {.slot = slot, .node = packet->target},
                              .bound = BOUND_COUNT};
    if (packet->order == 0) return; /* It waits for a write, or is none. */
    move.action.type = ACTION_DROP;
    try_move(p, state, &move);
    move.action.type = ACTION_DELIVER;
    try_move(p, state, &move);
}

static void search_plainly(struct plain *p) {
    static struct transition moves[3 * TRANSITIONS_MAX];
    cr_assert(intern_begin(&p->states) && intern_begin(&p->clusters));
    reset(p->simulator, &p->config);
    add_state(p);
    for (uint32_t state = 0; state < p->states.count; state++) {
        load_state(p, state);
        const struct cluster *c = p->simulator->cluster;
        uint32_t slots = c->network.used, count = 0;
        for (node_id id = 1; id <= cluster_count(c); id++)
            count += transitions_enabled(c, id, &p->bounds, p->used, moves + count);
        for (uint32_t i = 0; i < count; i++) try_move(p, state, &moves[i]);
        for (uint32_t slot = 1; slot <= slots; slot++) try_packet(p, state, slot);
    }
}

/* Goal: losses, nodes that stay down, and crashes within steps lead to no other state of the
 * cluster: the search may do without them, and without moves that change nothing. Method: the
 * clusters that the plainest search reaches are those that the search reaches. */
static void compare_searches(uint32_t nodes, const struct bounds *bounds) {
    struct simulator simulator;
    struct explorer x;
    open_simulator(&simulator, &node_raft);
    struct plain p = {.simulator = &simulator, .config = config_of(nodes), .bounds = *bounds};
    search_plainly(&p);
    uint32_t count = p.clusters.count;
    cr_assert_eq(explore(&x, &simulator, nodes, bounds, false), EXPLORE_COMPLETE);
    struct intern_table reached;
    cr_assert(intern_begin(&reached));
    for (uint32_t i = 0; i < x.states.count; i++) {
        uint32_t words[STATE_SIZE_MAX];
        state_codec_decode(&x.cache.codec, state_get(&x.states, STATE_FIRST + i, words));
        add_cluster(&reached, &simulator);
        add_cluster(&p.clusters, &simulator);
    }
    cr_expect_gt(count, 100);
    cr_expect_eq(p.clusters.count, count, "the search reaches what cannot be");
    cr_expect_eq(reached.count, count, "%u clusters instead of %u", reached.count, count);
    intern_free(&reached);
    intern_free(&p.states);
    intern_free(&p.clusters);
    explore_free(&x);
    simulator_free(&simulator);
}

Test(explore, leaves_nothing_out, .timeout = 300) {
    const struct bounds crash = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_CRASHES] = 1}};
    const struct bounds proposal = {
        .most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1, [BOUND_CRASHES] = 1},
        .command_first = 1};
    compare_searches(3, &crash);
    compare_searches(2, &proposal);
}

/* Goal: nothing is left out in a cluster whose events have no bits in a sleep set. Method: the states are
 * counted. Any node times out; then its vote becomes durable, or any node times out. */
Test(explore, tries_all_nodes_of_a_large_cluster, .timeout = 300) {
    const struct bounds bounds = {.most = {[BOUND_TIMEOUTS] = 2}};
    struct cluster_config config = config_of(NODE_MAX);
    struct simulator simulator;
    struct explorer x;
    open_simulator(&simulator, &node_raft);
    reset(&simulator, &config);
    cr_assert(explore_begin(&x, &simulator, &bounds, false));
    cr_assert_eq(explore_run(&x, &(struct explore_limits){.depth = 2}), EXPLORE_DEPTH);
    size_t pairs = NODE_MAX * (NODE_MAX + 1) / 2;
    cr_expect_eq(x.states.count, 1 + 2 * NODE_MAX + pairs, "%zu states", x.states.count);
    explore_free(&x);
    simulator_free(&simulator);
}

/* ---- threads ---- */

static void step_abort(void *node, const struct node_event *event, struct node_effects *out) {
    if (event->type == NODE_PROPOSE) abort();
    node_raft.step(node, event, out);
}

static void expect_same_states(const struct state_set *a, const struct state_set *b) {
    uint32_t words[2][STATE_SIZE_MAX];
    cr_assert_eq(a->count, b->count);
    for (uint32_t i = STATE_FIRST; i < STATE_FIRST + a->count; i++) {
        state_get(a, i, words[0]);
        state_get(b, i, words[1]);
        cr_assert_arr_eq(words[0], words[1], a->state_size * sizeof words[0][0], "state %u", i);
    }
}

static void compare_threads(const struct node_impl *impl, const struct bounds *bounds,
                            enum explore_end end) {
    const struct explore_limits limits = {.depth = 0};
    struct cluster_config config = config_of(3);
    struct simulator simulators[2];
    struct explorer x[2];
    for (int i = 0; i < 2; i++) {
        open_simulator(&simulators[i], impl);
        reset(&simulators[i], &config);
        cr_assert(explore_begin(&x[i], &simulators[i], bounds, true));
        x[i].threads = i == 0 ? 1 : 3;
        cr_expect_eq(explore_run(&x[i], &limits), end, "%s, %u threads", impl->name, x[i].threads);
    }
    cr_expect_gt(x[0].states.count, 5);
    expect_same_states(&x[0].states, &x[1].states);
    cr_expect_eq(x[0].transitions, x[1].transitions);
    cr_expect_eq(x[0].next, x[1].next);
    cr_expect_eq(x[0].signal, x[1].signal);
    cr_expect_eq(memcmp(&x[0].step, &x[1].step, sizeof x[0].step), 0);
    for (int i = 0; i < 2; i++) {
        explore_free(&x[i]);
        simulator_free(&simulators[i]);
    }
}

/* Goal: a search finds the same with any number of threads, in the same order. */
Test(explore, threads_decide_nothing, .timeout = 300) {
    const struct bounds timeouts = {.most[BOUND_TIMEOUTS] = 2};
    const struct bounds duplicate = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_DUPLICATES] = 1}};
    const struct bounds proposal = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1}};
    struct node_impl deadly = node_raft;
    deadly.name = "deadly";
    deadly.step = step_abort;
    compare_threads(&node_raft, &duplicate, EXPLORE_COMPLETE);
    compare_threads(&node_raft, &timeouts, EXPLORE_COMPLETE); /* Some depths need two batches. */
    compare_threads(node_find("mutant:C01"), &timeouts, EXPLORE_VIOLATED);
    compare_threads(&deadly, &proposal, EXPLORE_DIED);
}

/* Goal: a search that was stopped and saved goes on in the same order. */
Test(explore, goes_on_from_a_file, .timeout = 300) {
    const struct bounds bounds = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_CRASHES] = 1}};
    const struct explore_limits none = {.depth = 0}, stop = {.depth = 9};
    struct cluster_config config = config_of(3);
    char path[] = "/tmp/raftsim-search-XXXXXX";
    struct store_error error;
    struct simulator simulator;
    struct explorer x[3];
    open_simulator(&simulator, &node_raft);
    close(mkstemp(path));
    for (int i = 0; i < 3; i++) {
        reset(&simulator, &config);
        cr_assert(explore_begin(&x[i], &simulator, &bounds, true));
        if (i == 2) cr_assert(explore_load(&x[i], "a search\n", path, &error), "%s", error.text);
        cr_assert_eq(explore_run(&x[i], i == 1 ? &stop : &none),
                     i == 1 ? EXPLORE_DEPTH : EXPLORE_COMPLETE);
        if (i == 1) cr_assert(explore_save(&x[i], "a search\n", path, &error), "%s", error.text);
    }
    cr_expect_lt(x[1].states.count, x[0].states.count);
    expect_same_states(&x[0].states, &x[2].states);
    cr_expect_eq(x[2].transitions, x[0].transitions);
    for (int i = 0; i < 3; i++) explore_free(&x[i]);
    simulator_free(&simulator);
    unlink(path);
}

/* ---- twins ---- */

static const node_id renamings[][4] = {{0, 1, 2, 3}, {0, 1, 3, 2}, {0, 2, 1, 3},
                                       {0, 2, 3, 1}, {0, 3, 1, 2}, {0, 3, 2, 1}};

/* The move in a cluster whose nodes have other names. */
static struct transition rename_move(const struct transition *move, const struct cluster *c,
                                     const struct cluster *other, const node_id names[4]) {
    struct transition renamed = *move;
    renamed.action.node = names[move->action.node];
    if (move->action.slot == 0) return renamed;
    struct packet_name name = packet_name_of(c, &c->network.packets[move->action.slot]);
    name.source = names[name.source];
    name.target = names[name.target];
    renamed.action.slot = packet_find(other, &name);
    cr_assert_neq(renamed.action.slot, 0);
    return renamed;
}

/* Performs the way to a state of `x` in two clusters, with the names of one changed. Returns the
 * place of that one's state among those of `all`. */
static uint32_t find_image(struct explorer *x, uint32_t state, struct explorer *all,
                           const node_id names[4]) {
    struct explore_step steps[40];
    struct simulator *s = x->cache.codec.simulator, *other = all->cache.codec.simulator;
    uint32_t arrival[1 + STATE_SIZE_MAX];
    struct state *image = candidate_state(arrival);
    uint32_t count = explore_path(x, state, steps);
    reset(s, &x->cache.codec.config);
    reset(other, &x->cache.codec.config);
    state_get(&all->states, STATE_FIRST, &arrival[1]);
    for (uint32_t i = 0; i < count; i++) {
        struct transition move = explore_transition(x, &steps[i]);
        struct transition renamed = rename_move(&move, s->cluster, other->cluster, names);
        image->used += bound_units[move.bound];
        cr_assert(transition_perform(s, &move) && transition_perform(other, &renamed));
    }
    state_codec_encode(&all->cache.codec, image);
    candidate_hash(&all->states, arrival);
    return state_set_find(&all->states, arrival);
}

/* Goal: among nodes that nothing distinguishes, one may go first. Method: the states of the reduced
 * search, under all names, are those of the full search, no less and no more. */
Test(explore, twins_stand_for_each_other, .timeout = 300) {
    const struct bounds bounds = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_CRASHES] = 1}};
    struct simulator simulators[2];
    struct explorer x, all;
    struct intern_table images;
    open_simulator(&simulators[0], &node_raft);
    open_simulator(&simulators[1], &node_raft);
    cr_assert_eq(explore(&x, &simulators[0], 3, &bounds, true), EXPLORE_COMPLETE);
    cr_assert_eq(explore(&all, &simulators[1], 3, &bounds, false), EXPLORE_COMPLETE);
    cr_assert_lt(2 * x.states.count, all.states.count);
    cr_assert(intern_begin(&images));
    for (uint32_t state = STATE_FIRST; state < STATE_FIRST + x.states.count; state++)
        for (size_t i = 0; i < sizeof renamings / sizeof renamings[0]; i++) {
            uint32_t image = find_image(&x, state, &all, renamings[i]);
            cr_assert_neq(image, 0, "state %u, renaming %zu: the full search lacks it", state, i);
            intern_add(&images, &image, sizeof image);
        }
    cr_expect_eq(images.count, all.states.count, "%u images of %zu states", images.count,
                 all.states.count);
    intern_free(&images);
    explore_free(&x);
    explore_free(&all);
    simulator_free(&simulators[0]);
    simulator_free(&simulators[1]);
}
