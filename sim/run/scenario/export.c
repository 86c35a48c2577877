/* export.c - actions as statements: each is printed by the world, and read back. */
#include "export.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "base/common/setting.h"
#include "base/common/violation.h"
#include "check/describe/action_text.h"
#include "cluster/workload/command_clients.h"
#include "cluster/world/command.h"
#include "cluster/world/perform.h"
#include "node/catalog/node_pair.h"
#include "node/machine/shared_object.h"
#include "run/scenario/liveness/pending.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/syntax/argument.h"
#include "scenario_parse.h"

typedef unsigned long long ull; /* For printf. */

/* ---- the head ---- */

__attribute__((format(printf, 2, 3))) static void add_line(struct scenario *s, const char *format,
                                                           ...) {
    char line[SCENARIO_LINE_MAX];
    struct scenario_error error;
    va_list args;
    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);
    bool is_read = scenario_parse_line(s, line, &error);
    assert(is_read || s->has_failed);
}

/* The value of one node where the option is not that of all. */
static void add_switch(struct scenario *s, const struct config_field *setting, uint32_t bits,
                       uint32_t node_count) {
    bool is_on = (bits & CONFIG_OPTION_ALL) == CONFIG_OPTION_ALL;
    if (bits == 0) return;
    if (is_on) {
        add_line(s, "set %s on", setting->name);
        return;
    }
    for (uint32_t id = 1; id <= node_count && id <= 8; id++)
        if (bits >> id % 8 & 1) add_line(s, "set n%u %s on", id, setting->name);
}

/* Only a setting that is not the default gets a line. */
static void add_setting(struct scenario *s, const struct cluster_config *config, const char *name) {
    const struct config_field *setting = config_find(name);
    struct settings defaults = setting_defaults();
    char value[80], usual[80];
    struct text v = text_begin(value, sizeof value), u = text_begin(usual, sizeof usual);
    setting_print(setting, config, &v);
    setting_print(setting, &defaults.config, &u);
    if (setting->kind == CONFIG_NODES)
        add_switch(s, setting, config_get(config, setting), config->nodes + config->spares);
    else if (strcmp(value, usual) != 0) add_line(s, "set %s %s", name, value);
}

