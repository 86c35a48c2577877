/* checksums.c - a store of host.h that answers only checksums, each with the index INDEX and the hash HASH. */
#include <stdlib.h>

#include "raftsim/host.h"

struct node {
    struct host *host;
    uint32_t id;
};

static void *start(struct host *host, const struct host_config *config) {
    struct node *n = malloc(sizeof *n);
    *n = (struct node){host, config->id};
    return n;
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) {}

static void request(void *node, const struct host_kv_request *r) {
    const struct node *n = node;
    const char hash = (char)('a' + HASH);
    const struct host_kv_result result = {.value = &hash, .value_size = 1, .revision = INDEX};
    if (r->type == HOST_KV_CALL) n->host->kv_reply(n->host, r->id, &result);
}

const struct host_impl raftsim_host = {.version = HOST_VERSION_EXTENDED,
                                       .start = start,
                                       .stop = free,
                                       .receive = receive,
                                       .timer = timer,
                                       .kv_types = HOST_KV_PUT | HOST_KV_GET,
                                       .kv_request = request,
                                       .kv_calls = {"checksum"}};
