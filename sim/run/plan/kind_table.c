/* kind_table.c - one row for each kind of run, and the choice of a seed's kind. */
#include "profile.h"

#include <string.h>

#include "draw.h"
#include "node/catalog/node_facts.h"

/* The needs of the node come first, because no option could meet them. */
enum need {
    NEED_STORE,
    NEED_REPLACEMENT,
    NEED_SNAPSHOTS,
    NEED_TCP,
    NEED_FILE_ERRORS,
    NEED_HIDDEN_LOGS,
    NEED_POWER_LOSS,
    NEED_STATED_SIZE,
    NEED_FIRST_OF_OPTIONS,
    NEED_SIZE = NEED_FIRST_OF_OPTIONS,
    NEED_DEFAULT_STEPS,
    NEED_WARM_UPS,
    NEED_TCP_MODEL,
    NEED_FILE_ERROR_SETTING,
    NEED_COUNT
};

static const char *const need_texts[NEED_COUNT] = {
    [NEED_STORE] = "a key-value store",
    [NEED_REPLACEMENT] = "an executable with leave and join",
    [NEED_SNAPSHOTS] = "a node of host.h with snapshots",
    [NEED_TCP] = "a node with TCP",
    [NEED_FILE_ERRORS] = "an executable that allows file errors",
    [NEED_HIDDEN_LOGS] = "a level below 2",
    [NEED_POWER_LOSS] = "a node that survives power losses",
    [NEED_STATED_SIZE] = "a description that allows 3 or more nodes",
    [NEED_SIZE] = "3 or more nodes",
    [NEED_DEFAULT_STEPS] = "the default steps",
    [NEED_WARM_UPS] = "a warm-up other than 0",
    [NEED_TCP_MODEL] = "a tcp-model other than simple",
    [NEED_FILE_ERROR_SETTING] = "file-errors other than off",
};

#define NEED(name) (1u << NEED_##name)
#define WARM_UP (NEED(WARM_UPS) | NEED(DEFAULT_STEPS))
#define TCP_FAULTS (NEED(TCP) | NEED(TCP_MODEL))
/* A smaller cluster has no quorum while one of its nodes is away. */
#define SPARE_VOTER (NEED(STATED_SIZE) | NEED(SIZE))
#define AIM(...)                                                                                   \
    .aim = {__VA_ARGS__},                                                                          \
    .aim_count = sizeof(enum coverage_point[]){__VA_ARGS__} / sizeof(enum coverage_point)

