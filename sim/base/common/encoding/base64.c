/* base64.c - three bytes are four characters. */
#include "base64.h"

#include <stdint.h>

static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

void base64_write(FILE *out, const void *bytes, size_t size) {
    const uint8_t *in = bytes;
    char text[1024];
    size_t length = 0;
    for (size_t i = 0; i < size; i += 3) {
        const bool has_second = i + 1 < size, has_third = i + 2 < size;
        const uint32_t bits = (uint32_t)in[i] << 16 | (has_second ? (uint32_t)in[i + 1] << 8 : 0) |
                              (has_third ? in[i + 2] : 0);
        text[length++] = alphabet[bits >> 18];
        text[length++] = alphabet[bits >> 12 & 63];
        text[length++] = (char)(has_second ? alphabet[bits >> 6 & 63] : '=');
        text[length++] = (char)(has_third ? alphabet[bits & 63] : '=');
        if (length < sizeof text && i + 3 < size) continue;
        fwrite(text, 1, length, out);
        length = 0;
    }
}

const char *base64_decode(const char *at, char *out, size_t *size) {
    static uint8_t digits[256]; /* The value of a character plus 1; 0: it is not a digit. */
    if (digits['A'] == 0)
        for (uint8_t i = 0; i < 64; i++) digits[(uint8_t)alphabet[i]] = i + 1;
    for (size_t length = 0;; at += 4, length += 3) {
        uint32_t bits = 0, count = 0;
#pragma GCC unroll 4
        for (; count < 4; count++) {
            uint32_t digit = digits[(uint8_t)at[count]];
            if (digit == 0) break;
            bits |= (digit - 1) << (18 - 6 * count);
        }
        *size = length + count * 3 / 4;
        if (count == 0) return at;
        if (count == 1 || (count < 4 && (at[count] != '=' || at[3] != '='))) return nullptr;
        out[length] = (char)(bits >> 16);
        out[length + 1] = (char)(bits >> 8);
        out[length + 2] = (char)bits;
        if (count < 4) return at + 4;
    }
}
