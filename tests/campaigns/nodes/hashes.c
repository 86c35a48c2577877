/* hashes.c - a node that panics after many commands, with their hash as the signature. If its seed is
 * $STALLING_SEED, it stalls instead. */
#include <raftsim/host.h>
#include <stdio.h>
#include <stdlib.h>

struct node {
    struct host *host;
    unsigned count, hash;
    bool stalls;
};

static void *start(struct host *host, const struct host_config *config) {
    struct node *n = malloc(sizeof *n);
    FILE *starts = fopen("starts", "a");
    const char *stalling = getenv("STALLING_SEED");
    fprintf(starts, "%llu\n", (unsigned long long)config->seed);
    fclose(starts);
    *n = (struct node){.host = host,
                       .stalls = stalling && strtoull(stalling, NULL, 10) == config->seed};
    return n;
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) {}

static void propose(void *node, uint64_t request, const void *command, size_t size) {
    struct node *n = node;
    for (size_t i = 0; i < size; i++) n->hash = 31 * n->hash + ((const char *)command)[i];
    n->host->reply(n->host, request, HOST_REFUSED, 0);
    if (++n->count < 600 || n->stalls) return;
    char kind[] = "aaaaaa";
    for (char *c = kind; *c != 0; c++, n->hash /= 26) *c += n->hash % 26;
    n->host->panic(n->host, kind, "too many commands");
}

const struct host_impl raftsim_host = {.version = HOST_VERSION,
                                       .start = start,
                                       .stop = free,
                                       .receive = receive,
                                       .timer = timer,
                                       .propose = propose};
