/* scenario_play.c - runs the statements in order. Each one lets time pass, performs actions
 * (player_action.h) or evaluates a condition (condition.h). */
#include "scenario_play.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "check/describe/performed_text.h"
#include "check_list.h"
#include "cluster/engine/engine.h"
#include "cluster/liveness/goal.h"
#include "cluster/world/command.h"
#include "cluster/world/link_quality.h"
#include "cluster/world/wire/wire_traffic.h"
#include "key_value/final_reads/final_reads.h"
#include "key_value/rules/miss.h"
#include "key_value/scenario/kv_statement.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/node_pair.h"
#include "player_action.h"
#include "player_alias.h"
#include "player_elect.h"
#include "player_load.h"
#include "player_settle.h"
#include "run/scenario/conditions/condition.h"
#include "run/scenario/conditions/empty_wait.h"
#include "run/scenario/conditions/list_condition.h"
#include "run/scenario/idle/idle_period.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/liveness/pending.h"

/* ---- time ---- */

static uint64_t now_us(const struct player *p) { return p->simulator->cluster->clock_us; }
static uint64_t after(const struct player *p, uint64_t us) { return now_us(p) + player_us(p, us); }

/* Settles the cluster until the condition holds. With `tick`, the node's timer fires whenever
 * nothing else is left to do. */
static void settle_until(struct player *p, const struct statement *s) {
    const struct cluster *c = p->simulator->cluster;
    const node_id id = s->ticked;
    for (int ticks = 0; player_settle(p, cluster_ids(c), s) == nullptr; ticks++) {
        condition_poll(p, s);
        if (id == 0 || ticks == PLAYER_TICKS_MAX || p->has_ended || condition_holds(p, s)) return;
        bool leads = cluster_view(c, id)->role == NODE_LEADER;
        struct action fire = {.type = leads ? ACTION_HEARTBEAT : ACTION_TIMEOUT, .node = id};
        if (player_act(p, &fire) != ACTION_OK) return;
    }
}

/* Runs until the condition holds, but only up to that time or, in mode manual, while something waits. */
static void run_until(struct player *p, const struct statement *s, uint64_t until_us) {
    const struct cluster *c = p->simulator->cluster;
    if (c->is_manual) settle_until(p, s);
    do condition_poll(p, s);
    while (!c->is_manual && !condition_holds(p, s) && player_run_event(p, until_us));
}

/* ---- the liveness phase ---- */

/* The client history, the symptom and the waits follow the liveness phase, which run_resume() drives. */
struct liveness_observer {
    struct observer observer; /* First: the observer is this. */
    struct player *player;
};

static void observe_liveness(struct observer *self, const struct cluster *c,
                             const struct performed *performed) {
    (void)performed;
    struct player *p = ((struct liveness_observer *)self)->player;
    client_history_observe(&p->history, c);
    player_observe_symptom(p);
    if (p->after_step != nullptr) p->after_step(p);
}

/* Nodes that crashed come back, unless they were stopped or have lost their vote, and nodes that were
 * paused go on. */
static void revive(struct player *p) {
    struct cluster *c = p->simulator->cluster;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        struct action resume = {.type = ACTION_RESUME, .node = id};
        if (c->processes[id].resume_us > c->clock_us) player_act(p, &resume);
    }
    c->gone = p->stopped | c->unrecoverable;
}

static void run_liveness(struct player *p, const struct statement *s) {
    struct cluster *c = p->simulator->cluster;
    struct liveness_observer observer = {.observer = {observe_liveness, c->observer}, .player = p};
    struct run_result result;
    link_quality_restore(c, cluster_ids(c), cluster_ids(c));
    revive(p);
    if (p->has_ended) return;
    p->planned.count = 0;
    if (c->is_manual) pending_release(p);
    else pending_release_workload(p);
    if (s->set != 0) p->liveness.outside |= cluster_ids(c) & ~s->set;
    p->liveness.agenda.has_stay = s->has_option || s->source != 0;
    p->liveness.agenda.follower = s->source;
    p->liveness.agenda.removals =
        s->count < cluster_count(c) ? (uint32_t)s->count : cluster_count(c);
    p->liveness.agenda.target = s->node;
    c->choices = &p->liveness.choices;
    c->observer = &observer.observer;
    run_resume(p->simulator, &result);
    c->observer = observer.observer.next;
    p->has_ended = result.outcome != RUN_PASSED;
    if (s->time_us == 0 || result.liveness_us <= player_us(p, s->time_us) || p->has_ended) return;
    struct text t = text_begin(p->result->text, sizeof p->result->text);
    text_add(&t, "it took ");
    text_add_seconds(&t, result.liveness_us);
    p->result->outcome = PLAY_UNMET;
}

