/* benchmark_table.c - the activities and the conditions. Their times are for election timeouts of 150 to 300 ms. */
#include "benchmark_table.h"

#include <assert.h>

#include "base/common/text.h"

/* clang-format off */

/* A client gives a request several election timeouts, and then sends its next one. */
#define AWAIT_WRITE(command) "run until acknowledged \"" command "\" within 1s\n"
#define AWAIT_READ(read, command) "run until read " read " \"" command "\" within 1s\n"
#define PROPOSE(node, command) "propose " node " \"" command "\"\n"
#define WRITE(node, command) PROPOSE(node, command) AWAIT_WRITE(command)
#define SET_UP_WRITE(node, command) PROPOSE(node, command) "expect acknowledged \"" command "\" within 2s\n"
#define SET_UP_READ(node) "read " node " first\nexpect read first \"x=1\" within 2s\n"
#define AWAIT_RETURN "expect applied n3 has \"y=1\" within 30s\n"
/* The rival misses an entry, and all followers forget their leader at once, so that `new` is the first who can win. The old leader
 * keeps running, and learns of the new one afterwards. */
#define REPLACE(old, new, rival, command) \
    "cut " old " -- " rival "\n" SET_UP_WRITE(old, command) "isolate " old "\ntimeout all\ndrop all\n" \
    "elect " new "\nheal\nrun 300ms\n"

static const struct benchmark_activity activities[BENCHMARK_ACTIVITY_COUNT] = {
    {"writes", "The leader commits one command after another, and then several at once", 0, .has_fast_links = true,
     .steps = {{24, WRITE("n1", "y=$")}, {4, PROPOSE("n1", "z=$")}, {4, AWAIT_WRITE("z=$")}},
     .refusals = 4},

    {"reads", "The leader serves one read after another, and then several at once", 1, .has_fast_links = true,
     .needs = "a leader that serves reads", .probe = SET_UP_READ("n1"),
     .steps = {{1, WRITE("n1", "y=1")}, {24, "read n1 r$\n" AWAIT_READ("r$", "y=1")},
               {4, "read n1 s$\n"}, {4, AWAIT_READ("s$", "y=1")}},
     .round_trips = 29},

    {"follower-writes", "A follower forwards one command after another, and then several at once", 1, .has_fast_links = true,
     .needs = "a follower that forwards commands", .probe = SET_UP_WRITE("n3", "x=2"),
     .steps = {{16, WRITE("n3", "y=$")}, {4, PROPOSE("n3", "z=$")}, {4, AWAIT_WRITE("z=$")}},
     .round_trips = 40, .is_forwarded = true},

    /* Each of the first reads needs a commit index that the follower has yet to learn. */
    {"follower-reads", "A follower serves a read after each command, and then several at once", 1, .has_fast_links = true,
     .needs = "a follower that serves reads", .probe = SET_UP_READ("n3"),
     .steps = {{12, WRITE("n1", "y=$") "read n3 r$\n" AWAIT_READ("r$", "y=$")},
               {4, "read n3 s$\n"}, {4, AWAIT_READ("s$", "y=12")}},
     .round_trips = 44, .is_forwarded = true},

    {"stream", "The leader commits a stream of commands, and compacts its log", 2,
     .settings = "set window 256\nset compact-after 16\n",
     .steps = {{64, "after 5ms " PROPOSE("n1", "y=$")}, {64, AWAIT_WRITE("y=$")}},
     .may_overload = true},

    /* The follower rejects the appends of the new commands. It may time out before the leader reaches it. */
    {"catch-up", "A follower returns after a long absence, and lacks many entries", 1, .has_spare_voters = true,
     .settings = "set window 256\n",
     .absence = "crash n3\nload n1 128\nrun 2s\n" WRITE("n1", "y=1") "run 2s\n",
     .steps = {{1, "restart n3\n"}, {8, PROPOSE("n1", "z=$")}, {1, AWAIT_RETURN}, {8, AWAIT_WRITE("z=$")}},
     .elections = 1, .timeouts = 1, .round_trips = 128, .may_overload = true},

    /* The last leader searches for the conflict from the end of its own log. */
    {"repair", "A deposed leader returns with a long tail of conflicting entries", 2, .has_spare_voters = true,
     .needs = "n3, n2 and then n1 as the leaders",
     .history = REPLACE("n1", "n3", "n2", "v=1") "isolate n3\nload n3 48\ncrash n3\nheal\n"
                "timeout all\ndrop all\nelect n2\nrun 200ms\nload n2 48\nrun 200ms\n"
                REPLACE("n2", "n1", "n4", "v=2") SET_UP_WRITE("n1", "y=1"),
     .steps = {{1, "restart n3\n" AWAIT_RETURN}},
     .elections = 1, .timeouts = 2, .round_trips = 48},

    /* A library may read its file byte by byte, and a program can make only 100,000 calls in one event. */
    {"snapshot", "A follower catches up from a large snapshot", 1, .has_spare_voters = true,
     .settings = "set compact-after 16\nset snapshot 100000\nset chunk 1000\n",
     .costly_settings = "set compact-after 16\nset snapshot 16000\nset chunk 160\n",
     .absence = "crash n3\nload n1 24\nrun 200ms\n" WRITE("n1", "y=1") "snapshot all\nrun 200ms\n",
     .steps = {{1, "restart n3\n" AWAIT_RETURN}},
     .elections = 1, .timeouts = 2, .round_trips = 100},

    {"transfer", "The leader transfers its leadership", 1,
     .steps = {{1, "transfer n1 -> n3\nrun until leader n3 within 1s\nrun until leader any within 30s\n"
                   WRITE("leader", "y=1")}},
     .elections = 1, .round_trips = 16, .is_forwarded = true},

    /* Votes may split, and a second candidate may win before it hears of the first. */
    {"election", "The cluster replaces its crashed leader", 2, .has_spare_voters = true,
     .steps = {{1, "crash n1\nrun until leader any within 30s\n" WRITE("leader", "y=1")}},
     .elections = 1, .timeouts = 3, .round_trips = 4},

    /* A member that is away lacks these entries all the time. A node that takes commands only at its ticks still has to store
     * them after `load`, which is slow on slow disks. */
    {"idle", "The cluster has nothing to do", 1,
     .absence = "load n1 64\nrun 3s\n",
     .steps = {{1, "run 2s\n"}}}};

