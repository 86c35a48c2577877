/* node_text.c - formats the values of node_text.h. */
#include "node_text.h"

#include <string.h>

#include "base/common/node_set.h"
#include "base/common/text.h"
#include "cluster/world/command.h"

/* One line of evidence has room for two lists of this length. */
constexpr size_t NODE_LIST_LENGTH_MAX = 100;

static void add_node_ranges(struct text *t, node_set set) {
    constexpr size_t ROOM = sizeof ", n10..n20 and 10 others";
    while (set != 0 && t->length + ROOM <= NODE_LIST_LENGTH_MAX) {
        const node_id first = node_set_first(set);
        node_id last = first;
        while (last < NODE_MAX && node_set_has(set, last + 1)) last++;
        set &= ~node_set_up_to(last);
        text_add(t, "%sn%u", t->length == 0 ? "" : set == 0 ? " and " : ", ", first);
        if (last > first) text_add(t, "..n%u", last);
    }
    const uint32_t rest = node_set_count(set);
    if (rest > 0) text_add(t, " and %u other%s", rest, rest == 1 ? "" : "s");
}

struct node_text nodes_text(node_set set) {
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    if (set == 0) text_add(&t, "none");
    node_set rest = set;
    FOR_EACH_NODE (id, set) {
        rest &= ~node_bit(id);
        text_add(&t, "%sn%u", t.length == 0 ? "" : rest == 0 ? " and " : ", ", id);
    }
    if (t.length <= NODE_LIST_LENGTH_MAX) return out;
    t = text_begin(out.text, sizeof out.text);
    add_node_ranges(&t, set);
    return out;
}

struct node_text unnamed_text(uint64_t operation) {
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    const unsigned long long number = number_of(operation);
    if (client_of(operation) != CLIENT_PRELOADED)
        text_add(&t, "c%u.%llu", client_of(operation), number);
    else
        text_add(&t, "%llu/%llu", number >> PRELOADED_INDEX_BITS,
                 number % (1 << PRELOADED_INDEX_BITS));
    return out;
}

struct node_text vote_text(node_id vote) {
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    if (vote == 0) text_add(&t, "no vote");
    else text_add(&t, "a vote for n%u", vote);
    return out;
}

static void add_group(struct text *t, const char *name, node_set set) {
    if (set == 0) return;
    text_add(t, "%s%s", t->length > 1 ? ", " : "", name);
    FOR_EACH_NODE (id, set) text_add(t, " n%u", id);
}

struct node_text members_text(const struct node_members *members) {
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    text_add(&t, "{");
    add_group(&t, "voters", members->voters);
    add_group(&t, "outgoing", members->outgoing);
    add_group(&t, "learners", members->learners);
    text_add(&t, "}");
    return out;
}

struct node_text seconds_text(uint64_t time_us) {
    struct node_text out;
    struct text t = text_begin(out.text, sizeof out.text);
    text_add_seconds(&t, time_us);
    return out;
}

const char *role_text(enum node_role role) {
    static const char *const roles[] = {[NODE_FOLLOWER] = "follower",
                                        [NODE_PRECANDIDATE] = "pre-candidate",
                                        [NODE_CANDIDATE] = "candidate",
                                        [NODE_LEADER] = "leader"};
    return roles[role];
}

void crash_add_text(struct text *t, node_id id, bool is_exit, uint64_t count, const char *lost) {
    text_add(t, "n%u %s, and lost ", id, is_exit ? "exited" : "crashed");
    if (count == 0) text_add(t, "no write");
    else if (lost[0] != 0) text_add(t, "unsynced changes of its files: %s", lost);
    else text_add(t, "%llu unsynced write%s", (unsigned long long)count, count == 1 ? "" : "s");
}

bool panic_repeats_kind(const char *kind, const char *message) {
    constexpr int QUOTED_MIN = 12; /* Later characters may differ, since a kind has no numbers. */
    const char *quote = strstr(kind, ": ");
    if (quote != nullptr && strlen(quote + 2) >= QUOTED_MIN &&
        strncmp(message, quote + 2, QUOTED_MIN) == 0)
        return true;
    static const char exits[] = "the server exits with ";
    if (strncmp(message, exits, strlen(exits)) == 0) return true;
    return strchr(kind, '%') != nullptr || strncmp(message, kind, strlen(kind)) == 0;
}
