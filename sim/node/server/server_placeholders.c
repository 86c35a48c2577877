#include "server_placeholders.h"

#include <inttypes.h>
#include <string.h>

static bool is_name(const char *text, size_t length, const char *name) {
    return strlen(name) == length && memcmp(text, name, length) == 0;
}

static bool find_number(const char *name, size_t length, const struct host_option *options,
                        const struct host_config *config, uint64_t *out) {
    for (size_t i = 0; i < HOST_OPTIONS_MAX && options[i].count > 0; i++) {
        if (!is_name(name, length, options[i].name)) continue;
        *out = config->options[i];
        return true;
    }
    if (is_name(name, length, "id")) *out = config->id;
    else if (is_name(name, length, "id-1")) *out = config->id - 1;
    else if (is_name(name, length, "count")) *out = config->node_count;
    else return false;
    return true;
}

static void add_for_node(const char *at, const char *end, uint32_t id, struct text *out) {
    static const char from_zero[] = "{#-1}";
    while (at < end) {
        const bool is_from_zero = strncmp(at, from_zero, strlen(from_zero)) == 0;
        if (is_from_zero || *at == '#') text_add(out, "%u", id - is_from_zero);
        else text_add_bytes(out, at, 1);
        at += is_from_zero ? strlen(from_zero) : 1;
    }
}

/* `list` is "SEPARATOR:TEXT}". Returns its closing brace, or nullptr. */
static const char *repeat(const char *list, uint32_t count, uint32_t omitted, struct text *out) {
    const char *colon = list + strcspn(list, ":}"), *end = colon;
    for (int depth = 0; *end != 0 && (*end != '}' || depth > 0); end++)
        depth += (*end == '{') - (*end == '}');
    if (*colon != ':' || *end == 0) return nullptr;
    for (uint32_t id = 1, done = 0; id <= count; id++) {
        if (id == omitted) continue;
        if (done > 0 && colon == list) text_add(out, ",");
        if (done++ > 0) text_add_bytes(out, list, (size_t)(colon - list));
        add_for_node(colon + 1, end, id, out);
    }
    return end;
}

const char *placeholders_expand(const char *pattern, const struct host_option *options,
                                const struct host_config *config, struct text *out) {
    const char *unknown = nullptr;
    for (const char *at = pattern; *at != 0; at++) {
        const char *name = at + 1, *end = nullptr;
        const size_t length =
            *at == '{' ? strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-") : 0;
        const bool is_plain = length > 0 && name[length] == '}';
        uint64_t number;
        if (is_plain && find_number(name, length, options, config, &number)) {
            text_add(out, "%" PRIu64, number);
            end = name + length;
        } else if (is_name(name, length, "each") || is_name(name, length, "others")) {
            end = repeat(name + length, config->node_count, name[0] == 'o' ? config->id : 0, out);
        }
        if (end == nullptr && is_plain && unknown == nullptr) unknown = at;
        if (end == nullptr) text_add_bytes(out, at, 1);
        else at = end;
    }
    return unknown;
}
