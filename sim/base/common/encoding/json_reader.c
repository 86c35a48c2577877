/* json_reader.c - tests the type of a value first, because json-c would convert it or abort. */
#include "json_reader.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <math.h>
#include <stdckdint.h>
#include <string.h>

#include "base/common/shortage.h"

/* The parser is not strict, because that mode of json-c 0.18 rejects all text beyond ASCII. */
struct json_object *json_parse(const char *text, size_t size, size_t *end) {
    static struct json_tokener *parser;
    if (parser == nullptr) {
        /* The default hash function calls getrandom(), which may be that of a simulated node. */
        json_global_set_string_hash(JSON_C_STR_HASH_PERLLIKE);
        parser = json_tokener_new();
    }
    if (parser == nullptr) shortage_exit("parse JSON");
    json_tokener_reset(parser);
    errno = 0;
    /* At a zero byte, json-c would return the innermost value as if it were the whole. */
    const size_t length = strnlen(text, size < INT_MAX ? size : INT_MAX);
    struct json_object *value = json_tokener_parse_ex(parser, text, (int)length);
    if (value == nullptr && errno == ENOMEM) shortage_exit("parse JSON");
    *end = json_tokener_get_parse_end(parser);
    if (value == nullptr || json_object_is_type(value, json_type_object)) return value;
    json_object_put(value);
    *end = 0;
    return nullptr;
}

/* The tree cannot tell a clamped integer from the largest one, which may be the value of an option. */
const char *json_find_clamped(const char *text, size_t size) {
    bool is_in_string = false;
    for (const char *at = text, *const end = text + size; at < end; at++) {
        if (*at == '"') is_in_string = !is_in_string;
        if (*at == '\\' && at + 1 < end) at++;
        if (is_in_string || !isdigit((unsigned char)*at)) continue;
        const char *const first = at;
        uint64_t number = 0;
        bool is_too_large = false;
        for (; at < end && isdigit((unsigned char)*at); at++)
            is_too_large |= ckd_mul(&number, number, 10) || ckd_add(&number, number, *at - '0');
        const bool is_decimal =
            (first > text && first[-1] == '.') || (at < end && strchr(".eE", *at) != nullptr);
        if (is_too_large && !is_decimal) return first;
        at--;
    }
    return nullptr;
}

struct json_object *json_member(struct json_object *object, const char *name) {
    return json_object_object_get(object, name);
}

struct lh_entry *json_members(struct json_object *object) {
    const struct lh_table *table = json_object_get_object(object);
    return table != nullptr ? table->head : nullptr;
}

size_t json_length(struct json_object *array) {
    return json_object_is_type(array, json_type_array) ? json_object_array_length(array) : 0;
}

struct json_object *json_element(struct json_object *array, size_t index) {
    return index < json_length(array) ? json_object_array_get_idx(array, index) : nullptr;
}

bool json_number(struct json_object *value, uint64_t *out) {
    if (!json_object_is_type(value, json_type_int) || json_object_get_int64(value) < 0)
        return false;
    *out = json_object_get_uint64(value);
    return true;
}

bool json_decimal(struct json_object *value, double *out) {
    if (!json_object_is_type(value, json_type_int) && !json_object_is_type(value, json_type_double))
        return false;
    const double number = json_object_get_double(value);
    if (!isfinite(number) || number < 0) return false;
    *out = number;
    return true;
}

bool json_is_true(struct json_object *value) {
    return json_object_is_type(value, json_type_boolean) && json_object_get_boolean(value);
}

const char *json_text(struct json_object *value) {
    return json_object_is_type(value, json_type_string) ? json_object_get_string(value) : nullptr;
}

const char *json_member_text(struct json_object *object, const char *name) {
    return json_text(json_member(object, name));
}

char *json_member_copy(struct json_object *object, const char *name) {
    const char *text = json_member_text(object, name);
    if (text == nullptr) return nullptr;
    const size_t size = strlen(text) + 1;
    return memcpy(shortage_realloc(nullptr, size, "read JSON"), text, size);
}
