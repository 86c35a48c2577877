/* panic_text.h - the marks by which a runtime of raftsim adds to the kind and text of a panic, and to a node's stacks. */
#ifndef PANIC_TEXT_H
#define PANIC_TEXT_H

#include <string.h>

/* It precedes each further part of a kind, which also becomes a part of its own in the signature, so that a pattern
 * without it still matches. */
#define KIND_PART_MARK " | "
#define KIND_FUNCTION_MARK KIND_PART_MARK "in "
#define KIND_ERROR_MARK KIND_PART_MARK "after "

/* The kind with which the client of a server reports a violation of its own. */
#define KIND_CLIENT_ASSERTION "server: an assertion of the client fails"

/* A line with one of these marks is evidence, and no part of the backtrace. Only -v shows a detail. */
#define NOTE_MARK "note of raftsim: "
#define DETAIL_MARK "detail of raftsim: "

/* Returns what follows the mark, or nullptr if the line does not begin with it. */
static inline const char *panic_text_after(const char *line, const char *mark) {
    return strncmp(line, mark, strlen(mark)) == 0 ? line + strlen(mark) : nullptr;
}

/* Returns the line after this one, which is empty at the end of the text. */
static inline const char *panic_text_next_line(const char *line) {
    line += strcspn(line, "\n");
    return line + (*line != 0);
}

#endif
