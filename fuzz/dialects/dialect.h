/* dialect.h - a dialect is a correct way to implement Raft that differs from the core.
 *
 * Each dialect of a node is a layer between the host and raft/host/core.c. Events pass through the
 * layers inwards, and the core's calls outwards. The table lists the innermost layer first.
 *
 *     host --event--> layer n --> ... --> layer 0 --> core
 *     host <--call--- layer n <-- ... <-- layer 0 <-- core
 *
 * A layer may edit, drop, hold or invent both, and may read and change the state of the core. The core
 * is not reentrant, so a hook that handles a call must not pass an event. */
#ifndef DIALECT_H
#define DIALECT_H

#include "core_state.h" /* struct node of raft/host/core.c; see meson.build. */
#include "node/catalog/node_dialect.h"

/* ---- what passes through the layers ---- */

enum item_type {
    EVENT_START, /* The core does not exist before this event has passed the last layer. */
    EVENT_ALARM, /* The timer of the layer at position `id`. No take() sees it. */
    EVENT_PACKET,
    EVENT_TIMER,
    EVENT_SYNCED,
    EVENT_COMPACT,
    EVENT_DISCONNECTED, /* The core has neither this event nor the next, so only layers see them. */
    EVENT_SHUTDOWN,
    EVENT_PROPOSE, /* From here on, the events are requests. */
    EVENT_SESSION,
    EVENT_READ,
    EVENT_CHANGE,
    EVENT_TRANSFER,
    CALL_SEND, /* From here on, the items are calls. */
    CALL_SET_TIMER,
    CALL_APPLY,
    CALL_SNAPSHOT,
    CALL_RESTORE,
    CALL_REPLY,
    CALL_WRITE,
    CALL_SYNC_ASYNC,
    CALL_PANIC
};

/* The arguments of a function of host.h, and its result. */
struct item {
    enum item_type type;
    uint32_t peer;     /* The other end of a packet or a connection, or the target of a transfer. */
    uint64_t id;       /* The request, the index of an entry, or the token of a sync. */
    uint64_t value;    /* A delay, a verdict, an offset in a file, or the value of a reply. */
    const void *bytes; /* Borrowed for the call. A packet starts with a struct raft_message. */
    size_t size;
    enum host_outcome outcome;
    bool is_read;       /* The reply ends a read. */
    bool hides_promise; /* The packet leaves without its promise. */
    bool hides_label;
    bool is_joint;
    struct host_members members;
    int file;
    int64_t result;   /* Of a write or a sync. */
    const char *kind; /* Of a panic, whose text is in `bytes`. */
};

/* The packets of dialects, which the core ignores. What they carry follows their header. */
enum { PACKET_PROPOSAL = 64, PACKET_READ, PACKET_RELAY, PACKET_COMMIT, PACKET_END };

/* ---- the table ---- */

struct layer;

/* Each may be nullptr. */
struct hooks {
    /* Gets each event and call. If it returns false, the item passes on as the hook has left it. */
    bool (*take)(struct layer *, struct item *);
    /* Runs when the inner layers and the core have handled an event that has reached this layer. */
    void (*after)(struct layer *, const struct item *event);
    /* Runs at the layer's own timer. Without it, that timer releases the held items. */
    void (*alarm)(struct layer *);
    /* These two edit what the inner layers report. entry() returns true if it has filled `out`. */
    void (*status)(const struct layer *, struct host_status *out);
    bool (*entry)(const struct layer *, uint64_t index, struct host_entry *out);
    /* Edits the declarations that are no flags. */
    void (*declare)(struct host_impl *);
};

/* Lists are names with blanks between them, or nullptr. */
struct dialect {
    const char *name;
    const char *sentence;  /* What it does, and why that is safe. */
    const char *includes;  /* Dialects that it needs, which themselves include none. */
    const char *conflicts; /* It is enough for one of the two rows to name the other. */
    const char *repairs;   /* Mutants that cannot misbehave in this dialect. */
    uint32_t level_min;    /* host.h allows it only from this level. */
    uint32_t removes;      /* Capabilities. */
    uint32_t requirements, variations;
    bool needs_log; /* It changes the core's write-ahead log, and so ignores storage-files. */
    const struct hooks *hooks; /* nullptr: it differs only in its declarations. */
};

constexpr int DIALECTS_MAX = 96;
extern const struct dialect dialect_table[];
extern const size_t dialect_count;

/* ---- a node ---- */

/* config.impl points to the first member. */
struct combination {
    struct host_impl impl;
    const struct host_impl *core;
    uint32_t count;
    const struct dialect *dialects[DIALECTS_MAX];
};

struct held_item;

struct layer {
    struct wrapper *wrapper;
    const struct hooks *hooks;
    uint32_t position;
    struct held_item *first, *last;
    struct record_log note;
    bool keeps_timer; /* An injected append must not restart the timer of a leader. */
    /* The hooks use the other fields as they like. All are 0 at a start. */
    bool flag;
    uint32_t peer;
    uint64_t term, index, count, time_us, set;
    uint64_t by_node[HOST_NODE_MAX + 1];
    struct raftsim_buffer buffer;
};

