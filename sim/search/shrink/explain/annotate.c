/* annotate.c - renames nodes and operations, and adds a head and comments. */
#include "annotate.h"

#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "check/describe/log_history.h"
#include "check/describe/run_history.h"
#include "cluster/world/command.h"
#include "fault_summary.h"
#include "run/scenario/commenter.h"
#include "run/seed/violation_logs.h"
#include "search/campaign/known.h"
#include "search/shrink/passes/simplify_commands.h"

/* ---- names of nodes ---- */

/* The new number of each node; 0: it has none yet. */
struct renaming {
    node_id to[SCENARIO_LEADER + 1];
    node_id first, last; /* Nodes between these share the free numbers, the lowest first. */
};

static void note_node(struct renaming *r, node_id id) {
    node_id next = r->first;
    if (id < r->first || id > r->last || r->to[id] != 0) return;
    for (node_id other = r->first; other <= r->last; other++)
        if (r->to[other] >= next) next = (node_id)(r->to[other] + 1);
    r->to[id] = next;
}

/* The nodes of a statement in the order in which it names them; those of a set come last. */
static void note_statement(struct renaming *r, const struct statement *s) {
    if (grammar_table[s->form].kind != KIND_ACTION) return;
    note_node(r, s->source);
    note_node(r, s->node);
}

static node_set rename_set(const struct renaming *r, node_set set) {
    node_set renamed = 0;
    FOR_EACH_NODE (node, set) renamed |= node_bit(r->to[node]);
    return renamed;
}

static void rename_statement(const struct renaming *r, struct statement *s) {
    if (s->form == FORM_SPARE) return;
    s->node = r->to[s->node];
    s->source = r->to[s->source];
    s->ticked = r->to[s->ticked];
    s->set = rename_set(r, s->set);
    s->other = rename_set(r, s->other);
}

static uint32_t count_spares(const struct scenario *s) {
    const struct statement *spare = scenario_find(s, FORM_SPARE);
    return spare == nullptr ? 0 : node_set_count(spare->set);
}

/* Voters stay voters, and spare nodes spare. */
static void rename_nodes(struct shrinker *k) {
    struct scenario *s = &k->scenario;
    node_id voters = (node_id)scenario_find(s, FORM_CLUSTER)->count;
    node_id all = (node_id)(voters + count_spares(s));
    struct renaming r = {.first = 1, .last = voters};
    for (int group = 0; group < 2; group++) {
        for (size_t i = 0; i < s->statement_count; i++) note_statement(&r, &s->statements[i]);
        for (node_id id = r.first; id <= r.last; id++) note_node(&r, id);
        r.first = (node_id)(voters + 1);
        r.last = all;
    }
    r.to[SCENARIO_LEADER] = SCENARIO_LEADER;
    for (size_t i = 0; i < s->statement_count; i++) {
        k->candidate[i] = s->statements[i];
        rename_statement(&r, &k->candidate[i]);
    }
    shrink_try(k, s->statement_count);
}

/* ---- names of operations ---- */

/* The names that recorded operations have got. */
constexpr int NAMES_MAX = 100;
struct names {
    uint32_t count;
    text_id recorded[NAMES_MAX], given[NAMES_MAX];
};

static text_id add_name(struct scenario *s, struct names *n, text_id recorded, const char *name) {
    if (n->count == NAMES_MAX) return recorded;
    n->recorded[n->count] = recorded;
    return n->given[n->count++] = scenario_add_text(s, name, strlen(name));
}

/* Gives the operation a new name with the next free number. */
static text_id new_name(struct scenario *s, struct names *n, text_id recorded, const char *format) {
    char name[24];
    snprintf(name, sizeof name, format, n->count + 1);
    return add_name(s, n, recorded, name);
}

/* The name that the operation got last; 0: it has none. */
static text_id known_name(const struct scenario *s, const struct names *n, text_id recorded) {
    for (uint32_t i = n->count; i-- > 0;)
        if (strcmp(scenario_text(s, n->recorded[i]), scenario_text(s, recorded)) == 0)
            return n->given[i];
    return 0;
}

