/* directory.h - the files of one state machine: struct machine_host on the file system of files.h.
 *
 *     apply(7): write sync write sync | apply(8): write sync write sync       crash, undo 2
 *                            durable -+                      ^ never happened from here on
 *
 * A machine returns from a call before anyone knows whether its node crashes next. The syncs of the
 * last call therefore stay pending until the next one, and a crash can cut that call short. */
#ifndef DIRECTORY_H
#define DIRECTORY_H

#include "machine_environment.h"
#include "node/files/files.h"
#include "raftsim/machine.h"

/* All 0: the process is killed after the last call, and nothing is lost. */
struct directory_crash {
    /* The last changes and syncs of that call that have not happened, modulo their count plus 1. */
    uint32_t undone;
    uint16_t seed; /* Selects the unsynced writes that a power loss takes; 0: all. */
    bool is_power_loss;
    /* A kill leaves the first sector or page of the first undone write. A power loss with a seed may
     * end a file inside a write, which it never does without this flag. */
    bool is_short;
};
struct directory_crash directory_random_crash(uint64_t random);

/* Descriptions of the last crashes of a directory, from the oldest one. */
constexpr int DIRECTORY_CRASHES_MAX = 4;
constexpr int DIRECTORY_CRASH_SIZE = 330;
struct directory_crashes {
    uint32_t count;
    char texts[DIRECTORY_CRASHES_MAX][DIRECTORY_CRASH_SIZE];
};

struct directory;

/* `supports` is that of the machine. nullptr: there is no memory. */
struct directory *directory_new(uint32_t node, uint32_t supports);
void directory_free(struct directory *d);
void directory_set_model(struct directory *d, struct files_model model);
/* Removes all files. REQUIRES: the machine does not run. */
void directory_clear(struct directory *d);

/* Completes the last call, and begins one of that function, whose name is a literal. */
void directory_begin_call(struct directory *d, const char *function);
/* The same for open(). Returns its argument. */
struct machine_host *directory_begin_open(struct directory *d);
extern const struct directory_calls directory_calls;
/* Makes all changes fail until the next call begins. */
void directory_freeze(struct directory *d);
/* Closes all files, leaves them as the crash does, and describes it. Returns true if the last call
 * was complete. */
bool directory_crash(struct directory *d, struct directory_crash crash);
/* True if a crash has interrupted the open() that created the files, and no apply() or load() has
 * begun since. */
bool directory_is_half_created(const struct directory *d);
/* The crashes since the files were removed. */
const struct directory_crashes *directory_crashes(const struct directory *d);

#endif