/* An executable has options of its own instead of these settings. */
static bool is_of_protocol(const char *name) {
    static const char *const names[] = {"pre-vote", "check-quorum", "lease",  "batch-max",
                                        "window",   "chunk",        "reserve"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (strcmp(names[i], name) == 0) return true;
    return false;
}

/* The settings that a manual cluster reads, or its conversion to mode timed. */
static void add_settings(struct scenario *s, const struct cluster_config *config, bool is_server) {
    static const char *const names[] = {"election-timeout",
                                        "heartbeat",
                                        "pre-vote",
                                        "check-quorum",
                                        "lease",
                                        "batch-max",
                                        "window",
                                        "snapshot",
                                        "chunk",
                                        "reserve",
                                        "node-seed",
                                        "links",
                                        "fast-links",
                                        "disk",
                                        "observe",
                                        "command-size",
                                        "strict-names",
                                        "file-errors",
                                        "ids",
                                        "voters-min",
                                        "install-time",
                                        "byte-time",
                                        "compact-late",
                                        "garbage",
                                        "file-corruption",
                                        "large-sectors",
                                        "creation-crash",
                                        "range-syncs",
                                        "directory-order",
                                        "tcp-model",
                                        "rare-stalls",
                                        "split-writes",
                                        "socket-buffer",
                                        "tcp-timers",
                                        "pause-model",
                                        "stall-calls",
                                        "dial-model",
                                        "kernel-model",
                                        "space-model"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (!is_server || !is_of_protocol(names[i])) add_setting(s, config, names[i]);
    add_line(s, "set disk manual");
    const struct option_values *options = &config->options;
    for (uint32_t i = 0; i < options->count; i++)
        add_line(s, "set option %s %u", options->items[i].name, options->items[i].value);
    for (uint32_t i = 0; i < config->ignored.count; i++) {
        char signature[IGNORED_SIGNATURE_SIZE];
        struct text t = text_begin(signature, sizeof signature);
        ignored_add_signature(&t, config->ignored.items[i]);
        add_line(s, "ignore %s", signature);
    }
}

static void add_spares(struct scenario *s, const struct cluster_config *config) {
    char line[512];
    struct text t = text_begin(line, sizeof line);
    for (uint32_t i = 1; i <= config->spares; i++) text_add(&t, " n%u", config->nodes + i);
    if (config->spares > 0) add_line(s, "spare%s", line);
}

/* ---- actions ---- */

/* Names the packet by its type, too: then it keeps its name when packets of other types come or go.
 * The oldest one needs no number. If the same step has since dropped an older packet of the link, the
 * types no longer show which one was meant, so the statement keeps the age that its action had. */
static void name_packet(const struct cluster *c, const struct performed *p, struct statement *s) {
    const struct packet_name name = packet_name_of(c, p->packet);
    const struct packet_name link = {name.source, name.target, 0, 1};
    if (name.type == 0 || packet_nth_after(c, &link, 0, p->packet) != p->action->nth) return;
    s->word = name.type;
    s->nth = name.nth == 1 ? 0 : name.nth;
}

/* Whatever a paused node did not do is no action. Only the pause of a process changes what a delivery does. */
static bool matters(const struct cluster *c, const struct action *a) {
    if (a->type != ACTION_PAUSE && a->type != ACTION_RESUME) return true;
    return cluster_pauses_processes(c) && !(a->type == ACTION_PAUSE && a->u.stops_machine);
}

/* The actions at the beginning of the liveness phase show which nodes are outside the live quorum:
 * each of them is cut off, and then some get a link back, or all links and a disk that hangs. */
static void note_liveness(struct recorder *r, const struct cluster *c, const struct action *a) {
    if (a->type == ACTION_END_FAULTS) {
        if (r->is_exact && !c->is_manual) pending_write(c, &r->history, r->scenario);
        r->liveness_from = r->scenario->statement_count;
        r->liveness_us = c->clock_us;
    }
    if (r->liveness_from == 0 || c->is_liveness_phase) return;
    if (a->type == ACTION_JOIN) {
        r->liveness.places[a->source] = OUTSIDE_LINKED;
        r->liveness.links[a->source] = a->node;
    }
    if (a->type == ACTION_HANG) r->liveness.places[a->node] = OUTSIDE_HUNG;
}

/* A session goes by the operation that has opened it, not by the index where that entry happened to
 * be: then the scenario holds for other logs, too. */
static void name_session(struct recorder *r, const struct action *a, struct statement *s) {
    char name[40];
    struct text t = text_begin(name, sizeof name);
    for (uint32_t i = 0; i < r->history.opened_count; i++) {
        uint64_t operation = r->history.opened[i].operation;
        if (r->history.opened[i].index != a->u.request.session) continue;
        text_add(&t, "c%u.%llu", client_of(operation), (ull)number_of(operation));
        s->value = scenario_add_text(r->scenario, name, t.length);
        return;
    }
}

/* A statement for such timers would be an event of its own, and so change the run. */
static void note_overdue(struct scenario *scenario, node_id id, struct statement *s) {
    char words[40];
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "overdue timers of n%u fire", id);
    s->has_comment = true;
    s->comment = scenario_add_text(scenario, words, t.length);
}

static void record(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct recorder *r = (struct recorder *)self;
    char line[ACTION_TEXT_MAX];
    struct scenario_error error;
    client_history_observe(&r->history, c);
    if (!matters(c, p->action)) return;
    note_liveness(r, c, p->action);
    if (r->is_exact && c->is_liveness_phase) return;
    if (goal_is_settling(&c->goal)) r->stage_from = 0;
    else if (r->stage_from == 0) r->stage_from = r->scenario->statement_count;
    enum action_type type = p->action->type;
    bool may_check = type == ACTION_UPGRADE; /* Check-quorum reads clocks. */
    if (action_table[type].operand == OPERAND_UNTIL || may_check || c->impl->is_strict ||
        machine_hash(node_machine(c->impl)) != 0)
        r->needs_times = true;
    action_text(p->action, line, sizeof line);
    size_t count = r->scenario->statement_count;
    if (!scenario_parse_line(r->scenario, line, &error)) assert(r->scenario->has_failed);
    if (r->scenario->statement_count == count) return;
    struct statement *s = &r->scenario->statements[count];
    s->clause = CLAUSE_AT;
    s->clause_us = p->action->at_us;
    for (uint32_t i = 0; i < p->fact_count; i++) {
        const struct fact *fact = &p->facts[i];
        if (fact->type != FACT_STEP) continue;
        r->step_statement = count;
        if (cluster_has_fired_overdue(c, fact->node)) note_overdue(r->scenario, fact->node, s);
    }
    if (s->form == FORM_PROPOSE && s->value != 0) name_session(r, p->action, s);
    if (p->packet != nullptr) name_packet(c, p, s);
}

void recorder_begin(struct recorder *r, struct scenario *out, const char *title, const char *node,
                    const struct cluster_config *config) {
    *r = (struct recorder){.observer.observe = record,
                           .scenario = out,
                           .config = *config,
                           .needs_times = config->lease_us > 0 || config->check_quorum != 0};
    scenario_begin(out);
    client_history_begin(&r->history, out);
    add_line(out, "title \"%s\"", title);
    add_line(out, "cluster %u", config->nodes);
    add_spares(out, config);
    if (strcmp(node, "raft") != 0) add_line(out, "node %s", node);
    add_line(out, "mode manual");
    const bool is_server = strstr(node, SERVER_SUFFIX) != nullptr;
    add_settings(out, config, is_server);
    if (is_server && config->links != LINKS_TCP) add_line(out, "set links datagrams");
    add_line(out, "%s", "");
}

static text_id copy_text(const struct scenario *from, text_id text, struct scenario *to) {
    const char *words = scenario_text(from, text);
    return text == 0 ? 0 : scenario_add_text(to, words, strlen(words));
}

void recorder_copy_head(const struct scenario *from, struct scenario *to) {
    for (size_t i = 0; i < from->statement_count; i++) {
        struct statement s = from->statements[i];
        const struct scenario_item *items = scenario_items(from, &s);
        if (s.form != FORM_START && s.form != FORM_NODE_ONE) continue;
        for (uint32_t j = 0; j < s.item_count; j++) {
            struct scenario_item item = items[j];
            item.name = copy_text(from, item.name, to);
            uint32_t place = scenario_add_item(to, &item);
            if (j == 0) s.item_first = place;
        }
        s.value = copy_text(from, s.value, to);
        s.comment = 0;
        s.has_comment = false;
        scenario_add(to, &s);
    }
}

/* ---- the end ---- */

static void drop_times(struct scenario *s) {
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].clause == CLAUSE_AT) s->statements[i].clause = CLAUSE_PLAIN;
}

