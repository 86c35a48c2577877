/* simplify_arguments.c - lowers the arguments of single statements. */
#include "simplify.h"

#include <string.h>

#include "base/common/setting.h"
#include "node/catalog/declared_options.h"

/* ---- optional arguments ---- */

static void omit_nth(struct statement *s) {
    s->nth = 0;
    s->origin.line = 0; /* The origin of a packet would take precedence over its position. */
}

static void omit_count(struct statement *s) { s->count = 0; }
static void omit_keyword(struct statement *s) { s->has_option = false; }
static void omit_option(struct statement *s) { s->word = 0; }
static void omit_learners(struct statement *s) { s->other = 0; }
static void omit_transfer(struct statement *s) { s->node = 0; }
static void omit_restart(struct statement *s) { s->source = 0; }

static void omit_session(struct statement *s) {
    s->value = 0;
    s->serial = 0; /* The serial number. */
}

static void make_kill(struct statement *s) {
    s->form = FORM_STORE_KILL;
    s->nth = 0; /* A kill loses no write, so it has no seed. */
}

static void make_crash(struct statement *s) {
    s->form = FORM_CRASH;
    s->word = 0; /* With `nth`, this is the point in the step. */
    s->nth = 0;
}

/* The rules are tried in this order, each on the statement that the earlier ones have left. Each
 * comment says what the lowered statement means. */
static const struct rule {
    enum form form;
    void (*lower)(struct statement *);
} rules[] = {
    {FORM_DELIVER, omit_nth},              /* It takes the oldest packet. */
    {FORM_DROP, omit_nth},                 /* It takes the oldest packet. */
    {FORM_DUPLICATE, omit_nth},            /* It takes the oldest packet. */
    {FORM_STALL, omit_nth},                /* The task sleeps before the first lock. */
    {FORM_SILENCE, omit_nth},              /* The connection of the next write falls silent. */
    {FORM_PAUSE, omit_keyword},            /* The setting pause-model says what stops. */
    {FORM_FAIL_FILE, omit_nth},            /* The next read fails. */
    {FORM_SYNC_FULL, omit_nth},            /* No bytes are free. */
    {FORM_SYNC, omit_count},               /* All pending writes become durable. */
    {FORM_CRASH, omit_count},              /* No pending write survives. */
    {FORM_STOP, omit_count},               /* No pending write survives. */
    {FORM_STOP, make_crash},               /* The liveness phase restarts the node. */
    {FORM_CRASH_BEFORE, omit_nth},         /* The crash precedes the first packet. */
    {FORM_CRASH_BEFORE, omit_count},       /* No pending write survives. */
    {FORM_CRASH_BEFORE, make_crash},       /* The node crashes at once. */
    {FORM_SHUTDOWN, make_crash},           /* The node crashes instead of shutting down. */
    {FORM_SYNC_FAIL, make_crash},          /* The node crashes without a failed write. */
    {FORM_TEAR_FILE, omit_keyword},        /* The sector keeps its old contents, not `garbage`. */
    {FORM_STORE_POWER_LOSS, omit_nth},     /* All unsynced writes are lost, without a `seed`. */
    {FORM_STORE_POWER_LOSS, make_kill},    /* Unsynced writes stay visible. */
    {FORM_STORE_POWER_LOSS, omit_keyword}, /* No write is `short`. */
    {FORM_STORE_KILL, omit_keyword},       /* No write is `short`. */
    {FORM_PROPOSE, omit_session},          /* The command belongs to no session. */
    {FORM_UPGRADE, omit_option},           /* Only the build changes. */
    {FORM_RECONFIGURE, omit_keyword},      /* The change is not `joint`. */
    {FORM_RECONFIGURE, omit_learners},     /* The configuration has only voters. */
    {FORM_LIVENESS, omit_restart},         /* No follower restarts. */
    {FORM_LIVENESS, omit_count},           /* No voter is removed. */
    {FORM_LIVENESS, omit_keyword},         /* The leader need not be `steady`. */
    {FORM_LIVENESS, omit_transfer},        /* The leader need not transfer leadership. */
};

/* The origin is left out, because no file shows it. */
static bool has_changed(const struct statement *a, const struct statement *b) {
    return a->form != b->form || a->nth != b->nth || a->count != b->count || a->value != b->value ||
           a->other != b->other || a->word != b->word || a->node != b->node ||
           a->source != b->source || a->has_option != b->has_option;
}

/* An accepted candidate may have become shorter than `i`. */
static void apply_rules(struct shrinker *k, size_t i) {
    for (size_t r = 0; r < sizeof rules / sizeof rules[0] && i < k->scenario.statement_count; r++) {
        if (k->scenario.statements[i].form != rules[r].form) continue;
        shrink_copy(k);
        rules[r].lower(&k->candidate[i]);
        if (has_changed(&k->scenario.statements[i], &k->candidate[i])) shrink_try_copy(k);
    }
}

