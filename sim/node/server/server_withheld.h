/* server_withheld.h - the files and calls that a program has asked for, and that Linux would have had. */
#ifndef SERVER_WITHHELD_H
#define SERVER_WITHHELD_H

#include "base/common/text.h"

enum {
    WITHHELD_MAX = 12,
    WITHHELD_NAME_SIZE = 80,
    WITHHELD_TEXT_SIZE = 64 + WITHHELD_MAX * (WITHHELD_NAME_SIZE + 2)
};

struct server_withheld {
    char names[WITHHELD_MAX][WITHHELD_NAME_SIZE]; /* The latest comes first. */
    bool has_more;
};

void server_withheld_note(struct server_withheld *, const char *name);
/* Adds `before` and a list of them, unless there are none. */
void server_withheld_add(const struct server_withheld *, const char *before, struct text *);

#endif
