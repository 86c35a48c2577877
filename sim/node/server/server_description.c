#include "server_description.h"

#include <ctype.h>
#include <errno.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/parse.h"
#include "base/common/spelling.h"
#include "base/os/warning.h"
#include "key_value/history/kv_operation.h"

#define BLANKS " \t"

bool server_description_is_trusted;

struct named_bit {
    const char *name;
    uint32_t bit;
};

static const struct named_bit operations[] = {{"put", HOST_KV_PUT},
                                              {"get", HOST_KV_GET},
                                              {"delete", HOST_KV_DELETE},
                                              {"cas", HOST_KV_COMPARE_AND_SET},
                                              {"local-get", HOST_KV_LOCAL_GET},
                                              {"ready", CLIENT_READY},
                                              {"leader", CLIENT_LEADER},
                                              {KV_CHECKSUM, CLIENT_CHECKSUM},
                                              {KV_LEAVE, CLIENT_LEAVE},
                                              {KV_JOIN, CLIENT_JOIN},
                                              {nullptr, 0}};
/* A node of host.h says this by omitting a capability, so no requirement has the bit. */
constexpr int NO_FILE_ERRORS = 1 << 30;
static const struct named_bit requirements[] = {{"no-power-loss", HOST_NO_POWER_LOSS},
                                                {"no-crashes", HOST_NO_CRASHES},
                                                {"no-file-errors", NO_FILE_ERRORS},
                                                {"two-voters", HOST_TWO_VOTERS},
                                                {nullptr, 0}};
static const struct named_bit allowances[] = {{"repeated-writes", ALLOWS_REPEATED_WRITES},
                                              {"early-faults", ALLOWS_EARLY_FAULTS},
                                              {"copied-client", ALLOWS_COPIED_CLIENT},
                                              {nullptr, 0}};

const char *description_operation_name(uint32_t operation) {
    const struct named_bit *row = operations;
    while (row->name != nullptr && row->bit != operation) row++;
    return row->name;
}

bool description_fail(struct text *problem, uint32_t line, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    if (line > 0) text_add(problem, "line %u: ", line);
    text_add_list(problem, format, arguments);
    va_end(arguments);
    return false;
}

bool description_next_word(const char **list, char *word, size_t size) {
    *list += strspn(*list, BLANKS ",");
    const size_t length = strcspn(*list, BLANKS ",");
    snprintf(word, size, "%.*s", (int)length, *list);
    *list += length;
    return length > 0;
}

static const struct description_entry *find_in(const struct server_description *d,
                                               const char *section, const char *key) {
    for (const struct description_entry *e = d->entries; e < d->entries + d->entry_count; e++)
        if (strcmp(e->section, section) == 0 && strcmp(e->key, key) == 0) return e;
    return nullptr;
}

const struct description_entry *description_find(const struct server_description *d,
                                                 const char *key, uint32_t node) {
    char section[16];
    snprintf(section, sizeof section, "n%u", node);
    const struct description_entry *own = find_in(d, section, key);
    return own != nullptr ? own : find_in(d, "", key);
}

const struct description_entry *description_command(const struct server_description *d,
                                                    const char *key,
                                                    const struct host_config *config) {
    if (!description_is_joining(config)) return description_find(d, key, config->id);
    const struct description_entry *own = find_in(d, "join", key);
    return own != nullptr ? own : find_in(d, "", key);
}

/* ---- the syntax ---- */

static bool is_number(const char *text, uint64_t least, uint64_t most, uint64_t *out) {
    const char *rest = parse_number(text, most, out);
    return rest != nullptr && *rest == 0 && *out >= least;
}

static bool is_section(const char *name) {
    uint64_t node;
    return strcmp(name, "options") == 0 || strcmp(name, "files") == 0 ||
           strcmp(name, "templates") == 0 || strcmp(name, "join") == 0 ||
           (name[0] == 'n' && name[1] != '0' && is_number(name + 1, 1, HOST_NODE_MAX, &node));
}

static const char *const main_keys[] = {
    "server",         "client",        "setup",    "election-timeout", "operations",
    "own-operations", "requires",      "allows",   "voters",           "processors",
    "nodes",          "restart-after", "messages", "absent-calls",     nullptr};

