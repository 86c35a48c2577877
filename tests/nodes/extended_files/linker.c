/* linker.c - a node whose timer links a durable file, and starts a sync of the directory. Each
 * start logs the number of names of that file. */
#include <raftsim/host.h>
#include <stdio.h>

enum { TOKEN = 7 };

static void *start(struct host *h, const struct host_config *config) {
    const int file = h->open(h, "a", HOST_CREATE);
    h->sync(h, file);
    struct host_stat named, opened;
    if (h->stat(h, "a", &named) < 0 || h->fstat(h, file, &opened) < 0 || named.id != opened.id)
        h->panic(h, "stat", "");
    char line[40];
    snprintf(line, sizeof line, "starts with %u names", named.links);
    h->log(h, line);
    h->set_timer(h, 0, 1000000);
    return h;
}

static void timer(void *node, uint64_t id) {
    struct host *h = node;
    h->link(h, "a", "b");
    h->sync_directory_async(h, ".", TOKEN);
    h->log(h, "is not blocked");
}

static void synced(void *node, uint64_t token) {
    struct host *h = node;
    if (token == TOKEN) h->log(h, "has its token");
}

static void stop(void *node) {}
static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void propose(void *node, uint64_t request, const void *command, size_t size) {}

const struct host_impl raftsim_host = {
    .version = HOST_VERSION,
    .capabilities = HOST_EXTENDED_FILES,
    .start = start,
    .stop = stop,
    .receive = receive,
    .timer = timer,
    .propose = propose,
    .synced = synced,
};