/* The log as ranges of one term each. */
static void expect_log(struct scenario *s, const struct cluster *c, node_id id) {
    char line[SCENARIO_LINE_MAX];
    struct text t = text_begin(line, sizeof line);
    const struct node_view *v = cluster_view(c, id);
    const void *node = cluster_node(c, id);
    for (uint64_t from = v->snapshot.index + 1, to; from <= v->last; from = to + 1) {
        uint64_t term = c->impl->entry(node, from).term;
        for (to = from; to < v->last && c->impl->entry(node, to + 1).term == term;) to++;
        text_add(&t, " %llu/%llu", (ull)term, (ull)from);
        if (to > from) text_add(&t, "..%llu/%llu", (ull)term, (ull)to);
    }
    add_line(s, "expect log n%u%s", id, v->last == v->snapshot.index ? " empty" : line);
}

static void expect_node(struct scenario *s, const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    if (!c->processes[id].is_alive) {
        add_line(s, "expect down n%u", id);
        return;
    }
    if (c->level < LEVEL_ROLE) {
        add_line(s, "expect alive n%u", id);
        return;
    }
    add_line(s, "expect role n%u %s", id, argument_roles[v->role + 1]);
    add_line(s, "expect term n%u %llu", id, (ull)v->term);
    if (v->vote == 0) add_line(s, "expect vote n%u none", id);
    else add_line(s, "expect vote n%u n%u", id, v->vote);
    if (c->level < LEVEL_LOG) return;
    add_line(s, "expect commit n%u %llu", id, (ull)v->commit);
    expect_log(s, c, id);
}

