/* history.c - turns the statements of history.h into actions. */
#include "history.h"

#include <criterion/criterion.h>
#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/setting.h"
#include "check/describe/stall_report.h"
#include "check/rules/check.h"
#include "check/rules/rules.h"
#include "cluster/engine/engine.h"
#include "cluster/world/command.h"
#include "key_value/requests/kv_state.h"
#include "key_value/rules/miss.h"
#include "node/catalog/node_hosted.h"
#include "node/host/host_flags.h"
#include "puppet.h"

constexpr int STATEMENT_SIZE = 500;
constexpr int VERDICT_SIZE = 4000;

static struct checks *checks, *plain_checks;
static struct cluster *cluster;
static struct run {
    struct host_impl declared;
    struct node_facts facts;
    struct node_impl impl;
    struct settings settings;
    check_set enabled;
    const struct check *awaited;
    const struct machine_impl *machine;
    bool has_model, passes_warning;
    struct passed_warnings passed;
    char creation[STATEMENT_SIZE];
    uint64_t read_count, watch_count;
    const char *refusal; /* Why the cluster or a node has not done what a statement says. */
} run;

static void play(const char *statement);

/* NOLINTNEXTLINE(misc-no-recursion): Some statements stand for others. */
__attribute__((format(printf, 1, 2))) static void play_text(const char *format, ...) {
    char statement[STATEMENT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(statement, sizeof statement, format, arguments);
    va_end(arguments);
    play(statement);
}

/* ---- the description of the run ---- */

static bool declare_flag(struct words *w) {
    uint32_t *const sets[] = {&run.declared.capabilities, &run.declared.requirements,
                              &run.declared.variations};
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++) {
        char word[STATEMENT_SIZE] = "";
        const char *name = flag->name + strlen("HOST_");
        for (size_t i = 0; name[i] != 0; i++)
            word[i] = (char)(name[i] == '_' ? '-' : tolower(name[i]));
        if (!words_take(w, word)) continue;
        *sets[flag->kind] |= flag->bit;
        return true;
    }
    return false;
}

static void declare(struct words *w) {
    run.declared.level = (uint32_t)words_number(w, "");
    bool names_leader = false;
    while (!words_are_over(w)) {
        if (words_take(w, "decoder"))
            run.facts.decoder = puppet_decoder(!words_take(w, "some-voters"));
        else if (words_take(w, "store")) puppet_declare_store(&run.declared);
        else if (words_take(w, "watches")) run.declared.kv_types |= HOST_KV_WATCH;
        else if (words_take(w, "repeats-writes")) run.facts.repeats_writes = true;
        else if (words_take(w, "names-leader")) names_leader = true;
        else if (words_take(w, "quorums")) {
            const uint64_t voters = words_number(w, "");
            run.declared.election_quorum[voters] = (uint8_t)words_number(w, "");
            run.declared.commit_quorum[voters] = (uint8_t)words_number(w, "");
        } else if (!declare_flag(w)) words_reject(w);
    }
    if (!names_leader) run.declared.leader = nullptr;
    run.declared.first_index = 100;
}

static enum check_id read_check(struct words *w) {
    for (enum check_id check = 0; check < CHECK_COUNT; check++)
        if (words_take(w, check_table[check].name)) return check;
    words_reject(w);
}

static bool describe_run(struct words *w) {
    if (words_take(w, "level")) declare(w);
    else if (words_take(w, "ignore"))
        cr_assert_null(ignored_parse(&run.settings.config.ignored, words_any(w)));
    else if (words_take(w, "pass a warning")) run.passes_warning = true;
    else if (words_take(w, "without exemption")) cr_assert(exemption_disable(words_any(w)));
    else if (words_take(w, "without")) run.enabled &= ~check_bit(read_check(w));
    else if (words_take(w, "machine")) {
        run.machine = puppet_machine(words_take(w, "with files"));
        run.has_model = words_take(w, "with a model");
    } else if (words_take(w, "await")) run.awaited = &check_table[read_check(w)];
    else if (words_take(w, "created:")) {
        snprintf(run.creation, sizeof run.creation, "%s", w->at);
        w->at += strlen(w->at);
    } else if (words_take(w, "set")) {
        char problem[STATEMENT_SIZE];
        struct text t = text_begin(problem, sizeof problem);
        const struct config_field *field = config_find(words_any(w));
        cr_assert_not_null(field);
        cr_assert(setting_apply(field, 0, words_any(w), &run.settings, &t), "%s", problem);
    } else return false;
    return true;
}

