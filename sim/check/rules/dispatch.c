/* dispatch.c - the one ordered list of rules, for every kind of node.
 *
 *     fact --> stepped_observe.c or hosted_observe.c --> observation, shadows --> rules (rules.h)
 *
 * This file updates what all rules share, and names each occasion (rules.h) on which rules run. Where one rule uses
 * the result of another, the order is made here. The steps to add a rule are in docs/contributing/recipes.md. */
#include "dispatch.h"

#include <assert.h>
#include <stdio.h>

#include "check/properties/contract/failure_report.h"
#include "check/properties/log/check_log.h"
#include "check/rules/evidence/half_done.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/hosted/hosted_observe.h"
#include "check/rules/stepped/stepped_observe.h"
#include "election_start.h"
#include "observables.h"
#include "round_trips.h"
#include "rules.h"
#include "tentative.h"

static bool is_undecided(const struct checks *k) { return k->found.undecided != nullptr; }

static bool has_leases(const struct checks *k) {
    return k->cluster->config.lease_us > 0 && sees(k, SEES_REPLICATION | SEES_CONTACT) &&
           round_trips_are_known(k);
}

/* The occasion is a constant, so only the calls of its own rows remain. */
static inline __attribute__((always_inline)) void
run_rules(enum occasion occasion, struct checks *k, const struct observation *o) {
#define RULE(on, function, condition)                                                              \
    if (occasion == ON_##on && (condition)) function(k, o);
#include "check/properties/properties.def"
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
    run_rules(ON_LEADERSHIP, k, o);
    if (o->after->term > 0 && !resumes_term(k, o)) run_rules(ON_VICTORY, k, o);
    tentative_begin(k, o);
    leaders_add(k, o);
    run_rules(ON_NEW_LEADER, k, o);
}

/* A leader that resumes its term after a restart has started none. */
static bool has_started_election(const struct checks *k, const struct observation *o) {
    if (o->after->term == o->before->term) return false;
    return (o->after->role == NODE_CANDIDATE && election_is_begun(k, o)) ||
           (o->after->role == NODE_LEADER && !o->is_first_of_incarnation);
}

static void observe_election(struct checks *k, const struct observation *o) {
    if (o->is_first_of_incarnation) history_record_start(k, o);
    run_rules(ON_NEW_STANDING, k, o);
    bool has_voted = check_vote_step(k, o);
    if (!o->is_first_of_incarnation) history_record_change(k, o, has_voted);
    if (has_voted) run_rules(ON_VOTE, k, o);
    if (has_started_election(k, o)) run_rules(ON_ELECTION, k, o);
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
    if (has_committed) run_rules(ON_LEADER_COMMIT, k, o);
    check_commit_prefix(k, o);
}

static void observe_log(struct checks *k, const struct observation *o) {
    bool has_new_snapshot = o->after->snapshot.index != o->before->snapshot.index;
    run_rules(ON_LOG, k, o);
    if (!is_undecided(k)) observe_commit(k, o);
    if (is_undecided(k)) return;
    if (!sees(k, SEES_APPLIED_ENTRIES)) check_apply_committed(k);
    run_rules(ON_COMMITTED_LOG, k, o);
    bool has_recovered = o->before->is_recovering && !o->after->is_recovering;
    if (o->is_first_of_incarnation || has_recovered) check_durability_all(k);
    if (has_new_snapshot && !sees(k, SEES_DISK)) shadow_forget_compacted(k);
}

/* These rules compare the view with the one before, and with the shadows. */
static inline __attribute__((always_inline)) void observe_view(struct checks *k,
                                                               const struct observation *o) {
    if (is_undecided(k) || !sees(k, SEES_ROLE)) return;
    run_rules(ON_ANY_VIEW, k, o);
    if (!unseen_has_view(k, o->node)) return;
    if (!sees(k, SEES_WHOLE_EVENTS) && !o->is_quiet) half_done_follow(k, o);
    if (!o->is_same_election) observe_election(k, o);
    run_rules(ON_VIEW, k, o);
    if (!o->is_quiet && sees(k, SEES_LOG)) observe_log(k, o);
    if (o->after->role == NODE_LEADER && !is_undecided(k)) run_rules(ON_LEADER_VIEW, k, o);
}

static void observe_event(struct checks *k, const struct observation *o) {
    if (is_undecided(k)) return;
    if (sees(k, SEES_ROLE) && k->nodes[o->node].tentative.term != 0) tentative_note_packets(k, o);
    if (sees(k, SEES_ROLE) && round_trips_are_known(k)) round_trips_step(k, o);
    run_rules(ON_EVENT, k, o);
    if (o->after->role == NODE_LEADER && sees(k, SEES_ROLE)) run_rules(ON_LEADER_EVENT, k, o);
}

static void observe_step(struct checks *k, struct observation *o) {
    o->before = o->step->before;
    if (o->step->command != 0) run_rules(ON_PROPOSAL, k, o);
    history_record_step(k, o);
    if (sees(k, SEES_STATUS)) hosted_observe_step(k, o);
    else stepped_observe_step(k, o);
    run_rules(ON_STEP, k, o);
    observe_view(k, o);
    observe_event(k, o);
    if (k->has_machine && check_machine_is_due(k, o)) check_machine_fact(k, o);
}

/* ---- disks ---- */

static void observe_durable(struct checks *k, const struct observation *o) {
    struct disk_change change = check_disk_durable(k, o);
    if (change.is_rewrite) run_rules(ON_REWRITE, k, o);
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
    run_rules(ON_WIPE, k, o);
    if (sees(k, SEES_DISK)) check_durability_all(k);
    observe_machine(k, o);
}

/* ---- incarnations ---- */

static void observe_start(struct checks *k, const struct observation *start) {
    struct observation o = *start;
    shadow_begin_incarnation(&k->nodes[o.node]);
    provenance_start(k, &o);
    run_rules(ON_START, k, &o);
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
    run_rules(ON_CRASH, k, o);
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
    provenance_promise(k, o);
    run_rules(ON_PROMISE, k, o);
}

static void observe_prevote(struct checks *k, const struct observation *o) {
    history_record_prevote(k, o);
    run_rules(ON_PREVOTE, k, o);
}

static void observe_serve(struct checks *k, const struct observation *o) {
    run_rules(ON_SERVE, k, o);
    observe_machine(k, o);
}

/* ---- state machines ---- */

static void observe_restore(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->fact->u.restore.snapshot;
    provenance_restore(k, o);
    run_rules(ON_RESTORE, k, o);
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
        run_rules(ON_APPLY, k, o);
        if (is_first) run_rules(ON_FIRST_APPLY, k, o);
    }
    observe_machine(k, o);
}

