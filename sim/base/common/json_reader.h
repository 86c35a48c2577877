/* json_reader.h - reads values from JSON text in place. Only strings are copied.
 *
 * Each function takes a pointer to the first byte of a value. Validate untrusted text with
 * json_end() first, because the other functions require a complete value. */
#ifndef JSON_READER_H
#define JSON_READER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Returns the end of the value, or NULL if the text is malformed or truncated. */
const char *json_end(const char *value);
/* Returns the name of the innermost member whose value is malformed, or NULL. It takes any text. */
const char *json_malformed_member(const char *value);
/* Returns the member with that name, or NULL if there is none or the value is not an object. */
const char *json_member(const char *object, const char *name);
/* Return the first name of an object, and the name after one of its values; NULL at the end. */
const char *json_first_name(const char *object);
const char *json_next_name(const char *value);
/* The same for the elements of an array, which may be NULL. */
const char *json_first_element(const char *array);
const char *json_next_element(const char *element);
/* The value that belongs to a name. */
const char *json_value(const char *name);

/* Returns false if the value is NULL, or not an unsigned integer of 64 bits. */
bool json_number(const char *value, uint64_t *out);
/* Returns a copy that the caller frees. NULL: the value is NULL or not a string, or malloc failed. */
char *json_string(const char *value);
/* Writes the text of a string and a 0, and returns its length. It is shorter than the JSON value. */
size_t json_decode_string(const char *value, char *text);
/* Returns json_string() of the member with that name. */
char *json_member_string(const char *object, const char *name);
bool json_is_true(const char *value);

#endif
