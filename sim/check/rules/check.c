/* check.c - the checks of a run, from its beginning to its verdict. */
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/limit.h"
#include "check/describe/stall_report.h"
#include "check/rules/evidence/half_done.h"
#include "check/rules/evidence/last_step.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/stepped/stepped_observe.h"
#include "check/rules/wire/wire_checker.h"
#include "dispatch.h"
#include "node/host/real_inputs.h"
#include "node/machine/replicas.h"
#include "observables.h"
#include "rules.h"

struct checks *checks_new(void) { return calloc(1, sizeof(struct checks)); }

void checks_name(struct checks *k, uint64_t operation, const char *text) {
    if (k->has_machine) replicas_name(k->replicas, operation, text);
}

void checks_use_names(struct checks *k, const struct operation_names *names) { k->names = *names; }

bool checks_text(const struct checks *k, uint64_t operation, bool is_question, char *text,
                 size_t size) {
    char notation[REQUEST_NOTATION_SIZE];
    if (!k->has_machine || !replicas_text(k->replicas, operation, is_question, notation))
        return false;
    snprintf(text, size, "%s", notation);
    return true;
}

bool checks_reply(const struct checks *k, uint64_t operation, char *text, size_t size) {
    char reply[REPLICA_REPLY_SIZE];
    if (!k->has_machine || !replicas_reply(k->replicas, operation, reply)) return false;
    snprintf(text, size, "%s", reply);
    return true;
}

void checks_describe_machines(const struct checks *k, struct replica_states *out) {
    if (k->has_machine) replicas_describe(k->replicas, out);
}

void checks_stop_machines(struct checks *k) {
    if (k->has_machine) replicas_stop(k->replicas);
}

void checks_free(struct checks *k) {
    if (k != nullptr) replicas_free(k->replicas);
    if (k != nullptr) kv_checker_free(&k->store);
    if (k != nullptr) wire_checker_free(&k->wire);
    free(k);
}

bool checks_add_machine(struct checks *k, const struct machine_impl *machine,
                        const struct machine_impl *model, bool is_own) {
    k->replicas = replicas_new(machine, model);
    if (k->replicas != nullptr) replicas_count_in(k->replicas, &k->found.cases);
    k->has_own_machine = is_own;
    return k->replicas != nullptr;
}

size_t checks_size(void) { return sizeof(struct checks); }

void checks_reset(struct checks *k, check_set enabled, const struct cluster_config *config) {
    uint64_t terms = k->term_max < CHECK_TERMS_MAX ? k->term_max + 1 : CHECK_TERMS_MAX;
    memset(k->leaders, 0, terms * sizeof k->leaders[0]);
    limit_forget();
    real_inputs_forget();
    k->found = (struct findings){.enabled = enabled, .ignored = config->ignored};
    k->cases = &k->found.cases;
    k->found.skips_stages =
        ignored_selects_paper(&config->ignored); /* Each stage assumes a design. */
    k->cluster = nullptr;
    k->has_history = true;
    k->compare_at = 0;
    k->node_count = (node_id)(config->nodes + config->spares);
    k->first_count = (node_id)config->nodes;
    k->term_max = 0;
    k->electable_in = (struct node_members){0};
    k->request_count = 0;
    client_checker_reset(&k->outcomes);
    kv_checker_reset(&k->store);
    k->miss.state = MISS_NONE;
    k->unseen = (struct unseen_cluster){0};
    k->has_changed_vote = k->has_prevote = k->has_lease_read = false;
    k->has_early_commit = k->has_commit_without_quorum = false;
    k->names = (struct operation_names){0};
    memset(k->clients, 0, sizeof k->clients);
    for (uint32_t client = 0; client <= CONFIG_CLIENTS_MAX; client++)
        memset(k->reads[client], 0, k->read_slots[client] * sizeof k->reads[0][0]);
    memset(k->read_slots, 0, sizeof k->read_slots);
    memset(k->proposals, 0, sizeof k->proposals);
    tree_reset(&k->tree, &(struct node_members){.voters = node_set_up_to(config->nodes)});
    chain_reset(&k->chain);
    for (node_id id = 1; id <= k->node_count; id++) {
        shadow_begin_run(&k->nodes[id]);
        provenance_reset(&k->nodes[id]);
    }
    check_machine_reset(k, config);
}

void checks_await(struct checks *k, enum check_id check) {
    k->found.postponing = ~check_bit(check);
}

void checks_pass_warnings(struct checks *k, struct passed_warnings *out) {
    k->found.passed = out;
    k->found.is_misled = false;
    out->count = 0;
}

/* The checks are reset before their cluster is, so they learn about its nodes only now. */
static void attach(struct checks *k, const struct cluster *c) {
    k->found.step = c->steps;
    if (k->cluster == c) return;
    k->cluster = c;
    k->found.observables = observables_of(c->impl, c->level);
    k->found.index_origin = node_facts(c->impl)->index_origin;
    if (sees(k, SEES_MESSAGES))
        wire_checker_reset(&k->wire, &k->found, &c->wire, sees(k, SEES_SYNCS));
}

/* With late heartbeats a correct cluster need not settle, so that a violation of liveness proves
 * nothing. A scenario that awaits one wants to show exactly that. */
static void withdraw_if_untimely(struct checks *k, const struct cluster *c) {
    enum check_id check = k->found.violation.check;
    bool is_liveness = (check_table[check].traits & NEEDS_TIMING) ||
                       (check == CHECK_TRANSFER && goal_is_transferring(&c->goal));
    if (!is_liveness || k->found.postponing != 0) return;
    const char *problem = config_liveness_problem(&c->config);
    if (problem == nullptr) return;
    k->found.violation = (struct violation){0};
    k->found.undecided = problem;
}

