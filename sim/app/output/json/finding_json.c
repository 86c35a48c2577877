/* finding_json.c - writes the record of a finding. */
#include "finding_json.h"

#include <stdlib.h>

#include "app/output/backtrace_places.h"
#include "app/output/explanation.h"
#include "base/common/json_writer.h"
#include "search/campaign/circumstances_json.h"
#include "search/campaign/known.h"
#include "search/triage/finding_known.h"
#include "search/triage/test.h"

/* Writes how the process died, and the call of a node that was in progress. */
static void put_crash(struct json_writer *w, const struct outcome *f) {
    json_put_string(w, "signal", f->signal != 0 ? crash_signal_name(f->signal) : nullptr);
    if (f->kind == OUTCOME_ABORTED && f->signal == 0) json_put_raw(w, "exit", "%d", f->exit_status);
    json_put_uint(w, "at_node", f->place.node);
    json_put_string(w, "at_event", f->place.node != 0 ? outcome_event_name(&f->place) : nullptr);
    json_put_string(w, "assertion", f->assertion[0] != 0 ? f->assertion : nullptr);
}

static bool is_breach(const struct violation *v) {
    return v != nullptr && v->is_found && message_table[v->message].class == CLASS_INTERFACE;
}

static void put_signature(struct json_writer *w, const struct outcome *outcome,
                          const struct violation *v) {
    signature_put(w, outcome_run_end(outcome, true).signature);
    if (outcome->kind == OUTCOME_NONDETERMINISTIC) v = outcome_violation(outcome);
    violation_put_fields(w, "fields", v);
    violation_put_evidence(w, "evidence", v);
    if (is_breach(v)) json_put_bool(w, "breach", true);
}

static void put_warnings(struct json_writer *w, const struct cited_warnings *warnings) {
    json_begin_array(w, "warnings");
    for (uint32_t i = 0; i < warnings->list.count; i++) {
        const struct violation v = cited_warning(warnings, i);
        json_begin_object(w, nullptr);
        signature_put(w, warnings->list.items[i].signature);
        json_put_uint(w, "step", v.step);
        json_put_string(w, "text", v.text);
        json_put_string(w, "cause", explanation_cause_name(&v));
        violation_put_evidence(w, "evidence", &v);
        json_close(w);
    }
    json_close(w);
}

static void put_failure_of_run(struct json_writer *w, const struct finding *f) {
    const struct account run = finding_account(f);
    put_signature(w, &f->outcome, run.violation);
    put_warnings(w, run.warnings);
    if (f->outcome.is_named && f->outcome.kind == OUTCOME_SUSPECT) json_put_bool(w, "named", true);
}

void finding_put_failure(struct json_writer *w, const struct finding *f) {

    if (f == nullptr || !f->test->result->has_finding) {
        signature_put(w, "");
        json_put_string(w, "fields", nullptr);
        json_put_string(w, "evidence", nullptr);
        return;
    }
    put_failure_of_run(w, f);
}

void finding_put_state(struct json_writer *w, const struct description *d) {
    char *located = backtrace_with_places(d->backtrace);
    json_put_lines(w, "waits_for", d->waits_for);
    json_put_lines(w, "state", d->state);
    if (d->logs[0] != 0) json_put_lines(w, "logs", d->logs);
    if (located[0] != 0) json_put_lines(w, "backtrace", located);
    if (d->log_lines[0] != 0) json_put_lines(w, "log_lines", d->log_lines);
    free(located);
}

/* The members of the finding itself describe the nondeterminism. */
static void put_original(struct json_writer *w, const struct outcome *f) {
    struct outcome original;
    if (!outcome_original(f, &original)) return;
    json_begin_object(w, "original");
    json_put_string(w, "kind", outcome_kind_name(original.kind));
    json_put_string(w, "check", outcome_name(&original));
    put_signature(w, &original, &original.result.violation);
    json_put_string(w, "text", outcome_describe(&original).message);
    if (original.kind == OUTCOME_ABORTED || original.kind == OUTCOME_HUNG) put_crash(w, &original);
    json_close(w);
}

