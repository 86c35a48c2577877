/* argument.c - reads and prints the arguments of statements. */
#include "argument.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

#include "argument_node.h"
#include "base/common/migration/name_migration.h"
#include "base/common/node_set.h"
#include "base/common/setting.h"
#include "base/common/violation.h"
#include "check/describe/action_text.h"
#include "key_value/scenario/argument_kv.h"

typedef unsigned long long ull; /* For printf. */

const char *const argument_types[] = {
    "",           "pre-vote",         "pre-vote-reply", "vote",           "vote-reply",
    "append",     "append-reply",     "snapshot",       "snapshot-reply", "timeout-now",
    "read-index", "read-index-reply", nullptr};
const char *const argument_roles[] = {"",          "follower", "pre-candidate",
                                      "candidate", "leader",   nullptr};
/* In the order of enum kv_result. */
static const char *const results[] = {"",        "pending", "ok",   "mismatch",
                                      "refused", "unknown", nullptr};
/* In the order of enum round_kind. */
static const char *const event_words[] = {"",         "timer",      "sync", "snapshot",
                                          "continue", "disconnect", nullptr};
/* These are in the order of enum client_wait. */
static const char *const wait_words[] = {"", "open", "command", "read", "earlier-command", nullptr};
static const char *const rounds[] = {"",         "isolation", "cut",  "restart",
                                     "transfer", "calm",      nullptr};
static const char *const any_words[] = {"", "any", nullptr};
/* In the order of enum crash_kind, and of enum relation. */
static const char *const crash_kinds[] = {"", "power-loss", "kill", nullptr};
static const char *const relations[] = {"", "==", "!=", ">=", "<=", ">", "<", nullptr};

/* ---- fields ---- */

#define FIELD(type, a, s) ((type *)(void *)((char *)(s) + (a)->offset))
#define CONST_FIELD(type, a, s) ((const type *)(const void *)((const char *)(s) + (a)->offset))

static bool is_set_byte(const struct argument *a, const struct statement *s) {
    return *CONST_FIELD(uint8_t, a, s) != 0;
}
static bool is_set_word(const struct argument *a, const struct statement *s) {
    return *CONST_FIELD(uint32_t, a, s) != 0;
}
static bool is_set_long(const struct argument *a, const struct statement *s) {
    return *CONST_FIELD(uint64_t, a, s) != 0;
}

/* ---- nodes ---- */

static bool read_node(struct reader *r, const struct argument *a, struct statement *s) {
    const bool takes_set =
        grammar_table[s->form].kind == KIND_CONDITION || statement_has(s, TRAIT_EACH);
    if (!takes_set || a->offset != offsetof(struct statement, node))
        return argument_read_node(r, a->what, FIELD(node_id, a, s));
    if (argument_read_nodes(r, a->what, &s->node)) return true;
    /* Nodes in braces need the field `set`, which a configuration has taken. */
    if (*r->at != '{' || strstr(grammar_table[s->form].pattern, " SET") != nullptr) return false;
    s->node = SCENARIO_LISTED;
    return argument_read_set(r, a->what, &s->set, &s->set_aliases);
}

static void print_node(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    const node_id id = *CONST_FIELD(node_id, a, s);
    if (id == SCENARIO_LISTED) argument_print_set(scenario, s->set, s->set_aliases, out);
    else argument_print_node(scenario, id, out);
}

static bool read_label(struct reader *r, const struct argument *a, struct statement *s) {
    return argument_read_new_name(r, a->what, &s->name);
}

/* ---- sets ---- */

static bool is_first_set(const struct argument *a) {
    return a->offset == offsetof(struct statement, set);
}

static alias_set aliases_of(const struct argument *a, const struct statement *s) {
    return is_first_set(a) ? s->set_aliases : s->other_aliases;
}

static bool has_members(const struct argument *a, const struct statement *s) {
    return is_set_long(a, s) || aliases_of(a, s) != 0;
}

static bool read_set(struct reader *r, const struct argument *a, struct statement *s) {
    return argument_read_set(r, a->what, FIELD(node_set, a, s),
                             is_first_set(a) ? &s->set_aliases : &s->other_aliases);
}

static void print_set(const struct scenario *scenario, const struct argument *a,
                      const struct statement *s, struct text *out) {
    argument_print_set(scenario, *CONST_FIELD(node_set, a, s), aliases_of(a, s), out);
}

