/* parse.c - parses numbers, ranges and quantities. */
#include "parse.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

const char *parse_number(const char *text, uint64_t max, uint64_t *out) {
    char *end;
    errno = 0;
    if (!isdigit((unsigned char)*text)) return nullptr;
    unsigned long long value = strtoull(text, &end, 10);
    if (errno != 0 || value > max) return nullptr;
    *out = value;
    return end;
}

bool parse_range(const char *text, uint64_t max, uint64_t *first, uint64_t *last) {
    const char *end = parse_number(text, max, first);
    if (end == nullptr) return false;
    *last = *first;
    if (*end == 0) return true;
    if (strncmp(end, "..", 2) != 0) return false;
    end = parse_number(end + 2, max, last);
    return end != nullptr && *end == 0 && *first <= *last;
}

/* Returns the unit that is the next word, or nullptr. */
static const struct unit *find_unit(const char *at, const struct unit *units) {
    size_t length = 0;
    while (isalnum((unsigned char)at[length]) || at[length] == '%') length++;
    for (const struct unit *unit = units; unit->name != nullptr; unit++)
        if (strlen(unit->name) == length && memcmp(unit->name, at, length) == 0) return unit;
    return nullptr;
}

const char *parse_quantity(const char *text, const struct unit *units, uint64_t max,
                           uint64_t *out) {
    constexpr int SCALE_MAX = 1000000000; /* Nine decimals times a factor fit into 64 bits. */
    uint64_t whole, fraction = 0, scale = 1;
    const char *at = parse_number(text, max, &whole);
    if (at == nullptr) return nullptr;
    if (at[0] == '.' && isdigit((unsigned char)at[1]))
        for (at++; isdigit((unsigned char)*at) && scale < SCALE_MAX; at++, scale *= 10)
            fraction = fraction * 10 + (uint64_t)(*at - '0');
    const char *next_word = at + strspn(at, " \t");
    const struct unit *unit = find_unit(next_word, units);
    if (unit != nullptr && unit->name[0] != 0) at = next_word;
    else unit = find_unit(at, units);
    if (unit == nullptr) return nullptr;
    fraction *= unit->factor;
    if (fraction % scale != 0 || whole > max / unit->factor) return nullptr;
    if (fraction / scale > max - whole * unit->factor) return nullptr;
    *out = whole * unit->factor + fraction / scale;
    return at + strlen(unit->name);
}

bool parse_duration(const char *text, uint32_t *seconds) {
    constexpr int SECONDS_MAX = 1000000000;
    static const struct unit units[] = {{"", 1}, {"s", 1}, {"m", 60}, {"h", 3600}, {0}};
    uint64_t value = 0;
    const char *end = parse_quantity(text, units, SECONDS_MAX, &value);
    *seconds = (uint32_t)value;
    return end != nullptr && *end == 0 && value >= 1;
}
