/* near_input.c - reads and writes the lines of edits. */
#include "near_input.h"

#include <assert.h>
#include <string.h>

#include "base/common/parse.h"

static const char mark[] = "\n# fuzz edit ";

#define KIND_NAME(kind, name, ...) #name " ",
static const char *const names[] = {NEAR_KINDS(KIND_NAME)};

/* Returns the text after the number and its blank, or nullptr. */
static const char *read_number(const char *text, uint32_t *out) {
    uint64_t value = 0;
    if (text != nullptr) text = parse_number(text, UINT32_MAX, &value);
    *out = (uint32_t)value;
    return text != nullptr && *text == ' ' ? text + 1 : text;
}

static bool read_edit(const char *text, struct near_edit *out) {
    text = read_number(read_number(text, &out->statement), &out->point);
    for (out->kind = 0; text != nullptr && out->kind < NEAR_KIND_COUNT; out->kind++) {
        const size_t length = strlen(names[out->kind]);
        if (strncmp(text, names[out->kind], length) == 0)
            return read_number(text + length, &out->random) != nullptr;
    }
    return false;
}

size_t near_input_split(const char *input, size_t size, struct near_edits *out) {
    char tail[NEAR_EDITS_SIZE + 1] = "";
    const size_t from = size > NEAR_EDITS_SIZE ? size - NEAR_EDITS_SIZE : 0;
    if (size > 0) memcpy(tail, input + from, size - from);
    const char *first = strstr(tail, mark);
    out->count = 0;
    for (const char *line = first; line != nullptr; line = strstr(line + 1, mark)) {
        struct near_edit edit;
        if (out->count < NEAR_EDITS_MAX && read_edit(line + strlen(mark), &edit))
            near_edits_add(out, edit);
    }
    return first != nullptr ? from + (size_t)(first - tail) : size;
}

void near_edits_print(const struct near_edits *edits, struct text *out) {
    for (const struct near_edit *e = edits->items; e < edits->items + edits->count; e++)
        text_add(out, "%s%u %u %s%u", mark, e->statement, e->point, names[e->kind], e->random);
}

static bool is_before(struct near_edit a, struct near_edit b) {
    return a.statement != b.statement ? a.statement < b.statement : a.point < b.point;
}

void near_edits_add(struct near_edits *edits, struct near_edit edit) {
    assert(edits->count < NEAR_EDITS_MAX);
    uint32_t i = edits->count++;
    for (; i > 0 && is_before(edit, edits->items[i - 1]); i--)
        edits->items[i] = edits->items[i - 1];
    edits->items[i] = edit;
}

void near_edits_remove(struct near_edits *edits, uint32_t index) {
    assert(index < edits->count);
    for (edits->count--; index < edits->count; index++)
        edits->items[index] = edits->items[index + 1];
}
