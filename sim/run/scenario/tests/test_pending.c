/* test_pending.c - the exact recording of any run repeats its liveness phase, action by action. */
#include "run/scenario/liveness/pending.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "check/describe/action_text.h"
#include "node/catalog/needs.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/export.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"

/* The actions of a liveness phase with their times, one on each line. */
struct transcript {
    struct observer observer; /* First: the observer is this. */
    struct text text;
    char lines[1 << 20];
};

static void add_action(struct observer *self, const struct cluster *c, const struct performed *p) {
    char line[ACTION_TEXT_MAX];
    if (!c->is_liveness_phase) return;
    action_text(p->action, line, sizeof line);
    text_add(&((struct transcript *)self)->text, "%llu %s\n", (unsigned long long)c->clock_us,
             line);
}

static void transcribe(struct transcript *t, struct cluster *c, struct observer *next) {
    t->observer = (struct observer){add_action, next};
    t->text = text_begin(t->lines, sizeof t->lines);
    c->observer = &t->observer;
}

static struct transcript original, repeated;

/* Returns the text of the scenario, which the caller frees. */
static char *record_seed(struct simulator *s, uint64_t seed, struct run_result *out) {
    static struct recorder recorder;
    const struct node_impl *impl = s->cluster->impl;
    const struct profile_request request = {.profile = PROFILE_MIXED,
                                            .nodes_min = 1,
                                            .nodes_max = 5,
                                            .steps = 300,
                                            .log_max = impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    struct scenario scenario;
    profile_draw(&request, seed, &config, &probabilities);
    config.warm_up = 0;
    needs_apply(impl, &config);
    choices_random(&choices, seed, &probabilities, nullptr);
    recorder_begin(&recorder, &scenario, "A seed", impl->name, &config);
    recorder.is_exact = true;
    transcribe(&original, s->cluster, &recorder.observer);
    run_execute(s, &config, &choices, out);
    recorder_end(&recorder, s->cluster, out->violation.is_found ? (int)out->violation.check : -1);
    char *text = scenario_to_text(&scenario);
    scenario_free(&scenario);
    return text;
}

static void replay_text(struct simulator *s, const char *text, struct play_result *out) {
    static struct player player;
    static struct scenario_errors errors;
    struct scenario scenario;
    cr_assert(scenario_parse(text, strlen(text), &scenario, &errors), "%s", errors.items[0].text);
    transcribe(&repeated, s->cluster, nullptr);
    scenario_play(&player, s, &scenario, &(struct play_options){.seed = 1}, out);
    scenario_free(&scenario);
}

/* The beginning of the first line in which the transcripts differ. */
static size_t find_difference(void) {
    size_t line = 0;
    for (size_t i = 0; original.lines[i] != 0 && original.lines[i] == repeated.lines[i]; i++)
        if (original.lines[i] == '\n') line = i + 1;
    return line;
}

static void expect_repeats(const char *node, uint64_t seeds) {
    struct simulator s;
    uint64_t phases = 0;
    cr_assert(simulator_new(&s, node_find(node), CHECK_ALL));
    for (unsigned long long seed = 1; seed <= seeds; seed++) {
        struct run_result run;
        struct play_result played;
        char *text = record_seed(&s, seed, &run);
        if (s.cluster->is_liveness_phase && run.outcome != RUN_UNDECIDED) {
            phases++;
            replay_text(&s, text, &played);
            const size_t at = find_difference();
            cr_expect(original.lines[at] == 0 && repeated.lines[at] == 0 &&
                          played.outcome == PLAY_PASSED,
                      "%s, seed %llu: %s\nthe run has\n%.100s\nits replay has\n%.100s", node, seed,
                      played.text, original.lines + at, repeated.lines + at);
        }
        free(text);
    }
    cr_expect_gt(phases, seeds / 4, "%s", node);
    simulator_free(&s);
}

Test(pending, of_a_stepped_node) { expect_repeats("raft", 60); }
Test(pending, of_a_node_without_sessions) { expect_repeats("naive", 60); }
/* Most seeds of these mutants pass, and the others fail in the liveness phase. */
Test(pending, of_a_hosted_node_that_fails_transfers) { expect_repeats("hosted:T05", 60); }
Test(pending, a_recording_replays_the_liveness_phase_of_a_stall) {
    expect_repeats("hosted:L05", 60);
}
