/* known.c - parses a file of known findings, and finds the entry that accepts a finding. */
#include "known.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/encoding/text_file.h"
#include "base/common/migration/name_migration.h"
#include "base/os/path.h"
#include "pattern.h"

static const char placeholder[] = "REASON";

/* ---- the file ---- */

struct known_entry *known_add(struct known_list *list, const char *name, const char *reason) {
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->entries[i].name, name) == 0) return &list->entries[i];
    if (list->count == KNOWN_ENTRIES_MAX) return nullptr;
    if (list->entries == nullptr)
        list->entries = exit_if_null(calloc(KNOWN_ENTRIES_MAX, sizeof list->entries[0]));
    struct known_entry *entry = &list->entries[list->count++];
    entry->name = exit_if_null(strdup(name));
    entry->reason = exit_if_null(strdup(reason));
    return entry;
}

/* A scenario is named relative to the file. */
static char *resolve(const char *file, const char *scenario) {
    const char *slash = strrchr(file, '/');
    int prefix = slash == nullptr || scenario[0] == '/' ? 0 : (int)(slash + 1 - file);
    char *path;
    return exit_if_null(asprintf(&path, "%.*s%s", prefix, file, scenario) < 0 ? nullptr : path);
}

static bool fail(struct text *error, const char *problem) {
    text_add(error, "%s", problem);
    return false;
}

/* Returns the text after the number, or nullptr. */
static char *parse_count(char *text, uint64_t *out) {
    if (!isdigit((unsigned char)*text)) return nullptr;
    errno = 0;
    *out = strtoull(text, &text, 10);
    return errno == 0 ? text : nullptr;
}

/* The options are borrowed from the text. */
static bool parse_rate(char *text, struct known_rate *rate, struct text *error) {
    text = parse_count(text, &rate->runs);
    text = text != nullptr && *text == '/' ? parse_count(text + 1, &rate->seeds) : nullptr;
    rate->has_adversary = text != nullptr && strstr(text, KNOWN_WITH_ADVERSARY) == text;
    if (rate->has_adversary) text += strlen(KNOWN_WITH_ADVERSARY);
    rate->options = text_trim(text);
    bool is_whole = text != nullptr && (*text == 0 || (*text == ' ' && rate->options[0] == '-'));
    return (is_whole && rate->seeds > 0 && rate->runs <= rate->seeds) ||
           fail(error, "invalid rate; expected RUNS/SEEDS, as --update-rates writes it");
}

/* Returns the text after the keyword, or nullptr. */
static char *after(char *clause, const char *keyword) {
    return strncmp(clause, keyword, strlen(keyword)) == 0 ? text_trim(clause + strlen(keyword))
                                                          : nullptr;
}

/* A scenario may have any name, even one that begins with a keyword. */
static bool names_scenario(const char *file, const char *field) {
    char *path = resolve(file, field);
    bool exists = access(path, F_OK) == 0 && !path_is_directory(path);
    free(path);
    return exists || path_has_suffix(field, ".scn");
}

static bool has_keyword(char *field) {
    return after(field, "when ") != nullptr || after(field, "rate ") != nullptr ||
           strcmp(field, "harmless") == 0;
}

/* REQUIRES: the clause has a keyword. It is the field with that index in its line. */
static bool parse_clause(char *clause, unsigned index, struct known_entry *e, struct text *error) {
    static const char twice[] = "the entry has two clauses of the same kind";
    char *conditions = after(clause, "when "), *rate = after(clause, "rate ");
    if (conditions != nullptr)
        return e->conditions.count > 0 ? fail(error, twice)
                                       : conditions_parse(conditions, &e->conditions, error);
    if (rate != nullptr) {
        e->rate_field = index;
        return e->rate.seeds > 0 ? fail(error, twice) : parse_rate(rate, &e->rate, error);
    }
    if (e->is_harmless) return fail(error, twice);
    if (!pattern_is_ignorable(e->pattern))
        return fail(error, "'harmless' needs a pattern that matches only messages of 'raftsim list "
                           "ignorable'");
    e->is_harmless = true;
    return true;
}

