/* near_start.c - decides whether a scenario fits, and divides it into its head and its body. */
#include "near_start.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/os/exit_code.h"
#include "key_value/scenario/kv_statement.h"
#include "near_input.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/needs.h"
#include "run/scenario/requirement.h"
#include "run/scenario/scenario_parse.h"

/* ---- the head ---- */

static text_id add_text(struct scenario *s, const char *text) {
    return scenario_add_text(s, text, strlen(text));
}

/* As in a campaign, a run ends with a write and a read. The last line of a setting wins. */
static void add_settings(struct scenario *s, const struct campaign *c) {
    scenario_insert(s, 0,
                    &(struct statement){.form = FORM_SET,
                                        .name = add_text(s, "final-requests"),
                                        .value = add_text(s, "on")});
    for (const struct campaign_override *o = c->overrides; o < c->overrides + c->override_count;
         o++)
        scenario_add(s,
                     &(struct statement){.form = FORM_SET,
                                         .name = add_text(s, o->field->name),
                                         .value = add_text(s, setting_show(o->field, o->value))});
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        scenario_add(s, &(struct statement){.form = FORM_SET_OPTION,
                                            .name = add_text(s, c->option_overrides.items[i].name),
                                            .option_value = c->option_overrides.items[i].value});
}

static text_id add_path(struct scenario *s, const char *text, size_t size) {
    const char *path = memmem(text, size, NEAR_START_MARK, strlen(NEAR_START_MARK));
    if (path == nullptr) return 0;
    path += strlen(NEAR_START_MARK);
    struct text_lines l = text_lines_begin(path, (size_t)(text + size - path));
    text_lines_next(&l);
    return scenario_add_text(s, l.line, l.length);
}

/* ---- whether it fits ---- */

static const struct action_row *action_of(const struct statement *s) {
    static const struct action_row none;
    const struct grammar_row *row = &grammar_table[s->form];
    const bool has_one = row->kind == KIND_ACTION && row->action != ACTION_TYPE_COUNT;
    return has_one ? &action_table[row->action] : &none;
}

/* A timer that a statement fires moves its node's clock ahead of the others. Its author has chosen a moment
 * at which no lease depends on that, but an edit may change the leases. */
static bool may_break_lease(const struct scenario *s) {
    bool has_begun = false;
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        const bool fires = line->form == FORM_TIMEOUT || line->form == FORM_HEARTBEAT ||
                           line->form == FORM_TIMER || line->form == FORM_ELECT;
        has_begun |= line->clause_us + line->hold_us != 0;
        if ((fires && has_begun) || action_of(line)->fault == FAULT_CLOCK) return true;
        has_begun |= fires || line->form == FORM_RUN;
    }
    return scenario_find(s, FORM_MANUAL) != nullptr;
}

static bool has_unknown_option(const struct node_impl *impl, const struct option_values *options) {
    char unused[1];
    struct text problem = text_begin(unused, sizeof unused);
    for (uint32_t i = 0; i < options->count; i++)
        if (!declared_options_accept(impl, options->items[i].name, options->items[i].value,
                                     &problem))
            return true;
    return false;
}

static const char *find_missing(const struct scenario *s, const struct node_impl *impl) {
    const struct cluster_config config = setup_read(s, setup_seed(s)).settings.config;
    if (config_problem(&config) != nullptr) return "settings that conflict with --set";
    if (has_unknown_option(impl, &config.options)) return "an option that the node lacks";
    if (config.lease_us > 0 && may_break_lease(s))
        return "leases with scripted timers or clocks, which edits would make unsafe";
    if (scenario_find(s, FORM_WIPE) != nullptr && !node_has(impl, HOST_WIPES))
        return "a node that survives wiped disks";
    if (config.wipe_same_id != 0 || config.excess_corruption != 0)
        return "faults that Raft does not survive";
    /* Its author may have left out the votes and terms that a real history would have. */
    if (scenario_find(s, FORM_START) != nullptr)
        return "a prepared disk (`start`), which edits would make unsafe";
    return requirement_missing(s, &(struct subject){.impl = impl, .observe = OBSERVE_ALL});
}

