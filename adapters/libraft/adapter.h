/* adapter.h - the node, as the files of this adapter share it.
 *
 *     adapter.c   one event of the simulator, one call of the library
 *     io.c        what the library asks of its user: time, disk, messages, the state machine
 *     entries.c   entries and configurations, as the library has them and without pointers
 *     packet.c    what the simulator wants to know of a message
 *     heap.c      the memory of each node */
#ifndef ADAPTER_H
#define ADAPTER_H

#include <raft.h>
#include <raftsim/blocking.h>
#include <raftsim/disk.h>

enum { LOG_MAX = NODE_WRITE_MAX, NO_ROLE = 99 };

/* An entry of the log, without pointers. */
struct item {
    uint64_t term, type; /* enum node_entry_type */
    uint64_t command;
    struct node_members members;
    raft_id spare; /* The server of the configuration that gets no entries yet; 0: none. */
};

/* A message, without pointers. */
struct packet {
    struct raft_message message;
    uint64_t index_term;           /* RAFT_IO_APPEND_ENTRIES_RESULT: the term of last_log_index. */
    struct node_snapshot snapshot; /* RAFT_IO_INSTALL_SNAPSHOT, as are the next two. */
    uint64_t size;
    struct item members;
    struct item entries[LOG_MAX]; /* RAFT_IO_APPEND_ENTRIES */
};

/* Memory of the library, in a ring: a crash frees it without a word to the library. */
struct block {
    struct block *next, *previous;
};

struct adapter {
    struct block memory;
    struct blocking b;
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    const struct disk *disk; /* During the start. */
    raft_time now_ms;        /* The library's clock. */
    raft_time tick_ms;       /* The interval between ticks that the library asks for. */
    raft_time clock_ms;      /* The node's clock at its last event, in the library's unit. */
    uint32_t heartbeat_us;   /* This time of the simulator is HEARTBEAT_MS for the library. */
    raft_term term;          /* The term that the library has persisted. */
    uint64_t vote_write;     /* The newest write of a term or vote: no message leaves before it. */
    struct node_snapshot snapshot; /* On the disk, with its size and configuration. */
    uint64_t size;
    struct item members;
    uint64_t spares[NODE_WORDS_MAX];   /* Index and spare server of the last configurations. */
    struct packet received;            /* The snapshot that the leader has sent. */
    const struct raft_snapshot *taken; /* The snapshot that waits for its state. */
    struct raft_io_snapshot_put *put;
    uint32_t sent_count; /* Messages whose senders are to be told. */
    struct raft_io_send *sent[NODE_PACKETS_MAX];
};

/* ---- heap.c ---- */

void heap_begin(struct block *memory); /* The memory is empty; the library uses it from now on. */
void heap_use(struct block *memory);   /* The library uses this memory from now on. */
void heap_free(struct block *memory);

/* ---- entries.c ---- */

struct address {
    char text[8];
};
struct address address_of(raft_id id);
/* NO_ROLE: the server is not in that configuration. */
int role_of(const struct item *members, raft_id id);
void fill_servers(struct raft_configuration *to, const struct item *from);
struct item read_servers(const struct raft_configuration *from);
struct item read_entry(const struct raft_entry *from);
struct raft_entry *make_entries(const struct item *from, size_t count);
uint64_t last_of(const struct raft_log *log);
/* NULL: the log does not hold it. */
const struct raft_entry *find_entry(const struct raft_log *log, uint64_t index);
uint64_t term_of(const struct raft_log *log, uint64_t index); /* 0: it is not known. */

/* ---- packet.c ---- */

bool packet_promise(const void *bytes, size_t size, struct promise *out);
void packet_describe(const void *bytes, size_t size, char *text, size_t text_size);

/* ---- io.c ---- */

/* Fills a->io and a->fsm. */
void io_begin(struct adapter *a);
/* The simulator has a state for the snapshot that the library takes. */
void io_store_snapshot(struct adapter *a, const struct node_event *event);

/* ---- adapter.c ---- */

/* Ends each call of the library. */
void finish(struct adapter *a);

#endif
