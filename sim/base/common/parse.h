/* parse.h - numbers, ranges and quantities with units, read from text. A function that fails may
 * still have written to its outputs. */
#ifndef PARSE_H
#define PARSE_H

#include <stdint.h>

/* Parses the decimal number at the start of the text, and returns the rest of the text. Returns
 * nullptr if there is no number, or one above `max`. */
const char *parse_number(const char *text, uint64_t max, uint64_t *out);

/* Parses "A..B" with A <= B, or "A". */
[[nodiscard]] bool parse_range(const char *text, uint64_t max, uint64_t *first, uint64_t *last);

/* A list of units ends with one whose name is nullptr. The name "" allows a plain number. */
struct unit {
    const char *name;
    uint32_t factor; /* The size of the unit in base units. */
};

/* Like parse_number(), for a number with one of the units, such as "20ms" or "1.5 s". The result and
 * `max` are in base units. Nothing is rounded: a fraction of a base unit is an error. */
const char *parse_quantity(const char *text, const struct unit *units, uint64_t max, uint64_t *out);

/* Parses "60s", "5m", "2h" or a plain number of seconds; the least is one second. */
[[nodiscard]] bool parse_duration(const char *text, uint32_t *seconds);

#endif
