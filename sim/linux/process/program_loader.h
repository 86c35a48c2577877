/* program_loader.h - does the work of execve(), at fixed addresses. */
#ifndef PROGRAM_LOADER_H
#define PROGRAM_LOADER_H

#include <sys/uio.h>

#include "processor.h"

constexpr int WORDS_MAX = 1024;

struct word_list {
    const char *words[WORDS_MAX];
    size_t count;
};

struct program_command {
    const char *path;
    struct word_list arguments, variables;
};

extern struct iovec program_vector; /* The auxiliary vector, on its stack. */

/* Maps the program, its interpreter and its stack, and sets the registers of its first thread. */
void program_load(const struct program_command *, struct registers *out);

#endif
