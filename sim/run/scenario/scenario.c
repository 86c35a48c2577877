/* scenario.c - the arrays of a scenario, which grow. */
#include "scenario.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"

/* Makes room for `more` elements behind the first `count`; false: there is no memory. */
static bool make_room(struct scenario *s, void **array, size_t size, size_t count, size_t more,
                      size_t *capacity) {
    if (count + more <= *capacity) return !s->has_failed;
    size_t wanted = (count + more) * 2;
    void *grown = realloc(*array, wanted * size);
    if (grown == nullptr) {
        s->has_failed = true;
        return false;
    }
    *array = grown;
    *capacity = wanted;
    return !s->has_failed;
}

void scenario_begin(struct scenario *s) {
    *s = (struct scenario){0};
    scenario_add_text(s, "", 0); /* The number 0 means that there is no text. */
}

void scenario_free(struct scenario *s) {
    free(s->statements);
    free(s->items);
    free(s->text);
    *s = (struct scenario){0};
}

void scenario_add(struct scenario *s, const struct statement *statement) {
    void *array = s->statements;
    bool has_room =
        make_room(s, &array, sizeof *statement, s->statement_count, 1, &s->statement_capacity);
    s->statements = array;
    if (has_room) s->statements[s->statement_count++] = *statement;
}

uint32_t scenario_add_item(struct scenario *s, const struct scenario_item *item) {
    void *array = s->items;
    bool has_room = make_room(s, &array, sizeof *item, s->item_count, 1, &s->item_capacity);
    s->items = array;
    if (!has_room) return 0;
    s->items[s->item_count] = *item;
    return (uint32_t)s->item_count++;
}

text_id scenario_add_text(struct scenario *s, const char *text, size_t length) {
    void *array = s->text;
    bool has_room = make_room(s, &array, 1, s->text_size, length + 1, &s->text_capacity);
    s->text = array;
    if (!has_room) return 0;
    text_id id = (text_id)s->text_size;
    memcpy(s->text + id, text, length);
    s->text[id + length] = 0;
    s->text_size += length + 1;
    return id;
}

void scenario_insert(struct scenario *s, size_t position, const struct statement *statement) {
    scenario_add(s, statement);
    if (s->has_failed) return;
    memmove(s->statements + position + 1, s->statements + position,
            (s->statement_count - 1 - position) * sizeof *statement);
    s->statements[position] = *statement;
}

void scenario_remove(struct scenario *s, enum form form) {
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form != form) s->statements[count++] = s->statements[i];
    s->statement_count = count;
}

uint32_t scenario_bucket(const struct scenario *s, text_id name) {
    const char *text = scenario_text(s, name);
    return (uint32_t)(XXH3_64bits(text, strlen(text)) % SCENARIO_BUCKETS);
}

const struct statement *scenario_find(const struct scenario *s, enum form form) {
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form == form) return &s->statements[i];
    return nullptr;
}

bool statement_needs_time(const struct statement *s) {
    bool is_waiting = s->clause == CLAUSE_EXPECT || s->clause == CLAUSE_UNTIL;
    return statement_has(s, TRAIT_TIMED) || s->hold_us != 0 || (is_waiting && s->clause_us != 0);
}

const char *statement_conflict(const struct statement *s) {
    if (s->form == FORM_NO_GROWTH &&
        (s->clause != CLAUSE_EXPECT || s->is_negated || s->clause_us == 0 || s->hold_us != 0))
        return "this condition has only the form 'expect no growth within TIME'";
    if (statement_has(s, TRAIT_ENDING) && s->hold_us != 0)
        return "this expectation is about the whole run; let time pass before it, as in 'run 5s'";
    if (statement_has(s, TRAIT_ENDING) && s->is_negated)
        return "this line says how the run ends, and takes no 'not'; without the line, any "
               "violation fails the scenario";
    if (s->crash_kind == CRASH_KIND_KILL && s->count != 0)
        return "all writes survive 'kill'; only a power loss takes 'keep'";
    return nullptr;
}

void scenario_add_name(struct scenario *s, const struct statement *let) {
    static_assert(SCENARIO_FIRST_NAME + SCENARIO_NAMES_MAX - SCENARIO_LEADER <= 64, "an alias_set");
    assert(s->name_count < SCENARIO_NAMES_MAX);
    if (let->form == FORM_LET_SET)
        s->set_names |= alias_bit((node_id)(SCENARIO_FIRST_NAME + s->name_count));
    s->names[s->name_count++] = let->name;
}

node_id scenario_find_alias(const struct scenario *s, const char *word, size_t length) {
    for (uint32_t alias = SCENARIO_LEADER; alias < SCENARIO_FIRST_NAME + s->name_count; alias++) {
        const char *own = scenario_alias(s, (node_id)alias);
        if (strlen(own) == length && memcmp(own, word, length) == 0) return (node_id)alias;
    }
    return 0;
}

const char *scenario_alias(const struct scenario *s, node_id alias) {
    static const char *const roles[] = {"leader", "follower", "candidate", "followers",
                                        "all",    "rest",     "{...}"};
    if (alias < SCENARIO_FIRST_NAME) return roles[alias - SCENARIO_LEADER];
    return scenario_text(s, s->names[alias - SCENARIO_FIRST_NAME]);
}

bool scenario_is_set(const struct scenario *s, node_id alias) {
    if (alias < SCENARIO_FIRST_NAME) return alias >= SCENARIO_FOLLOWERS;
    return (s->set_names & alias_bit(alias)) != 0;
}

alias_set statement_aliases(const struct scenario *s, const struct statement *statement) {
    alias_set aliases = alias_bit(statement->node) | alias_bit(statement->source) |
                        alias_bit(statement->ticked) | statement->set_aliases |
                        statement->other_aliases;
    for (uint32_t i = 0; i < statement->item_count && !s->has_failed; i++)
        aliases |= s->items[statement->item_first + i].voter_aliases;
    return aliases;
}

bool scenario_expects_failure(const struct scenario *s) {
    return scenario_find(s, FORM_VIOLATION) != nullptr || scenario_find(s, FORM_DEATH) != nullptr;
}

bool scenario_is_regression_test(const struct scenario *s) {
    return scenario_find(s, FORM_NO_VIOLATION) != nullptr;
}

bool scenario_is_reproducer(const struct scenario *s) {
    if (scenario_expects_failure(s) || scenario_is_regression_test(s)) return true;
    for (size_t i = 0; i < s->statement_count; i++)
        if (grammar_table[s->statements[i].form].kind == KIND_CONDITION) return false;
    return true;
}

bool statement_is_undone(const struct statement *s, const struct statement *end) {
    const enum form_effect effect = statement_effect(s);
    const bool is_of_links = effect == EFFECT_LINKS || effect == EFFECT_HEAL;
    const bool is_of_node = effect == EFFECT_DOWN || effect == EFFECT_DISK || effect == EFFECT_UP;
    for (const struct statement *later = s + 1; later < end; later++) {
        if (is_of_links && statement_effect(later) == EFFECT_HEAL) return true;
        if (is_of_node && statement_effect(later) == EFFECT_UP && later->node == s->node)
            return true;
    }
    return false;
}
