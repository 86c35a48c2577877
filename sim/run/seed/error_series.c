#include "error_series.h"

#include "cluster/engine/engine.h"
#include "cluster/liveness/goal.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"

/* The waits count election timeouts. Few servers read in service, and a log may take long to need a new block. */
static const struct call {
    enum action_type type;
    uint32_t waits;
} calls[] = {
    {ACTION_FAIL_WRITE, 4}, {ACTION_FAIL_SYNC, 4}, {ACTION_FAIL_READ, 1}, {ACTION_FULL, 8}};
constexpr int CALL_COUNT = sizeof calls / sizeof calls[0];
constexpr int ERROR_COUNT = 2 * CALL_COUNT;

bool error_series_begin(struct error_series *s, struct cluster *c) {
    if (!node_facts(c->impl)->has_kernel || c->config.file_errors == 0 || c->config.client_us == 0)
        return false;
    const uint32_t chosen = choice_take(c->choices, CHOICE_ERROR_SERIES, 0, 1 + CALL_COUNT);
    *s = (struct error_series){.first_call = chosen - 1, .write_count = c->kv->write_count};
    return chosen != 0;
}

/* A crash would otherwise choose further faults, such as the loss of the disk. */
static enum error_series_state perform_in_series(struct cluster *c, struct action action) {
    struct choices *choices = c->choices, no_choices = CHOICES_NONE;
    action.at_us = c->clock_us;
    c->choices = &no_choices;
    cluster_perform(c, &action);
    c->choices = choices;
    return SERIES_HAS_ACTED;
}

/* ---- an error ---- */

static const struct call *latest_call(const struct error_series *s) {
    assert(s->count > 0);
    return &calls[(s->first_call + (s->count - 1) / 2) % CALL_COUNT];
}

/* Begins one wait. A disk is full for that long. */
static enum error_series_state renew_error(struct error_series *s, struct cluster *c) {
    struct action error = {.type = latest_call(s)->type, .node = s->node};
    s->waits_left--;
    s->until_us = c->clock_us + goal_election_us(c);
    if (error.type == ACTION_FULL) error.u.until_us = s->until_us;
    else if (action_table[error.type].operand == OPERAND_NTH) error.nth = 1;
    return perform_in_series(c, error);
}

static enum error_series_state plan_error(struct error_series *s, struct cluster *c) {
    s->stage = SERIES_FAILING;
    s->count++;
    s->waits_left = latest_call(s)->waits;
    s->error_count = c->counts[COVERAGE_FILE_ERROR];
    return renew_error(s, c);
}

static bool has_met_full_disk(const struct error_series *s, const struct cluster *c) {
    return latest_call(s)->type == ACTION_FULL && c->counts[COVERAGE_FILE_ERROR] > s->error_count;
}

/* Otherwise a server that exits would start about ten times before it has room. */
static enum error_series_state make_room(struct error_series *s, struct cluster *c) {
    s->until_us = c->clock_us + 1;
    return perform_in_series(
        c, (struct action){.type = ACTION_FULL, .node = s->node, .u.until_us = s->until_us});
}

static bool has_error_ended(const struct error_series *s, const struct cluster *c) {
    const enum action_type type = latest_call(s)->type;
    if (c->clock_us >= s->until_us && (s->waits_left == 0 || has_met_full_disk(s, c))) return true;
    return type != ACTION_FULL &&
           !files_will_fail(c->disk_driver->files(c, s->node), action_table[type].fails);
}

/* ---- the recovery ---- */

/* A follower may refuse every request, but it stores what the cluster writes. The first success may be that of a request
 * from before the error. */
static bool serves_again(struct error_series *s, const struct cluster *c) {
    constexpr int WRITES_MIN = 2;
    if (s->node == 0) return c->kv->write_count >= s->write_count + WRITES_MIN;
    const uint64_t file_changes = files_last(c->disk_driver->files(c, s->node));
    if (!c->processes[s->node].is_alive) s->write_count = c->kv->write_count;
    if (c->kv->write_count >= s->write_count + WRITES_MIN) return file_changes > s->file_changes;
    s->file_changes = file_changes;
    return false;
}

static node_id choose_node(struct cluster *c) {
    const node_id leader = leader_presumed(c, cluster_ids(c));
    if (leader != 0 && choice_take(c->choices, CHOICE_VICTIM, leader, 2) != 0) return leader;
    return (node_id)(1 + leader % c->config.nodes);
}

/* The crash is a power loss of the node that has had the error in service, so it takes what that has left unsynced. */
static enum error_series_state begin_next_error(struct error_series *s, struct cluster *c) {
    if (s->count == ERROR_COUNT) return SERIES_IS_DONE;
    if (s->count % 2 == 0) {
        s->node = choose_node(c);
        return plan_error(s, c);
    }
    s->stage = SERIES_CRASHED;
    return perform_in_series(c, (struct action){.type = ACTION_CRASH, .node = s->node});
}

enum error_series_state error_series_continue(struct error_series *s, struct cluster *c) {
    if (s->stage == SERIES_CRASHED) return plan_error(s, c);
    if (s->stage == SERIES_FAILING) {
        if (has_met_full_disk(s, c) && !c->processes[s->node].is_alive &&
            s->until_us > c->clock_us + 1)
            return make_room(s, c);
        if (!has_error_ended(s, c))
            return c->clock_us < s->until_us ? SERIES_WAITS : renew_error(s, c);
        s->stage = SERIES_RECOVERING;
        s->write_count = c->kv->write_count;
    }
    return serves_again(s, c) ? begin_next_error(s, c) : SERIES_WAITS;
}
