/* engine_cut.c - rewrites the code section. The exports of mutant_bound.c say which functions a mutant has. */
#include "engine_cut.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

enum { HEAD_SIZE = 8, SECTION_IMPORTS = 2, SECTION_EXPORTS = 7, SECTION_CODE = 10 };
enum { FUNCTIONS_MAX = 1 << 16, ID_SIZE = 8 };

/* Reads an unsigned LEB128. */
static uint32_t take_number(const unsigned char **at) {
    uint32_t number = 0;
    for (int shift = 0;; shift += 7) {
        number |= (uint32_t)(**at & 0x7f) << shift;
        if (*(*at)++ < 0x80) return number;
    }
}

/* The id is padded with underscores. */
static bool is_named(const char *scenario, const char *id) {
    char name[sizeof "mutant:" + ID_SIZE];
    snprintf(name, sizeof name, "mutant:%.*s", ID_SIZE, id);
    name[strcspn(name, "_")] = 0;
    return strstr(scenario, name) != NULL;
}

/* Marks the first and the last function of each unwanted mutant. */
static void read_exports(const unsigned char *at, const char *scenario, bool *is_bound) {
    for (uint32_t left = take_number(&at); left > 0; left--) {
        const uint32_t size = take_number(&at);
        const char *name = (const char *)at;
        at += size + 1; /* The kind follows the name. */
        const uint32_t function = take_number(&at);
        assert(function < FUNCTIONS_MAX);
        if (strncmp(name, "begin_", strlen("begin_")) == 0 ||
            strncmp(name, "end_", strlen("end_")) == 0)
            is_bound[function] = !is_named(scenario, name + size - ID_SIZE);
    }
}

/* Returns the size of the new section. `out` may be NULL. The imports have the first numbers. */
static uint32_t add_code(struct packed *out, const unsigned char *at, const bool *is_bound) {
    static const unsigned char trap[] = {3, 0, 0x00, 0x0b}; /* Size, no locals, unreachable, end. */
    const unsigned char *from = at;
    const uint32_t count = take_number(&at);
    size_t total = (size_t)(at - from);
    if (out != NULL) packed_add(out, from, total);
    bool is_inside = false;
    for (uint32_t i = 0; i < count; i++) {
        from = at;
        const uint32_t body_size = take_number(&at);
        at += body_size;
        is_inside ^= is_bound[i];
        const size_t size = is_inside ? sizeof trap : (size_t)(at - from);
        if (out != NULL) packed_add(out, is_inside ? trap : from, size);
        total += size;
    }
    return (uint32_t)total;
}

void engine_cut(struct packed *out, const unsigned char *module, size_t size,
                const char *scenario) {
    bool is_bound[FUNCTIONS_MAX] = {0};
    uint32_t import_count = 0; /* They are all functions. */
    packed_add(out, module, HEAD_SIZE);
    for (const unsigned char *section = module + HEAD_SIZE, *end; section < module + size;
         section = end) {
        const unsigned char *at = section + 1;
        const uint32_t section_size = take_number(&at);
        end = at + section_size;
        if (*section == SECTION_IMPORTS) import_count = take_number(&at);
        if (*section == SECTION_EXPORTS) read_exports(at, scenario, is_bound);
        if (*section != SECTION_CODE) {
            packed_add(out, section, (size_t)(end - section));
            continue;
        }
        const uint32_t n = add_code(NULL, at, is_bound + import_count);
        const unsigned char head[] = {SECTION_CODE, (unsigned char)(n | 0x80),
                                      (unsigned char)(n >> 7 | 0x80),
                                      (unsigned char)(n >> 14 | 0x80), (unsigned char)(n >> 21)};
        packed_add(out, head, sizeof head);
        add_code(out, at, is_bound + import_count);
    }
}
