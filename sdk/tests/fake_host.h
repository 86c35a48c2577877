/* fake_host.h - the host on which the SDKs are tested without the simulator. It has the simulator's
 * file system, whose syncs complete at once, and prints the other calls to a transcript. */
#ifndef FAKE_HOST_H
#define FAKE_HOST_H

#include <raftsim/host.h>
#include <stdio.h>

#ifdef __cplusplus
extern "C" {
#endif

#include "node/files/files.h"

struct fake_host {
    struct host host; /* It is first, so that its functions find the rest. */
    struct files *files;
    size_t write_max; /* pwrite() takes at most so many bytes. */
    bool is_verbose;  /* It prints each call that changes a file, not only syncs and renames. */
    FILE *transcript;
    void (*begin_line)(struct fake_host *); /* It may be NULL. */
    char *text; /* The buffer of a transcript in memory, and its size. */
    size_t text_size;
};

/* The host has no files at first. If `transcript` is NULL, it keeps one in memory. */
void fake_open(struct fake_host *f, FILE *transcript);
void fake_close(struct fake_host *f);
/* Returns the transcript in memory since the last call, with one line for each call of the host. */
const char *fake_calls(struct fake_host *f);
/* Ends the test unless that transcript is the expected one. */
void fake_expect(struct fake_host *f, const char *expected);
/* Prints the fields of a node's status that are not 0. */
void fake_print_status(const struct host_impl *impl, void *node);

#ifdef __cplusplus
}
#endif

#endif