/* Returns the key of the main part that differs least from the word, and by at most so many letters; or nullptr. */
static const char *find_main_key(const char *word, uint32_t most) {
    const char *found = nullptr;
    for (const char *const *key = main_keys; *key != nullptr; key++) {
        const uint32_t distance = spelling_distance(word, strlen(word), *key, strlen(*key));
        if (distance > most) continue;
        most = distance;
        found = *key;
    }
    return found;
}

static bool has_command(const struct description_entry *e) {
    return strcmp(e->section, "options") != 0 &&
           (strcmp(e->key, "server") == 0 || strcmp(e->key, "client") == 0 ||
            strcmp(e->key, "setup") == 0);
}

/* True if an indented line would also be a section or an entry. Only a command has words such as a=1. */
static bool stands_alone(const char *line, const struct description_entry *above) {
    char word[40];
    const size_t length = strcspn(line, BLANKS "=:");
    const char *after = line + length, *sign = after + strspn(after, BLANKS);
    snprintf(word, sizeof word, "%.*s", (int)length, line);
    if (line[0] == '[' && strchr(line, ']') != nullptr) {
        snprintf(word, sizeof word, "%.*s", (int)strcspn(line + 1, "]"), line + 1);
        return is_section(word) || !has_command(above);
    }
    const bool is_key = find_main_key(word, 0) != nullptr;
    if (*sign == ':') return is_key && strspn(sign + 1, BLANKS) > 0;
    return *sign == '=' && (is_key || sign > after || !has_command(above));
}

/* An indented line continues a value, and is moved to its end. */
static bool split_entries(struct server_description *d, size_t size, struct text *problem) {
    const char *section = "";
    char *value = nullptr;
    for (struct text_lines l = text_lines_begin(d->text, size); text_lines_next(&l);) {
        const uint32_t number = l.number;
        char *whole = d->text + (l.line - d->text);
        whole[l.length] = 0;
        char *line = text_trim(whole);
        const size_t length = strlen(line);
        if (length == 0 || line[0] == '#') continue;
        if (line[length - 1] == '\\' && (length == 1 || line[length - 2] != '\\'))
            return description_fail(
                problem, number, "remove the final backslash; an indented line continues a value");
        if (line != whole && value != nullptr) {
            const struct description_entry *above = &d->entries[d->entry_count - 1];
            if (stands_alone(line, above))
                return description_fail(
                    problem, number,
                    "'%.60s' is indented, so it would continue the value of '%.60s'; remove the "
                    "indentation, or move it to the end of the line above",
                    line, above->key);
            memmove(stpcpy(value + strlen(value), " "), line, length + 1);
        } else if (line[0] == '[' && line[length - 1] == ']') {
            line[length - 1] = 0;
            section = line + 1;
            value = nullptr;
            if (!is_section(section))
                return description_fail(
                    problem, number,
                    "expected [options], [files], [templates], [join] or a node such as [n1]");
        } else {
            const char *key = text_trim(strsep(&line, "="));
            if (line == nullptr) return description_fail(problem, number, "expected KEY = VALUE");
            if (find_in(d, section, key) != nullptr)
                return description_fail(problem, number, "'%.60s' is given twice", key);
            if (d->entry_count == DESCRIPTION_ENTRIES_MAX)
                return description_fail(problem, number, "there are too many entries");
            value = text_trim(line);
            d->entries[d->entry_count++] = (struct description_entry){section, key, value, number};
        }
    }
    return true;
}

/* True at a word for which a shell would redirect, join commands or expand a variable. */
static bool is_for_shell(const char *at) {
    if (at[0] == '=' || at[0] == ':') return at[1] == '$' && isupper((unsigned char)at[2]);
    if (strchr(BLANKS, at[0]) == nullptr || at[1] == 0) return false;
    return strchr("<>|&;`", at[1]) != nullptr || strncmp(at + 1, "2>", 2) == 0 ||
           (at[1] == '$' && (isupper((unsigned char)at[2]) || at[2] == '('));
}

/* Looks at the words outside quotes and placeholders. A command or a server's text may have a word that begins with #, so
 * that is no error there. */
