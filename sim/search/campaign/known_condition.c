/* known_condition.c - parses, tests, explains and proposes conditions. */
#include "known_condition.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/migration/name_migration.h"
#include "base/common/node_set.h"
#include "base/common/setting.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/node_facts.h"

/* ---- parsing ---- */

static bool parse_event(const char *name, struct condition *c, struct text *error) {
    c->kind = CONDITION_EVENT;
    for (c->event = 0; c->event < MET_COUNT; c->event++)
        if (strcmp(met_names[c->event], name) == 0) return true;
    text_add(error, "expected NAME=VALUE, or one of the events");
    for (int i = 0; i < MET_COUNT; i++) text_add(error, "%s %s", i > 0 ? "," : "", met_names[i]);
    return false;
}

/* Returns the text after the operator, or nullptr. */
static const char *parse_comparison(const char *text, enum comparison *out) {
    static const char *const operators[] = {[COMPARE_EQUAL] = "=",
                                            [COMPARE_UNEQUAL] = "!=",
                                            [COMPARE_AT_MOST] = "<=",
                                            [COMPARE_AT_LEAST] = ">="};
    for (*out = COMPARE_EQUAL; *out <= COMPARE_AT_LEAST; ++*out)
        if (strncmp(text, operators[*out], strlen(operators[*out])) == 0)
            return text + strlen(operators[*out]);
    return nullptr;
}

static bool is_by_node(const struct condition *c) {
    return c->kind == CONDITION_EVENT ||
           (c->kind == CONDITION_SETTING && c->field->kind == CONFIG_NODES);
}

static bool parse_setting(const char *value, struct condition *c, struct text *error) {
    struct settings parsed = {0};
    c->kind = CONDITION_SETTING;
    bool is_switch = strcmp(value, "on") == 0 || strcmp(value, "off") == 0;
    if (c->field->kind == CONFIG_TIMES) {
        text_add(error, "name one end of the range, such as %s", config_end(c->field, 1)->name);
        return false;
    }
    if (is_by_node(c) && (!is_switch || c->compare != COMPARE_EQUAL)) {
        text_add(error, "expected %s=on or %s=off", c->field->name, c->field->name);
        return false;
    }
    if (!setting_apply(c->field, 0, value, &parsed, error)) return false;
    c->value = config_get(&parsed.config, c->field);
    if (parsed.is_disk_manual) text_add(error, "only a scenario has a manual disk");
    return !parsed.is_disk_manual;
}

static bool parse_voters(const char *value, struct condition *c, struct text *error) {
    struct settings parsed = {0};
    char ignored[1];
    struct text no_text = text_begin(ignored, sizeof ignored);
    c->kind = CONDITION_VOTERS;
    bool is_valid = setting_apply(config_find("nodes"), 0, value, &parsed, &no_text);
    c->value = parsed.config.nodes;
    if (!is_valid) text_add(error, "expected a number of voters in 1..%d", CONFIG_NODES_MAX);
    return is_valid;
}

static bool parse_option(const char *name, const char *value, struct condition *c,
                         struct text *error) {
    struct option_values parsed = {0};
    const char *problem = option_values_parse(&parsed, name, value);
    c->kind = CONDITION_OPTION;
    c->value = parsed.items[0].value;
    memcpy(c->option, parsed.items[0].name, sizeof c->option);
    if (problem != nullptr) text_add(error, "it names no setting, and as an option: %s", problem);
    return problem == nullptr;
}

static bool parse_subject(const char *text, struct condition *c, struct text *error) {
    char name[CONDITION_TEXT_SIZE];
    size_t length = strcspn(text, "=!<>");
    if (text[length] == 0) return parse_event(text, c, error);
    snprintf(name, sizeof name, "%.*s", (int)length, text);
    const char *value = parse_comparison(text + length, &c->compare);
    if (value == nullptr || strchr(text, ' ') != nullptr) {
        text_add(error, "expected a name, one of = != <= >=, and a value, without spaces");
        return false;
    }
    if (strcmp(name, "voters") == 0) return parse_voters(value, c, error);
    c->field = config_find(name_migrate_setting(name));
    return c->field != nullptr ? parse_setting(value, c, error)
                               : parse_option(name, value, c, error);
}

