/* server_withheld.h - the files and calls that a program has asked for, and that Linux would have had. */
#ifndef SERVER_WITHHELD_H
#define SERVER_WITHHELD_H

#include <stdint.h>

#include "base/common/text.h"

constexpr int WITHHELD_MAX = 12;
constexpr int WITHHELD_NAME_SIZE = 80;
constexpr int WITHHELD_TEXT_SIZE = WITHHELD_MAX * (WITHHELD_NAME_SIZE + 64);

struct server_withheld {
    struct withheld_name {
        char text[WITHHELD_NAME_SIZE];
        uint64_t time_us;
    } names[WITHHELD_MAX]; /* The latest comes first. */
    size_t count;
    bool has_more;
};

void server_withheld_note(struct server_withheld *, const char *name, uint64_t now_us);
/* Adds `before` and a list of them, unless there are none. */
void server_withheld_add_all(const struct server_withheld *, const char *before, struct text *);
/* The same for the suspects of a failure, which are the last few from that time on. Every program does without some. */
void server_withheld_add_recent(const struct server_withheld *, uint64_t from_us,
                                const char *before, struct text *);
/* The same for the others. It repeats `before` so that each list fits a line of evidence. */
void server_withheld_add_earlier(const struct server_withheld *, uint64_t from_us,
                                 const char *before, struct text *);

#endif