/* The name of a command is the text that the state machine gets. If a machine is involved, the text
 * must therefore stay what it was; otherwise any short name will do. */
static text_id name_command(struct shrinker *k, struct names *n, text_id recorded) {
    char text[COMMAND_NAME_SIZE];
    text_id known = known_name(&k->scenario, n, recorded);
    if (known != 0) return known;
    if (!shrink_has_machine(k)) return new_name(&k->scenario, n, recorded, "\"x=%u\"");
    if (!simplify_commands_name(k, recorded, n->given, n->count, text)) return recorded;
    return add_name(&k->scenario, n, recorded, text);
}

static text_id name_query(struct shrinker *k, const struct statement *read) {
    char text[COMMAND_NAME_SIZE];
    if (!shrink_has_machine(k)) return 0;
    if (!simplify_commands_query(k, read->value, text)) return read->name;
    return scenario_add_text(&k->scenario, text, strlen(text));
}

static text_id name_session(struct scenario *s, struct names *n, text_id recorded) {
    text_id known = known_name(s, n, recorded);
    return known != 0 ? known : new_name(s, n, recorded, "s%u");
}

/* c0.19 becomes "x=1", c1.4 the session s1, c2.7 the read r1. A client may ask twice for a session
 * under its recorded name; under another name each request is one of its own. */
static void rename_operations(struct shrinker *k) {
    struct scenario *s = &k->scenario;
    struct names commands = {0}, sessions = {0}, reads = {0};
    if (shrink_has_machine(k)) shrink_observe(k); /* A command may depend on earlier replies. */
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement *c = &k->candidate[i];
        *c = s->statements[i];
        if (c->form == FORM_OPEN) c->value = new_name(s, &sessions, c->value, "s%u");
        if (c->form == FORM_READ) {
            c->name = name_query(k, c);
            c->value = new_name(s, &reads, c->value, "r%u");
        }
        if (c->form != FORM_PROPOSE) continue;
        c->name = name_command(k, &commands, c->name);
        if (c->value != 0) c->value = name_session(s, &sessions, c->value);
        c->count = 0; /* The player counts the commands of a session. */
    }
    shrink_try(k, s->statement_count);
}

static bool is_used(const struct scenario *s, text_id session) {
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == FORM_PROPOSE && s->statements[i].value != 0 &&
            strcmp(scenario_text(s, s->statements[i].value), scenario_text(s, session)) == 0)
            return true;
    return false;
}

/* An unused session is only a log entry, and a command is the simpler way to get one. */
static void replace_sessions(struct shrinker *k) {
    const struct scenario *s = &k->scenario;
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement *c = &k->candidate[i];
        *c = s->statements[i];
        if (c->form != FORM_OPEN || is_used(s, c->value)) continue;
        /* Only a recorded operation gets a generated text; "s1" would itself be the command. */
        if (shrink_has_machine(k) && client_history_recorded(scenario_text(s, c->value)) == 0)
            continue;
        c->form = FORM_PROPOSE;
        c->name = c->value;
        c->value = 0;
    }
    shrink_try(k, s->statement_count);
}

void annotate_names(struct shrinker *k) {
    replace_sessions(k);
    if (scenario_find(&k->scenario, FORM_NODE_ONE) == nullptr) rename_nodes(k);
    rename_operations(k);
}

/* ---- the head and the end ---- */

static void add_text(struct statement *s, struct scenario *scenario, const char *text) {
    char plain[256];
    struct text t = text_begin(plain, sizeof plain);
    for (; *text != 0; text++) /* A title has no quotes in it. */
        text_add(&t, "%c", *text == '"' ? '\'' : *text);
    s->name = scenario_add_text(scenario, plain, t.length);
}

