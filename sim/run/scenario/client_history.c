/* client_history.c - gives names of a scenario the numbers that nodes see, and follows them. */
#include "client_history.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/world/command.h"

/* Only a log at the start lets a condition name a recorded command. */
static bool may_mean_recorded(const struct scenario *s, const struct statement *line) {
    if (grammar_table[line->form].kind != KIND_CONDITION ||
        !statement_has(line, TRAIT_EACH_COMMAND))
        return false;
    for (uint32_t i = 0; i < statement_command_count(line); i++)
        if (scenario_text(s, scenario_command(s, line, i))[0] != '"') return true;
    return line->has_option;
}

void client_history_begin(struct client_history *l, const struct scenario *s) {
    l->follows_recorded = false;
    for (size_t i = 0; i < s->statement_count && !l->follows_recorded; i++)
        l->follows_recorded = may_mean_recorded(s, &s->statements[i]);
    memset(l->buckets, 0, sizeof l->buckets);
    l->command_count = l->session_count = l->read_count = l->executed_count = 0;
    l->applied = l->replies = 0;
    l->change = l->transfer = (struct client_history_request){0};
    l->lost_disks = 0;
    memset(l->recorded, 0, sizeof l->recorded);
    memset(l->ended_reads, 0, sizeof l->ended_reads);
    l->opened_count = 0;
}

/* ---- names ---- */

static bool is_same(const struct scenario *s, text_id a, text_id b) {
    return a == b || strcmp(scenario_text(s, a), scenario_text(s, b)) == 0;
}

/* Without a session, each proposal of a name is a request of its own, because one may be refused
 * and another executed. Their numbers differ by multiples of CLIENT_HISTORY_COMMANDS_MAX. */
static bool is_request_of(const struct client_history_command *command, uint64_t operation) {
    uint64_t back = command->command - operation;
    if (command->session != 0 || command->is_recorded ||
        client_of(operation) != client_of(command->command))
        return back == 0;
    return operation <= command->command && back % CLIENT_HISTORY_COMMANDS_MAX == 0;
}

/* These two return 1 + the place of the command; 0: there is none. */
static uint32_t place_of_name(const struct client_history *l, const struct scenario *s,
                              text_id name) {
    uint32_t place = l->buckets[scenario_bucket(s, name)];
    while (place != 0 && !is_same(s, l->commands[place - 1].name, name))
        place = l->commands[place - 1].previous;
    return place;
}

/* Only the number of a command with a session, or of a recorded one, does not follow from its place. */
static uint32_t place_of_number(const struct client_history *l, uint64_t operation) {
    const uint32_t own = (uint32_t)((operation - 1) % CLIENT_HISTORY_COMMANDS_MAX);
    if (own < l->command_count && is_request_of(&l->commands[own], operation)) return own + 1;
    if (l->session_count == 0 && !l->follows_recorded) return 0;
    for (uint32_t i = 0; i < l->command_count; i++)
        if (is_request_of(&l->commands[i], operation)) return i + 1;
    return 0;
}

static struct client_history_command *find_command(struct client_history *l,
                                                   const struct scenario *s, text_id name) {
    const uint32_t place = place_of_name(l, s, name);
    return place != 0 ? &l->commands[place - 1] : nullptr;
}

static struct client_history_command *command_of_number(struct client_history *l, uint64_t number) {
    const uint32_t place = place_of_number(l, number);
    return place != 0 ? &l->commands[place - 1] : nullptr;
}

/* Fills the first free place, which add_command() then takes. REQUIRES: there is one. */
static struct client_history_command *prepare_command(struct client_history *l,
                                                      const struct scenario *s, text_id name) {
    assert(l->command_count < CLIENT_HISTORY_COMMANDS_MAX);
    const uint64_t recorded = client_history_recorded(scenario_text(s, name));
    const uint64_t own = command_of(CONFIG_CLIENTS_MAX + 1, l->command_count + 1);
    l->commands[l->command_count] = (struct client_history_command){
        .name = name, .is_recorded = recorded != 0, .command = recorded != 0 ? recorded : own};
    return &l->commands[l->command_count];
}

