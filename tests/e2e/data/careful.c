/* careful.c - the sample node of the C template, which ends its event and exits after any error of a
 * file call. With REWRITES it also writes its log anew at each start, which is the only way to save
 * the sectors of a failed sync. */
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

static int open_and_rewrite(struct record_log *log, struct host *host, const char *path) {
    int result = record_log_open(log, host, path);
    struct raftsim_buffer records = {0};
    for (struct record record; result == 0 && record_log_next(log, &record);)
        raftsim_buffer_add(&records, &record, sizeof record);
    if (result == 0 && getenv("REWRITES") != NULL)
        result = record_log_rewrite(log, (const struct record *)records.bytes,
                                    records.size / sizeof(struct record));
    free(records.bytes);
    log->next = 0;
    return result;
}

#define raftsim_check(sim, result, action) check_or_exit(sim, result, n)
#define record_log_open open_and_rewrite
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