/* clang-format off */
const struct profile_row profile_table[PROFILE_COUNT] = {
    [PROFILE_CALM] = {"calm", "no faults; latencies and timeouts vary",
        draw_fixed, AIM(COVERAGE_ACKNOWLEDGED)},
    [PROFILE_LOSSY] = {"lossy", "packets are lost, duplicated and delayed",
        draw_fixed, AIM(COVERAGE_LOSS, COVERAGE_DELAY)},
    [PROFILE_SPLIT] = {"split", "partitions of all shapes form and heal",
        draw_fixed, AIM(COVERAGE_DROP_CUT, COVERAGE_HEAL)},
    [PROFILE_CRASHY] = {"crashy", "nodes crash, pause and stop, and disks hang, fail and are corrupted",
        draw_fixed, AIM(COVERAGE_CRASH, COVERAGE_PAUSE)},
    [PROFILE_SWARM] = {"swarm", "each seed picks its own faults, probabilities and settings; some have no clients, "
        "because commands can hide missing heartbeats",
        draw_swarm, .share = {750, 1520, 1520}, .phase_quarters = 1, AIM(COVERAGE_DROP_CUT, COVERAGE_CRASH)},
    [PROFILE_READS] = {"reads", "leaders are cut off from the other nodes while clients read; a quarter of the seeds "
        "each add membership changes, restarts of voters, or late and duplicated packets without leases",
        draw_reads, .share = {750, 1520, 1520}, AIM(COVERAGE_DROP_CUT, COVERAGE_ELECTION, COVERAGE_READ_SERVED)},
    [PROFILE_CHANGES] = {"changes", "membership changes overlap with frequent leader changes and snapshots or long isolations",
        draw_changes, .share = {560, 1140, 1140}, AIM(COVERAGE_DROP_CUT, COVERAGE_DEPOSED, COVERAGE_CHANGE)},
    [PROFILE_LOAD] = {"load", "fast clients fill logs, in runs four times as long, while nodes crash or hang as they write "
        "snapshots; in a quarter of the seeds, a snapshot of 100 to 400 chunks takes longer to send than the interval "
        "between compactions",
        draw_load, .share = {380, 760, 760}, AIM(COVERAGE_CRASH, COVERAGE_SNAPSHOT_INSTALLED)},
    [PROFILE_INDEPENDENT] = {"independent", "all settings and fault rates vary independently, so that every fault meets "
        "every feature; one seed in 32 uses all 63 ids, unless --set spares=3 prevents that",
        draw_independent, .share = {560, 1140, 1140}, .phase_quarters = 3, AIM(COVERAGE_DROP_CUT, COVERAGE_CRASH)},
    [PROFILE_ADVERSARY] = {"adversary", "the kinds that build rare histories on purpose: moves, and below level 2 also rounds and pairs",
        .draw = nullptr},
    [PROFILE_MIXED] = {"mixed", "the default: swarm, reads, changes, load, independent, and each later kind that suits the node",
        .draw = nullptr},
    [PROFILE_MOVES] = {"moves", "chosen nodes are elected, get requests, compact and restart, while only chosen peers react, "
        "so that logs often conflict; below level 2, nodes are also left behind until they need a snapshot",
        draw_moves, .share = {2300, 2540, 3820}, .is_adversary = true, AIM(COVERAGE_DROP_CUT, COVERAGE_ACKNOWLEDGED, COVERAGE_TRUNCATED)},
    [PROFILE_ROUNDS] = {"rounds", "the leader is cut off or crashes, and each acknowledged write begins another such round; "
        "some replies arrive only when their target is a candidate or the leader again",
        draw_rounds, .needs = NEED(HIDDEN_LOGS),
        .share = {2700, 860, 0}, .is_adversary = true, AIM(COVERAGE_LATE_VOTE, COVERAGE_LATE_ACKNOWLEDGEMENT)},
    [PROFILE_PAIRS] = {"pairs", "rounds in which a node is killed before a sync, restarts, and loses power before its next "
        "sync; the next quorum then needs that node",
        draw_pairs, .needs = NEED(HIDDEN_LOGS) | NEED(POWER_LOSS),
        .share = {1900, 420, 0}, .is_adversary = true, AIM(COVERAGE_PAIR, COVERAGE_PAIR_QUORUM)},
    [PROFILE_WARM_UP] = {"warm-up", "thousands of commands precede the faults of swarm",
        draw_warm_up, .needs = WARM_UP,
        .share = {25, 25, 25}, .first_seed = 150, AIM(COVERAGE_WARM_UP)},
    [PROFILE_LATE_WARM_UP] = {"late-warm-up", "thousands of commands follow a long series of partitions",
        draw_late_warm_up, .needs = WARM_UP,
        .share = {25, 25, 25}, .first_seed = 350, AIM(COVERAGE_DROP_CUT, COVERAGE_WARM_UP)},
    [PROFILE_ABSENCE] = {"absence", "one follower misses hundreds of commands",
        draw_absence, .needs = WARM_UP | SPARE_VOTER,
        .share = {50, 50, 50}, .first_seed = 50, AIM(COVERAGE_WARM_UP_AWAY, COVERAGE_WARM_UP)},
    [PROFILE_FILL] = {"fill", "a store gets 2,100 keys while a follower is away, compacts, and restarts its leader",
        draw_fill, .needs = NEED(STORE) | WARM_UP | SPARE_VOTER,
        .share = {50, 50, 50}, .first_seed = 21, AIM(COVERAGE_WARM_UP_AWAY, COVERAGE_WARM_UP, COVERAGE_FULL_STORE_READ)},
    [PROFILE_HOT_KEY] = {"hot-key", "fast clients of a store write one key hundreds of times, with a few crashes",
        draw_hot_key, .needs = NEED(STORE),
        .share = {100, 100, 100}, .first_seed = 35, AIM(COVERAGE_HOT_KEY)},
    [PROFILE_SILENCE] = {"silence", "TCP connections fall silent, in half of the seeds as the only fault",
        draw_silence, .needs = TCP_FAULTS,
        .share = {500, 1000, 1000}, AIM(COVERAGE_SILENCE)},
    [PROFILE_LONG_OUTAGE] = {"long-outage", "a node with TCP is cut off for minutes, under the faults of swarm",
        draw_long_outage, .needs = TCP_FAULTS,
        .share = {500, 1000, 1000}, AIM(COVERAGE_LONG_OUTAGE)},
    [PROFILE_LARGE_SNAPSHOT] = {"large-snapshot", "a follower needs a snapshot of more than 4 MiB",
        draw_large_snapshot, .needs = NEED(SNAPSHOTS) | WARM_UP | SPARE_VOTER,
        .share = {5, 5, 5}, .first_seed = 900, AIM(COVERAGE_SNAPSHOT_INSTALLED)},
    [PROFILE_REPLACEMENT] = {"replacement", "a member of a server leaves, loses its disk and joins again, often while another "
        "node is away, and may then become the leader; half of the seeds also have the faults of swarm",
        draw_replacement, .needs = NEED(REPLACEMENT) | SPARE_VOTER,
        .share = {1500, 0, 0}, AIM(COVERAGE_MEMBER_REPLACED)},
    [PROFILE_DISK_ERRORS] = {"disk-errors", "an executable's reads, writes and syncs fail, and its disk fills up, also while it "
        "starts; a quarter of the seeds also have the faults of swarm",
        draw_disk_errors, .needs = NEED(FILE_ERRORS) | NEED(FILE_ERROR_SETTING),
        /* Any 30 consecutive seeds must have this kind. It would have the first seed of absence, so it takes the next. */
        .share = {1000, 0, 0}, .first_seed = 51, AIM(COVERAGE_FILE_ERROR)},
    [PROFILE_SLOW_LINKS] = {"slow-links", "all links, or one, are as slow as the fault model allows, also in the liveness phase; "
        "followers are away in turns, or else the seed has the faults of swarm",
        draw_slow_links, .share = {1200, 500, 400}, AIM(COVERAGE_ACKNOWLEDGED, COVERAGE_CRASH)},
};
/* clang-format on */