static void add_command(struct client_history *l, const struct scenario *s) {
    struct client_history_command *command = &l->commands[l->command_count++];
    uint16_t *bucket = &l->buckets[scenario_bucket(s, command->name)];
    command->previous = *bucket;
    *bucket = (uint16_t)l->command_count;
}

static struct client_history_session *find_session(struct client_history *l,
                                                   const struct scenario *s, text_id name) {
    for (uint32_t i = 0; i < l->session_count; i++)
        if (is_same(s, l->sessions[i].name, name)) return &l->sessions[i];
    return nullptr;
}

const struct client_history_command *
client_history_command(const struct client_history *l, const struct scenario *s, text_id name) {
    const uint32_t place = place_of_name(l, s, name);
    return place != 0 ? &l->commands[place - 1] : nullptr;
}

const struct client_history_command *client_history_command_of(const struct client_history *l,
                                                               uint64_t operation) {
    const uint32_t place = place_of_number(l, operation);
    return place != 0 ? &l->commands[place - 1] : nullptr;
}

const struct client_history_read *client_history_find_read(const struct client_history *l,
                                                           const struct scenario *s, text_id name) {
    for (uint32_t i = 0; i < l->read_count; i++)
        if (is_same(s, l->reads[i].name, name)) return &l->reads[i];
    return nullptr;
}

bool client_history_is_pending(const struct client_history *l, const struct scenario *s,
                               text_id name) {
    const struct client_history_read *read = client_history_find_read(l, s, name);
    if (read != nullptr) return read->state == CLIENT_HISTORY_READ_PENDING;
    const struct client_history_command *command = client_history_command(l, s, name);
    return command != nullptr && !command->any.is_acknowledged && !command->is_refused &&
           !command->has_error;
}

text_id client_history_name(const struct client_history *l, uint64_t operation) {
    const struct client_history_command *command = client_history_command_of(l, operation);
    if (command != nullptr) return command->name;
    for (uint32_t i = 0; i < l->session_count; i++)
        if (l->sessions[i].command == operation) return l->sessions[i].name;
    for (uint32_t i = 0; i < l->read_count; i++)
        if (l->reads[i].handle == operation) return l->reads[i].name;
    return 0;
}

uint64_t client_history_recorded(const char *text) {
    char *end;
    if (text[0] != 'c' || !isdigit((unsigned char)text[1])) return 0;
    unsigned long client = strtoul(text + 1, &end, 10);
    if (*end != '.' || client > UINT16_MAX) return 0;
    return command_of((uint32_t)client, strtoull(end + 1, nullptr, 10));
}

uint64_t client_history_operation(const struct client_history *l, const struct scenario *s,
                                  text_id name) {
    const struct client_history_command *command = client_history_command(l, s, name);
    return command != nullptr ? command->command : client_history_recorded(scenario_text(s, name));
}

bool client_history_has_name(const struct client_history *l, const struct scenario *s,
                             uint64_t operation, text_id name) {
    const struct client_history_command *command = client_history_command(l, s, name);
    if (command != nullptr) return is_request_of(command, operation);
    return operation == client_history_recorded(scenario_text(s, name));
}

/* A client numbers its operations, and repeats only the last one, in its session: the checks rely
 * on it. Otherwise a shrinker would blame the node for what no client does. */
static bool is_in_order(struct client_history *l, const struct action *a) {
    uint64_t operation = a->u.request.command, number = number_of(operation);
    uint64_t session = a->u.request.session, serial = a->u.request.serial;
    uint32_t client = client_of(operation);
    if (client > CONFIG_CLIENTS_MAX) return true;
    bool is_again = number == l->recorded[client].number && session != 0 &&
                    session == l->recorded[client].session && serial == l->recorded[client].serial;
    if (number <= l->recorded[client].number && !is_again) return false;
    l->recorded[client].number = number;
    l->recorded[client].session = session;
    l->recorded[client].serial = serial;
    return true;
}

