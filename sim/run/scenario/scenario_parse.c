/* scenario_parse.c - finds the form of each line, and checks that the lines go together. */
#include "scenario_parse.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/node_set.h"
#include "base/common/setting.h"
#include "client_history.h"
#include "run/scenario/migration/scenario_migration.h"
#include "run/scenario/syntax/argument.h"
#include "run/scenario/syntax/argument_node.h"
#include "run/scenario/syntax/name_set.h"
#include "run/scenario/syntax/suggestion.h"

/* ---- patterns ---- */

/* Takes what the next element of the pattern says: a word or an argument. */
static bool match_element(struct reader *r, const char *element, size_t length,
                          struct statement *s) {
    if (!isupper((unsigned char)*element)) return reader_take_part(r, element, length);
    const struct argument *a = argument_find(element, length);
    reader_skip_blanks(r);
    const char *begin = r->at;
    if (!a->read(r, a, s)) return false;
    if (a->offset == offsetof(struct statement, name)) r->name_at = begin;
    if (a->offset == offsetof(struct statement, value)) r->value_at = begin;
    return true;
}

/* An optional part is there if its first element is: then the rest of it must follow. */
static bool match_pattern(struct reader *r, const char *pattern, struct statement *s) {
    bool is_optional = false;
    while (*pattern != 0) {
        is_optional = *pattern == '[';
        pattern += is_optional;
        size_t length = strcspn(pattern, " ]");
        const char *begin = r->at;
        if (match_element(r, pattern, length, s)) {
            pattern += length;
        } else {
            if (!is_optional) return false;
            r->at = begin;
            pattern = strchr(pattern, ']');
        }
        pattern += strspn(pattern, " ]");
    }
    return true;
}

/* ---- a line ---- */

/* "within 2s for 5s" */
static bool read_durations(struct reader *r, struct statement *s) {
    if ((s->clause != CLAUSE_EXPECT && s->clause != CLAUSE_UNTIL) || s->ticked != 0) return true;
    if (reader_take(r, "within")) {
        if (!argument_read_time(r, &s->clause_us)) return false;
    } else if (s->clause == CLAUSE_UNTIL && scenario_find(r->scenario, FORM_MANUAL) == nullptr) {
        s->clause_us = SCENARIO_WAIT_US;
        s->omits_within = true;
    }
    return !reader_take(r, "for") || argument_read_time(r, &s->hold_us);
}

static bool is_end(struct reader *r) {
    return reader_is_at_end(r) || reader_expect(r, "the end of the line");
}

static bool is_kind_allowed(enum clause clause, enum form_kind kind) {
    switch (clause) {
    case CLAUSE_PLAIN: return kind != KIND_CONDITION;
    case CLAUSE_AT:
    case CLAUSE_AFTER: return kind == KIND_ACTION;
    case CLAUSE_EXPECT:
    case CLAUSE_UNTIL: return kind == KIND_CONDITION;
    }
    assert(false);
    return false;
}

/* Most forms begin with another letter than the line. */
static bool is_other_word(const struct reader *r, const char *pattern) {
    return r->is_brief && islower((unsigned char)*pattern) && *r->at != *pattern;
}

/* Tries the forms in the order of the grammar. Texts and items of forms that do not fit stay in the
 * scenario unused. */
static bool read_form(struct reader *r, struct statement *s) {
    s->is_negated = is_kind_allowed(s->clause, KIND_CONDITION) && reader_take(r, "not");
    reader_skip_blanks(r);
    const char *begin = r->at;
    s->column = (uint32_t)(begin - r->line) + 1;
    struct statement empty = *s;
    int first = s->clause == CLAUSE_AT || s->clause == CLAUSE_AFTER ? FORM_NONE : FORM_NONE + 1;
    for (int form = first; form < FORM_COUNT; form++) {
        const struct grammar_row *row = &grammar_table[form];
        r->at = begin;
        const char *pattern = scenario_migrate_pattern((enum form)form, r->at);
        if (!is_kind_allowed(s->clause, row->kind) || is_other_word(r, pattern)) continue;
        *s = empty;
        s->form = (enum form)form;
        if (!match_pattern(r, pattern, s) || !read_durations(r, s) || !is_end(r)) continue;
        r->complaint[0] = 0; /* Another form had found something wrong. */
        return true;
    }
    return false;
}

