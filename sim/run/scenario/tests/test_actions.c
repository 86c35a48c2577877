/* test_actions.c - the actions of a run are all there is to it: performed alone, as statements of a
 * scenario that were printed and read back, they lead every node to the same state after every
 * action. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check/describe/action_text.h"
#include "cluster/engine/engine.h"
#include "cluster/world/perform.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/player_action.h"
#include "run/scenario/scenario_parse.h"
#include "run/seed/run.h"
#include "same_state.h"

/* A second cluster that performs what the first one does, statement by statement, without a queue
 * and without choices. */
struct mirror {
    struct observer observer; /* First: the observer is the mirror. */
    struct simulator simulator;
    struct scenario scenario;
    struct player player;
    struct play_result result;
    uint64_t actions, by_type[ACTION_TYPE_COUNT];
    char difference[ACTION_TEXT_MAX + 600];
};

/* A disk that is corrupted in a crash is corrupted when the crash is reported; the action follows. */
static bool is_corrupted_next(const struct cluster *c, node_id id) {
    for (uint32_t i = 0; i < c->action.side_count; i++)
        if (c->action.sides[i].type == ACTION_CORRUPT && c->action.sides[i].node == id) return true;
    return false;
}

static void differ(struct mirror *m, const struct action *a, node_id id, const char *what) {
    char line[ACTION_TEXT_MAX];
    action_text(a, line, sizeof line);
    snprintf(m->difference, sizeof m->difference, "action %llu, %s: n%u differs in its %s",
             (unsigned long long)m->actions, line, id, what);
}

static void reflect(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct mirror *m = (struct mirror *)self;
    const struct action *action = p->action;
    if (m->difference[0] != 0) return;
    char line[ACTION_TEXT_MAX];
    struct scenario_error error;
    struct scenario *s = &m->scenario;
    m->actions++;
    m->by_type[action->type]++;
    action_text(action, line, sizeof line);
    s->statement_count = s->item_count = 0;
    s->text_size = 1; /* Texts of earlier actions are forgotten. */
    if (!scenario_parse_line(s, line, &error)) {
        differ(m, action, action->node, error.text);
        return;
    }
    /* As in a recording: what a paused machine does not do is no action. */
    if (action->type == ACTION_PAUSE || action->type == ACTION_RESUME) return;
    cluster_run(m->simulator.cluster, action->at_us);
    if (player_do(&m->player, &s->statements[0]) != nullptr) {
        differ(m, action, action->node, "capability to do it");
        return;
    }
    /* A crash within a step and the side actions of packets are reported before and after that
     * step, and clocks are set while the nodes start. */
    if (action->type == ACTION_CRASH_BEFORE || action->type == ACTION_DROP ||
        action->type == ACTION_DUPLICATE || action->type == ACTION_WIPE ||
        action->type == ACTION_CLOCK)
        return;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const char *what = same_state_difference(c, m->simulator.cluster, id);
        if (what == nullptr || (action->type != ACTION_CORRUPT && is_corrupted_next(c, id)))
            continue;
        differ(m, action, id, what);
        return;
    }
}

/* The clusters of a test, which all its runs use. */
struct pair {
    struct simulator simulator;
    struct mirror mirror;
};

static void open_pair(struct pair *p, const struct node_impl *impl) {
    *p = (struct pair){.mirror.observer.observe = reflect};
    cr_assert(simulator_new(&p->simulator, impl, CHECK_ALL));
    cr_assert(simulator_new(&p->mirror.simulator, impl, CHECK_ALL));
    scenario_begin(&p->mirror.scenario);
    p->simulator.cluster->observer = &p->mirror.observer;
}

static void close_pair(struct pair *p) {
    simulator_free(&p->mirror.simulator);
    scenario_free(&p->mirror.scenario);
    simulator_free(&p->simulator);
}