/* The model checker loads states that it has reached by different steps, so any step that a check
 * remembers may belong to another path. Variants depend on that history. */
static void forget_steps(struct violation *v) {
    v->variant = VARIANT_NONE;
    for (uint32_t i = 0; i < v->evidence_count; i++) v->evidence[i].step = 0;
}

void checks_observe(struct checks *k, const struct cluster *c, const struct step_record *record) {
    attach(k, c);
    if (limit_noted()[0] != 0 && strcmp(limit_noted(), LIMIT_DISK_SIZE) == 0) {
        findings_reach_limit(&k->found, "a node needs more than " LIMIT_DISK_SIZE);
        return;
    }
    dispatch_record(k, c, record);
    if (k->found.pending.is_found) findings_settle(&k->found);
    const struct passed_warnings *passed = k->found.passed;
    if (passed != nullptr && passed->count > 0 && passed->items[passed->count - 1].step == c->steps)
        findings_end_warning(&k->found, &c->circumstances);
    if (k->found.undecided != nullptr) dispatch_resume(k);
    if (k->found.violation.is_found) half_done_find(k, &k->found.violation);
    if (k->found.violation.is_found) last_step_describe(k, record, &k->found.violation);
    if (k->found.violation.is_found && !k->has_history) forget_steps(&k->found.violation);
    if (k->found.violation.is_found) withdraw_if_untimely(k, c);
    constexpr int COMPARE_STEPS = 1024;
    if (c->steps < k->compare_at || k->found.undecided != nullptr) return;
    k->compare_at = c->steps + COMPARE_STEPS;
    checks_compare(k, c);
}

/* A node that is down is skipped: its next start shows which pending writes have survived. */
void checks_compare_node(struct checks *k, const struct cluster *c, node_id id) {
    struct observation o = {.cluster = c, .node = id, .after = cluster_view(c, id)};
    attach(k, c);
    if (k->nodes[id].is_alive && sees(k, SEES_DISK)) stepped_observe_compare(k, &o);
    if (k->found.pending.is_found) findings_settle(&k->found);
}

void checks_compare(struct checks *k, const struct cluster *c) {
    for (node_id id = 1; id <= k->node_count; id++) checks_compare_node(k, c, id);
}

void checks_conclude(struct checks *k, const struct cluster *c) {
    attach(k, c);
    count_case(k, CASE_LIVENESS_PHASE);
    /* Without clients, a new leader need not commit the entries of earlier terms (5.4.2). */
    if (cluster_has_clients(c)) check_outcomes_conclude(k);
    check_goal_replies(k, c);
    checks_compare(k, c);
    if (k->found.minor.is_found && k->found.undecided == nullptr) findings_report_minor(&k->found);
    if (k->found.violation.is_found) withdraw_if_untimely(k, c);
}

bool checks_await_execution(const struct checks *k) {
    return client_checker_conclude(&k->outcomes).fault != CLIENT_FAULT_NONE;
}

bool checks_await_handover(struct checks *k) {
    bool is_awaited = false;
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[id].is_alive && k->nodes[id].handover.term != 0)
            is_awaited = k->nodes[id].handover.is_healed = true;
    return is_awaited;
}

void checks_end_reproducer(struct checks *k) {
    if (k->found.postponing == (check_set)~check_bit(CHECK_ACKNOWLEDGED))
        check_outcomes_conclude(k);
    if (k->found.postponing != 0) return;
    check_acknowledged_unfinished(k);
    check_commit_unfinished(k);
}

void checks_stalled(struct checks *k, const struct cluster *c, const struct stall_report *stall) {
    attach(k, c);
    const char *limit = k->found.undecided;
    k->found.undecided = nullptr;
    if (k->found.skips_stages) { /* Clients must be served. */
        k->found.ignored.count = 0;
        k->found.passed = nullptr;
    }
    count_case(k, CASE_LIVENESS_PHASE);
    check_goal_stalled(k, c, stall);
    findings_settle(&k->found);
    if (k->found.violation.is_found) withdraw_if_untimely(k, c);
    if (!k->found.violation.is_found && limit != nullptr) k->found.undecided = limit;
}

bool checks_skip_stages(const struct checks *k) { return k->found.skips_stages; }

const char *checks_lost_track(const struct checks *k) { return k->found.lost_track; }

bool checks_lost_track_on_request(const struct checks *k) { return k->found.is_lost_on_request; }

bool checks_have_ignored_harm(const struct checks *k) { return k->found.has_ignored_harm; }

enum check_reach checks_reach(struct checks *k) {
    enum check_reach reach = (enum check_reach)k->found.reach;
    k->found.reach = REACH_NODE;
    return reach;
}

const struct violation *checks_violation(const struct checks *k) {
    return k->found.violation.is_found ? &k->found.violation : nullptr;
}

const struct violation *checks_postponed(const struct checks *k) {
    return k->found.postponed.is_found ? &k->found.postponed : nullptr;
}

check_set checks_postponed_set(const struct checks *k) { return k->found.postponed_checks; }

const char *checks_undecided(const struct checks *k) { return k->found.undecided; }

bool checks_are_at_limit(const struct checks *k) { return k->found.is_at_limit; }

const struct case_counts *checks_cases(const struct checks *k) { return k->cases; }

check_set checks_enabled(const struct checks *k) { return k->found.enabled; }
