/* machine.h - the interface between the simulator and a replicated state machine, such as a
 * key-value store, a database or a storage service.
 *
 *     start() --------------------------> an empty machine
 *     apply(command) ---------> reply     once for each committed command, in log order
 *     query(question) --------> reply     a read-only query
 *     save() -----------------> bytes     a snapshot, which any other machine may load
 *     load(bytes) ----------------------> replaces the current state with the snapshot
 *
 * An adapter connects the state machine to this interface. It is compiled to a shared library that
 * defines `raftsim_machine` (at the end of this file), and needs only this header:
 *
 *     headers=$(raftsim list paths | sed -n 's,^headers *,,p')
 *     cc -shared -fPIC -I"$headers" store.c -o libstore.so
 *     raftsim run --machine ./libstore.so
 *
 * WRITING AN ADAPTER
 *
 * Commands, queries and replies are arbitrary bytes, such as `put a 1`, an SQL statement or JSON. A
 * command or query has 1 to 1,023 of them. If it may contain a NUL, define draw_bytes() and
 * query_bytes() instead of draw() and query().
 *
 * Workload. The simulator does not interpret commands; draw() generates them from the supplied
 * random source. A small key space finds more bugs, because clients conflict more often: three keys
 * are enough. If every random number is 0, draw() should generate its simplest command. It may
 * use earlier replies, such as the id of a lease (machine_earlier).
 *
 * Determinism. All machines of a cluster share one process, which executes many runs, so no state
 * outside the machine's own memory may influence it, and it uses no threads, except with threaded.h.
 * Its results depend only on the commands and their timestamps, never on a clock, random numbers,
 * addresses or the iteration order of a hash table. time(), gettimeofday(), clock_gettime() and
 * getrandom() return simulated values that differ between machines, so such a dependence is found.
 *
 * Crashes. A crash discards the machine's memory. start() then creates an empty machine, load()
 * restores the node's last snapshot, and the commands after that snapshot are applied again.
 *
 * Files. A machine that defines open() and applied() has a directory of its own, and restarts from
 * it. A crash may interrupt open(), apply() or load() between any two file operations, and a power
 * loss takes any unsynced writes. The machine must then recover the state at some log index, and
 * return that index from applied(). It gets a snapshot if it needs one, and the commands after that.
 *
 * CHECKS
 *
 * An additional machine, the reference, executes each committed command once, in log order. It
 * never crashes and never loads a snapshot. Every other machine must agree with it:
 *
 *     machine-reply      each command returns the same reply as on the reference
 *     machine-state      after the same commands, save() returns the same bytes
 *     machine-snapshot   after load(), save() returns the bytes that were loaded
 *     machine-query      each query returns the same reply as on the reference in the same state
 *     machine-invariant  invariant() reports no violation
 *     contract           every result follows the rules of this file
 *
 * `--model ./libmodel.so` adds a second implementation, which must give the same replies to commands
 * and queries. It needs only start(), apply() and query(). */
#ifndef RAFTSIM_MACHINE_H
#define RAFTSIM_MACHINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum {
    MACHINE_VERSION = 2,         /* Interface version. */
    MACHINE_TEXT_MAX = 1024,     /* Bytes of a command, query or line, including the NUL. */
    MACHINE_REPLY_MAX = 4096,    /* Bytes. */
    MACHINE_BYTES_MAX = 1 << 20, /* Bytes of a snapshot. */
    MACHINE_CLIENTS_MAX = 32     /* Clients are numbered from 1 to 31. */
};

struct machine_command {
    const char *text; /* NUL-terminated. */
    uint64_t index;   /* The command's log index. Entries that are not commands leave gaps. */
    /* The client and its serial number, which increases with each new command and is unchanged in a
     * retry. Commands of client 0 are never retried. */
    uint32_t client;
    uint64_t serial;
    size_t size; /* Of `text`, without the terminator. */
    /* The wall clock of the leader when it appended the command, in microseconds since 1970. If it
     * did not show its log, that of the first node that applied the command. It is the same on every
     * machine, and may be lower than that of an earlier command. */
    uint64_t time_us;
};

/* An executed command and its reply. Both are also NUL-terminated, and valid until draw() returns. */
struct machine_exchange {
    const char *command, *reply;
    size_t command_size, reply_size;
};

/* The random source for draw(). It returns the same numbers in a replay. */
struct machine_dice {
    uint32_t (*roll)(struct machine_dice *, uint32_t bound); /* A number below `bound`. */
    bool (*earlier)(struct machine_dice *, uint32_t age, struct machine_exchange *out);
};
static inline uint32_t machine_roll(struct machine_dice *dice, uint32_t bound) {
    return dice->roll(dice, bound);
}
/* Gets the last executed command for `age` 0, the one before it for 1, and so on. Returns false if
 * there is none, which draw() must expect at any time. */
static inline bool machine_earlier(struct machine_dice *dice, uint32_t age,
                                   struct machine_exchange *out) {
    return dice->earlier(dice, age, out);
}

enum machine_open_flag {
    MACHINE_CREATE = 1,
    MACHINE_EXCLUSIVE = 2,
    MACHINE_TRUNCATE = 4,
    MACHINE_APPEND = 8
};

struct machine_stat {
    /* Above 0, and equal for all names of a file, also after renames and restarts. Like the number of
     * an inode, it may be given to a new file once this one is gone. */
    uint64_t id;
    uint64_t size;  /* 0 for a directory. */
    uint32_t links; /* The number of its names: 0 if it is only open, and 1 for a directory. */
    bool is_directory;
};