static void add_head(struct scenario *s, const char *title, const char *section) {
    char reference[80];
    struct statement lines[] = {{.form = FORM_TITLE}, {.form = FORM_REFERENCE}};
    if (section != nullptr && strstr(section, ".h") != nullptr)
        section = nullptr; /* A header is no paper. */
    size_t count = section == nullptr ? 1 : 2;
    const char *before = section != nullptr && section[0] == 'D' ? "Dissertation," : "Raft,";
    add_text(&lines[0], s, title);
    if (section != nullptr) {
        snprintf(reference, sizeof reference, "%s %s", before,
                 section[0] == 'D' ? section + 2 : section);
        add_text(&lines[1], s, reference);
    }
    for (size_t i = 0; i < count; i++) scenario_add(s, &lines[i]);
    if (s->has_failed) return;
    memmove(s->statements + count, s->statements, (s->statement_count - count) * sizeof lines[0]);
    memcpy(s->statements, lines, count * sizeof lines[0]);
}

/* Blank lines separate the head, the actions and the final expectation. */
static void add_blank(struct scenario *s, size_t position) {
    scenario_insert(s, position, &(struct statement){.form = FORM_NONE});
}

/* Comments of one line each, with as many words as fit. */
static void add_comment(struct scenario *s, size_t position, const char *words) {
    constexpr int WIDTH = 96;
    while (*words != 0) {
        size_t length = strlen(words);
        if (length > WIDTH)
            for (length = WIDTH; words[length] != ' ';) length--;
        struct statement line = {.has_comment = true};
        line.comment = scenario_add_text(s, words, length);
        scenario_insert(s, position++, &line);
        words += length;
        words += *words == ' ';
    }
}

/* Lists the faults that the scenario has. Those that shrinking has removed follow in a comment of
 * their own, which a finding leaves out. */
static void add_fault_summary(struct shrinker *k, uint32_t seen, bool is_minimal, size_t position) {
    char words[600];
    struct text t = text_begin(words, sizeof words);
    /* A delay of mode timed is no action, so no observer has seen it. */
    for (enum form form = FORM_DELAY_NEXT; form <= FORM_DELAY_LINK; form++)
        if (scenario_find(&k->scenario, form) != nullptr) seen |= 1u << FAULT_DELAY;
    fault_summary_describe_removed(seen, k->original_faults, &t);
    add_comment(&k->scenario, position, words);
    t = text_begin(words, sizeof words);
    fault_summary_describe(seen, is_minimal, &t);
    if (k->broken != 0)
        text_add(&t, " Like its input, this scenario needs %s, which %s.",
                 guarantees_rule_out(k->broken),
                 k->broken & ~(guarantee_set)GUARANTEES_OF_REQUESTS
                     ? "the node or a setting rules out"
                     : "no campaign requests");
    add_comment(&k->scenario, position, words);
}

/* An operation keeps the name that it had in the run if the failure does not survive another one. */
static void explain_recorded_names(struct scenario *s, size_t position) {
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (line->form != FORM_PROPOSE && line->form != FORM_OPEN && line->form != FORM_READ)
            continue;
        const char *name = scenario_text(s, line->form == FORM_PROPOSE ? line->name : line->value);
        uint64_t operation = client_history_recorded(name);
        if (operation == 0) continue;
        char words[200];
        snprintf(words, sizeof words,
                 "%s is request %llu of client %u. Such a name determines the content and size of "
                 "a command.",
                 name, (unsigned long long)number_of(operation), client_of(operation));
        add_comment(s, position, words);
        return;
    }
}

/* The times of the finding and of its trace differ from the written ones if the player scales them. */
static void explain_scaled_times(struct shrinker *k, size_t position) {
    constexpr int SECOND_US = 1000 * 1000;
    struct scenario *s = &k->scenario;
    const uint64_t second_us = player_us(&k->player, SECOND_US);
    bool has_time = false;
    for (size_t i = position; i < s->statement_count; i++)
        has_time |= s->statements[i].clause != CLAUSE_PLAIN || s->statements[i].time_us != 0;
    if (!has_time || second_us == SECOND_US) return;
    char words[200];
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "Times are scaled to the node's election timeout, so 1s lasts ");
    text_add_seconds(&t, second_us);
    text_add(&t, ".");
    add_comment(s, position, words);
}

