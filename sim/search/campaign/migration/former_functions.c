/* former_functions.c - derives each former name from the function's symbol.
 *
 * A former name could lack its last parts, end within a word, or contain pieces of the symbol. Nothing in the name
 * shows that, so widening an entry by its text would also accept the crashes of other functions. */
#include "former_functions.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "base/common/prefix.h"
#include "base/common/text.h"
#include "base/os/elf_symbol.h"
#include "base/os/exit_code.h"
#include "base/os/function_name.h"
#include "base/os/loaded_files.h"
#include "base/os/threaded_library.h"
#include "search/campaign/outcome.h"

/* ---- how 0.11.0 read a symbol: stored entries depend on each of its mistakes ---- */

constexpr int FORMER_SIZE = 200; /* Of a symbol, and of a name. */

struct word {
    const char *text;
    size_t length;
};

static struct word take_word(const char **at) {
    char *text;
    size_t length = strtoul(*at, &text, 10);
    length = strnlen(text, length);
    *at = text + length;
    return (struct word){text, length};
}

static bool word_begins(struct word w, const char *prefix) {
    return w.length >= strlen(prefix) && starts_with(w.text, prefix);
}

static void add_word(struct text *name, struct word w) {
    const bool is_hash =
        w.length == 17 && w.text[0] == 'h' && strspn(w.text + 1, "0123456789abcdef") >= 16;
    if (is_hash || word_begins(w, "_GLOBAL__N") || word_begins(w, "_$u7b$")) return;
    if (name->length > 0) text_add(name, "::");
    for (size_t i = word_begins(w, "_$LT$") ? 5 : 0; i < w.length && w.text[i] != '$'; i++)
        text_add_bytes(name, w.text[i] == '.' ? ":" : &w.text[i], 1);
}

static const char *after_prefix(const char *at, char end) {
    at = strchrnul(at, end);
    return at + (*at != 0);
}

static const char *after_arguments(const char *at) {
    unsigned depth = 0;
    do {
        if (isdigit((unsigned char)*at)) take_word(&at);
        else if (*at == 'L') at = after_prefix(at, 'E');
        else if (strchr("SD", *at) != nullptr && islower((unsigned char)at[1])) at += 2;
        else if (strchr("STA", *at) != nullptr) at = after_prefix(at, '_');
        else if (*at == 'E') at++, depth--;
        else depth += strchr("INJXFZ", *at++) != nullptr;
    } while (depth > 0 && *at != 0);
    return at;
}

static void add_former_cpp_name(struct text *name, const char *at) {
    if (starts_with(at, "Th")) at = after_prefix(at, '_');
    at += strspn(at, "ZL");
    const bool is_nested = *at == 'N';
    at += strspn(at, "NKVRO");
    if (*at == 'S') text_add(name, "std");
    if (*at == 'S' && at[1] != 0) at += 2;
    struct word last = {"", 0};
    while (isdigit((unsigned char)*at) || *at == 'I' || *at == 'L' || *at == 'B') {
        const bool is_name = isdigit((unsigned char)*at);
        if (is_name) add_word(name, last = take_word(&at));
        else if (*at == 'I') at = after_arguments(at);
        else if (*at++ == 'B') take_word(&at);
        if (is_name && !is_nested) return;
    }
    if (*at == 0 || *at == 'E') return;
    if (name->length > 0) text_add(name, "::");
    if (*at != 'C' && *at != 'D') text_add(name, "operator");
    else text_add(name, "%s%.*s", *at == 'D' ? "~" : "", (int)last.length, last.text);
}

static void add_former_rust_name(struct text *name, const char *at) {
    for (size_t remaining = 1; *at != 0 && remaining > 0;) {
        if (*at == 'N' && at[1] != 0) {
            at += 2, remaining++;
        } else if (*at == 's' || *at == 'B') {
            at = after_prefix(at, '_');
        } else if (*at == '0' || !isdigit((unsigned char)*at)) {
            remaining -= *at++ == '0';
        } else {
            struct word w = take_word(&at);
            if (*w.text == '_' && *at != 0) w.text++, at++;
            add_word(name, w);
            remaining--;
        }
    }
}

/* ---- the functions whose names have changed ---- */

