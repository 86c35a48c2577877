/* driver.h - what the world needs of any node and of its disk.
 *
 *                      struct driver          struct disk_driver
 *     host.h           hosted/hosted.c        hosted/hosted_disk.c    the node's own files
 *     node.h           stepped/stepped.c      stepped/record_disk.c   atomic writes (disk=records)
 *                                             stepped/format_disk.c   the files of raft/storage.h
 *
 * A driver calls the node, and turns what the node does into packets, writes and facts. No code
 * outside the drivers asks which of them it has (tests/source/drivers.sh). The log and the members
 * of a live node are read through the functions of struct node_impl, which both kinds provide. */
#ifndef DRIVER_H
#define DRIVER_H

#include "action_status.h"
#include "base/common/choice.h"
#include "base/common/simulated_libc.h"
#include "node/files/files.h"
#include "raftsim/disk.h"

struct action;
struct cluster;
struct probe;
struct usage;

/* What the copy of a node starts from: the durable part of its disk, all of it, or nothing. */
enum probe_disk { PROBE_DURABLE, PROBE_WRITTEN, PROBE_EMPTY };

struct driver {
    /* Allocates c->driver_state for the life of the cluster. False: there is no memory. close() is
     * called even then. */
    bool (*open)(struct cluster *);
    void (*close)(struct cluster *);
    /* Begins a run. Returns the driver of the disks that its settings ask for. */
    const struct disk_driver *(*reset)(struct cluster *);

    /* Starts an incarnation from what its disk holds. */
    void (*start)(struct cluster *, node_id, const struct node_config *);
    /* Gives the event to a live node, and carries out what it does until it crashes. */
    void (*step)(struct cluster *, node_id, const struct node_event *);
    /* Frees the memory of an incarnation. The id 0 stands for the probe. */
    void (*stop)(const struct cluster *, node_id);
    /* Starts a copy of the node under the id 0. It sets the view and the failure of `out`. */
    void (*start_probe)(const struct cluster *, node_id, enum probe_disk, struct probe *out);
    /* Performs an action of a live node's timers, snapshots or tasks, as action_perform() does. */
    enum action_status (*perform)(struct cluster *, const struct action *);
    /* Cancels the faults that are planned for the node. */
    void (*end_faults)(struct cluster *, node_id);

    /* The number of packets that the last step sent before its node crashed, if it did. */
    uint32_t (*sent)(const struct cluster *);
    /* True if the last step has received a snapshot, or a part of one. */
    bool (*has_received_snapshot)(const struct cluster *, node_id);
    /* The clocks that the node saw in the event that its last step belongs to. */
    struct simulated_libc (*event_clocks)(const struct cluster *, node_id);
    /* Lines that say where the tasks of a live node wait; nullptr: it does not say. */
    const char *(*stacks)(const struct cluster *, node_id);
    /* Sets what a live node uses beside its files. nullptr: its memory has a fixed size. */
    void (*measure)(const struct cluster *, node_id, struct usage *);
};

#define DISK_VERSION_UNKNOWN UINT64_MAX

/* In each case c->disks[id] queues the pending writes, and holds what a node that is down will start
 * from. Only for atomic writes is that the disk itself. */
struct disk_driver {
    bool has_records; /* A corruption may name an entry of the log instead of a sector. */

    /* Removes the node's files. */
    void (*clear)(struct cluster *, node_id);
    /* The write has left the queue of c->disks[id], and must now be durable. */
    void (*sync)(struct cluster *, node_id, const struct disk_write *);
    /* The number of writes that a crash may lose. */
    uint32_t (*unsynced)(const struct cluster *, node_id);
    /* The last entry of a live node's log that no pending write affects. */
    uint64_t (*durable_last)(const struct cluster *, node_id);
    /* A number that changes whenever the durable state does; DISK_VERSION_UNKNOWN: it may have. */
    uint64_t (*durable_version)(const struct cluster *, node_id);
    /* See probe_is_synced(). */
    bool (*is_synced)(const struct cluster *, node_id, uint64_t index);
    /* The node's files; nullptr: it has none. */
    struct files *(*files)(const struct cluster *, node_id);
    /* The nth of their sectors, as statements number them from 1. nullptr without files. */
    struct files_place (*sector)(const struct cluster *, node_id, uint32_t nth);

    /* Chooses what the next crash of a live node tears, if that is chosen before the crash. */
    void (*plan_tears)(struct cluster *, node_id);
    /* Chooses the outcome of a crash that follows at once. */
    struct files_loss (*choose_loss)(struct cluster *, node_id);
    /* Leaves the disk as a crash does that keeps the oldest `kept` unsynced writes, and adds the
     * FACT_CRASH. */
    void (*crash)(struct cluster *, node_id, uint32_t kept);
    /* Each may let a node crash while it reads its disk. The first is called at each tick of the
     * faults, and the second when the node has just started. */
    void (*interrupt_starts)(struct cluster *);
    void (*interrupt_recovery)(struct cluster *, node_id);

    /* Completes the ACTION_CORRUPT of a node that is down. It is called once when the node has
     * crashed, and again whenever it is due to restart. False: no corruption was chosen. */
    bool (*choose_corruption)(struct cluster *, struct action *, bool is_restart);
    /* Performs an action on the disk, as action_perform() does. */
    enum action_status (*perform)(struct cluster *, const struct action *);
};

extern const struct driver hosted_driver, stepped_driver;

/* Only cluster_new() calls this. */
static inline const struct driver *driver_of(const struct node_impl *impl) {
    return impl->host != nullptr ? &hosted_driver : &stepped_driver;
}

#endif
