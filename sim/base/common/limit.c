/* limit.c - one phrase for the process, which has one run at a time. */
#include "limit.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "text.h"

static char own[LIMIT_TEXT_SIZE], *noted = own;

/* ---- refused calls ---- */

#define REFUSAL(number, words, subject, calls)                                                     \
    {number, words,                                                                                \
     "the node got \"" words "\": raftsim lets it " subject ", so use the host's " calls           \
     ", or run it with threads or as an executable"}
#define FILE_REFUSAL(number, words) REFUSAL(number, words, "change no real file", "file calls")

static const struct {
    int number; /* The errno, or 0. */
    const char *words, *advice;
} refusals[] = {
    FILE_REFUSAL(EACCES, "Permission denied"),
    REFUSAL(ENETUNREACH, "Network is unreachable", "use no real socket", "send call"),
    /* Java and SQLite have words of their own. Java's mkdirs() fails in silence, and the file is then not found. */
    FILE_REFUSAL(0, "AccessDeniedException"),
    FILE_REFUSAL(0, "FileNotFoundException"),
    FILE_REFUSAL(0, "unable to open database file"),
    FILE_REFUSAL(0, "readonly database"),
    {EXDEV, "cross-device link",
     "the node got \"Invalid cross-device link\": it can move no real file, and before Linux 5.19 "
     "it can move no file to another directory of TMPDIR"},
};
constexpr int REFUSAL_COUNT = sizeof refusals / sizeof refusals[0];

const char *limit_of_error(int number) {
    for (size_t i = 0; number != 0 && i < REFUSAL_COUNT; i++)
        if (refusals[i].number == number) return refusals[i].words;
    return nullptr;
}

const char *limit_of_text(const char *text) {
    for (size_t i = 0; text != nullptr && i < REFUSAL_COUNT; i++)
        if (strcasestr(text, refusals[i].words) != nullptr) return refusals[i].words;
    return nullptr;
}

const char *limit_advice(const char *limit) {
    for (size_t i = 0; limit != nullptr && i < REFUSAL_COUNT; i++)
        if (strncmp(limit, refusals[i].words, LIMIT_TEXT_SIZE) == 0) return refusals[i].advice;
    return nullptr;
}

/* ---- the limit of a run ---- */

void limit_note(const char *limit) {
    if (limit == nullptr) return;
    if (noted[0] == 0 || (limit_advice(noted) != nullptr && limit_advice(limit) == nullptr))
        snprintf(noted, LIMIT_TEXT_SIZE, "%s", limit);
}

const char *limit_noted(void) { return noted; }

/* The threads of the model checker call this, too, so it writes only after a limit. */
void limit_forget(void) {
    if (noted[0] != 0) noted[0] = 0;
}

void limit_keep(char buffer[LIMIT_TEXT_SIZE]) { noted = buffer != nullptr ? buffer : own; }

/* A node that has crashed may have overwritten the phrase. */
void limit_append(char *message, size_t size, const char *limit) {
    if (limit[0] == 0) return;
    const char *advice = limit_advice(limit);
    const size_t room =
        sizeof " ()" + (advice != nullptr ? strlen(advice) : strlen(LIMIT_WORDS) + LIMIT_TEXT_SIZE);
    size_t length = strnlen(message, size - room);
    while (length > 0 && (message[length] & 0xc0) == 0x80) length--; /* Inside a character. */
    char phrase[LIMIT_TEXT_SIZE];
    snprintf(phrase, sizeof phrase, "%.*s", LIMIT_TEXT_SIZE - 1, limit);
    struct text t = text_begin(message + length, size - length);
    text_add(&t, " (%s", advice != nullptr ? advice : LIMIT_WORDS);
    if (advice == nullptr) text_add_printable(&t, phrase);
    text_add(&t, ")");
}
