/* server_description.h - reads the INI file that describes an executable server (docs/topics/executables.md). */
#ifndef SERVER_DESCRIPTION_H
#define SERVER_DESCRIPTION_H

#include <limits.h>

#include "base/common/text.h"
#include "raftsim/host.h"

constexpr int DESCRIPTION_SIZE_MAX = 64 << 10;
constexpr int DESCRIPTION_ENTRIES_MAX = 256;

/* The requests that a client may answer beside those of enum host_kv_type. */
constexpr int CLIENT_READY = 1 << 16;
constexpr int CLIENT_LEADER = 1 << 17;
constexpr int CLIENT_CHECKSUM = 1 << 18;
constexpr int CLIENT_LEAVE = 1 << 19;
constexpr int CLIENT_JOIN = 1 << 20;

constexpr int ALLOWS_REPEATED_WRITES = 1;
constexpr int ALLOWS_EARLY_FAULTS = 2;
constexpr int ALLOWS_COPIED_CLIENT = 4;

struct description_entry {
    const char *section, *key, *value; /* The first section has an empty name. */
    uint32_t line;
};

struct server_description {
    struct host_impl impl; /* First, so that config.impl leads here. */
    char directory[PATH_MAX];
    char text[DESCRIPTION_SIZE_MAX + 1]; /* The entries point into it. */
    struct description_entry entries[DESCRIPTION_ENTRIES_MAX];
    uint32_t entry_count;
    uint32_t operations, processors, allowances;
    bool rules_out_file_errors;
    const struct wire_decoder *decoder; /* nullptr: its messages are not decoded. */
    uint32_t nodes_min, nodes_max;      /* 0: any size will do. */
    /* A supervisor restarts a server that prints this text, and then exits with this status. */
    const char *restart_text; /* nullptr: no exit is declared. */
    uint32_t restart_status;
    uint64_t hash; /* Of its text, and of the programs and files that it names. */
};

/* REQUIRES: `out` is zeroed. */
[[nodiscard]] bool description_read(const char *path, struct server_description *out,
                                    struct text *problem);
/* Returns the entry of that node's section, or else of the first one, or nullptr. */
const struct description_entry *description_find(const struct server_description *, const char *key,
                                                 uint32_t node);
/* True if the node has lost its disk after it left, and so gets the section [join] instead of its own. */
static inline bool description_is_joining(const struct host_config *config) {
    return (config->voters >> config->id & 1) == 0;
}
/* Returns the command with that key for the node that starts with this configuration, or nullptr. */
const struct description_entry *description_command(const struct server_description *,
                                                    const char *key, const struct host_config *);
const char *description_operation_name(uint32_t operation);
/* Copies the next word of a list, and advances. Returns false at its end. */
[[nodiscard]] bool description_next_word(const char **list, char *word, size_t size);
/* Describes a fault of that line, and returns false. */
__attribute__((format(printf, 3, 4))) bool description_fail(struct text *problem, uint32_t line,
                                                            const char *format, ...);

/* Once this is set, a program that fails before it has ever worked only leaves its run undecided. A search sets it after
 * its input has shown that the description is right, because any of its candidates may break a program. */
extern bool server_description_is_trusted;

#endif