static struct cluster_config draw(const struct pair *p, enum profile profile, uint64_t seed,
                                  uint32_t steps, struct choices *choices) {
    struct profile_request request = {.profile = profile,
                                      .nodes_min = 1,
                                      .nodes_max = 7,
                                      .steps = steps,
                                      .log_max = p->simulator.cluster->impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    profile_draw(&request, seed, &config, &probabilities);
    config.links = seed % 2 == 0 ? LINKS_DATAGRAMS : LINKS_TCP;
    choices_random(choices, seed, &probabilities, nullptr);
    return config;
}

static void run_alone(struct pair *p, enum profile profile, uint64_t seed, uint32_t steps) {
    struct choices choices;
    struct run_result result;
    struct cluster_config config = draw(p, profile, seed, steps, &choices);
    run_execute(&p->simulator, &config, &choices, &result);
}

static void begin_mirror(struct mirror *m, const struct cluster_config *config) {
    static const struct play_options options;
    player_begin(&m->player, &m->simulator, &m->scenario, &options, &m->result);
    m->player.setup.settings.is_disk_manual = true;
    checks_reset(m->simulator.checks, CHECK_ALL, config);
    checks_observe(m->simulator.checks, m->simulator.cluster,
                   cluster_reset_manual(m->simulator.cluster, config));
}

static void run_both(struct pair *p, enum profile profile, uint64_t seed, uint32_t steps) {
    struct choices choices;
    struct cluster_config config = draw(p, profile, seed, steps, &choices);
    begin_mirror(&p->mirror, &config);
    run_alone(p, profile, seed, steps);
    cr_assert(p->mirror.difference[0] == 0, "%s, profile %s, seed %llu, step %llu: %s",
              p->simulator.cluster->impl->name, profile_table[profile].name,
              (unsigned long long)seed, (unsigned long long)p->simulator.cluster->steps,
              p->mirror.difference);
}

/* Goal: the row of each action agrees with the grammar, also if no campaign performs the action.
 * Method: its text is read back as a statement that performs that type. */
Test(actions, every_row_has_a_statement) {
    for (int type = 0; type < ACTION_TYPE_COUNT; type++) {
        struct action action = {.type = (enum action_type)type, .node = 1, .source = 2, .nth = 1};
        if (action_table[type].operand == OPERAND_POINT) action.u.crash.point = CRASH_SEND;
        if (type == ACTION_KV) action.u.kv = (struct kv_request){.key = 1, .value = 1};
        char line[ACTION_TEXT_MAX];
        struct scenario s;
        struct scenario_error error;
        action_text(&action, line, sizeof line);
        scenario_begin(&s);
        cr_assert(scenario_parse_line(&s, line, &error), "%s: %s", line, error.text);
        cr_expect(grammar_table[s.statements[0].form].action == action.type, "%s", line);
        scenario_free(&s);
    }
}

/* Goal: `needs_down` in a row is true to action_perform(). Method: a live node refuses each of those
 * actions. */
Test(actions, that_need_a_down_node_spare_a_live_one) {
    static struct pair pair;
    struct node_problem problem;
    struct choices choices;
    open_pair(&pair, node_open("raft->raft", &problem));
    struct cluster *c = pair.mirror.simulator.cluster;
    struct cluster_config config = draw(&pair, PROFILE_CALM, 1, 1, &choices);
    cluster_reset_manual(c, &config);
    for (int type = 0; type < ACTION_TYPE_COUNT; type++) {
        struct action action = {.type = (enum action_type)type, .node = 1};
        if (action_table[type].needs_down)
            cr_expect_eq(action_perform(c, &action), ACTION_NODE_UP, "%s", action_table[type].text);
    }
    close_pair(&pair);
}

/* Goal: whether a run is observed decides nothing. Method: the same seeds with and without an
 * observer have the same digest. */
Test(actions, observers_change_nothing) {
    static struct pair pair;
    open_pair(&pair, node_find("raft"));
    for (uint64_t seed = 1; seed <= 200; seed++) {
        run_both(&pair, PROFILE_SWARM, seed, 300);
        uint64_t digest = pair.simulator.cluster->digest;
        pair.simulator.cluster->observer = nullptr;
        run_alone(&pair, PROFILE_SWARM, seed, 300);
        cr_assert(pair.simulator.cluster->digest == digest, "seed %llu", (unsigned long long)seed);
        pair.simulator.cluster->observer = &pair.mirror.observer;
    }
    close_pair(&pair);
}

/* Goal: nothing of a run is lost in its actions. Method: seeds of every profile; every kind of action
 * must have been there. */
static void check_profiles(uint64_t first, uint64_t last) {
    static struct pair pair;
    open_pair(&pair, node_find("raft"));
    for (int profile = 0; profile < PROFILE_MIXED; profile++)
        for (uint64_t seed = first; seed <= last; seed++)
            run_both(&pair, (enum profile)profile, seed, 300);
    for (int i = 0; i < ACTION_TYPE_COUNT; i++)
        if (i != ACTION_KV && i != ACTION_WIPE && i != ACTION_RESUME && i != ACTION_JUMP &&
            i != ACTION_CONTINUE && i != ACTION_UPGRADE && i != ACTION_TIMER &&
            i != ACTION_SHUFFLE && i != ACTION_STALL && i != ACTION_WALL && i != ACTION_SILENCE &&
            i != ACTION_SUSPEND && action_table[i].fails == FILES_NO_CALL &&
            i != ACTION_STORE_CRASH && i != ACTION_DISCONNECT && i != ACTION_SHUTDOWN)
            cr_expect(pair.mirror.by_type[i] > 0, "no action %d", i);
    close_pair(&pair);
}

Test(actions, of_every_profile) { check_profiles(1, 100); }
Test(slow, actions_of_more_seeds) { check_profiles(101, 500); }

/* Goal: the same while nodes change their builds and options. */
Test(actions, of_upgrades) {
    static struct pair pair;
    struct node_problem problem;
    open_pair(&pair, node_open("raft->raft", &problem));
    for (uint64_t seed = 1; seed <= 500; seed++) run_both(&pair, PROFILE_SWARM, seed, 300);
    cr_expect(pair.mirror.by_type[ACTION_UPGRADE] > 500);
    close_pair(&pair);
}

Test(actions, of_the_naive_node) {
    static struct pair pair;
    open_pair(&pair, node_find("naive"));
    for (uint64_t seed = 1; seed <= 500; seed++) run_both(&pair, PROFILE_SWARM, seed, 300);
    close_pair(&pair);
}

/* Goal: the same for nodes with bugs, until a check fires. */
Test(slow, actions_of_the_mutants) {
    for (size_t i = 0; i < mutant_count; i++) {
        static struct pair pair;
        if (mutant_table[i].stepped_name == nullptr) continue;
        open_pair(&pair, node_find(mutant_table[i].stepped_name));
        for (uint64_t seed = 1; seed <= 50; seed++) run_both(&pair, PROFILE_SWARM, seed, 300);
        close_pair(&pair);
    }
}
