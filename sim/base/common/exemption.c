/* exemption.c - expands the table of exemptions, and adds up their counts. */
#include "exemption.h"

#include <string.h>

#define COUNT_OF(...) (sizeof((enum message_id[]){__VA_ARGS__}) / sizeof(enum message_id))
const struct exemption exemption_table[EXEMPTION_COUNT] = {
#define EXEMPTION(id, name, effect, node, argument, ...)                                           \
    {name, node, argument, EFFECT_##effect, COUNT_OF(__VA_ARGS__), {__VA_ARGS__}},
#include "check/properties/properties.def"
};

enum exemption_id exemption_disabled = EXEMPTION_COUNT;

/* Returns `message_count` if the row does not list the message. */
static uint32_t find_message(const struct exemption *e, enum message_id message) {
    uint32_t position = 0;
    while (position < e->message_count && e->messages[position] != message) position++;
    return position;
}

void exemption_count_use(struct exemption_counts *counts, enum exemption_id exemption,
                         enum message_id message) {
    uint32_t position = find_message(&exemption_table[exemption], message);
    assert(position < exemption_table[exemption].message_count);
    counts->uses[exemption][position]++;
}

void exemption_counts_add(struct exemption_counts *sum, const struct exemption_counts *counts) {
    for (int i = 0; i < EXEMPTION_COUNT; i++)
        for (int m = 0; m < EXEMPTION_MESSAGES_MAX; m++) sum->uses[i][m] += counts->uses[i][m];
}

bool exemption_covers(enum message_id message) {
    for (const struct exemption *e = exemption_table; e < exemption_table + EXEMPTION_COUNT; e++)
        if (find_message(e, message) < e->message_count) return true;
    return false;
}

uint64_t exemption_uses(const struct exemption_counts *counts, enum exemption_id exemption) {
    uint64_t uses = 0;
    for (int m = 0; m < EXEMPTION_MESSAGES_MAX; m++) uses += counts->uses[exemption][m];
    return uses;
}

struct exempted_cases exemption_cases_of(const struct exemption_counts *counts,
                                         enum message_id message, enum exemption_effect least) {
    struct exempted_cases cases = {0};
    uint64_t most = 0;
    for (int i = 0; i < EXEMPTION_COUNT; i++) {
        const struct exemption *e = &exemption_table[i];
        uint32_t position = find_message(e, message);
        if (position == e->message_count || e->effect < least) continue;
        cases.count += counts->uses[i][position];
        if (counts->uses[i][position] <= most) continue;
        most = counts->uses[i][position];
        cases.most_used = e;
    }
    return cases;
}

bool exemption_disable(const char *name) {
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++) {
        if (strcmp(exemption_table[i].name, name) != 0) continue;
        exemption_disabled = i;
        return true;
    }
    return false;
}
