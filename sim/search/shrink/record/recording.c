/* recording.c - attaches a recorder to a run, in which a node may crash the process. */
#include "recording.h"

#include <signal.h>
#include <string.h>

#include "base/common/hash.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_pair.h"
#include "node/machine/request.h"
#include "run/scenario/check_list.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/variation.h"
#include "search/campaign/crash_trap.h"

constexpr int SECONDS_MAX = 60;

/* The run to record: either a configuration with its choices, or a scenario. */
struct recorded {
    struct simulator *simulator;
    const struct cluster_config *config;
    struct choices *choices;
    struct run_result result;
    const struct scenario *scenario; /* nullptr: it is a run of a configuration. */
    struct play_options options;
    struct play_result played;
    size_t liveness_statements;   /* The actions of the liveness phase in the last recording. */
    struct choices first_choices; /* A run uses its choices up. */
    bool is_brief; /* If the plain ending fails, the exact one is taken without a replay. */
};

static struct player recorded_player;

static void run(void *context) {
    struct recorded *r = context;
    if (r->scenario != nullptr)
        scenario_play(&recorded_player, r->simulator, r->scenario, &r->options, &r->played);
    else run_execute(r->simulator, r->config, r->choices, &r->result);
}

/* The name that the played scenario gave a recorded operation, or the recorded name itself. */
static text_id given_name(const struct scenario *played, text_id recorded, struct scenario *out) {
    uint64_t operation = client_history_recorded(scenario_text(out, recorded));
    text_id given = operation != 0 ? client_history_name(&recorded_player.history, operation) : 0;
    if (given == 0) return recorded;
    const char *name = scenario_text(played, given);
    return scenario_add_text(out, name, strlen(name));
}

/* The recorder numbers the operations, and a replay would draw new texts for those numbers. This
 * puts back the commands and the queries that the played scenario sent to its state machine. */
static void restore_texts(const struct simulator *s, const struct scenario *played,
                          struct scenario *out) {
    for (size_t i = 0; i < out->statement_count; i++) {
        struct statement *line = &out->statements[i];
        if (line->form == FORM_PROPOSE) line->name = given_name(played, line->name, out);
        if (line->form == FORM_PROPOSE || line->form == FORM_OPEN)
            line->value = given_name(played, line->value, out);
        if (line->form != FORM_READ) continue;
        char query[REQUEST_NOTATION_SIZE];
        uint64_t operation = client_history_recorded(scenario_text(out, line->value));
        if (checks_text(s->checks, operation, true, query, sizeof query))
            line->name = scenario_add_text(out, query, strlen(query));
    }
}

static void restore_read_names(const struct scenario *played, struct scenario *out) {
    for (struct statement *s = out->statements; s < out->statements + out->statement_count; s++) {
        if (s->form != FORM_READ) continue;
        const uint64_t handle = client_history_recorded(scenario_text(out, s->value));
        for (uint32_t i = 0; i < recorded_player.history.read_count; i++) {
            const char *name = scenario_text(played, recorded_player.history.reads[i].name);
            if (recorded_player.history.reads[i].handle == handle)
                s->value = scenario_add_text(out, name, strlen(name));
        }
    }
}

/* A node's packets follow from its state, so equal traffic shows equal runs even at level 0. Their bytes may have undefined
 * padding, so their sizes and labels stand for them. */
struct traffic {
    struct observer observer; /* First: the observer is this. */
    uint64_t hash;
};

static void observe_traffic(struct observer *self, const struct cluster *c,
                            const struct performed *p) {
    uint64_t *hash = &((struct traffic *)self)->hash;
    const struct packet *packet = p->packet;
    char label[256] = "";
    if (packet == nullptr) return;
    if (c->impl->describe != nullptr)
        c->impl->describe(packet->bytes, packet->size, label, sizeof label);
    uint64_t words[] = {p->action->type, packet->source, packet->target, packet->size};
    *hash = XXH3_64bits_withSeed(label, strlen(label),
                                 hash_words(*hash, words, sizeof words / sizeof words[0]));
}

