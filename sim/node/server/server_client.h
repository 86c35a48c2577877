/* server_client.h - the lines that a node exchanges with its client, such as "7 put k1 v1" and "7 ok". */
#ifndef SERVER_CLIENT_H
#define SERVER_CLIENT_H

#include "base/common/sparse_array.h"
#include "server_description.h"
#include "server_output.h"

constexpr int CLIENT_ERROR_SIZE = PRINTED_LINE_SIZE + 2 * HOST_OPTION_NAME_SIZE;

struct server_client {
    struct host *host;
    const struct host_config *config;
    uint32_t operations;          /* The operations that the description lists. */
    struct sparse_array requests; /* By number. Even the latest answer is checked. */
    uint64_t expired_number;      /* The requests up to this one no longer count as open. */
    uint64_t last_number;
    bool is_ready, has_succeeded;
    bool awaits_success; /* No request has succeeded since the server has printed a disk error. */
    char not_ready_reason[200];
    char long_error[CLIENT_ERROR_SIZE]; /* The last error that was too long for the history. */
    uint32_t leader;
    uint64_t term;
};

/* These two write the line for the client, or none if it is not to be asked. */
void server_client_request(struct server_client *, const struct host_kv_request *,
                           struct text *out);
/* It also stops waiting for the requests that have taken too long. */
void server_client_poll(struct server_client *, struct text *out);
/* Returns false if the line is no answer. */
[[nodiscard]] bool server_client_take_answer(struct server_client *, const char *line);

#endif
