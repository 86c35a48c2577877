/* progress.c - how a leader sends to one peer. */
#include "progress.h"

#include <assert.h>

#include "mark.h"

void raft_progress_reset(struct raft_progress *p, raft_index next) {
    assert(next >= 1);
    *p = (struct raft_progress){.next = next, .flow = RAFT_PROBE};
}

static raft_index in_flight(const struct raft_progress *p) { return p->next - 1 - p->match; }

uint32_t raft_progress_room(const struct raft_progress *p, uint32_t window) {
    if (p->flow != RAFT_REPLICATE)
        return p->is_paused && RAFT_MARK(probe_waits_for_reply) ? 0 : UINT32_MAX;
    if (in_flight(p) < window) return window - (uint32_t)in_flight(p);
    return RAFT_MARK(window_limits_entries) ? 0 : UINT32_MAX;
}

void raft_progress_sent(struct raft_progress *p, uint32_t count) {
    if (p->flow == RAFT_REPLICATE) p->next += count;
    else p->is_paused = true;
}

static void begin_probe(struct raft_progress *p, raft_index next) {
    assert(next > p->match);
    p->next = next;
    p->flow = RAFT_PROBE;
    p->is_paused = false;
    p->is_quiet = false;
}

void raft_progress_heartbeat(struct raft_progress *p) {
    if (p->grace > 0) p->grace--;
    if (p->is_paused && RAFT_MARK(heartbeat_repeats_probe)) p->is_paused = false;
    if (p->flow != RAFT_REPLICATE) return;
    if (p->is_quiet && RAFT_MARK(silence_means_loss)) begin_probe(p, p->match + 1);
    else p->is_quiet = in_flight(p) > 0;
}

bool raft_progress_accepted(struct raft_progress *p, raft_index index) {
    if (index < p->match && RAFT_MARK(match_never_falls)) return false;
    bool is_news = index > p->match;
    p->match = index;
    if (p->next <= index) p->next = index + 1;
    if (is_news) p->is_quiet = false;
    if (p->flow == RAFT_REPLICATE || (p->flow == RAFT_INSTALL && index < p->snapshot))
        return is_news;
    /* A repeated acknowledgement is a duplicate, or the peer's log is full: the next heartbeat
     * probes again. A new one shows where the two logs agree. */
    if (!is_news) return false;
    p->next = index + 1;
    p->flow = RAFT_REPLICATE;
    p->is_paused = false;
    return true;
}

/* A rejection is late if the peer has acknowledged the entry since, or if it does not answer the
 * probe in flight. */
bool raft_progress_is_rejected(const struct raft_progress *p, raft_index index) {
    switch ((enum raft_flow)p->flow) {
    case RAFT_PROBE: return index == p->next - 1 && index > p->match;
    case RAFT_REPLICATE: return index < p->next && index > p->match;
    case RAFT_INSTALL: return false;
    }
    assert(false);
    return false;
}

void raft_progress_back_off(struct raft_progress *p, raft_index hint) {
    assert(p->flow != RAFT_INSTALL);
    assert(hint < p->next);
    begin_probe(p, (hint > p->match ? hint : p->match) + 1);
}

void raft_progress_install(struct raft_progress *p, raft_index snapshot) {
    p->flow = RAFT_INSTALL;
    p->snapshot = snapshot;
    p->offset = 0;
    p->next = (snapshot > p->match ? snapshot : p->match) + 1;
    p->is_paused = false;
    p->grace = 0;
    p->chunks = 0;
}

void raft_progress_installed(struct raft_progress *p, raft_index snapshot) {
    if (p->flow == RAFT_INSTALL && snapshot >= p->snapshot) begin_probe(p, p->match + 1);
}

/* A peer that still wants the chunk in flight has lost it, or its reply is a duplicate. The chunk
 * is sent again at the next heartbeat. */
void raft_progress_wants(struct raft_progress *p, raft_index snapshot, uint64_t offset) {
    if (p->flow != RAFT_INSTALL || p->snapshot != snapshot || p->offset == offset) return;
    p->offset = offset;
    p->is_paused = false;
}
