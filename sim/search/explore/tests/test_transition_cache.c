/* test_transition_cache.c - a cached outcome is valid in every state in which it is looked up. */
#include "search/explore/transition_cache.h"

#include <criterion/criterion.h>
#include <stdlib.h>

#include "cluster/engine/engine.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_play.h"
#include "search/explore/explore.h"

/* A complete search of the correct core. */
static void search(struct explorer *x, struct simulator *s, uint32_t nodes, uint32_t pre_vote,
                   const struct bounds *bounds) {
    const struct explore_limits limits = {.depth = 0};
    struct cluster_config config = setting_defaults().config;
    config.nodes = nodes;
    config.pre_vote = pre_vote;
    cr_assert(simulator_new(s, &node_raft, CHECK_ALL));
    checks_reset(s->checks, CHECK_ALL, &config);
    checks_observe(s->checks, s->cluster, cluster_reset_manual(s->cluster, &config));
    cr_assert(explore_begin(x, s, bounds, true));
    cr_assert_eq(explore_run(x, &limits), EXPLORE_COMPLETE);
}

/* ---- cached outcomes ---- */

static int compare_numbers(const void *a, const void *b) {
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

/* The packets in flight, in ascending order. */
static uint32_t list_packets(const struct state_codec *s, const struct state *state,
                             uint32_t *out) {
    uint32_t count = 0;
    for (uint32_t n = 0; n < s->nodes; n++)
        for (uint32_t i = 0; i < inbox_size(&s->inboxes, state->nodes[n].inbox); i++)
            out[count++] = inbox_packet(&s->inboxes, state->nodes[n].inbox, i);
    qsort(out, count, sizeof out[0], compare_numbers);
    return count;
}

/* The packets in flight after a transition, computed without any table. */
static uint32_t change_packets(const struct state_codec *s, const struct state *from,
                               uint32_t arrived, const struct step_result *o, uint32_t *out) {
    uint32_t count = list_packets(s, from, out);
    for (uint32_t i = 0; i < count && arrived != 0; i++)
        if (out[i] == arrived) {
            out[i] = out[--count];
            arrived = 0;
        }
    for (uint32_t i = 0; i < o->sent_count; i++) out[count++] = o->words[i];
    qsort(out, count, sizeof out[0], compare_numbers);
    return count;
}

/* The simulator has performed the transition. Its fully encoded state must equal the successor, and
 * the search must have visited that. */
static void check_successor(struct explorer *x, const struct state *from, uint32_t arrived,
                            const struct step_result *o, uint32_t *candidate) {
    static uint32_t words[STATE_SIZE_MAX], is[NETWORK_PACKETS_MAX], should[NETWORK_PACKETS_MAX];
    struct state_codec *s = &x->cache.codec;
    const struct state *successor = candidate_state(candidate);
    struct state *whole = (void *)words;
    uint32_t count = change_packets(s, from, arrived, o, should);
    state_codec_encode(s, whole);
    cr_assert_eq(successor->world, whole->world, "another world");
    for (uint32_t i = 0; i < s->nodes; i++)
        cr_assert_eq(successor->nodes[i].part, whole->nodes[i].part, "another n%u", i + 1);
    cr_assert_eq(list_packets(s, successor, is), count);
    cr_assert_arr_eq(is, should, count * sizeof is[0], "other packets");
    cr_assert_neq(state_set_find(&x->states, candidate), 0, "a state is left out");
}

/* Performs the node's own transitions, or the delivery of a packet, in the state itself, and
 * compares the results with the successors. Returns the remaining successors. */
static uint32_t *compare_event(struct explorer *x, const struct state *from, node_id id,
                               uint32_t packet, uint32_t *successors) {
    struct state_codec *s = &x->cache.codec;
    static struct transition transitions[TRANSITIONS_MAX];
    static uint32_t words[STEP_RESULT_SIZE_MAX];
    struct step_result *o = (void *)words;
    uint32_t count = packet == 0 ? state_codec_enabled(s, from, id, transitions) : 1;
    for (uint32_t i = 0; i < count; i++) {
        struct explore_step step = {.is_delivery = packet != 0, .packet = packet};
        if (packet == 0) step.transition = transitions[i];
        state_codec_invalidate(s);
        cr_assert(state_codec_perform(s, from, id, &step, o));
        if (o->scope == OUTCOME_NONE) continue;
        check_successor(x, from, packet, o, successors);
        successors += 1 + x->states.state_size;
    }
    return successors;
}

/* Adds a copy of the state with an empty sleep set to `awake`, and expands that into `list`. */
static void compare_state(struct explorer *x, const struct state *state, struct state_set *awake,
                          struct u32_list *list) {
    uint32_t words[1 + STATE_SIZE_MAX];
    const uint32_t *candidate = words;
    struct successor_list found = {SUCCESSORS_UNKNOWN, 0};
    struct inboxes *inboxes = &x->cache.codec.inboxes;
    uint64_t performed = x->cache.codec.performed;
    memcpy(&words[1], state, x->states.state_size * sizeof words[0]);
    candidate_state(words)->sleep_set = 0;
    candidate_hash(&x->states, words);
    uint32_t number = STATE_FIRST + (uint32_t)awake->count;
    state_set_reserve(awake, 1, state);
    state_set_add(awake, (struct candidates){&candidate, 1});
    cr_assert(successors_compute(&x->cache, state));
    cr_assert_eq(x->cache.codec.performed, performed, "it should be known");
    cr_assert(successors_compute(&x->cache, candidate_state(words)));
    list->count = 0;
    successors_look_up(&x->cache, awake, number, 1, list, &found);
    cr_assert_eq(found.begin, 0);
    uint32_t *next = list->items;
    for (node_id id = 1; id <= x->cache.codec.nodes && id <= state->touched + 1; id++) {
        uint32_t inbox = state->nodes[id - 1].inbox;
        next = compare_event(x, state, id, 0, next);
        for (uint32_t i = 0; i < inbox_size(inboxes, inbox); i = inbox_next(inboxes, inbox, i))
            next = compare_event(x, state, id, inbox_packet(inboxes, inbox, i), next);
    }
    cr_assert_eq(next, list->items + found.count * (1 + x->states.state_size));
}

/* Goal: an outcome that was cached in one state holds in all others, and the transitions that the
 * search prunes lead to visited states. Method: every transition of every state is performed again,
 * and all parts are encoded. */
static void compare_outcomes(uint32_t nodes, uint32_t pre_vote, const struct bounds *bounds) {
    struct simulator simulator;
    struct explorer x;
    search(&x, &simulator, nodes, pre_vote, bounds);
    cr_expect_gt(x.states.count, 500);
    struct state_set awake;
    struct u32_list list = {0};
    cr_assert(state_set_begin(&awake, nodes));
    for (uint32_t i = 0; i < x.states.count; i++) {
        uint32_t words[STATE_SIZE_MAX];
        compare_state(&x, state_get(&x.states, STATE_FIRST + i, words), &awake, &list);
    }
    u32_list_free(&list);
    state_set_free(&awake);
    explore_free(&x);
    simulator_free(&simulator);
}

Test(transition_cache, outcomes_hold_in_all_states, .timeout = 300) {
    const struct bounds crash = {.most = {[BOUND_TIMEOUTS] = 1, [BOUND_CRASHES] = 1}};
    const struct bounds proposal = {
        .most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1, [BOUND_CRASHES] = 1},
        .command_first = 1};
    const struct bounds timeout = {.most[BOUND_TIMEOUTS] = 1};
    const struct bounds proposals = {.most = {[BOUND_TIMEOUTS] = 2, [BOUND_PROPOSALS] = 2},
                                     .command_first = 1};
    const struct bounds change = {.most = {[BOUND_TIMEOUTS] = 2, [BOUND_CHANGES] = 1}};
    compare_outcomes(3, 0, &crash);
    compare_outcomes(3, 0, &proposal);
    compare_outcomes(3, CONFIG_OPTION_ALL, &timeout);
    compare_outcomes(2, 0, &proposals);
    compare_outcomes(2, 0, &change);
}