/* `load` is fair, but takes the time of hundreds of other runs. */
static bool is_general(const struct scenario *s, const struct campaign *c) {
    const struct setup setup = setup_read(s, setup_seed(s));
    const uint32_t nodes = setup.settings.config.nodes;
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        const struct action_row *action = action_of(line);
        if (line->form == FORM_OUTSIDE_HUNG || line->form == FORM_NODE_ONE ||
            line->form == FORM_LOAD || action->fault == FAULT_CLOCK || action->opt_in != 0)
            return false;
    }
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        if (config_get(&setup.settings.config, config_find(fault->field)) != 0) return false;
    if (scenario_find(s, FORM_NODE) != nullptr && strcmp(setup.node, c->impl->name) != 0)
        return false;
    return setup.is_manual && !scenario_expects_failure(s) && nodes >= c->request.nodes_min &&
           nodes <= c->request.nodes_max;
}

/* ---- the body ---- */

/* An expectation describes the unedited run, so only the time that it waits remains. */
static bool has_effect(const struct statement *s) {
    if (s->clause == CLAUSE_EXPECT) return s->clause_us + s->hold_us != 0;
    return s->form != FORM_NONE || s->clause != CLAUSE_PLAIN;
}

static void divide(struct near_start *start) {
    struct scenario *s = &start->scenario;
    struct statement liveness = {.form = FORM_LIVENESS};
    bool has_ended = false;
    start->body = exit_if_null(calloc(s->statement_count + 1, sizeof *start->body));
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement line = s->statements[i];
        line.has_comment = false;
        if (line.form == FORM_KEPT) line.nth = 0;
        has_ended |= line.form == FORM_LIVENESS;
        if (line.form == FORM_LIVENESS) liveness = line;
        else if (grammar_table[line.form].kind == KIND_HEAD)
            s->statements[start->head_count++] = line;
        else if (has_effect(&line) && !has_ended) start->body[start->body_count++] = line;
    }
    liveness.time_us = 0;
    start->body[start->body_count] = liveness;
    start->text_size = s->text_size;
}

static void survey_requests(struct near_start *start) {
    start->key_max = 1;
    for (const struct statement *s = start->body; s < start->body + start->body_count; s++) {
        start->has_commands |=
            s->form == FORM_PROPOSE || s->form == FORM_LOAD || s->form == FORM_READ;
        start->has_changes |= s->form == FORM_RECONFIGURE;
        if (!statement_has(s, TRAIT_KV_REQUEST)) continue;
        const struct kv_request r = kv_statement_request(&start->scenario, s);
        if (r.key > start->key_max) start->key_max = r.key;
        if (r.value > start->value_max) start->value_max = r.value;
    }
}

bool near_start_open(struct near_start *start, const char *text, size_t size,
                     const struct campaign *c, bool is_named) {
    static const enum form replaced[] = {FORM_NODE, FORM_NODE_ONE, FORM_SEED, FORM_TITLE,
                                         FORM_REFERENCE};
    static struct scenario_errors errors;
    struct scenario *s = &start->scenario;
    *start = (struct near_start){0};
    if (!scenario_parse(text, size, s, &errors)) return false;
    start->seed = setup_seed(s);
    start->path = add_path(s, text, size);
    add_settings(s, c);
    const bool is_wanted = is_named || is_general(s, c);
    /* A finding's scenario may have settings that its node ignores, like the test that is kept of it. */
    if (scenario_expects_failure(s))
        scenario_add(s, &(struct statement){.form = FORM_NO_VIOLATION, .clause = CLAUSE_EXPECT});
    start->missing = is_wanted ? find_missing(s, c->impl) : "to be named";
    for (size_t i = 0; i < sizeof replaced / sizeof replaced[0]; i++)
        scenario_remove(s, replaced[i]);
    if (!is_named) scenario_remove(s, FORM_CHECK);
    scenario_add(s, &(struct statement){.form = FORM_NODE, .value = add_text(s, c->impl->name)});
    if (s->has_failed) exit_if_null(nullptr);
    divide(start);
    survey_requests(start);
    return true;
}

void near_start_close(struct near_start *start) {
    scenario_free(&start->scenario);
    free(start->body);
    start->body = nullptr;
}
