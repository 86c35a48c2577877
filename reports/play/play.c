/* play.c - plays a scenario in parts, and answers questions about it. */
#include "play.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/prefix.h"
#include "cluster/world/command.h"
#include "node/catalog/nodes.h"
#include "run/plan/fit.h"
#include "run/plan/profile.h"
#include "run/scenario/conditions/empty_wait.h"
#include "run/scenario/enabled.h"
#include "run/scenario/export.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/scenario_impl.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"

typedef unsigned long long ull; /* For printf. */

/* ---- answers ---- */

/* Without memory the writer has no file, and discards what it gets. */
static struct json_writer *begin_answer(struct play *p) {
    free(p->answer);
    p->answer = NULL;
    p->json = (struct json_writer){.file = open_memstream(&p->answer, &p->answer_size)};
    return &p->json;
}

static void end_answer(struct play *p) {
    if (p->json.file != NULL) fclose(p->json.file);
    p->json.file = NULL;
}

static bool fail(struct play *p, const char *why) {
    json_put_raw(begin_answer(p), NULL, "%s", why);
    end_answer(p);
    return false;
}

/* ---- nodes ---- */

static const char *name_of(const void *context, uint64_t operation) {
    const struct play *p = context;
    text_id name = client_history_name(&p->player.history, operation);
    return name == 0 ? NULL : scenario_text(&p->scenario, name);
}

static void say_set(struct play *p, const char *key, node_set set) {
    json_begin_array(&p->json, key);
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (set >> id & 1) json_put_uint(&p->json, NULL, id);
    json_close(&p->json);
}

static void say_operation(struct play *p, uint64_t operation) {
    char words[40];
    const char *name = name_of(p, operation);
    snprintf(words, sizeof words, "c%u.%llu", client_of(operation), (ull)number_of(operation));
    if (client_of(operation) == UINT16_MAX) strcpy(words, "command"); /* Unnamed, of `start`. */
    json_put_string(&p->json, NULL, name != NULL ? name : words);
}

/* An entry is its term and its content. */
static void say_entry(struct play *p, const struct node_entry *entry) {
    struct json_writer *w = &p->json;
    json_begin_array(w, NULL);
    json_put_uint(w, NULL, entry->term);
    switch ((enum node_entry_type)entry->type) {
    case NODE_NOOP: json_put_string(w, NULL, ""); break;
    case NODE_COMMAND: say_operation(p, entry->command); break;
    case NODE_SESSION: json_put_string(w, NULL, "session"); break;
    case NODE_MEMBERS: json_put_string(w, NULL, "members"); break;
    }
    json_close(w);
}

/* A node that is down is shown as its disk has it. */
static void say_log(struct play *p, node_id id) {
    const struct cluster *c = p->simulator.cluster;
    const struct node_view *v = cluster_view(c, id);
    const struct disk *d = &c->disks[id];
    bool is_up = c->processes[id].is_alive;
    uint64_t base = is_up ? v->snapshot.index : d->snapshot.index;
    uint64_t last = is_up ? v->last : disk_last(d);
    json_put_uint(&p->json, "base", base);
    json_begin_array(&p->json, "log");
    for (uint64_t index = base + 1; index <= last; index++) {
        struct node_entry entry =
            is_up ? c->impl->entry(cluster_node(c, id), index) : d->entries[index - base - 1];
        say_entry(p, &entry);
    }
    json_close(&p->json);
}

