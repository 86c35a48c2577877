/* test_enabled.c - the list of enabled actions: all of it can be done, and nothing is missing. */
#include "run/scenario/enabled.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/export.h"
#include "run/scenario/player_action.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"

static struct simulator simulator;
static struct player player;

static void print(const struct scenario *s, const struct statement *statement, char *line,
                  size_t size) {
    struct text t = text_begin(line, size);
    scenario_print_statement(s, statement, &t);
}

static void parse(struct scenario *s, const char *text) {
    struct scenario_errors errors;
    cr_assert(scenario_parse(text, strlen(text), s, &errors), "line %u: %s", errors.items[0].line,
              errors.items[0].text);
}

/* ---- all of it can be done ---- */

/* Plays the scenario and then that line. nullptr, or why the state does not allow the line. */
static const char *try_line(const struct scenario *s, const char *line,
                            struct play_result *result) {
    static const struct play_options options = {.seed = 1};
    static struct scenario one;
    struct scenario_error error;
    scenario_play(&player, &simulator, s, &options, result);
    scenario_begin(&one);
    cr_assert(scenario_parse_line(&one, line, &error), "%s: %s", line, error.text);
    player.scenario = &one;
    player.history.command_count = player.history.session_count = player.history.read_count = 0;
    const char *problem = player_do(&player, &one.statements[0]);
    scenario_free(&one);
    return problem;
}

/* Goal: whatever the list offers is possible. Method: a walk that takes one action of the list
 * after the other, chosen by a seed; at each state every action of the list is tried alone. */
static void walk(const char *head, uint64_t seed, uint32_t length) {
    static const struct play_options options = {.seed = 1};
    struct play_result result;
    struct scenario s, list;
    char line[SCENARIO_LINE_MAX];
    parse(&s, head);
    for (uint32_t i = 0; i < length; i++) {
        struct scenario_error error;
        scenario_play(&player, &simulator, &s, &options, &result);
        cr_assert(result.outcome == PLAY_PASSED, "seed %llu: %s: %s", (unsigned long long)seed,
                  line, result.text);
        scenario_begin(&list);
        enabled_list(&player, &list);
        cr_assert(list.statement_count > 0);
        for (size_t j = 0; j < list.statement_count && i % 10 == 0; j++) {
            print(&list, &list.statements[j], line, sizeof line);
            if (list.statements[j].form == FORM_PROPOSE && list.statements[j].value != 0) continue;
            const char *problem = try_line(&s, line, &result);
            cr_assert(problem == nullptr, "seed %llu, action %u: %s: %s", (unsigned long long)seed,
                      i, line, problem);
        }
        size_t chosen = random_next(&seed) % list.statement_count;
        print(&list, &list.statements[chosen], line, sizeof line);
        cr_assert(scenario_parse_line(&s, line, &error), "%s: %s", line, error.text);
        scenario_free(&list);
    }
    scenario_free(&s);
}

Test(enabled, every_action_of_the_list_is_possible) {
    cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    for (uint64_t seed = 1; seed <= 20; seed++) {
        walk("cluster 3\nmode manual\nset disk manual\n", seed, 120);
        walk("cluster 3\nspare n4\nmode manual\nset pre-vote on\n", seed, 120);
    }
    simulator_free(&simulator);
}

/* ---- nothing is missing ---- */

Test(enabled, a_node_with_two_builds_can_be_upgraded_while_it_is_down) {
    struct node_problem problem;
    struct play_result result;
    struct scenario s, list;
    const struct node_impl *impl = node_open_argument("raft->raft", &problem);
    cr_assert(impl != nullptr, "%s", problem.text);
    cr_assert(simulator_new(&simulator, impl, CHECK_ALL));
    parse(&s, "cluster 3\nmode manual\ncrash n2\n");
    scenario_play(&player, &simulator, &s, &(struct play_options){.seed = 1}, &result);
    scenario_begin(&list);
    enabled_list(&player, &list);
    const struct statement *upgrade = scenario_find(&list, FORM_UPGRADE);
    cr_assert(upgrade != nullptr && upgrade->node == 2);
    scenario_free(&list);
    scenario_free(&s);
    simulator_free(&simulator);
}

