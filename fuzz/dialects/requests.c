/* requests.c - a dialect that promises to end every request. */
#include "hooks.h"

/* `buffer` has the requests without a reply, the oldest first. */
struct pending {
    uint64_t id, due_us;
    bool is_read;
};

static struct pending *pending_of(const struct layer *l) { return (void *)l->buffer.bytes; }
static size_t pending_count(const struct layer *l) {
    return l->buffer.size / sizeof(struct pending);
}

static void forget(struct layer *l, uint64_t id) {
    size_t kept = 0;
    for (size_t i = 0; i < pending_count(l); i++)
        if (pending_of(l)[i].id != id) pending_of(l)[kept++] = pending_of(l)[i];
    l->buffer.size = kept * sizeof(struct pending);
}

/* The timeout is longer than the time that a read gets while the leader stays, so it hides no lost read. */
static bool note_request(struct layer *l, struct item *item) {
    constexpr int TIMEOUT_ELECTIONS = 8;
    if (item->type == CALL_REPLY) forget(l, item->id);
    if (!is_request(item) || item->type == EVENT_SESSION) return false;
    uint64_t due_us = host_of(l)->now_us + TIMEOUT_ELECTIONS * config_of(l)->election_max_us;
    const struct pending request = {item->id, due_us, item->type == EVENT_READ};
    raftsim_buffer_add(&l->buffer, &request, sizeof request);
    return false;
}

/* This needs no timer, because that of the core runs, except in `idle-sole-leader`. */
static void give_up(struct layer *l, const struct item *event) {
    (void)event;
    while (pending_count(l) > 0 && pending_of(l)->due_us <= host_of(l)->now_us) {
        const struct pending request = *pending_of(l);
        forget(l, request.id);
        layer_pass(l, &(struct item){CALL_REPLY, .id = request.id, .outcome = HOST_UNKNOWN,
                                     .is_read = request.is_read});
    }
}

static void declare_ends(struct host_impl *impl) {
    impl->capabilities |=
        HOST_ENDS_COMMANDS | HOST_ENDS_READS | HOST_ENDS_TRANSFERS | HOST_ENDS_CHANGES;
}

const struct hooks ends_requests = {
    .take = note_request, .after = give_up, .declare = declare_ends};
