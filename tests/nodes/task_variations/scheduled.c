/* scheduled.c - wraps the node in $INNER as one with tasks, which panics at a stall point above
 * $POINT_LIMIT, or at any schedule if that is 0. $VARIATIONS and $STALL_POINTS are its declarations. */
#define raftsim_host declared_host
#include <raftsim/host.h>
#undef raftsim_host

#include <dlfcn.h>
#include <stdlib.h>

__attribute__((visibility("default"))) struct host_impl raftsim_host;
static const struct host_impl *inner;
static uint32_t point_limit;

/* The running nodes by id; a probe is element 0. */
static struct incarnation {
    void *node;
    struct host *host;
} incarnations[HOST_NODE_MAX + 1];

static void *start(struct host *host, const struct host_config *config) {
    void *node = inner->start(host, config);
    for (int i = 0; i <= HOST_NODE_MAX; i++)
        if (incarnations[i].node == node) incarnations[i].node = NULL;
    incarnations[config->is_probe ? 0 : config->id] = (struct incarnation){node, host};
    return node;
}

static const struct incarnation *find(const void *node) {
    const struct incarnation *n = incarnations;
    while (n->node != node) n++;
    return n;
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {
    struct host *host = find(node)->host;
    if (host->schedule.stall_point > point_limit || (point_limit == 0 && host->schedule.seed != 0))
        host->panic(host, "schedule", "the schedule is beyond the limit");
    else inner->receive(node, from, bytes, size);
}

static uint32_t number(const char *name) {
    const char *value = getenv(name);
    return value != NULL ? (uint32_t)strtoul(value, NULL, 10) : 0;
}

__attribute__((constructor)) static void declare(void) {
    inner = dlsym(dlopen(getenv("INNER"), RTLD_NOW), "raftsim_host");
    point_limit = number("POINT_LIMIT");
    raftsim_host = *inner;
    raftsim_host.capabilities &= ~(uint32_t)HOST_TIMER_RESETS;
    raftsim_host.variations = number("VARIATIONS");
    raftsim_host.stall_points = number("STALL_POINTS");
    raftsim_host.start = start;
    raftsim_host.receive = receive;
}