static bool check_words(const struct description_entry *e, struct text *problem) {
    static const char comment[] = "line %u: '%.60s' is part of the value of '%.60s', because a "
                                  "comment needs a line of its own";
    int closing = 0;
    for (const char *at = e->value; *at != 0; at++) {
        if (*at == '\\' && at[1] != 0 && closing != '\'') at++;
        else if (closing != 0) closing = *at == closing ? 0 : closing;
        else if (*at == '"' || *at == '\'' || *at == '{')
            closing = *at == '{' ? '}' : (unsigned char)*at;
        else if (strchr(BLANKS, at[0]) != nullptr && at[1] == '#') {
            const bool is_text = has_command(e) || strcmp(e->key, "restart-after") == 0;
            if (is_text) warning_print("description", comment, e->line, at + 1, e->key);
            else text_add(problem, comment, e->line, at + 1, e->key);
            return is_text;
        } else if (has_command(e) && text_is_typographic(at)) {
            return description_fail(problem, e->line,
                                    "U+%04X only looks like a blank, a dash or a quote; write that "
                                    "in ASCII, or put it in quotes",
                                    text_code_point(at));
        } else if (has_command(e) && is_for_shell(at)) {
            return description_fail(problem, e->line,
                                    "no shell runs the command, so the program would get '%.*s' as "
                                    "it is; remove it, or put it in quotes if that is meant",
                                    (int)strcspn(at + 1, BLANKS), at + 1);
        }
    }
    return true;
}

/* ---- the keys ---- */

/* A line that is added at the end of the file falls under its last section. */
static bool fail_in_section(const struct description_entry *e, const char *expected,
                            struct text *problem) {
    if (find_main_key(e->key, 0) == nullptr)
        return description_fail(problem, e->line, "%s", expected);
    return description_fail(problem, e->line, "'%s' belongs before the first section", e->key);
}

static bool fail_at_unknown_key(const struct description_entry *e, struct text *problem) {
    const char *meant = find_main_key(e->key, 2);
    description_fail(problem, e->line, "unknown key '%.60s'", e->key);
    if (meant != nullptr) text_add(problem, "; did you mean '%s'?", meant);
    return false;
}

/* ---- the values ---- */

static bool read_set(const struct description_entry *e, const struct named_bit *rows, uint32_t *out,
                     struct text *problem) {
    char word[40];
    for (const char *list = e->value; description_next_word(&list, word, sizeof word);) {
        const struct named_bit *row = rows;
        while (row->name != nullptr && strcmp(row->name, word) != 0) row++;
        *out |= row->bit;
        if (row->name != nullptr) continue;
        description_fail(problem, e->line, "'%s' is none of", word);
        for (row = rows; row->name != nullptr; row++) text_add(problem, " %s", row->name);
        return false;
    }
    return true;
}

static bool read_requirements(const struct description_entry *e, struct server_description *d,
                              struct text *problem) {
    uint32_t set = 0;
    if (!read_set(e, requirements, &set, problem)) return false;
    d->rules_out_file_errors = (set & NO_FILE_ERRORS) != 0;
    d->impl.requirements |= set & ~(uint32_t)NO_FILE_ERRORS;
    return true;
}

static bool read_count(const struct description_entry *e, uint32_t most, uint32_t *out,
                       struct text *problem) {
    uint64_t count;
    if (!is_number(e->value, 1, most, &count))
        return description_fail(problem, e->line, "expected a number from 1 to %u", most);
    *out = (uint32_t)count;
    return true;
}

static bool read_timeout(const struct description_entry *e, struct host_impl *impl,
                         struct text *problem) {
    constexpr int LEAST_US = 10 * 1000;
    constexpr int MOST_US = 30 * 1000 * 1000;
    static const struct unit units[] = {{"ms", 1000}, {"s", 1000 * 1000}, {nullptr, 0}};
    const char *rest = parse_quantity(e->value, units, MOST_US, &impl->election_min_us);
    if (rest == nullptr || *rest != 0 || impl->election_min_us < LEAST_US)
        return description_fail(problem, e->line, "expected a time from 10ms to 30s");
    impl->election_max_us = 2 * impl->election_min_us;
    impl->heartbeat_us = impl->election_min_us / 10;
    return true;
}

/* Nobody knows which nodes vote, so only a set of this size is sure to hold a majority of them. */
static bool read_voters(const struct description_entry *e, struct host_impl *impl,
                        struct text *problem) {
    uint32_t voters = 0;
    if (!read_count(e, HOST_NODE_MAX, &voters, problem)) return false;
    for (uint32_t nodes = voters + 1; nodes <= HOST_NODE_MAX; nodes++)
        impl->commit_quorum[nodes] = (uint8_t)(nodes - (voters - 1) / 2);
    return true;
}

