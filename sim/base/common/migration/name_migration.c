/* name_migration.c - the table of renamed settings and choices. Saved runs had the former names up to 0.11.0. */
#include "name_migration.h"

#include <string.h>

#include "base/common/text.h"

static const struct renaming {
    const char *former, *present;
} settings[] = {{"dice", "node-seed"}, {"beyond-promise", "excess-corruption"}, {0}},
  choices[] = {{"damage", "corrupt"}, {0}};

/* Returns nullptr if the name has not changed. */
static const char *find(const struct renaming *table, const char *name, size_t length) {
    for (const struct renaming *r = table; r->former != nullptr; r++)
        if (strlen(r->former) == length && memcmp(r->former, name, length) == 0) return r->present;
    return nullptr;
}

const char *name_migrate_setting(const char *name) {
    const char *present = find(settings, name, strlen(name));
    return present != nullptr ? present : name;
}

const char *name_migrate_choice(const char *name) {
    const char *present = find(choices, name, strlen(name));
    return present != nullptr ? present : name;
}

void name_migrate_options(const char *options, struct text *out) {
    static const char set[] = "--set ";
    for (const char *at; (at = strstr(options, set)) != nullptr;) {
        at += strlen(set);
        const size_t length = strcspn(at, "= ");
        const char *present = find(settings, at, length);
        text_add(out, "%.*s%s", (int)(at - options), options, present != nullptr ? present : "");
        options = present != nullptr ? at + length : at;
    }
    text_add(out, "%s", options);
}
