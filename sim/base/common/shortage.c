/* shortage.c - reports a shortage of memory, or lets the parent process do so. */
#include "shortage.h"

#include <stdio.h>
#include <stdlib.h>

static void (*own_handler)(const char *purpose);

void shortage_set_handler(void (*handler)(const char *purpose)) { own_handler = handler; }

/* Exit handlers are skipped, because a node may be in the midst of a call. */
[[noreturn]] void shortage_exit(const char *purpose) {
    constexpr int EXIT_INTERNAL = 5;
    if (own_handler != nullptr) own_handler(purpose);
    fflush(stdout);
    fprintf(stderr, "raftsim: cannot %s: out of memory\n", purpose);
    _Exit(EXIT_INTERNAL);
}

void *shortage_realloc(void *memory, size_t size, const char *purpose) {
    void *moved = realloc(memory, size);
    if (moved == nullptr) shortage_exit(purpose);
    return moved;
}
