/* setting.c - parses and prints each kind of value that a row of config_table.h can have. */
#include "setting.h"

#include <assert.h>
#include <string.h>

#include "parse.h"

constexpr int MASK_BITS = 8;

/* The plain number comes first, and the units of time ascend. */
static const struct unit no_units[] = {{"", 1}, {0}};
static const struct unit time_units[] = {{"", 1}, {"us", 1}, {"ms", 1000}, {"s", 1000000}, {0}};
static const struct unit size_units[] = {{"", 1},       {"B", 1},        {"KB", 1000}, {"kB", 1000},
                                         {"KiB", 1024}, {"MB", 1000000}, {0}};
static const struct unit rate_units[] = {{"", 1}, {"%", 10}, {0}};

static const struct {
    const struct unit *units;
    const char *hint; /* It follows the valid values in an error. */
} kinds[] = {
    [CONFIG_NUMBER] = {no_units, ""},
    [CONFIG_TIME] = {time_units, ", in us (the default), ms or s"},
    [CONFIG_TIMES] = {time_units, ", as two ascending times such as 150ms..300ms"},
    [CONFIG_SIZE] = {size_units, ", in B (the default), KB, KiB or MB"},
    [CONFIG_PER_MILLE] = {rate_units, ", or a plain number in per mille"},
    [CONFIG_NODES] = {no_units, " (nodes up to n8; n9 follows n1), or a mask up to 255"},
    [CONFIG_WORD] = {no_units, ""},
    [CONFIG_DISK] = {no_units, ""},
};

struct settings setting_defaults(void) {
    struct settings defaults = {0};
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT; f++)
        config_set(&defaults.config, f, f->initial);
    return defaults;
}

/* ---- parsing ---- */

const char *setting_parse_time(const char *text, uint64_t max_us, uint64_t *time_us) {
    return parse_quantity(text, &time_units[1], max_us, time_us);
}

/* Returns the text after the number and its unit; nullptr if they are malformed or out of range. */
static const char *parse_amount(const struct config_field *field, const char *text, uint32_t *out) {
    uint64_t amount = 0;
    const char *end = parse_quantity(text, kinds[field->kind].units, field->max, &amount);
    *out = (uint32_t)amount;
    return amount >= field->min ? end : nullptr;
}

/* Higher ids are rejected, because n9 would silently select n1 as well. */
static bool parse_nodes(const char *text, uint32_t *mask) {
    *mask = strcmp(text, "on") == 0 ? CONFIG_OPTION_ALL : 0;
    if (*mask != 0 || strcmp(text, "off") == 0) return true;
    for (;; text++) {
        uint64_t id;
        text = *text == 'n' ? parse_number(text + 1, MASK_BITS, &id) : nullptr;
        if (text == nullptr || id == 0) return false;
        *mask |= 1u << id % MASK_BITS;
        if (*text != ',') return *text == 0;
    }
}

static bool parse_value(const struct config_field *field, const char *text, uint32_t *out) {
    if (field->kind == CONFIG_NODES && parse_nodes(text, out)) return true;
    for (*out = 0; field->words != nullptr && *out <= field->max; ++*out)
        if (strcmp(text, field->words[*out]) == 0) return true;
    const char *end = parse_amount(field, text, out);
    return end != nullptr && *end == 0;
}

static void assign(const struct config_field *field, uint32_t value, struct settings *out) {
    config_set(&out->config, field, value);
    config_set(&out->assigned, field, 1);
}

static bool apply_times(const struct config_field *range, const char *text, struct settings *out) {
    uint32_t low, high;
    text = parse_amount(range, text, &low);
    if (text == nullptr || strncmp(text, "..", 2) != 0) return false;
    text = parse_amount(range, text + 2, &high);
    if (text == nullptr || *text != 0 || high < low) return false;
    /* config_problem() needs election timeouts that differ, so a single one spans a microsecond. */
    if (high == low && range->offset == offsetof(struct cluster_config, election_us_min)) high++;
    if (high > range->max) return false;
    assign(config_end(range, 0), low, out);
    assign(config_end(range, 1), high, out);
    return true;
}

static bool apply_value(const struct config_field *field, const char *text, struct settings *out) {
    uint32_t value;
    if (field->kind == CONFIG_TIMES) return apply_times(field, text, out);
    if (field->kind == CONFIG_DISK && (strcmp(text, "manual") == 0 || strcmp(text, "auto") == 0)) {
        out->is_disk_manual = strcmp(text, "manual") == 0;
        return true;
    }
    if (!parse_value(field, text, &value)) return false;
    assign(field, value, out);
    return true;
}

static bool apply_to_node(const struct config_field *field, uint32_t node, const char *text,
                          struct settings *out) {
    assert(field->kind == CONFIG_NODES);
    bool is_on = strcmp(text, "on") == 0;
    if (!is_on && strcmp(text, "off") != 0) return false;
    uint32_t mask = config_get(&out->config, field), bit = 1u << node % MASK_BITS;
    assign(field, is_on ? mask | bit : mask & ~bit, out);
    return true;
}

