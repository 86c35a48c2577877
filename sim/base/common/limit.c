/* limit.c - one phrase for the process, which has one run at a time. */
#include "limit.h"

#include <stdio.h>
#include <string.h>

#include "text.h"

static char own[LIMIT_TEXT_SIZE], *noted = own;

void limit_note(const char *limit) {
    if (noted[0] == 0) snprintf(noted, LIMIT_TEXT_SIZE, "%s", limit);
}

const char *limit_noted(void) { return noted; }

/* The threads of the model checker call this, too, so it writes only after a limit. */
void limit_forget(void) {
    if (noted[0] != 0) noted[0] = 0;
}

void limit_keep(char buffer[LIMIT_TEXT_SIZE]) { noted = buffer != NULL ? buffer : own; }

/* A node that has crashed may have overwritten the phrase. */
void limit_append(char *message, size_t size, const char *limit) {
    enum { ROOM = sizeof " (" LIMIT_WORDS ")" + LIMIT_TEXT_SIZE };
    if (limit[0] == 0) return;
    size_t length = strnlen(message, size - ROOM);
    while (length > 0 && (message[length] & 0xc0) == 0x80) length--; /* Inside a character. */
    char phrase[LIMIT_TEXT_SIZE];
    snprintf(phrase, sizeof phrase, "%.*s", LIMIT_TEXT_SIZE - 1, limit);
    struct text t = text_begin(message + length, size - length);
    text_add(&t, " (" LIMIT_WORDS);
    text_add_printable(&t, phrase);
    text_add(&t, ")");
}
