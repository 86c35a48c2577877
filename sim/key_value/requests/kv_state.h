/* kv_state.h - what the clients of a key-value store have seen, and what they will do next. */
#ifndef KV_STATE_H
#define KV_STATE_H

#include "key_value/history/kv_history.h"
#include "raftsim/node.h"

/* They are in use at one time. */
constexpr int KV_KEYS = 3;
constexpr int KV_WATCHERS = 3;

/* kv_contention.c */
struct kv_contention {
    uint32_t keys[KV_KEYS];
    uint32_t slot;      /* The key of the last request. */
    uint32_t rivals;    /* The requests for it that have been sent at this instant. */
    uint32_t new_key;   /* The key that put_new_key() has used last. */
    uint32_t final_key; /* The liveness phase writes here, so that it overwrites no evidence. */
    struct kv_watcher {
        uint32_t watch;    /* 0: it has none. */
        uint32_t failures; /* Its last watches that ended without a report. */
    } watchers[KV_WATCHERS];
};

/* kv_lane.c */
struct kv_lane {
    kv_id request; /* The request that the lane waits for; 0: none. */
    kv_id failed;  /* The last request that was in vain; 0: none. */
    uint64_t pause_us, resume_us;
};

/* kv_maintenance.c */
struct kv_maintenance {
    node_id node;    /* The node whose turn it is; 0: the run has had no maintenance. */
    uint32_t call;   /* The number of its next own operation. */
    node_set asked;  /* The nodes that have had their turn. */
    kv_id last;      /* The last operation of the history after the last turn. */
    uint64_t end_us; /* The time by which the nodes should have finished. */
    struct kv_lane lane;
};

/* The steps by which a member is replaced, in their order. */
enum replacement_step {
    REPLACEMENT_NONE,
    REPLACEMENT_LEAVING, /* A client has been asked to remove it, so it may or may not be a voter. */
    REPLACEMENT_LEFT,    /* Its removal is committed, and no other request for that is pending. */
    REPLACEMENT_WIPED,   /* It has lost its disk, and starts as a node that joins. */
    REPLACEMENT_JOINED,  /* Its addition is committed. */
    REPLACEMENT_SERVING  /* It has served a request since. */
};

/* replacement.c */
struct kv_replacement {
    enum replacement_step step;
    node_id node;
    uint64_t step_us; /* The time at which it has reached that step. */
    kv_id request,
        failed; /* The last leave or join of that step, and the last one that has failed; 0: none. */
    bool has_open_leave; /* The result of a leave is unknown, so the node may be removed again. */
};

/* kv_checksums.c */
struct kv_checksums {
    node_set due;      /* The nodes that this round has yet to ask. */
    kv_id last_before; /* The last operation before a final round. */
    uint64_t begun_us; /* The time at which the final round has begun. */
};

/* The steps of one node in the final reads, in their order. The first four are repeated for each key. */
enum audit_step {
    AUDIT_GET,       /* The node serves a get, or declines to. */
    AUDIT_REFERENCE, /* Some node has served that get. */
    AUDIT_LOCAL,     /* The node's own copy agrees with that get. */
    AUDIT_PUT, /* If the copy has a write without a result, a put and another get decide that write. */
    AUDIT_WATCH_ALL, /* The node gets a watch from the first revision, */
    AUDIT_WATCH_NEW, /* and one from the revision of the final put. */
    AUDIT_CATCH_UP,  /* Each of its watches reports that put, or ends. */
    AUDIT_DONE
};

/* The steps after the final reads, in their order. */
enum final_step {
    FINAL_NOT_BEGUN,
    FINAL_OLD_CHECKSUMS, /* The replicas are compared before any write can repair one. */
    FINAL_REWRITE,       /* Old keys can be written. */
    FINAL_CREATE,        /* A compare-and-set succeeds. */
    FINAL_DELETE,        /* A delete succeeds. */
    FINAL_WATCH,         /* A watch begins without a first revision. */
    FINAL_WATCHED_PUT,   /* A put succeeds after a pause. */
    FINAL_REPORT,        /* The watch reports that put. */
    FINAL_CALL,          /* Each own operation succeeds, or causes a warning. */
    FINAL_NODE_PUT,      /* Each voter of the live quorum answers a put. */
    FINAL_CHECKSUMS,     /* They return checksums of one index, or that counts as a failure. */
    FINAL_DONE
};

/* kv_final_writes.c */
struct kv_final_writes {
    enum final_step step;
    struct kv_lane lane;
    /* The key, the number of the own operation, or the node that the step is at. */
    uint32_t item;
    uint32_t key_count; /* The old keys that it has begun to write. */
    kv_id last_before;  /* The last operation before the first attempt at the item. */
    uint32_t attempts;  /* The requests that have been sent for the item. */

    uint32_t watch;  /* The number of the newest watch of FINAL_WATCH. */
    node_id watcher; /* The node for the next watch; 0: the reader, because no watch has failed. */
    kv_id ended_watch; /* The watch that was replaced last, if it had ended; otherwise 0. */
    kv_id watched_put;
    uint64_t setup_us; /* The further pause between the watch and its put. */
};

/* kv_audit.c */
struct kv_audit {
    kv_id last_before;   /* The last operation before the final requests. */
    uint32_t key_max;    /* Later puts go to higher keys, which are not read. */
    node_id reader;      /* It gets the requests that any node may serve. */
    uint64_t slowest_us; /* The longest time to a success that had been given up. */
    bool has_advanced;   /* A key or a step was finished since the deadline was last extended. */
    struct audit_node {
        enum audit_step step;
        uint32_t key;
        kv_id put; /* The put of AUDIT_PUT for this key, once it has succeeded; otherwise 0. */
        struct kv_lane lane;
    } nodes[NODE_MAX + 1];
    struct kv_final_writes writes;
};

struct kv_clients {
    kv_id first_write, last_write; /* Of those that have succeeded. */
    uint64_t write_count;
    uint64_t failing_since_us,
        next_put_us;                /* In the liveness phase; 0: the last put has succeeded. */
    kv_id crashed_at[NODE_MAX + 1]; /* No operation up to this one is pending at the node. */
    struct kv_contention contention;
    struct kv_maintenance maintenance;
    struct kv_replacement replacement;
    node_id replaced; /* The node that the clients are to replace during the faults; 0: none. */
    struct kv_checksums checksums;
    struct kv_audit audit;
};

#endif