static bool read_clause(struct reader *r, struct statement *s) {
    const char *begin = r->at;
    if (reader_take(r, "tick")) {
        s->clause = CLAUSE_UNTIL;
        return argument_read_node(r, "a node such as n2", &s->ticked) && reader_take(r, "until");
    }
    if (reader_take(r, "at")) s->clause = CLAUSE_AT;
    else if (reader_take(r, "after")) s->clause = CLAUSE_AFTER;
    else if (reader_take(r, "expect")) s->clause = CLAUSE_EXPECT;
    else if (reader_take(r, "run") && reader_take(r, "until")) s->clause = CLAUSE_UNTIL;
    else r->at = begin;
    if (s->clause != CLAUSE_AT && s->clause != CLAUSE_AFTER) return true;
    return argument_read_time(r, &s->clause_us);
}

static void read_comment(struct reader *r, struct statement *s) {
    if (*r->at != '#') return;
    const char *from = r->at + 1;
    while (*from == ' ' || *from == '\t') from++;
    size_t length = strlen(from);
    while (length > 0 && isspace((unsigned char)from[length - 1])) length--;
    s->has_comment = true;
    if (length > 0) s->comment = scenario_add_text(r->scenario, from, length);
}

static bool read_words(struct reader *r, struct statement *s) {
    if (!reader_is_at_end(r) && !(read_clause(r, s) && read_form(r, s))) return false;
    read_comment(r, s);
    return true;
}

/* Only a line with an error is read a second time, to note what was expected. */
static bool read_statement(struct reader *r, struct statement *s) {
    struct statement empty = *s;
    r->is_brief = true;
    if (read_words(r, s)) return true;
    *s = empty;
    reader_begin(r, r->scenario, r->line);
    return read_words(r, s);
}

/* ---- what lines say together ---- */

struct parser {
    struct reader reader;
    struct scenario *scenario;
    struct settings settings; /* Those so far. */
    node_set started;         /* Nodes with a line `start`. */
    struct name_set commands, sessions, reads;
    size_t named_sessions, named_reads; /* Without the recorded ones. */
    bool has_cluster, has_action, has_liveness, has_proposal;
    bool has_unread_line; /* It may have named a command or a read, so names are not checked. */
    struct scenario_suggestions *suggestions; /* nullptr: they are not wanted. */
    enum form end;                            /* The expectation that ends the scenario. */
};

/* A command may also be in a log from the start. Only there does a recorded one count as named. */
static void note_names(struct parser *p, const struct statement *s) {
    struct scenario *scenario = p->scenario;
    if (statement_has(s, TRAIT_LET)) scenario_add_name(scenario, s);
    if (s->form == FORM_PROPOSE) p->has_proposal = true;
    if (s->form == FORM_OPEN) name_set_add(&p->sessions, scenario, s->value);
    if (s->form == FORM_READ) name_set_add(&p->reads, scenario, s->value);
    for (uint32_t i = 0; i < s->item_count && s->form == FORM_START; i++)
        name_set_add(&p->commands, scenario, scenario_items(scenario, s)[i].name);
}

static bool check_command(struct parser *p, text_id name, const char *at) {
    const char *text = scenario_text(p->scenario, name);
    if (name_set_has(&p->commands, p->scenario, name)) return true;
    return reader_complain(&p->reader, at, "no line above proposes a command named %.80s", text);
}