/* The names are spelled as in a signature, in which no part is longer. */
constexpr int PART_MAX = 80;
static struct renaming {
    char former[PART_MAX + 1], present[PART_MAX + 1];
} *renamings;
static size_t renaming_count;

static void spell(const char *name, char out[PART_MAX + 1]) {
    snprintf(out, PART_MAX + 1, "%.*s", PART_MAX, name);
    for (; *out != 0; out++)
        if (!isalnum((unsigned char)*out) && strchr("_.:", *out) == nullptr) *out = '-';
}

static void add_symbol(const char *symbol) {
    char start[FORMER_SIZE], name[FORMER_SIZE];
    struct renaming r;
    if (!starts_with(symbol, "_Z") && !starts_with(symbol, "_R")) return;
    snprintf(start, sizeof start, "%.*s", FORMER_SIZE - 1, symbol);
    struct text former = text_begin(name, sizeof name);
    (symbol[1] == 'Z' ? add_former_cpp_name : add_former_rust_name)(&former, start + 2);
    spell(former.length > 0 ? name : start, r.former);
    function_name_demangle(symbol, name, sizeof name);
    spell(name, r.present);
    if (strcmp(r.former, r.present) == 0) return;
    renamings = exit_if_null(reallocarray(renamings, renaming_count + 1, sizeof r));
    renamings[renaming_count++] = r;
}

static void add_file(const char *path) {
    struct elf_image image;
    struct elf_table table;
    if (!elf_map(loaded_files_path(path), &image)) return;
    for (size_t next = 0; elf_next_table(&image, &next, &table);)
        for (const ElfW(Sym) *s = table.symbols; s < table.symbols + table.count; s++)
            if (ELF64_ST_TYPE(s->st_info) == STT_FUNC && s->st_size > 0)
                add_symbol(elf_name_of(&table, s));
    munmap(image.bytes, image.size);
}

static void add_new_libraries(void) {
    static size_t read;
    for (const struct link_map *file; (file = threaded_library_files(read)) != nullptr; read++)
        for (; file != nullptr; file = file->l_next) add_file(file->l_name);
}

constexpr int CALL_MAX = 63;

constexpr int PROBE_KIND_MAX = 63;

/* Returns the length at which the name is cut, if it starts there in the signature. */
static int room_for_name(const char *signature, const char *name) {
    if (name > signature + signature_base_length(signature)) return CALL_MAX;
    const char *part = (const char *)memrchr(signature, '/', (size_t)(name - signature)) + 1;
    const bool is_probe = starts_with(signature, message_signature(MESSAGE_PROBE_PANICKED).text);
    return (is_probe ? PROBE_KIND_MAX : PART_MAX) - (int)(name - part);
}

static struct json_object *derive(const char *signature) {
    struct json_object *list = exit_if_null(json_object_new_array());
    static const char mark[] = "-in-";
    char former[OUTCOME_SIGNATURE_MAX];
    for (const char *name = strchrnul(signature, '/'); (name = strstr(name, mark)) != nullptr;) {
        name += strlen(mark);
        const int length = (int)strcspn(name, VARIANT_SEPARATOR),
                  room = room_for_name(signature, name);
        add_new_libraries();
        for (size_t i = 0; i < renaming_count && length > 0 && length <= room; i++) {
            const struct renaming *r = &renamings[i];
            if (strncmp(r->present, name, (size_t)length) != 0) continue;
            if (length < room && r->present[length] != 0) continue;
            snprintf(former, sizeof former, "%.*s%.*s%s", (int)(name - signature), signature, room,
                     r->former, name + length);
            json_object_array_add(list, exit_if_null(json_object_new_string(former)));
        }
    }
    return list;
}

/* ---- the former signatures ---- */

static struct json_object *by_signature;

void former_functions_set(const char *signature, struct json_object *list) {
    if (by_signature == nullptr) by_signature = exit_if_null(json_object_new_object());
    json_object_object_add(by_signature, signature, list);
}

struct json_object *former_functions_of(const char *signature) {
    if (json_member(by_signature, signature) == nullptr)
        former_functions_set(signature, derive(signature));
    return json_member(by_signature, signature);
}