/* ---- statements ---- */

static void fail(struct player *p, enum play_outcome outcome, const char *why) {
    if (p->options->is_lenient || (p->is_regression_test && outcome == PLAY_IMPOSSIBLE)) {
        p->result->skipped++;
        if (p->options->played != nullptr)
            p->options->played[p->result->statement].is_skipped = true;
        return;
    }
    p->result->outcome = outcome;
    struct text t = text_begin(p->result->text, sizeof p->result->text);
    text_add(&t, "%s", why);
    if (p->overdue_node != 0 && !p->is_reproducer)
        text_add(&t,
                 "; overdue timers of n%u fired in line %u, because its tasks wake by the clock",
                 p->overdue_node, p->overdue_line);
}

/* Continues until the deadline of a leader that has committed its own removal. */
static void await_handover(struct player *p) {
    constexpr int ELECTIONS_MAX = 8;
    struct cluster *c = p->simulator->cluster;
    if (!checks_await_handover(p->simulator->checks)) return;
    player_act(p, &(struct action){.type = ACTION_HEAL});
    if (c->is_manual) pending_release(p);
    const uint64_t until_us = now_us(p) + ELECTIONS_MAX * goal_election_us(c);
    while (checks_await_handover(p->simulator->checks) && player_run_event(p, until_us)) continue;
}

/* These two checks give a node time after its wrong step, so a scenario about one of them lets that time pass. */
static void conclude(struct player *p) {
    struct checks *checks = p->simulator->checks;
    const enum scenario_ending ending = p->scenario->ending;
    enum check_id check;
    const bool is_about_deadline = scenario_find_subject(p->scenario, &check) &&
                                   (check == CHECK_CONFIGURATION || check == CHECK_ACKNOWLEDGED);
    if (ending == ENDING_AT_ONCE && !is_about_deadline) return;
    if (p->options->is_lenient) {
        if (is_about_deadline && check == CHECK_CONFIGURATION) await_handover(p);
        return;
    }
    await_handover(p);
    if (!p->has_ended) checks_end_reproducer(checks);
    const bool is_undecided = checks_undecided(checks) != nullptr && ending == ENDING_NEEDS_EFFECTS;
    if (checks_violation(checks) != nullptr || is_undecided) p->has_ended = true;
}

static void report_symptom(struct player *p) {
    player_observe_symptom(p); /* In the liveness phase, the checks see each step after it. */
    if (p->has_ended || p->options->is_lenient || !p->symptom.is_seen) return;
    p->result->outcome = PLAY_UNDECIDED;
    snprintf(p->result->text, sizeof p->result->text,
             "%s; run a campaign, and replace this test by its finding, if it has one",
             p->scenario->symptom.reason);
}

/* Evaluates the condition now, and after each event until then. A line with `not` may lack its node at some of these
 * moments, but not at all of them. */
static enum truth evaluate_until(struct player *p, const struct statement *s, uint64_t until_us) {
    bool has_held = false;
    do {
        const enum truth truth = condition_evaluate(p, s, nullptr);
        if (truth == TRUTH_TRUE) has_held = true;
        else if (truth == TRUTH_FALSE || !s->is_negated) return truth;
        if (!player_run_event(p, until_us)) break;
        condition_poll(p, s);
    } while (!p->has_ended);
    return has_held || p->has_ended ? TRUTH_TRUE : TRUTH_NO_SUBJECT;
}

