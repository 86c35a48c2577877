/* dispatch.c - the one ordered list of rules, for every kind of node.
 *
 *     fact --> stepped_observe.c or hosted_observe.c --> observation, shadows --> rules (rules.h)
 *
 * A rule runs if the nodes offer the facts that it needs (observable.h). Where one rule uses the result
 * of another, the order is made here. The steps to add a rule are in docs/contributing/recipes.md. */
#include "dispatch.h"

#include <assert.h>

#include "check/rules/evidence/failure_report.h"
#include "check/rules/evidence/half_done.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/hosted/hosted_observe.h"
#include "check/rules/stepped/stepped_observe.h"
#include "check_log.h"
#include "election_start.h"
#include "observables.h"
#include "round_trips.h"
#include "rules.h"
#include "tentative.h"

static bool is_undecided(const struct checks *k) { return k->found.undecided != NULL; }

static bool has_leases(const struct checks *k) {
    return k->cluster->config.lease_us > 0 && sees(k, SEES_REPLICATION | SEES_CONTACT) &&
           round_trips_are_known(k);
}

static void observe_machine(struct checks *k, const struct observation *o) {
    if (k->has_machine) check_machine_fact(k, o);
}

/* ---- views ---- */

static bool resumes_term(const struct checks *k, const struct observation *o) {
    return is_exempt(k, EXEMPTION_RESUMED_TERM, MESSAGE_VOTES_NOT_DURABLE,
                     o->is_first_of_incarnation && leaders_has(k, o->after->term, o->node));
}

/* An election raises the term, so no rival can win term 0 or an earlier one. Its leader needs no votes,
 * but must still be the only one. */
static void observe_victory(struct checks *k, const struct observation *o) {
    check_election_unique(k, o);
    if (sees(k, SEES_PROBES)) count_case(k, MESSAGE_VOTES_NOT_DURABLE);
    if (o->after->term > 0 && !resumes_term(k, o)) {
        if (sees(k, SEES_REPLICATION)) check_election_sent_votes(k, o);
        if (sees(k, SEES_PROBES)) check_election_durable_votes(k, o);
        if (sees(k, SEES_PROBES | SEES_LOG)) check_recovered_vote_victory(k, o);
    }
    tentative_begin(k, o);
    leaders_add(k, o);
    check_completeness_leader(k, o);
    check_match_reset(k, o);
}

/* A leader that resumes its term after a restart has started none. */
static bool has_started_election(const struct checks *k, const struct observation *o) {
    if (o->after->term == o->before->term) return false;
    return (o->after->role == NODE_CANDIDATE && election_is_begun(k, o)) ||
           (o->after->role == NODE_LEADER && !o->is_first_of_incarnation);
}

static void observe_election(struct checks *k, const struct observation *o) {
    if (sees(k, SEES_LOG)) check_vote_candidacy(k, o);
    if (o->is_first_of_incarnation) history_record_start(k, o);
    if (sees(k, SEES_PROBES)) check_recovered_vote_step(k, o);
    bool has_voted = check_vote_step(k, o);
    if (!o->is_first_of_incarnation) history_record_change(k, o, has_voted);
    if (has_voted && o->after->vote != o->node && sees(k, SEES_LOG)) check_vote_up_to_date(k, o);
    if (sees(k, SEES_LOG) && has_started_election(k, o)) check_change_election(k, o);
    if (o->after->role == NODE_LEADER && !observed_same_leader(o)) observe_victory(k, o);
}

/* A commit whose violation is ignored, or that only a snapshot has shown, has no proof. */
static void observe_commit(struct checks *k, const struct observation *o) {
    uint64_t last = k->chain.last;
    bool has_committed = check_commit_step(k, o);
    if (is_undecided(k)) return;
    if (o->has_compacted_commit || findings_ignore_latest(&k->found, CHECK_COMMIT_QUORUM))
        check_durability_probed(k);
    if (k->chain.last > last) check_durability_all(k);
    if (has_committed) check_completeness_commit(k, o);
    check_commit_prefix(k, o);
}

