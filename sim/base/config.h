/* config.h - the parameters of a run that are not choices; an artefact holds them as text. */
#ifndef CONFIG_H
#define CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cluster_config {
    uint32_t nodes;         /* Voters 1..nodes. */
    uint32_t steps;         /* Steps of nodes before the calm phase. */
    uint32_t batch_max;     /* Entries in a message. */
    uint32_t compact_after; /* Applied entries in the log before a snapshot is taken. */
    uint32_t slack_us;      /* Events due within this of the first may happen before it. */
    uint32_t latency_us_min, latency_us_max;
    uint32_t delay_us_max; /* The most that a delayed packet takes in addition. */
    uint32_t sync_us_min, sync_us_max;
    uint32_t election_us_min, election_us_max;
    uint32_t heartbeat_us;
    uint32_t client_us; /* The least time between two commands; 0: there are no clients. */
    uint32_t fault_us;  /* The time between two occasions for a fault. */
    uint32_t down_us_max;
    uint32_t pause_us_max;
    uint32_t spares;       /* Nodes with the ids after the voters, and empty disks: the operator
                            * may add them. */
    uint32_t window;       /* Most entries in flight to a peer. */
    uint32_t chunk;        /* Bytes of a snapshot in a message. */
    uint32_t snapshot;     /* Bytes of a state machine. */
    uint32_t clients;      /* Clients with a session; there is also one client without. */
    uint32_t retry_us;     /* The time after which a client without an answer asks again. */
    uint32_t operator_us;  /* The time between two occasions for the operator; 0: no operator. */
    uint32_t pre_vote;     /* The nodes with the option: a bit for each id modulo 8. */
    uint32_t check_quorum; /* The nodes with the option, as for pre_vote. */
    uint32_t drift;        /* Per mille by which a node's clock, and its timers, may be slow. */
    uint32_t lease_us;     /* 0: no lease reads. */
    uint32_t hang_us_max;  /* The longest hang of a disk. */
    uint32_t reserve; /* The number of spares, the last ones, that do not run at first: a machine
                       * whose node was removed comes back under one of their ids. */
    uint32_t wipe_same_id;   /* 1: the machine comes back under its old id, and crashes may wipe
                            * disks. Raft forbids both. */
    uint32_t dice;           /* The random numbers of nodes from libraries follow from this. */
    uint32_t links;          /* enum config_links */
    uint32_t beyond_promise; /* 1: disks lose more than Raft survives. */
    uint32_t ids;            /* enum config_ids */
    uint32_t voters_min;     /* The operator asks for no configuration with fewer voters. */
    uint32_t disk;           /* enum config_disk */
    uint32_t liveness_load;  /* 1: writes continue after the faults until all members advance. */
};

/* What a packet may suffer on its way. */
enum config_links {
    LINKS_DATAGRAMS, /* Single packets are lost, arrive twice, and overtake each other. */
    LINKS_TCP        /* Packets arrive once and in order, until the connection breaks. */
};

/* Which nodes the operator may add. */
enum config_ids {
    IDS_AGAIN, /* Any node. */
    IDS_ONCE   /* Only nodes that were never members. */
};

/* The disk of a node consists of these. */
enum config_disk {
    DISK_RECORDS, /* Whole writes and entries. */
    DISK_SECTORS  /* Bytes, which the log format of the node writes and reads. */
};

struct config_field {
    const char *name;
    size_t offset; /* Offset of the uint32_t in struct cluster_config. */
    uint32_t min, max;
    const char *help;
    const char *const *words; /* The names of the values from 0 to `max`; NULL: a number. */
};
enum {
    CONFIG_FIELD_COUNT = 38,
    CONFIG_NODES_MAX = 63,
    CONFIG_CLIENTS_MAX = 8,
    CONFIG_TIME_MAX_US = 60 * 1000 * 1000,
    CONFIG_OPTION_ALL = 255 /* All nodes have the option. */
};
extern const struct config_field config_fields[CONFIG_FIELD_COUNT];

uint32_t config_get(const struct cluster_config *config, const struct config_field *field);
void config_set(struct cluster_config *config, const struct config_field *field, uint32_t value);
const struct config_field *config_find(const char *name); /* NULL: no such field. */
/* The value as people write it, valid until the next call: a word, or a number. */
const char *config_show(const struct config_field *field, uint32_t value);
/* Finds the value of that name. False: the field has none. */
bool config_find_word(const struct config_field *field, const char *word, uint32_t *value);

/* NULL, or one sentence that says what is wrong with the configuration, valid until the next
 * call. */
const char *config_problem(const struct cluster_config *config);

/* Whether each heartbeat can arrive before the shortest election timeout. Otherwise followers depose
 * a correct leader: Raft stays safe, but promises no liveness (5.6). */
bool config_has_timely_heartbeat(const struct cluster_config *config);

#endif
