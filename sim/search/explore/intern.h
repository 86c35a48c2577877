/* intern.h - interns byte strings: equal strings get the same number. Strings are compared in full,
 * so a hash collision cannot merge two. */
#ifndef INTERN_H
#define INTERN_H

#include <stddef.h>
#include <stdint.h>

struct intern_table {
    uint32_t count;    /* The strings have the numbers from 0 to count - 1. */
    bool has_failed;   /* Memory ran out. Numbers returned since then are invalid. */
    uint64_t *offsets; /* The string i lies from offsets[i] to offsets[i + 1] in `bytes`. */
    unsigned char *bytes;
    size_t capacity, byte_capacity;
    uint64_t *slots; /* Open addressing: the hash of a string, then its number + 1; 0: free. */
    size_t slot_count;
};

/* Returns false if memory runs out. */
[[nodiscard]] bool intern_begin(struct intern_table *s);
void intern_free(struct intern_table *s);
size_t intern_memory(const struct intern_table *s); /* Bytes in use. */

/* Returns the number of the string, and adds the string if it is new. */
uint32_t intern_add(struct intern_table *s, const void *bytes, size_t size);

static inline size_t intern_size(const struct intern_table *s, uint32_t number) {
    return s->offsets[number + 1] - s->offsets[number];
}
/* Borrowed until the next string is added. Its alignment follows from the sizes of earlier
 * strings. */
static inline const void *intern_at(const struct intern_table *s, uint32_t number) {
    return s->bytes + s->offsets[number];
}

#endif
