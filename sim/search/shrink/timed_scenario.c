/* timed_scenario.c - replays a recording for the places of its stalls, and selects its statements. */
#include "timed_scenario.h"

#include <stdio.h>
#include <string.h>

#include "base/common/stall_place.h"
#include "node/machine/shared_object.h"
#include "run/scenario/scenario_parse.h"
#include "search/campaign/crash_trap.h"

/* ---- the places of stalls ---- */

struct place_finder {
    struct observer observer; /* First: the observer is this. */
    struct simulator *simulator;
    struct scenario *scenario;
    struct play_result result;
    struct statement *stalls[NODE_MAX + 1]; /* The last one of each node. */
    struct scenario
        places; /* It holds only texts, because the player borrows those of `scenario`. */
};

/* A stall keeps its place in `value` until the replay has ended. */
static void note_places(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct place_finder *finder = (struct place_finder *)self;
    (void)c;
    if (p->action->type == ACTION_STALL)
        finder->stalls[p->action->node] = &finder->scenario->statements[finder->result.statement];
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type != FACT_LOG || finder->stalls[f->node] == NULL) continue;
        const char *place = stall_place_in(f->u.text);
        if (place != NULL)
            finder->stalls[f->node]->value =
                scenario_add_text(&finder->places, place, strlen(place));
    }
}

static void replay(void *context) {
    static struct player player;
    struct place_finder *finder = context;
    const struct play_options options = {.seed = setup_seed(finder->scenario), .is_lenient = true};
    scenario_play(&player, finder->simulator, finder->scenario, &options, &finder->result);
}

/* A stall that has delayed no goroutine is removed. */
static void name_places(struct simulator *simulator, struct scenario *s) {
    struct place_finder finder = {
        .observer.observe = note_places, .simulator = simulator, .scenario = s};
    struct crash crash;
    scenario_begin(&finder.places);
    simulator->cluster->observer = &finder.observer;
    crash_trap_play_unforked(simulator, replay, &finder, 0, &crash);
    simulator->cluster->observer = NULL;
    for (struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (line->form != FORM_STALL) continue;
        const char *place = scenario_text(&finder.places, line->value);
        if (line->name == 0 && line->value == 0) line->form = FORM_NONE;
        else if (line->name == 0) line->name = scenario_add_text(s, place, strlen(place));
        line->nth = line->value = 0;
    }
    scenario_free(&finder.places);
}

/* ---- the statements ---- */

static bool sets(const struct scenario *s, const struct statement *line, const char *name) {
    return line->form == FORM_SET && strcmp(scenario_text(s, line->name), name) == 0;
}

/* A workload starts with the run in mode timed, and so takes the place of the recorded requests. */
static bool is_kept(const struct scenario *s, const struct statement *line, bool has_workload) {
    switch (line->form) {
    case FORM_SET:
        return strcmp(scenario_text(s, line->value), "manual") != 0 && !sets(s, line, "latency") &&
               !sets(s, line, "sync-time");
    case FORM_PROPOSE:
    case FORM_OPEN:
    case FORM_READ:
    case FORM_READ_AGAIN: return !has_workload;
    case FORM_NONE:
    case FORM_MANUAL:
    case FORM_SEED:
    case FORM_TIMER:
    case FORM_SHUFFLE:
    case FORM_DELIVER:
    case FORM_DROP:
    case FORM_DUPLICATE:
    case FORM_DISCONNECT:
    case FORM_SYNC:
    case FORM_CONTINUE:
    case FORM_SNAPSHOT_BEGIN:
    case FORM_SNAPSHOT: return false;
    default: return grammar_table[line->form].kind != KIND_CONDITION;
    }
}

/* Returns the time of the last statement. */
static uint64_t select_statements(struct scenario *s) {
    const bool has_workload = scenario_find(s, FORM_WORKLOAD) != NULL;
    uint64_t end_us = 0;
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement line = s->statements[i];
        if (line.clause == CLAUSE_AT) end_us = line.clause_us;
        if (line.form == FORM_LIVENESS) line.clause = CLAUSE_AT;
        if (line.form == FORM_LIVENESS) line.clause_us = end_us;
        if (is_kept(s, &line, has_workload)) s->statements[count++] = line;
    }
    s->statement_count = count;
    return end_us;
}

static void prepend(struct scenario *s, const char *line) {
    struct scenario_error error;
    if (!scenario_parse_line(s, line, &error)) return;
    const struct statement added = s->statements[--s->statement_count];
    scenario_insert(s, 0, &added);
}

/* Fixed times keep a removed packet or sync from changing those of all later ones. */
static void add_head(struct scenario *s, const struct cluster_config *config) {
    char line[80];
    snprintf(line, sizeof line, "set sync-time %uus..%uus", config->sync_us_min,
             config->sync_us_min);
    prepend(s, line);
    snprintf(line, sizeof line, "set latency %uus..%uus", config->latency_us_min,
             config->latency_us_min);
    prepend(s, line);
    prepend(s, "seed 1");
}

static void add_at(struct scenario *s, uint64_t at_us, struct statement line) {
    line.clause = CLAUSE_AT;
    line.clause_us = at_us;
    scenario_add(s, &line);
}

/* A lost write may show only once its node is up again, and another write has taken its place. */
static void add_recovery(struct scenario *s, const struct cluster_config *config, uint64_t at_us) {
    add_at(s, at_us, (struct statement){.form = FORM_END_FAULTS});
    for (node_id id = 1; id <= config->nodes; id++)
        add_at(s, at_us, (struct statement){.form = FORM_RESTART, .node = id});
    for (node_id id = 1; id <= config->nodes; id++) {
        char name[24];
        const int length = snprintf(name, sizeof name, "\"last=%u\"", id);
        add_at(s, at_us + config->election_us_max + config->election_us_min,
               (struct statement){.form = FORM_PROPOSE,
                                  .node = id,
                                  .name = scenario_add_text(s, name, (size_t)length)});
    }
    scenario_add(s, &(struct statement){.form = FORM_RUN, .time_us = config->election_us_max});
}

bool timed_scenario_convert(struct simulator *simulator, const struct cluster_config *config,
                            struct scenario *recording) {
    if (shared_runtime_handles_faults()) name_places(simulator, recording);
    const uint64_t end_us = select_statements(recording);
    add_head(recording, config);
    if (scenario_find(recording, FORM_LIVENESS) == NULL) add_recovery(recording, config, end_us);
    return end_us > 0 && !recording->has_failed;
}
