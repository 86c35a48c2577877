/* initial_state.c - writes or records the scenario of the initial state, and replays it under a
 * crash trap. */
#include "initial_state.h"

#include <signal.h>

#include "base/common/text.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_parse.h"
#include "search/campaign/crash_trap.h"
#include "search/shrink/record/recording.h"

bool initial_state_new(const struct simulator *s, uint32_t nodes, struct scenario *out) {
    char text[NODE_NAME_SIZE + 100];
    struct scenario_errors errors;
    struct text t = text_begin(text, sizeof text);
    text_add(&t, "cluster %u\nnode %s\nmode manual\nset disk manual\n\n", nodes,
             s->cluster->impl->name);
    if (t.is_cut || !scenario_parse(text, t.length, out, &errors)) return false;
    check_list_add(out, s->enabled);
    return true;
}

bool initial_state_record(struct simulator *s, const struct scenario *scenario,
                          struct scenario *out) {
    struct recording recording;
    s->enabled &= check_list_read(scenario);
    recording_of_scenario(s, scenario, setup_seed(scenario), &recording);
    *out = recording.scenario;
    while (out->statement_count > 0 &&
           out->statements[out->statement_count - 1].clause == CLAUSE_EXPECT)
        out->statement_count--;
    return !recording.failure.is_found;
}

struct replay {
    struct simulator *simulator;
    const struct scenario *start;
    double hang_seconds;
    struct play_result result;
    uint64_t steps, stuck_ticks; /* The steps at the last tick, and the ticks since they changed. */
};

static void play(void *context) {
    static struct player player;
    struct replay *r = context;
    const struct play_options options = {.seed = 1};
    scenario_play(&player, r->simulator, r->start, &options, &r->result);
}

static bool is_start_hung(void *context) {
    struct replay *r = context;
    uint64_t steps = r->simulator->cluster->steps;
    r->stuck_ticks = steps == r->steps ? r->stuck_ticks + 1 : 0;
    r->steps = steps;
    return (double)r->stuck_ticks / (double)CRASH_TRAP_TICKS_PER_SECOND > r->hang_seconds;
}

enum initial_state_outcome initial_state_reach(struct simulator *s, const struct scenario *start,
                                               double hang_seconds) {
    struct replay r = {.simulator = s, .start = start, .hang_seconds = hang_seconds};
    int signal_number = crash_trap_watch(play, is_start_hung, &r);
    if (signal_number == 0)
        return r.result.outcome == PLAY_PASSED ? INITIAL_STATE_REACHED : INITIAL_STATE_FAILED;
    cluster_abandon(s->cluster);
    return signal_number == SIGVTALRM ? INITIAL_STATE_HUNG : INITIAL_STATE_CRASHED;
}

bool initial_state_is_symmetric(const struct scenario *start) {
    for (size_t i = 0; i < start->statement_count; i++) {
        switch (start->statements[i].form) {
        case FORM_NONE:
        case FORM_TITLE:
        case FORM_REFERENCE:
        case FORM_COVERS:
        case FORM_ASSUMES:
        case FORM_CHECK:
        case FORM_CHECK_NOT:
        case FORM_CLUSTER:
        case FORM_NODE:
        case FORM_MANUAL:
        case FORM_SET: break;
        default: return false;
        }
    }
    return true;
}