/* ---- actions ---- */

static bool is_over(void) {
    return checks_violation(checks) != nullptr || checks_undecided(checks) != nullptr;
}

static bool try_action(struct action action) {
    if (is_over()) return false;
    if (action.at_us == 0) action.at_us = cluster->clock_us;
    const bool is_possible = cluster_perform(cluster, &action) == ACTION_OK;
    checks_observe(checks, cluster, &cluster->record);
    return is_possible;
}

static void perform(struct action action) {
    if (!try_action(action) && !is_over()) run.refusal = "an action is impossible";
}

static void finish_event(node_id id, bool awaits_sync) {
    puppet_direct(nullptr);
    while (cluster->processes[id].is_alive && !is_over()) {
        if (cluster->processes[id].has_more)
            perform((struct action){.type = ACTION_CONTINUE, .node = id});
        else if (!awaits_sync ||
                 !try_action((struct action){.type = ACTION_SYNC, .node = id, .u.count = 1}))
            return;
    }
}

static void begin(void) {
    const struct cluster_config *config = &run.settings.config;
    const char *problem = node_hosted_make(&run.declared, &run.impl);
    if (problem == nullptr) problem = config_problem(config);
    cr_assert_null(problem, "%s", problem);
    node_facts_fill(&run.impl, run.facts);
    run.impl.name = "puppet";
    cluster = cluster_new(&run.impl);
    /* New checks are slow to map, but those with a state machine keep it for good. */
    if (plain_checks == nullptr) plain_checks = checks_new();
    checks = run.machine != nullptr ? checks_new() : plain_checks;
    if (run.machine != nullptr)
        cr_assert(
            checks_add_machine(checks, run.machine, run.has_model ? run.machine : nullptr, true));
    checks_reset(checks, run.enabled, config);
    if (run.awaited != nullptr) checks_await(checks, (enum check_id)(run.awaited - check_table));
    if (run.passes_warning) checks_pass_warnings(checks, &run.passed);
    puppet_direct(run.creation);
    checks_observe(checks, cluster, cluster_reset_manual(cluster, config));
    FOR_EACH_NODE (id, cluster_ids(cluster)) finish_event(id, true);
}

/* ---- events ---- */

static uint32_t count_packets(node_id source, node_id target) {
    uint32_t count = 0;
    while (network_find(&cluster->network, source, target, count + 1) != 0) count++;
    return count;
}

static struct action read_request(struct words *w, node_id id) {
    struct action a = {.type = ACTION_SNAPSHOT, .node = id};
    if (words_take(w, "propose")) {
        a.type = ACTION_PROPOSE;
        const uint64_t number = words_number(w, "c");
        a.u.request.command = command_of(words_take(w, "quoted") ? QUOTED_CLIENT : 0, number);
        if (words_take(w, "session"))
            a.u.request.session = a.u.request.serial = words_number(w, "");
    } else if (words_take(w, "read")) {
        a.type = ACTION_READ;
        a.u.request.command = command_of(1, ++run.read_count);
    } else if (words_take(w, "change")) {
        struct host_members members = {0};
        words_take_members(w, &members);
        a.type = ACTION_RECONFIGURE;
        a.u.wanted.voters = members.voters;
        a.u.wanted.learners = members.learners;
    } else if (words_take(w, "transfer"))
        a = (struct action){.type = ACTION_TRANSFER, .source = id, .node = words_node(w)};
    else if (words_take(w, "shutdown")) a.type = ACTION_SHUTDOWN;
    return a;
}

/* NOLINTNEXTLINE(misc-no-recursion): Some events need an earlier one. */
static struct action prepare_event(struct words *w, node_id id) {
    const bool hears = words_take(w, "hears");
    if (hears || words_take(w, "from")) {
        const node_id source = words_node(w);
        if (hears) play_text("n%u: send n%u", source, id);
        return (struct action){
            .type = ACTION_DELIVER, .source = source, .node = id, .nth = count_packets(source, id)};
    }
    if (words_take(w, "after")) {
        const uint64_t delay_us = words_time_us(w);
        play_text("n%u: alarm %luus", id, delay_us);
        return (struct action){
            .type = ACTION_TIMER, .node = id, .at_us = cluster->clock_us + delay_us};
    }
    if (words_take(w, "restart")) {
        play_text("crash n%u", id);
        return (struct action){.type = ACTION_RESTART, .node = id};
    }
    if (words_take(w, "start")) return (struct action){.type = ACTION_RESTART, .node = id};
    if (words_take(w, "disconnect"))
        return (struct action){.type = ACTION_DISCONNECT, .node = id, .source = words_node(w)};
    return read_request(w, id);
}