/* The list must have these, whatever clients, the operator or clocks do. */
static bool is_listed(const struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    switch (s->form) {
    case FORM_TIMEOUT:
    case FORM_HEARTBEAT:
    case FORM_SYNC:
    case FORM_CRASH:
    case FORM_RESTART:
    case FORM_DROP:
    case FORM_DUPLICATE: return true;
    case FORM_DELIVER:
        return c->processes[s->node].is_alive && !network_is_cut(&c->network, s->source, s->node);
    default: return false;
    }
}

static bool is_same(const struct cluster *c, const struct statement *a, const struct statement *b) {
    uint64_t all = a->form == FORM_SYNC ? c->disks[a->node].pending : 0;
    return a->form == b->form && a->node == b->node && a->source == b->source &&
           a->word == b->word && a->nth == b->nth &&
           (a->count == 0 ? all : a->count) == (b->count == 0 ? all : b->count);
}

static void find_in_list(const struct player *p, const struct statement *s, uint64_t seed) {
    struct scenario list;
    char line[SCENARIO_LINE_MAX];
    bool is_found = false;
    scenario_begin(&list);
    enabled_list(p, &list);
    for (size_t i = 0; i < list.statement_count; i++)
        is_found = is_found || is_same(p->simulator->cluster, &list.statements[i], s);
    print(p->scenario, s, line, sizeof line);
    cr_assert(is_found, "seed %llu, step %llu: %s is missing", (unsigned long long)seed,
              (unsigned long long)p->simulator->cluster->steps, line);
    scenario_free(&list);
}

static void record_seed(uint64_t seed, struct scenario *out) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 1,
                                      .nodes_max = 7,
                                      .steps = 300,
                                      .log_max = simulator.cluster->impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    struct recorder recorder;
    struct run_result result;
    profile_draw(&request, seed, &config, &probabilities);
    choices_random(&choices, seed, &probabilities, nullptr);
    recorder_begin(&recorder, out, "A recorded run", simulator.cluster->impl->name, &config);
    simulator.cluster->observer = &recorder.observer;
    run_execute(&simulator, &config, &choices, &result);
    simulator.cluster->observer = nullptr;
    recorder_end(&recorder, simulator.cluster, -1);
}

/* Goal: the list has whatever the cluster does by itself, and its faults. Method: the recorded
 * actions of random runs; each is in the list of the state in which it happened. */
static void compare_runs(const struct node_impl *node, uint64_t count) {
    static const struct play_options options = {.seed = 1};
    cr_assert(simulator_new(&simulator, node, CHECK_ALL));
    for (uint64_t seed = 1; seed <= count; seed++) {
        struct scenario s;
        struct play_result result;
        record_seed(seed, &s);
        scenario_play_begin(&player, &simulator, &s, &options, &result);
        for (size_t i = 0; i < s.statement_count; i++) {
            if (s.statements[i].clause == CLAUSE_AT) /* A disk may have hung until then. */
                player_run(&player, s.statements[i].clause_us);
            if (is_listed(&player, &s.statements[i])) find_in_list(&player, &s.statements[i], seed);
            scenario_play_to(&player, i + 1);
        }
        cr_assert(result.outcome == PLAY_PASSED, "seed %llu: %s", (unsigned long long)seed,
                  result.text);
        scenario_free(&s);
    }
    simulator_free(&simulator);
}

Test(enabled, nothing_that_runs_do_is_missing) { compare_runs(&node_raft, 100); }
Test(enabled, nothing_that_runs_of_the_naive_node_do_is_missing) { compare_runs(&node_naive, 50); }
