/* watchful.c - the core of raft/host/core.c, which notices when a requirement of host.h is broken.
 *
 * Three environment variables select its behaviour:
 *     WATCH     a requirement, as its number. The node panics when it sees that one broken.
 *     DECLARE   if set, the node also declares that requirement.
 *     BUG       if set, the node has a bug that legal runs reach. It panics with the same
 *               signature, so breaking the requirement is a shortcut that tempts the shrinker. */
#define raftsim_host inner
#include <raftsim/record_log.h>
#include <raftsim/sdk.h>

/* The head of each packet. The seed identifies the incarnation of its sender. */
struct stamp {
    uint64_t seed, number, pre_vote;
};

static struct watch {
    struct stamp sent, received[HOST_NODE_MAX + 1];
    uint64_t counts[HOST_NODE_MAX + 1]; /* The packets sent to each peer. */
    uint64_t named, members, changes;
} watches[HOST_NODE_MAX + 1];

static const void *add_stamp(uint32_t id, uint32_t to, const void *bytes, size_t size) {
    static unsigned char packet[sizeof(struct stamp) + HOST_BYTES_MAX];
    watches[id].sent.number = ++watches[id].counts[to];
    memcpy(packet, &watches[id].sent, sizeof(struct stamp));
    memcpy(packet + sizeof(struct stamp), bytes, size);
    return packet;
}

#define send(host, to, bytes, size, ...)                                                           \
    send(host, to, add_stamp(n->sim.config.id, to, bytes, size), sizeof(struct stamp) + size,      \
         __VA_ARGS__)
#include "core.c"
#undef raftsim_host

struct host_impl raftsim_host __attribute__((visibility("default")));
static uint32_t watched;
static bool has_bug;

static void panic(struct node *n) { n->sim.host->panic(n->sim.host, "injected", "injected"); }

static void require(struct node *n, uint32_t requirement, bool is_kept) {
    if (watched == requirement && !is_kept) panic(n);
}

/* The first start writes to one file without a sync, and then syncs another one. */
static void watch_files(struct node *n) {
    struct host *host = n->sim.host;
    const int unsynced = host->open(host, "unsynced", HOST_CREATE);
    const int synced = host->open(host, "synced", HOST_CREATE);
    if (host->size(host, synced) > 0) {
        require(n, HOST_NO_CRASHES, false);
        require(n, HOST_NO_POWER_LOSS, host->size(host, unsynced) > 0);
        return;
    }
    host->pwrite(host, unsynced, "x", 1, 0);
    host->pwrite(host, synced, "x", 1, 0);
    host->sync(host, synced);
}

static void *watchful_start(struct host *host, const struct host_config *config) {
    if (config->is_probe) return start(host, config);
    watches[config->id] = (struct watch){.sent = {config->seed, 0, config->pre_vote}};
    struct node *n = start(host, config);
    if (watched & (HOST_NO_CRASHES | HOST_NO_POWER_LOSS)) watch_files(n);
    require(n, HOST_TWO_VOTERS, __builtin_popcountll(config->voters) >= 2);
    require(n, HOST_EQUAL_OPTIONS, config->check_quorum);
    require(n, HOST_ALWAYS_PRE_VOTE, config->pre_vote);
    return n;
}

static struct watch *watch_members(struct node *n) {
    struct watch *w = &watches[n->sim.config.id];
    const uint64_t members = n->raft.members.voters | n->raft.members.learners;
    w->changes += w->members != 0 && members != w->members;
    w->members = members;
    w->named |= members;
    return w;
}

/* A lost packet is simplest to get by overtaking it. The other bugs need a second election. */
static bool meets_bug(struct node *n, bool has_gap) {
    if (watched == HOST_ORDERED_LINKS) return has_gap;
    const bool needs_changes = watched == HOST_FRESH_IDS;
    return n->raft.term >= 2 && (!needs_changes || watch_members(n)->changes >= 2);
}

static void watchful_receive(void *node, uint32_t from, const void *bytes, size_t size) {
    struct node *n = node;
    struct watch *w = watch_members(n);
    struct stamp stamp, *last = &w->received[from];
    memcpy(&stamp, bytes, sizeof stamp);
    require(n, HOST_ORDERED_LINKS, stamp.seed != last->seed || stamp.number > last->number);
    require(n, HOST_EQUAL_PRE_VOTE, stamp.pre_vote == n->sim.config.pre_vote);
    const bool has_gap = stamp.seed == last->seed && stamp.number > last->number + 1;
    *last = stamp;
    receive(n, from, (const char *)bytes + sizeof stamp, size - sizeof stamp);
    if (has_bug && meets_bug(n, has_gap)) panic(n);
}

static void watchful_change(void *node, uint64_t id, const struct host_members *wanted,
                            bool is_joint) {
    const struct watch *w = watch_members(node);
    const uint64_t added = (wanted->voters | wanted->learners) & ~w->members;
    require(node, HOST_FRESH_IDS, (added & w->named) == 0);
    require(node, HOST_TWO_VOTERS, __builtin_popcountll(wanted->voters) >= 2);
    change(node, id, wanted, is_joint);
}

__attribute__((constructor)) static void configure(void) {
    watched = getenv("WATCH") != NULL ? (uint32_t)atoi(getenv("WATCH")) : 0;
    has_bug = getenv("BUG") != NULL;
    raftsim_host = inner;
    raftsim_host.start = watchful_start;
    raftsim_host.receive = watchful_receive;
    raftsim_host.change = watched == HOST_NO_CRASHES ? NULL : watchful_change;
    if (watched == HOST_NO_CRASHES)
        raftsim_host.capabilities &= ~HOST_MEMBERSHIP; /* It restarts nodes. */
    if (getenv("DECLARE") != NULL) raftsim_host.requirements |= watched;
}