/* ---- requests ---- */

static const char too_many_commands[] = "there are too many named commands";

/* The checks follow the commands of a session: they belong to one client, which numbers them. The
 * workload has the lowest clients. The checks know no more than CONFIG_CLIENTS_MAX: the sessions
 * after that many have clients above the one of commands without a session. */
static uint32_t client_of_session(const struct client_history *l,
                                  const struct client_history_session *session) {
    uint32_t place = (uint32_t)(session - l->sessions);
    return place < CONFIG_CLIENTS_MAX ? CONFIG_CLIENTS_MAX - place : place + 2;
}

/* A client repeats only its last command: the check of client-order relies on it. `serial` is the
 * number that the statement gives the command; 0: the next one of the session. */
static const char *propose_in_session(struct client_history *l,
                                      struct client_history_session *session,
                                      struct client_history_command *command, bool is_new,
                                      uint64_t serial) {
    if (session->index == 0) return "the session is not open yet";
    if (is_new) {
        if (serial != 0 && serial <= session->serial)
            return "the session has had a command with this serial number, or a higher one";
        command->session = session->index;
        command->serial = session->serial = serial != 0 ? serial : session->serial + 1;
        command->command = command_of(client_of_session(l, session), 1 + command->serial);
    }
    if (command->session != session->index) return "the command belongs to another session";
    if (serial != 0 && serial != command->serial) return "the command has another serial number";
    if (command->serial != session->serial) return "a client repeats only its last command";
    return nullptr;
}

static const char *propose_named(struct client_history *l, const struct scenario *s,
                                 const struct statement *statement, struct action *out) {
    struct client_history_command *command = find_command(l, s, statement->name);
    struct client_history_session *session = find_session(l, s, statement->value);
    bool is_new = command == nullptr;
    if (is_new) {
        if (l->command_count == CLIENT_HISTORY_COMMANDS_MAX) return too_many_commands;
        command = prepare_command(l, s, statement->name);
    }
    if (!is_new && command->session == 0) command->command += CLIENT_HISTORY_COMMANDS_MAX;
    if (statement->value != 0 && session == nullptr) return "the session was never opened";
    const char *problem = session == nullptr
                              ? nullptr
                              : propose_in_session(l, session, command, is_new, statement->serial);
    if (problem != nullptr) return problem;
    if (is_new) add_command(l, s);
    out->u.request.command = command->command;
    out->u.request.session = command->session;
    out->u.request.serial = command->serial;
    return nullptr;
}

uint64_t client_history_recorded_session(const struct client_history *l, const char *text) {
    uint64_t operation = client_history_recorded(text);
    if (operation == 0) return strtoull(text, nullptr, 10);
    for (uint32_t i = 0; i < l->opened_count; i++)
        if (l->opened[i].operation == operation) return l->opened[i].index;
    return 0;
}

const char *client_history_propose(struct client_history *l, const struct scenario *s,
                                   const struct statement *statement, struct action *out) {
    uint64_t recorded = client_history_recorded(scenario_text(s, statement->name));
    if (recorded == 0) return propose_named(l, s, statement, out);
    out->u.request.command = recorded;
    out->u.request.session = client_history_recorded_session(l, scenario_text(s, statement->value));
    if (statement->value != 0 && out->u.request.session == 0) return "the session is not open yet";
    out->u.request.serial = statement->serial;
    if (!is_in_order(l, out)) return "a client repeats only its last command, in its session";
    if (!l->follows_recorded || find_command(l, s, statement->name) != nullptr) return nullptr;
    if (l->command_count == CLIENT_HISTORY_COMMANDS_MAX) return too_many_commands;
    prepare_command(l, s, statement->name);
    add_command(l, s);
    return nullptr;
}