static const char minority[] = "a faulty minority impairs the service";

static const struct benchmark_condition conditions[BENCHMARK_CONDITION_COUNT] = {
    {"", "in a healthy cluster", 0, .symptom = "a healthy cluster serves badly"},

    /* These strike n2, without which the cluster still has a quorum. */
    {"crashed", "while a member is down", 2, minority, .onset = "crash n2\n"},
    {"silent", "while a member is cut off", 1, minority, .onset = "isolate n2\n"},
    {"paused", "while a member is paused", 2, minority, .onset = "pause n2\n"},
    {"slow", "while a member has slow links", 2, minority, .onset = "latency n2 -- rest 50ms..55ms\n"},
    {"lossy", "while a member loses packets", 2, minority, .onset = "loss n2 -- rest 5%\n"},
    {"recovered", "while a member is down, and another has just recovered", 2, minority,
     .history = "crash n3\n" SET_UP_WRITE("n1", "x=3") "run 2s\nrestart n3\nexpect converged within 30s\n"
                SET_UP_WRITE("n1", "x=4"),
     .onset = "crash n2\n"},
    {"failed-transfer", "after a transfer to a member that is down", 2, minority,
     .onset = "crash n2\ntransfer n1 -> n2\n"},

    /* n1 leads for the second time, so it may remember too much of its first term. */
    {"failover", "just after a failover", 1, "a failover has a lasting cost",
     .last = "setup \"n2 and then n1 as the leaders\"\n" REPLACE("n1", "n2", "n3", "w=1")
             REPLACE("n2", "n1", "n3", "w=2") SET_UP_WRITE("n1", "x=5") "end setup\n"},

    /* These strike every member. */
    {"slow-links", "over slow links", 2, "slow links cost more than their latency",
     .last = "latency 25ms..30ms\n", .slowdown = 8, .fast_slowdown = 46},
    {"lossy-links", "over links that lose packets", 1, "a lost packet costs more than a timeout",
     .last = "loss 5%\n", .loss_percent = 5},
    {"slow-disks", "on slow disks", 2, "slow disks cost more than their syncs",
     .settings = "set sync-time 10ms..11ms\n", .slowdown = 10, .fast_slowdown = 10}};

/* clang-format on */

const struct benchmark_activity *benchmark_activity(size_t index) {
    assert(index < BENCHMARK_CELL_COUNT);
    return &activities[index / BENCHMARK_CONDITION_COUNT];
}

const struct benchmark_condition *benchmark_condition(size_t index) {
    assert(index < BENCHMARK_CELL_COUNT);
    return &conditions[index % BENCHMARK_CONDITION_COUNT];
}

uint32_t benchmark_nodes(const struct node_impl *impl, size_t index) {
    return benchmark_activity(index)->has_spare_voters && node_fits_cluster(impl, 5) ? 5 : 3;
}

struct benchmark_name benchmark_name(size_t index) {
    struct benchmark_name name;
    struct text t = text_begin(name.text, sizeof name.text);
    if (index >= BENCHMARK_CELL_COUNT)
        text_add(&t, "%s", benchmark_files[index - BENCHMARK_CELL_COUNT].name);
    else if (index == benchmark_healthy(index)) text_add(&t, "%s", benchmark_activity(index)->name);
    else text_add(&t, "%s-%s", benchmark_activity(index)->name, benchmark_condition(index)->name);
    assert(!t.is_cut);
    return name;
}

bool benchmark_is_costly(const struct node_impl *impl) {
    constexpr int CHEAP_EVENT_US = 25;
    return node_facts(impl)->event_cost_us > CHEAP_EVENT_US || node_is_server(impl);
}

bool benchmark_is_selected(const struct node_impl *impl, size_t index) {
    constexpr int RANKS_MAX = 2;
    if (index >= BENCHMARK_CELL_COUNT) return true;
    const struct benchmark_activity *activity = benchmark_activity(index);
    const struct benchmark_condition *condition = benchmark_condition(index);
    if (activity->has_spare_voters && !node_fits_cluster(impl, 5) && condition->onset != nullptr)
        return false;
    return !benchmark_is_costly(impl) || activity->rank + condition->rank <= RANKS_MAX;
}

size_t benchmark_cell_count(const struct node_impl *impl) {
    size_t count = 0;
    for (size_t i = 0; i < BENCHMARK_CELL_COUNT; i++) count += benchmark_is_selected(impl, i);
    return count;
}