/* ---- dependencies of a transition ---- */

/* Performs a transition with one of the other nodes taken from another state of the same world. The
 * outcome must not change if the checks read no other nodes, or only projections that are equal.
 * `counts` counts the exchanges of both kinds. */
static void exchange_nodes(struct state_codec *s, const struct state *from,
                           const struct state *other, node_id id, const struct explore_step *step,
                           uint32_t counts[2]) {
    static uint32_t words[2][STEP_RESULT_SIZE_MAX], mixed[STATE_SIZE_MAX];
    struct state *mix = (void *)mixed;
    cr_assert(state_codec_perform(s, from, id, step, (void *)words[0]));
    enum check_reach reach = s->reach;
    size_t size = step_result_size((void *)words[0], s->nodes);
    memcpy(mixed, from, state_size(s->nodes) * sizeof mixed[0]);
    for (node_id peer = 1; peer <= s->nodes && reach != REACH_PARTS; peer++) {
        uint32_t part = from->nodes[peer - 1].part, exchanged = other->nodes[peer - 1].part;
        bool is_alike = part_info(s, part)->projection == part_info(s, exchanged)->projection;
        if (peer == id || part == exchanged || (reach == REACH_PROJECTIONS && !is_alike)) continue;
        mix->nodes[peer - 1].part = exchanged;
        cr_assert(state_codec_perform(s, mix, id, step, (void *)words[1]), "a check fires");
        cr_assert_eq(s->reach, reach);
        cr_assert_arr_eq(words[0], words[1], size * sizeof words[0][0], "it leads elsewhere");
        mix->nodes[peer - 1].part = part;
        counts[reach == REACH_PROJECTIONS]++;
    }
}

