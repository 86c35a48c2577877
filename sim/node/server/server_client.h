/* server_client.h - the lines that a node exchanges with its client, such as "7 put k1 v1" and "7 ok". */
#ifndef SERVER_CLIENT_H
#define SERVER_CLIENT_H

#include "server_description.h"

enum { CLIENT_REQUESTS_MAX = 32 };

struct server_client {
    struct host *host;
    const struct host_config *config;
    struct client_request {
        uint32_t operation; /* 0: the slot is free. */
        uint64_t number, id, asked_us;
    } requests[CLIENT_REQUESTS_MAX];
    uint64_t last_number;
    bool is_ready, has_succeeded;
    char not_ready_reason[200];
    uint32_t leader;
    uint64_t term;
};

/* These two write the line for the client, or none if it is not to be asked. */
void server_client_request(struct server_client *, const struct host_kv_request *,
                           struct text *out);
/* It also gives up the requests that have taken too long. */
void server_client_poll(struct server_client *, uint32_t operations, struct text *out);
/* Returns false if the line is no answer. */
bool server_client_take_answer(struct server_client *, const char *line);

#endif