static void say_node(struct play *p, node_id id) {
    static const char *const roles[] = {[NODE_FOLLOWER] = "follower",
                                        [NODE_PRECANDIDATE] = "pre-candidate",
                                        [NODE_CANDIDATE] = "candidate",
                                        [NODE_LEADER] = "leader"};
    const struct cluster *c = p->simulator.cluster;
    const struct process *process = &c->processes[id];
    const struct disk *d = &c->disks[id];
    const struct node_view *v = &process->view;
    struct node_members m = {0};
    bool is_up = process->is_alive;
    if (is_up) c->impl->members(cluster_node(c, id), &m);
    struct json_writer *w = &p->json;
    json_begin_object(w, NULL);
    json_put_uint(w, "id", id);
    json_put_string(w, "role", is_up ? roles[v->role] : "down");
    json_put_uint(w, "term", is_up ? v->term : d->term);
    json_put_uint(w, "vote", is_up ? v->vote : d->vote);
    json_put_uint(w, "leader", is_up ? v->leader : 0);
    json_put_uint(w, "commit", is_up ? v->commit : 0);
    json_put_uint(w, "applied", is_up ? process->applied : 0);
    json_put_uint(w, "pending", d->pending);
    json_put_uint(w, "durable", disk_last(d));
    say_set(p, "voters", m.voters);
    say_set(p, "outgoing", m.outgoing);
    say_set(p, "learners", m.learners);
    say_set(p, "cut", c->network.cut[id] & cluster_ids(c) & ~node_bit(id));
    say_log(p, id);
    json_close(w);
}

static void say_nodes(struct play *p, const char *key) {
    json_begin_array(&p->json, key);
    for (node_id id = 1; id <= cluster_count(p->simulator.cluster); id++) say_node(p, id);
    json_close(&p->json);
}

/* ---- playing ---- */

static void begin_again(struct play *p) {
    scenario_play_begin(&p->player, &p->simulator, &p->scenario, &p->options, &p->result);
}

static bool has_ended(const struct play *p) {
    return p->player.has_ended || p->result.outcome != PLAY_PASSED;
}

/* The nodes as JSON, to be freed; NULL: there is no memory. */
static char *copy_nodes(struct play *p) {
    char *nodes = NULL;
    size_t size;
    p->json = (struct json_writer){.file = open_memstream(&nodes, &size)};
    say_nodes(p, NULL);
    end_answer(p);
    return nodes;
}

/* Plays one statement, and notes what happens in it. */
static void play_one(struct play *p) {
    free(p->before);
    free(p->events);
    p->events = NULL;
    p->before = copy_nodes(p);
    trace_begin(&p->trace);
    p->trace.format = TRACE_JSON;
    p->trace.out = open_memstream(&p->events, &p->events_size);
    p->trace.names = (struct operation_names){name_of, p};
    p->simulator.cluster->observer = &p->trace.observer;
    scenario_play_to(&p->player, p->player.next + 1);
    p->simulator.cluster->observer = NULL;
    if (p->trace.out != NULL) fclose(p->trace.out);
}

void play_go(struct play *p, size_t place) {
    if (place > p->scenario.statement_count) place = p->scenario.statement_count;
    if (place <= p->player.next) begin_again(p);
    if (place == 0) return;
    scenario_play_to(&p->player, place - 1);
    if (has_ended(p)) { /* It was the last statement then. */
        place = p->player.next;
        begin_again(p);
        scenario_play_to(&p->player, place - 1);
    }
    play_one(p);
}

bool play_take(struct play *p, const char *line) {
    struct scenario_error error;
    size_t place = p->player.next, count = p->scenario.statement_count;
    if (has_ended(p)) return fail(p, "the run has ended");
    if (!scenario_parse_line(&p->scenario, line, &error)) return fail(p, error.text);
    if (p->scenario.statement_count != count + 1) return fail(p, "out of memory");
    struct statement taken = p->scenario.statements[count];
    struct statement replaced = p->scenario.statements[place];
    p->scenario.statements[place] = taken;
    empty_waits_stop(&p->player);
    p->player.is_regression_test = false; /* A kept test would skip an impossible line. */
    play_one(p);
    bool is_possible = p->result.outcome != PLAY_IMPOSSIBLE && p->result.outcome != PLAY_UNMET;
    if (is_possible) {
        p->scenario.statement_count = place + 1;
        return true;
    }
    fail(p, p->result.text);
    p->scenario.statements[place] = replaced;
    p->scenario.statement_count = count;
    play_go(p, place);
    return false;
}

