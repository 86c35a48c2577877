/* violation.h - a failed check as data: the check, a message with a stable id, and named fields.
 *
 *     MESSAGE_TWO_LEADERS, {.node = 2, .other = 1, .term = 5}
 *         signature  election-safety/two-leaders
 *         text       n1 and n2 were both elected leader in term 5
 *         fields     {"other":1,"node":2,"term":5}
 *
 * All three are rendered from one row of properties.def. Programs compare signatures and read
 * fields; the text is only for people. The check that finds a violation adds evidence: the earlier
 * events that made each side of the contradiction true, such as "step 31: n3 voted for n1". A
 * violation holds no pointers, so it can be copied between processes. */
#ifndef VIOLATION_H
#define VIOLATION_H

#include <assert.h>
#include <stddef.h>
#include <stdint.h>

#include "key_value/history/kv_operation.h"
#include "observable.h"
#include "property_ids.h" /* See property_ids.in. */
#include "variant.h"

struct json_writer;
struct text;

/* clang-format off */
#define VIOLATION_FIELDS(NODE, NUMBER, TEXT) \
    NODE(node) /* The node at fault, if there is one. */ \
    NODE(candidate) NODE(leader) NODE(other) NODE(peer) NODE(previous_vote) NODE(target) NODE(vote) \
    NODE(voter) TEXT(voters) TEXT(members) TEXT(other_members) TEXT(rule) NUMBER(repeats_kind) NUMBER(is_observed) \
    NUMBER(client) NUMBER(command) NUMBER(commit) NUMBER(commit_term) NUMBER(count) \
    NUMBER(declared_first) NUMBER(declared_last) NUMBER(disk_term) NUMBER(entry_term) \
    NUMBER(events) NUMBER(first) NUMBER(index) NUMBER(last) NUMBER(last_term) NUMBER(leader_commit) \
    NUMBER(leader_term) NUMBER(limit) NUMBER(match) NUMBER(new_term) NUMBER(next) NUMBER(observed) \
    NUMBER(offset) NUMBER(previous) NUMBER(size) NUMBER(snapshot) NUMBER(term) NUMBER(time_us) \
    NUMBER(value) \
    TEXT(actual) TEXT(event) TEXT(expected) TEXT(field) TEXT(function) TEXT(group) TEXT(reason) \
    TEXT(request) TEXT(role) TEXT(call) \
    TEXT(entry) TEXT(other_entry) /* A command or an entry, on each side of a contradiction. */ \
    NUMBER(node_step) NUMBER(other_step) /* When each side came about. */ \
    TEXT(stuck) TEXT(cycle) /* What does not advance in a stall, and what repeats. */ \
    TEXT(anomaly) /* Its usual name, such as "stale read". */ \
    TEXT(kind) /* Only panics have it. It is the third part of their signature. */ \
    TEXT(waiting_for) /* Only stalls have it. It is the third part of their signature. */

#define WORDING_SEPARATOR " | "
/* clang-format on */

/* ---- checks ---- */

enum check_id { IDS_OF_CHECK, CHECK_COUNT = ROWS_OF_CHECK };

/* A set of checks has bit i for check i. */
typedef uint64_t check_set;
static_assert(CHECK_COUNT <= 64, "a check_set has a bit for each check");
#define CHECK_ALL (UINT64_MAX >> (64 - CHECK_COUNT))
static inline check_set check_bit(uint32_t check) { return (check_set)1 << check; }

enum check_group {
    CHECK_GROUP_INTERNAL, /* A violation shows only in the state of the nodes. */
    CHECK_GROUP_CLIENT,   /* Clients could notice it in their replies or executed commands. */
    CHECK_GROUP_MACHINE   /* It depends on the commands and the state of a state machine. */
};

/* How much a node reveals: the levels 0 to 3 of host.h, and the structured disk and timer of node.h. */
enum level { LEVEL_CALLS, LEVEL_ROLE, LEVEL_LOG, LEVEL_REPLICATION, LEVEL_NODE_H };

enum check_trait {
    /* Its rules forbid a step that is risky, or check one reply. They leave what the checks know of
     * logs, terms and commits true, so all rules can continue past a violation (ignored.h). */
    IS_IGNORABLE = 1,
    SHOWS_LOGS = 2,          /* A finding prints the logs of its nodes. */
    SHOWS_LOGS_AT_INDEX = 4, /* It does so if its message names an index. */
    /* With late heartbeats a correct cluster may fail it, so the run ends undecided instead. */
    NEEDS_TIMING = 8
};

struct check {
    const char *name, *section;
    enum check_group group;
    const char *example;
    uint32_t traits;   /* enum check_trait */
    const char *holds; /* The property, as one sentence. */
};
extern const struct check check_table[CHECK_COUNT];