/* At the end of a link, a single node is printed without braces. */
static void print_ends(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    const node_set ids = *CONST_FIELD(node_set, a, s);
    const alias_set aliases = aliases_of(a, s);
    if (node_set_count(ids) + node_set_count(aliases) != 1) print_set(scenario, a, s, out);
    else argument_print_node(scenario, ids != 0 ? node_set_first(ids) : alias_first(aliases), out);
}

/* Nodes without braces, which need not exist yet. */
static bool read_new_nodes(struct reader *r, const struct argument *a, struct statement *s) {
    node_id known = r->node_count;
    r->node_count = NODE_MAX;
    node_id id = 0;
    bool is_read = reader_node(r, a->what, &id);
    while (is_read) {
        s->set |= node_bit(id);
        if (reader_is_at_end(r)) break;
        is_read = reader_node(r, a->what, &id);
    }
    r->node_count = known;
    return is_read;
}

static void print_new_nodes(const struct scenario *scenario, const struct argument *a,
                            const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    action_text_nodes(s->set, out);
}

/* ---- numbers and times ---- */

static bool read_count(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    return reader_number(r, UINT64_MAX / 2, a->what, FIELD(uint64_t, a, s));
}

static void print_count(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out) {
    (void)scenario;
    text_add(out, "%llu", (ull)*CONST_FIELD(uint64_t, a, s));
}

static bool read_nth(struct reader *r, const struct argument *a, struct statement *s) {
    uint64_t nth = 0;
    reader_skip_blanks(r);
    if (*r->at == '0' || !reader_number(r, UINT16_MAX, a->what, &nth))
        return reader_expect(r, a->what);
    s->nth = (uint32_t)nth;
    return true;
}

static void print_nth(const struct scenario *scenario, const struct argument *a,
                      const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "%u", s->nth);
}

/* "5" or "3..7" */
static bool read_size(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    const char *begin = r->at;
    if (!reader_number(r, NODE_MAX, a->what, &s->size)) return false;
    s->size_max = s->size;
    if (strncmp(r->at, "..", 2) == 0) {
        r->at += 2;
        if (!reader_number(r, NODE_MAX, a->what, &s->size_max)) return false;
    }
    if (s->size >= 1 && s->size <= s->size_max) return true;
    r->at = begin;
    return reader_expect(r, a->what);
}

static void print_size(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "%llu", (ull)s->size);
    if (s->size_max != s->size) text_add(out, "..%llu", (ull)s->size_max);
}

/* "100/s" */
static bool read_rate(struct reader *r, const struct argument *a, struct statement *s) {
    constexpr int RATE_MAX = 10000;
    reader_skip_blanks(r);
    const char *begin = r->at;
    bool is_rate = reader_number(r, RATE_MAX, a->what, &s->rate) && s->rate > 0;
    reader_skip_blanks(r);
    if (is_rate && strncmp(r->at, "/s", 2) == 0) {
        r->at += 2;
        return true;
    }
    r->at = begin;
    return reader_expect(r, a->what);
}

static void print_rate(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "%llu/s", (ull)s->rate);
}

bool argument_read_time(struct reader *r, uint64_t *out) {
    static const char what[] = "a time such as 50ms, 300us or 2s";
    const uint64_t max_us = UINT64_MAX / 4;
    reader_skip_blanks(r);
    const char *begin = r->at, *end = setting_parse_time(begin, max_us, out);
    if (end != nullptr) {
        r->at = end;
        return true;
    }
    /* A number that is too large gets an error of its own. */
    if (!reader_number(r, max_us / 1000000, what, out)) return false;
    r->at = begin;
    return reader_expect(r, what);
}

static bool read_time(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return argument_read_time(r, &s->time_us);
}

static void print_time(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    setting_print_time(s->time_us, out);
}

/* "20ms" or "20ms..50ms" */
static bool read_times(struct reader *r, const struct argument *a, struct statement *s) {
    static_assert(CONFIG_TIME_MAX_US == 60 * 1000 * 1000, "the message says so");
    (void)a;
    reader_skip_blanks(r);
    const char *begin = r->at;
    if (!argument_read_time(r, &s->least_us)) return false;
    s->most_us = s->least_us;
    if (strncmp(r->at, "..", 2) == 0) {
        r->at += 2;
        if (!argument_read_time(r, &s->most_us)) return false;
    }
    if (s->least_us > s->most_us) return reader_complain(r, begin, "the shorter time comes first");
    return s->most_us <= CONFIG_TIME_MAX_US || reader_complain(r, begin, "the time is above 60s");
}

