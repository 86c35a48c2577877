/* process_state.h - the world's side of one node. Unless a field says otherwise, each incarnation
 * begins with it at 0. */
#ifndef PROCESS_STATE_H
#define PROCESS_STATE_H

#include "action.h"

/* What is known of the end of an event whose view is not shown yet. */
struct held_status {
    bool
        is_known; /* The node has reported these. Otherwise it has deferred its status, or failed. */
    enum node_role role;
    node_id transfer;
    uint64_t term, commit;
    bool has_halted; /* The node stops in the event. Its calls and its last status show the rest. */
    bool is_sole_voter;
    bool has_output;  /* It has sent a packet or changed a file. */
    bool has_replied; /* It has replied to a client. */
    uint64_t applied; /* The highest index that it has applied. */
};

enum shutdown {
    SHUTDOWN_NONE,
    SHUTDOWN_DUE,  /* The node gets shutdown() at its next EVENT_SHUTDOWN. */
    SHUTDOWN_BEGUN /* It has got it, and is killed at that event unless it has exited. */
};

/* The last result of leader() in host.h. */
struct named_leader {
    node_id id;
    uint64_t term; /* 0: it is not known. */
    uint64_t step; /* In which the node has first given this result. */
};

/* What the decoded messages of an incarnation have shown. The node may since have moved on in silence. */
struct sent_role {
    enum node_role role;
    node_id leader; /* 0: it is not known. */
    uint64_t term;
    uint64_t step; /* The first step with a message of this role and term; 0: there is none. */
};

struct process {
    /* Its life (process.c). The first six fields outlast an incarnation. */
    bool has_memory;      /* The memory of an incarnation is given back when the next one starts. */
    uint32_t start_count; /* Incarnations, this one included. */
    /* Bit 0: the next start is that of the other build. Bit i: option i of enum node_option has
     * another value than in the configuration. */
    uint8_t changed;
    uint64_t full_us; /* The disk is full until then. */
    /* These two decide whether its disk may be wiped (wipe.h). */
    uint64_t stood_term; /* It has started no election in a higher term. */
    bool is_never_wiped; /* No wipe can be safe any more. */
    bool is_alive;
    bool has_pre_vote;     /* The option with which this incarnation has started. */
    uint32_t capabilities; /* Those of host.h that the build of this incarnation declares. */
    enum shutdown shutdown;
    uint64_t crashed_us; /* The time at which this incarnation has ended. */
    uint64_t resume_us;  /* Paused until then; UINT64_MAX: for ever. */
    /* With cluster_pauses_processes(), `resume_us` is the later one of these two ends of a pause. */
    uint64_t process_resume_us, machine_resume_us;
    /* The term in which it has accepted a membership change of the operator, unless it has committed
     * that change in the same term; 0: none (operator.c). */
    uint64_t change_term;

    /* What its driver reports after each step. */
    struct node_view view;
    struct named_leader named;
    /* Its decoded messages (wire_traffic.c). */
    struct sent_role sent_role;
    uint64_t
        failed_read_step; /* The last step in which a read of its files has got an injected error; 0: none. */
    uint64_t acknowledged_index;
    uint64_t offered_index; /* The index of the last snapshot that has reached the node. */
    uint64_t
        leads_us; /* At level 0: until when its traffic looks like a leader's (presumed_leader.h). */
    uint64_t
        overdue_step;  /* The last one in which its timers have fired in another event; 0: none. */
    bool has_started;  /* The event of its start is over. */
    bool has_more;     /* It has asked for a step on NODE_CONTINUE. */
    bool has_breached; /* It broke the contract: its log in memory is not read any more. */
    bool is_behind;    /* It is in the midst of an event, and `view` is from before. */
    bool lacks_view;   /* It has shown no view since its start. */
    bool has_deferred; /* It has deferred its status since it showed that view. */
    bool may_have_delayed_task; /* At the end of its last event, by ACTION_STALL. */
    bool has_only_ticked;       /* Its timers have fired for a statement, and it has not acted. */
    bool has_quit; /* It exits, and neither its start, its disk nor a shutdown explains that. */
    /* How often it has quit after the faults as a member that reached a quorum, in all its incarnations. */
    uint32_t late_exits;
    uint32_t backlog; /* The events that it has not finished, including one that blocks it. */
    /* The requests of clients that it has not ended, as the time at which the last one is presumed to be
     * dropped (client_load.h). */
    uint64_t drained_us;
    struct held_status held; /* Valid while the view is behind. */
    uint64_t transfer_term;  /* The last term in which a leadership transfer made it a candidate. */

    /* Its timer (schedule.c). */
    enum node_timer timer; /* The timer that was set last. */
    bool is_timer_late;    /* A fault has delayed the timer, which has not been set since. */
    uint64_t timer_us;     /* Its length, if the node chose it; else 0. */
    uint64_t timer_at_us;  /* When it is due, on the cluster's clock. It is not in checkpoints. */

    /* Its connections (connection.c). */
    node_set connected; /* The peers with which it has exchanged packets since their last reset. */
    node_set resets;    /* It has yet to learn that its connections to these were reset. */
    bool has_tcp;       /* It has tcp_fault(). */
    bool has_kernel;    /* It is down, but its machine still answers for its sockets. */
    uint8_t refusals;   /* Of what it has sent in an unbroken series of disconnects. */

    /* Its pending writes (writes.c). */
    bool is_syncing;
    uint64_t durable;  /* The newest durable write. */
    uint64_t reported; /* The newest write that was reported to the node as durable. */
    /* The newest write that was pending when one failed. None up to here becomes durable any more,
     * unless the node crashes. */
    uint64_t failed;
    uint64_t hung_us; /* The disk completes no sync until then; UINT64_MAX: for ever. */

    /* The configurations in its log (log_members.c). */
    uint64_t members_index;  /* The last one; not above the snapshot's index: there is none. */
    node_set members_before; /* The nodes of the configuration before that one. */

    /* Its state machine (machine.c). */
    uint64_t applied;   /* The last entry that it has applied. */
    uint64_t state;     /* A hash over what it has applied. */
    uint64_t compacted; /* `applied` at its last snapshot, or at the last offer of one. */
    bool is_compacting;
    struct {
        uint64_t index, state;
    } taken; /* The snapshot that is being written; index 0: none. */
    struct {
        uint64_t state, size, bytes;
        node_id source; /* The sender of the last chunk. */
    } staging;          /* The chunks of a snapshot that have arrived, in order from offset 0. */

    /* Its next crash (crash_point.c), by the number of an effect from 1, or by name. */
    uint32_t crash_before;       /* 0: none. */
    struct action planned_crash; /* None if u.crash.point is CRASH_NONE. */
    uint64_t crash_at_us;        /* It crashes after its first step from then on; 0: no. */
    uint32_t torn;   /* Bit i: the crash loses pending write i, counted from the oldest. */
    bool is_corrupt; /* It is down, and a sector of its files has been corrupted. */
};

#endif