static bool check_session(struct parser *p, const struct statement *s) {
    const char *text = scenario_text(p->scenario, s->value);
    bool is_index = isdigit((unsigned char)text[0]) || strchr(text, '.') != nullptr;
    if (s->value == 0 || is_index || name_set_has(&p->sessions, p->scenario, s->value)) return true;
    return reader_complain(&p->reader, p->reader.value_at, "no line above opens the session %s",
                           text);
}

static bool check_room(struct parser *p, size_t count, unsigned most, const char *what) {
    return count < most || reader_complain(&p->reader, p->reader.line,
                                           "a scenario has at most %u named %s", most, what);
}

static bool add_commands(struct parser *p, const struct statement *s) {
    for (uint32_t i = 0; i < statement_command_count(s); i++) {
        const text_id name = scenario_command(p->scenario, s, i);
        if (scenario_text(p->scenario, name)[0] != '"' ||
            name_set_has(&p->commands, p->scenario, name))
            continue;
        if (!check_room(p, p->commands.count, CLIENT_HISTORY_COMMANDS_MAX, "commands"))
            return false;
        name_set_add(&p->commands, p->scenario, name);
    }
    return true;
}

/* A recorded operation, such as c1.3, may be asked for again, and has no limit. */
static bool check_new_name(struct parser *p, const struct statement *s) {
    const char *name = scenario_text(p->scenario, s->value);
    if (strchr(name, '.') != nullptr) return true;
    if (name_set_has(s->form == FORM_OPEN ? &p->sessions : &p->reads, p->scenario, s->value))
        return reader_complain(&p->reader, p->reader.value_at,
                               "the name %s is taken by a line above", name);
    if (s->form == FORM_OPEN)
        return check_room(p, p->named_sessions++, CLIENT_HISTORY_SESSIONS_MAX, "sessions");
    return check_room(p, p->named_reads++, CLIENT_HISTORY_READS_MAX, "reads");
}

static bool check_read(struct parser *p, const struct statement *s) {
    if (name_set_has(&p->reads, p->scenario, s->value)) return true;
    return reader_complain(&p->reader, p->reader.value_at, "no line above begins the read %s",
                           scenario_text(p->scenario, s->value));
}

static bool check_commands(struct parser *p, const struct statement *s) {
    if (s->has_option && !p->has_proposal)
        return reader_complain(&p->reader, p->reader.name_at, "no line above proposes a command");
    for (uint32_t i = 0; i < statement_command_count(s); i++)
        if (!check_command(p, scenario_command(p->scenario, s, i), p->reader.name_at)) return false;
    return true;
}

/* An entry may hold a command of a recorded run, or none that matters. */
static bool check_entries(struct parser *p, const struct statement *s) {
    const struct scenario_item *items = scenario_items(p->scenario, s);
    for (uint32_t i = 0; i < s->item_count; i++) {
        bool is_quoted = scenario_text(p->scenario, items[i].name)[0] == '"';
        if (is_quoted && !check_command(p, items[i].name, p->reader.line)) return false;
    }
    return true;
}

static bool check_names(struct parser *p, const struct statement *s) {
    switch (s->form) {
    case FORM_PROPOSE: return add_commands(p, s) && check_session(p, s);
    case FORM_OPEN:
    case FORM_READ: return check_new_name(p, s);
    case FORM_REPLY_READ:
    case FORM_READ_PENDING:
    case FORM_READ_REFUSED:
    case FORM_READ_SERVED:
    case FORM_READ_NOTHING: return check_read(p, s);
    case FORM_READ_VALUE: return check_read(p, s) && check_commands(p, s);
    case FORM_LOG: return check_entries(p, s);
    case FORM_REPLY:
    case FORM_APPLIED: return check_commands(p, s);
    default: return !statement_has(s, TRAIT_EACH_COMMAND) || check_commands(p, s);
    }
}

