/* careful.c - the sample node of the C template, which ends its event and exits after any error of a
 * file call. It declares no fault, so a panic would be a finding. */
#include <raftsim/record_log.h>

#include <setjmp.h>

static jmp_buf end_of_event;
static void *started;

static bool check_or_exit(const struct raftsim_context *sim, int64_t result, void *node) {
    if (result >= 0) return true;
    sim->host->exit(sim->host);
    started = node;
    longjmp(end_of_event, 1);
}

#define raftsim_check(sim, result, action) check_or_exit(sim, result, n)
#define raftsim_host sample
#include "node.c"
#undef raftsim_host

static void *careful_start(struct host *host, const struct host_config *config) {
    if (setjmp(end_of_event) == 0) started = start(host, config);
    return started;
}

static void careful_receive(void *node, uint32_t from, const void *bytes, size_t size) {
    if (setjmp(end_of_event) == 0) sample.receive(node, from, bytes, size);
}

static void careful_timer(void *node, uint64_t id) {
    if (setjmp(end_of_event) == 0) sample.timer(node, id);
}

static void careful_propose(void *node, uint64_t request, const void *command, size_t size) {
    if (setjmp(end_of_event) == 0) sample.propose(node, request, command, size);
}

static void careful_compact(void *node) {
    if (setjmp(end_of_event) == 0) sample.compact(node);
}

const struct host_impl raftsim_host = {.version = HOST_VERSION,
                                       .level = 2,
                                       .capabilities = HOST_SNAPSHOTS,
                                       .start = careful_start,
                                       .stop = stop,
                                       .receive = careful_receive,
                                       .timer = careful_timer,
                                       .propose = careful_propose,
                                       .compact = careful_compact,
                                       .status = status,
                                       .entry = entry};
