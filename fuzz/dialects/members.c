/* members.c - dialects with other rules for membership changes. */
#include "hooks.h"

/* ---- configurations that the layer appends ---- */

static raft_set all_of(const struct raft_members *m) {
    return m->voters | m->outgoing | m->learners;
}

/* A leader begins to send to its new peers, and counts by the new quorums. */
static void put_in_force(struct layer *l, struct raft_members members) {
    struct raft *r = raft_of(l);
    raft_set added = all_of(&members) & ~all_of(&r->members);
    r->members = members;
    if (r->role != RAFT_LEADER) return;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++)
        if (added & bit_of(id))
            r->peers[id] = (struct raft_progress){.next = r->last + 1, .flow = RAFT_PROBE};
    r->due |= added;
    layer_wake_leader(l);
}

/* The configuration that is in force stays. */
static void append_members(struct layer *l, struct raft_members members) {
    struct raft *r = raft_of(l);
    const struct raft_members in_force = r->members;
    layer_inject_append(
        l, (struct raft_message){
               .entry_count = 1,
               .term = r->term,
               .index = r->last,
               .index_term = term_at(r, r->last),
               .entries = {{.term = r->term, .type = RAFT_MEMBERS, .members = members}}});
    r->members = in_force;
}

/* The limits are those of the core, which keep room in the log for later leaders. */
static bool may_append(const struct raft *r, const struct host_members *wanted) {
    if (r->role != RAFT_LEADER || r->transfer != 0 || r->members.outgoing != 0) return false;
    if (wanted->voters == 0 || (wanted->voters & wanted->learners) != 0) return false;
    if (wanted->voters == r->members.voters && wanted->learners == r->members.learners)
        return false;
    return r->last - r->snapshot.index + r->dropped < RAFT_LOG_MAX - RAFT_LOG_MAX / 4 &&
           r->last - r->commit < RAFT_TAIL_MAX;
}

/* ---- changes of the learners ---- */

/* A leader that is removing itself must stay a voter of the configuration before its last one, or it
 * would start no election after a restart. */
static bool change_learners(struct layer *l, struct item *item) {
    if (item->type != EVENT_CHANGE) return layer_drops_injected(l, item);
    const struct raft *r = raft_of(l);
    const struct raft_members wanted = {.voters = item->members.voters,
                                        .learners = item->members.learners};
    if (!may_append(r, &item->members) || r->members_index <= r->commit) return false;
    if (wanted.voters != r->members.voters || !(wanted.voters & bit_of(r->config.self)))
        return false;
    append_members(l, wanted);
    put_in_force(l, wanted);
    return true;
}
const struct hooks overlapping_learners = {.take = change_learners};

/* ---- configurations that count once they are applied ----
 *
 * The core would put a configuration in force in the step that appends it, and count by it at once. So
 * the layer appends each one itself. `members_index` remains the index of the last one in the log. */

/* If most voters are recovering, nobody could succeed this leader. */
static bool has_able_majority(const struct raft *r, raft_set voters) {
    return 2 * __builtin_popcountll(voters & ~r->recovering_peers) > __builtin_popcountll(voters);
}

/* In the step that commits the end of a joint configuration, the core would append that end once more.
 * It does not while it takes its last configuration for uncommitted. */
static void hide_members_index(struct layer *l, const struct item *item) {
    if (item->type != EVENT_SYNCED &&
        message_of(item, EVENT_PACKET, RAFT_APPEND_REPLY) == nullptr &&
        message_of(item, EVENT_PACKET, RAFT_CHUNK_REPLY) == nullptr)
        return;
    struct raft *r = raft_of(l);
    if (r->role == RAFT_LEADER && r->members.outgoing != 0 && term_at(r, r->last) == r->term)
        r->members_index = UINT64_MAX;
}

static bool begin_change(struct layer *l, struct item *item) {
    hide_members_index(l, item);
    if (item->type != EVENT_CHANGE) return layer_drops_injected(l, item);
    const struct raft *r = raft_of(l);
    struct raft_members next = {.voters = item->members.voters, .learners = item->members.learners};
    if (!may_append(r, &item->members) || r->members_index > r->commit ||
        !has_able_majority(r, next.voters)) {
        layer_pass(l, &(struct item){CALL_REPLY, .id = item->id, .value = r->leader,
                                     .outcome = HOST_REFUSED});
        return true;
    }
    if (item->is_joint || __builtin_popcountll(next.voters ^ r->members.voters) > 1)
        next.outgoing = r->members.voters;
    append_members(l, next);
    layer_wake_leader(l);
    return true;
}

/* A configuration is appended only once the one before is committed. A node that did not conclude that
 * after a restart could act on an older one, whose quorums need not meet those of the leader. */
static void commit_earlier_members(struct layer *l) {
    const struct raft *r = raft_of(l);
    if (r->members_index <= r->snapshot.index) return;
    raft_index index = layer_find_members(r, r->members_index - 1);
    if (index > r->commit) layer_commit(l, index);
}

/* The core lets a leader that is no voter stay until its last configuration is committed. */
static void step_down_if_removed(struct raft *r) {
    bool is_voter = (r->members.voters | r->members.outgoing) & bit_of(r->config.self);
    if (r->role != RAFT_LEADER || is_voter || term_at(r, r->commit) != r->term) return;
    r->role = RAFT_FOLLOWER;
    r->leader = r->transfer = 0;
    r->has_live_leader = false;
}

/* The leader ends a joint configuration before the core's next step, in which the core would. */
static void apply_members(struct layer *l, const struct item *event) {
    (void)event;
    struct raft *r = raft_of(l);
    if (r->members_index == UINT64_MAX) r->members_index = layer_find_members(r, r->last);
    for (bool is_due = true; is_due && !l->wrapper->has_exited;) {
        const struct raft_members applied = layer_members_at(r, r->commit);
        is_due = memcmp(&applied, &r->members, sizeof applied) != 0;
        if (r->role == RAFT_LEADER && applied.outgoing != 0 && r->members_index <= r->commit) {
            append_members(
                l, (struct raft_members){.voters = applied.voters, .learners = applied.learners});
            is_due = r->members_index > r->commit;
        }
        if (is_due) put_in_force(l, applied);
    }
    step_down_if_removed(r);
}

/* Until the first event after its start, the node reports the configuration of its snapshot. */
static bool take_applied(struct layer *l, struct item *item) {
    if (!l->flag && item->type != EVENT_START && item->type < CALL_SEND) {
        l->flag = true;
        commit_earlier_members(l);
        apply_members(l, item);
    }
    return begin_change(l, item);
}

/* A node may exit within an event, before apply_members(). */
static void report_applied(const struct layer *l, struct host_status *out) {
    const struct raft_members applied = layer_members_at(raft_of(l), raft_of(l)->commit);
    out->members = (struct host_members){applied.voters, applied.outgoing, applied.learners};
}
const struct hooks applied_members = {
    .take = take_applied, .after = apply_members, .status = report_applied};
