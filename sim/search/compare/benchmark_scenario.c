/* benchmark_scenario.c - adds the seed and the campaign's settings to the file of a benchmark. */
#include "benchmark_scenario.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/setting.h"
#include "run/scenario/scenario_parse.h"

/* Servers usually run with both extensions. Of the campaign's settings, only switches apply, because the times
 * and sizes of a benchmark define it. */
static void add_settings(const struct campaign *c, struct text *t) {
    if ((c->impl->supports & NODE_HAS_PRE_VOTE) && !campaign_turns_off(c, "pre-vote"))
        text_add(t, "set pre-vote on\n");
    if ((c->impl->supports & NODE_HAS_CHECK_QUORUM) && !campaign_turns_off(c, "check-quorum"))
        text_add(t, "set check-quorum on\n");
    for (const struct campaign_override *o = c->overrides; o < c->overrides + c->override_count;
         o++)
        if (o->field->kind == CONFIG_WORD)
            text_add(t, "set %s %s\n", o->field->name, setting_show(o->field, o->value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        text_add(t, "set option %s %u\n", c->option_overrides.items[i].name,
                 c->option_overrides.items[i].value);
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

/* Violations are left to the campaign. An old one would end each run, and their probes take much time. */
bool benchmark_scenario(const struct campaign *c, size_t index, uint64_t seed,
                        struct scenario *out) {
    enum { TEXT_SIZE = 8192 };
    char text[TEXT_SIZE];
    struct scenario_errors errors;
    struct text t = text_begin(text, sizeof text);
    const char *title = benchmark_texts[index].text, *assumes = strchr(title, '\n') + 1;
    text_add(&t, "%.*sseed %" PRIu64 "\ncheck panic\n", (int)(assumes - title), title, seed);
    add_settings(c, &t);
    text_add(&t, "%s", strchr(assumes, '\n') + 1);
    if (t.is_cut || !scenario_parse(text, t.length, out, &errors)) return false;
    stretch_waits(out, seed);
    return true;
}