static size_t head_length(const struct scenario *s) {
    size_t i = 0;
    while (i < s->statement_count && grammar_table[s->statements[i].form].kind == KIND_HEAD) i++;
    return i;
}

/* ---- the packets and the logs that explain the failure ---- */

struct history_observer {
    struct observer observer; /* First: the observer is this. */
    struct apply_history applies;
    struct run_history run;
    struct log_history lines;
};

static void observe_history(struct observer *self, const struct cluster *c,
                            const struct performed *p) {
    struct history_observer *history = (struct history_observer *)self;
    apply_history_add(&history->applies, c, p);
    run_history_add(&history->run, c, p);
}

static void describe_failure(struct shrinker *k, const struct history_observer *history) {
    const struct operation_names names = player_operation_names(&k->player);
    const struct cluster *c = k->simulator->cluster;
    struct violation *v = &k->final.violation;
    struct description *d = &k->description;
    memset(d, 0, sizeof *d);
    memcpy(d->backtrace, k->final.crash.frames, CRASH_FRAMES_SIZE - 1);
    if (v->is_found && v->check == CHECK_PROGRESS) {
        describe_stall(c, d);
    } else if (v->is_found) {
        describe_cluster(c, d);
        d->waits_for[0] = 0; /* Only a stall waits for something. */
    }
    log_history_describe(&history->lines, v, c->place != nullptr ? c->place->node : 0, d);
    violation_logs_write(&(struct log_source){c, &history->applies, &names}, v, d->logs,
                         sizeof d->logs);
}

/* The evidence of a warning describes the cluster of its step, so it needs a replay that ends there. */
static struct violation replay_to_warning(struct shrinker *k) {
    struct history_observer history = {.observer.observe = observe_history};
    struct passed_warnings *warnings = k->simulator->warnings;
    guarantee_set broken;
    k->simulator->warnings = nullptr;
    k->simulator->cluster->observer = &history.observer;
    struct violation warning = shrink_replay(k, &broken).violation;
    k->simulator->cluster->observer = nullptr;
    k->simulator->warnings = warnings;
    run_history_cite(&history.run, k->simulator->cluster, &warning);
    return warning;
}

bool annotate_scenario(struct shrinker *k, bool is_minimal) {
    k->warnings.first =
        k->simulator->warnings != nullptr ? replay_to_warning(k) : (struct violation){0};
    struct commenter commenter;
    struct fault_summary faults;
    struct history_observer history = {.observer.observe = observe_history};
    struct scenario *s = &k->scenario;
    commenter_begin(&commenter, s, &k->player);
    fault_summary_begin(&faults);
    commenter.observer.next = &faults.observer;
    faults.observer.next = log_history_begin(&history.lines, &history.observer);
    k->simulator->cluster->observer = &commenter.observer;
    guarantee_set broken;
    struct signature failure = shrink_replay(k, &broken);
    k->simulator->cluster->observer = nullptr;
    run_history_cite(&history.run, k->simulator->cluster, &failure.violation);
    k->final = failure;
    k->warnings.list = failure.warnings;
    known_drop_harmless(k->failure.known, &k->warnings.list);
    describe_failure(k, &history);
    commenter_cite(&commenter, &failure.violation, &k->warnings);
    commenter_end(&commenter);
    fault_summary_end(&faults, k->simulator->cluster);
    if ((broken & ~k->broken) != 0) return false;
    if (!failure.is_found) return true; /* A node that is not deterministic may hold now. */
    add_head(s, failure.sentence,
             failure.signal_number != 0 ? nullptr : check_table[failure.check].section);
    size_t head = head_length(s);
    add_blank(s, head);
    explain_recorded_names(s, head + 1);
    explain_scaled_times(k, head + 1);
    add_fault_summary(k, faults.seen, is_minimal, head + 1);
    add_blank(s, s->statement_count);
    struct statement end = {.form = FORM_DEATH, .clause = CLAUSE_EXPECT};
    if (failure.signal_number == 0) end.form = FORM_VIOLATION;
    if (failure.signal_number == 0) end.word = (uint8_t)(failure.check + 1);
    scenario_add(s, &end);
    return true;
}