static bool check_cluster(struct parser *p, const struct statement *s) {
    struct reader *r = &p->reader;
    if (p->has_cluster) return reader_complain(r, r->line, "a line above describes the cluster");
    if (p->settings.config.spares > 0 || p->started != 0)
        return reader_complain(r, r->line, "'cluster' comes before 'spare' and 'start'");
    p->has_cluster = true;
    p->settings.config.nodes = (uint32_t)s->size;
    r->node_count = (node_id)s->size;
    return true;
}

static bool check_spares(struct parser *p, const struct statement *s) {
    struct reader *r = &p->reader;
    uint32_t count = node_set_count(s->set);
    node_set expected = ((node_bit((node_id)count) - 1) << 1) << r->node_count;
    if (r->node_count + count <= CONFIG_NODES_MAX && s->set == expected) {
        r->node_count = (node_id)(r->node_count + count);
        p->settings.config.spares += count;
        return true;
    }
    return reader_complain(r, r->line, "spare nodes must have consecutive ids, starting at n%u",
                           r->node_count + 1);
}

static bool check_setting(struct parser *p, const struct statement *s) {
    char problem[160];
    struct reader *r = &p->reader;
    const char *name = scenario_text(p->scenario, s->name);
    const struct config_field *setting = config_find(name);
    if (setting == nullptr || (s->source != 0 && setting->kind != CONFIG_NODES))
        return reader_complain(r, r->name_at, "there is no setting '%.40s'%s; see '%s'", name,
                               s->source != 0 ? " of a node" : "", "raftsim list settings");
    const char *value = scenario_text(p->scenario, s->value);
    struct settings changed = p->settings;
    struct text t = text_begin(problem, sizeof problem);
    if (!setting_apply(setting, s->source, value, &changed, &t))
        return reader_complain(r, r->value_at, "%s", problem);
    if (changed.config.spares != p->settings.config.spares)
        return reader_complain(r, r->value_at, "spares can be set only once, and to at most %u",
                               CONFIG_NODES_MAX - p->settings.config.nodes);
    p->settings = changed;
    return true;
}

static bool check_option(struct parser *p, const struct statement *s) {
    const char *problem = option_values_set(&p->settings.config.options,
                                            scenario_text(p->scenario, s->name), s->option_value);
    return problem == nullptr || reader_complain(&p->reader, p->reader.line, "%s", problem);
}

static bool check_ignore(struct parser *p, const struct statement *s) {
    const char *problem =
        ignored_parse(&p->settings.config.ignored, scenario_text(p->scenario, s->value));
    return problem == nullptr || reader_complain(&p->reader, p->reader.line, "%s", problem);
}

/* `set nodes` and `set spares` become the statements `cluster` and `spare`, so that all other code
 * finds the nodes of a scenario in one form. check_setting() reports what cannot be rewritten. */
static void rewrite_node_counts(const struct parser *p, struct statement *s) {
    if (s->form != FORM_SET) return;
    const struct config_field *setting = config_find(scenario_text(p->scenario, s->name));
    struct settings given = {0};
    char unused[1];
    struct text t = text_begin(unused, sizeof unused);
    if (setting == nullptr ||
        !setting_apply(setting, 0, scenario_text(p->scenario, s->value), &given, &t))
        return;
    uint32_t voters = p->settings.config.nodes, spares = given.config.spares;
    if (given.config.nodes > 0) {
        s->form = FORM_CLUSTER;
        s->size = s->size_max = given.config.nodes;
    } else if (spares > 0 && p->settings.config.spares == 0 &&
               voters + spares <= CONFIG_NODES_MAX) {
        s->form = FORM_SPARE;
        s->set = (node_bit((node_id)spares) - 1) << (voters + 1);
    }
    if (s->form != FORM_SET) s->name = s->value = 0;
}