enum ending { ENDING_PLAIN, ENDING_WITH_LIVENESS_ACTIONS, ENDING_EXACT, ENDING_CRASH_WITHIN_STEP };

static void record_once(struct recorded *r, const char *title, const struct cluster_config *config,
                        enum ending ending, struct recording *out) {
    struct recorder recorder;
    struct cluster *c = r->simulator->cluster;
    struct crash crash;
    check_set enabled = r->simulator->enabled;
    recorder_begin(&recorder, &out->scenario, title, c->impl->name, config);
    if (r->scenario != nullptr) recorder_copy_head(r->scenario, &out->scenario);
    if (r->scenario != nullptr) enabled &= check_list_read(r->scenario);
    check_list_add(&out->scenario, enabled);
    recorder.keeps_liveness = ending == ENDING_WITH_LIVENESS_ACTIONS;
    recorder.is_exact = ending == ENDING_EXACT;
    recorder.crashes_within_step = ending == ENDING_CRASH_WITHIN_STEP;
    struct traffic traffic = {.observer = {observe_traffic, &recorder.observer}};
    c->observer = &traffic.observer;
    int signal_number = crash_trap_play(r->simulator, run, r, SECONDS_MAX, &crash);
    c->observer = nullptr;
    const struct violation *v =
        r->scenario != nullptr ? &r->played.violation : &r->result.violation;
    out->failure = signature_of(r->simulator, v, signal_number, &crash);
    out->loses_failure = false;
    out->config = *config;
    out->events = c->events;
    out->traffic = traffic.hash;
    out->has_ended_faults = recorder.liveness_from > 0;
    r->liveness_statements = out->scenario.statement_count - recorder.liveness_from;
    if (signal_number != 0) recorder_end_by_death(&recorder, c);
    else recorder_end(&recorder, c, v->is_found ? (int)v->check : -1);
    if (r->scenario != nullptr && signature_involves_machine(&out->failure, c->impl))
        restore_texts(r->simulator, r->scenario, &out->scenario);
}

static struct signature play_recording(struct simulator *s, const struct scenario *scenario,
                                       uint64_t seed, struct play_result *out) {
    struct recorded r = {
        .simulator = s,
        .scenario = scenario,
        .options = {.seed = seed, .is_lenient = true, .is_varied = seed != setup_seed(scenario)}};
    struct crash crash;
    int signal_number = crash_trap_play(s, run, &r, SECONDS_MAX, &crash);
    *out = r.played;
    return signature_of(s, &r.played.violation, signal_number, &crash);
}

struct signature recording_try_seed(struct simulator *s, const struct scenario *scenario,
                                    uint64_t seed) {
    struct play_result unused;
    return play_recording(s, scenario, seed, &unused);
}

static bool reproduces(struct simulator *s, const struct recording *recording,
                       struct play_result *out) {
    const struct signature f =
        play_recording(s, &recording->scenario, setup_seed(&recording->scenario), out);
    return signature_matches(&f, &recording->failure);
}

bool recording_repeats_run(struct simulator *s, const struct recording *recording) {
    struct traffic traffic = {.observer.observe = observe_traffic};
    struct play_result played;
    if (recording->failure.is_found) return !recording->loses_failure;
    s->cluster->observer = &traffic.observer;
    play_recording(s, &recording->scenario, setup_seed(&recording->scenario), &played);
    s->cluster->observer = nullptr;
    return played.skipped == 0 && traffic.hash == recording->traffic;
}

/* True if one of the recorded actions violates a rule that they did not violate in the run. */
static bool is_extra_finding(const struct recording *recording, const struct play_result *played) {
    const struct violation *wanted = &recording->failure.violation;
    if (!played->violation.is_found) return false;
    if (wanted->is_found && wanted->message == played->violation.message) return false;
    return recording->scenario.statements[played->statement].form != FORM_LIVENESS;
}

/* A seeded run checks a step after the faults of that critical moment, and a scenario checks it before
 * them. The scenario may therefore reveal other bugs on its way, which this makes it ignore. Returns
 * true if it then has the failure of the run. */