const char *client_history_open(struct client_history *l, const struct scenario *s,
                                const struct statement *statement, struct action *out) {
    out->u.request.command = client_history_recorded(scenario_text(s, statement->value));
    if (out->u.request.command != 0) return nullptr;
    struct client_history_session *session = find_session(l, s, statement->value);
    if (session == nullptr) {
        if (l->session_count == CLIENT_HISTORY_SESSIONS_MAX) return "there are at most 16 sessions";
        session = &l->sessions[l->session_count++];
        *session = (struct client_history_session){.name = statement->value};
        session->command = command_of(client_of_session(l, session), 1);
    }
    out->u.request.command = session->command;
    return nullptr;
}

/* The checks follow the reads of as many clients as there are; each has one pending read. */
const char *client_history_read(struct client_history *l, const struct scenario *s,
                                const struct statement *statement, struct action *out) {
    /* It is above the numbers of all other operations, and fits the id of a hosted request. */
    const uint64_t first = (uint64_t)1 << 31;
    out->u.request.command = client_history_recorded(scenario_text(s, statement->value));
    if (out->u.request.command != 0) return nullptr;
    if (l->read_count == CLIENT_HISTORY_READS_MAX) return "there are too many named reads";
    uint32_t client = l->read_count % (CONFIG_CLIENTS_MAX + 1);
    struct client_history_read *read = &l->reads[l->read_count++];
    *read = (struct client_history_read){.name = statement->value,
                                         .handle = command_of(client, first + l->read_count)};
    out->u.request.command = read->handle;
    return nullptr;
}

const char *client_history_read_again(const struct client_history *l, const struct scenario *s,
                                      const struct statement *statement, struct action *out) {
    const struct client_history_read *read = client_history_find_read(l, s, statement->value);
    if (read == nullptr || read->state != CLIENT_HISTORY_READ_PENDING)
        return "no read of that name is pending";
    out->u.request.command = read->handle;
    return nullptr;
}

/* There is room: a start has fewer entries than there may be commands. */
uint64_t client_history_begin_with(struct client_history *l, const struct scenario *s,
                                   const struct scenario_item *entry) {
    uint64_t recorded = client_history_recorded(scenario_text(s, entry->name));
    if (recorded != 0 && !l->follows_recorded) return recorded;
    struct client_history_command *command = find_command(l, s, entry->name);
    if (command != nullptr) return command->command;
    command = prepare_command(l, s, entry->name);
    command->proposals = 1;
    command->term = entry->term;
    command->index = entry->index;
    add_command(l, s);
    return command->command;
}

/* ---- what became of them ---- */

static struct client_history_read *read_of_handle(struct client_history *l, uint64_t handle) {
    for (uint32_t i = 0; i < l->read_count; i++)
        if (l->reads[i].handle == handle) return &l->reads[i];
    return nullptr;
}

/* A retry in a session is the same command, which is executed only once, but it needs a reply of its own. */
static void note_proposal(struct client_history *l, const struct cluster *c, const struct action *a,
                          bool is_refused) {
    struct client_history_command *command = command_of_number(l, a->u.request.command);
    if (command == nullptr) return;
    if (a->u.request.session != 0) {
        command->counted.is_acknowledged = false;
    } else if (command->counted.is_applied || command->counted.is_acknowledged) {
        command->counted = (struct client_history_fate){0};
        command->first_counted = command->command;
    }
    command->has_error = command->is_lost = false;
    command->is_refused = is_refused;
    command->proposals++;
    const struct node_view *v = cluster_view(c, a->node);
    if (is_refused || v->last == v->snapshot.index) return;
    struct node_entry entry = c->impl->entry(cluster_node(c, a->node), v->last);
    if (entry.type != NODE_COMMAND || entry.command != command->command) return;
    command->term = entry.term;
    command->index = v->last;
    command->is_lost = v->last <= l->applied; /* A leader that is cut off appends it too late. */
}

void client_history_count_all(struct client_history *l, const struct scenario *s, text_id name) {
    struct client_history_command *command = find_command(l, s, name);
    command->counted = command->any;
    command->first_counted = 0;
}