static void exchange_in_transitions(struct state_codec *s, const struct state *from,
                                    const struct state *other, uint32_t counts[2]) {
    static struct transition transitions[TRANSITIONS_MAX];
    for (node_id id = 1; id <= s->nodes; id++) {
        uint32_t count = state_codec_enabled(s, from, id, transitions),
                 inbox = from->nodes[id - 1].inbox;
        for (uint32_t i = 0; i < count; i++)
            exchange_nodes(s, from, other, id, &(struct explore_step){.transition = transitions[i]},
                           counts);
        for (uint32_t i = 0; i < inbox_size(&s->inboxes, inbox); i++) {
            struct explore_step step = {true, .packet = inbox_packet(&s->inboxes, inbox, i)};
            exchange_nodes(s, from, other, id, &step, counts);
        }
    }
}

/* Goal: the checks report their reach, and checks_save_projection() writes all that they read.
 * Method: in each transition of a search, other nodes are exchanged for those of another state. */
static void exchange_in_search(uint32_t pre_vote, const struct bounds *bounds) {
    struct simulator simulator;
    struct explorer x;
    uint32_t counts[2] = {0};
    search(&x, &simulator, 3, pre_vote, bounds);
    uint32_t *latest = calloc(x.cache.codec.parts.count + 1, sizeof latest[0]); /* By world. */
    cr_assert_not_null(latest);
    for (uint32_t i = STATE_FIRST; i < STATE_FIRST + x.states.count; i++) {
        uint32_t words[2][STATE_SIZE_MAX];
        const struct state *s = state_get(&x.states, i, words[0]);
        if (latest[s->world] != 0)
            exchange_in_transitions(&x.cache.codec, s,
                                    state_get(&x.states, latest[s->world], words[1]), counts);
        latest[s->world] = i;
    }
    cr_expect(counts[0] > 100 && counts[1] > 100, "%u and %u exchanges", counts[0], counts[1]);
    free(latest);
    explore_free(&x);
    simulator_free(&simulator);
}

Test(transition_cache, checks_report_their_reach, .timeout = 300) {
    const struct bounds crash = {
        .most = {[BOUND_TIMEOUTS] = 1, [BOUND_PROPOSALS] = 1, [BOUND_CRASHES] = 1},
        .command_first = 1};
    const struct bounds timeout = {.most[BOUND_TIMEOUTS] = 1};
    const struct bounds timeouts = {.most[BOUND_TIMEOUTS] = 2};
    const struct bounds corruption = {
        .most = {[BOUND_TIMEOUTS] = 1, [BOUND_CRASHES] = 1, [BOUND_CORRUPTIONS] = 1}};
    exchange_in_search(0, &crash);
    exchange_in_search(0, &corruption);
    exchange_in_search(0, &timeouts);
    exchange_in_search(CONFIG_OPTION_ALL, &timeout);
}
