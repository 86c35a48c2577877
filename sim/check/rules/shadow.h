/* shadow.h - what the checks remember between steps. Only files of the checks include it. */
#ifndef SHADOW_H
#define SHADOW_H

#include "base/common/config.h"
#include "check/clients/client_checker.h"
#include "check/describe/performed_text.h"
#include "check/log_tree/chain.h"
#include "check/properties/election/election_state.h"
#include "check/properties/liveness/liveness_state.h"
#include "check/properties/reads/reads_state.h"
#include "check/rules/evidence/node_history.h"
#include "check/rules/wire/wire_state.h"
#include "findings.h"
#include "idle_time.h"
#include "key_value/checker/kv_checker.h"
#include "observation.h"
#include "raftsim/disk.h"

/* A write that is not durable yet. */
struct pending_write {
    uint64_t sequence, term;
    bool has_vote, has_snapshot;
    bool is_recovering; /* The node said so when it issued the write. */
    node_id vote;
    uint32_t count;
    uint64_t from; /* 0: the log is unchanged. */
    struct node_snapshot snapshot;
    tree_id snapshot_record;
    tree_id records[NODE_WRITE_MAX];
};

/* What unseen.c knows of a node. */
struct unseen_node {
    bool is_current;   /* Its view and its shadow are those of the end of its last step. */
    bool is_down;      /* The checks have seen its crash, and no start since. */
    bool is_deferring; /* It has deferred its status since its last view, even if it is down. */
    bool spans_events; /* It was deferring before its last step, or after it. */
    uint64_t deferred_step;    /* The last step after which it was deferring. */
    uint64_t lost_term;        /* A crash has lost what it did while deferring, up to this term. */
    uint64_t stood_term;       /* It has started no election in a higher term. */
    uint64_t transfer_term;    /* As a leader up to this term, it may have begun a transfer. */
    uint64_t interrupted_term; /* It has crashed in an event of this term, whose view is lost. */
    /* The last request for a transfer to this node that a leader has not refused at once. */
    struct transfer_request {
        node_id leader; /* 0: there is none. */
        uint64_t term, step;
    } chosen;
};

/* What unseen.c knows of all nodes. It matters only for nodes of host.h, so it is not in checkpoints. */
struct unseen_cluster {
    uint64_t commit, commit_term; /* The highest commit of a leader that is not judged yet. */
    node_id halted_voter;         /* A sole voter that may have stored a higher one. */
    bool has_transfer_request;    /* Some node was asked for a leadership transfer. */
    bool has_shown_transfer;      /* Some status has had the target of a transfer. */
    bool has_shown_match;         /* Some status of a leader has had a match index above 0. */
};

/* A sole voter leads a term that may not be durable yet (tentative.h). */
struct tentative_leadership {
    uint64_t term; /* 0: there is none. */
    /* The first packet since the election leaves once this write is durable; UINT64_MAX: the node has
     * sent none. */
    uint64_t revealing_write;
};

/* What check_leak.c knows of a node. It is not in checkpoints. */
struct steady_work {
    uint64_t commands; /* Those that it has applied since the work was last interrupted. */
    uint32_t batches;  /* The steps in which it has applied them. */
    uint32_t inputs;   /* The packets and requests since the last of these steps. */
};

/* The indexes of a log, and the record of its last entry. */
struct log_extent {
    uint64_t base, last;
    tree_id record;
};

/* What has happened to the files of a hosted node since it last showed its log. */
struct downtime {
    bool has_lost_write;
    struct origin unseen_write; /* The event that had changed a file when the node crashed in it. */
};

/* A step or a restart has taken the last entries out of a log. */
struct log_loss {
    struct origin origin;
    struct log_extent before;
    uint64_t base;       /* Of the snapshot that has replaced them; `before.base`: none has. */
    uint64_t crash_step; /* Of the node's last crash before; 0: unknown. */
    bool follows_exit;   /* That crash was an exit, which lost no write. */
    struct downtime downtime;
};