/* Returns false if no check has that name. */
[[nodiscard]] bool check_find(const char *name, enum check_id *out);
/* Returns the set of the checks in that group. */
check_set check_group_set(enum check_group group);
#define CHECK_OF_CLIENTS check_group_set(CHECK_GROUP_CLIENT)
#define CHECK_OF_MACHINES check_group_set(CHECK_GROUP_MACHINE)
/* These checks follow the history of a run's packets and reads, which a checkpoint does not hold. */
#define CHECK_OF_READ_HISTORY                                                                      \
    (check_bit(CHECK_READ_QUORUM) | check_bit(CHECK_LEADER_LEASE) |                                \
     check_bit(CHECK_LEASE_PROMISE) | check_bit(CHECK_READ_COMPLETION))

/* ---- messages ---- */

enum message_id { IDS_OF_MESSAGE, MESSAGE_COUNT };

enum case_id { IDS_OF_CASE, CASE_COUNT };

/* What a violation with the message means for the users of a cluster. */
enum message_class {
    CLASS_OUTCOME, /* The harm has happened: a client can see it, or a term has two leaders. */
    CLASS_EARLY_WARNING, /* A step is unsafe in the usual design, but may not have harmed a client. */
    CLASS_AVAILABILITY, /* Something is late, needless or missing, but no result is wrong. */
    CLASS_INTERFACE,    /* The node has broken a contract with raftsim. */
    CLASS_RETIRED       /* No rule reports it any more, but stored files may name it. */
};

enum message_trait {
    /* The rule is about speed. Its violation may be the first symptom of a stall or of lost data, so the run
     * continues, and reports it only if it then reaches its goal without another one. */
    IS_MINOR = 1,
    KEEPS_RULES = 2,      /* It has what IS_IGNORABLE says of a whole check. */
    RECURS = 4,           /* If it is ignored, another rule mostly reports the same mistake. */
    COMPARES_INDEXES = 8, /* Its fields `previous` and `value` are indexes of the log. */
    MAY_BE_BLOCKED = 16,  /* A blocked call can take the place of its variant. */
    CITES_REQUEST = 32,   /* Its evidence includes the packet that the last reply has answered. */
    LACKS_SYNC = 64,      /* A probe of the sender lacks what a packet has promised. */
    HAS_SUCCESSOR = 128,  /* Its witness is a node that has been elected, or was asked to be. */
    /* The rule is about availability, but sees no outage, so it is only an early warning. */
    WARNS_EARLY = 256,
    /* The rule assumes a design, but applies only to a node that has declared it. */
    IS_PROMISED = 512
};

struct violation_message {
    enum check_id check;
    enum message_class class;
    enum { BASIS_PAPER, BASIS_USUAL } basis;
    enum case_id judges;
    observable_set needs;
    uint32_t traits; /* enum message_trait */
    const char *id, *template;
};
extern const struct violation_message message_table[MESSAGE_COUNT];

/* CHECK/MESSAGE */
struct message_signature {
    char text[64];
};
struct message_signature message_signature(enum message_id message);

/* Visits the messages in the order of their checks' numbers, in which all output lists them. */
#define FOR_EACH_MESSAGE(m)                                                                        \
    for (enum message_id m = message_first(0); (m) < MESSAGE_COUNT; (m) = message_next(m))
enum message_id message_first(uint32_t check);
enum message_id message_next(enum message_id message);

static inline bool message_has(enum message_id message, uint32_t any_trait) {
    return (message_table[message].traits & any_trait) != 0;
}

/* Such a rule assumes a design that the node has not declared, so its failure proves no bug. */
static inline bool message_is_suspect(enum message_id message) {
    const struct violation_message *m = &message_table[message];
    return m->basis == BASIS_USUAL && m->class != CLASS_RETIRED && m->check != CHECK_PROGRESS &&
           !(m->traits & IS_PROMISED);
}

/* Such a suspect may lead to a graver failure, so raftsim looks past it. */
static inline bool message_warns_early(enum message_id message) {
    const struct violation_message *m = &message_table[message];
    return m->basis == BASIS_USUAL &&
           (m->class == CLASS_EARLY_WARNING || (m->traits & WARNS_EARLY));
}

/* Such a rule judges the decoded messages of an executable, and means nothing for other nodes. */
static inline bool message_is_of_wire(enum message_id message) {
    return (message_table[message].needs & SEES_MESSAGES) != 0;
}

/* The arguments of a message. Only the fields that its template names are read. */
struct violation_fields {
#define INTEGER(name) uint64_t name;
#define STRING(name) const char *name;
    VIOLATION_FIELDS(INTEGER, INTEGER, STRING)
#undef INTEGER
#undef STRING
    uint64_t index_origin; /* It is added to the fields that are indexes of the log. */
};

/* ---- violations ---- */

constexpr int VIOLATION_FIELDS_MAX = 12;
constexpr int VIOLATION_TEXT_SIZE = 400;
constexpr int VIOLATION_CALL_SIZE = 64;
/* A rule leaves room for what only an observer knows (run_history.h). */
constexpr int EVIDENCE_OF_RULE_MAX = 12;
constexpr int EVIDENCE_MAX = 24;
constexpr int EVIDENCE_TEXT_SIZE = 256;
constexpr int EVIDENCE_LABEL_SIZE = 200;