/* ---- opening ---- */

/* `error` says why there is no node. A page may lack a mutant that the program has. */
static bool use_node(struct play *p, const struct node_impl *impl,
                     const struct scenario_impl_error *error) {
    if (impl == NULL && starts_with(error->name, "mutant:") && mutant_find(error->name) != NULL)
        return fail(p, error->problem.text);
    if (impl == NULL) return fail(p, "unknown node: this page contains only the built-in nodes");
    simulator_free(&p->simulator);
    return simulator_new(&p->simulator, impl, CHECK_ALL) || fail(p, "out of memory");
}

/* The first lines, up to the first one that does something, are played at once. */
static size_t head_length(const struct scenario *s) {
    size_t length = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        bool is_empty = statement->form == FORM_NONE && statement->clause == CLAUSE_PLAIN;
        if (grammar_table[statement->form].kind == KIND_HEAD) length = i + 1;
        else if (!is_empty) break;
    }
    return length;
}

static bool use_scenario(struct play *p, struct scenario *s) {
    scenario_free(&p->scenario);
    p->scenario = *s;
    p->options = (struct play_options){.seed = setup_seed(s)};
    begin_again(p);
    play_go(p, head_length(&p->scenario));
    return true;
}

/* Each comment of the scenario stays at its place in the recording. */
static void record_line(struct play *p, const struct scenario *from, struct scenario *to) {
    const struct statement *s = &from->statements[p->player.next];
    if (s->has_comment) {
        const char *words = scenario_text(from, s->comment);
        scenario_add(to,
                     &(struct statement){.has_comment = true,
                                         .comment = scenario_add_text(to, words, strlen(words))});
    }
    scenario_play_to(&p->player, p->player.next + 1);
}

/* A run that moves by itself becomes a list of actions. */
static void record_scenario(struct play *p, struct scenario *s) {
    struct scenario recorded;
    struct recorder recorder;
    struct setup setup = setup_read(s, setup_seed(s));
    const struct statement *title = scenario_find(s, FORM_TITLE);
    recorder_begin(&recorder, &recorded,
                   title != NULL ? scenario_text(s, title->name) : "A recorded scenario",
                   p->simulator.cluster->impl->name, &setup.settings.config);
    recorder_copy_head(s, &recorded);
    p->options = (struct play_options){.seed = setup.seed};
    p->simulator.cluster->observer = &recorder.observer;
    scenario_play_begin(&p->player, &p->simulator, s, &p->options, &p->result);
    while (p->player.next < s->statement_count && !has_ended(p)) record_line(p, s, &recorded);
    p->simulator.cluster->observer = NULL;
    const struct violation *v = &p->result.violation;
    recorder_end(&recorder, p->simulator.cluster, v->is_found ? (int)v->check : -1);
    scenario_free(s);
    *s = recorded;
}

bool play_open(struct play *p, const char *text, size_t size) {
    struct scenario s;
    struct scenario_errors errors;
    struct scenario_impl_error unknown;
    char why[480];
    if (!scenario_parse(text, size, &s, &errors)) {
        snprintf(why, sizeof why, "line %u: %s", errors.items[0].line, errors.items[0].text);
        return fail(p, why);
    }
    if (!use_node(p, scenario_impl(&s, &unknown), &unknown)) {
        scenario_free(&s);
        return false;
    }
    if (scenario_find(&s, FORM_MANUAL) == NULL) record_scenario(p, &s);
    return use_scenario(p, &s);
}

/* ---- seeds ---- */

/* A seed as the command line names it: `raftsim run --seed 42 --profile swarm --nodes 3..7`. */
struct seed {
    ull seed;
    struct cluster_config config;
    struct choice_probabilities probabilities;
    char title[100];
};

/* Copies the next word, and returns what follows it; a word that is missing or too long is "". */
static const char *take_word(const char *at, char *word, size_t size) {
    at += strspn(at, " ");
    size_t length = strcspn(at, " ");
    snprintf(word, size, "%.*s", length < size ? (int)length : 0, at);
    return at + length;
}

