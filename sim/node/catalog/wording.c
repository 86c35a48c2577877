/* wording.c - replaces the names of flags and of nodes in a text, word by word. */
#include "wording.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "node_language.h"
#include "node_name.h"
#include "programs.h"

enum wording wording_of(const char *node) {
    struct node_name name;
    if (!node_name_parse(node, &name) || !shared_is_meant(name.node)) return WORDING_C;
    enum node_language language = node_language_of_file(name.node);
    if (program_is_meant(name.node)) return language == LANGUAGE_JAVA ? WORDING_JAVA : WORDING_PIPE;
    if (language == LANGUAGE_GO) return node_file_is_lab(name.node) ? WORDING_LAB : WORDING_GO;
    return language == LANGUAGE_RUST ? WORDING_RUST : WORDING_C;
}

static void add_camel_case(struct text *t, const char *name) {
    for (const char *at = name; *at != 0; at++)
        if (*at != '_') text_add(t, "%c", at == name || at[-1] == '_' ? *at : tolower(*at));
}

bool wording_is_rust_extension(const struct host_flag *flag) {
    return (flag->kind == FLAG_CAPABILITY && flag->bit > HOST_REPEATED_READS) ||
           (flag->kind == FLAG_REQUIREMENT && flag->bit > HOST_NO_CRASHES);
}

static void add_flag(struct text *t, enum wording wording, const struct host_flag *flag) {
    static const char *const kinds[] = {[FLAG_CAPABILITY] = "Capability",
                                        [FLAG_REQUIREMENT] = "Requirement",
                                        [FLAG_VARIATION] = "Variation"};
    const char *name = flag->name + strlen("HOST_");
    switch (wording) {
    case WORDING_C: text_add(t, "%s", flag->name); return;
    case WORDING_GO:
    case WORDING_LAB:
        text_add(t, "raftsim.");
        if (strcmp(name, "FRESH_IDS") == 0) text_add(t, "FreshIDs");
        else add_camel_case(t, name);
        return;
    case WORDING_RUST:
        text_add(t, "%s::", wording_is_rust_extension(flag) ? "Extension" : kinds[flag->kind]);
        add_camel_case(t, name);
        return;
    case WORDING_JAVA: text_add(t, "%s.%s", kinds[flag->kind], name); return;
    case WORDING_PIPE:
        if (flag->json != nullptr) text_add(t, "\"%s\"", flag->json);
        else text_add(t, "%s", flag->name);
        return;
    }
}

static const struct host_flag *find_flag(const char *word, size_t length) {
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++)
        if (strlen(flag->name) == length && memcmp(flag->name, word, length) == 0) return flag;
    return nullptr;
}

/* Returns the id in a word such as "n3", or 0. */
static unsigned long node_of(const char *word, size_t length) {
    bool is_node = length >= 2 && length <= 3 && word[0] == 'n' &&
                   strspn(word + 1, "0123456789") == length - 1;
    return is_node ? strtoul(word + 1, nullptr, 10) : 0;
}

/* A Save of the lab is durable at once. Returns the length of the phrase that was replaced, or 0. */
static size_t add_lab_phrase(struct text *t, const char *text) {
    static const char *const phrases[][2] = {{"power loss", "crash"},
                                             {"but not synced it", "but too late"}};
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        if (strncmp(text, phrases[i][0], strlen(phrases[i][0])) != 0) continue;
        text_add(t, "%s", phrases[i][1]);
        return strlen(phrases[i][0]);
    }
    return 0;
}

void wording_add(struct text *t, enum wording wording, const char *text) {
    for (size_t length; *text != 0; text += length) {
        length = wording == WORDING_LAB ? add_lab_phrase(t, text) : 0;
        if (length > 0) continue;
        for (length = 0; isalnum((unsigned char)text[length]) || text[length] == '_';) length++;
        if (length == 0) length = 1;
        const struct host_flag *flag = find_flag(text, length);
        unsigned long node = wording == WORDING_LAB ? node_of(text, length) : 0;
        if (flag != nullptr) add_flag(t, wording, flag);
        else if (node != 0) text_add(t, "peer %lu", node - 1);
        else text_add(t, "%.*s", (int)length, text);
    }
}
