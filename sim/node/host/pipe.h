/* pipe.h - an implementation of host.h whose nodes live in another program (sdk/pipe-protocol.md).
 *
 * Each process of raftsim that starts a node starts the program once, and keeps it for all its runs.
 * If the program fails, its nodes panic, and the next start of a node starts it again. */
#ifndef PIPE_H
#define PIPE_H

#include "raftsim/host.h"

constexpr int PIPE_PROBLEM_SIZE = 4096;

/* Runs the program to read its declarations, and returns an implementation that is valid until the
 * process ends. `hash` identifies the file and its hello. nullptr: `problem` has the reason, and from
 * its second line the end of the program's output. */
const struct host_impl *pipe_open(const char *path, bool is_jvm, uint64_t *hash,
                                  char problem[PIPE_PROBLEM_SIZE]);

#endif
