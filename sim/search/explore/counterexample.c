/* counterexample.c - repeats the transitions of the path, and writes each as statements before it
 * runs. */
#include "counterexample.h"

#include <assert.h>
#include <signal.h>
#include <stdlib.h>

#include "base/common/text.h"
#include "base/os/confinement/confine.h"
#include "check/describe/action_text.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"

struct outcome counterexample_finding(const struct explorer *x, const struct cluster_place *place,
                                      const struct crash *crash) {
    const struct simulator *s = x->cache.codec.simulator;
    struct outcome f = {.nodes = cluster_count(s->cluster)};
    if (x->signal == 0) {
        f.result.violation = *checks_violation(s->checks);
        f.kind = outcome_kind_of(f.result.violation.message);
        return f;
    }
    f.kind = x->signal == SIGVTALRM ? OUTCOME_HUNG : OUTCOME_ABORTED;
    if (f.kind == OUTCOME_ABORTED) f.signal = x->signal;
    f.place = *place;
    memcpy(f.assertion, crash->assertion, sizeof f.assertion);
    memcpy(f.site, crash->site, sizeof f.site);
    return f;
}

static void add_line(struct scenario *s, const char *line) {
    struct scenario_error error;
    bool is_read = scenario_parse_line(s, line, &error);
    assert(is_read || s->has_failed);
}

static void add_action(struct scenario *s, const struct action *a) {
    char line[ACTION_TEXT_MAX];
    action_text(a, line, sizeof line);
    add_line(s, line);
}

/* A packet is named by its link, its type if that is known, and its age. */
static void add_packet(struct scenario *s, const struct cluster *c, const struct action *a) {
    struct action named = *a;
    struct packet_name name = packet_name_of(c, &c->network.packets[a->slot]);
    named.source = name.source;
    named.node = name.target;
    named.nth = name.nth;
    add_action(s, &named);
    if (!s->has_failed) s->statements[s->statement_count - 1].word = name.type;
}

static void add_transition_text(struct scenario *s, const struct cluster *c,
                                const struct transition *transition) {
    struct action actions[TRANSITION_ACTIONS_MAX];
    uint32_t count = transition_actions(transition, actions);
    for (uint32_t i = 0; i < count; i++)
        if (transition->action.type == ACTION_DELIVER) add_packet(s, c, &actions[i]);
        else add_action(s, &actions[i]);
}

static void add_steps(struct explorer *x, const struct explore_step *steps, uint32_t count,
                      struct scenario *s) {
    static struct player player;
    const struct play_options options = {.seed = 1};
    struct play_result result;
    struct simulator *simulator = x->cache.codec.simulator;
    /* The search has run without these checks, so they must not end its path early. */
    check_set enabled = simulator->enabled;
    simulator->enabled &= ~CHECK_OF_READ_HISTORY;
    scenario_play(&player, simulator, s, &options, &result);
    simulator->enabled = enabled;
    for (uint32_t i = 0; i < count; i++) {
        struct transition transition = explore_transition(x, &steps[i]);
        add_transition_text(s, simulator->cluster, &transition);
        if (i + 1 < count)
            (void)transition_perform(simulator,
                                     &transition); /* The last one may end the process. */
    }
}

void counterexample_add(struct explorer *x, struct scenario *s) {
    char end[80];
    const struct violation *found = checks_violation(x->cache.codec.simulator->checks);
    struct text t = text_begin(end, sizeof end);
    if (x->signal == 0) text_add(&t, "expect violation %s", check_table[found->check].name);
    else if (x->signal == SIGVTALRM) text_add(&t, "# The last action does not return.");
    else text_add(&t, "expect death");
    struct explore_step *steps = malloc((x->depth + 1) * sizeof steps[0]);
    if (steps == nullptr) {
        s->has_failed = true;
        return;
    }
    uint32_t count = explore_path(x, x->next, steps);
    steps[count] = x->step;
    add_steps(x, steps, count + 1, s);
    free(steps);
    add_line(s, "");
    add_line(s, end);
}

struct addition {
    struct explorer *explorer;
    struct scenario *scenario;
};

static void add_confined(void *context) {
    const struct addition *a = context;
    counterexample_add(a->explorer, a->scenario);
}

bool counterexample_save(struct explorer *x, const struct outcome *outcome, struct scenario *s,
                         const char *path, char **text, struct store_error *error) {
    char signature[OUTCOME_SIGNATURE_MAX];
    /* Finding the path calls the nodes again, without a watchdog. A node that has left a lock behind
     * may hang there, and a signal must then still end the process. */
    struct sigaction fatal = {.sa_handler = SIG_DFL}, interrupt, terminate;
    sigaction(SIGINT, &fatal, &interrupt);
    sigaction(SIGTERM, &fatal, &terminate);
    confine_call(add_confined, &(struct addition){x, s});
    sigaction(SIGINT, &interrupt, nullptr);
    sigaction(SIGTERM, &terminate, nullptr);

    *error = (struct store_error){.text = "cannot save the counterexample: out of memory"};
    outcome_signature(outcome, signature);
    *text =
        outcome->kind == OUTCOME_HUNG
            ? scenario_to_text(s)
            : kept_test_text(s, signature, &(struct passed_warnings){0}, &(struct kept_origin){0});
    return *text != nullptr && !s->has_failed &&
           store_file(path, STORE_SCENARIO, *text, strlen(*text), error);
}