static bool parse_condition(struct condition *c, struct text *error) {
    static const char any[] = "any ";
    c->is_of_any_node = strncmp(c->text, any, strlen(any)) == 0;
    if (!parse_subject(c->text + (c->is_of_any_node ? strlen(any) : 0), c, error)) return false;
    if (!c->is_of_any_node || is_by_node(c)) return true;
    text_add(error, "'any' needs an event, or a setting that differs by node");
    return false;
}

bool conditions_parse(const char *text, struct conditions *out, struct text *error) {
    *out = (struct conditions){0};
    do {
        char cause[400];
        struct text t = text_begin(cause, sizeof cause);
        if (out->count == CONDITIONS_MAX) {
            text_add(error, "more than %d conditions", CONDITIONS_MAX);
            return false;
        }
        struct condition *c = &out->items[out->count++];
        text += strspn(text, " \t");
        size_t end = strcspn(text, ","), length = end;
        while (length > 0 && strchr(" \t", text[length - 1]) != nullptr) length--;
        snprintf(c->text, sizeof c->text, "%.*s", (int)length, text);
        if (length >= sizeof c->text) text_add(&t, "it is too long");
        if (t.length > 0 || !parse_condition(c, &t)) {
            text_add(error, "invalid condition '%s': %s", c->text, cause);
            return false;
        }
        text += end;
    } while (*text++ == ',');
    return true;
}

bool conditions_fit_node(const struct conditions *conditions, const struct node_impl *impl,
                         struct text *error) {
    for (uint32_t i = 0; i < conditions->count; i++) {
        const struct condition *c = &conditions->items[i];
        if (c->kind != CONDITION_OPTION) continue;
        const struct host_option *option = declared_option_find(impl, c->option);
        bool is_bound = c->compare == COMPARE_AT_MOST || c->compare == COMPARE_AT_LEAST;
        if (option != nullptr &&
            (is_bound || declared_option_position(option, c->value) < option->count))
            continue;
        text_add(error,
                 "invalid condition '%s': expected 'voters', a setting of 'raftsim list config', "
                 "or an option of the node",
                 c->text);
        if (node_facts(impl)->option_count > 0) text_add(error, ": ");
        declared_options_print(impl, error);
        return false;
    }
    return true;
}

void conditions_print(const struct conditions *conditions, struct text *out) {
    for (uint32_t i = 0; i < conditions->count; i++)
        text_add(out, "%s%s", i > 0 ? ", " : "", conditions->items[i].text);
}

/* ---- testing ---- */

static bool compares(const struct condition *c, uint32_t actual) {
    switch (c->compare) {
    case COMPARE_EQUAL: return actual == c->value;
    case COMPARE_UNEQUAL: return actual != c->value;
    case COMPARE_AT_MOST: return actual <= c->value;
    case COMPARE_AT_LEAST: return actual >= c->value;
    }
    assert(false);
    return false;
}

static bool had_voters(const struct circumstances *run, uint32_t count) {
    return (run->voter_counts >> count & 1) != 0;
}

/* REQUIRES: is_by_node(c). */
static node_set nodes_that_meet(const struct condition *c, const struct circumstances *run) {
    constexpr int MASK_BITS = 8; /* See CONFIG_NODES. */
    if (c->kind == CONDITION_EVENT) return run->met[c->event];
    node_set nodes = 0;
    uint32_t mask = config_get(&run->config, c->field);
    for (uint32_t id = 1; id <= run->config.nodes + run->config.spares && id <= NODE_MAX; id++)
        if ((mask >> id % MASK_BITS & 1) == (c->value != 0)) nodes |= node_bit((node_id)id);
    return nodes;
}