void client_history_note_request(struct client_history *l, const struct cluster *c,
                                 const struct action *a) {
    bool is_refused = record_is_refusal(&c->record);
    if (a->type == ACTION_PROPOSE) note_proposal(l, c, a, is_refused);
    struct client_history_read *read =
        a->type == ACTION_READ ? read_of_handle(l, a->u.request.command) : nullptr;
    if (read != nullptr) read->is_requested = true;
    const struct client_history_request request = {c->record.number, is_refused};
    if (a->type == ACTION_RECONFIGURE) l->change = request;
    if (a->type == ACTION_TRANSFER) l->transfer = request;
}

/* A hosted node may show the entry of a command several steps after the request. */
static void note_appended(struct client_history *l, const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    uint64_t from = c->record.effects->save_from;
    if (!node_facts(c->impl)->has_long_events || from == 0 || v->role != NODE_LEADER) return;
    for (uint64_t index = from; index <= v->last && index > v->snapshot.index; index++) {
        struct node_entry entry = c->impl->entry(cluster_node(c, id), index);
        struct client_history_command *command = command_of_number(l, entry.command);
        if (entry.type != NODE_COMMAND || command == nullptr) continue;
        command->term = entry.term;
        command->index = index;
        command->is_lost = index <= l->applied;
    }
}

static bool is_replaced_at(const struct cluster *c, node_id id,
                           const struct client_history_command *command) {
    const struct node_view *v = cluster_view(c, id);
    if (!c->processes[id].is_alive || command->index > v->last) return false;
    return command->index <= v->snapshot.index ||
           c->impl->entry(cluster_node(c, id), command->index).command != command->command;
}

/* A hosted node applies only commands, so only its status shows that another kind of entry has taken the place of
 * one. If it hides its commit index, all voters must have that entry. */
static void note_replaced(struct client_history *l, const struct cluster *c, node_id id) {
    if (!cluster_hides_writes(c) || !c->processes[id].is_alive) return;
    const struct node_members members = cluster_members(c, id);
    for (struct client_history_command *command = l->commands;
         command < l->commands + l->command_count; command++) {
        if (command->index <= l->applied || command->is_lost || !is_replaced_at(c, id, command))
            continue;
        bool is_everywhere = !node_knows_commit(c->impl);
        FOR_EACH_NODE (voter, members_voting(&members))
            is_everywhere = is_everywhere && is_replaced_at(c, voter, command);
        command->is_lost = is_everywhere || cluster_view(c, id)->commit >= command->index;
    }
}

static void note_late_refusal(struct client_history *l, const struct refusal *refusal) {
    struct client_history_command *command = command_of_number(l, refusal->operation);
    bool is_last = command != nullptr && command->command == refusal->operation;
    if (!is_last || !refusal->is_late) return;
    l->replies++;
    command->has_error = true;
    if (refusal->is_definite) command->is_refused = true;
}

static void note_late_refusal_of_operator(struct client_history *l, uint64_t step) {
    if (step == l->change.step) l->change.is_refused = true;
    if (step == l->transfer.step) l->transfer.is_refused = true;
}

static void note_executed(struct client_history *l, uint64_t index, text_id name) {
    if (l->executed_count == CLIENT_HISTORY_EXECUTED_MAX) return;
    l->executed[l->executed_count].index = index;
    l->executed[l->executed_count++].name = name;
}

/* The fact is FACT_APPLY or FACT_ANSWER. */
static void add_to_fate(struct client_history_fate *fate, const struct fact *fact) {
    const enum node_verdict verdict = fact->u.applied.verdict;
    if (verdict == NODE_EXPIRED) fate->is_expired = true;
    if (fact->type == FACT_ANSWER) {
        if (verdict != NODE_EXPIRED) fate->is_acknowledged = true;
        return;
    }
    fate->is_applied = true;
    if (verdict == NODE_EXECUTED && fate->executed == 0) fate->executed = fact->u.applied.index;
}