/* Moves the statements from `first` on to the head, after the title. One that names a node must
 * follow the declaration of the nodes. */
static void move_to_head(struct scenario *s, size_t first) {
    for (; first < s->statement_count && !s->has_failed; first++) {
        struct statement moved = s->statements[first];
        size_t at = 1;
        while (moved.form == FORM_SET_NODE && at < first &&
               s->statements[at - 1].form != FORM_MANUAL)
            at++;
        memmove(&s->statements[at + 1], &s->statements[at], (first - at) * sizeof moved);
        s->statements[at] = moved;
    }
}

/* In the liveness phase time passes by itself, and clients are as busy as before. */
static void add_liveness_settings(struct scenario *s, const struct cluster_config *config) {
    constexpr int TWO_THIRDS_US = 2000000 / 3; /* As in setup.c. */
    static const char *const names[] = {"latency",       "sync-time", "compact-after", "retry",
                                        "liveness-load", "wall-jump", "final-requests"};
    size_t first = s->statement_count;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) add_setting(s, config, names[i]);
    uint32_t rate = config->client_us == 0 ? 0 : TWO_THIRDS_US / config->client_us;
    if (config->client_us != 0)
        add_line(s, "workload rate %u/s clients %u", rate == 0 ? 1 : rate, config->clients);
    move_to_head(s, first);
}

/* The deadlines of the phase allow for the faults of the run, and the rate of a `workload` is rounded. */
static void add_exact_settings(struct scenario *s, const struct cluster_config *config) {
    static const char *const names[] = {"client",    "clients",  "drift",      "delay-max",
                                        "pause-max", "hang-max", "stall-limit"};
    scenario_remove(s, FORM_WORKLOAD);
    const size_t first = s->statement_count;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) add_setting(s, config, names[i]);
    move_to_head(s, first);
}

/* The goals of the liveness phase are checked only in one. Its actions are left out, unless the caller
 * wants them: the phase itself runs again. Those of a stay or a transfer are never kept, so that this
 * stage begins again with the same leader. */
static void end_with_liveness(struct recorder *r, const struct cluster *c) {
    struct scenario *s = r->scenario;
    if (!r->keeps_liveness) s->statement_count = r->liveness_from;
    else if (r->stage_from > r->liveness_from) s->statement_count = r->stage_from;
    node_set left = cluster_ids(c) & ~c->live_quorum;
    FOR_EACH_NODE (id, r->keeps_liveness ? left : c->goal.agenda.outside) {
        enum outside_place place = r->liveness.places[id];
        if (place == OUTSIDE_LINKED) add_line(s, "outside n%u link n%u", id, r->liveness.links[id]);
        else add_line(s, place == OUTSIDE_HUNG ? "outside n%u hung" : "outside n%u", id);
    }
    liveness_script_write(&c->goal.agenda, s);
    if (r->is_exact && c->goal.is_idle) add_line(s, "finally idle");
    add_line(s, c->goal.agenda.has_stay ? "liveness steady" : "liveness");
    struct statement *liveness = &s->statements[s->statement_count - 1];
    liveness->node = c->goal.agenda.target;
    liveness->source = c->goal.agenda.follower;
    liveness->count = c->goal.agenda.removals;
    if (r->is_exact) {
        liveness->clause = CLAUSE_AT;
        liveness->clause_us = r->liveness_us;
        r->needs_times = true;
    } else {
        if (c->goal.is_idle) r->config.client_us = 0;
        r->config.final_requests = goal_has_final_requests(&c->goal);
    }
    add_liveness_settings(s, &r->config);
    if (r->is_exact) add_exact_settings(s, &r->config);
}

