/* status.c - reads the status of a node, and finds the changes of its log. */
#include "status.h"

#include <string.h>

void status_reset(struct status *r, const struct host_config *config) {
    r->view = (struct node_view){0};
    r->members = (struct node_members){.voters = config->voters};
    r->compacted_members = (struct node_members){0};
    r->changed_from = r->vote_written = r->skipped_index = 0;
    r->has_reported = r->has_written = false;
    r->deferred_count = 0;
    memset(&r->given, 0, sizeof r->given);
    memset(r->match, 0, sizeof r->match);
    memset(r->next, 0, sizeof r->next);
}

/* ---- the status ---- */

static bool breaks(struct calls *calls, const char *field, uint64_t value, enum message_id rule) {
    calls_breach(calls, field, value, rule);
    return false;
}

static bool check_node(struct calls *calls, const char *field, uint32_t id) {
    return id <= calls->node_count || breaks(calls, field, id, MESSAGE_HOST_INVALID_NODE);
}

static bool check_members(struct calls *calls, const char *field, const struct host_members *m) {
    uint64_t all = m->voters | m->outgoing | m->learners;
    bool is_valid = !(all & 1) && all >> calls->node_count >> 1 == 0;
    return is_valid || breaks(calls, field, all, MESSAGE_HOST_INVALID_MEMBERS);
}

/* A leader that knows nothing of a peer may have any index below its log for it. */
static void lower(uint64_t *index, uint64_t origin) {
    *index = *index > origin ? *index - origin : 0;
}

static bool convert_indexes(struct calls *calls, struct host_status *s) {
    s->base = calls_index(calls, "status.base", s->base);
    s->last = calls_index(calls, "status.last", s->last);
    s->commit = calls_index(calls, "status.commit", s->commit);
    for (uint32_t id = 1; id <= calls->node_count; id++) {
        lower(&s->match[id], calls->origin);
        lower(&s->next[id], calls->origin);
    }
    return calls->mode != CALLS_IGNORED;
}

static bool check_log(struct calls *calls, struct host_status *s) {
    if (s->last < s->base) {
        calls_add_breach(calls, (struct contract_breach){"status.last", MESSAGE_HOST_INVALID_LAST,
                                                         .value = s->last, .limit = s->base});
        return false;
    }
    if (calls->origin != 0 && !convert_indexes(calls, s)) return false;
    if (s->last - s->base > NODE_LOG_MAX)
        return breaks(calls, "status.last", calls->origin + s->last, MESSAGE_LOG_TOO_LONG);
    return check_members(calls, "status.members", &s->members);
}

/* The size of the elements of `match` or `next` that belong to nodes of this cluster. */
static size_t indexes_size(const struct calls *calls) {
    return (calls->node_count + 1) * sizeof(uint64_t);
}

/* A node applies only what is committed. A restore proves nothing about its log, which may be replaced
 * only in a later event. */
static void infer_commit(const struct status *r, const struct calls *calls, struct host_status *s) {
    if (s->commit < r->view.commit) s->commit = r->view.commit;
    if (s->commit < calls->applied && calls->applied <= s->last) s->commit = calls->applied;
}

/* Fields above the node's level, and those of capabilities that it lacks, are ignored. */
bool status_read(struct status *r, const struct host_impl *impl, void *node, struct calls *calls) {
    struct host_status *s = &r->given;
    if (impl->level == 0 || calls->hides_status) return true;
    memset(s, 0, offsetof(struct host_status, match) + indexes_size(calls));
    memset(s->next, 0, indexes_size(calls));
    s->is_recovering = s->is_deferred = false;
    impl->status(node, s);
    if (calls->mode == CALLS_IGNORED) return false;
    if (!(impl->variations & HOST_DEFERRED_STATUS)) s->is_deferred = false;
    if (s->is_deferred)
        return r->has_reported ||
               breaks(calls, "status.is_deferred", 1, MESSAGE_HOST_DEFERRED_START);
    if (impl->level < 3) s->transfer = 0;
    if (impl->level < 2) s->commit = s->base = s->base_term = s->last = 0;
    if (!(impl->capabilities & HOST_MEMBERSHIP))
        s->members = (struct host_members){.voters = r->members.voters};
    if (s->role > HOST_LEADER)
        return breaks(calls, "status.role", s->role, MESSAGE_HOST_INVALID_ENUM);
    bool is_valid = check_node(calls, "status.vote", s->vote) &&
                    check_node(calls, "status.leader", s->leader) &&
                    check_node(calls, "status.transfer", s->transfer) && check_log(calls, s);
    if (impl->variations & HOST_UNKNOWN_COMMIT) infer_commit(r, calls, s);
    return is_valid;
}

/* ---- the log ---- */

struct reader {
    const struct host_impl *impl;
    void *node;
    struct calls *calls;
};