static bool verify(struct simulator *s, struct recording *recording) {
    struct play_result played;
    while (!reproduces(s, recording, &played)) {
        if (!is_extra_finding(recording, &played) ||
            !ignored_may_be_automatic(played.violation.message))
            return false;
        if (!check_list_ignore(&recording->scenario, &played.violation)) return false;
    }
    return true;
}

/* The jumps of wall clocks under a steady leader follow from the time, and not from the seed. */
static void vary_wall_jumps(struct recording *recording) {
    struct scenario *s = &recording->scenario;
    struct statement *liveness = &s->statements[scenario_find(s, FORM_LIVENESS) - s->statements];
    if (recording->config.wall_jump_us == 0 || !liveness->has_option) return;
    liveness->clause = CLAUSE_AFTER;
    liveness->clause_us++;
}

/* The liveness phase of the recording draws other times, with one seed after the other. A hosted node
 * may take seconds for each, so its events are limited, too. Returns true if a seed has the failure. */
static bool find_seed(struct simulator *s, struct recording *recording) {
    constexpr int SEEDS_MAX = 8;
    constexpr int HOSTED_EVENTS_MAX = 300000;
    uint64_t events = 0;
    struct scenario *scenario = &recording->scenario;
    struct statement seed = {.form = FORM_SEED, .seed = setup_seed(scenario)};
    scenario_insert(scenario, 0, &seed);
    if (scenario->has_failed) return false;
    while (scenario->statements[0].seed < SEEDS_MAX && events < HOSTED_EVENTS_MAX) {
        struct play_result played;
        scenario->statements[0].seed++;
        vary_wall_jumps(recording);
        if (reproduces(s, recording, &played)) return true;
        if (node_facts(s->cluster->impl)->has_own_timers) events += s->cluster->events;
    }
    return false;
}

static void record_again(struct recorded *r, const char *title, const struct cluster_config *config,
                         enum ending ending, struct recording *out) {
    scenario_free(&out->scenario);
    if (r->choices != nullptr) *r->choices = r->first_choices;
    record_once(r, title, config, ending, out);
}

/* Tries the endings until one has the failure of the run. Those that shrink best come first.
 *
 * A plain liveness phase draws its times anew, and may then reach its goals, so it gets a few other seeds. A run
 * that has stalled usually stays stalled with any times, so the next ending keeps the actions of that phase. The
 * exact ending repeats the phase, but depends on the times of the run. It comes first for a violation so deep in
 * that phase that its actions would hardly shrink.
 *
 * A seeded run checks a step only after a crash at that critical moment, and then probes the files of a
 * node that it would otherwise believe. A scenario does the same only for a crash within the step. */
static void record(struct recorded *r, const char *title, const struct cluster_config *config,
                   struct recording *out) {
    constexpr int DEEP_STATEMENTS = 5000;
    if (r->choices != nullptr) r->first_choices = *r->choices;
    record_once(r, title, config, ENDING_PLAIN, out);
    /* The replay of a hang would take another minute. */
    if (!out->failure.is_found || out->failure.signal_number == SIGVTALRM) return;
    const struct cluster *c = r->simulator->cluster;
    const bool has_liveness = scenario_find(&out->scenario, FORM_LIVENESS) != nullptr;
    const bool applies[] = {
        [ENDING_WITH_LIVENESS_ACTIONS] = has_liveness && !r->is_brief,
        [ENDING_EXACT] = c->is_liveness_phase && out->failure.signal_number == 0,
        [ENDING_CRASH_WITHIN_STEP] = !has_liveness && recorder_ends_in_crash(c)};
    if (!has_liveness && applies[ENDING_EXACT] && r->liveness_statements > DEEP_STATEMENTS) {
        record_again(r, title, config, ENDING_EXACT, out);
        if (verify(r->simulator, out)) return;
        record_again(r, title, config, ENDING_PLAIN, out);
    }
    if (verify(r->simulator, out)) return;
    if (has_liveness && !r->is_brief && find_seed(r->simulator, out)) return;
    for (size_t ending = 0; ending < sizeof applies / sizeof applies[0]; ending++) {
        if (!applies[ending]) continue;
        record_again(r, title, config, (enum ending)ending, out);
        if ((has_liveness && r->is_brief) || verify(r->simulator, out)) return;
    }
    out->loses_failure = true;
}