static void observe_log(struct checks *k, const struct observation *o) {
    bool has_new_snapshot = o->after->snapshot.index != o->before->snapshot.index;
    if (!sees(k, SEES_EVERY_STEP)) check_vote_candidate_log(k, o);
    if (sees(k, SEES_PROBES)) check_promise_replicated(k, o);
    if (!is_undecided(k)) observe_commit(k, o);
    if (is_undecided(k)) return;
    if (o->changed_from != 0 || has_new_snapshot) check_durability_memory(k, o);
    if (!sees(k, SEES_APPLIED_ENTRIES)) check_apply_committed(k);
    if (o->changed_from != 0 || has_new_snapshot) check_change_step(k, o);
    if (o->changed_from != 0 && sees(k, SEES_STATUS | SEES_WHOLE_EVENTS))
        check_old_leader_step(k, o);
    check_config_step(k, o);
    check_step_down_removed(k, o);
    bool has_recovered = o->before->is_recovering && !o->after->is_recovering;
    if (o->is_first_of_incarnation || has_recovered) check_durability_all(k);
    if (has_new_snapshot && !sees(k, SEES_DISK)) shadow_forget_compacted(k);
}

/* These rules compare the view with the one before, and with the shadows. */
static inline __attribute__((always_inline)) void observe_view(struct checks *k,
                                                               const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    if (is_undecided(k) || !sees(k, SEES_ROLE)) return;
    if (n->grant.asker != 0) check_grant_step(k, o);
    if (sees(k, SEES_REPLICATION) && !check_prevote_is_routine(k, o)) check_prevote_step(k, o);
    if (!unseen_has_view(k, o->node)) return;
    if (!sees(k, SEES_WHOLE_EVENTS) && !o->is_quiet) half_done_follow(k, o);
    if (sees(k, SEES_STATUS | SEES_LOG) && check_retention_is_due(k, o)) check_retention_step(k, o);
    if (!o->is_same_election) observe_election(k, o);
    if (check_goal_is_due(o)) check_goal_step(k, o);
    if (!o->is_quiet && sees(k, SEES_LOG)) observe_log(k, o);
    /* The new entries may have removed a peer and added it again, which resets its match index. */
    if (o->after->role == NODE_LEADER && sees(k, SEES_REPLICATION) && !is_undecided(k))
        check_match_step(k, o);
}

/* These rules measure time or follow packets, so they also see the steps whose view is behind. */
static void observe_event(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    if (is_undecided(k)) return;
    if (k->nodes[o->node].rollback.from != 0) check_rollback_step(k, o);
    if (sees(k, SEES_CALLS)) check_leak_step(k, o);
    if (!sees(k, SEES_ROLE)) return;
    if (k->nodes[o->node].handover.term != 0) check_step_down_handover(k, o);
    if (sees(k, SEES_CALLS)) check_exit_step(k, o);
    if (k->nodes[o->node].tentative.term != 0) tentative_note_packets(k, o);
    if (sees(k, SEES_STATUS | SEES_LOG)) check_growth_step(k, o, o->after->last);
    if (o->step->command != 0 && !sees(k, SEES_LOCAL_PROPOSALS)) check_client_proposal(k, o);
    if (o->after->role == NODE_LEADER) {
        if (c->config.check_quorum != 0 && sees(k, SEES_CHECK_QUORUM | SEES_DIRECT_REPLIES))
            check_step_down(k, o);
        if (c->is_liveness_phase && sees(k, SEES_LOG | SEES_PROMPT_REPLICATION))
            check_catch_up_step(k, o);
    }
    if (round_trips_are_known(k) && !is_undecided(k)) {
        round_trips_step(k, o);
        if (check_completion_is_due(k, o)) check_completion_step(k, o);
    }
    if (!unseen_has_view(k, o->node) || !sees(k, SEES_LOG | SEES_TIMER)) return;
    check_contact_step(k, o);
    if (has_leases(k)) check_lease_step(k, o);
}

static void observe_step(struct checks *k, struct observation *o) {
    o->before = o->step->before;
    if (o->step->command != 0) check_outcomes_proposal(k, o);
    history_record_step(k, o);
    if (sees(k, SEES_STATUS)) hosted_observe_step(k, o);
    else stepped_observe_step(k, o);
    if (sees(k, SEES_REPLICATION) && !sees(k, SEES_PLAIN_REPLIES)) check_match_note_doubt(k, o);
    observe_view(k, o);
    if (!sees(k, SEES_ROLE) && sees(k, SEES_LEADERS)) check_election_named(k, o);
    observe_event(k, o);
    if (k->has_machine && check_machine_is_due(k, o)) check_machine_fact(k, o);
}

/* ---- disks ---- */

static void observe_durable(struct checks *k, const struct observation *o) {
    struct disk_change change = check_disk_durable(k, o);
    if (change.is_rewrite) check_match_rewritten(k, o);
    if (change.is_recovery) check_durability_all(k);
    else if (change.has_log) check_durability_disk(k, o, change.before);
}