/* The condition must hold now, and for the time after `for`. A lenient play takes the same time. */
static void require(struct player *p, const struct statement *s) {
    char is[sizeof p->result->text] = "";
    struct text text = text_begin(is, sizeof is);
    const bool lasts = !p->simulator->cluster->is_manual && s->hold_us != 0;
    const uint64_t from_us = now_us(p), events = p->simulator->cluster->events;
    if (p->has_ended) return;
    const enum truth truth = lasts && !p->options->is_lenient
                                 ? evaluate_until(p, s, after(p, s->hold_us))
                                 : condition_evaluate(p, s, nullptr);
    if (truth == TRUTH_TRUE) {
        list_condition_note_met(p, s);
        if (lasts && p->options->is_lenient) player_run(p, after(p, s->hold_us));
        if (empty_wait_problem(p) != nullptr) fail(p, PLAY_UNMET, empty_wait_problem(p));
        return;
    }
    if (truth == TRUTH_NO_SUBJECT && s->is_negated) {
        text_add(&text, "the line tests nothing, because ");
    } else if (p->simulator->cluster->events != events) {
        text_add(&text, "after ");
        text_add_seconds(&text,
                         (now_us(p) - from_us) * p->written_us / player_us(p, p->written_us));
        text_add(&text, ", ");
    }
    condition_evaluate(p, s, &text);
    fail(p, PLAY_UNMET, is);
}

/* A lenient play ignores the result, but takes the same time. */
static void expect(struct player *p, const struct statement *s) {
    const bool is_end = s->form == FORM_VIOLATION || s->form == FORM_NO_VIOLATION;
    if (is_end) conclude(p);
    if (is_end) report_symptom(p);
    const bool is_timed = !p->simulator->cluster->is_manual;
    if (is_timed && s->clause_us != 0) run_until(p, s, after(p, s->clause_us));
    else condition_poll(p, s);
    if (!p->options->is_lenient) require(p, s);
    else if (is_timed && s->hold_us != 0 && !p->has_ended) player_run(p, after(p, s->hold_us));
}

static void expect_no_growth(struct player *p, const struct statement *s) {
    char is[300] = "";
    struct text text = text_begin(is, sizeof is);
    if (!idle_period_run(p, player_us(p, s->clause_us), &text) && !p->options->is_lenient)
        fail(p, PLAY_UNMET, is);
}

/* The role after `tick` is resolved once, and those of the condition after each step. */
static void wait_until(struct player *p, const struct statement *written) {
    struct statement s = *written, ticked = {.node = written->ticked};
    const char *problem = player_resolve(p, &ticked);
    if (problem != nullptr) {
        fail(p, PLAY_IMPOSSIBLE, problem);
        return;
    }
    s.ticked = ticked.node;
    run_until(p, &s, after(p, s.clause_us));
    require(p, &s);
}

/* Returns nullptr, or why the roles of the statement keep it from having any effect. */
static const char *check_roles(const struct statement *written, const struct statement *s) {
    const enum action_type type = grammar_table[s->form].action;
    if (type == ACTION_TYPE_COUNT) return nullptr;
    if (action_table[type].needs_down && written->node > NODE_MAX &&
        written->node < SCENARIO_FIRST_NAME)
        return "a role stands for a live node; name the node before it crashes, as in 'let old = "
               "leader', 'crash old' and 'restart old'";
    const alias_set wide = alias_bit(SCENARIO_FOLLOWERS) | alias_bit(SCENARIO_EVERY_NODE);
    const bool has_roles = ((written->set_aliases | written->other_aliases) & ~wide) != 0;
    if (has_roles && action_table[type].operand == OPERAND_LINKS &&
        ((s->set & ~s->other) == 0 || (s->other & ~s->set) == 0))
        return "it cuts no link, because a node in both sets keeps its links; write the other "
               "nodes as in 'partition {leader} rest'";
    return nullptr;
}

/* Returns nullptr, or why the statement is not possible. */
static const char *act_once(struct player *p, const struct statement *written) {
    struct statement s = *written;
    const char *problem = player_resolve(p, &s);
    if (problem == nullptr) problem = check_roles(written, &s);
    if (problem != nullptr) return problem;
    switch (s.form) {
    case FORM_RUN: player_run(p, after(p, s.time_us)); return nullptr;
    case FORM_LIVENESS: run_liveness(p, &s); return nullptr;
    case FORM_ELECT: return player_elect(p, &s);
    case FORM_LOAD: return player_load(p, &s);
    default: return player_do(p, &s);
    }
}

/* A list of commands needs all of them. */
static const char *act_for_each_command(struct player *p, const struct statement *written) {
    struct command_cursor at = {0};
    const char *problem = nullptr;
    for (text_id name; problem == nullptr && !p->has_ended &&
                       (name = player_next_command(p, written, &at)) != 0;) {
        const struct statement one = player_for_command(written, name);
        problem = act_once(p, &one);
    }
    return problem;
}