static void handle(node_id id, struct action action, const char *acts) {
    puppet_direct(acts);
    perform(action);
    if (!puppet_has_acted() && !is_over() && run.refusal == nullptr)
        run.refusal = "the node has not got the event";
    finish_event(id, puppet_awaits_sync());
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static void play_events(struct words *w, node_set nodes) {
    node_set targets = 0;
    if (words_take(w, ">")) targets = words_nodes(w);
    FOR_EACH_NODE (id, nodes) {
        FOR_EACH_NODE (target, targets) {
            play_text("n%u: tell n%u %s", id, target, w->at);
            play_text("n%u from n%u:", target, id);
        }
        if (targets != 0) continue;
        struct words event = *w;
        const struct action action = prepare_event(&event, id);
        if (!words_take(&event, ":")) words_reject(&event);
        handle(id, action, event.at);
    }
    w->at += strlen(w->at);
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static void elect(struct words *w) {
    const node_id id = words_node(w);
    const uint64_t term = words_take(w, "in") ? words_number(w, "") : 1;
    const node_set voters = words_take(w, "by") ? words_nodes(w) : cluster_voters(cluster);
    if (run.facts.decoder != nullptr) {
        play_text("n%u: store", id);
        FOR_EACH_NODE (voter, voters & ~node_bit(id)) {
            play_text("n%u > n%u vote %lu %s", id, voter, term, w->at);
            play_text("n%u: store", voter);
            play_text("n%u > n%u granted %lu", voter, id, term);
        }
        play_text("n%u: tell n%u heartbeat %lu", id, id == 1 ? 2 : 1, term);
        w->at += strlen(w->at);
        return;
    }
    play_text("n%u: term %lu, vote n%u, store", id, term, id);
    FOR_EACH_NODE (voter, voters & ~node_bit(id))
        play_text("n%u: term %lu, vote n%u, store, grant n%u", voter, term, id, id);
    play_text("n%u: leader", id);
}

static bool ask_store(struct words *w) {
    static const char *const verbs[] = {[KV_PUT] = "put",         [KV_GET] = "get",
                                        [KV_DELETE] = "delete",   [KV_CAS] = "cas",
                                        [KV_LOCAL_GET] = "local", [KV_WATCH] = "watch",
                                        [KV_CANCEL] = "cancel",   [KV_CALL] = KV_CHECKSUM};
    struct kv_request r = {.key = 1};
    while (!words_take(w, verbs[r.type]))
        if (++r.type > KV_CALL) return false;
    uint64_t number;
    if (words_take_number(w, "k", &number)) r.key = (uint32_t)number;
    if (r.type == KV_CAS && words_take(w, "if")) r.expected = (uint32_t)words_number(w, "v");
    if (kv_sets_value(r.type)) r.value = (uint32_t)words_number(w, "v");
    if (r.type == KV_WATCH) r.key = (uint32_t)++run.watch_count;
    if (r.type == KV_WATCH && words_take_number(w, "@", &number)) r.start = (int64_t)number;
    if (r.type == KV_CALL) r = (struct kv_request){.type = KV_CALL, .name = KV_CHECKSUM};
    char acts[STATEMENT_SIZE] = "";
    if (r.type != KV_WATCH && !words_take(w, "pending"))
        snprintf(acts, sizeof acts, "answer %s", w->at);
    handle(1, (struct action){.type = ACTION_KV, .node = 1, .u.kv = r}, acts);
    w->at += strlen(w->at);
    return true;
}

/* ---- faults ---- */

static bool inject_fault(struct words *w) {
    static const struct {
        const char *verb;
        struct action action;
    } faults[] = {
        {"crash", {.type = ACTION_CRASH}},
        {"kill", {.type = ACTION_CRASH}},
        {"wipe", {.type = ACTION_WIPE}},
        {"corrupt",
         {.type = ACTION_CORRUPT, .nth = 2, .u.sector.bit = 2000}}, /* The bit is in status.next. */
        {"lose", {.type = ACTION_CORRUPT}},
        {"sync", {.type = ACTION_SYNC, .u.count = 1}},
        {"fail", {.type = ACTION_FAIL_SYNC}},
        {"pause", {.type = ACTION_PAUSE, .u.until_us = UINT64_MAX}},
        {"stall", {.type = ACTION_STALL, .nth = 1, .u.stall_us = 1000 * 1000}},
        {"isolate", {.type = ACTION_PARTITION}},
    };
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        if (!words_take(w, faults[i].verb)) continue;
        const node_set nodes = words_nodes(w);
        FOR_EACH_NODE (id, nodes) {
            struct action a = faults[i].action;
            a.node = a.type != ACTION_PARTITION ? id : 0;
            if (strcmp(faults[i].verb, "kill") == 0)
                a.u.crash.kept = cluster->disk_driver->unsynced(cluster, id);
            if (a.type == ACTION_PARTITION) {
                a.u.links.side = node_bit(id);
                a.u.links.other = cluster_ids(cluster) & ~node_bit(id);
            }
            perform(a);
            finish_event(id, false);
        }
        return true;
    }
    return false;
}

/* ---- the work of the engine ---- */

static void assume(struct words *w) {
    static const char *const stages[] = {
        [GOAL_SETTLE] = "settle",         [GOAL_LOAD] = "load",
        [GOAL_QUIET] = "quiet",           [GOAL_STAY] = "stay",
        [GOAL_MATCH] = "match",           [GOAL_TRANSFER] = "transfer",
        [GOAL_NEW_LEADER] = "new-leader", [GOAL_REMOVAL] = "removal",
        [GOAL_RETURN] = "return",         [GOAL_ROUND] = "round",
        [GOAL_REPLIES] = "replies",       [GOAL_REACHED] = "reached"};
    struct goal *g = &cluster->goal;
    do {
        if (words_take(w, "live")) {
            cluster->is_liveness_phase = true;
            cluster->live_quorum = words_nodes(w);
        } else if (words_take(w, "stage")) {
            for (g->stage = 0; !words_take(w, stages[g->stage]); g->stage++)
                if (g->stage == GOAL_REACHED) words_reject(w);
        } else if (words_take(w, "leader")) g->leader = words_node(w);
        else if (words_take(w, "term"))
            g->term = g->established.term = g->reelections.term = words_number(w, "");
        else if (words_take(w, "established")) g->established.count = (uint32_t)words_number(w, "");
        else if (words_take(w, "reelections")) g->reelections.count = (uint32_t)words_number(w, "");
        else if (words_take(w, "restarted")) g->stay.restarted = words_node(w);
        else if (words_take(w, "silent")) {
            g->stay.is_silent = true;
            g->stay.slowed = words_node(w);
        } else if (words_take(w, "target")) g->transfer.target = words_node(w);
        else if (words_take(w, "removing")) g->removal.voter = words_node(w);
        else if (words_take(w, "no-election")) g->no_election_us = UINT64_MAX;
        else if (words_take(w, "awaits-read")) g->read = command_of(1, run.read_count + 1);
        else if (words_take(w, "missed-replies")) g->has_missed_replies = true;
        else if (words_take(w, "written")) cluster->acknowledged_count = 1;
        else if (words_take(w, "changed")) cluster->has_changed = true;
        else if (words_take(w, "hidden-members")) cluster->hides_members = true;
        else if (words_take(w, "joined")) cluster->kv->replacement.step = REPLACEMENT_JOINED;
        else if (words_take(w, "serving")) cluster->kv->replacement.step = REPLACEMENT_SERVING;
        else if (words_take(w, "final-put"))
            cluster->kv_history.final_put = cluster->kv_history.last;
        else words_reject(w);
    } while (words_take(w, ","));
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static void read_finally(struct words *w) {
    miss_report_ignored(checks);
    if (miss_begin_reads(checks) == 0) {
        w->at += strlen(w->at);
        return;
    }
    struct final_gets gets = {.first = cluster->kv_history.last + 1};
    while (!words_are_over(w)) {
        if (words_take(w, "current")) gets.current[1] = cluster->kv_history.last + 1;
        const size_t size = strcspn(w->at, ",");
        play_text("%.*s", (int)size, w->at);
        w->at += size;
        words_take(w, ",");
    }
    miss_end_reads(checks, &gets);
}

/* ---- statements ---- */

/* NOLINTNEXTLINE(misc-no-recursion) */
static void repeat(struct words *w, uint64_t count) {
    constexpr int FIRST_NUMBER = 100;
    for (uint64_t round = 0; round < count && !is_over(); round++)
        for (const char *at = w->at; *at != 0; at += *at == '&') {
            char statement[STATEMENT_SIZE];
            struct text t = text_begin(statement, sizeof statement);
            for (; *at != 0 && *at != '&'; at++) {
                if (*at == '#') text_add(&t, "%lu", FIRST_NUMBER + round);
                else text_add(&t, "%c", *at);
            }
            play(statement);
        }
    w->at += strlen(w->at);
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static void play(const char *statement) {
    struct words w = {statement};
    node_set nodes;
    uint64_t count;
    if (words_are_over(&w) || (cluster == nullptr && describe_run(&w))) return;
    if (cluster == nullptr) begin();
    if (words_take_nodes(&w, &nodes)) play_events(&w, nodes);
    else if (words_take_number(&w, "x", &count)) repeat(&w, count);
    else if (words_take(&w, "elect")) elect(&w);
    else if (words_take(&w, "assume")) assume(&w);
    else if (words_take(&w, "heal for the handover")) cr_assert(checks_await_handover(checks));
    else if (words_take(&w, "drop all")) try_action((struct action){.type = ACTION_DROP_ALL});
    else if (words_take(&w, "wait")) cluster->clock_us += words_time_us(&w);
    else if (words_take(&w, "break")) puppet_break_machine(&w);
    else if (words_take(&w, "conclude")) checks_conclude(checks, cluster);
    else if (words_take(&w, "end scenario")) checks_end_reproducer(checks);
    else if (words_take(&w, "final reads:")) read_finally(&w);
    else if (words_take(&w, "time out"))
        checks_stalled(checks, cluster,
                       &(struct stall_report){.is_storm = words_take(&w, "in a storm")});
    else if (!inject_fault(&w)) ask_store(&w);
    if (!words_are_over(&w)) words_reject(&w);
}

static void add_verdict(struct text *t) {
    const struct violation *v = checks_violation(checks);
    for (uint32_t i = 0; i < run.passed.count; i++)
        text_add(t, "%s %s: ", run.passed.items[i].is_overtaken ? "with" : "after",
                 message_signature(run.passed.items[i].message).text);
    if (v != nullptr) {
        violation_add_signature(t, v);
        text_add(t, ": %s", v->text);
        for (uint32_t i = 0; i < v->evidence_count; i++) text_add(t, "; %s", v->evidence[i].text);
    } else if (checks_undecided(checks) != nullptr)
        text_add(t, "undecided: %s", checks_undecided(checks));
    else if (checks_lost_track(checks) != nullptr)
        text_add(t, "lost track: %s", checks_lost_track(checks));
    else text_add(t, "legal");
}

const char *history_play(const char *history) {
    static char verdict[VERDICT_SIZE];
    struct text t = text_begin(verdict, sizeof verdict);
    exemption_disabled = EXEMPTION_COUNT;
    run = (struct run){
        .declared = puppet_reset(), .settings = setting_defaults(), .enabled = CHECK_ALL};
    for (const char *at = history; *at != 0 && t.length == 0; at += *at == ';') {
        const int size = (int)strcspn(at, ";");
        struct words next = {at};
        const bool is_late = cluster != nullptr && is_over() && strspn(at, " ;") < (size_t)size &&
                             !words_take(&next, "final reads:") && !words_take(&next, "time out");
        if (is_late) text_add(&t, "the run has ended before '%.*s', with ", size, at);
        else play_text("%.*s", size, at);
        if (run.refusal != nullptr) text_add(&t, "in '%.*s', %s, with ", size, at, run.refusal);
        at += size;
    }
    if (cluster == nullptr) begin();
    add_verdict(&t);
    checks_stop_machines(checks);
    if (checks != plain_checks) checks_free(checks);
    cluster_free(cluster);
    cluster = nullptr;
    return verdict;
}