/* A snapshot has moved a state machine from one index to another. */
struct restore {
    struct origin origin, reached; /* `reached` is the event that had moved it to `from`. */
    uint64_t from, to;
};

constexpr int PROVENANCE_LOSSES_MAX = 4;

/* How the log and the state machine of a node came to be as they are (provenance.h). */
struct provenance {
    struct log_extent log; /* At the end of its last change. It outlasts a crash. */
    uint32_t loss_count;   /* Of the run. The last ones are in `losses`, as a ring. */
    struct log_loss losses[PROVENANCE_LOSSES_MAX];
    /* A loss that leaves the ring replaces this one, unless this one's log already contains its log.
     * Many deletions of earlier entries therefore do not hide the deletion of a later one. */
    struct log_loss older_loss;
    struct downtime downtime;
    uint64_t synced_step;    /* When it was last told that a write is durable; 0: unknown. */
    struct origin committed; /* The last increase of its commit index. */
    struct origin moved;     /* The last start, restore or application of an entry. */
    uint64_t moved_by;       /* The command that it has applied last; 0: that entry was none. */
    bool has_restored_last;
    struct compaction {
        struct origin origin;
        uint64_t index, applied; /* The snapshot, and its state machine in that step. */
    } compaction;                /* The last one without a restore; none if `index` is 0. */
    struct restore restore;      /* The last one; none if `to` is 0. */
    struct restore rewind;       /* The backward one from the highest index; none if `from` is 0. */
    struct acknowledgement {
        uint64_t step, term, index;
    } acknowledged;   /* The highest one that has left in a packet; none if `term` is 0. */
    node_set matched; /* The valid elements of `matches`. */
    struct origin matches[NODE_MAX + 1];  /* Leader: the last change of each match index. */
    struct origin appended[NODE_LOG_MAX]; /* Of each entry of its log, as in struct log_shadow. */
};

/* A snapshot has taken executed commands out of the state machine of a node that reports. */
struct rollback {
    uint64_t from; /* The last of these commands, or 0 if all are back. */
    struct restore restore;
    struct idle_time idle;
};

/* A leader that is no voter has committed that configuration (check_removed_leader.c). */
struct handover {
    uint64_t term;         /* 0: the other fields are unused. */
    uint64_t index, last;  /* The configuration, and the end of the leader's log at that time. */
    struct idle_time idle; /* Without faults, since it has committed `last`. */
    /* The peers that have not replied to its last packet, and those that had not even at a later heartbeat. */
    node_set awaited, overdue;
    bool is_healed; /* A scenario has ended its faults, to wait for the deadline. */
};

/* The fields are ordered by their lifetime, and shadow.c clears each group as a whole. */
struct node_shadow {
    /* ---- These are 0 when a run begins, and outlast restarts. ---- */
    bool is_alive;     /* This incarnation has shown a view. */
    bool has_reported; /* It has reported a status in this run. */
    struct unseen_node unseen;
    /* The configuration in force is the one at this index. With INDEX_NONE it is the last one in the
     * log, as in the paper; with HOST_MEMBERS_ON_APPLY it is the last one that the node has applied. */
    uint64_t config_index;
    /* With HOST_MEMBERS_ON_APPLY: it applies the configurations up to here before it starts an election. */
    uint64_t election_config_index;
    bool has_lost_first_members; /* Its disk, which held the first configuration, was wiped. */
    /* The highest term whose write was lost although later writes survived. */
    uint64_t torn_term;
    /* The node has lost durable entries, last in the term `corrupted_in`. While it is recovering,
     * it takes no part in elections, and its copies may count though they are gone. */
    bool is_recovering;
    uint64_t corrupted_in;   /* 0: it never has. */
    uint64_t applied;        /* The index of its state machine (check_apply.c). */
    struct log_key accepted; /* The last entry that it may have got in that entry's own term. */
    uint64_t viewed_term;    /* The term of its last view, even if it has crashed since. */
    /* These two and `may_know_removal` are reasons to exit (check_exit.c), and not in checkpoints. */
    uint64_t outside_step; /* The last step of a leader that did not have it as a member. */
    bool was_wiped;
    struct vote_history votes;
    struct candidacy candidacy;
    struct prevote_shadow prevote;
    uint64_t asked_term;    /* Of the last request for votes that left as a promise. */
    uint64_t promised_term; /* The last vote that left in a packet. */
    node_id promised_candidate;
    /* Its last tentative leadership, and the first of the unbroken series that ends with it. */
    struct tentative_leadership tentative, first_tentative;
    struct read_shadow read;
    /* The last step whose packets may be no replies to its leader. It is not in checkpoints. */
    uint64_t ambiguous_step;
    /* With SEES_DISK: the durable state, and the number of pending writes, the oldest at `first`. */
    uint64_t term;
    node_id vote;
    struct node_snapshot snapshot;
    uint32_t first, pending;