/* An expired command is not executed, and its answer acknowledges nothing. */
static void observe_answer(struct checks *k, const struct observation *o) {
    if (o->fact->u.applied.verdict != NODE_EXPIRED) run_rules(ON_ANSWER, k, o);
}

/* ---- failures, after which nothing is known of a node ---- */

/* raftsim offers a snapshot only after commands, so periodic no-ops can fill the log of an idle node. */
static const char *describe_full_log(const struct checks *k, const struct observation *o) {
    constexpr int NOOPS_MIN = 64;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t index = log->last;
    while (index > log->base && record_of(k, shadow_at(log, index))->command == 0) index--;
    static char reason[200];
    snprintf(reason, sizeof reason,
             "a log that is longer than the simulator can hold (%u entries)%s",
             o->cluster->log_max[o->node],
             log->last - index < NOOPS_MIN ? ""
                                           : " and ends in no-ops; compact it without waiting for "
                                             "an offer, or run with --level 1");
    return reason;
}

static void observe_breach(struct checks *k, const struct observation *o) {
    const struct contract_breach *b = &o->fact->u.breach;
    if (b->is_full && node_facts(o->cluster->impl)->has_unbounded_log) {
        if (sees(k, SEES_STATUS | SEES_LOG) && o->step->effects != nullptr)
            check_growth_to(k, o, b->value);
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
    case FACT_WRITE: run_rules(ON_WRITE, k, o); return;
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
        leaders_note_request(k, o);
        if (sees(k, SEES_REPLICATION)) observe_promise(k, o);
        return;
    case FACT_PREVOTE:
        if (sees(k, SEES_REPLICATION)) observe_prevote(k, o);
        return;
    case FACT_RESTORE: observe_restore(k, o); return;
    case FACT_APPLY: observe_apply(k, o); return;
    case FACT_ANSWER: observe_answer(k, o); return;
    case FACT_REFUSE: run_rules(ON_REFUSAL, k, o); return;
    case FACT_KV: run_rules(ON_OPERATION, k, o); return;
    case FACT_READ: run_rules(ON_READ, k, o); return;
    case FACT_SERVE: observe_serve(k, o); return;
    case FACT_CRASH: observe_crash(k, o); return;
    case FACT_WIPE: observe_wipe(k, o); return;
    case FACT_CONTRACT: observe_breach(k, o); return;
    case FACT_PANIC:
        run_rules(ON_PANIC, k, o);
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
    f->undecided = nullptr;
    f->is_at_limit = false;
    f->skips_stages = true; /* They rest on the statuses, too. */
    f->observables = observables_without_status(k->cluster->impl);
    k->chain.last = 0;
    return true;
}

void dispatch_record(struct checks *k, const struct cluster *c, const struct step_record *record) {
    struct observation o = {.cluster = c, .step = record, .before = record->before};
    const struct fact *fact = record->facts, *end = fact + record->fact_count;
    if (fact < end) count_case(k, CASE_STEP);
    for (; fact < end && (!is_undecided(k) || dispatch_resume(k)); fact++) {
        o.fact = fact;
        o.node = fact->node;
        o.after = cluster_view(c, fact->node);
        observe_fact(k, &o);
        if (sees(k, SEES_MESSAGES)) check_wire_fact(k, &o);
    }
}
