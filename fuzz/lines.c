/* lines.c - see lines.h. */
#include "lines.h"

#include <string.h>

size_t line_find(const uint8_t *data, size_t size, uint64_t number) {
    size_t at = size == 0 ? 0 : number % size;
    while (at > 0 && data[at - 1] != '\n') at--;
    return at;
}

size_t line_length(const uint8_t *data, size_t size, size_t at) {
    const uint8_t *end = size == at ? nullptr : memchr(data + at, '\n', size - at);
    return end == nullptr ? size - at : (size_t)(end - data) + 1 - at;
}

size_t line_insert(uint8_t *data, size_t size, size_t size_max, size_t at, const void *text,
                   size_t length) {
    constexpr int TEXT_MAX = 1000;
    char copy[TEXT_MAX];
    if (length > sizeof copy || size + length > size_max) return size;
    memcpy(copy, text, length);
    memmove(data + at + length, data + at, size - at);
    memcpy(data + at, copy, length);
    return size + length;
}

size_t line_remove(uint8_t *data, size_t size, size_t at, size_t length) {
    memmove(data + at, data + at + length, size - at - length);
    return size - length;
}