static inline void read_entry(const struct reader *reader, uint64_t index, struct node_entry *out) {
    struct host_entry e = {0};
    reader->impl->entry(reader->node, reader->calls->origin + index, &e);
    *out = (struct node_entry){.term = e.term, .type = NODE_NOOP};
    if (e.command != 0) {
        out->type = NODE_COMMAND;
        out->command = request_operation(e.command);
    } else if (e.members.voters != 0 && check_members(reader->calls, "entry.members", &e.members)) {
        out->type = NODE_MEMBERS;
        out->members =
            (struct node_members){e.members.voters, e.members.outgoing, e.members.learners};
    }
}

/* The last three fields also hold the members of a configuration. */
static bool is_unchanged(const struct status *r, const struct reader *reader, uint64_t index) {
    const struct node_entry *known = status_entry(r, index);
    struct node_entry e;
    read_entry(reader, index, &e);
    return e.term == known->term && e.type == known->type && e.command == known->command &&
           e.session == known->session && e.serial == known->serial;
}

/* Returns the first index at which the log differs from the last report. By Log Matching (5.3), an
 * unchanged entry has an unchanged prefix, so it is enough to scan back to one. A bug can break that
 * rule where entries are replaced, so all uncommitted entries are compared if a follower has written.
 */
static uint64_t find_change(const struct status *r, const struct reader *reader, bool has_written) {
    const struct host_status *s = &r->given;
    if (s->base < r->view.snapshot.index || s->base > r->view.last) return s->base + 1;
    uint64_t same = s->last < r->view.last ? s->last : r->view.last;
    while (same > s->base && !is_unchanged(r, reader, same)) same--;
    if (!has_written || s->role == HOST_LEADER) return same + 1;
    uint64_t index = (r->view.commit > s->base ? r->view.commit : s->base) + 1;
    while (index < same && is_unchanged(r, reader, index)) index++;
    return index < same ? index : same + 1;
}

/* The log of the last report is a prefix of the new snapshot up to any entry that has the snapshot's
 * term, because one leader wrote both. Otherwise the snapshot may have replaced that log. */
static struct node_members find_compacted_members(const struct status *r) {
    uint64_t index = r->given.base < r->view.last ? r->given.base : r->view.last;
    if (index > r->view.commit && status_entry(r, index)->term == r->given.base_term)
        for (; index > r->view.commit; index--)
            if (status_entry(r, index)->type == NODE_MEMBERS)
                return status_entry(r, index)->members;
    return (struct node_members){0};
}

static void update_log(struct status *r, const struct reader *reader, bool has_written) {
    const struct host_status *s = &r->given;
    uint64_t from = find_change(r, reader, has_written);
    r->compacted_members = find_compacted_members(r);
    if (s->base > r->view.last || s->base < r->skipped_index) {
        r->skipped_index = s->base;
        r->skipped_written = reader->calls->recorded;
    }
    if (from > s->last && s->last >= r->view.last) return;
    r->changed_from = from;
    for (uint64_t i = from; i <= s->last && reader->calls->mode != CALLS_IGNORED; i++) {
        read_entry(reader, i, &r->entries[i % NODE_LOG_MAX]);
        r->written[i % NODE_LOG_MAX] = reader->calls->recorded;
    }
}

/* What a snapshot covers is committed, even if the node keeps no commit index across a restart. */
bool status_update(struct status *r, const struct host_impl *impl, void *node, struct calls *calls,
                   bool has_written) {
    const struct host_status *s = &r->given;
    r->changed_from = 0;
    if (impl->level == 0 || calls->hides_status) return true;
    r->has_written = r->has_written || has_written;
    r->deferred_count = s->is_deferred ? r->deferred_count + 1 : 0;
    if (s->is_deferred) return true;
    if (impl->level >= 2) update_log(r, &(struct reader){impl, node, calls}, r->has_written);
    r->has_reported = true;
    r->has_written = false;
    if (calls->mode == CALLS_IGNORED) return false;
    if (s->term != r->view.term || s->vote != r->view.vote) r->vote_written = calls->recorded;
    if (impl->level == 3) memcpy(r->match, s->match, indexes_size(calls));
    if (impl->capabilities & HOST_NEXT_INDEXES) memcpy(r->next, s->next, indexes_size(calls));
    r->members = (struct node_members){s->members.voters, s->members.outgoing, s->members.learners};
    r->view = (struct node_view){
        .role = (enum node_role)s->role,
        .vote = (node_id)s->vote,
        .leader = (node_id)s->leader,
        .transfer = (node_id)s->transfer,
        .term = s->term,
        .commit = s->commit > s->base ? s->commit : s->base,
        .last = s->last,
        .last_term = s->last > s->base ? status_entry(r, s->last)->term : s->base_term,
        .snapshot = {.index = s->base, .term = s->base_term},
        .is_recovering = s->is_recovering && (impl->capabilities & HOST_RECOVERY),
    };
    return true;
}