/* No condition has a space, except after "any". */
static bool is_prose(const char *text) {
    while (*(text += strspn(text, ", ")) != 0) {
        if (strncmp(text, "any ", strlen("any ")) == 0) text += strlen("any ");
        text += strcspn(text, ", ");
        if (text[0] == ' ' && text[1] != ',') return true;
    }
    return false;
}

/* The field after the pattern is usually the reason, which is prose and may begin with a keyword.
 * It therefore counts as a clause only if it parses as one, and no later field is a clause of the
 * same kind. */
static bool parse_first_clause(char *field, struct known_entry *e) {
    char unused[1];
    struct text error = text_begin(unused, sizeof unused);
    struct known_entry parsed = *e;
    bool is_clause = has_keyword(field) && parse_clause(field, 1, &parsed, &error);
    if (is_clause) *e = parsed;
    e->has_doubtful_reason = after(field, "when ") != nullptr && e->conditions.count == 0;
    return is_clause;
}

/* Parses what follows the pattern. The fields that are no clauses are the reason and the scenario, in
 * that order. A first field that is a clause also serves as the reason if there is no other. */
static bool parse_fields(const char *file, char *line, struct known_entry *e, struct text *error) {
    static const char too_many[] = "besides a reason and a scenario, each field is 'when "
                                   "CONDITIONS', 'rate RUNS/SEEDS' or 'harmless'";
    char *texts[2] = {nullptr, nullptr};
    size_t count = 0;
    e->reason = text_trim(strsep(&line, "|"));
    for (unsigned index = 2; line != nullptr; index++) {
        char *field = text_trim(strsep(&line, "|"));
        if (has_keyword(field) && !(index == 2 && names_scenario(file, field))) {
            if (!parse_clause(field, index, e, error)) return false;
        } else if (field[0] != 0) {
            if (count == 2) return fail(error, too_many);
            texts[count++] = field;
        }
    }
    bool is_clause = e->reason != nullptr && parse_first_clause(e->reason, e);
    if (e->has_doubtful_reason && !is_prose(after(e->reason, "when ")))
        return parse_clause(e->reason, 1, e, error); /* It names the misspelt condition. */
    bool has_later_reason =
        is_clause && (count == 2 || (count == 1 && !names_scenario(file, texts[0])));
    if (count == 2 && !has_later_reason) return fail(error, too_many);
    if (has_later_reason) e->reason = texts[0];
    e->scenario = texts[has_later_reason];
    if (e->reason == nullptr || e->reason[0] == 0 || strcmp(e->reason, placeholder) == 0)
        return fail(error, "the entry needs a reason after '|', such as a link to the bug report");
    return true;
}

static char *copy_options(const char *options) {
    char copy[2 * KNOWN_LINE_MAX];
    struct text t = text_begin(copy, sizeof copy);
    name_migrate_options(options, &t);
    return exit_if_null(strdup(copy));
}

/* The strings of `parsed` are borrowed from the line. */
static bool add_entry(struct known_list *list, const struct known_entry *parsed,
                      struct text *error) {
    char name[2 * KNOWN_LINE_MAX];
    struct text t = text_begin(name, sizeof name);
    text_add(&t, "%s%s", parsed->pattern, parsed->conditions.count > 0 ? " when " : "");
    conditions_print(&parsed->conditions, &t);
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->entries[i].name, parsed->pattern) == 0 ||
            strcmp(list->entries[i].name, name) == 0)
            return fail(error, "an earlier entry has the same pattern, and accepts all that this "
                               "one would");
    struct known_entry *entry = known_add(list, name, parsed->reason);
    if (entry == nullptr) return fail(error, "more than 1000 entries");
    entry->pattern = exit_if_null(strdup(parsed->pattern));
    entry->migration = known_migrate(entry->pattern);
    entry->conditions = parsed->conditions;
    entry->is_harmless = parsed->is_harmless;
    entry->has_doubtful_reason = parsed->has_doubtful_reason;
    entry->line = parsed->line;
    entry->rate_field = parsed->rate_field;
    entry->rate = parsed->rate;
    if (parsed->rate.seeds > 0) entry->rate.options = copy_options(parsed->rate.options);
    if (parsed->scenario != nullptr) entry->scenario = resolve(list->path, parsed->scenario);
    return true;
}

