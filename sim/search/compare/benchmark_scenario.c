/* benchmark_scenario.c - writes the text of a cell, and adds the seed and the campaign's settings to that of any benchmark. */
#include "benchmark_scenario.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/common/setting.h"
#include "node/catalog/node_facts.h"
#include "run/scenario/scenario_parse.h"

constexpr int TEXT_SIZE = 16384;
static const char beginning[] = "The measurement begins here.";

/* ---- a cell ---- */

static void add_benchmark_text(struct text *t, const char *text) {
    if (text != nullptr) text_add(t, "%s", text);
}

static void add_step(struct text *t, const struct benchmark_step *step) {
    for (uint32_t number = 1; number <= step->count; number++) {
        const char *rest = step->text;
        for (const char *mark; (mark = strchr(rest, '$')) != nullptr; rest = mark + 1)
            text_add(t, "%.*s%u", (int)(mark - rest), rest, number);
        add_benchmark_text(t, rest);
    }
}

static void add_cell(const struct node_impl *impl, size_t index, struct text *t) {
    const struct benchmark_activity *activity = benchmark_activity(index);
    const struct benchmark_condition *condition = benchmark_condition(index);
    text_add(t, "cluster %u\nset links tcp\nset latency %s\n", benchmark_nodes(impl, index),
             activity->has_fast_links ? "500us..700us" : "3ms..4ms");
    const bool is_smaller = benchmark_is_costly(impl) && activity->costly_settings != nullptr;
    add_benchmark_text(t, is_smaller ? activity->costly_settings : activity->settings);
    add_benchmark_text(t, condition->settings);

    text_add(t, "\nsetup \"%s\"\n",
             activity->needs != nullptr ? activity->needs : "n1 as a leader that commits commands");
    add_benchmark_text(
        t, "elect n1\nrun 200ms\npropose n1 \"x=1\"\nexpect acknowledged \"x=1\" within 2s\n");
    add_benchmark_text(t, activity->probe);
    add_benchmark_text(t, condition->history);
    add_benchmark_text(t, activity->history);
    add_benchmark_text(t, "end setup\n\n");

    if (condition->onset != nullptr) text_add(t, "%srun 1s\n", condition->onset);
    add_benchmark_text(t, activity->absence);
    add_benchmark_text(t, condition->last);

    text_add(t, "\n# %s\n", beginning);
    for (size_t i = 0; i < sizeof activity->steps / sizeof activity->steps[0]; i++)
        add_step(t, &activity->steps[i]);
}

/* ---- any benchmark ---- */

/* Servers usually run with both extensions. Of the campaign's settings, only switches apply, because the times
 * and sizes of a benchmark define it. */
static void add_settings(const struct campaign *c, struct text *t) {
    if (node_has(c->impl, HOST_PRE_VOTE) && !campaign_turns_off(c, "pre-vote"))
        text_add(t, "set pre-vote on\n");
    if (node_has(c->impl, HOST_CHECK_QUORUM) && !campaign_turns_off(c, "check-quorum"))
        text_add(t, "set check-quorum on\n");
    for (const struct campaign_override *o = c->overrides; o < c->overrides + c->override_count;
         o++)
        if (o->field->kind == CONFIG_WORD)
            text_add(t, "set %s %s\n", o->field->name, setting_show(o->field, o->value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        text_add(t, "set option %s %u\n", c->option_overrides.items[i].name,
                 c->option_overrides.items[i].value);
}

/* A node with a setup phase gets a write before any fault. For a store, the phase ends four
 * election timeouts later. */
static void add_statements(const struct node_impl *impl, const char *statements, struct text *t) {
    static const char election[] = "elect n1\n";
    const char *rest = strstr(statements, election) + strlen(election);
    text_add(t, "%.*s", (int)(rest - statements), statements);
    if (node_requires(impl, HOST_SETUP_PHASE))
        text_add(t, "run 200ms\npropose n1 \"first=1\"\nexpect acknowledged \"first=1\" within 2s\n"
                    "run 1500ms\n");
    text_add(t, "%s", rest);
}

/* A fixed wait would always end in the same phase of a node's timers and back-off, and a harmless change
 * could shift that phase. So each seed makes the waits up to twice as long. Multiples of the golden ratio
 * spread any number of seeds evenly. */
static void stretch_waits(struct scenario *s, uint64_t seed) {
    constexpr int WHOLE = 1000;
    constexpr int GOLDEN = 618;
    const struct statement *end = s->statements + benchmark_first_measured(s);
    for (struct statement *line = s->statements; line < end; line++)
        if (line->form == FORM_RUN)
            line->time_us += line->time_us * (seed * GOLDEN % WHOLE) / WHOLE;
}

static void add_checks(const struct campaign *c, bool is_checked, struct text *t) {
    const check_set enabled = is_checked ? c->enabled & ~check_bit(CHECK_PROGRESS) : 0;
    text_add(t, "check panic\n");
    for (enum check_id check = 0; check < CHECK_COUNT; check++)
        if (check != CHECK_PANIC && (enabled & check_bit(check)))
            text_add(t, "check %s\n", check_table[check].name);
    if (is_checked) ignored_print(&c->ignored, "ignore ", "\n", t);
}

/* Adds the title to `t`, and returns the other lines, for which a cell uses the buffer. */
static const char *begin_text(const struct node_impl *impl, size_t index, struct text *t,
                              char buffer[TEXT_SIZE]) {
    if (index >= BENCHMARK_CELL_COUNT) {
        const char *title = benchmark_files[index - BENCHMARK_CELL_COUNT].text,
                   *assumes = strchr(title, '\n') + 1;
        text_add(t, "%.*s", (int)(assumes - title), title);
        return strchr(assumes, '\n') + 1;
    }
    struct text lines = text_begin(buffer, TEXT_SIZE);
    text_add(t, "title \"%s, %s\"\n", benchmark_activity(index)->title,
             benchmark_condition(index)->title);
    add_cell(impl, index, &lines);
    assert(!lines.is_cut);
    return buffer;
}

bool benchmark_scenario(const struct campaign *c, size_t index, uint64_t seed, bool is_checked,
                        struct scenario *out) {
    char text[TEXT_SIZE], buffer[TEXT_SIZE];
    struct scenario_errors errors;
    struct text t = text_begin(text, sizeof text);
    const char *statements = begin_text(c->impl, index, &t, buffer);
    text_add(&t, "seed %" PRIu64 "\n", seed);
    add_checks(c, is_checked, &t);
    add_settings(c, &t);
    add_statements(c->impl, statements, &t);
    if (t.is_cut || !scenario_parse(text, t.length, out, &errors)) return false;
    stretch_waits(out, seed);
    return true;
}

size_t benchmark_first_measured(const struct scenario *s) {
    size_t index = 0;
    while (strstr(scenario_text(s, s->statements[index].comment), beginning) == nullptr) {
        index++;
        assert(index < s->statement_count);
    }
    return index;
}
