/* config.h - the configuration of a run: its parameters that are not choices. config_table.h has
 * one row for each, and setting.h parses and prints their values. */
#ifndef CONFIG_H
#define CONFIG_H

#include <stddef.h>
#include <stdint.h>

#include "config_table.h"
#include "ignored.h"
#include "option_values.h"

struct cluster_config {
#define ROW(name, member, values, initial, help) uint32_t member;
    CONFIG_TABLE(ROW)
#undef ROW
    struct option_values options; /* Those that the node declares. They have no rows. */
    struct ignored ignored;       /* It has none either, and only the checks read it. */
};

/* The network model. */
enum config_links {
    LINKS_DATAGRAMS, /* Single packets are lost, arrive twice, and overtake each other. */
    LINKS_TCP        /* Packets arrive once and in order, until the connection breaks. */
};

enum config_tcp { TCP_SIMPLE, TCP_LINUX, TCP_SILENT };
enum config_schedules { SCHEDULES_ON, SCHEDULES_OFF };

/* The nodes that the operator may add. */
enum config_ids {
    IDS_AGAIN, /* Any node. */
    IDS_ONCE   /* Only nodes that were never members. */
};

/* Each value after the first limits the checks to the level that is one less. */
enum { OBSERVE_ALL, OBSERVE_CALLS, OBSERVE_ROLE, OBSERVE_LOG };

/* The units in which a disk stores data. */
enum config_disk {
    DISK_RECORDS, /* Whole writes and entries. */
    DISK_SECTORS, /* As the next one, but with the layout that file_disk.is_bare describes. */
    DISK_FILES    /* Files, which the storage code of the node writes and reads. */
};

/* The kind of a value decides its syntax; see setting.h. */
enum config_kind {
    CONFIG_NUMBER,
    CONFIG_TIME,
    CONFIG_TIMES, /* A range, which sets two adjacent fields: a minimum and a maximum. */
    CONFIG_SIZE,
    CONFIG_PER_MILLE,
    CONFIG_NODES, /* A mask with a bit for each id modulo 8. */
    CONFIG_WORD,
    CONFIG_DISK /* A word; `manual` and `auto` set is_disk_manual of struct settings instead. */
};

struct config_field {
    const char *name, *help;
    size_t offset;            /* The offset of the member in struct cluster_config. */
    const char *const *words; /* The names of the values from 0 to `max`, or nullptr. */
    enum config_kind kind;
    uint32_t min, max;
    uint32_t initial; /* The default in scenarios. */
};
enum {
    CONFIG_FIELD_COUNT = offsetof(struct cluster_config, options) / sizeof(uint32_t),
    CONFIG_NODES_MAX = 63,
    CONFIG_CLIENTS_MAX = 8,
    CONFIG_BYTES_MAX = 1000 * 1000,
    CONFIG_SNAPSHOT_MAX = 8 * CONFIG_BYTES_MAX, /* It fits into a line of the pipe protocol. */
    CONFIG_TIME_MAX_US = 60 * 1000 * 1000,
    CONFIG_OPTION_ALL = 255 /* The mask of all nodes. */
};
/* The first CONFIG_FIELD_COUNT rows are the members, in order. The ranges follow them, and then a
 * row without a name. */
extern const struct config_field config_fields[];

/* Returns nullptr if there is no such setting. */
const struct config_field *config_find(const char *name);
/* Returns the field of a range's minimum (end 0) or maximum (end 1). */
const struct config_field *config_end(const struct config_field *range, size_t end);
uint32_t config_get(const struct cluster_config *config, const struct config_field *field);
void config_set(struct cluster_config *config, const struct config_field *field, uint32_t value);

/* Returns nullptr if the configuration is valid. Otherwise it returns the reason, which is valid until
 * the next call. */
const char *config_problem(const struct cluster_config *config);

constexpr int FAST_LINK_HALVINGS = 4;

/* The number of halvings by which `fast_links` shortens the latency of this link. */
static inline uint32_t config_latency_shift(const struct cluster_config *c, uint32_t source,
                                            uint32_t target) {
    return (c->fast_links >> source % 8 | c->fast_links >> target % 8) & 1 ? FAST_LINK_HALVINGS : 0;
}

/* The shortest election timeout that the latency and the disks allow. */
uint64_t config_least_election_us(const struct cluster_config *c);
/* The time that a snapshot takes to arrive, with the slowest round trip for each chunk. */
uint64_t config_snapshot_us(const struct cluster_config *config);

/* Returns nullptr if a correct cluster with this configuration must make progress. Otherwise it returns
 * the reason, a literal: Raft stays safe with any timing, but is live only if heartbeats and round
 * trips are short compared with the election timeout (5.6). */
const char *config_liveness_problem(const struct cluster_config *config);

#endif