struct wrapper {
    struct host inner;          /* The host that the core sees. It comes first. */
    struct raftsim_context sim; /* The real host. take() may edit the config at EVENT_START. */
    const struct combination *combination;
    struct node *core;
    bool has_failed; /* The core has called panic() or exit(). */
    bool has_exited; /* No further event or call has an effect. */
    struct layer layers[];
};

/* wrapper.c: sets the functions of `impl`, which is that of a combination. */
void wrapper_install(struct host_impl *impl, dialects_container *container);
/* wrapper.c: gives an event to the core, or a call to the host. */
void wrapper_deliver(struct wrapper *w, struct item *item);

/* ---- layer.c: the tools of hooks ---- */

/* Passes the item to the layer at that position, or beyond the last one to the core or the host. */
void layer_enter(struct wrapper *w, int position, struct item *item);
/* Passes an event to the next layer inwards, and a call to the next one outwards. */
void layer_pass(struct layer *l, struct item *item);
/* Passes a message to the core, as if its source had sent it. */
void layer_inject(struct layer *l, struct raft_message message);
/* Sends a message with `size` further bytes. Both functions fill in this node's id. */
void layer_send(struct layer *l, struct raft_message message, const void *bytes, size_t size);

/* Keeps a copy of the item, with a key that says when it is due, such as a time. Returns true. */
bool layer_hold(struct layer *l, const struct item *item, uint64_t key);
/* Holds the item until the layer's timer fires after that time. Returns true. */
bool layer_delay(struct layer *l, const struct item *item, uint64_t delay_us);
/* Passes on the held items with a key of at most `key`, in the order in which they were held. */
void layer_release(struct layer *l, uint64_t key);
void layer_discard(struct layer *l);
void layer_set_alarm(struct layer *l, uint64_t delay_us);

/* Makes the core the leader of its term, as if all voters had granted their votes. */
void layer_take_office(struct layer *l);
/* Lets a leader act on a state that the layer has changed. */
void layer_wake_leader(struct layer *l);

/* Gives the core the entries and the commit index of an append, in any role. The layer's take() must
 * ask layer_drops_injected(), which returns true for the calls that would reveal that append. */
void layer_inject_append(struct layer *l, struct raft_message message);
void layer_commit(struct layer *l, raft_index index);
bool layer_drops_injected(struct layer *l, struct item *item);

/* Returns the index of the last configuration up to `index`, or that of the snapshot. */
raft_index layer_find_members(const struct raft *r, raft_index index);
struct raft_members layer_members_at(const struct raft *r, raft_index index);

/* A note is one record in a file of that name. Loading returns false if there is none of that size.
 * Storing needs an earlier load, and blocks until the note is durable. Both panic at a file error. */
bool layer_load_note(struct layer *l, const char *name, void *out, size_t size);
void layer_store_note(struct layer *l, const void *bytes, size_t size);
void layer_free(struct layer *l);

bool layer_one_in(struct layer *l, uint32_t n);
/* A delay that is small against all timeouts, even if each layer adds one. */
uint64_t layer_short_us(const struct layer *l);

static inline struct host *host_of(const struct layer *l) { return l->wrapper->sim.host; }
static inline struct host_config *config_of(const struct layer *l) {
    return &l->wrapper->sim.config;
}
static inline struct raft *raft_of(const struct layer *l) { return &l->wrapper->core->raft; }
static inline raft_set bit_of(uint32_t id) { return (raft_set)1 << id; }

/* Returns the message of an EVENT_PACKET or a CALL_SEND if both types match, and otherwise nullptr. */
static inline const struct raft_message *message_of(const struct item *item, enum item_type type,
                                                    int message_type) {
    const struct raft_message *m = item->bytes;
    return item->type == type && m->type == message_type ? m : nullptr;
}

static inline bool is_request(const struct item *item) {
    return item->type >= EVENT_PROPOSE && item->type < CALL_SEND;
}

static inline bool is_served_read(const struct item *item) {
    return item->type == CALL_REPLY && item->is_read &&
           (item->outcome == HOST_OK || item->outcome == HOST_BY_LEASE);
}

/* REQUIRES: snapshot.index <= index <= last. */
static inline raft_term term_at(const struct raft *r, raft_index index) {
    return index > r->snapshot.index ? r->log[index - r->snapshot.index - 1].term
                                     : r->snapshot.term;
}

static inline bool is_sole_voter(const struct raft *r) {
    return (r->members.voters | r->members.outgoing) == bit_of(r->config.self);
}

/* The source of an injected message for which any other node would do. */
static inline raft_id any_peer(const struct raft *r) { return r->config.self == 1 ? 2 : 1; }

#endif
