/* register.c - searches for an order of the calls, and reduces those that have none. */
#include "register.h"

#include <string.h>

#include "base/common/hash.h"

static bool writes(const struct register_call *c) { return register_step(KV_ABSENT, c).writes; }

static bool accepts(const struct register_call *c, uint32_t value) {
    return register_step(value, c).is_legal;
}

/* True if the call tells this value from its neighbour, and thus from any other. */
static bool mentions(const struct register_call *c, uint32_t value) {
    return c->expected == value && accepts(c, value) != accepts(c, value + 1);
}

static bool needs(const struct register_call *c, uint32_t value) {
    return mentions(c, value) && accepts(c, value);
}

/* ---- the search ---- */

static bool is_done(const struct register_state *state, uint32_t i) {
    return (state->done[i / 64] >> i % 64 & 1) != 0;
}

static void set_done(struct register_state *state, uint32_t i) {
    state->done[i / 64] |= (uint64_t)1 << i % 64;
}

/* What the calls demand of the one that takes effect next. */
struct bounds {
    uint64_t deadline; /* It must have begun before this; UINT64_MAX: no required call is left. */
    uint64_t revision_above, revision_max;
    bool must_keep;  /* A required call needs the present value, which can never return. */
    uint32_t keeper; /* One such call. */
};

static struct bounds bounds_of(const struct register_search *s,
                               const struct register_state *state) {
    struct bounds b = {.deadline = UINT64_MAX, .revision_max = UINT64_MAX};
    for (uint32_t i = 0; i < s->count; i++) {
        const struct register_call *c = &s->calls[i];
        if (is_done(state, i) && c->revision > b.revision_above) b.revision_above = c->revision;
        if (is_done(state, i) || c->is_optional) continue;
        if (c->ended < b.deadline) b.deadline = c->ended;
        if (c->revision != 0 && c->revision < b.revision_max) b.revision_max = c->revision;
        if (s->allows_repeats || state->value == KV_ABSENT || !needs(c, state->value)) continue;
        b.must_keep = true;
        b.keeper = i;
    }
    return b;
}

/* A read changes nothing, so no order is lost if it takes effect as soon as it can. Only calls that began
 * earlier can hold it back. Returns true if there was such a read. */
static bool take_reads(const struct register_search *s, struct register_state *state) {
    bool has_taken = false;
    uint64_t deadline = UINT64_MAX;
    for (uint32_t i = 0; i < s->count && s->calls[i].begun < deadline; i++) {
        const struct register_call *c = &s->calls[i];
        if (is_done(state, i) || c->is_optional) continue;
        if (!writes(c) && accepts(c, state->value)) {
            set_done(state, i);
            has_taken = true;
        } else if (c->ended < deadline) {
            deadline = c->ended;
        }
    }
    return has_taken;
}

/* Returns the place of the state in the cache, or the free one where it belongs. */
static struct register_state *find_state(struct register_search *s,
                                         const struct register_state *state) {
    for (uint64_t hash = XXH64(state->done, sizeof state->done, state->value);; hash++) {
        struct register_state *slot = &s->cache[hash % (sizeof s->cache / sizeof s->cache[0])];
        if (slot->search != state->search || memcmp(slot, state, sizeof *state) == 0) return slot;
    }
}

/* Optional deletes that have begun are interchangeable, and so are such writes whose values no call
 * mentions. Returns a bit for each of these two classes, or 0. */
static uint32_t class_of(const struct register_search *s, const struct register_call *c) {
    if (!c->is_optional || c->effect != REGISTER_WRITE || c->revision != 0) return 0;
    if (c->value == KV_ABSENT) return 1;
    for (uint32_t i = 0; i < s->count; i++)
        if (mentions(&s->calls[i], c->value)) return 0;
    return 2;
}

