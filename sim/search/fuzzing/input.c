/* input.c - converts requests and plans to the bytes of an input, and back. */
#include "input.h"

#include <string.h>

#include "base/common/migration/name_migration.h"
#include "base/common/parse.h"
#include "search/fuzzing/migration/input_migration.h"

/* ---- the request ---- */

void input_request_format(const struct campaign *c, char out[INPUT_REQUEST_SIZE]) {
    struct text t = text_begin(out, INPUT_REQUEST_SIZE);
    text_add(&t, "%u..%u", c->request.nodes_min, c->request.nodes_max);
    for (size_t field = 0; field < CONFIG_FIELD_COUNT; field++)
        for (uint32_t i = 0; i < c->override_count; i++)
            if (c->overrides[i].field == &config_fields[field])
                text_add(&t, " %s=%u", config_fields[field].name, c->overrides[i].value);
    option_values_print(&c->option_overrides, " ", &t);
    assert(!t.is_cut);
}

static const char *parse_option(const char *name, const char *text, struct campaign *c) {
    char unused[1];
    struct text problem = text_begin(unused, sizeof unused);
    uint64_t value = 0;
    text = parse_number(text, UINT32_MAX, &value);
    if (text == nullptr || !declared_options_accept(c->impl, name, value, &problem)) return nullptr;
    option_values_set(&c->option_overrides, name, value);
    return text;
}

/* Parses "NAME=VALUE", and returns the rest of the text, or nullptr. */
static const char *parse_override(const char *text, struct campaign *c) {
    char name[64];
    uint64_t value = 0;
    size_t length = strcspn(text, "=");
    if (length >= sizeof name || text[length] != '=') return nullptr;
    memcpy(name, text, length);
    name[length] = 0;
    const struct config_field *field = config_find(name_migrate_setting(name));
    if (field == nullptr) return parse_option(name, text + length + 1, c);
    if (field >= config_fields + CONFIG_FIELD_COUNT || c->override_count == CONFIG_FIELD_COUNT)
        return nullptr;
    text = parse_number(text + length + 1, field->max, &value);
    c->overrides[c->override_count++] = (struct campaign_override){field, (uint32_t)value};
    return value >= field->min ? text : nullptr;
}

bool input_request_parse(const char *request, const struct node_impl *impl, struct campaign *out) {
    uint64_t min = 0, max = 0;
    const char *at = parse_number(request, CONFIG_NODES_MAX, &min);
    if (at == nullptr || strncmp(at, "..", 2) != 0) return false;
    at = parse_number(at + 2, CONFIG_NODES_MAX, &max);
    *out = (struct campaign){.request = {.profile = PROFILE_DEFAULT,
                                         .nodes_min = (uint32_t)min,
                                         .nodes_max = (uint32_t)max,
                                         .steps = PROFILE_STEPS_MAX,
                                         .steps_min = PROFILE_STEPS_MIN},
                             .enabled = CHECK_ALL};
    campaign_set_node(out, impl);
    while (at != nullptr && *at == ' ') at = parse_override(at + 1, out);
    return at != nullptr && *at == 0 && min >= 1 && min <= max;
}

/* ---- the plan ---- */

constexpr int HEAD_SIZE = 8 + 1 + 2 + PLAN_SETTINGS_MAX + PLAN_RATES_MAX;
constexpr int PHASE_SIZE = 2 + 4 + 2 * CHOICE_PHASE_CHANGES_MAX;
static_assert(HEAD_SIZE == 203 && PHASE_SIZE == 18, "another layout is another format");
static_assert(HEAD_SIZE + CHOICE_PHASES_MAX * PHASE_SIZE <= INPUT_PLAN_SIZE_MAX, "a plan fits");
static_assert(INPUT_STEPS_MAX <= UINT16_MAX, "a step has two bytes");
static_assert(PROFILE_STEPS_MAX * PROFILE_LOAD_LENGTH <= INPUT_STEPS_MAX, "a seed's plan fits");

struct cursor {
    const uint8_t *bytes;
    size_t size, position;
};