    /* ---- These are 0 at each start of the node. ---- */
    bool has_known_voters; /* It has reported voters while its log had no configuration. */
    uint32_t commit_count; /* Its commits in the term that it leads (check_commit.c). */
    uint64_t early_commit; /* Its commit index, while that has not taken effect; else 0. */
    /* Of a node that reports: the configuration in force before its snapshot last changed. */
    struct node_members compacted_members;
    struct grant grant;
    uint64_t match[NODE_MAX + 1]; /* Leader: what it last knew of each peer. */
    node_set doubted; /* The peers that have given it a reason to think that they were wiped. */
    struct last_contact last_contact;
    struct quorum_contact contact;
    struct catch_up catch_up;
    struct log_growth growth;
    struct steady_work work;
    bool may_know_removal;
    struct rollback rollback;
    struct handover handover;
    /* Of a node that reports: the end of its log when it last had no pending sync. */
    uint64_t synced_index;
    tree_id synced_record;

    /* ---- These are too large to clear, so each has counts that say what is valid. ---- */
    struct node_history history;
    struct log_shadow memory; /* Its log as its view shows it. */
    struct log_shadow disk;
    struct pending_write writes[DISK_WRITES_MAX]; /* A ring. */
    struct provenance provenance;
};

/* The last operations of a client. */
struct client_shadow {
    uint64_t number;   /* The highest of its commands that were executed; 0: none yet. */
    uint64_t executed; /* Bit i: its command `number` - i was executed. */
    uint64_t read;     /* Its newest read, which is the only one in checkpoints; 0: none. */
};

/* A command that a node has got as the leader of that term, according to its view. */
struct proposal {
    uint64_t command, term;
    node_id leader;
};
constexpr int CHECK_PROPOSALS_MAX = 16; /* For each client; an older one may have been forwarded. */

/* The leader of a term, with the log that it had when elected. */
struct leader_record {
    uint64_t term, last;
    tree_id record; /* The record of the entry at `last`. */
    node_id leader;
    /* It has won before any of its requests for votes left as a promise, as a sole voter does and a
     * node that marks no promises. Neither this nor the step is in checkpoints. */
    bool has_unmarked_requests;
    uint64_t step; /* Of its victory. */
};

/* A read of a store that has missed a write (miss.h). */
struct miss {
    enum {
        MISS_NONE,
        MISS_IGNORED,  /* It may be a stale read, and those are ignored. */
        MISS_REPORTED, /* The final reads are due. */
        MISS_READING   /* They are under way, and `violation` waits for them. */
    } state;
    struct kv_verdict verdict;
    struct violation violation;
};

constexpr int CHECK_TERMS_MAX = 65536;

