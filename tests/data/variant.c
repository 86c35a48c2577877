/* variant.c - the C template behind a filter, which the environment variable VARIANT selects. It
 * lists words of the table below: some make another correct node, and the others a broken adapter.
 * Compile it with the template's directory on the include path. */
#define raftsim_host inner
#include "node.c"
#undef raftsim_host

#include <stddef.h>
#include <unistd.h>

static struct {
    bool level0, level1, seconds, ticks, unlabelled, no_power_loss, no_crashes, flexible, chatty;
    bool first_sync, late_apply, asks_few;
    bool no_timer, undeclared, bad_vote, by_rand, by_static, by_address, by_pid;
    bool mute, no_reply, no_sync, forgets, constant, no_restore, no_load, no_snapshot, panics;
} is;

struct host_impl raftsim_host __attribute__((visibility("default")));

enum { QUEUE_MAX = 64, TICKS_PER_HEARTBEAT = 5 };

/* A call of apply(), or of reply() if it has no command. */
struct late_call {
    uint64_t number; /* The index, or the request. */
    size_t size;
    unsigned char command[64];
};

struct filter {
    struct host host; /* What the template sees. */
    struct host *real;
    void *node;
    bool is_starting;
    uint64_t tick_us, due_us; /* With ticks, the template's timer is polled. */
    /* With ticks, proposals wait for the next one. */
    uint32_t queued;
    struct {
        uint64_t request;
        size_t size;
        unsigned char bytes[64];
    } queue[QUEUE_MAX];
    bool has_ticked, is_syncing; /* With first_sync, the first tick begins a sync. */
    struct raftsim_buffer late;  /* With late_apply: the calls that wait for the next tick. */
    /* With asks_few, a node pings its peers before an election, as in a pre-vote. It asks only the
     * first ones that answer for their votes. */
    uint32_t unanswered;
    uint64_t answered;
};

#define REAL (((struct filter *)h)->real)
#define FORWARD(result, name, parameters, ...)                                                     \
    static result filter_##name parameters { return REAL->name(REAL, __VA_ARGS__); }
FORWARD(void, log, (struct host * h, const char *text), text)
FORWARD(void, panic, (struct host * h, const char *kind, const char *text), kind, text)
FORWARD(int, close, (struct host * h, int file), file)
FORWARD(int64_t, pread, (struct host * h, int f, void *b, size_t n, uint64_t at), f, b, n, at)
FORWARD(int64_t, pwrite, (struct host * h, int f, const void *b, size_t n, uint64_t at), f, b, n,
        at)
FORWARD(int64_t, size, (struct host * h, int file), file)
FORWARD(int, truncate, (struct host * h, int file, uint64_t size), file, size)
FORWARD(int, rename, (struct host * h, const char *from, const char *to), from, to)

static void make_late_calls(struct filter *f) {
    const struct late_call *calls = (const void *)f->late.bytes;
    for (size_t i = 0; i < f->late.size / sizeof *calls; i++) {
        const struct late_call *c = &calls[i];
        if (c->size > 0) f->real->apply(f->real, c->number, c->command, c->size, HOST_EXECUTED);
        else f->real->reply(f->real, c->number, HOST_OK, 0);
    }
    f->late.size = 0;
}

static const void *filter_snapshot(struct host *h, size_t *size) {
    make_late_calls((struct filter *)h);
    return REAL->snapshot(REAL, size);
}

static void filter_send(struct host *h, uint32_t to, const void *bytes, size_t size,
                        const char *label, const struct host_promise *promise) {
    const bool is_vote = ((const struct message *)bytes)->type == VOTE;
    if (is.asks_few && is_vote && !(((struct filter *)h)->answered & bit(to))) return;
    if (!is.mute) REAL->send(REAL, to, bytes, size, is.unlabelled ? NULL : label, promise);
}

