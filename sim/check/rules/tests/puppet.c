/* puppet.c - the status, the file and the calls of puppet.h. */
#include "puppet.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/world/command.h"
#include "node/host/payload.h"

constexpr int ENTRIES_MAX = 2 * NODE_LOG_MAX;
constexpr int COMMANDS_MAX = 400;
constexpr int COMMAND_SIZE = 64;
constexpr int IMAGE_SIZE = 1000;

/* The file holds this struct, up to the last entry. */
struct memory {
    struct host_status status;
    struct host_members base_members;
    bool has_own_members, is_brittle;
    struct host_entry entries[ENTRIES_MAX]; /* From the one after the snapshot. */
};

struct puppet {
    struct host *host;
    struct host_config config;
    int file;
    struct memory memory;
};

/* This is what the nodes of a history share. */
static struct {
    const char *acts;
    bool has_acted, awaits_sync;
    uint64_t read, transfer;
    struct command {
        uint64_t id;
        size_t size;
        unsigned char bytes[COMMAND_SIZE];
    } commands[COMMANDS_MAX]; /* By number. */
    unsigned char image[IMAGE_SIZE];
    size_t image_size;
} shared;

static struct host_entry *entry_at(struct memory *m, uint64_t index) {
    cr_assert_lt(index - m->status.base - 1, ENTRIES_MAX, "a log has no entry %lu", index);
    return &m->entries[index - m->status.base - 1];
}

static struct host_members members_at(struct memory *m, uint64_t index) {
    for (; index > m->status.base; index--)
        if (entry_at(m, index)->members.voters != 0) return entry_at(m, index)->members;
    return m->base_members;
}

static struct command command_numbered(uint64_t number) {
    cr_assert_lt(number, COMMANDS_MAX);
    struct command command = shared.commands[number];
    if (command.id == 0) command.id = command_of(0, number);
    return command;
}

/* ---- acts ---- */

static bool change_standing(struct puppet *p, struct words *w) {
    static const char *const roles[] = {"follower", "pre-candidate", "candidate", "leader"};
    struct host_status *s = &p->memory.status;
    for (enum host_role role = HOST_FOLLOWER; role <= HOST_LEADER; role++) {
        if (!words_take(w, roles[role])) continue;
        s->role = role;
        return true;
    }
    if (words_take(w, "term")) {
        s->term = words_number(w, "");
        s->role = HOST_FOLLOWER;
        s->vote = s->leader = s->transfer = 0;
        memset(s->match, 0, sizeof s->match);
    } else if (words_take(w, "vote")) {
        s->vote = words_node(w);
        s->role = s->vote == p->config.id ? HOST_CANDIDATE : HOST_FOLLOWER;
    } else if (words_take(w, "match")) {
        const node_id peer = words_node(w);
        s->match[peer] = words_number(w, "");
    } else if (words_take(w, "follows")) s->leader = words_node(w);
    else if (words_take(w, "transfer")) s->transfer = words_node(w);
    else if (words_take(w, "role")) s->role = (enum host_role)words_number(w, "");
    else if (words_take(w, "defer")) s->is_deferred = true;
    else if (words_take(w, "recovered")) s->is_recovering = false;
    else return false;
    return true;
}

static void append(struct memory *m, struct words *w) {
    struct host_entry entry = {.term = words_number(w, "")};
    uint64_t number, count = 1;
    if (words_take_number(w, "c", &number)) entry.command = command_numbered(number).id;
    words_take_members(w, &entry.members);
    words_take_number(w, "x", &count);
    while (count-- > 0) *entry_at(m, ++m->status.last) = entry;
}

static void compact(struct memory *m, struct words *w) {
    struct host_status *s = &m->status;
    uint64_t term = 0, index = s->last;
    if (words_take(w, "all")) term = entry_at(m, index)->term;
    else index = words_entry(w, &term);
    const bool has_entry = index > s->base && index <= s->last && entry_at(m, index)->term == term;
    if (!words_take_members(w, &m->base_members))
        m->base_members = members_at(m, has_entry ? index : s->base);
    if (has_entry)
        memmove(m->entries, entry_at(m, index) + 1, (s->last - index) * sizeof m->entries[0]);
    else s->last = index;
    s->base = index;
    s->base_term = term;
    if (s->commit < index) s->commit = index;
}