void recording_of_run(struct simulator *s, const struct cluster_config *config,
                      struct choices *choices, const char *title, struct recording *out) {
    struct recorded r = {.simulator = s, .config = config, .choices = choices};
    record(&r, title, config, out);
}

void recording_of_saved_run(struct simulator *s, const struct cluster_config *config,
                            struct choices *choices, const char *title, struct recording *out) {
    struct recorded r = {.simulator = s, .config = config, .choices = choices, .is_brief = true};
    record(&r, title, config, out);
}

/* The checks that fire before the violation that the scenario is about. The recording turns them off,
 * because it would otherwise end at the first of them and shrink to another failure. */
static check_set earlier_checks(struct recorded probe) {
    enum check_id check;
    struct crash crash;
    if (!scenario_find_subject(probe.scenario, &check)) return 0;
    probe.options.awaited = 1 + check;
    if (crash_trap_play(probe.simulator, run, &probe, SECONDS_MAX, &crash) != 0) return 0;
    const struct violation *v = &probe.played.violation;
    return v->is_found && v->check == check ? probe.played.postponed : 0;
}

/* The recorded times are the real ones, and a variation is recorded with its own random numbers. */
static struct cluster_config recorded_config(const struct simulator *s,
                                             const struct scenario *scenario, uint64_t seed) {
    struct cluster_config config = setup_read(scenario, seed).settings.config;
    needs_scale(s->cluster->impl, &config);
    if (variation_is_wanted(scenario, seed)) variation_reseed(s->cluster->impl, seed, &config);
    /* In mode timed, the seed of the scenario is also that of its nodes. */
    const bool has_node_seed = s->cluster->impl->is_strict || node_has_machine(s->cluster->impl);
    if (config.node_seed == 0 && has_node_seed && scenario_find(scenario, FORM_MANUAL) == nullptr)
        config.node_seed = (uint32_t)seed;
    return config;
}

static void record_shrunk(struct simulator *s, const struct scenario *scenario, enum ending ending,
                          struct recording *out) {
    struct recorded r = {.simulator = s,
                         .scenario = scenario,
                         .options = {.seed = setup_seed(scenario), .is_lenient = true}};
    const struct cluster_config config = recorded_config(s, scenario, r.options.seed);
    record_once(&r, "A recorded scenario", &config, ending, out);
}

void recording_with_liveness_actions(struct simulator *s, const struct scenario *scenario,
                                     struct recording *out) {
    record_shrunk(s, scenario, ENDING_WITH_LIVENESS_ACTIONS, out);
}

void recording_with_names(struct simulator *s, const struct scenario *scenario,
                          struct recording *out) {
    record_shrunk(s, scenario, ENDING_PLAIN, out);
    if (!signature_involves_machine(&out->failure, s->cluster->impl))
        restore_texts(s, scenario, &out->scenario);
    restore_read_names(scenario, &out->scenario);
}

void recording_of_scenario(struct simulator *s, const struct scenario *scenario, uint64_t seed,
                           struct recording *out) {
    const struct cluster_config config = recorded_config(s, scenario, seed);
    const struct statement *title = scenario_find(scenario, FORM_TITLE);
    struct recorded r = {.simulator = s, .scenario = scenario, .options = {.seed = seed}};
    /* The statements of a reproducer are skipped when they are not enabled, as in the shrinker. */
    r.options.is_lenient = scenario_is_reproducer(scenario);
    check_set enabled = s->enabled;
    s->enabled &= ~earlier_checks(r);
    record(&r, title != nullptr ? scenario_text(scenario, title->name) : "A recorded scenario",
           &config, out);
    s->enabled = enabled;
}