/* The directory of a machine, valid from open() until stop(), in which every change fails with EIO,
 * as the process has already crashed. The calls are those of host.h. Paths are relative, and a result
 * below 0 is a negated errno. */
struct machine_host {
    uint32_t node; /* The id of the node; 0 for the reference and other machines of the checks. */
    int (*open)(struct machine_host *, const char *path, uint32_t flags); /* machine_open_flag */
    int (*close)(struct machine_host *, int file);
    int64_t (*pread)(struct machine_host *, int file, void *bytes, size_t size, uint64_t offset);
    int64_t (*pwrite)(struct machine_host *, int file, const void *bytes, size_t size,
                      uint64_t offset);
    int64_t (*size)(struct machine_host *, int file);
    int (*truncate)(struct machine_host *, int file, uint64_t size);
    int (*allocate)(struct machine_host *, int file, uint64_t size); /* Extends it with zeros. */
    int (*sync)(struct machine_host *, int file); /* Makes the file and its name durable. */
    int (*sync_directory)(struct machine_host *, const char *path); /* "." is the machine's own. */
    int (*rename)(struct machine_host *, const char *from, const char *to);
    int (*unlink)(struct machine_host *, const char *path); /* A file, or an empty directory. */
    int (*mkdir)(struct machine_host *, const char *path);
    /* Copies the nth name (from 0, sorted) of a directory. Returns its length, or 0 at the end. */
    int (*list)(struct machine_host *, const char *path, uint32_t nth, char *name, size_t size);
    int (*lock)(struct machine_host *, int file); /* Exclusive, until close() or a crash. */

    int (*stat)(struct machine_host *, const char *path, struct machine_stat *out);
    int (*fstat)(struct machine_host *, int file, struct machine_stat *out);
    int (*link)(struct machine_host *, const char *from, const char *to);
};

/* Capabilities, of which the simulator requires only those that the machine declares, and assumptions
 * of a machine with files. A raftsim that does not know a flag refuses the library. */
enum machine_support {
    /* The machine deduplicates retries: it returns the original reply without executing the command
     * again. Only a client's latest command is retried. Without this flag, the simulator does not
     * pass duplicates to the machine. */
    MACHINE_HAS_RETRIES = 1,
    MACHINE_HAS_ALL = 1, /* All capabilities of a machine without files. */
    /* The machine has files, and no crash undoes an apply() or load() that has returned. */
    MACHINE_IS_DURABLE = 2,
    MACHINE_EXTENDED_FILES = 4, /* It calls stat(), fstat() or link(). This has no effect. */
    /* No crash interrupts an open() that finds the directory empty. A later power loss still takes
     * what that call has not synced. */
    MACHINE_NO_CREATION_CRASH = 8,
    /* The disk writes sectors of 4,096 bytes instead of 512, so no crash tears an aligned page. */
    MACHINE_LARGE_SECTORS = 16
};

/* A function that writes into a buffer of `max` bytes returns the full size of its result, as
 * snprintf() does. A size above `max` violates the contract. */
struct machine_impl {
    uint32_t version;  /* MACHINE_VERSION */
    uint32_t supports; /* enum machine_support */
    const char *name;  /* For a library, the simulator sets it to the path. */
    size_t size;       /* Bytes that the simulator reserves for a machine, aligned to 16. They are
                        * zeroed before start(). */
    void (*start)(void *machine);
    /* Frees what start() or open() has acquired, even if open() failed. May be NULL. */
    void (*stop)(void *machine);
    size_t (*apply)(void *machine, const struct machine_command *, char *reply, size_t max);
    /* Must not change anything that a later reply or save() could reveal. */
    size_t (*query)(void *machine, const char *question, char *reply, size_t max);
    /* Equal states must give equal bytes. */
    size_t (*save)(void *machine, void *bytes, size_t max);
    /* Replaces the state, even if the machine is not empty. Returns false if the bytes are not a
     * valid snapshot. */
    bool (*load)(void *machine, const void *bytes, size_t size);
    /* Generates a random command, or a query if `is_question` is set, as NUL-terminated text. */
    void (*draw)(struct machine_dice *, bool is_question, char *text, size_t max);
    /* Describes a violated invariant in one sentence, or returns 0 if there is none. May be
     * NULL. */
    size_t (*invariant)(void *machine, char *text, size_t max);
    /* Describes the state in one line. NULL: findings show the bytes that differ. */
    size_t (*describe)(void *machine, char *text, size_t max);

    /* All of these may be NULL. */

    /* They replace draw() and query(). draw_bytes() returns the size. */
    size_t (*draw_bytes)(struct machine_dice *, bool is_question, void *bytes, size_t max);
    size_t (*query_bytes)(void *machine, const void *question, size_t size, char *reply,
                          size_t max);
    /* Replaces start(): recovers the machine from its directory, which is empty at first. Returns
     * NULL, or the reason of a failure, which must stay valid until stop(). */
    const char *(*open)(void *machine, struct machine_host *);
    /* Required with open(): the index of the last command in the state, or 0. A snapshot must
     * therefore contain it. */
    uint64_t (*applied)(void *machine);
};

/* The symbol that `raftsim run --machine ./libstore.so` loads. The same library may also define
 * raftsim_node (node.h). */
extern
#ifdef __GNUC__
    __attribute__((visibility("default")))
#endif
    const struct machine_impl raftsim_machine;

#ifdef __cplusplus
}
#endif

#endif
