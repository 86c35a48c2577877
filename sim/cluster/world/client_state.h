/* client_state.h - the state of one client (client.h). */
#ifndef CLIENT_STATE_H
#define CLIENT_STATE_H

#include "raftsim/node.h"

/* The operation that a client waits for. */
enum client_wait {
    CLIENT_IDLE,
    CLIENT_SESSION,
    CLIENT_COMMAND,
    CLIENT_READ,
    CLIENT_OVERTAKEN /* A command that was sent after the one that follows it. */
};

struct client {
    node_id leader;   /* The node that it asks. */
    node_id turn;     /* The node that it asked last without a redirect. */
    bool is_named;    /* `leader` was named by another node. */
    uint64_t number;  /* The number of its last operation, from 1. */
    uint64_t session; /* The session; 0: the client has none. */
    uint64_t serial;  /* The serial number of its last command in that session. */
    enum client_wait wait;
    uint64_t retry_us; /* The end of the wait for an answer; 0: no node works on a request. */
    bool has_written, has_read; /* The client has written, or read, in the liveness phase. */
};

#endif
