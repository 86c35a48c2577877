/* benchmark_scenario.c - adds the seed and the campaign's settings to the file of a benchmark. */
#include "benchmark_scenario.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/setting.h"
#include "node/catalog/node_facts.h"
#include "run/scenario/scenario_parse.h"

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
    enum { WHOLE = 1000, GOLDEN = 618 };
    for (struct statement *line = s->statements; line->form != FORM_SETUP_END; line++)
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

bool benchmark_scenario(const struct campaign *c, size_t index, uint64_t seed, bool is_checked,
                        struct scenario *out) {
    enum { TEXT_SIZE = 16384 };
    char text[TEXT_SIZE];
    struct scenario_errors errors;
    struct text t = text_begin(text, sizeof text);
    const char *title = benchmark_texts[index].text, *assumes = strchr(title, '\n') + 1;
    text_add(&t, "%.*sseed %" PRIu64 "\n", (int)(assumes - title), title, seed);
    add_checks(c, is_checked, &t);
    add_settings(c, &t);
    add_statements(c->impl, strchr(assumes, '\n') + 1, &t);
    if (t.is_cut || !scenario_parse(text, t.length, out, &errors)) return false;
    stretch_waits(out, seed);
    return true;
}
