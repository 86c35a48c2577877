/* step_record.h - the facts of one step of a cluster, which are all that checks and observers learn
 * of it besides the new state. */
#ifndef STEP_RECORD_H
#define STEP_RECORD_H

#include "base/common/breach.h"
#include "base/common/cause.h"
#include "network.h"

/* The facts of a step record stand in the order in which they happened. */
enum fact_type {
    FACT_START,   /* An incarnation of the node begins from what its disk holds. */
    FACT_STEP,    /* The node took a step: `before`, `effects` and its view tell what changed. */
    FACT_WRITE,   /* The node has issued the write `u.write`, which is pending. */
    FACT_DURABLE, /* The write `u.write` is durable. */
    FACT_LEAVE,   /* A packet leaves with the promise `u.promise`, which is no pre-vote. */
    FACT_PREVOTE, /* The step granted the pre-vote `u.promise`; the packet may be held back. */
    FACT_RESTORE, /* The state machine is replaced by the node's snapshot, `u.restore`. */
    FACT_APPLY,   /* The state machine applies `u.applied`. */
    FACT_ANSWER,  /* The client of the entry `u.applied` gets its answer. */
    FACT_READ,    /* A client begins the read `u.read.handle`; `node` is 0. */
    FACT_SERVE,   /* The read is served; the state machine has applied `u.read.index`. */
    FACT_CRASH,   /* The incarnation ends: `u.write` pending writes are lost, the others survive. */
    FACT_FILL, /* The disk of the node, which is down and was empty, holds a term, a vote and a log
                * that a script has given it. */
    FACT_WIPE, /* The disk of the node, which is down, is empty from here on. */
    FACT_GONE, /* The write `u.write`, which had failed, is reported as durable: the disk lacks it.
                */
    FACT_CORRUPTION, /* The disk of the node, which is down, has lost the entries from `u.corrupted`
                      * on; 0: it has lost term and vote, and the node never starts again. */
    FACT_REFUSE,     /* A hosted node ends a request without success, as `u.refusal` says. */
    FACT_KV,         /* The operation `u.operation` of a key-value store has ended. */
    FACT_LOG,        /* A hosted node logs `u.text`, which is borrowed until its next step. */
    FACT_PANIC,      /* A hosted node reports the exception `u.panic`, and the run must end. */
    FACT_UNUSABLE, /* The storage code of a built-in node fails as `u.text` says; the run must end.
                    */
    FACT_SENT,     /* The node sends the decoded `u.messages`. */
    FACT_ARRIVED,  /* The decoded `u.messages` reach the node. */
    FACT_CONTRACT /* The node breaks the rule of node.h that `u.breach` names. Its remaining effects
                     are not carried out, and the run must end. */
};

struct refusal {
    uint64_t operation;
    node_id leader;   /* The leader to ask; 0: unknown. */
    bool is_definite; /* The operation will never take effect. */
    bool is_late;     /* It was requested in an earlier step, so the effects do not show this. */
};

struct fact {
    enum fact_type type;
    node_id node;
    union {
        uint64_t write, corrupted;
        struct promise promise;
        struct contract_breach breach;
        struct refusal refusal;
        kv_id operation;
        struct wire_range messages;
        const char *text;
        struct {
            const char *kind, *text;
            bool is_in_status; /* Or in entry(). */
        } panic;
        struct {
            struct node_snapshot snapshot;
            bool is_whole; /* Every byte of that state has arrived, in order. */
        } restore;
        struct {
            uint64_t index;
            enum node_verdict verdict;
            struct node_entry entry;
            bool is_misdirected; /* FACT_ANSWER: the reply does not reach the client (replies.h). */
        } applied;
        struct {
            uint64_t handle, index;
            bool is_lease;       /* FACT_SERVE */
            uint64_t read_index; /* FACT_SERVE: the one that the node reports; 0: none. */
        } read;
    } u;
};

constexpr int RECORD_FACTS_MAX = 2 * NETWORK_PACKETS_MAX + 2 * NODE_LOG_MAX;

struct step_record {
    node_id node; /* The node that the step is about; 0: none, or all nodes start. */
    uint64_t
        number; /* FACT_STEP: that of the step, from 1, also before the driver has counted it. */
    const struct node_effects *effects; /* FACT_STEP: the effects of the step. */
    const struct node_view *before;     /* FACT_STEP: the node before the step. */
    enum node_event_type event;         /* FACT_STEP: what the node has got. */
    uint64_t command;                   /* FACT_STEP: that of a proposal; else 0. */
    node_id target;                     /* FACT_STEP: that of a request for a transfer; else 0. */
    node_id source;                     /* FACT_STEP: the sender of the packet; 0: no packet. */
    const struct promise *received;     /* The promise of that packet; nullptr: none. */
    uint64_t stamp, echo;               /* As in that packet, if the cluster has stamps. */
    uint64_t sent_step, echo_step;      /* As in that packet. */
    struct cause cause;                 /* FACT_STEP: what the node works on. */
    uint32_t fact_count;
    uint32_t unhashed_count; /* Digests leave out pre-votes, log lines and decoded messages. */
    bool has_answers;        /* FACT_STEP: clients are answered, and reads have ended. */
    struct fact facts[RECORD_FACTS_MAX];
};

/* Whether a crash of the node in this step is its own exit. */
static inline bool record_is_exit(const struct step_record *r, node_id id) {
    return r->effects != nullptr && r->node == id && r->effects->shut_down;
}

/* Whether the node has refused a request in this step. `refused` is undefined for other events. */
static inline bool record_is_refusal(const struct step_record *r) {
    return r->effects != nullptr &&
           (r->event == NODE_PROPOSE || r->event == NODE_CHANGE || r->event == NODE_TRANSFER) &&
           r->effects->refused;
}

#endif