/* A log begins at index 1, and its terms never fall. */
static bool check_start(struct parser *p, const struct statement *s) {
    struct reader *r = &p->reader;
    const struct scenario_item *items = scenario_items(p->scenario, s);
    uint64_t index = 1, term = 0;
    if (p->started >> s->node & 1)
        return reader_complain(r, r->line, "the start of n%u is described by a line above",
                               s->node);
    p->started |= node_bit(s->node);
    for (uint32_t i = 0; i < s->item_count; i++) {
        if (items[i].index != index)
            return reader_complain(r, r->line, "a log has no gaps: its next entry has index %u",
                                   (unsigned)index);
        if (items[i].term < term)
            return reader_complain(r, r->line, "the terms of a log must not decrease");
        if (items[i].term > s->term)
            return reader_complain(r, r->line, "an entry has a term above that of the node");
        index = items[i].index_last + 1;
        term = items[i].term;
    }
    if (index - 1 <= SCENARIO_START_MAX) return true;
    return reader_complain(r, r->line, "a log holds at most %u entries at the start",
                           (unsigned)SCENARIO_START_MAX);
}

static bool check_head(struct parser *p, const struct statement *s) {
    if (statement_aliases(p->scenario, s) != 0)
        return reader_complain(&p->reader, p->reader.line,
                               "no node has a role before the run; write an id such as n1");
    switch (s->form) {
    case FORM_CLUSTER: return check_cluster(p, s);
    case FORM_SPARE: return check_spares(p, s);
    case FORM_MANUAL: p->reader.is_manual = true; return true;
    case FORM_SET:
    case FORM_SET_NODE: return check_setting(p, s);
    case FORM_SET_OPTION: return check_option(p, s);
    case FORM_IGNORE: return check_ignore(p, s);
    case FORM_START: return check_start(p, s);
    case FORM_WORKLOAD:
        return s->count <= CONFIG_CLIENTS_MAX ||
               reader_complain(&p->reader, p->reader.line, "there are at most %u clients",
                               (unsigned)CONFIG_CLIENTS_MAX);
    default: return true; /* The others are free texts and numbers. */
    }
}

/* In mode manual, such a pause lets only the node's kernel get a delivered packet. */
static bool is_process_pause(const struct parser *p, const struct statement *s) {
    return (s->form == FORM_PAUSE || s->form == FORM_RESUME) && p->settings.config.pause_model != 0;
}

static bool check_line(struct parser *p, const struct statement *s) {
    struct reader *r = &p->reader;
    if (s->form == FORM_NONE && s->clause == CLAUSE_PLAIN) return true;
    bool is_head = grammar_table[s->form].kind == KIND_HEAD;
    if (p->end != FORM_NONE)
        return reader_complain(r, r->line, "nothing follows 'expect %s'",
                               p->end == FORM_VIOLATION ? "violation"
                                                        : grammar_table[p->end].pattern);
    if (p->has_liveness && s->clause != CLAUSE_EXPECT)
        return reader_complain(r, r->line, "only expectations may follow 'liveness'");
    if (is_head && p->has_action)
        return reader_complain(r, r->line, "this statement must come before all actions");
    if (r->is_manual && statement_needs_time(s) && !is_process_pause(p, s))
        return reader_complain(r, r->line, "this statement needs 'mode timed'");
    if (!r->is_manual && (s->form == FORM_HOLD || s->ticked != 0))
        return reader_complain(r, r->line, "this statement needs 'mode manual'");
    if (statement_conflict(s) != nullptr)
        return reader_complain(r, r->line, "%s", statement_conflict(s));
    p->has_action = p->has_action || !is_head;
    if (statement_has(s, TRAIT_ENDING)) p->end = s->form;
    p->has_liveness = p->has_liveness || s->form == FORM_LIVENESS;
    return is_head ? check_head(p, s) : p->has_unread_line || check_names(p, s);
}

/* ---- errors ---- */

