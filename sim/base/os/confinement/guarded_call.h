/* guarded_call.h - the system calls with which confined code (confine.h) could change a file or reach a socket, and
 * the guard's answer to each. */
#ifndef GUARDED_CALL_H
#define GUARDED_CALL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/os/crash_site.h"

struct denial {
    char site[CRASH_SITE_MAX];     /* Such as "denied call: unlink". */
    char text[ASSERTION_TEXT_MAX]; /* One line, which adds the path or address, and the remedy. */
};

enum guarded_kind {
    GUARDED_OPEN,     /* It is guarded only if its flags can change a file. */
    GUARDED_NAME,     /* It creates, moves or removes a name, and follows no link at its end. */
    GUARDED_CONTENTS, /* It changes the file that the path or the descriptor leads to. */
    GUARDED_METADATA, /* The same, but Landlock lets it pass. */
    GUARDED_ADDRESS,  /* It takes a socket address, and is guarded only if that is not NULL. */
    GUARDED_MESSAGE,  /* It takes a struct msghdr. */
    GUARDED_LISTEN,
    GUARDED_ABSENT /* Its operations would bypass the guard. It fails with ENOSYS, as in an older Linux. */
};

/* Arguments are counted from 1, and 0 means that there is none. */
struct guarded_row {
    long number;
    const char *name; /* It is the same for all variants of a call, and on all processors. */
    enum guarded_kind kind;
    struct guarded_path {
        uint8_t directory, path;
    } paths[2];
    uint8_t detail; /* The flags of open(), the address, or the message. */
};

extern const struct guarded_row guarded_rows[];
extern const size_t guarded_row_count;

/* A call that waits for its answer. */
struct guarded_call {
    uint64_t id;
    pid_t thread;
    long number;
    uint64_t arguments[6];
};

struct guarded_answer {
    enum {
        ANSWER_CONTINUE, /* Linux performs the call. */
        ANSWER_RESULT,   /* It returns `value`, which is minus errno for an error. */
        ANSWER_DESCRIPTOR, /* It returns a copy of the guard's descriptor `value`, which is then closed. */
        ANSWER_DENIED /* It fails with EACCES, and is a finding. */
    } kind;
    long value;
    bool closes_on_exec;
};

/* Makes the call if it is for a tool's file, or if it is trusted. Fills `denial` if the answer is ANSWER_DENIED. */
struct guarded_answer guarded_call_decide(const struct guarded_call *call, bool is_trusted,
                                          struct denial *denial);

#endif