/* The packet that a cited step has handled. Only an observed run has it (packet_history.h). */
struct evidence_packet {
    uint32_t source; /* 0: there is none. */
    bool is_duplicate;
    uint32_t restarted; /* Its target or source, if that has restarted since the sending; else 0. */
    uint64_t sent_step, delivered_step; /* The first is 0 if it is unknown. */
    char label[EVIDENCE_LABEL_SIZE];    /* One printable line. */
};

/* An event that is part of the contradiction. If its step handles a packet, that packet is too. */
struct evidence {
    uint64_t step;                 /* 0: it is a fact of the state, or its step is unknown. */
    uint32_t node;                 /* 0: it is about no single node. */
    char text[EVIDENCE_TEXT_SIZE]; /* One printable line, without the step. */
    bool is_fault; /* A fault or a start. Between two steps, it has the number of the first. */
    bool
        is_aside; /* No rule has cited it, so it does not make its node one of violation_nodes(). */
    bool is_detail; /* Text shows it only with -v. */
    enum { CITES_NO_CRASH, CITES_CRASH, CITES_STORE_CRASH } crash;
    uint32_t sent; /* The decoded message (wire_log.h) that the text quotes as sent; 0: none. */
    struct evidence_packet packet;
    struct kv_operation operation; /* The one that the text states, unless its node is 0. */
};

/* A witness is a node that could be elected in the step of an early warning, and would then do harm. That is only
 * a prediction, so no report states it. The search for the harm holds this election. */
struct witness_election {
    uint64_t voters; /* Bit i: node i. */
    uint8_t winner;  /* 0: there is no witness. */
    uint8_t rival;   /* The other leader of that term; 0: there is none. */
};

struct violation {
    bool is_found;
    enum check_id check;
    enum message_id message;
    enum variant_id variant;
    char blocked_call[VIOLATION_CALL_SIZE]; /* If it is not empty, it replaces the variant. */
    uint32_t blamed; /* The subject of the message, or the node that is stuck; 0: there is none. */
    bool is_final;   /* The final requests have stalled after an ignored finding. */
    uint64_t step;
    char text[VIOLATION_TEXT_SIZE]; /* One printable line. */
    uint32_t field_count;
    struct violation_field {
        uint32_t name;  /* The position in VIOLATION_FIELDS. */
        uint64_t value; /* For a text field, its offset in `strings`. */
    } fields[VIOLATION_FIELDS_MAX];
    char strings[VIOLATION_TEXT_SIZE];
    /* It rests on a status of that node and step, which was taken while a task waited; 0: on none. */
    uint64_t half_done_step;
    uint32_t half_done_node;
    uint64_t clues; /* A set of enum clue (clue.h). */
    struct witness_election election;

    uint32_t evidence_count;
    struct evidence evidence[EVIDENCE_MAX]; /* In the order of the steps; those without one last. */
};

/* Copies the fields and renders the text. A long text field is truncated. */
struct violation violation_make(enum message_id message, uint64_t step,
                                const struct violation_fields *fields);

/* Adds evidence after any other of the same step. A violation keeps only the first EVIDENCE_MAX that
 * are added, so the most important must come first. A long text is truncated. Returns the item,
 * which is valid until the next call, or nullptr if it was not kept. A fact without a step is kept once. */
__attribute__((format(printf, 4, 5))) struct evidence *
violation_add_evidence(struct violation *v, uint64_t step, uint32_t node, const char *format, ...);
/* Adds as much of the other violation's evidence as fits. */
void violation_join_evidence(struct violation *v, const struct violation *other);

/* Adds "step N: TEXT", or only the text. */
void evidence_add_line(struct text *t, const struct evidence *e);
/* Adds "packet from n2, sent in step N: LABEL", or nothing if the item has no packet. */
void evidence_add_packet(struct text *t, const struct evidence *e);

/* Returns what a stalled cluster is waiting for, or nullptr if the violation is not a stall. */
const char *violation_waiting_for(const struct violation *v);
/* Returns the nodes that the fields and the evidence name, as bit i for the id i. */
uint64_t violation_nodes(const struct violation *v);
/* `message` is an enum message_id. */
bool variant_is_of(enum variant_id variant, unsigned message);
/* Takes the name of a function, which ends at the first blank or newline. */
void violation_set_blocked_call(struct violation *v, const char *name);
/* Adds CHECK/MESSAGE, or CHECK/MESSAGE/WAITING-FOR for a stall, or CHECK/MESSAGE/KIND for a panic, and
 * then @VARIANT if the violation has one. */
void violation_add_signature(struct text *t, const struct violation *v);
/* Returns the length of any signature without its variant. */
size_t signature_base_length(const char *signature);

/* Writes the fields as an object, which is empty if no violation was found. Nodes are numbers. */
void violation_put_fields(struct json_writer *w, const char *key, const struct violation *v);
/* Writes the nodes among the fields as an array. */
void violation_put_nodes(struct json_writer *w, const char *key, const struct violation *v);
/* Writes the evidence as an array of objects. An unknown step or node is null. An item
 * with a packet has its label. */
void violation_put_evidence(struct json_writer *w, const char *key, const struct violation *v);
#endif