static bool add_line(struct known_list *list, char *line, unsigned number, struct text *error) {
    line = text_trim(line);
    if (line[0] == 0 || line[0] == '#') return true;
    struct known_entry e = {.line = number};
    e.pattern = text_trim(strsep(&line, "|"));
    const char *problem = pattern_problem(e.pattern);
    /* A valid pattern may have spaces too, in the site of a crash. */
    if (problem != nullptr && strpbrk(e.pattern, " \t") != nullptr)
        text_add(error, "the pattern has a space or a tab, but only '|' separates fields: ");
    if (problem != nullptr) return fail(error, problem);
    return parse_fields(list->path, line, &e, error) && add_entry(list, &e, error);
}

bool known_load(struct known_list *list, const char *path, struct text *error) {
    char line[KNOWN_LINE_MAX + 1], cause[600];
    struct text t = text_begin(cause, sizeof cause);
    size_t size;
    *list = (struct known_list){.path = path};
    char *text = text_file_read(path, KNOWN_FILE_MAX, &size, &t);
    if (text == nullptr) {
        text_add(error, "cannot open %s: %s", path, cause);
        return false;
    }
    bool is_valid = true;
    struct text_lines l = text_lines_begin(text, size);
    while (is_valid && text_lines_next(&l)) {
        snprintf(line, sizeof line, "%.*s", (int)l.length, l.line);
        is_valid = l.length > KNOWN_LINE_MAX ? fail(&t, "the line has more than 4096 bytes")
                                             : add_line(list, line, l.number, &t);
    }
    if (!is_valid) text_add(error, "%s:%u: %s", path, l.number, cause);
    free(text);
    return is_valid;
}

void known_free(struct known_list *list) {
    for (size_t i = 0; i < list->count; i++) {
        struct known_entry *e = &list->entries[i];
        free(e->name), free(e->pattern), free(e->reason), free(e->scenario), free(e->rate.options);
        known_migration_free(&e->migration);
    }
    free(list->entries);
    free(list->options);
}

/* ---- findings ---- */

/* An entry that comes from the result of a shard has only a count, and no pattern. */
bool known_matches(const struct known_entry *entry, const char *signature) {
    if (entry->pattern == nullptr) return false;
    return pattern_matches(entry->pattern, signature) ||
           known_migration_matches(&entry->migration, entry->pattern, signature);
}

bool known_accepts(const struct known_entry *entry, const char *signature,
                   const struct circumstances *run) {
    return known_matches(entry, signature) && conditions_unmet(&entry->conditions, run) == nullptr;
}

struct known_entry *known_find_signature(const struct known_list *list, const char *signature,
                                         const struct circumstances *run) {
    for (size_t i = 0; list != nullptr && i < list->count; i++)
        if (known_accepts(&list->entries[i], signature, run)) return &list->entries[i];
    return nullptr;
}

struct known_entry *known_find(const struct known_list *list, const struct outcome *outcome) {
    char signature[OUTCOME_SIGNATURE_MAX];
    if (outcome->kind == OUTCOME_ABORTED && outcome_signal_is_external(outcome->signal))
        return nullptr;
    outcome_signature(outcome, signature);
    return known_find_signature(list, signature, &outcome->result.circumstances);
}

struct known_entry *known_find_harmless(const struct known_list *list,
                                        const struct outcome *outcome) {
    struct known_entry *entry =
        outcome_breaks_rule(outcome->kind) ? known_find(list, outcome) : nullptr;
    return entry != nullptr && entry->is_harmless ? entry : nullptr;
}

bool known_has_harmless(const struct known_list *list) {
    for (size_t i = 0; list != nullptr && i < list->count; i++)
        if (list->entries[i].is_harmless) return true;
    return false;
}

bool known_ends_run(const struct known_list *list, const struct passed_warning *w) {
    const struct known_entry *entry = known_find_signature(list, w->signature, &w->circumstances);
    return entry != nullptr && !entry->is_harmless;
}

void known_drop_harmless(const struct known_list *list, struct passed_warnings *warnings) {
    uint32_t kept = 0;
    for (const struct passed_warning *w = warnings->items; w < warnings->items + warnings->count;
         w++) {
        const struct known_entry *entry =
            known_find_signature(list, w->signature, &w->circumstances);
        if (entry == nullptr || !entry->is_harmless) warnings->items[kept++] = *w;
    }
    warnings->count = kept;
}