bool profile_find(const char *name, enum profile *out) {
    for (int i = 0; i < PROFILE_COUNT; i++) {
        if (strcmp(profile_table[i].name, name) != 0) continue;
        *out = (enum profile)i;
        return true;
    }
    return false;
}

/* ---- the kind of a seed ---- */

static bool is_met(enum need need, const struct profile_request *r) {
    const struct node_impl *impl = r->impl;
    switch (need) {
    case NEED_STORE: return profile_node(r, node_is_store);
    case NEED_REPLACEMENT: return impl != nullptr && node_facts(impl)->replaces_members;
    case NEED_SNAPSHOTS: return profile_node(r, node_installs_snapshots);
    case NEED_TCP: return r->has_tcp_faults || profile_node(r, node_is_server);
    case NEED_FILE_ERRORS:
        return impl != nullptr && node_facts(impl)->is_supervised &&
               node_has(impl, HOST_FILE_ERRORS);
    case NEED_HIDDEN_LOGS: return r->hides_logs;
    case NEED_POWER_LOSS:
        return impl == nullptr || !node_requires(impl, HOST_NO_CRASHES | HOST_NO_POWER_LOSS);
    case NEED_STATED_SIZE:
        return impl == nullptr || node_facts(impl)->nodes_max == 0 ||
               node_facts(impl)->nodes_max >= PLAN_USUAL_NODES;
    case NEED_SIZE: return r->nodes_max >= PLAN_USUAL_NODES;
    case NEED_DEFAULT_STEPS: return has_default_steps(r);
    case NEED_WARM_UPS: return !r->lacks_warm_ups;
    case NEED_TCP_MODEL: return r->has_tcp_faults;
    case NEED_FILE_ERROR_SETTING: return !r->lacks_file_errors;
    case NEED_COUNT: break;
    }
    assert(false);
    return false;
}

struct unmet_need profile_unmet_need(const struct profile_request *request, enum profile kind) {
    for (enum need need = 0; profile_table[kind].needs >> need != 0; need++)
        if ((profile_table[kind].needs >> need & 1) && !is_met(need, request))
            return (struct unmet_need){need_texts[need], need >= NEED_FIRST_OF_OPTIONS};
    return (struct unmet_need){0};
}

static bool suits(const struct profile_request *request, enum profile kind) {
    return profile_unmet_need(request, kind).text == nullptr;
}

static bool is_allowed(const struct profile_request *request, enum profile kind) {
    return suits(request, kind) &&
           (profile_table[kind].is_adversary || request->profile != PROFILE_ADVERSARY);
}

/* The shares divide the range of `position` among the kinds. */
static enum profile kind_at(enum level level, uint64_t position) {
    uint64_t total = 0;
    for (int i = 0; i < PROFILE_COUNT; i++) total += profile_table[i].share[level];
    enum profile kind = 0;
    for (uint64_t rest = (position >> 32) * total >> 32; rest >= profile_table[kind].share[level];
         kind++)
        rest -= profile_table[kind].share[level];
    return kind;
}

/* The multiples of the golden ratio are spread evenly, so even a few consecutive seeds, or those of a
 * shard, have each kind in about its share. */
enum profile profile_of(const struct profile_request *request, uint64_t seed) {
    const uint64_t golden_ratio = 0x9e3779b97f4a7c15u;
    if (profile_table[request->profile].draw != nullptr && suits(request, request->profile))
        return request->profile;
    for (int i = 0; i < PROFILE_COUNT && seed != 0; i++)
        if (profile_table[i].first_seed == seed && is_allowed(request, (enum profile)i))
            return (enum profile)i;
    const enum level level = request->hides_roles  ? LEVEL_CALLS
                             : request->hides_logs ? LEVEL_ROLE
                                                   : LEVEL_LOG;
    enum profile kind = kind_at(level, seed * golden_ratio);
    for (uint64_t random = ~seed; !is_allowed(request, kind);)
        kind = kind_at(level, random_next(&random));
    return kind;
}
