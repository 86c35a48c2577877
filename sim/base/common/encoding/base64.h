/* base64.h - base64 with the standard alphabet and padding (RFC 4648). */
#ifndef BASE64_H
#define BASE64_H

#include <stddef.h>
#include <stdio.h>

/* Only the last piece of a longer text may have a size that is no multiple of three. */
void base64_write(FILE *out, const void *bytes, size_t size);

/* Returns the address after the base64 at `at`, or nullptr if its padding is wrong. `out` needs three
 * bytes for every four characters. */
const char *base64_decode(const char *at, char *out, size_t *size);

#endif