struct checks {
    struct findings found;
    struct case_counts
        *cases; /* Those of `found`, so that a rule which only reads the checks can count. */
    const struct cluster *cluster; /* The one that is being observed. */
    struct replicas *replicas;     /* The state machines; nullptr: the nodes have none. */
    bool has_own_machine;          /* The machine was asked for, and is in every run. */
    bool has_machine;              /* It is in this run. */
    bool has_history;    /* No checkpoint was loaded, so the steps of the run are known. */
    uint64_t compare_at; /* The step of the next comparison of all logs. */
    node_id node_count;
    node_id first_count;      /* The members of the first configuration are 1..first_count. */
    uint64_t term_max;        /* The highest term that had a leader. */
    struct log_key electable; /* No log below it could win an election in the configuration
                               * `electable_in`. An outdated value is too low, never too high. */
    struct node_members electable_in;
    uint64_t request_count; /* Of clients and the operator, if the nodes report their logs. */
    struct unseen_cluster unseen;
    struct operation_names names;
    struct client_shadow clients[CONFIG_CLIENTS_MAX + 1];
    struct read_record reads[CONFIG_CLIENTS_MAX + 1][CHECK_READS_MAX];
    uint32_t read_slots[CONFIG_CLIENTS_MAX + 1]; /* The other records of each client are all 0. */
    struct proposal proposals[CONFIG_CLIENTS_MAX + 1][CHECK_PROPOSALS_MAX];
    /* A node has replaced its vote. If the run continues, that field may hold more than votes, so no rule rests on it. */
    bool has_changed_vote;
    bool has_early_commit;          /* A leader has committed before its own sync. */
    bool has_commit_without_quorum; /* A rule has accepted fewer copies (safe_copies.h). */
    bool has_prevote;               /* A packet has promised a pre-vote. */
    bool has_lease_read;            /* A leader has served a read under its lease. */
    struct client_checker outcomes;
    struct kv_checker store;
    struct miss miss;
    struct wire_checker wire;
    struct entry_tree tree;
    struct chain chain;
    struct leader_record leaders[CHECK_TERMS_MAX]; /* By term modulo CHECK_TERMS_MAX. */
    struct node_shadow nodes[NODE_MAX + 1];
};

void shadow_begin_run(struct node_shadow *n);
void shadow_begin_incarnation(struct node_shadow *n);
/* FACT_WIPE */
void shadow_wipe(struct checks *k, node_id id);
/* Lets the entry tree forget what all nodes have compacted long ago. */
void shadow_forget_compacted(struct checks *k);

/* True if the nodes offer all of these facts. */
static inline bool sees(const struct checks *k, observable_set facts) {
    return (k->found.observables & facts) == facts;
}

/* Counts a situation in which a rule could fail, whether the rule then accepts it, exempts it or reports it. */
static inline void count_case(const struct checks *k, enum case_id id) { k->cases->of[id]++; }
/* Every exemption goes through this function, which counts its use for the message that it suppresses.
 * Ask as late as possible, ideally only if the rule would fail otherwise. */
static inline bool is_exempt(const struct checks *k, enum exemption_id exemption,
                             enum message_id message, bool applies) {
    if (!applies || exemption == exemption_disabled) return false;
    exemption_count_use(&k->cases->exemptions, exemption, message);
    return true;
}

static inline const struct tree_record *record_of(const struct checks *k, tree_id id) {
    return &k->tree.records[id];
}

/* True if the command is committed at that index, or the committed entry there is unknown. */
static inline bool shadow_is_committed(const struct checks *k, uint64_t index, uint64_t command) {
    if (index > k->chain.last) return false;
    if (index <= k->tree.base) return true;
    const struct tree_record *r = record_of(k, chain_at(&k->chain, index)->record);
    return r->command == command || r->body == TREE_UNKNOWN;
}

/* Returns the index at which the command is committed and not applied yet; 0: there is none. */
static inline uint64_t shadow_find_unapplied(const struct checks *k, uint64_t command) {
    for (uint64_t i = k->chain.applied + 1; i <= k->chain.last; i++)
        if (shadow_is_committed(k, i, command)) return i;
    return 0;
}

/* Returns the leader, and each peer that has replied to a packet which the leader sent at `stamp` or
 * later. cluster_stamp() defines the stamps. */
static inline node_set shadow_replied_since(const struct checks *k, node_id leader,
                                            uint64_t stamp) {
    node_set replied = node_bit(leader);
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[leader].read.echo[id] >= stamp) replied |= node_bit(id);
    return replied;
}

#endif