void finding_put_divergence(struct json_writer *w, const struct finding *f) {
    put_original(w, &f->outcome);
    if (finding_nondeterminism(f) != nullptr) nondeterminism_put(w, finding_nondeterminism(f));
}

static void put_node_options(struct json_writer *w, const struct option_values *options) {
    if (options->count == 0) return;
    json_begin_object(w, "node_options");
    for (uint32_t i = 0; i < options->count; i++)
        json_put_uint(w, options->items[i].name, options->items[i].value);
    json_close(w);
}

static void put_known(struct json_writer *w, const struct finding *f) {
    struct finding_known known;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    known_migration_put(w, signature);
    finding_relate_in(f, &known);
    circumstances_put(w, "circumstances", &f->outcome.result.circumstances);
    circumstances_put(w, "shrunk_circumstances", &f->shrunk_circumstances);
    json_put_lines(w, "unmet_conditions", known.unmet);
    json_put_string(w, "known_line", known.line[0] != 0 ? known.line : nullptr);
}

static void put_account(struct json_writer *w, const struct account *run) {
    const struct description *d = run->description;
    json_put_string(w, "text", run->text);
    json_put_uint(w, "step", run->step);
    if (d->state[0] != 0 || d->waits_for[0] != 0 || d->backtrace[0] != 0 || d->log_lines[0] != 0)
        finding_put_state(w, d);
}

/* Only the original run has a trace. */
static void put_original_run(struct json_writer *w, const struct finding *f) {
    const struct account original = finding_original_account(f);
    if (f->shrunk.failure != nullptr) {
        json_begin_object(w, "before_shrinking");
        put_account(w, &original);
        violation_put_fields(w, "fields", original.violation);
        violation_put_evidence(w, "evidence", original.violation);
        put_warnings(w, original.warnings);
    }
    if (f->trace != nullptr) trace_ring_put(f->trace, w, "trace");
    if (f->shrunk.failure != nullptr) json_close(w);
}

static void put_finding(struct json_writer *w, const struct finding *f) {
    const struct account run = finding_account(f);
    const struct violation *v = run.violation;
    json_put_string(w, "kind", outcome_kind_name(f->outcome.kind));
    json_put_string(w, "check", outcome_name(&f->outcome));
    put_failure_of_run(w, f);
    json_put_string(w, "section", v->is_found ? check_table[v->check].section : nullptr);
    put_account(w, &run);
    json_put_string(w, "cause", explanation_cause_name(v));
    if (f->found_after != nullptr ||
        (f->outcome.kind == OUTCOME_SUSPECT && message_warns_early(v->message))) {
        json_put_uint(w, "searched_runs", f->search.runs);
        json_put_uint(w, "searched_steps", f->search.steps);
    }
    json_put_uint(w, "seed", f->outcome.seed);
    json_put_string(w, "profile", f->profile);
    json_put_uint(w, "nodes", f->outcome.nodes);
    json_put_digest(w, "digest", f->outcome.result.digest);
    if (f->outcome.kind == OUTCOME_ABORTED || f->outcome.kind == OUTCOME_HUNG)
        put_crash(w, &f->outcome);
    finding_put_divergence(w, f);
    put_known(w, f);
    put_original_run(w, f);
    json_put_string(w, "node", f->run.impl->name);
    json_put_string(w, "build", node_build_id(f->run.impl));
    put_node_options(w, &f->run.config.options);
    if (f->start != nullptr) {
        json_put_string(w, "start", f->start);
        json_put_lines(w, "differences", f->changes);
    }
    json_put_string(w, "artefact", f->saved_run);
    json_put_string(w, "scenario", f->scenario);
    json_put_string(w, "scenario_text", f->shrunk.text);
    json_put_string(w, "shrink_again", f->shrink_again);
    json_put_string(w, "report", f->report);
    json_put_string(w, "again", f->again);
}

void finding_print_json(const struct finding *f) {
    struct json_writer w = json_begin_line(stdout, "finding");
    put_finding(&w, f);
    if (f->found_after != nullptr) {
        json_begin_object(&w, "found_after");
        put_finding(&w, f->found_after);
        json_put_bool(&w, "listed", f->found_after->is_listed);
    }
    json_end_line(&w);
}