/* Writes the line with `word` in place of the one that does not fit. Returns true if it can then be read. */
static bool is_repaired_by(const struct reader *r, const char *word, struct text *line) {
    struct reader again = *r;
    if (word[0] == 0 || r->complaint[0] != 0) return false;
    text_add(line, "%.*s%s%s", (int)(r->furthest - r->line), r->line, word,
             r->furthest + reader_word_length(r->furthest));
    reader_begin(&again, r->scenario, line->out);
    struct statement s = {0};
    return !line->is_cut && read_statement(&again, &s) && statement_conflict(&s) == nullptr;
}

/* A similar word is proposed only if it repairs the line. `repaired` then gets that line. */
static bool explain(const struct reader *r, struct scenario_error *e, struct text *repaired) {
    char word[SCENARIO_NAME_MAX + 1];
    struct text meant = text_begin(word, sizeof word), text = text_begin(e->text, sizeof e->text);
    reader_add_meant(r, &meant);
    const bool is_repaired = is_repaired_by(r, word, repaired);
    e->column = reader_explain(r, is_repaired ? word : "", &text);
    return is_repaired;
}

static void suggest_nodes(const struct parser *p, struct text *out) {
    const struct reader *r = &p->reader;
    text_add(out, "spare");
    for (node_id id = r->node_count; id++ < r->missing_node;) text_add(out, " n%u", id);
    text_add(out, "  # before all actions: nodes that can be added\n\n");
    text_add(out, "cluster %u  # before all actions: the first voters\n", r->missing_node);
}

/* An unknown word in the place of a node may be a name that lacks its `let`. */
static void suggest_let(const struct reader *r, struct text *out) {
    char line[SCENARIO_LINE_MAX + 1];
    struct text unused = text_begin(line, sizeof line);
    struct reader again = *r;
    text_id name = 0;
    again.at = r->furthest;
    if (!is_repaired_by(r, "n1", &unused) || !argument_read_new_name(&again, "", &name)) return;
    text_add(out, "%slet %s = NODE  # in an earlier line, if that word is a name\n",
             out->length > 0 ? "\n" : "", scenario_text(r->scenario, name));
}

/* `is_late`: the line is a statement of the head, but follows an action. */
static void add_error(const struct parser *p, struct scenario_errors *errors, uint32_t number,
                      bool is_late) {
    char line[SCENARIO_LINE_MAX + 1];
    struct text repaired = text_begin(line, sizeof line);
    const struct reader *r = &p->reader;
    const uint32_t index = errors->count++;
    errors->items[index].line = number;
    const bool is_repaired = explain(r, &errors->items[index], &repaired);
    if (p->suggestions == nullptr) return;
    struct text out = text_begin(p->suggestions->items[index], SCENARIO_SUGGESTION_SIZE);
    if (is_repaired) {
        text_add(&out, "%s\n", line + strspn(line, " \t"));
    } else if (r->missing_node != 0) {
        suggest_nodes(p, &out);
    } else if (r->complaint[0] == 0 || is_late) {
        suggestion_add(r, read_statement, !p->has_action, &out);
        suggest_let(r, &out);
    }
    if (out.is_cut) out.out[0] = 0;
}

/* ---- all lines ---- */

static void parse_line(struct parser *p, const char *line, uint32_t number,
                       struct scenario_errors *errors) {
    struct statement s = {.line = number};
    reader_begin(&p->reader, p->scenario, line);
    bool is_read = read_statement(&p->reader, &s);
    if (is_read) rewrite_node_counts(p, &s);
    if (!is_read || !check_line(p, &s)) {
        p->has_unread_line = p->has_unread_line || !is_read;
        add_error(p, errors, number,
                  is_read && p->has_action && grammar_table[s.form].kind == KIND_HEAD);
        return;
    }
    scenario_add(p->scenario, &s);
    note_names(p, &s);
}

