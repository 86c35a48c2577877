/* server_state.h - the state of a node that runs an executable server. Only this directory sees it. */
#ifndef SERVER_STATE_H
#define SERVER_STATE_H

#include "node/host/arena.h"
#include "server_client.h"
#include "server_output.h"
#include "server_process.h"
#include "server_withheld.h"

/* The setup runs in the place of the server. Each program has the timer of its number. */
enum { SERVER, CLIENT, PROGRAM_COUNT, TIMER_POLL = PROGRAM_COUNT, TIMER_INBOX };

struct program {
    struct server_process process;
    enum link_role role;
    bool is_copy;
    uint64_t wake_us;
    uint64_t may_exit_until_us; /* It has printed the text of a declared exit shortly before. */
    struct printed_line streams[2];
    struct server_output output;
    struct server_withheld withheld;
};

struct server_node {
    const struct server_description *description;
    struct host *host;
    struct host_config config;
    struct program programs[PROGRAM_COUNT];
    struct server_client client;
    struct arena inbox; /* The packets that wait for either program. Each follows its size. */
    uint32_t received;  /* The packets from other nodes since TIMER_POLL. */
    /* The election timeouts of running for which an error of the disk still excuses an exit. */
    uint32_t excused_timeouts;
    bool is_new; /* Its disk was empty. */
    bool is_stopping, has_ended;
};

#endif