static bool change_log(struct memory *m, struct words *w) {
    if (words_take(w, "append")) append(m, w);
    else if (words_take(w, "compact")) compact(m, w);
    else if (words_take(w, "truncate")) m->status.last = words_number(w, "");
    else if (words_take(w, "commit"))
        m->status.commit = words_take(w, "all") ? m->status.last : words_number(w, "");
    else if (words_take(w, "uses log")) m->has_own_members = false;
    else if (words_take(w, "uses")) m->has_own_members = words_take_members(w, &m->status.members);
    else if (words_take(w, "brittle")) m->is_brittle = true;
    else return false;
    return true;
}

static bool write_file(struct puppet *p, struct words *w) {
    struct host *h = p->host;
    if (words_take(w, "halt")) {
        h->panic(h, "sync", strerror(-h->sync(h, p->file)));
        return true;
    }
    const bool stores = words_take(w, "store");
    const bool blocks = stores || words_take(w, "block"), flushes = words_take(w, "flush");
    if (!blocks && !flushes && !words_take(w, "write")) return false;
    const uint64_t count = p->memory.status.last - p->memory.status.base;
    h->pwrite(h, p->file, &p->memory,
              offsetof(struct memory, entries) + count * sizeof(struct host_entry), 0);
    if (blocks) h->sync(h, p->file);
    if (flushes) h->sync_async(h, p->file, 0);
    shared.awaits_sync |= stores;
    return true;
}

static bool send_packet(struct puppet *p, struct words *w) {
    struct host_promise promise = {.type = HOST_PROMISE_VOTE, .term = p->memory.status.term};
    const bool is_plain = words_take(w, "send"), is_message = words_take(w, "tell");
    if (words_take(w, "acknowledge")) promise.type = HOST_PROMISE_APPEND;
    else if (words_take(w, "pre-vote")) promise.type = HOST_PROMISE_PRE_VOTE;
    else if (!is_plain && !is_message && !words_take(w, "grant")) return false;
    const node_id target = words_node(w);
    if (is_message) {
        puppet_tell(p->host, target, w);
        return true;
    }
    if (promise.type == HOST_PROMISE_APPEND) promise.index = words_entry(w, &promise.index_term);
    else promise.candidate = words_take(w, "for") ? words_node(w) : target;
    if (words_take(w, "in")) promise.term = words_number(w, "");
    p->host->send(p->host, target, "", 0, nullptr, is_plain ? nullptr : &promise);
    return true;
}

static bool use_machine(struct host *h, struct words *w) {
    if (words_take(w, "apply")) {
        const uint64_t index = words_number(w, "");
        const struct command command = command_numbered(words_number(w, "c"));
        const enum host_verdict verdict = words_take(w, "void")        ? HOST_EXPIRED
                                          : words_take(w, "duplicate") ? HOST_DUPLICATE
                                                                       : HOST_EXECUTED;
        cr_assert_neq(command.size, 0, "a command must be proposed before it is applied");
        h->apply(h, index, command.bytes, command.size, verdict);
    } else if (words_take(w, "snapshot")) {
        const void *image = h->snapshot(h, &shared.image_size);
        cr_assert_leq(shared.image_size, IMAGE_SIZE);
        memcpy(shared.image, image, shared.image_size);
    } else if (words_take(w, "restore")) {
        h->restore(h, words_number(w, ""), shared.image, shared.image_size);
    } else if (words_take(w, "reply")) {
        const uint64_t request = command_numbered(words_number(w, "c")).id;
        h->reply(h, request, words_take(w, "refused") ? HOST_REFUSED : HOST_OK, 0);
    } else if (words_take(w, "refuse")) {
        h->reply(h, shared.transfer, HOST_REFUSED, 0);
    } else if (words_take(w, "serve")) {
        const enum host_outcome outcome = words_take(w, "by-lease") ? HOST_BY_LEASE : HOST_OK;
        h->reply(h, shared.read, outcome, words_take(w, "at") ? words_number(w, "") : 0);
    } else return false;
    return true;
}

static bool use_process(struct host *h, struct words *w) {
    if (words_take(w, "alarm")) h->set_timer(h, 1, words_time_us(w));
    else if (words_take(w, "timers"))
        for (uint64_t timer = words_number(w, ""); timer > 0; timer--) h->set_timer(h, timer, 1);
    else if (words_take(w, "exit")) h->exit(h);
    else if (words_take(w, "panic")) {
        h->panic(h, w->at + 1, "the history says so");
        w->at += strlen(w->at);
    } else return false;
    return true;
}

