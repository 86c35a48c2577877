/* growth.c - the gains that count for each resource, and their words. */
#include "growth.h"

#include <assert.h>
#include <string.h>

#define KIB UINT64_C(1024)
#define MIB (KIB * KIB)
#define PER_TIMEOUT ((uint64_t)TRAFFIC_TIMEOUTS)

/* Each large count is half of the lowest limit that raftsim has for it. */
static const struct resource_row {
    const char *noun;
    uint64_t noise, large; /* Gains over three windows. */
    bool is_size, is_traffic;
} resources[RESOURCE_COUNT] = {
    [RESOURCE_THREADS] = {"threads", 8, .large = 512},
    [RESOURCE_SOCKETS] = {"open sockets", 8, .large = 128},
    [RESOURCE_DESCRIPTORS] = {"open descriptors", 8, .large = 128},
    [RESOURCE_TIMERS] = {"timers", 8, .large = 2048},
    [RESOURCE_FILES] = {"files", 8, .large = 512},
    [RESOURCE_DISK] = {"used disk space", 4 * KIB, 32 * MIB, .is_size = true},
    [RESOURCE_HEAP] = {"allocated memory", 32 * KIB, 64 * MIB, .is_size = true},
    [RESOURCE_RESIDENT] = {"resident memory", 64 * KIB, 256 * MIB, .is_size = true},
    [RESOURCE_COLLECTED] = {"writable memory", 64 * MIB, 1024 * MIB, .is_size = true},
    [RESOURCE_PACKETS] = {"packets per second", 2 * PER_TIMEOUT, 64 * PER_TIMEOUT,
                          .is_traffic = true},
    [RESOURCE_BYTES] = {"bytes sent per second", 64 * PER_TIMEOUT, (MIB * PER_TIMEOUT),
                        .is_size = true, .is_traffic = true}};

void growth_add(struct growth *g, const struct usage *level) {
    memmove(g->levels, g->levels + 1, sizeof g->levels - sizeof *level);
    g->levels[GROWTH_LEVELS - 1] = *level;
    g->count++;
}

/* ---- the rule ---- */

static uint64_t gain(const struct growth *g, enum resource r, int from, int to) {
    const uint64_t before = g->levels[from].amounts[r], after = g->levels[to].amounts[r];
    return after > before ? after - before : 0;
}

static uint64_t at_least(uint64_t value, uint64_t least) { return value > least ? value : least; }

/* An array may double twice in one window and once in the next, which gains only a third more. */
static bool keeps_rate(const struct growth *g, enum resource r) {
    return g->count >= GROWTH_LEVELS && gain(g, r, 0, 1) > 0 && gain(g, r, 1, 2) > 0 &&
           4 * gain(g, r, 2, 3) >= 5 * gain(g, r, 1, 2);
}

/* Traffic varies with the phases of timers, so its gains must also be large beside its level. */
enum growth_state growth_judge(const struct growth *g, enum resource r, uint32_t windows_left) {
    const uint64_t base = resources[r].is_traffic ? g->levels[0].amounts[r] : 0;
    const uint64_t noise = at_least(resources[r].noise, base / 2);
    const uint64_t large = at_least(resources[r].large, 7 * base);
    assert(windows_left < 63);
    if (keeps_rate(g, r) && gain(g, r, 0, 3) >= large) return GROWTH_LARGE;
    if (keeps_rate(g, r) && gain(g, r, 0, 3) >= noise) return GROWTH_STEADY;
    return gain(g, r, 2, 3) >= at_least(noise >> (windows_left + 1), 1) ? GROWTH_POSSIBLE
                                                                        : GROWTH_NONE;
}

/* ---- words ---- */

const char *growth_noun(enum resource r) { return resources[r].noun; }

static void add_amount(struct text *t, double amount, bool is_size) {
    const char *unit = is_size ? " bytes" : "";
    if (is_size && amount >= 10 * MIB) amount /= MIB, unit = " MiB";
    else if (is_size && amount >= 10 * KIB) amount /= KIB, unit = " KiB";
    text_add(t, amount >= 10 ? "%.0f%s" : "%.2g%s", amount, unit);
}

void growth_add_text(struct text *t, const struct growth *g, enum resource r, uint64_t span_us,
                     uint64_t election_us) {
    const struct resource_row *row = &resources[r];
    const double scale = row->is_traffic ? 1e6 / (double)(election_us * TRAFFIC_TIMEOUTS) : 1;
    const double first = scale * (double)g->levels[0].amounts[r];
    const double last = scale * (double)g->levels[GROWTH_LEVELS - 1].amounts[r];
    const double seconds = (double)span_us / 1e6, rate = (last - first) / seconds;
    text_add(t, "from ");
    add_amount(t, first, row->is_size);
    text_add(t, " to ");
    add_amount(t, last, row->is_size);
    text_add(t, " in ");
    add_amount(t, seconds, false);
    text_add(t, " s, by ");
    add_amount(t, rate >= 1 ? rate : 60 * rate, row->is_size);
    text_add(t, " each %s", rate >= 1 ? "second" : "minute");
}