/* An optional write that is overwritten unseen could as well be left out, so only a read or a swap may
 * follow it. That also holds for one that will be repeated. So the recursion keeps taking calls. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static enum register_verdict search(struct register_search *s, struct register_state state,
                                    bool follows_optional) {
    const bool needs_swap = !take_reads(s, &state) && follows_optional;
    const struct bounds b = bounds_of(s, &state);
    if (b.deadline == UINT64_MAX) return REGISTER_LINEARIZABLE;
    if (s->state_count > 0 && find_state(s, &state)->search == state.search)
        return REGISTER_NO_ORDER;
    uint32_t tried = 0;
    for (uint32_t i = 0; i < s->count && s->calls[i].begun < b.deadline; i++) {
        const struct register_call *c = &s->calls[i];
        const struct register_step step = register_step(state.value, c);
        if (is_done(&state, i) || !step.writes || !step.is_legal) continue;
        if ((needs_swap && c->effect != REGISTER_SWAP) || (b.must_keep && i != b.keeper)) continue;
        if (c->revision != 0 && (c->revision <= b.revision_above || c->revision > b.revision_max))
            continue;
        const uint32_t class = class_of(s, c);
        if (tried & class) continue;
        tried |= class;
        struct register_state next = state;
        next.value = step.value;
        const bool may_repeat = s->allows_repeats && c->effect == REGISTER_WRITE;
        enum register_verdict verdict = may_repeat ? search(s, next, true) : REGISTER_NO_ORDER;
        set_done(&next, i);
        if (verdict == REGISTER_NO_ORDER) verdict = search(s, next, c->is_optional);
        if (verdict != REGISTER_NO_ORDER) return verdict;
    }
    if (++s->state_count > REGISTER_STATES_MAX) return REGISTER_TOO_HARD;
    if (!needs_swap) *find_state(s, &state) = state;
    return REGISTER_NO_ORDER;
}

enum register_verdict register_check(struct register_search *s) {
    if (++s->number == 0) {
        memset(s->cache, 0, sizeof s->cache);
        s->number = 1;
    }
    s->state_count = 0;
    return search(s, (struct register_state){.value = KV_ABSENT, .search = s->number}, false);
}

/* ---- the explanation ---- */

/* True if a required write lies between the two calls. */
static bool is_overwritten(const struct register_search *s, const struct register_call *write,
                           const struct register_call *reader) {
    for (const struct register_call *c = s->calls; c < s->calls + s->count; c++)
        if (writes(c) && !c->is_optional && c->begun > write->ended && c->ended < reader->begun)
            return true;
    return false;
}

/* A reader of the finding wants to know where each value came from. Of the many deletes of a key, only
 * those matter that a call could have seen. */
static bool is_shown(const struct register_search *s, const struct register_call *c) {
    if (!writes(c)) return !c->is_optional;
    bool is_hidden = false, is_visible = false;
    for (const struct register_call *r = s->calls; r < s->calls + s->count; r++) {
        if (r->is_optional || r->effect == REGISTER_WRITE) continue;
        if (c->value != KV_ABSENT && mentions(r, c->value)) return true;
        if (c->begun > r->ended) continue;
        const bool is_late = is_overwritten(s, c, r);
        if (!is_late && accepts(r, c->value)) return true;
        is_hidden |= is_late && accepts(r, c->value);
        is_visible |= !is_late;
    }
    return !c->is_optional && (is_visible || !is_hidden);
}

/* Removing a write could create a contradiction that the run does not have. Making it optional only allows
 * more orders, so the calls that must stay required are the reason. */
void register_reduce(struct register_search *s) {
    for (int of_writes = 0; of_writes <= 1; of_writes++)
        for (struct register_call *c = s->calls; c < s->calls + s->count; c++) {
            if (c->is_optional || writes(c) != of_writes) continue;
            c->is_optional = true;
            c->is_optional = register_check(s) == REGISTER_NO_ORDER;
        }
    struct register_state shown = {0};
    for (uint32_t i = 0; i < s->count; i++)
        if (is_shown(s, &s->calls[i])) set_done(&shown, i);
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->count; i++)
        if (is_done(&shown, i)) s->calls[count++] = s->calls[i];
    s->count = count;
}
