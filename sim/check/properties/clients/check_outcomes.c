/* check_outcomes.c - gives the requests, replies and executions to client_checker.h, and reports its
 * verdicts (acknowledged, linearizable-reads). A position is an index of the log.
 *
 * A node of node.h applies every entry, and replies only in that step. Its replies therefore name their
 * positions, and the checker need not follow its commands. Only check_client.c asks for the quoted ones. */
#include "check/rules/rules.h"

#include "check/properties/apply/apply_report.h"
#include "check/rules/evidence/provenance.h"
#include "client_report.h"
#include "cluster/world/command.h"

/* The last index at which the state machine of the serving node has changed. */
static uint64_t served_position(const struct checks *k, const struct observation *o) {
    const uint64_t index = o->fact->u.read.index;
    if (sees(k, SEES_APPLIED_ENTRIES)) return index;
    return chain_at(&k->chain, index < k->chain.applied ? index : k->chain.applied)->executed_at;
}

static void report_command(struct checks *k, struct client_verdict verdict) {
    if (verdict.fault == CLIENT_FAULT_REFUSED) client_report_refusal(k, verdict.operation);
    if (verdict.fault != CLIENT_FAULT_UNEXECUTED) return;
    apply_report_unexecuted_answer(k, verdict.reply->operation, verdict.reply->origin);
    if (verdict.operation != nullptr) client_cite_overtaking(k, verdict.operation);
}

static void request(struct checks *k, const struct observation *o, enum operation_kind kind,
                    uint64_t id) {
    const struct origin origin = {.step = k->has_history ? origin_number(k->found.step) : 0,
                                  .node = o->step->node};
    client_checker_request(&k->outcomes, kind, id, origin);
    if (k->outcomes.is_full)
        findings_reach_limit(&k->found, "more requests after an acknowledgement of an unapplied "
                                        "command than the checks can hold");
}

void check_outcomes_proposal(struct checks *k, const struct observation *o) {
    if (!sees(k, SEES_APPLIED_ENTRIES) || client_of(o->step->command) == QUOTED_CLIENT)
        request(k, o, OPERATION_COMMAND, o->step->command);
}

void check_outcomes_apply(struct checks *k, const struct observation *o) {
    if (o->fact->u.applied.verdict != NODE_EXECUTED) return;
    report_command(k, client_checker_execute(&k->outcomes, o->fact->u.applied.entry.command,
                                             o->fact->u.applied.index));
}

void check_outcomes_answer(struct checks *k, const struct observation *o) {
    const uint64_t command = o->fact->u.applied.entry.command;
    count_case(k, CASE_ACKNOWLEDGEMENT);
    if (sees(k, SEES_APPLIED_ENTRIES))
        client_checker_show(&k->outcomes,
                            (struct client_reply){command, OPERATION_COMMAND,
                                                  o->fact->u.applied.index, origin_now(k, o)});
    else if (o->fact->u.applied.entry.type == NODE_COMMAND)
        client_checker_acknowledge(&k->outcomes, command, origin_now(k, o));
}

void check_outcomes_refusal(struct checks *k, const struct observation *o) {
    const struct refusal *refusal = &o->fact->u.refusal;
    if (!refusal->is_definite) return;
    count_case(k, CASE_REFUSAL);
    report_command(k, client_checker_refuse(&k->outcomes, refusal->operation, refusal->is_late,
                                            origin_now(k, o)));
}

void check_outcomes_read(struct checks *k, const struct observation *o) {
    const uint64_t handle = o->fact->u.read.handle;
    if (client_of(handle) > CONFIG_CLIENTS_MAX) return;
    k->clients[client_of(handle)].read = handle;
    request(k, o, OPERATION_READ, handle);
}

void check_outcomes_serve(struct checks *k, const struct observation *o) {
    const uint64_t position = served_position(k, o);
    const struct client_verdict verdict =
        client_checker_serve(&k->outcomes, o->fact->u.read.handle, position, origin_now(k, o));
    if (verdict.reply != nullptr) count_case(k, CASE_READ);
    if (verdict.fault != CLIENT_FAULT_NONE) client_report_stale_read(k, o, position, verdict);
}

void check_outcomes_conclude(struct checks *k) {
    report_command(k, client_checker_conclude(&k->outcomes));
}