/* The pending writes that have survived a crash show only when the disk is read again. */
static void observe_surviving_writes(struct checks *k, const struct observation *o) {
    while (check_disk_lags(k, o)) observe_durable(k, o);
}

static void observe_corruption(struct checks *k, const struct observation *o) {
    observe_surviving_writes(k, o);
    check_disk_corrupted(k, o);
    check_durability_all(k);
}

static void observe_recovery(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    observe_surviving_writes(k, o);
    check_disk_recovered(k, o);
    if (!n->is_recovering || o->after->is_recovering) return;
    n->is_recovering = false; /* It votes with what it has left. */
    check_durability_all(k);
}

static void observe_wipe(struct checks *k, const struct observation *o) {
    provenance_crash(k, o);
    history_record_loss(k, o);
    shadow_wipe(k, o->node);
    check_exit_wipe(k, o);
    if (sees(k, SEES_DISK)) check_durability_all(k);
    observe_machine(k, o);
}

/* ---- incarnations ---- */

static void observe_start(struct checks *k, const struct observation *start) {
    struct observation o = *start;
    shadow_begin_incarnation(&k->nodes[o.node]);
    provenance_start(k, &o);
    check_prevote_start(k, o.node);
    check_catch_up_start(k, o.node);
    if (sees(k, SEES_STATUS)) {
        hosted_observe_start(k, &o);
        observe_view(k, &o);
    } else {
        history_record_start(k, &o);
        observe_recovery(k, &o);
        stepped_observe_start(k, &o);
    }
    observe_machine(k, &o);
}

static void observe_crash(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    if (n->is_alive) check_recovered_vote_crash(k, o);
    n->is_alive = false;
    provenance_crash(k, o);
    history_record_loss(k, o);
    if (sees(k, SEES_DISK)) n->pending -= (uint32_t)o->fact->u.write;
    tentative_crash(k, o);
    unseen_follow_crash(k, o);
}

/* ---- packets and clients ---- */

static void observe_promise(struct checks *k, const struct observation *o) {
    if (o->fact->u.promise.type == PROMISE_VOTE) history_record_vote(k, o);
    if (sees(k, SEES_PROBES)) check_recovered_vote_grant(k, o);
    provenance_promise(k, o);
    check_promise_leave(k, o);
    if (!sees(k, SEES_EFFECTS) && has_leases(k)) check_lease_promise(k, o);
}

static void observe_prevote(struct checks *k, const struct observation *o) {
    history_record_prevote(k, o);
    check_prevote_grant(k, o);
    if (sees(k, SEES_PROMPT_STEPS)) check_grant_note(k, o);
    if (has_leases(k)) check_lease_prevote(k, o);
}

static void observe_read(struct checks *k, const struct observation *o) {
    check_outcomes_read(k, o);
    check_read_begin(k, o);
    check_completion_begin(k, o);
}

static void observe_serve(struct checks *k, const struct observation *o) {
    check_outcomes_serve(k, o);
    if (sees(k, SEES_READ_INDEXES)) check_read_index(k, o);
    if (sees(k, SEES_LOG)) check_read_serve(k, o);
    observe_machine(k, o);
}

/* ---- state machines ---- */

static void observe_restore(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->fact->u.restore.snapshot;
    provenance_restore(k, o);
    check_rollback_restore(k, o);
    if (o->fact->u.restore.is_whole && !sees(k, SEES_APPLIED_ENTRIES))
        check_apply_state(k, o, snapshot->index, snapshot->state);
    k->nodes[o->node].applied = snapshot->index;
    observe_machine(k, o);
}

static void observe_apply(struct checks *k, const struct observation *o) {
    bool sees_entries = sees(k, SEES_APPLIED_ENTRIES);
    if (sees_entries || o->fact->u.applied.entry.type == NODE_COMMAND) {
        bool is_first = sees_entries ? check_entry_apply(k, o) : check_apply_command(k, o);
        k->nodes[o->node].applied = o->fact->u.applied.index;
        provenance_apply(k, o);
        if (is_first && sees(k, SEES_CALLS | SEES_LOG) && !unseen_has_view(k, o->node))
            check_applied_quorum(k, o);
        if (is_first && !sees_entries) check_outcomes_apply(k, o);
        if (sees(k, SEES_CALLS)) check_leak_apply(k, o);
        if (is_first) check_client_apply(k, o);
    }
    observe_machine(k, o);
}