static void print_times(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    setting_print_time(s->least_us, out);
    if (s->most_us == s->least_us) return;
    text_add(out, "..");
    setting_print_time(s->most_us, out);
}

static bool read_percent(struct reader *r, const struct argument *a, struct statement *s) {
    (void)a;
    return argument_read_percent(r, &s->share);
}

static void print_percent(const struct scenario *scenario, const struct argument *a,
                          const struct statement *s, struct text *out) {
    print_count(scenario, a, s, out);
    text_add(out, "%%");
}

/* ---- words of a list ---- */

static bool read_word(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    size_t length = reader_word_length(r->at);
    uint8_t word = reader_find_word(a->words, r->at, length);
    if (word == 0) {
        for (uint8_t i = 1; a->words[i] != nullptr; i++) reader_suggest(r, a->words[i]);
        return reader_expect(r, a->what);
    }
    r->at += length;
    *FIELD(uint8_t, a, s) = word;
    return true;
}

/* A relation needs no blank after it, so the longer ones come first in their list. */
static bool read_relation(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    for (uint8_t i = 1; a->words[i] != nullptr; i++) {
        reader_suggest(r, a->words[i]);
        if (strncmp(r->at, a->words[i], strlen(a->words[i])) != 0) continue;
        r->at += strlen(a->words[i]);
        s->relation = i;
        return true;
    }
    return reader_expect(r, a->what);
}

static void print_word(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    (void)scenario;
    text_add(out, "%s", a->words[*CONST_FIELD(uint8_t, a, s)]);
}

static bool read_check(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    size_t length = reader_word_length(r->at);
    for (int i = 0; i < CHECK_COUNT; i++) {
        const char *name = check_table[i].name;
        reader_suggest(r, name);
        if (strlen(name) != length || memcmp(r->at, name, length) != 0) continue;
        r->at += length;
        s->word = (uint8_t)(i + 1);
        return true;
    }
    return reader_expect(r, a->what);
}

static void print_check(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out) {
    (void)scenario, (void)a;
    text_add(out, "%s", check_table[s->word - 1].name);
}

/* The word is itself what is expected. */
static bool read_option(struct reader *r, const struct argument *a, struct statement *s) {
    s->has_option = reader_take(r, a->what);
    return s->has_option;
}

static void print_option(const struct scenario *scenario, const struct argument *a,
                         const struct statement *s, struct text *out) {
    (void)scenario, (void)s;
    text_add(out, "%s", a->what);
}

/* ---- texts ---- */

static bool read_quoted(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    size_t length = reader_quoted_length(r);
    if (length == 0) return reader_expect(r, a->what);
    reader_keep_text(r, r->at + 1, length - 2, FIELD(text_id, a, s));
    r->at++;
    return true;
}

static void print_quoted(const struct scenario *scenario, const struct argument *a,
                         const struct statement *s, struct text *out) {
    text_add(out, "\"%s\"", scenario_text(scenario, *CONST_FIELD(text_id, a, s)));
}

static void print_text(const struct scenario *scenario, const struct argument *a,
                       const struct statement *s, struct text *out) {
    text_add(out, "%s", scenario_text(scenario, *CONST_FIELD(text_id, a, s)));
}

static bool read_command(struct reader *r, const struct argument *a, struct statement *s) {
    return reader_command(r, a->what, FIELD(text_id, a, s));
}

/* A name that begins with a letter, or a number: the index of a session. */
static bool read_name(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    size_t length = reader_word_length(r->at);
    if (!isalnum((unsigned char)*r->at)) return reader_expect(r, a->what);
    if (length > SCENARIO_NAME_MAX)
        return reader_complain(r, r->at, "the name is longer than %u bytes",
                               (unsigned)SCENARIO_NAME_MAX);
    return reader_keep_text(r, r->at, length, FIELD(text_id, a, s));
}

static bool read_setting(struct reader *r, const struct argument *a, struct statement *s) {
    if (!read_name(r, a, s)) return false;
    const char *written = scenario_text(r->scenario, s->name),
               *name = name_migrate_setting(written);
    if (name != written) s->name = scenario_add_text(r->scenario, name, strlen(name));
    return true;
}

/* A value is one word, but the name of a node may contain quoted paths (node_name.h). */
static bool read_value(struct reader *r, const struct argument *a, struct statement *s) {
    reader_skip_blanks(r);
    const char *end = r->at;
    for (; *end != 0 && strchr(" \t#", *end) == nullptr; end++) {
        bool is_quote = *end == '"' && (end == r->at || end[-1] == '+' || end[-1] == '>');
        if (is_quote && strchr(end + 1, '"') != nullptr) end = strchr(end + 1, '"');
    }
    size_t length = (size_t)(end - r->at);
    if (length == 0) return reader_expect(r, a->what);
    return reader_keep_text(r, r->at, length, FIELD(text_id, a, s));
}

