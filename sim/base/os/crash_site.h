/* crash_site.h - the record of a crash, which crash.h explains and fills. */
#ifndef CRASH_SITE_H
#define CRASH_SITE_H

#include <stdint.h>

#include "base/common/limit.h"

constexpr int ASSERTION_TEXT_MAX = 200;
constexpr int CRASH_SITE_MAX = 200;
constexpr int CRASH_FRAMES_SIZE = 512;

struct crash {
    char assertion[ASSERTION_TEXT_MAX]; /* One line; empty if no assertion failed. */
    char site[CRASH_SITE_MAX];          /* One line; empty if it is unknown. */
    char limit[LIMIT_TEXT_SIZE];        /* See limit.h. It is filled before the crash, or a hang. */
    /* A line such as "libnode.so(+0x1a2b)" for each of the innermost frames in the user's libraries. */
    char frames[CRASH_FRAMES_SIZE];
    /* Distinguishes the crashes of one site, within one build: the line of the assertion, or the
     * offset of the faulting instruction in its function. */
    uint64_t position;
    int exit_status; /* Added by the parent of a process that has exited without a signal. */
};

#endif