static uint64_t take(struct cursor *c, size_t width) {
    uint64_t value = 0;
    for (size_t i = 0; i < width && c->position < c->size; i++)
        value |= (uint64_t)c->bytes[c->position++] << 8 * i;
    return value;
}

void input_plan_read(const uint8_t *bytes, size_t size, struct plan *out) {
    struct cursor c = {.bytes = bytes, .size = size};
    *out = (struct plan){.seed = take(&c, 8)};
    out->profile = (uint32_t)(take(&c, 1) % PROFILE_COUNT);
    out->steps = (uint32_t)(take(&c, 2) % (INPUT_STEPS_MAX + 1));
    for (size_t i = 0; i < PLAN_SETTINGS_MAX; i++) out->settings[i] = (uint8_t)take(&c, 1);
    for (size_t i = 0; i < PLAN_RATES_MAX; i++) out->rates[i] = (uint8_t)take(&c, 1);
    uint32_t step = 0;
    while (c.position < size && out->phase_count < CHOICE_PHASES_MAX) {
        struct plan_phase *phase = &out->phases[out->phase_count++];
        uint32_t written = (uint32_t)take(&c, 2);
        if (written > step) step = written;
        phase->step = step;
        phase->seed = (uint32_t)take(&c, 4);
        for (size_t i = 0; i < CHOICE_PHASE_CHANGES_MAX; i++) {
            phase->changes[i].label = (uint8_t)take(&c, 1);
            phase->changes[i].knob = (uint8_t)take(&c, 1);
        }
    }
}

static uint8_t *put(uint8_t *at, uint64_t value, size_t width) {
    for (size_t i = 0; i < width; i++) *at++ = (uint8_t)(value >> 8 * i);
    return at;
}

size_t input_plan_write(const struct plan *plan, uint8_t out[INPUT_PLAN_SIZE_MAX]) {
    assert(plan->steps <= INPUT_STEPS_MAX);
    uint8_t *at = put(out, plan->seed, 8);
    at = put(at, plan->profile, 1);
    at = put(at, plan->steps, 2);
    at = mempcpy(at, plan->settings, PLAN_SETTINGS_MAX);
    at = mempcpy(at, plan->rates, PLAN_RATES_MAX);
    for (const struct plan_phase *p = plan->phases; p < plan->phases + plan->phase_count; p++) {
        at = put(at, p->step, 2);
        at = put(at, p->seed, 4);
        for (size_t i = 0; i < CHOICE_PHASE_CHANGES_MAX; i++) {
            at = put(at, p->changes[i].label, 1);
            at = put(at, p->changes[i].knob, 1);
        }
    }
    return (size_t)(at - out);
}

/* ---- the input ---- */

bool input_split(uint32_t version, const uint8_t *bytes, size_t size, struct input *out) {
    *out = (struct input){version, INPUT_REQUEST_DEFAULT, bytes, size};
    if (version < SAVED_RUN_BYTES_VERSION) return true;
    const uint8_t *end = memchr(bytes, '\n', size < INPUT_REQUEST_SIZE ? size : INPUT_REQUEST_SIZE);
    if (end == nullptr) return false;
    size_t length = (size_t)(end - bytes);
    memcpy(out->request, bytes, length);
    out->request[length] = 0;
    out->bytes = end + 1;
    out->size = size - length - 1;
    return true;
}

const char *input_draw(const struct input *input, const struct node_impl *impl,
                       struct choice_list *record, struct cluster_config *config,
                       struct choices *choices) {
    if (input->version < SAVED_RUN_BYTES_VERSION) {
        size_t head = input_migrate_config(input->bytes, input->size, impl->log_max, config);
        choices_bytes(choices, input->bytes + head, input->size - head);
        choices->record = record;
        return nullptr;
    }
    struct campaign campaign;
    struct plan plan;
    if (!input_request_parse(input->request, impl, &campaign))
        return "expected a range of nodes and settings, such as '3..5 lease=0'";
    input_plan_read(input->bytes, input->size, &plan);
    campaign_expand(&campaign, &plan, record, config, choices);
    return config_problem(config);
}
