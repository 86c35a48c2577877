/* json_reader.h - parses JSON with json-c, and reads its trees without trusting their shape.
 *
 * Every function accepts nullptr and a value of any type. As in json-c, nullptr stands for null too, so a
 * member that is null counts as missing. Values and strings are borrowed from their tree. */
#ifndef JSON_READER_H
#define JSON_READER_H

#include <json-c/json.h>
#include <stddef.h>
#include <stdint.h>

/* Parses the object at the start of the text, and returns a tree for json_object_put(), or nullptr if
 * there is no whole object. `end` gets the offset after it and its blanks, or that of the mistake. */
struct json_object *json_parse(const char *text, size_t size, size_t *end);

/* Returns the first integer in a parsed text that json-c has clamped to 64 bits, or nullptr. */
[[nodiscard]] const char *json_find_clamped(const char *text, size_t size);

struct json_object *json_member(struct json_object *object, const char *name);
/* Returns the first member of an object, whose `next` is the following one. nullptr: there is none. */
struct lh_entry *json_members(struct json_object *object);
size_t json_length(struct json_object *array);
struct json_object *json_element(struct json_object *array, size_t index);

/* Returns false unless it is an unsigned integer. json-c reads a larger one as UINT64_MAX. */
bool json_number(struct json_object *value, uint64_t *out);
/* Returns false unless it is a number that is finite and not negative. */
[[nodiscard]] bool json_decimal(struct json_object *value, double *out);
bool json_is_true(struct json_object *value);
/* These return nullptr unless the value is a string. The last returns a copy that the caller frees. */
const char *json_text(struct json_object *value);
const char *json_member_text(struct json_object *object, const char *name);
char *json_member_copy(struct json_object *object, const char *name);

#endif
