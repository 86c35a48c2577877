/* instance.h - a node of host.h, with its files, its timers and the events that wait for it.
 *
 * The node handles an event at once and completely, and its calls are recorded. The world carries
 * them out in one step, or in several if the node blocks:
 *
 *     event:  pwrite  send  sync | apply  send      step 1: pwrite, send, the sync begins
 *                                                   step 2, when it is complete: apply, send
 *
 * Events that arrive in between wait in the inbox. The node's status belongs to the end of the event,
 * so it is read with the last step. */
#ifndef INSTANCE_H
#define INSTANCE_H

#include "base/common/cause.h"
#include "base/common/simulated_libc.h"
#include "raftsim/disk.h"
#include "status.h"

/* What NODE_TIMEOUT does. */
enum firing {
    FIRE_NEXT,   /* The next timer fires. The node's clock jumps to it, if necessary. */
    FIRE_ACTIVE, /* Timers fire in that way until the node sends, or changes its role or term. */
    FIRE_DUE     /* The next timer fires if it is due. */
};

struct instance {
    struct calls calls;
    struct host_config config;     /* Set before each start. */
    enum firing firing;            /* Set before each NODE_TIMEOUT. */
    struct cause arriving;         /* Set before each step. */
    struct cause handled;          /* The node's last event. */
    uint64_t handled_order;        /* The age of the last packet that it has handled. */
    struct host_schedule schedule; /* For the next event; a crash cancels it. */
    uint64_t stall_end_us;         /* On the clock of host.now_us. */
    bool *shown_in_status; /* A copy of calls.is_in_status that outlives the process, or nullptr. */
    /* The node handles an event in a single call, so a schedule could repeat a stall in it. */
    bool may_stall;
    void *owner; /* For the functions of struct host that the driver supplies. */
    void *node;
    uint64_t ahead_us;       /* The sum of the jumps of its clock in this run. */
    uint64_t clock_us;       /* The node's clock without them, at the last event. */
    uint64_t wall_offset_us; /* From its clock to its wall clock. Set before each start and step. */
    uint64_t event_count;    /* Of this incarnation. */
    struct simulated_libc libc;

    uint32_t next;        /* The first call that has not been carried out. */
    bool is_in_event;     /* The last event has calls left, or its status has not been read. */
    bool has_written;     /* It has changed a file. */
    bool has_only_ticked; /* It was FIRE_ACTIVE, and the node never became active. */
    bool
        has_overdue_timer; /* It has begun in the last step, was no timer, and yet has ended one. */
    uint64_t issued;       /* The last file operation that was carried out. */

    uint64_t sync_count, complete_count; /* The syncs of this incarnation, numbered from 1. */
    uint64_t awaited;                    /* The sync that blocks the node; 0: none. */
    bool has_token;                      /* synced(token) is due. */
    uint64_t token;
    struct sync_request syncs[DISK_WRITES_MAX]; /* By number modulo DISK_WRITES_MAX. */

    struct arena inbox; /* From `inbox_first` on: struct letter, and then the bytes of a packet. */
    size_t inbox_first;
    uint32_t inbox_count;
    bool has_waiting_timer; /* The inbox has a NODE_TIMEOUT. */
    struct arena command;   /* The bytes of the command that is being proposed. */

    struct status status;
    uint32_t leader; /* The results of leader() after the last event. */
    uint64_t leader_term;
};

/* Returns an array, or nullptr if there is no memory. A large one comes from the kernel, which clears
 * only the pages that a run uses. */
struct instance *instances_new(uint32_t count);
void instances_free(struct instance *instances, uint32_t count);
/* Removes the files. REQUIRES: the node does not run. */
void instance_wipe(struct instance *in);

/* Starts the node with in->config. Its calls are those of an event. */
void instance_start(struct instance *in);
/* Frees the node. */
void instance_stop(struct instance *in);
/* Gives the event to the node, or to the inbox if the node is busy. NODE_CONTINUE and NODE_SAVED let
 * it handle the oldest event of the inbox, unless it has calls left. */
void instance_step(struct instance *in, const struct node_event *event);

/* The world carries out a CALL_SYNC. Returns the number of the sync. */
uint64_t instance_begin_sync(struct instance *in, const struct sync_request *sync);
/* The oldest pending sync is complete. */
void instance_complete_sync(struct instance *in);

/* Calls the node's status(), and stores the result in in->status.given. Returns false if the node has
 * panicked or has broken a rule of host.h; its last recorded call then describes the failure. */
[[nodiscard]] bool instance_read_status(struct instance *in);
/* Ends the event, and reads the node's leader, status and changed entries. Returns false after the same
 * failures as instance_read_status(). */
[[nodiscard]] bool instance_report(struct instance *in);

/* True if a new event would have to wait. */
static inline bool instance_is_busy(const struct instance *in) {
    return in->is_in_event || in->inbox_count > 0;
}
/* The time of the next timer on the clock that node_event.now_us reads; UINT64_MAX: none. */
uint64_t instance_timer_us(const struct instance *in);

#endif
