/* start.c - the start of a node from what its disk holds. */
#include <assert.h>
#include <stddef.h>
#include <string.h>

#include "mark.h"
#include "state.h"

/* Bad arguments must not start a node, so this check stays when assertions are compiled out. */
#define REQUIRE(condition)                                                                         \
    do {                                                                                           \
        assert(condition);                                                                         \
        if (!(condition)) __builtin_trap();                                                        \
    } while (0)

static bool config_is_valid(const struct raft_config *c) {
    if (c->self < 1 || c->self > RAFT_NODES_MAX) return false;
    if (c->batch_max < 1 || c->batch_max > RAFT_BATCH_MAX) return false;
    if (c->lease_us > 0 && !c->check_quorum) return false;
    return c->patience >= 1 && c->window >= 1 && c->chunk_max >= 1;
}

/* Before the restart this node may have acknowledged a leader whose lease is still valid. With
 * leases on, it therefore starts as if it had just heard from a leader, and refuses votes until its
 * election timer runs out. A start has no event, and so no reading of the clock. */
void raft_init_sized(struct raft *r, size_t raft_size, const struct raft_config *config,
                     const struct raft_durable *durable, struct raft_effects *out) {
    REQUIRE(raft_size == sizeof *r &&
            "the caller has the RAFT_LOG_MAX and RAFT_SESSIONS_MAX of raft/");
    REQUIRE(config_is_valid(config));
    REQUIRE(durable->entry_count <= RAFT_LOG_MAX);
    REQUIRE(durable->recovering <= durable->term);
    REQUIRE(durable->recovering == 0 || durable->damages > 0);
    memset(r, 0, offsetof(struct raft, peers)); /* The arrays are written before they are read. */
    r->config = *config;
    r->term = durable->term;
    r->vote = RAFT_MARK(vote_survives_restart) ? durable->vote : 0;
    raft_recovery_start(r, durable);
    r->has_live_leader = config->lease_us > 0 && RAFT_MARK(restart_keeps_loyalty);
    r->loyal_until_us = UINT64_MAX;
    if (durable->snapshot != NULL) r->snapshot = *durable->snapshot;
    memcpy(r->sessions, r->snapshot.sessions, sizeof r->sessions);
    r->applied = durable->applied;
    r->commit = r->snapshot.index;
    r->last = r->snapshot.index + durable->entry_count;
    r->saved = r->last;
    for (uint32_t i = 0; i < durable->entry_count; i++) {
        r->log[i] = durable->entries[i];
        r->log_write[i] = 0;
    }
    raft_log_restore_members(r, r->last);
    raft_effects_begin(out);
    out->timer = RAFT_TIMER_ELECTION;
}

/* The parentheses keep the macro of the same name from expanding. */
void(raft_init)(struct raft *r, const struct raft_config *config,
                const struct raft_durable *durable, struct raft_effects *out) {
    raft_init_sized(r, sizeof *r, config, durable, out);
}