static void filter_set_timer(struct host *h, uint64_t id, uint64_t delay_us) {
    static uint64_t count;
    if (is.no_timer) return;
    if (is.undeclared && delay_us > 100000) delay_us *= 10;
    if (is.by_rand) delay_us += rand() % 1000;
    if (is.by_static) delay_us += count++ % 997;
    if (is.by_address) delay_us += (uintptr_t)h % 997;
    if (is.by_pid) delay_us += getpid() % 997;
    if (is.ticks) ((struct filter *)h)->due_us = h->now_us + delay_us;
    else REAL->set_timer(REAL, id, delay_us);
}

static void filter_apply(struct host *h, uint64_t index, const void *command, size_t size,
                         enum host_verdict verdict) {
    char text[1500] = "a long line:";
    for (int i = 0; is.chatty && i < 200; i++) sprintf(text + strlen(text), " w%d", i);
    if (is.chatty) REAL->log(REAL, strcat(text, " <end>\nsecond line"));
    if (is.panics && index >= 4) {
        strcpy(text, "index out of range");
        for (int i = 1; i <= 30; i++)
            sprintf(text + strlen(text), "\n%s frame%d <main>", i == 20 ? "Caused by:" : "  at", i);
        REAL->panic(REAL, "IndexError in apply", text);
    }
    if (!is.late_apply) {
        REAL->apply(REAL, index, command, size, verdict);
        return;
    }
    struct late_call call = {index, size};
    memcpy(call.command, command, size);
    raftsim_buffer_add(&((struct filter *)h)->late, &call, sizeof call);
}

static void filter_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    bool is_skipped = ((struct filter *)h)->is_starting ? is.no_load : is.no_restore;
    make_late_calls((struct filter *)h);
    if (!is_skipped) REAL->restore(REAL, index, bytes, size);
}

static void filter_reply(struct host *h, uint64_t request, enum host_outcome outcome, uint64_t v) {
    const struct late_call call = {request};
    if (is.late_apply && outcome == HOST_OK)
        raftsim_buffer_add(&((struct filter *)h)->late, &call, sizeof call);
    else if (!is.no_reply) REAL->reply(REAL, request, outcome, v);
}

static int filter_open(struct host *h, const char *path, uint32_t flags) {
    return REAL->open(REAL, path, flags | (is.forgets ? HOST_TRUNCATE : 0));
}

static int filter_sync(struct host *h, int file) {
    return is.no_sync || is.no_power_loss ? 0 : REAL->sync(REAL, file);
}

static int filter_sync_directory(struct host *h, const char *path) {
    return is.no_sync || is.no_power_loss ? 0 : REAL->sync_directory(REAL, path);
}

/* ---- events ---- */

static void *enter(struct filter *f) {
    f->host.now_us = f->real->now_us;
    f->host.all_syncs_succeeded = f->real->all_syncs_succeeded;
    return f->node;
}

static void *outer_start(struct host *host, const struct host_config *config) {
    struct filter *f = calloc(1, sizeof *f);
#define USE(name) .name = filter_##name
    f->host = (struct host){
        host->now_us, USE(send), USE(set_timer), USE(apply), USE(snapshot), USE(restore),
        USE(reply),   USE(log),  USE(panic),     USE(open),  USE(close),    USE(pread),
        USE(pwrite),  USE(size), USE(truncate),  USE(sync),  USE(rename),   USE(sync_directory)};
    f->real = host;
    enter(f);
    f->tick_us = config->heartbeat_us / TICKS_PER_HEARTBEAT;
    f->is_starting = true;
    f->node = inner.start(&f->host, config);
    f->is_starting = false;
    if (is.ticks) host->set_timer(host, 0, f->tick_us);
    return f;
}

static void outer_stop(void *f) {
    inner.stop(enter(f));
    free(((struct filter *)f)->late.bytes);
    free(f);
}

static void outer_receive(void *filter, uint32_t from, const void *bytes, size_t size) {
    struct filter *f = filter;
    if (size > 1) {
        inner.receive(enter(f), from, bytes, size);
    } else if (*(const char *)bytes == '?') {
        f->real->send(f->real, from, "!", 1, "pong", NULL);
    } else if (f->unanswered > 0 && !(f->answered & bit(from))) {
        f->answered |= bit(from);
        if (--f->unanswered == 0) inner.timer(enter(f), TIMER);
    }
}