/* "3..7" */
static bool read_range(const char *text, uint32_t *min, uint32_t *max) {
    char *end;
    unsigned long first = strtoul(text, &end, 10);
    if (end == text || strncmp(end, "..", 2) != 0) return false;
    unsigned long last = strtoul(end + 2, &end, 10);
    if (*end != 0 || first < 1 || first > last || last > NODE_MAX) return false;
    *min = (uint32_t)first;
    *max = (uint32_t)last;
    return true;
}

static bool read_seed(struct play *p, const char *request, struct seed *out) {
    char seed[24], profile[16], nodes[16], node[64], *end;
    struct profile_request r = {.steps = PROFILE_STEPS_MAX, .steps_min = PROFILE_STEPS_MIN};
    request = take_word(request, seed, sizeof seed);
    request = take_word(request, profile, sizeof profile);
    request = take_word(request, nodes, sizeof nodes);
    take_word(request, node, sizeof node);
    out->seed = strtoull(seed, &end, 10);
    bool is_read = seed[0] != 0 && *end == 0 && profile_find(profile, &r.profile) &&
                   read_range(nodes, &r.nodes_min, &r.nodes_max);
    if (!is_read) return fail(p, "expected a seed such as 42 swarm 3..7 raft");
    struct scenario_impl_error unknown = {.name = node};
    const struct node_impl *impl = node_open(node, &unknown.problem);
    bool is_same = p->simulator.cluster != NULL && p->simulator.cluster->impl == impl;
    if (!is_same && !use_node(p, impl, &unknown)) return false;
    r.impl = p->simulator.cluster->impl;
    r.log_max = p->simulator.cluster->impl->log_max;
    r.has_fixed_members = !node_has(p->simulator.cluster->impl, HOST_MEMBERSHIP);
    profile_draw(&r, out->seed, &out->config, &out->probabilities);
    rates_fit(&out->config, &out->probabilities);
    snprintf(out->title, sizeof out->title, "Seed %llu, profile %s", out->seed, profile);
    return true;
}

static void run_seed(struct play *p, const char *request, const struct seed *seed,
                     struct run_result *result) {
    struct choices choices;
    choices_random(&choices, seed->seed, &seed->probabilities, NULL);
    run_execute(&p->simulator, &seed->config, &choices, result);
    json_put_raw(begin_answer(p), NULL, "%s %llu %016llx", request, (ull)result->steps,
                 (ull)result->digest);
    end_answer(p);
}

bool play_digest(struct play *p, const char *request) {
    struct seed seed;
    struct run_result result;
    if (!read_seed(p, request, &seed)) return false;
    run_seed(p, request, &seed, &result);
    scenario_free(&p->scenario);
    begin_again(p);
    return true;
}

bool play_open_seed(struct play *p, const char *request) {
    struct seed seed;
    struct run_result result;
    struct recorder recorder;
    struct scenario s;
    if (!read_seed(p, request, &seed)) return false;
    recorder_begin(&recorder, &s, seed.title, p->simulator.cluster->impl->name, &seed.config);
    p->simulator.cluster->observer = &recorder.observer;
    run_seed(p, request, &seed, &result);
    p->simulator.cluster->observer = NULL;
    const struct violation *v = &result.violation;
    recorder_end(&recorder, p->simulator.cluster, v->is_found ? (int)v->check : -1);
    return use_scenario(p, &s);
}

/* ---- statements ---- */

static void say_statement(struct play *p, const struct scenario *s,
                          const struct statement *statement) {
    char line[SCENARIO_LINE_MAX];
    struct text t = text_begin(line, sizeof line);
    scenario_print_statement(s, statement, &t);
    json_put_string(&p->json, NULL, line);
}

static const char *kind_of(const struct statement *s) {
    if (s->form == FORM_NONE && s->clause == CLAUSE_PLAIN) return "none";
    if (s->clause == CLAUSE_EXPECT) return "expect";
    return grammar_table[s->form].kind == KIND_HEAD ? "head" : "action";
}