/* An action for a set of nodes is possible if it is so for any of them, like `crash all`. */
static const char *act(struct player *p, const struct statement *written) {
    if (statement_has(written, TRAIT_EACH_COMMAND)) return act_for_each_command(p, written);
    const char *problem = nullptr;
    bool is_possible = false;
    FOR_EACH_NODE (id, player_each_node(p, written)) {
        if (p->has_ended) break;
        const struct statement one = player_for_node(written, id);
        problem = act_once(p, &one);
        is_possible |= problem == nullptr;
    }
    return is_possible ? nullptr : problem;
}

/* A pause that ends with its instant also holds back the events that are already due, such as the rest of a start. */
static bool pauses_instant(const struct statement *s) {
    return s->form == FORM_PAUSE && s->clause == CLAUSE_AT && s->time_us == s->clause_us + 1;
}

/* False: that time has already passed. */
static bool pass_time(struct player *p, const struct statement *s) {
    if (s->clause != CLAUSE_AT && s->clause != CLAUSE_AFTER) return true;
    uint64_t until_us =
        s->clause == CLAUSE_AT ? player_us(p, s->clause_us) : after(p, s->clause_us);
    if (until_us < now_us(p)) return false;
    if (until_us > now_us(p) || !pauses_instant(s)) player_run(p, until_us);
    return true;
}

static void play(struct player *p, const struct statement *s) {
    if (s->form == FORM_NO_GROWTH && !p->simulator->cluster->is_manual) {
        expect_no_growth(p, s);
        return;
    }
    if (s->clause == CLAUSE_EXPECT) {
        expect(p, s);
        return;
    }
    if (s->clause == CLAUSE_UNTIL) {
        wait_until(p, s);
        return;
    }
    struct cluster *c = p->simulator->cluster;
    uint64_t before_us = now_us(p);
    if (!pass_time(p, s)) {
        fail(p, PLAY_IMPOSSIBLE, "that time has already passed");
        return;
    }
    if (p->has_ended || s->form == FORM_NONE || statement_has(s, TRAIT_SETUP_MARK)) return;
    const char *problem = act(p, s);
    if (problem == nullptr) return;
    /* A line that is passed over takes no time, either: the rest is the same without it. */
    if (c->is_manual) c->clock_us = before_us;
    fail(p, PLAY_IMPOSSIBLE, problem);
}

/* ---- the beginning ---- */

/* Entries that the file does not name have a command that follows from index and term, so that
 * equal entries of two nodes are equal. */
static struct node_entry entry_of(struct player *p, const struct scenario_item *item,
                                  uint64_t index) {
    struct node_entry entry = {.term = item->term, .type = NODE_COMMAND};
    if (item->voters != 0) {
        entry.type = NODE_MEMBERS;
        entry.members.voters = item->voters & cluster_ids(p->simulator->cluster);
    } else if (item->name != 0) {
        entry.command = client_history_begin_with(&p->history, p->scenario, item);
        player_name(p, entry.command, item->name);
    } else {
        entry.command = command_preloaded(item->term, index);
    }
    return entry;
}

static void fill_disk(struct player *p, const struct statement *s) {
    struct cluster *c = p->simulator->cluster;
    const struct scenario_item *items = scenario_items(p->scenario, s);
    struct node_entry entries[NODE_LOG_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->item_count; i++)
        for (uint64_t index = items[i].index; index <= items[i].index_last; index++)
            entries[count++] = entry_of(p, &items[i], index);
    if (s->node > cluster_count(c)) return;
    if (node_facts(c->impl)->has_own_files) {
        p->result->statement = p->next - 1;
        fail(p, PLAY_IMPOSSIBLE, "a scenario cannot write the files of a node of host.h");
        return;
    }
    cluster_fill(c, s->node, s->term, s->source, entries, count);
    player_observe(p);
}

static void check_played_option(struct player *p, const struct statement *s) {
    char problem[sizeof p->result->text];
    struct text t = text_begin(problem, sizeof problem);
    const char *name = scenario_text(p->scenario, s->name);
    if (declared_options_accept(p->simulator->cluster->impl, name, s->option_value, &t)) return;
    p->result->statement = p->next - 1;
    fail(p, PLAY_IMPOSSIBLE, problem);
}

/* Another check may find the same bug sooner, so a scenario that expects a
 * violation runs on until that very check fires. Returns 1 + the check; 0: there is none. */
