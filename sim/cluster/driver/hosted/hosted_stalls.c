/* hosted_stalls.c - implements reach_place() of host.h.
 *
 * A stall that is chosen before its event nearly always hits a hot loop. This one is chosen as a task reaches
 * its place. Observers get it as an ACTION_STALL with that place before the event, which has the same effect:
 * the node reports only the first task of the event that gets there. */
#include "hosted_stalls.h"

#include "base/common/hash.h"
#include "hosted_state.h"

/* Returns how often all nodes have reported the place, including this time. */
static uint32_t count_visit(struct hosted *h, uint32_t place) {
    constexpr int PROBES_MAX = 64;
    for (uint32_t i = 0; i < PROBES_MAX; i++) {
        struct place_count *entry = &h->places[(place + i) % HOSTED_PLACES_MAX];
        if (entry->place == 0) entry->place = place;
        if (entry->place == place) return ++entry->visits;
    }
    return UINT16_MAX;
}

/* The probability falls with the square of the visits, down to a floor that leaves each common place a chance. It is
 * lower for the adversary, whose moves need a working cluster. A hash preselects the visits, so that a
 * place which only the first run of a process reaches shifts no choice. */
static bool is_candidate(const struct cluster *c, uint32_t place, uint64_t visits) {
    const uint64_t common = c->adversary.is_active ? 20 : 8;
    uint64_t words[] = {c->config.node_seed, place, visits};
    if (visits > common) visits = common;
    const uint64_t one_in = visits * (visits + 1) / 2 * c->config.rare_stalls;
    return (hash_words(0, words, sizeof words / sizeof words[0]) >> 32) % one_in == 0;
}

/* Crash during or just after the stall, while the disk holds a partial update. */
static void aim_crash(struct cluster *c, node_id id, uint64_t stall_us) {
    constexpr int PARTS = 8;
    constexpr int PARTS_AFTER = 4;
    const uint32_t parts = choice_take(c->choices, CHOICE_STALL_CRASH, id, 1 + PARTS + PARTS_AFTER);
    if (parts != 0) c->processes[id].crash_at_us = c->clock_us + stall_us * parts / PARTS;
    const uint64_t end_us = c->clock_us + stall_us * (PARTS + PARTS_AFTER) / PARTS;
    if (c->aftermath_us < end_us) c->aftermath_us = end_us;
}

static uint64_t reach_place(struct host *host, const char *text) {
    constexpr int LENGTHS = 6;
    constexpr int SHORTEST_PER_ELECTION = 8;
    struct instance *in = (struct instance *)host;
    struct cluster *c = in->owner;
    struct hosted *h = hosted_state(c);
    const node_id id = (node_id)in->config.id;
    if (!host->has_rare_stalls || text == nullptr || !stall_place_is_quotable(text)) return 0;
    const uint32_t place = stall_place_hash(text), visits = count_visit(h, place);
    if (!in->may_stall || host->schedule.stall_point != 0 || c->config.schedules == SCHEDULES_OFF)
        return 0;
    if (!is_candidate(c, place, visits)) return 0;
    const uint32_t length = choice_take(c->choices, CHOICE_RARE_STALL, id, 1 + LENGTHS);
    if (length == 0) return 0;
    const uint64_t stall_us = (uint64_t)(c->config.election_us_min / SHORTEST_PER_ELECTION)
                              << (length - 1);
    host->schedule.stall_point = place;
    host->schedule.stall_us = stall_us;
    c->action.stall = (struct action){.type = ACTION_STALL, .node = id, .at_us = c->clock_us};
    c->action.stall.u.stall_us = stall_us;
    c->action.stall.u.place = memcpy(h->stall_place, text, strlen(text) + 1);
    cluster_meet(c, MET_TASK_DELAY, node_bit(id));
    aim_crash(c, id, stall_us);
    return stall_us;
}

/* Probes, which have the id 0, do not count. */
void hosted_stalls_reset(struct cluster *c) {
    struct hosted *h = hosted_state(c);
    if (c->config.rare_stalls != 0) memset(h->places, 0, sizeof h->places);
    for (node_id id = 0; id <= cluster_count(c); id++) {
        struct instance *in = hosted_instance(c, id);
        in->owner = c;
        in->may_stall = false;
        in->calls.host.reach_place = reach_place;
        in->calls.host.has_rare_stalls = c->config.rare_stalls != 0 && id != 0;
        in->calls.host.have_faults_ended = false;
    }
}