static bool holds(const struct condition *c, const struct circumstances *run) {
    if (run->involved == 0) return false;
    if (is_by_node(c))
        return (nodes_that_meet(c, run) & (c->is_of_any_node ? ~(node_set)0 : run->involved)) != 0;
    if (c->kind == CONDITION_SETTING) return compares(c, config_get(&run->config, c->field));
    uint32_t value;
    if (c->kind == CONDITION_OPTION)
        return circumstances_option(run, c->option, &value) && compares(c, value);
    for (uint32_t count = 1; count <= CONFIG_NODES_MAX; count++)
        if (had_voters(run, count) && compares(c, count)) return true;
    return false;
}

const struct condition *conditions_unmet(const struct conditions *conditions,
                                         const struct circumstances *run) {
    for (uint32_t i = 0; i < conditions->count; i++)
        if (!holds(&conditions->items[i], run)) return &conditions->items[i];
    return nullptr;
}

/* ---- explaining ---- */

static void add_members(struct text *out, const char *prefix, uint64_t set) {
    FOR_EACH_NODE (id, set)
        text_add(out, "%s%s%u", id > node_set_first(set) ? ", " : "", prefix, id);
}

void condition_explain(const struct condition *unmet, const struct circumstances *run,
                       struct text *out) {
    if (run->involved == 0) {
        text_add(out, "the circumstances of the run were not recorded");
    } else if (unmet->kind == CONDITION_VOTERS) {
        text_add(out, "the run had ");
        add_members(out, "", run->voter_counts);
        text_add(out, " voter%s", run->voter_counts == 1u << 1 ? "" : "s");
    } else if (unmet->kind == CONDITION_OPTION) {
        uint32_t value;
        if (circumstances_option(run, unmet->option, &value))
            text_add(out, "the run had %s=%u", unmet->option, value);
        else text_add(out, "the node has no such option");
    } else if (!is_by_node(unmet)) {
        text_add(out, "the run had %s=%s", unmet->field->name,
                 setting_show(unmet->field, config_get(&run->config, unmet->field)));
    } else if (nodes_that_meet(unmet, run) == 0) {
        text_add(out, "it holds for no node");
    } else {
        text_add(out, "it holds for ");
        add_members(out, "n", nodes_that_meet(unmet, run));
        text_add(out, ", but the finding involves ");
        add_members(out, "n", run->involved);
    }
}

/* ---- proposing ---- */

/* Adds the condition if it holds in all the runs. */
__attribute__((format(printf, 4, 5))) static bool propose(const struct circumstances *const runs[],
                                                          size_t count, struct text *out,
                                                          const char *format, ...) {
    struct condition c = {.kind = CONDITION_EVENT};
    char unused[1];
    struct text error = text_begin(unused, sizeof unused);
    va_list args;
    va_start(args, format);
    vsnprintf(c.text, sizeof c.text, format, args);
    va_end(args);
    bool is_true = parse_condition(&c, &error);
    for (size_t i = 0; i < count && is_true; i++) is_true = holds(&c, runs[i]);
    if (is_true) text_add(out, "%s%s", out->length > 0 ? ", " : "", c.text);
    return is_true;
}

void conditions_propose(const struct circumstances *const runs[], size_t count, struct text *out) {
    /* The shrinker prefers three voters, so the number says something about the bug only if it is
     * not three. */
    constexpr int USUAL_VOTERS = 3;
    const struct circumstances *last = runs[count - 1];
    if (!propose(runs, count, out, "voters=1") && last->config.nodes > USUAL_VOTERS)
        propose(runs, count, out, "voters>=%d", USUAL_VOTERS + 1);
    for (uint32_t i = 0, usual; i < last->config.options.count; i++) {
        const char *name = last->config.options.items[i].name;
        if (option_values_get(&last->defaults, name, &usual))
            propose(runs, count, out, "%s!=%u", name, usual);
    }
    for (int i = 0; i < MET_COUNT; i++) {
        /* A shrunk scenario often keeps these by accident: a late packet stands in for a lost one, and
         * leaders change in nearly every run. */
        if (i == MET_REORDER || i == MET_STEP_DOWN) continue;
        if (!propose(runs, count, out, "%s", met_names[i]))
            propose(runs, count, out, "any %s", met_names[i]);
    }
}