static uint32_t awaited_check(const struct player *p) {
    if (p->options->is_lenient) return p->options->awaited;
    const struct statement *last = scenario_find(p->scenario, FORM_VIOLATION);
    return last != nullptr ? last->word : 0;
}

/* A panic counts as a death, because it is one for a node that does not report it. */
static bool expects_death(const struct player *p) {
    return scenario_find(p->scenario, FORM_DEATH) != nullptr;
}

static bool is_head(const struct statement *s) {
    return grammar_table[s->form].kind == KIND_HEAD ||
           (s->form == FORM_NONE && s->clause == CLAUSE_PLAIN);
}

/* A random run sets each node's clocks before it starts the node, so its scenario begins with those
 * actions, at time 0. */
static struct wall_skews first_skews(const struct player *p) {
    struct wall_skews skews = {0};
    for (size_t i = 0; i < p->scenario->statement_count; i++) {
        const struct statement *s = &p->scenario->statements[i];
        if (is_head(s)) continue;
        if (s->clause != CLAUSE_AT || s->clause_us != 0) break;
        if (s->form == FORM_CLOCK_SLOW || pauses_instant(s)) continue;
        if (s->form != FORM_WALL_FORWARD && s->form != FORM_WALL_BACK) break;
        if (s->node > NODE_MAX) break;
        uint64_t size_us = player_us(p, s->time_us);
        if (size_us > WALL_AHEAD_US_MAX || skews.ahead_us[s->node] != 0) break;
        skews.ahead_us[s->node] = s->form == FORM_WALL_BACK ? -(int64_t)size_us : (int64_t)size_us;
    }
    return skews;
}

static void begin(struct player *p) {
    struct simulator *sim = p->simulator;
    struct cluster_config *config = &p->setup.settings.config;
    const struct node_impl *impl = sim->cluster->impl;
    bool has_node_seed = impl->is_strict || node_has_machine(impl);
    if (config->node_seed == 0 && has_node_seed && !p->setup.is_manual)
        config->node_seed = (uint32_t)p->setup.seed;
    /* The datagrams of an executable keep their order, unless the scenario sets `links`. */
    if (node_facts(impl)->is_segment != nullptr && !p->setup.settings.assigned.links)
        config->links = LINKS_TCP;
    check_set listed = check_list_read(p->scenario);
    /* The lines `check` of a known bug select its symptoms, and must not hide a panic. */
    bool is_known_bug = scenario_find(p->scenario, FORM_FOUND) != nullptr;
    if (expects_death(p) || is_known_bug) listed |= check_bit(CHECK_PANIC);
    checks_reset(sim->checks, sim->enabled & listed, config);
    if (sim->warnings != nullptr) checks_pass_warnings(sim->checks, sim->warnings);
    const struct operation_names names = player_operation_names(p);
    checks_use_names(sim->checks, &names);
    uint32_t awaited = awaited_check(p);
    if (awaited != 0) checks_await(sim->checks, (enum check_id)(awaited - 1));
    choices_random(&p->choices, p->setup.seed, &p->setup.probabilities, nullptr);
    sim->cluster->is_scripted = true;
    sim->cluster->has_scripted_changes = scenario_find(p->scenario, FORM_RECONFIGURE) != nullptr;
    sim->cluster->has_scripted_commands = scenario_find(p->scenario, FORM_PROPOSE) != nullptr ||
                                          scenario_find(p->scenario, FORM_LOAD) != nullptr ||
                                          scenario_find(p->scenario, FORM_READ) != nullptr;
    const struct wall_skews skews = first_skews(p);
    if (p->setup.is_manual) cluster_reset_skewed(sim->cluster, config, &skews);
    else cluster_reset(sim->cluster, config, &p->choices);
    kv_statement_reserve(p->scenario, sim->cluster);
    pending_hold_workload(p);
    p->result->in_force = guarantees_in_force(sim->cluster);
    p->result->broken = guarantees_broken_by_config(sim->cluster);
    player_observe(p);
    player_finish_events(p);
}

/* ---- the end ---- */

/* The totals describe the run up to its violation, so the final reads of a store do not count. */
static void note_totals_and_read(struct player *p) {
    struct simulator *s = p->simulator;
    if (p->has_totals) return;
    p->result->steps = s->cluster->steps;
    p->result->clock_us = s->cluster->clock_us;
    p->result->digest = s->cluster->digest;
    if (!final_reads_run(s->cluster, s->checks, s->heartbeat)) return;
    p->has_ended = p->has_totals = checks_violation(s->checks) != nullptr;
}