/* A power loss whose tears hit nothing keeps all writes, as a kill does. Neither statement can change
 * alone, because a tear turns a kill into a power loss. */
static void lower_power_losses(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        if (k->scenario.statements[i].form != FORM_POWER_LOSS) continue;
        shrink_copy(k);
        k->candidate[i].form = FORM_KILL;
        for (struct statement *s = k->candidate; s < &k->candidate[i]; s++)
            if ((s->form == FORM_TEAR_FILE || s->form == FORM_TEAR_END) &&
                s->node == k->candidate[i].node)
                s->form = FORM_REMOVED;
        shrink_try_copy(k);
    }
}

void simplify_arguments(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++) apply_rules(k, i);
    lower_power_losses(k);
}

/* ---- numbers ---- */

/* Rounds the number to one significant digit. */
static uint64_t round_number(uint64_t number) {
    uint64_t unit = 1;
    while (number / unit >= 10) unit *= 10;
    return (number + unit / 2) / unit * unit;
}

/* Returns the text of the setting with rounded numbers, or 0 if it has no numbers. */
static text_id round_value(struct scenario *s, const struct statement *line) {
    const struct config_field *setting = config_find(scenario_text(s, line->name));
    struct settings given = {0};
    char value[80];
    struct text t = text_begin(value, sizeof value);
    if (setting->words != nullptr || setting->kind == CONFIG_NODES) return 0;
    if (!setting_apply(setting, 0, scenario_text(s, line->value), &given, &t)) return 0;
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT;
         f++) {
        uint64_t number = round_number(config_get(&given.config, f));
        if (number >= f->min && number <= f->max) config_set(&given.config, f, (uint32_t)number);
    }
    setting_print(setting, &given.config, &t);
    return scenario_add_text(s, value, strlen(value));
}

/* A campaign draws the count of `undo` without knowing the operations of the call, so it often wraps
 * around. */
static void lower_undo(struct shrinker *k, size_t i) {
    constexpr int TRIALS_MAX = 64;
    const struct statement s = k->scenario.statements[i];
    if (s.form != FORM_STORE_KILL && s.form != FORM_STORE_POWER_LOSS) return;
    for (uint64_t undone = 0; undone < s.count && undone < TRIALS_MAX; undone++) {
        shrink_copy(k);
        k->candidate[i].count = undone;
        if (shrink_try_copy(k)) return;
    }
}

/* The least count at which the failure remains points to the limit that the node has reached. */
static void lower_load(struct shrinker *k, size_t i) {
    for (uint64_t too_few = 0; i < k->scenario.statement_count && !shrink_is_over(k);) {
        const struct statement *s = &k->scenario.statements[i];
        if (s->form != FORM_LOAD || s->count <= too_few + 1) return;
        const uint64_t middle = too_few + (s->count - too_few) / 2;
        shrink_copy(k);
        k->candidate[i].count = middle;
        if (!shrink_try_copy(k)) too_few = middle;
    }
}

static void round_setting(struct shrinker *k, size_t i) {
    const text_id value = round_value(&k->scenario, &k->scenario.statements[i]);
    if (value == 0) return;
    shrink_copy(k);
    k->candidate[i].value = value;
    shrink_try_copy(k);
}

/* The default needs no trial: the passes that remove statements have tried it. */
static void lower_option(struct shrinker *k, size_t i) {
    const struct statement s = k->scenario.statements[i];
    const struct host_option *option =
        declared_option_find(k->simulator->cluster->impl, scenario_text(&k->scenario, s.name));
    uint32_t position = option != nullptr ? declared_option_position(option, s.option_value) : 0;
    for (uint32_t earlier = 1; earlier < position; earlier++) {
        shrink_copy(k);
        k->candidate[i].count = option->values[earlier];
        if (shrink_try_copy(k)) return;
    }
}

static bool try_rate(struct shrinker *k, size_t i, uint64_t rate) {
    shrink_copy(k);
    k->candidate[i].rate = rate;
    return shrink_try_copy(k);
}

void simplify_numbers(struct shrinker *k) {
    constexpr int USUAL_RATE = 100;
    for (size_t i = 0; i < k->scenario.statement_count; i++) lower_undo(k, i);
    for (size_t i = 0; i < k->scenario.statement_count; i++) lower_load(k, i);
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        const struct statement s = k->scenario.statements[i];
        if (s.form == FORM_SET) round_setting(k, i);
        if (s.form == FORM_SET_OPTION && !k->keeps_options) lower_option(k, i);
        if (s.form == FORM_WORKLOAD && !try_rate(k, i, USUAL_RATE))
            try_rate(k, i, round_number(s.rate));
    }
}