static bool read_nodes(const struct description_entry *e, struct server_description *d,
                       struct text *problem) {
    uint64_t min, max;
    if (!parse_range(e->value, HOST_NODE_MAX, &min, &max) || min < 1)
        return description_fail(problem, e->line,
                                "expected a size such as 3, or a range such as 3..5");
    d->nodes_min = (uint32_t)min;
    d->nodes_max = (uint32_t)max;
    return true;
}

static bool read_restart(const struct description_entry *e, struct server_description *d,
                         struct text *problem) {
    uint64_t status;
    const char *rest = parse_number(e->value, UINT8_MAX, &status);
    if (rest == nullptr || (*rest != 0 && strspn(rest, BLANKS) == 0))
        return description_fail(
            problem, e->line,
            "expected an exit status, and then any text that the server prints before it");
    d->restart_status = (uint32_t)status;
    d->restart_text = rest + strspn(rest, BLANKS);
    return true;
}

/* Neither 10,000 nor 10 000 nor 1,5 may become two numbers. */
static bool check_digits(const struct description_entry *e, struct text *problem) {
    for (const char *at = e->value; *at != 0; at++) {
        const bool has_comma =
            isdigit((unsigned char)at[0]) && at[1] == ',' && isdigit((unsigned char)at[2]);
        const bool has_zero =
            strchr(BLANKS, at[0]) != nullptr && at[1] == '0' && isdigit((unsigned char)at[2]);
        if (has_comma || has_zero)
            return description_fail(
                problem, e->line,
                "'%.60s' has %s; write whole numbers such as 10000, with blanks between them",
                e->value, has_comma ? "a comma between digits" : "a number with a leading zero");
    }
    return true;
}

static bool read_option(const struct description_entry *e, struct host_impl *impl,
                        struct text *problem) {
    struct host_option *option = impl->options;
    while (option < impl->options + HOST_OPTIONS_MAX && option->count > 0) option++;
    if (option == impl->options + HOST_OPTIONS_MAX || strlen(e->key) >= sizeof option->name)
        return description_fail(problem, e->line, "there may be %d options, with names of %d bytes",
                                HOST_OPTIONS_MAX, HOST_OPTION_NAME_SIZE - 1);
    if (!check_digits(e, problem)) return false;
    stpcpy(option->name, e->key);
    impl->capabilities |= HOST_OPTIONS;
    char word[40];
    bool is_valid = true;
    for (const char *list = e->value; is_valid && description_next_word(&list, word, sizeof word);)
        is_valid = option->count < HOST_OPTION_VALUES_MAX &&
                   is_number(word, 0, UINT32_MAX, &option->values[option->count++]);
    char expected[40];
    snprintf(expected, sizeof expected, "expected 2 to %d numbers below 2^32",
             HOST_OPTION_VALUES_MAX);
    return (is_valid && option->count >= 2) || fail_in_section(e, expected, problem);
}

static bool read_calls(const struct description_entry *e, struct host_impl *impl,
                       struct text *problem) {
    char word[HOST_OPTION_NAME_SIZE + 1];
    uint32_t count = 0;
    for (const char *list = e->value; description_next_word(&list, word, sizeof word); count++) {
        if (count == HOST_KV_CALLS_MAX || strlen(word) >= HOST_OPTION_NAME_SIZE)
            return description_fail(problem, e->line,
                                    "there may be %d operations, with names of %d bytes",
                                    HOST_KV_CALLS_MAX, HOST_OPTION_NAME_SIZE - 1);
        if (!isalnum((unsigned char)word[0]) || strpbrk(word, "\"';") != nullptr)
            return description_fail(problem, e->line, "'%s' is no name such as compact", word);
        for (const struct named_bit *row = operations; row->name != nullptr; row++)
            if (strcmp(row->name, word) == 0)
                return description_fail(problem, e->line, "'%s' belongs under operations", word);
        stpcpy(impl->kv_calls[count], word);
    }
    return true;
}

/* To the rest of the simulator, a checksum is an own operation. */
static bool add_checksum_call(struct host_impl *impl, struct text *problem) {
    for (uint32_t i = 0; i < HOST_KV_CALLS_MAX; i++) {
        if (impl->kv_calls[i][0] != 0) continue;
        stpcpy(impl->kv_calls[i], KV_CHECKSUM);
        return true;
    }
    return description_fail(problem, 0, "with checksum, there may be %d own-operations",
                            HOST_KV_CALLS_MAX - 1);
}