/* The checks `contract` and `transfer` also apply apart from the goals of that phase. */
static bool is_goal(const struct cluster *c, int check) {
    if (check == CHECK_CONTRACT) return client_waits_for_misdirected_reply(c);
    if (check == CHECK_TRANSFER) return goal_is_transferring(&c->goal);
    return check == CHECK_STABILITY || check == CHECK_PROGRESS || check == CHECK_READ_COMPLETION ||
           check == CHECK_REQUEST_COMPLETION;
}

/* The node seed of a built-in node decides nothing but the commands for its state machine. */
static void drop_node_seed(struct scenario *s) {
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *set = &s->statements[i];
        if (set->form != FORM_SET || strcmp(scenario_text(s, set->name), "node-seed") != 0)
            continue;
        memmove(&s->statements[i], &s->statements[i + 1],
                (--s->statement_count - i) * sizeof s->statements[0]);
        return;
    }
}

static bool needs_node_seed(const struct cluster *c, int check) {
    bool is_of_machine = check >= 0 && (CHECK_OF_MACHINES >> check & 1) != 0;
    return c->impl->is_strict || node_has_machine(c->impl) || is_of_machine;
}

/* A hosted node may compact by itself, even in manual mode. */
static void add_host_settings(struct recorder *r, const struct cluster *c) {
    size_t first = r->scenario->statement_count;
    if (node_facts(c->impl)->has_own_snapshots)
        add_setting(r->scenario, &r->config, "compact-after");
    move_to_head(r->scenario, first);
}

bool recorder_ends_in_crash(const struct cluster *c) {
    const struct step_record *step = &c->record;
    return step->effects != nullptr && !c->processes[step->node].is_alive;
}

static bool is_tear(const struct statement *s) {
    return s->form == FORM_TEAR || s->form == FORM_TEAR_FILE || s->form == FORM_TEAR_END;
}

/* The crash and its tears go before the statement of the step, and are planned for its end. */
static void move_crash_into_step(struct recorder *r, node_id id) {
    struct statement *all = r->scenario->statements;
    for (size_t to = r->step_statement, i = to + 1; i < r->scenario->statement_count; i++) {
        struct statement moved = all[i];
        if (moved.node != id || (moved.form != FORM_CRASH && !is_tear(&moved))) continue;
        if (moved.form == FORM_CRASH) {
            moved.form = FORM_CRASH_BEFORE;
            moved.word = CRASH_END;
        }
        memmove(&all[to + 1], &all[to], (i - to) * sizeof moved);
        all[to++] = moved;
    }
}

void recorder_end(struct recorder *r, const struct cluster *c, int check) {
    if (r->crashes_within_step) move_crash_into_step(r, c->record.node);
    if (r->is_exact ? c->is_liveness_phase : is_goal(c, check) && r->liveness_from > 0)
        end_with_liveness(r, c);
    else add_host_settings(r, c);
    if (!needs_node_seed(c, check)) drop_node_seed(r->scenario);
    if (!r->needs_times) drop_times(r->scenario);
    add_line(r->scenario, "%s", "");
    if (check >= 0) {
        add_line(r->scenario, "expect violation %s", check_table[check].name);
        return;
    }
    for (node_id id = 1; id <= cluster_count(c); id++) expect_node(r->scenario, c, id);
}

void recorder_end_by_death(struct recorder *r, const struct cluster *c) {
    const struct performed last = {
        .action = &c->action.unfinished,
        .packet = c->action.unfinished.slot != 0 ? &c->action.packet.packet : nullptr};
    if (last.action->type != ACTION_TYPE_COUNT) {
        /* The probe that follows a crash within the step may have died of what that crash left. */
        struct action planned[ACTION_PLANNED_CRASH_MAX];
        const uint32_t count = action_planned_crash(c, planned);
        for (uint32_t i = 0; i < count; i++)
            record(&r->observer, c, &(struct performed){.action = &planned[i]});
        record(&r->observer, c, &last);
    }
    add_host_settings(r, c);
    if (!r->needs_times) drop_times(r->scenario);
    add_line(r->scenario, "%s", "");
    add_line(r->scenario, "expect death");
}