/* The value of a setting is kept without the blanks that may precede its units. */
static bool read_amount(struct reader *r, const struct argument *a, struct statement *s) {
    char value[SCENARIO_LINE_MAX + 1];
    struct text t = text_begin(value, sizeof value);
    if (reader_is_at_end(r)) return reader_expect(r, a->what);
    do {
        const size_t length = strcspn(r->at, " \t#");
        text_add_bytes(&t, r->at, length);
        r->at += length;
    } while (isdigit((unsigned char)value[0]) && isdigit((unsigned char)r->at[-1]) &&
             !reader_is_at_end(r) && (isalpha((unsigned char)*r->at) || *r->at == '%'));
    s->value = scenario_add_text(r->scenario, value, t.length);
    return true;
}

/* ---- the table ---- */

const struct argument argument_table[] = {
    {"NODE", offsetof(struct statement, node), "a node such as n2", nullptr, read_node, print_node,
     is_set_byte},
    {"SOURCE", offsetof(struct statement, source), "a node such as n1", nullptr, read_node,
     print_node, is_set_byte},
    {"SET", offsetof(struct statement, set), "a set of nodes such as {n1 n2}", nullptr, read_set,
     print_set, has_members},
    {"OTHER", offsetof(struct statement, other), "a set of nodes such as {n3 n4}", nullptr,
     read_set, print_set, has_members},
    {"FROM", offsetof(struct statement, set), "a node or a set of nodes", nullptr, read_set,
     print_ends, has_members},
    {"TO", offsetof(struct statement, other), "a node or a set of nodes", nullptr, read_set,
     print_ends, has_members},
    {"LABEL", offsetof(struct statement, name), "a new name such as old", nullptr, read_label,
     print_text, is_set_word},
    {"NODES", offsetof(struct statement, set), "nodes such as n4 n5", nullptr, read_new_nodes,
     print_new_nodes, is_set_long},
    {"COUNT", offsetof(struct statement, count), "a number", nullptr, read_count, print_count,
     is_set_long},
    {"NTH", offsetof(struct statement, nth), "a number from 1 on", nullptr, read_nth, print_nth,
     is_set_word},
    {"SIZE", offsetof(struct statement, size), "a number of nodes such as 5 or 3..7", nullptr,
     read_size, print_size, is_set_long},
    {"RATE", offsetof(struct statement, rate), "a rate such as 100/s", nullptr, read_rate,
     print_rate, is_set_long},
    {"TIME", offsetof(struct statement, time_us), "a time such as 50ms", nullptr, read_time,
     print_time, is_set_long},
    {"TIMES", offsetof(struct statement, least_us), "a time, or a range such as 20ms..50ms",
     nullptr, read_times, print_times, is_set_long},
    {"PERCENT", offsetof(struct statement, share), "a probability such as 20%", nullptr,
     read_percent, print_percent, is_set_long},
    {"TYPE", offsetof(struct statement, word), "a type of packet such as append", argument_types,
     read_word, print_word, is_set_byte},
    {"ROLE", offsetof(struct statement, word), "follower, pre-candidate, candidate or leader",
     argument_roles, read_word, print_word, is_set_byte},
    {"ANY", offsetof(struct statement, word), "any", any_words, read_word, print_word, is_set_byte},
    {"CRASH", offsetof(struct statement, crash_kind), "power-loss, kill", crash_kinds, read_word,
     print_word, is_set_byte},
    {"RELATION", offsetof(struct statement, relation), "a relation such as == or >=", relations,
     read_relation, print_word, is_set_byte},
    {"ROUND", offsetof(struct statement, word), "isolation, cut, restart, transfer or calm", rounds,
     read_word, print_word, is_set_byte},
    {"EVENT", offsetof(struct statement, word), "timer, sync, snapshot, continue or disconnect",
     event_words, read_word, print_word, is_set_byte},
    {"WAIT", offsetof(struct statement, word), "open, command, read or earlier-command", wait_words,
     read_word, print_word, is_set_byte},
    {"REDIRECTED", offsetof(struct statement, has_option), "redirected", nullptr, read_option,
     print_option, is_set_byte},
    {"POINT", offsetof(struct statement, word), "save, send, apply, answer or end",
     action_point_names, read_word, print_word, is_set_byte},
    {"OPTION", offsetof(struct statement, word), "pre-vote, check-quorum, lease or batch-max",
     action_option_names, read_word, print_word, is_set_byte},
    {"CHECK", offsetof(struct statement, word), "a check of 'raftsim list checks'", nullptr,
     read_check, print_check, is_set_byte},
    {"JOINT", offsetof(struct statement, has_option), "joint", nullptr, read_option, print_option,
     is_set_byte},
    {"STEADY", offsetof(struct statement, has_option), "steady", nullptr, read_option, print_option,
     is_set_byte},
    {"GARBAGE", offsetof(struct statement, has_option), "garbage", nullptr, read_option,
     print_option, is_set_byte},
    {"MACHINE", offsetof(struct statement, has_option), "machine", nullptr, read_option,
     print_option, is_set_byte},
    {"SHORT", offsetof(struct statement, has_option), "short", nullptr, read_option, print_option,
     is_set_byte},
    {"QUOTED", offsetof(struct statement, name), "a text in quotes", nullptr, read_quoted,
     print_quoted, is_set_word},
    {"ANSWER", offsetof(struct statement, value), "a text in quotes", nullptr, read_quoted,
     print_quoted, is_set_word},
    {"COMMAND", offsetof(struct statement, name), "a command such as \"x=1\"", nullptr,
     read_command, print_text, is_set_word},
    {"SESSION", offsetof(struct statement, value), "a session such as s1", nullptr, read_name,
     print_text, is_set_word},
    {"READ", offsetof(struct statement, value), "a read such as r1", nullptr, read_name, print_text,
     is_set_word},
    {"SETTING", offsetof(struct statement, name), "a setting of 'raftsim list settings'", nullptr,
     read_setting, print_text, is_set_word},
    {"NAME", offsetof(struct statement, name), "an option that the node declares", nullptr,
     read_name, print_text, is_set_word},
    {"OPERATION", offsetof(struct statement, name), "an operation that the store declares", nullptr,
     read_name, print_text, is_set_word},
    {"SIGNATURE", offsetof(struct statement, value), "a signature of 'raftsim list ignorable'",
     nullptr, read_value, print_text, is_set_word},
    {"VALUE", offsetof(struct statement, value), "a value", nullptr, read_value, print_text,
     is_set_word},
    {"AMOUNT", offsetof(struct statement, value), "a value", nullptr, read_amount, print_text,
     is_set_word},
    {"KEY", offsetof(struct statement, key), "a key such as k1", nullptr, argument_read_key,
     argument_print_key, is_set_word},
    {"WATCH", offsetof(struct statement, watch), "a watch such as w1", nullptr, argument_read_watch,
     argument_print_watch, is_set_word},
    {"WRITTEN", offsetof(struct statement, written), "a value such as v1", nullptr,
     argument_read_written, argument_print_written, is_set_long},
    {"STORED", offsetof(struct statement, stored), "a value such as v1 or absent", nullptr,
     argument_read_stored, argument_print_stored, is_set_long},
    {"REVISION", offsetof(struct statement, word), "a revision such as 7, newest or newest-2",
     nullptr, argument_read_revision, argument_print_revision, is_set_byte},
    {"RESULT", offsetof(struct statement, word), "pending, ok, mismatch, refused or unknown",
     results, read_word, print_word, is_set_byte},
    {"NAMES", 0, "names", nullptr, argument_read_names, argument_print_names, argument_has_items},
    {"COMMANDS", offsetof(struct statement, name),
     "commands such as \"x=1\" \"y=2\", or a range such as \"x=1\"..\"x=9\"", nullptr,
     argument_read_commands, argument_print_commands, is_set_word},
    {"SHARES", 0, "faults such as loss 2%", nullptr, argument_read_shares, argument_print_shares,
     argument_has_items},
    {"ENTRY", 0, "an entry as term/index, such as 2/4", nullptr, argument_read_entry,
     argument_print_entries, argument_has_items},
    {"ENTRIES", 0, "an entry as term/index, such as 2/4", nullptr, argument_read_entries,
     argument_print_entries, argument_has_items},
    {0},
};

const struct argument *argument_find(const char *pattern, size_t length) {
    for (const struct argument *a = argument_table; a->name != nullptr; a++)
        if (strlen(a->name) == length && memcmp(a->name, pattern, length) == 0) return a;
    assert(false);
    return nullptr;
}
