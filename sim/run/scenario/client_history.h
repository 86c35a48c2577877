/* client_history.h - the commands, sessions and reads that a scenario names, and what became of
 * them. */
#ifndef CLIENT_HISTORY_H
#define CLIENT_HISTORY_H

#include "cluster/world/cluster.h"
#include "scenario.h"

enum {
    CLIENT_HISTORY_COMMANDS_MAX = 1024,
    CLIENT_HISTORY_SESSIONS_MAX = 16, /* More than a node remembers, so that one can expire. */
    CLIENT_HISTORY_READS_MAX = 256,
    CLIENT_HISTORY_EXECUTED_MAX = 4096,
    CLIENT_HISTORY_OPENED_MAX = 4096
};

/* What has become of any of several proposals. */
struct client_history_fate {
    uint64_t executed; /* The index at which it was first executed; 0: it was not. */
    bool is_applied, is_acknowledged, is_expired;
};

struct client_history_command {
    text_id name;
    uint16_t previous;  /* 1 + the place of the command before it in its bucket; 0: none. */
    bool is_recorded;   /* Its name is its number, as in "c1.3". */
    uint32_t proposals; /* Those that a node has got; an entry at the start counts as one. */
    uint64_t command, session, serial; /* As nodes see it in its newest proposal. */
    uint64_t first_counted;            /* The number with which it has last started over, or 0. */
    struct client_history_fate counted, any; /* Of the proposals from that one on, and of all. */
    uint64_t term, index;     /* The entry that a leader made of it last; index 0: none did. */
    bool is_refused, is_lost; /* Since it was proposed last. */
    bool has_error;           /* That proposal has got a late refusal, which may be indefinite. */
};

struct client_history_session {
    text_id name;
    uint64_t command; /* The command that opened the session. */
    uint64_t index;   /* The id of the session; 0: it is not open yet. */
    uint64_t serial;  /* The serial number of its last command. */
};

enum client_history_read_state {
    CLIENT_HISTORY_READ_PENDING,
    CLIENT_HISTORY_READ_SERVED,
    CLIENT_HISTORY_READ_REFUSED
};
struct client_history_read {
    text_id name;
    uint64_t handle;
    bool is_requested; /* False: its line was skipped. */
    enum client_history_read_state state;
    uint64_t index; /* Served: up to there the state machine had applied entries. */
};

struct client_history {
    uint32_t command_count, session_count, read_count, executed_count;
    uint64_t replies; /* To all named commands. */
    /* Recorded commands are followed like named ones, because a condition may be about them. */
    bool follows_recorded;
    struct client_history_command commands[CLIENT_HISTORY_COMMANDS_MAX];
    uint16_t buckets[SCENARIO_BUCKETS]; /* 1 + the place of the newest command in each; 0: none. */
    struct client_history_session sessions[CLIENT_HISTORY_SESSIONS_MAX];
    struct client_history_read reads[CLIENT_HISTORY_READS_MAX];
    /* Named commands in the order in which state machines execute them. */
    struct {
        uint64_t index;
        text_id name;
    } executed[CLIENT_HISTORY_EXECUTED_MAX];
    uint64_t applied; /* The highest index that any state machine has applied. */
    struct client_history_request {
        uint64_t step; /* 0: there was none. */
        bool is_refused;
    } change, transfer;  /* The last request of each kind. */
    node_set lost_disks; /* Nodes of which a leader has reported that they lost their disk. */
    /* The last recorded operation of each client; the session is that of a command, or 0. */
    struct {
        uint64_t number, session, serial;
    } recorded[CONFIG_CLIENTS_MAX + 1];
    uint64_t ended_reads[CONFIG_CLIENTS_MAX + 1]; /* The newest one of each client; 0: none. */
    /* The sessions that recorded operations have opened, which go by their names. */
    uint32_t opened_count;
    struct client_history_opened {
        uint64_t operation, index;
    } opened[CLIENT_HISTORY_OPENED_MAX];
};

void client_history_begin(struct client_history *l, const struct scenario *s);

/* The request that a statement makes, to be asked of its node. nullptr, or why that cannot be asked: a
 * literal. */
const char *client_history_propose(struct client_history *l, const struct scenario *s,
                                   const struct statement *statement, struct action *out);
const char *client_history_open(struct client_history *l, const struct scenario *s,
                                const struct statement *statement, struct action *out);
const char *client_history_read(struct client_history *l, const struct scenario *s,
                                const struct statement *statement, struct action *out);
const char *client_history_read_again(const struct client_history *l, const struct scenario *s,
                                      const struct statement *statement, struct action *out);

/* The command of an entry that is in a log from the start. */
uint64_t client_history_begin_with(struct client_history *l, const struct scenario *s,
                                   const struct scenario_item *entry);

/* Notes the answer to a request, and what a step did. */
void client_history_note_request(struct client_history *l, const struct cluster *c,
                                 const struct action *a);
void client_history_observe(struct client_history *l, const struct cluster *c);

/* Undoes the last time that the command has started over, and all earlier ones. */
void client_history_count_all(struct client_history *l, const struct scenario *s, text_id name);

/* Names are compared as texts. nullptr: nobody has used that name. */
const struct client_history_command *client_history_command(const struct client_history *l,
                                                            const struct scenario *s, text_id name);
const struct client_history_read *client_history_find_read(const struct client_history *l,
                                                           const struct scenario *s, text_id name);

/* Returns the command of which the operation is any proposal, or nullptr. */
const struct client_history_command *client_history_command_of(const struct client_history *l,
                                                               uint64_t operation);

/* True if the command or read of that name has been requested, and has got no reply of any kind. */
bool client_history_is_pending(const struct client_history *l, const struct scenario *s,
                               text_id name);
/* True if this is the newest read of its client that has been served or refused. */
bool client_history_has_ended(const struct client_history *l, uint64_t read);

/* The recorded operation that is written "c1.3"; 0: the text is a name. */
uint64_t client_history_recorded(const char *text);
/* The session that the text names by its number, or by the recorded operation that has opened it;
 * 0: there is none. */
uint64_t client_history_recorded_session(const struct client_history *l, const char *text);

/* The number of a command, by its name or as a recorded run has it ("c1.3"); 0: nobody has used
 * that name. */
uint64_t client_history_operation(const struct client_history *l, const struct scenario *s,
                                  text_id name);
/* True if the operation is any proposal of that command. */
bool client_history_has_name(const struct client_history *l, const struct scenario *s,
                             uint64_t operation, text_id name);
/* The name of a command, a session or a read by the number that nodes see; 0: it has none. */
text_id client_history_name(const struct client_history *l, uint64_t operation);

#endif
