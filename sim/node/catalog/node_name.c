/* node_name.c - splits a name into its parts, and joins parts into a name. */
#include "node_name.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/text.h"
#include "node/machine/machines.h"

/* ---- parsing ---- */

/* Returns the text after the closing quote, or nullptr. */
static const char *read_quoted(const char *at, struct text *out) {
    for (at++; *at != '"'; at++) {
        if (*at == 0) return nullptr;
        bool is_escape = at[0] == '\\' && at[1] == 'x' && isxdigit((unsigned char)at[2]) &&
                         isxdigit((unsigned char)at[3]);
        text_add(out, "%c", is_escape ? (int)strtol((char[]){at[2], at[3], 0}, nullptr, 16) : *at);
        if (is_escape) at += 3;
    }
    return at + 1;
}

enum part { PART_NODE, PART_MACHINE, PART_MODEL };

/* Any plain word other than a built-in state machine counts, so that a misspelled dialect gets the list
 * of dialects. */
static bool starts_with_dialect(const char *text) {
    size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-");
    if (length > 0 && strncmp(text + length - 1, "->", 2) == 0) length--;
    else if (text[length] != 0 && text[length] != '+') return false;
    for (size_t i = 0; i < MACHINE_COUNT; i++)
        if (strlen(machine_table[i].name) == length &&
            strncmp(text, machine_table[i].name, length) == 0)
            return false;
    return length > 0;
}

/* A '+' ends a part only after a built-in name or ".so", because paths such as "./c++/libraft.so"
 * contain one. */
static bool ends_part(const char *begin, const char *at, enum part kind) {
    size_t length = (size_t)(at - begin);
    if (kind == PART_MODEL) return false;
    if (kind == PART_NODE && strncmp(at, "->", 2) == 0) return true;
    if (*at != '+' || length == 0) return false;
    bool is_hosted = kind == PART_NODE && strncmp(begin, HOSTED_PREFIX, strlen(HOSTED_PREFIX)) == 0;
    if (is_hosted && starts_with_dialect(at + 1)) return false;
    return memchr(begin, '/', length) == nullptr || (length > 3 && strncmp(at - 3, ".so", 3) == 0);
}

/* Returns the text after the part, or nullptr. */
static const char *read_part(const char *begin, enum part kind, char part[SHARED_PATH_SIZE]) {
    struct text t = text_begin(part, SHARED_PATH_SIZE);
    const char *at = begin;
    if (*at == '"') at = read_quoted(at, &t);
    else
        for (; *at != 0 && !ends_part(begin, at, kind); at++) text_add(&t, "%c", *at);
    return t.is_cut || part[0] == 0 ? nullptr : at;
}

bool node_name_parse(const char *name, struct node_name *out) {
    out->upgrade[0] = out->machine[0] = out->model[0] = 0;
    const char *at = read_part(name, PART_NODE, out->node);
    if (at != nullptr && strncmp(at, "->", 2) == 0) at = read_part(at + 2, PART_NODE, out->upgrade);
    if (at != nullptr && *at == '+') at = read_part(at + 1, PART_MACHINE, out->machine);
    if (at != nullptr && *at == '+') at = read_part(at + 1, PART_MODEL, out->model);
    return at != nullptr && *at == 0;
}

/* ---- formatting ---- */

/* A quoted path always contains a '/', so that shared_is_meant() holds for the whole name. */
static void add_part(struct text *t, const char *separator, const char *part, bool quotes_paths) {
    if (part[0] == 0) return;
    if (!quotes_paths || !shared_is_meant(part)) {
        text_add(t, "%s%s", separator, part);
        return;
    }
    text_add(t, "%s\"%s", separator, strchr(part, '/') != nullptr ? "" : "./");
    for (const char *at = part; *at != 0; at++)
        if (text_is_unsafe(part, at) || *at == '"' || *at == '\\')
            text_add(t, "\\x%02x", (unsigned char)*at);
        else text_add(t, "%c", *at);
    text_add(t, "\"");
}

static bool join_parts(const struct node_name *parts, bool quotes_paths, char out[NODE_NAME_SIZE]) {
    struct text t = text_begin(out, NODE_NAME_SIZE);
    add_part(&t, "", parts->node, quotes_paths);
    add_part(&t, "->", parts->upgrade, quotes_paths);
    add_part(&t, "+", parts->machine, quotes_paths);
    add_part(&t, "+", parts->model, quotes_paths);
    return !t.is_cut;
}

static bool is_read_back(const char *name, const struct node_name *parts) {
    struct node_name read;
    for (const char *at = name; *at != 0; at++)
        if (text_is_unsafe(name, at) || strchr(" #\"", *at) != nullptr) return false;
    return node_name_parse(name, &read) && strcmp(read.node, parts->node) == 0 &&
           strcmp(read.upgrade, parts->upgrade) == 0 && strcmp(read.machine, parts->machine) == 0 &&
           strcmp(read.model, parts->model) == 0;
}

bool node_name_format(const struct node_name *parts, char out[NODE_NAME_SIZE]) {
    if (join_parts(parts, false, out) && is_read_back(out, parts)) return true;
    return join_parts(parts, true, out);
}