/* An expired command is not executed, and its answer acknowledges nothing. */
static void observe_answer(struct checks *k, const struct observation *o) {
    if (o->fact->u.applied.verdict == NODE_EXPIRED) return;
    check_outcomes_answer(k, o);
    if (sees(k, SEES_APPLIED_ENTRIES)) check_entry_answer(k, o);
    else if (sees(k, SEES_LOG)) check_acknowledged_answer(k, o);
}

/* ---- failures, after which nothing is known of a node ---- */

/* raftsim offers a snapshot only after commands, so periodic no-ops can fill the log of an idle node. */
static const char *describe_full_log(const struct checks *k, const struct observation *o) {
    enum { NOOPS_MIN = 64 };
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t index = log->last;
    while (index > log->base && record_of(k, shadow_at(log, index))->command == 0) index--;
    if (log->last - index < NOOPS_MIN) return "a log that is longer than the simulator can hold";
    return "a log that is longer than the simulator can hold and ends in no-ops; compact it "
           "without waiting for an offer, or run with --level 1";
}

static void observe_breach(struct checks *k, const struct observation *o) {
    const struct contract_breach *b = &o->fact->u.breach;
    if (b->is_full && (o->cluster->impl->supports & NODE_LOGS_WITHOUT_LIMIT) != 0) {
        if (sees(k, SEES_STATUS | SEES_LOG) && o->step->effects != NULL)
            check_growth_step(k, o, b->value);
        findings_reach_limit(&k->found, describe_full_log(k, o));
        return;
    }
    if (!sees(k, SEES_WHOLE_EVENTS)) half_done_follow(k, o);
    failure_report_breach(k, o);
}

/* ---- all facts ---- */

static void observe_fact(struct checks *k, struct observation *o) {
    switch (o->fact->type) {
    case FACT_START: observe_start(k, o); return;
    case FACT_STEP: observe_step(k, o); return;
    case FACT_WRITE:
        if (sees(k, SEES_DISK)) check_disk_write(k, o);
        return;
    case FACT_GONE:
    case FACT_DURABLE:
        if (sees(k, SEES_DISK)) observe_durable(k, o);
        return;
    case FACT_CORRUPTION:
        if (sees(k, SEES_DISK)) observe_corruption(k, o);
        else hosted_observe_corruption(k, o);
        return;
    case FACT_FILL:
        if (sees(k, SEES_LOG)) check_log_fill(k, o);
        return;
    case FACT_LEAVE:
        if (sees(k, SEES_REPLICATION)) observe_promise(k, o);
        return;
    case FACT_PREVOTE:
        if (sees(k, SEES_REPLICATION)) observe_prevote(k, o);
        return;
    case FACT_RESTORE: observe_restore(k, o); return;
    case FACT_APPLY: observe_apply(k, o); return;
    case FACT_ANSWER: observe_answer(k, o); return;
    case FACT_REFUSE: check_outcomes_refusal(k, o); return;
    case FACT_KV: check_outcomes_store(k, o); return;
    case FACT_READ: observe_read(k, o); return;
    case FACT_SERVE: observe_serve(k, o); return;
    case FACT_CRASH: observe_crash(k, o); return;
    case FACT_WIPE: observe_wipe(k, o); return;
    case FACT_CONTRACT: observe_breach(k, o); return;
    case FACT_PANIC:
        check_leak_panic(k, o);
        failure_report_panic(k, o);
        return;
    case FACT_UNUSABLE: failure_report_unusable_files(k, o); return;
    case FACT_SENT:
    case FACT_ARRIVED:
    case FACT_LOG: return;
    }
    assert(false);
}

/* At level 0, no entry is known to be committed, and the first node to apply an index defines it. */
bool dispatch_resume(struct checks *k) {
    struct findings *f = &k->found;
    findings_settle(f);
    if (f->undecided != f->lost_track || f->violation.is_found || !sees(k, SEES_CALLS))
        return false;
    f->undecided = NULL;
    f->is_at_limit = false;
    f->skips_stages = true; /* They rest on the statuses, too. */
    f->observables = observables_without_status(k->cluster->impl);
    k->chain.last = 0;
    return true;
}

void dispatch_record(struct checks *k, const struct cluster *c, const struct step_record *record) {
    struct observation o = {.cluster = c, .step = record, .before = record->before};
    const struct fact *fact = record->facts, *end = fact + record->fact_count;
    for (; fact < end && (!is_undecided(k) || dispatch_resume(k)); fact++) {
        o.fact = fact;
        o.node = fact->node;
        o.after = cluster_view(c, fact->node);
        observe_fact(k, &o);
        if (sees(k, SEES_MESSAGES)) check_wire_fact(k, &o);
    }
}
