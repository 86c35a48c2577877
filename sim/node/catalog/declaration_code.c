/* declaration_code.c - the syntax of a list of flags in each SDK. */
#include "declaration_code.h"

#include "node_language.h"
#include "node_name.h"
#include "wording.h"

/* A line may end after a separator in all of these languages. */
struct syntax {
    const char *begin, *separator, *end;
    const char *empty;  /* Stands for a list without flags. */
    const char *prefix; /* Precedes each flag. */
};

static const struct syntax c_syntax = {".capabilities = ", " |", ",", "0", ""},
                           cpp = {"d.capabilities = ", " |", ";", "0", ""},
                           go = {"Capabilities: ", " |", ",", "0", ""},
                           rust = {"capabilities: &[", ",", "],", "", ""},
                           extensions = {"const EXTENSIONS: &'static [Extension] = &[", ",", "];",
                                         "", ""},
                           java = {".capabilities(", ",", ")", "", "Declaration."},
                           python = {"capabilities=[", ",", "]", "", ""},
                           json = {"\"capabilities\": [", ",", "]", "", ""};

static const struct syntax *syntax_of(const char *node, enum wording wording) {
    struct node_name name;
    enum node_language language =
        node_name_parse(node, &name) ? node_language_of_file(name.node) : LANGUAGE_UNKNOWN;
    switch (wording) {
    case WORDING_C: return language == LANGUAGE_CPP ? &cpp : &c_syntax;
    case WORDING_RUST: return &rust;
    case WORDING_JAVA: return &java;
    case WORDING_PIPE: return language == LANGUAGE_PYTHON ? &python : &json;
    default: return &go;
    }
}

/* Outside C and C++, some flags follow from other parts of a declaration. */
static bool is_listed(const struct host_flag *flag, enum wording wording, const struct syntax *s) {
    if (flag->kind == FLAG_CAPABILITY && flag->json == nullptr && wording != WORDING_C &&
        (flag->bit == HOST_OPTIONS || wording == WORDING_PIPE || wording == WORDING_JAVA))
        return false;
    if (wording == WORDING_RUST && wording_is_rust_extension(flag)) return s == &extensions;
    return flag->kind == FLAG_CAPABILITY && s != &extensions;
}

static void add_list(struct text *t, const struct syntax *s, enum wording wording,
                     struct host_flag_set flags) {
    constexpr int WIDTH = 96;
    size_t line = t->length, count = 0;
    text_add(t, "    %s", s->begin);
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++) {
        if (!host_flag_is_in(flag, flags) || !is_listed(flag, wording, s)) continue;
        char name[64];
        struct text word = text_begin(name, sizeof name);
        text_add(&word, "%s", s->prefix);
        wording_add(&word, wording, flag->name);
        if (count++ > 0) {
            const bool is_full = t->length - line + word.length > WIDTH;
            text_add(t, "%s%s", s->separator, is_full ? "\n" : " ");
            if (is_full) line = t->length;
            if (is_full) text_add(t, "        ");
        }
        text_add(t, "%s", name);
    }
    text_add(t, "%s%s\n", count == 0 ? s->empty : "", s->end);
}

void declaration_code_add(struct text *t, const char *node, struct host_flag_set flags) {
    const enum wording wording = wording_of(node);
    add_list(t, syntax_of(node, wording), wording, flags);
    if (wording == WORDING_RUST) add_list(t, &extensions, wording, flags);
}