/* No statement is left that could overwrite the key of an ignored miss. */
static void check_ignored_miss(struct player *p) {
    if (p->has_ended || p->result->outcome != PLAY_PASSED) return;
    miss_report_ignored(p->simulator->checks);
    note_totals_and_read(p);
}

/* The run has ended before the statements have. */
static void report_early_end(struct player *p) {
    struct play_result *result = p->result;
    const struct violation *violation = checks_violation(p->simulator->checks);
    const char *undecided = checks_undecided(p->simulator->checks);
    if (violation == nullptr) {
        result->outcome = PLAY_UNDECIDED;
        snprintf(result->text, sizeof result->text, "%s",
                 undecided != nullptr ? undecided : "the run takes too many events");
        return;
    }
    const struct scenario *s = p->scenario;
    const struct statement *last = scenario_find(s, FORM_VIOLATION);
    bool is_expected = last != nullptr && last->word == violation->check + 1;
    if (violation->check == CHECK_PANIC && expects_death(p)) is_expected = true;
    result->violation = *violation;
    if (is_expected && !p->options->is_lenient) return;
    result->outcome = PLAY_VIOLATED;
    snprintf(result->text, sizeof result->text, "%s", violation->text);
}

/* The awaited check has not fired, so the first violation of another check is the failure. The trace
 * and the nodes are those of the end of the run, and the text says so. */
static void report_postponed(struct player *p) {
    struct play_result *result = p->result;
    result->violation = *checks_postponed(p->simulator->checks);
    result->outcome = PLAY_VIOLATED;
    result->statement = p->postponed_at;
    snprintf(result->text, sizeof result->text,
             "%s (at step %llu; the run continued, but %s did not fire)", result->violation.text,
             (unsigned long long)result->violation.step, check_table[awaited_check(p) - 1].name);
}

/* A scenario may be the test of a rule that has not seen its end, unless it ignores the warning at
 * which the rules have given up. */
static void report_lost_track(struct player *p) {
    const char *reason = checks_lost_track(p->simulator->checks);
    if (reason == nullptr || p->has_ended || checks_lost_track_on_request(p->simulator->checks))
        return;
    p->result->outcome = PLAY_UNDECIDED;
    snprintf(p->result->text, sizeof p->result->text, "%s", reason);
}

void scenario_play_begin(struct player *p, struct simulator *simulator,
                         const struct scenario *scenario, const struct play_options *options,
                         struct play_result *out) {
    player_begin(p, simulator, scenario, options, out);
    begin(p);
}

void scenario_play_to(struct player *p, size_t count) {
    struct play_result *out = p->result;
    const struct checks *checks = p->simulator->checks;
    while (p->next < count && out->outcome == PLAY_PASSED) {
        const struct statement *s = &p->scenario->statements[p->next++];
        if (p->options->played != nullptr)
            played_begin(&p->log, p->simulator->cluster, s, &p->options->played[p->next - 1]);
        if (checks_postponed(checks) == nullptr) p->postponed_at = p->next - 1;
        if (s->form == FORM_START) fill_disk(p, s);
        if (s->form == FORM_SET_OPTION) check_played_option(p, s);
        if (is_head(s)) continue;
        out->statement = p->next - 1;
        if (s->form == FORM_VIOLATION) check_ignored_miss(p);
        if (p->has_ended) break;
        if (!p->options->is_lenient) empty_waits_update(p);
        play(p, s);
        if (p->has_ended) break;
    }
    if (p->next == p->scenario->statement_count) check_ignored_miss(p);
    note_totals_and_read(p);
    if (p->has_ended && out->outcome == PLAY_PASSED) report_early_end(p);
    out->postponed = checks_postponed_set(checks);
    bool is_over = out->outcome != PLAY_PASSED || p->next == p->scenario->statement_count;
    if (is_over) report_lost_track(p);
    if (is_over && out->postponed != 0 && checks_violation(checks) == nullptr) report_postponed(p);
}

void scenario_play(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                   const struct play_options *options, struct play_result *out) {
    scenario_play_begin(p, simulator, scenario, options, out);
    scenario_play_to(p, scenario->statement_count);
    if (!options->is_lenient && out->outcome == PLAY_PASSED && !p->has_ended)
        wire_traffic_conclude(simulator->cluster);
}