static void act(void *node) {
    struct puppet *p = node;
    p->memory.status.is_deferred = false;
    if (shared.acts == nullptr) return;
    shared.has_acted = true;
    for (struct words w = {shared.acts}; !words_are_over(&w);)
        if (!words_take(&w, ",") && !change_standing(p, &w) && !change_log(&p->memory, &w) &&
            !write_file(p, &w) && !send_packet(p, &w) && !use_machine(p->host, &w) &&
            !use_process(p->host, &w) && !puppet_answer(p->host, &w))
            words_reject(&w);
}

void puppet_direct(const char *acts) {
    shared.acts = acts;
    shared.has_acted = shared.awaits_sync = false;
}

bool puppet_has_acted(void) { return shared.has_acted; }

bool puppet_awaits_sync(void) { return shared.awaits_sync; }

/* ---- host.h ---- */

/* The statement `corrupt` flips a bit of the next indexes, which are otherwise 0. */
static void recover(struct puppet *p) {
    struct host_status *s = &p->memory.status;
    p->host->pread(p->host, p->file, &p->memory, sizeof p->memory, 0);
    static const uint64_t unused[HOST_NODE_MAX + 1];
    if (memcmp(s->next, unused, sizeof unused) != 0) {
        memset(s->next, 0, sizeof s->next);
        s->is_recovering = true;
        s->last = s->base;
    }
    memset(s->match, 0, sizeof s->match);
    s->role = HOST_FOLLOWER;
    s->commit = s->base;
    s->leader = s->transfer = 0;
    s->is_deferred = false;
}

static void *start(struct host *host, const struct host_config *config) {
    struct puppet *p = malloc(sizeof *p);
    cr_assert_not_null(p);
    memset(p, 0, offsetof(struct puppet, memory.entries));
    p->host = host;
    p->config = *config;
    p->file = host->open(host, "state", HOST_CREATE);
    if (node_set_has(config->voters, (node_id)config->id))
        p->memory.base_members.voters = config->voters;
    recover(p);
    if (p->memory.is_brittle) host->panic(host, "Brittle", "the file is unusable");
    if (!config->is_probe) act(p);
    return p;
}

static void status(void *node, struct host_status *out) {
    struct puppet *p = node;
    struct memory *m = &p->memory;
    const uint32_t variations = p->config.impl->variations;
    *out = m->status;
    if (!m->has_own_members)
        out->members = members_at(m, variations & HOST_MEMBERS_ON_APPLY ? out->commit : out->last);
    if (variations & HOST_UNKNOWN_COMMIT) out->commit = 0;
}

static void entry(void *node, uint64_t index, struct host_entry *out) {
    *out = *entry_at(&((struct puppet *)node)->memory, index);
}

static uint32_t leader(void *node, uint64_t *term) {
    const struct host_status *s = &((struct puppet *)node)->memory.status;
    *term = s->term;
    return s->leader;
}

static void propose(void *node, uint64_t request, const void *bytes, size_t size) {
    const uint64_t number = number_of(request_operation(request));
    cr_assert(number < COMMANDS_MAX && size <= COMMAND_SIZE);
    struct command *command = &shared.commands[number];
    *command = (struct command){.id = request, .size = size};
    memcpy(command->bytes, bytes, size);
    act(node);
}

static void on_read(void *node, uint64_t request) {
    shared.read = request;
    act(node);
}

static void kv_request(void *node, const struct host_kv_request *request) {
    puppet_note_request(request);
    act(node);
}

static void receive(void *node, uint32_t source, const void *bytes, size_t size) {
    (void)source, (void)bytes, (void)size;
    act(node);
}

static void on_number(void *node, uint64_t number) {
    (void)number;
    act(node);
}

static void change(void *node, uint64_t request, const struct host_members *wanted, bool is_joint) {
    (void)request, (void)wanted, (void)is_joint;
    act(node);
}

static void transfer(void *node, uint64_t request, uint32_t target) {
    (void)target;
    shared.transfer = request;
    act(node);
}

static void disconnected(void *node, uint32_t peer) {
    (void)peer;
    act(node);
}

struct host_impl puppet_reset(void) {
    memset(&shared, 0, sizeof shared);
    return (struct host_impl){.version = HOST_VERSION_EXTENDED,
                              .start = start,
                              .stop = free,
                              .receive = receive,
                              .timer = on_number,
                              .propose = propose,
                              .status = status,
                              .entry = entry,
                              .synced = on_number,
                              .compact = act,
                              .read = on_read,
                              .open_session = on_number,
                              .change = change,
                              .transfer = transfer,
                              .disconnected = disconnected,
                              .shutdown = act,
                              .kv_request = kv_request,
                              .leader = leader};
}
