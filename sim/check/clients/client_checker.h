/* client_checker.h - judges what clients see: their requests, the replies, and the order in which commands
 * are executed (8, D 6.4).
 *
 *   1. An acknowledged command is in that order, at the latest when the cluster has converged.
 *   2. A command is not executed while all its requests are refused.
 *   3. A command or read that begins after another one was answered comes after it.
 *
 * sim/layers keeps nodes and clusters out of this module's sight, so no status, probe, level or declaration
 * can weaken these rules. A position is any number that grows with the order, such as a log index. A read has
 * the position of the last command that it reflects.
 *
 * An acknowledgement may precede the execution of its command, and is open until then. The replies form a
 * list, and each operation remembers how many preceded it. It breaks rule 3 if it takes effect while one of
 * these is open, or at a lower position than one of them. */
#ifndef CLIENT_CHECKER_H
#define CLIENT_CHECKER_H

#include "operations.h"

struct client_reply {
    uint64_t operation;
    enum operation_kind kind;
    uint64_t position;    /* 0: it is an open acknowledgement. */
    struct origin origin; /* It is kept only for the evidence of a finding. */
};

/* A read is not checked once this many replies have followed its request. */
constexpr int REPLIES_MAX = 2 * OPERATIONS_MAX;

struct client_checker {
    bool is_full;          /* It has forgotten an open acknowledgement, and cannot continue. */
    uint64_t reply_count;  /* Replies are numbered from 1. */
    uint64_t closed_count; /* No reply up to this one is open. */
    struct operations operations;
    /* A ring. Up to `closed_count`, each item is the reply with the highest position so far. */
    struct client_reply replies[REPLIES_MAX];
};

enum client_fault {
    CLIENT_FAULT_NONE,
    CLIENT_FAULT_UNEXECUTED, /* The command of the acknowledgement `reply` is overdue. */
    CLIENT_FAULT_REFUSED,    /* The command `operation` was both refused and executed. */
    CLIENT_FAULT_STALE_READ  /* The read `operation` lacks what `reply` had shown. */
};

/* The pointers are valid until the next call. */
struct client_verdict {
    enum client_fault fault;
    const struct client_operation *operation;
    const struct client_reply *reply; /* Without a fault: what a read had to see, or nullptr. */
};

void client_checker_reset(struct client_checker *c);

/* A repeated request belongs to the operation that the first one began. */
void client_checker_request(struct client_checker *c, enum operation_kind kind, uint64_t id,
                            struct origin origin);
/* The order grows by this command. */
struct client_verdict client_checker_execute(struct client_checker *c, uint64_t command,
                                             uint64_t position);
void client_checker_acknowledge(struct client_checker *c, uint64_t command, struct origin origin);
/* A reply that itself names a position in the order. */
void client_checker_show(struct client_checker *c, struct client_reply reply);
/* `is_late`: the node has not refused at once. Of a repeated command, it may then mean any request, even one that
 * it has refused before. */
struct client_verdict client_checker_refuse(struct client_checker *c, uint64_t command,
                                            bool is_late, struct origin origin);
/* Only the first reply to a read counts. */
struct client_verdict client_checker_serve(struct client_checker *c, uint64_t read,
                                           uint64_t position, struct origin origin);
/* The cluster has converged. */
struct client_verdict client_checker_conclude(const struct client_checker *c);

/* What an operation that began after that many replies must reflect: the oldest of them that is open, or
 * else the one with the highest position. nullptr: nothing. */
const struct client_reply *client_checker_floor(const struct client_checker *c, uint64_t replies);
bool client_checker_has_one_request(const struct client_checker *c, uint64_t command);
/* True if the command is acknowledged, and not executed yet. */
bool client_checker_is_open(const struct client_checker *c, uint64_t command);
/* For checkpoints: operations that begin from now on must reflect exactly this position. */
void client_checker_set_floor(struct client_checker *c, uint64_t position);

#endif