void play_lines(struct play *p) {
    json_begin_array(begin_answer(p), NULL);
    for (size_t i = 0; i < p->scenario.statement_count; i++) {
        const struct statement *s = &p->scenario.statements[i];
        json_begin_array(&p->json, NULL);
        json_put_string(&p->json, NULL, kind_of(s));
        say_statement(p, &p->scenario, s);
        json_put_string(&p->json, NULL, scenario_text(&p->scenario, s->comment));
        json_close(&p->json);
    }
    json_close(&p->json);
    end_answer(p);
}

void play_enabled(struct play *p) {
    struct scenario list;
    scenario_begin(&list);
    if (!has_ended(p)) enabled_list(&p->player, &list);
    json_begin_array(begin_answer(p), NULL);
    for (size_t i = 0; i < list.statement_count; i++) say_statement(p, &list, &list.statements[i]);
    json_close(&p->json);
    end_answer(p);
    scenario_free(&list);
}

void play_text(struct play *p) {
    size_t count = p->scenario.statement_count;
    begin_answer(p);
    p->scenario.statement_count = p->player.next;
    if (p->json.file != NULL) scenario_print(&p->scenario, p->json.file);
    p->scenario.statement_count = count;
    end_answer(p);
}

/* ---- the state ---- */

static void say_packets(struct play *p) {
    const struct cluster *c = p->simulator.cluster;
    uint32_t slot;
    json_begin_array(&p->json, "packets");
    for (uint64_t order = 0; (slot = network_after(&c->network, order)) != 0;) {
        const struct packet *packet = &c->network.packets[slot];
        char words[300];
        snprintf(words, sizeof words, "packet of %u bytes", packet->size);
        if (c->impl->describe != NULL)
            c->impl->describe(packet->bytes, packet->size, words, sizeof words);
        order = packet->order;
        json_begin_array(&p->json, NULL);
        json_put_uint(&p->json, NULL, packet->source);
        json_put_uint(&p->json, NULL, packet->target);
        json_put_string(&p->json, NULL, words);
        json_close(&p->json);
    }
    json_close(&p->json);
}

static void say_verdict(struct play *p) {
    static const char *const outcomes[] = {[PLAY_PASSED] = "held",
                                           [PLAY_UNMET] = "unmet",
                                           [PLAY_IMPOSSIBLE] = "impossible",
                                           [PLAY_VIOLATED] = "violated",
                                           [PLAY_UNDECIDED] = "undecided"};
    const struct violation *v = &p->result.violation;
    json_put_string(&p->json, "outcome", v->is_found ? "violated" : outcomes[p->result.outcome]);
    json_put_string(&p->json, "text", v->is_found ? v->text : p->result.text);
    if (!v->is_found) return;
    json_put_string(&p->json, "check", check_table[v->check].name);
    json_put_string(&p->json, "section", check_table[v->check].section);
    json_put_string(&p->json, "holds", check_table[v->check].holds);
}

void play_state(struct play *p) {
    const struct cluster *c = p->simulator.cluster;
    struct json_writer *w = begin_answer(p);
    json_begin_object(w, NULL);
    json_put_uint(w, "place", p->player.next);
    json_put_uint(w, "steps", c->steps);
    json_put_uint(w, "time_us", c->clock_us);
    json_put_digest(w, "digest", c->digest);
    json_put_bool(w, "has_ended", has_ended(p));
    say_verdict(p);
    say_packets(p);
    json_put_raw(w, "before", "%s", p->before != NULL ? p->before : "[]");
    say_nodes(p, "nodes");
    json_begin_array(w, "events");
    for (const char *at = p->events; at != NULL && *at != 0; at += strspn(at, "\n")) {
        size_t length = strcspn(at, "\n");
        json_put_raw(w, NULL, "%.*s", (int)length, at);
        at += length;
    }
    json_end_line(w);
    end_answer(p);
}