/* Commands and files are checked when a launch is prepared. */
static bool read_entry(struct server_description *d, const struct description_entry *e,
                       struct text *problem) {
    constexpr int PROCESSORS_MAX = 16;
    const char *key = e->key;
    if (strcmp(e->section, "options") == 0) return read_option(e, &d->impl, problem);
    if (strcmp(e->section, "files") == 0 || strcmp(e->section, "templates") == 0)
        return (key[0] == '/' && key[strlen(key) - 1] != '/') ||
               fail_in_section(e, "expected an absolute path, without a final slash, before '='",
                               problem);
    if (has_command(e)) return true;
    if (e->section[0] != 0)
        return fail_in_section(e, "a node's section has only server, client and setup", problem);
    if (strcmp(key, "election-timeout") == 0) return read_timeout(e, &d->impl, problem);
    if (strcmp(key, "operations") == 0) return read_set(e, operations, &d->operations, problem);
    if (strcmp(key, "own-operations") == 0) return read_calls(e, &d->impl, problem);
    if (strcmp(key, "requires") == 0) return read_requirements(e, d, problem);
    if (strcmp(key, "allows") == 0) return read_set(e, allowances, &d->allowances, problem);
    if (strcmp(key, "processors") == 0)
        return read_count(e, PROCESSORS_MAX, &d->processors, problem);
    if (strcmp(key, "voters") == 0) return read_voters(e, &d->impl, problem);
    if (strcmp(key, "nodes") == 0) return read_nodes(e, d, problem);
    if (strcmp(key, "restart-after") == 0) return read_restart(e, d, problem);
    return find_main_key(key, 0) != nullptr || fail_at_unknown_key(e, problem);
}

static bool check_replacement(const struct server_description *d, struct text *problem) {
    const uint32_t both = CLIENT_LEAVE | CLIENT_JOIN, offered = d->operations & both;
    bool has_section = false;
    for (uint32_t i = 0; i < d->entry_count; i++)
        has_section |= strcmp(d->entries[i].section, "join") == 0;
    if (offered == 0 && !has_section) return true;
    if (offered != both)
        return description_fail(problem, 0,
                                "replacing a member needs both operations, leave and join");
    return !(d->impl.requirements & HOST_NO_CRASHES) ||
           description_fail(problem, 0, "with no-crashes, no member can be replaced");
}

static bool read_text(const char *path, struct server_description *out, struct text *problem) {
    char real[PATH_MAX];
    size_t size;
    if (realpath(path, real) == nullptr) return description_fail(problem, 0, "%s", strerror(errno));
    char *text = text_file_read(path, DESCRIPTION_SIZE_MAX, &size, problem);
    if (text == nullptr) return false;
    memcpy(out->text, text, size + 1);
    free(text);
    stpcpy(out->directory, dirname(real));
    return split_entries(out, size, problem);
}

bool description_read(const char *path, struct server_description *out, struct text *problem) {
    static const char *const required[] = {"server", "client", "election-timeout"};
    if (!read_text(path, out, problem)) return false;
    out->operations = HOST_KV_PUT | HOST_KV_GET;
    out->processors = 1;
    for (uint32_t i = 0; i < out->entry_count; i++)
        if (!check_words(&out->entries[i], problem) || !read_entry(out, &out->entries[i], problem))
            return false;
    for (size_t i = 0; i < sizeof required / sizeof required[0]; i++)
        if (find_in(out, "", required[i]) == nullptr)
            return description_fail(problem, 0, "it lacks the line '%s = ...'", required[i]);
    if ((out->allowances & ALLOWS_REPEATED_WRITES) && (out->operations & HOST_KV_COMPARE_AND_SET))
        return description_fail(problem, 0, "with repeated-writes, cas has no reliable result");
    if (out->restart_text != nullptr && (out->impl.requirements & HOST_NO_CRASHES))
        return description_fail(problem, 0,
                                "with no-crashes, restart-after cannot restart a server");
    if (out->nodes_min == 1 && (out->impl.requirements & HOST_TWO_VOTERS))
        return description_fail(problem, 0, "with two-voters, nodes cannot be 1");
    if (!check_replacement(out, problem)) return false;
    out->impl.kv_types = out->operations & (CLIENT_READY - 1);
    return !(out->operations & CLIENT_CHECKSUM) || add_checksum_call(&out->impl, problem);
}