bool known_has_signature(const struct known_list *list, const char *signature) {
    for (size_t i = 0; list != nullptr && i < list->count; i++)
        if (known_matches(&list->entries[i], signature)) return true;
    return false;
}

void known_explain(const struct known_list *list, const char *signature,
                   const struct circumstances *run, struct text *out) {
    for (size_t i = 0; list != nullptr && i < list->count; i++) {
        const struct known_entry *entry = &list->entries[i];
        const struct condition *unmet = conditions_unmet(&entry->conditions, run);
        if (!known_matches(entry, signature) || unmet == nullptr) continue;
        text_add_printable(out, list->path);
        text_add(out, ":%u needs '%s': ", entry->line, unmet->text);
        condition_explain(unmet, run, out);
        text_add(out, "\n");
    }
}

bool known_needs_shrinking(const struct known_entry *entry) {
    return entry->conditions.count > 0 && pattern_is_about_safety(entry->pattern);
}

/* A long run meets most conditions by accident, and loses them as it is shrunk. If no entry accepts the
 * result, it has another cause. A scenario leaves out the settings of random faults even if it needs those
 * faults, so the settings of the original run count too. */
bool known_has_other_cause(const struct known_list *list, const struct known_entry *entry,
                           const char *signature, const struct circumstances *original,
                           const struct circumstances *shrunk) {
    if (!entry->is_excessive && !known_needs_shrinking(entry)) return false;
    if (shrunk->involved == 0 || known_find_signature(list, signature, shrunk) != nullptr)
        return false;
    struct circumstances run = *shrunk;
    run.config = original->config;
    run.config.options = shrunk->config.options;
    return entry->is_excessive || conditions_unmet(&entry->conditions, &run) != nullptr;
}

/* An entry from the result of a shard has only its name, which begins with its pattern. */
check_set known_violated_checks(const struct known_list *list) {
    check_set checks = 0;
    for (size_t i = 0; list != nullptr && i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (e->count == 0 && !e->is_reproduced) continue;
        const char *conditions = strstr(e->name, " when ");
        char *pattern = exit_if_null(strndup(
            e->name, conditions != nullptr ? (size_t)(conditions - e->name) : strlen(e->name)));
        struct known_migration renamed = known_migrate(pattern);
        checks |= pattern_check(pattern);
        for (size_t p = 0; p < renamed.pattern_count; p++)
            checks |= pattern_check(renamed.patterns[p]);
        known_migration_free(&renamed);
        free(pattern);
    }
    return checks;
}

void known_count(struct known_entry *entry, uint64_t seed, bool is_rated) {
    entry->unrated += !is_rated;
    entry->count++;
    known_keep_seed(entry, seed);
}

void known_keep_seed(struct known_entry *entry, uint64_t seed) {
    if (entry->seed_count < KNOWN_SEEDS_MAX) entry->seed_count++;
    else if (seed >= entry->seeds[KNOWN_SEEDS_MAX - 1]) return;
    uint32_t at = entry->seed_count - 1;
    for (; at > 0 && entry->seeds[at - 1] > seed; at--) entry->seeds[at] = entry->seeds[at - 1];
    entry->seeds[at] = seed;
}

/* The site of a crash may contain '|', or bytes that a terminal would show escaped. The pattern has
 * a `*` in place of each. */
bool known_suggest(const char *signature, const struct circumstances *const runs[], size_t count,
                   struct text *out) {
    char conditions[CONDITIONS_MAX * CONDITION_TEXT_SIZE];
    struct text proposed = text_begin(conditions, sizeof conditions);
    if (pattern_problem(signature) != nullptr) return false;
    for (const char *at = signature; *at != 0; at++) {
        bool is_lost = *at == '|' || text_is_unsafe(signature, at) || (*at == ' ' && at[1] == 0);
        text_add(out, "%c", is_lost ? '*' : *at);
    }
    text_add(out, " | %s", placeholder);
    if (count > 1) conditions_propose(runs, count, &proposed);
    if (proposed.length > 0) text_add(out, " | when %s", conditions);
    return true;
}