bool setting_apply(const struct config_field *field, uint32_t node, const char *value,
                   struct settings *out, struct text *problem) {
    if (node != 0 ? apply_to_node(field, node, value, out) : apply_value(field, value, out))
        return true;
    text_add(problem, "invalid value '%.40s' for %s; expected ", value, field->name);
    if (node != 0) text_add(problem, "on|off");
    else setting_print_valid(field, problem);
    if (node == 0) text_add(problem, "%s", kinds[field->kind].hint);
    return false;
}

/* ---- printing ---- */

void setting_print_time(uint64_t time_us, struct text *out) {
    const struct unit *unit = &time_units[1];
    while (time_us > 0 && unit[1].name != nullptr && time_us % unit[1].factor == 0) unit++;
    text_add(out, "%llu%s", (unsigned long long)(time_us / unit->factor), unit->name);
}

static void print_nodes(uint32_t mask, struct text *out) {
    const char *separator = "";
    for (uint32_t id = 1; id <= MASK_BITS; id++) {
        if ((mask >> id % MASK_BITS & 1) == 0) continue;
        text_add(out, "%sn%u", separator, id);
        separator = ",";
    }
}

/* Prints the value in the largest unit that divides it. */
static void print_value(const struct config_field *field, uint32_t value, struct text *out) {
    switch (field->kind) {
    case CONFIG_NUMBER: text_add(out, "%u", value); return;
    case CONFIG_TIME:
    case CONFIG_TIMES: setting_print_time(value, out); return;
    case CONFIG_SIZE:
        if (value % 1000000 == 0) text_add(out, "%uMB", value / 1000000);
        else if (value % 1000 == 0) text_add(out, "%uKB", value / 1000);
        else text_add(out, "%u", value);
        return;
    case CONFIG_PER_MILLE:
        if (value % 10 == 0) text_add(out, "%u%%", value / 10);
        else text_add(out, "%u.%u%%", value / 10, value % 10);
        return;
    case CONFIG_NODES:
        if (value == 0 || value == CONFIG_OPTION_ALL) text_add(out, value == 0 ? "off" : "on");
        else print_nodes(value, out);
        return;
    case CONFIG_WORD:
    case CONFIG_DISK: text_add(out, "%s", field->words[value]); return;
    }
    assert(false);
}

void setting_print(const struct config_field *field, const struct cluster_config *config,
                   struct text *out) {
    print_value(field, config_get(config, field), out);
    if (field->kind != CONFIG_TIMES) return;
    text_add(out, "..");
    print_value(field, config_get(config, config_end(field, 1)), out);
}

const char *setting_show(const struct config_field *field, uint32_t value) {
    static char shown[32];
    struct text t = text_begin(shown, sizeof shown);
    print_value(field, value, &t);
    return shown;
}

void setting_print_valid(const struct config_field *field, struct text *out) {
    if (field->kind == CONFIG_NODES) {
        text_add(out, "on|off|n1,n3");
    } else if (field->words != nullptr) {
        for (uint32_t i = 0; i <= field->max; i++)
            text_add(out, "%s%s", i > 0 ? "|" : "", field->words[i]);
        if (field->kind == CONFIG_DISK) text_add(out, "|auto|manual");
    } else {
        print_value(field, field->min, out);
        text_add(out, "..");
        print_value(field, field->max, out);
    }
}

bool setting_misses_nodes(const struct config_field *field, uint32_t value, uint32_t node_count,
                          struct text *warning) {
    if (field->kind != CONFIG_NODES || value == 0) return false;
    for (uint32_t id = 1; id <= node_count; id++)
        if (value >> id % MASK_BITS & 1) return false;
    text_add(warning, "%s selects only ", field->name);
    print_nodes(value, warning);
    text_add(warning, ", but the cluster ends at n%u; 'on' selects all nodes", node_count);
    return true;
}

/* config_problem() enforces the constraints of this text. */
const char setting_help[] =
    "`raftsim run --set NAME=VALUE` and the scenario statement `set NAME VALUE` accept the\n"
    "names and values of `raftsim list settings`. A scenario starts from the defaults in that\n"
    "list, and `explore` takes the settings of its scenario. A campaign derives them from each\n"
    "seed. --set overrides one for all seeds, and raftsim adjusts the others to fit: a high\n"
    "latency lengthens the election timeout.\n"
    "\n"
    "Kinds of values:\n"
    "  time            100us, 20ms or 1.5s; a plain number means microseconds\n"
    "  range of times  150ms..300ms; a plain number means microseconds\n"
    "  size            200KB or 1MB; a plain number means bytes\n"
    "  rate            2.5%; a plain number means per mille\n"
    "  nodes           on, off or n1,n3; in a plain number, bit i selects the ids that equal i "
    "modulo 8\n"
    "\n"
    "Settings constrain each other. A minimum must not exceed its maximum, and `election-min`\n"
    "must be below `election-max`. `nodes` and `spares` add up to at most 63, and `reserve` is\n"
    "at most `spares`. A `lease` needs `check-quorum` on all nodes, and must be a tenth shorter\n"
    "than `election-min`.\n";