/* The pings go out in descending order, so the peers with the lowest ids answer last. */
static void fire(struct filter *f, uint64_t id) {
    struct node *n = enter(f);
    const uint32_t count = n->sim.config.node_count;
    if (!is.asks_few || n->role == HOST_LEADER || count == 1) {
        inner.timer(n, id);
        return;
    }
    reset_timer(n);
    f->answered = 0;
    f->unanswered = count / 2;
    for (uint32_t peer = count; peer > 0; peer--)
        if (peer != n->sim.config.id) f->real->send(f->real, peer, "?", 1, "ping", NULL);
}

static void outer_synced(void *f, uint64_t token) { ((struct filter *)f)->is_syncing = false; }

static void outer_timer(void *filter, uint64_t id) {
    struct filter *f = filter;
    if (is.first_sync && !f->has_ticked) {
        f->has_ticked = f->is_syncing = true;
        f->real->sync_async(f->real, f->real->open(f->real, "bootstrap", HOST_CREATE), 1);
    }
    make_late_calls(f);
    for (uint32_t i = 0; i < f->queued; i++)
        inner.propose(enter(f), f->queue[i].request, f->queue[i].bytes, f->queue[i].size);
    f->queued = 0;
    if (is.ticks) f->real->set_timer(f->real, 0, f->tick_us);
    if (f->is_syncing) return;
    if (!is.ticks || f->real->now_us >= f->due_us) fire(f, id);
}

static void outer_propose(void *filter, uint64_t request, const void *command, size_t size) {
    struct filter *f = filter;
    if (!is.ticks || f->queued == QUEUE_MAX) {
        inner.propose(enter(f), request, command, size);
        return;
    }
    f->queue[f->queued].request = request;
    f->queue[f->queued].size = size;
    memcpy(f->queue[f->queued++].bytes, command, size);
}

static void outer_compact(void *f) {
    if (!is.no_snapshot) inner.compact(enter(f));
}

static void outer_status(void *f, struct host_status *out) {
    if (!is.constant) inner.status(enter(f), out);
    if (is.bad_vote && out->vote == 0) out->vote = UINT32_MAX;
}

static void outer_entry(void *f, uint64_t index, struct host_entry *out) {
    inner.entry(enter(f), index, out);
}

__attribute__((constructor)) static void choose_variant(void) {
    const char *words = getenv("VARIANT") != NULL ? getenv("VARIANT") : "";
#define READ(word) is.word = strstr(words, #word) != NULL
    READ(level0), READ(level1), READ(seconds), READ(ticks), READ(unlabelled), READ(no_power_loss);
    READ(flexible), READ(chatty), READ(mute), READ(no_reply), READ(no_sync), READ(forgets);
    READ(constant), READ(no_restore), READ(no_load), READ(no_snapshot), READ(panics);
    READ(no_crashes), READ(first_sync), READ(late_apply), READ(asks_few), READ(no_timer);
    READ(undeclared), READ(bad_vote), READ(by_rand), READ(by_static), READ(by_address),
        READ(by_pid);
    struct host_impl *h = &raftsim_host;
    *h = inner;
    h->start = outer_start, h->stop = outer_stop, h->receive = outer_receive;
    h->timer = outer_timer, h->propose = outer_propose, h->compact = outer_compact;
    h->status = outer_status, h->entry = outer_entry, h->synced = outer_synced;
    if (is.level0 || is.level1) h->level = is.level1;
    if (h->level < 2) h->capabilities &= ~(uint32_t)HOST_TIMER_RESETS;
    if (is.no_power_loss) h->requirements |= HOST_NO_POWER_LOSS;
    if (is.no_crashes) h->requirements |= HOST_NO_CRASHES;
    if (is.flexible) h->election_quorum[4] = 3, h->commit_quorum[4] = 2;
    if (is.seconds)
        h->election_min_us = 5000000, h->election_max_us = 10000000, h->heartbeat_us = 1000000;
}
