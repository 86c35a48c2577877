/* exemption.c - expands the table of exemptions, and adds up their counts. */
#include "exemption.h"

#include <string.h>

#define MESSAGES(...) ((const enum message_id[]){__VA_ARGS__})
#define X(id, name, node, argument, ...)                                                           \
    {name, node, argument, MESSAGES(__VA_ARGS__),                                                  \
     sizeof MESSAGES(__VA_ARGS__) / sizeof(enum message_id)},
const struct exemption exemption_table[EXEMPTION_COUNT] = {EXEMPTION_TABLE(X)};
#undef X

enum exemption_id exemption_disabled = EXEMPTION_COUNT;

void exemption_counts_add(struct exemption_counts *sum, const struct exemption_counts *counts) {
    for (int i = 0; i < EXEMPTION_COUNT; i++) sum->uses[i] += counts->uses[i];
    for (int i = 0; i < MESSAGE_COUNT; i++) sum->cases[i] += counts->cases[i];
}

uint64_t exemption_uses_for(const struct exemption_counts *counts, enum message_id message) {
    uint64_t uses = 0;
    for (int i = 0; i < EXEMPTION_COUNT; i++)
        if (exemption_table[i].messages[0] == message) uses += counts->uses[i];
    return uses;
}

const struct exemption *exemption_most_used_for(const struct exemption_counts *counts,
                                                enum message_id message) {
    int most = -1;
    for (int i = 0; i < EXEMPTION_COUNT; i++)
        if (exemption_table[i].messages[0] == message &&
            (most < 0 || counts->uses[i] > counts->uses[most]))
            most = i;
    assert(most >= 0);
    return &exemption_table[most];
}

bool exemption_disable(const char *name) {
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++) {
        if (strcmp(exemption_table[i].name, name) != 0) continue;
        exemption_disabled = i;
        return true;
    }
    return false;
}