/* Every state machine applies the same entries: the first one that does defines what they are. */
static void note_applied(struct client_history *l, const struct fact *fact) {
    const struct node_entry *entry = &fact->u.applied.entry;
    uint64_t index = fact->u.applied.index;
    if (index <= l->applied) return;
    uint64_t skipped_from = l->applied + 1; /* A hosted node applies only commands. */
    l->applied = index;
    for (uint32_t i = 0; i < l->command_count; i++) {
        struct client_history_command *command = &l->commands[i];
        bool is_it = entry->type == NODE_COMMAND && is_request_of(command, entry->command);
        bool is_other_term =
            entry->term != command->term && entry->term != 0; /* 0: not reported. */
        if (command->index == index) command->is_lost = !is_it || is_other_term;
        if (command->index >= skipped_from && command->index < index && entry->term == 0)
            command->is_lost = true;
        if (!is_it) continue;
        add_to_fate(&command->any, fact);
        if (entry->command >= command->first_counted) add_to_fate(&command->counted, fact);
        if (fact->u.applied.verdict == NODE_EXECUTED && !command->is_recorded)
            note_executed(l, index, command->name);
    }
}

/* A client uses the session of the first answer. */
static void note_opened(struct client_history *l, uint64_t operation, uint64_t index) {
    for (uint32_t i = 0; i < l->opened_count; i++)
        if (l->opened[i].operation == operation) return;
    if (l->opened_count == CLIENT_HISTORY_OPENED_MAX) return;
    l->opened[l->opened_count++] = (struct client_history_opened){operation, index};
}

static void note_answer(struct client_history *l, const struct fact *fact) {
    uint64_t number = fact->u.applied.entry.command;
    if (fact->u.applied.entry.type == NODE_SESSION) note_opened(l, number, fact->u.applied.index);
    struct client_history_command *command = command_of_number(l, number);
    if (command != nullptr) {
        l->replies++;
        add_to_fate(&command->any, fact);
        if (number >= command->first_counted) add_to_fate(&command->counted, fact);
    }
    for (uint32_t i = 0; i < l->session_count; i++)
        if (l->sessions[i].command == number) l->sessions[i].index = fact->u.applied.index;
}

bool client_history_has_ended(const struct client_history *l, uint64_t read) {
    return client_of(read) <= CONFIG_CLIENTS_MAX && l->ended_reads[client_of(read)] == read;
}

static void note_served(struct client_history *l, const struct fact *fact) {
    struct client_history_read *read = read_of_handle(l, fact->u.read.handle);
    if (read == nullptr) return;
    read->state = CLIENT_HISTORY_READ_SERVED;
    read->index = fact->u.read.index;
}

static void note_ended_reads(struct client_history *l, const struct node_effects *effects) {
    for (uint32_t i = 0; i < effects->read_count; i++) {
        const uint64_t handle = effects->reads[i].handle;
        if (client_of(handle) <= CONFIG_CLIENTS_MAX && l->ended_reads[client_of(handle)] < handle)
            l->ended_reads[client_of(handle)] = handle;
        struct client_history_read *read = read_of_handle(l, handle);
        if (read != nullptr && !effects->reads[i].is_served)
            read->state = CLIENT_HISTORY_READ_REFUSED;
    }
}

void client_history_observe(struct client_history *l, const struct cluster *c) {
    const struct step_record *record = &c->record;
    for (uint32_t i = 0; i < record->fact_count; i++) {
        const struct fact *fact = &record->facts[i];
        if (fact->type == FACT_STEP) note_appended(l, c, fact->node);
        if (fact->type == FACT_REFUSE) note_late_refusal(l, &fact->u.refusal);
        if (fact->type == FACT_APPLY) note_applied(l, fact);
        if (fact->type == FACT_ANSWER) note_answer(l, fact);
        if (fact->type == FACT_SERVE) note_served(l, fact);
    }
    if (record->effects != nullptr) note_replaced(l, c, record->node);
    if (record->has_answers) note_ended_reads(l, record->effects);
    if (c->reports.refused_step != 0) note_late_refusal_of_operator(l, c->reports.refused_step);
    node_id lost = record->effects != nullptr ? record->effects->lost_peer : 0;
    if (lost != 0) l->lost_disks |= node_bit(lost);
}
