/* kv_state.h - what the clients of a key-value store have seen, and what they will do next. */
#ifndef KV_STATE_H
#define KV_STATE_H

#include "base/common/kv/kv_history.h"
#include "raftsim/node.h"

enum { KV_KEYS = 3, KV_WATCHERS = 3 }; /* They are in use at one time. */

/* kv_contention.c */
struct kv_contention {
    uint32_t keys[KV_KEYS];
    uint32_t slot;      /* The key of the last request. */
    uint32_t rivals;    /* The requests for it that have been sent at this instant. */
    uint32_t new_key;   /* That of the last put that was to have a new one. */
    uint32_t final_key; /* The liveness phase writes here, so that it overwrites no evidence. */
    struct kv_watcher {
        uint32_t watch;    /* 0: it has none. */
        uint32_t failures; /* Its last watches that ended without a report. */
    } watchers[KV_WATCHERS];
};

/* The steps of one node, in their order. The first three are repeated for each key. */
enum audit_step {
    AUDIT_GET,       /* It serves a get, or declines to. */
    AUDIT_REFERENCE, /* Some node has served that get. */
    AUDIT_LOCAL,     /* Its own copy agrees with that. */
    AUDIT_WATCH_ALL, /* It gets a watch from the first revision, */
    AUDIT_WATCH_NEW, /* and one from that of the final put. */
    AUDIT_CATCH_UP,  /* Each of its watches reports that put, or ends. */
    AUDIT_DONE,
    /* Once all nodes are done, the lane 0 takes these steps, with any node. */
    AUDIT_REWRITE,   /* Old keys can be written. */
    AUDIT_CREATE,    /* A compare-and-set succeeds, */
    AUDIT_DELETE,    /* and a delete. */
    AUDIT_WATCH_NOW, /* It begins a watch without a first revision, */
    AUDIT_PUT,       /* makes a change after a pause, */
    AUDIT_REPORT,    /* and gets the report of that. */
    AUDIT_CALL,      /* Each of the store's own operations is called once. */
    AUDIT_END
};

/* kv_audit.c */
struct kv_audit {
    kv_id last_before;   /* The last operation before the final requests. */
    uint32_t key_max;    /* Later puts go to higher keys, which are not read. */
    node_id reader;      /* It serves the gets that other nodes decline. */
    uint64_t slowest_us; /* The longest time to a success that had been given up. */
    /* The watch of AUDIT_WATCH_NOW, the put that it must report, and the further time before that put. */
    uint32_t watch;
    kv_id watched_put;
    uint64_t setup_us;
    bool has_advanced; /* A node has finished a key since the deadline was last extended. */
    struct audit_lane {
        enum audit_step step;
        uint32_t key;
        uint32_t key_count; /* The keys that it has begun. */
        kv_id request;      /* The one that it waits for; 0: none. */
        kv_id failed;       /* The last one that was in vain. */
        uint64_t pause_us, resume_us;
    } lanes[NODE_MAX + 1];
};

struct kv_clients {
    kv_id first_write, last_write; /* Of those that have succeeded. */
    uint64_t write_count;
    uint64_t failing_since_us,
        next_put_us;                /* In the liveness phase; 0: the last put has succeeded. */
    kv_id crashed_at[NODE_MAX + 1]; /* No operation up to this one is pending at the node. */
    struct kv_contention contention;
    struct kv_audit audit;
};

#endif