/* Copies the line. nullptr, or why it cannot be read, at `column`. */
static const char *copy_line(const char *from, size_t length, char *line, uint32_t *column) {
    static_assert(SCENARIO_LINE_MAX == 8000, "the message says so");
    *column = SCENARIO_LINE_MAX + 1;
    if (length > SCENARIO_LINE_MAX) return "the line is longer than 8000 bytes";
    for (size_t i = 0; i < length; i++) {
        *column = (uint32_t)i + 1;
        if ((unsigned char)from[i] < ' ' && from[i] != '\t')
            return "a control character; expected text";
    }
    memcpy(line, from, length);
    line[length] = 0;
    return nullptr;
}

static void complain_of_line(struct scenario_errors *errors, uint32_t line, uint32_t column,
                             const char *problem) {
    struct scenario_error *e = &errors->items[errors->count++];
    struct text text = text_begin(e->text, sizeof e->text);
    e->line = line;
    e->column = column;
    text_add(&text, "%s", problem);
}

static void parse_lines(struct parser *p, const char *text, size_t size,
                        struct scenario_errors *errors) {
    char line[SCENARIO_LINE_MAX + 1];
    struct text_lines l = text_lines_begin(text, size);
    while (errors->count < SCENARIO_ERRORS_MAX && text_lines_next(&l)) {
        const uint32_t number = l.number;
        if (number > SCENARIO_LINES_MAX) {
            complain_of_line(errors, number, 1, "the scenario has more than a million lines");
            return;
        }
        uint32_t column;
        const char *problem = copy_line(l.line, l.length, line, &column);
        if (problem == nullptr) parse_line(p, line, number, errors);
        else complain_of_line(errors, number, column, problem);
    }
}

/* The settings must go together. */
static void check_config(struct parser *p, struct scenario_errors *errors) {
    const char *problem = config_problem(&p->settings.config);
    const struct statement *set = scenario_find(p->scenario, FORM_SET);
    if (problem == nullptr || errors->count > 0) return;
    reader_begin(&p->reader, p->scenario, "");
    reader_complain(&p->reader, p->reader.line, "conflicting settings: %s", problem);
    add_error(p, errors, set != nullptr ? set->line : 1, false);
}

static bool parse(const char *text, size_t size, struct scenario *out,
                  struct scenario_errors *errors, struct scenario_suggestions *suggestions) {
    struct parser p = {.scenario = out, .settings = setting_defaults(), .suggestions = suggestions};
    p.reader.node_count = (node_id)p.settings.config.nodes;
    errors->count = 0;
    scenario_begin(out);
    parse_lines(&p, text, size, errors);
    name_set_free(&p.commands);
    name_set_free(&p.sessions);
    name_set_free(&p.reads);
    check_config(&p, errors);
    if (out->has_failed && errors->count < SCENARIO_ERRORS_MAX)
        errors->items[errors->count++] = (struct scenario_error){1, 1, "out of memory"};
    if (errors->count == 0) scenario_migrate(out);
    else scenario_free(out);
    return errors->count == 0;
}

bool scenario_parse(const char *text, size_t size, struct scenario *out,
                    struct scenario_errors *errors) {
    return parse(text, size, out, errors, nullptr);
}

void scenario_suggest(const char *text, size_t size, struct scenario_suggestions *out) {
    struct scenario s;
    struct scenario_errors errors;
    memset(out, 0, sizeof *out);
    if (parse(text, size, &s, &errors, out)) scenario_free(&s);
}

bool scenario_parse_line(struct scenario *s, const char *line, struct scenario_error *error) {
    struct reader r = {.node_count = NODE_MAX};
    struct statement statement = {0};
    reader_begin(&r, s, line);
    if (read_statement(&r, &statement)) {
        scenario_add(s, &statement);
        if (statement_has(&statement, TRAIT_LET)) scenario_add_name(s, &statement);
        return true;
    }
    char repaired[SCENARIO_LINE_MAX + 1];
    struct text unused = text_begin(repaired, sizeof repaired);
    error->line = 1;
    explain(&r, error, &unused);
    return false;
}
