/* finding_json.c - writes the record of a finding. */
#include "finding_json.h"

#include <stdlib.h>

#include "backtrace_places.h"
#include "base/common/json_writer.h"
#include "explanation.h"
#include "search/campaign/circumstances_json.h"
#include "search/campaign/known.h"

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

void finding_put_signature(struct json_writer *w, const struct outcome *f) {
    char signature[OUTCOME_SIGNATURE_MAX] = "";
    if (f != nullptr) outcome_signature(f, signature);
    signature_put(w, signature);
    if (f != nullptr) violation_put_fields(w, "fields", outcome_violation(f));
    else json_put_string(w, "fields", nullptr);
    if (f != nullptr) violation_put_evidence(w, "evidence", outcome_violation(f));
    else json_put_string(w, "evidence", nullptr);
    if (f != nullptr) violation_put_harm(w, outcome_violation(f));
    if (f != nullptr && is_breach(outcome_violation(f))) json_put_bool(w, "breach", true);
}

void finding_put_node_output(struct json_writer *w, const char *backtrace, const char *log_lines) {
    char *located = backtrace_with_places(backtrace);
    if (located[0] != 0) json_put_lines(w, "backtrace", located);
    free(located);
    if (log_lines != nullptr && log_lines[0] != 0) json_put_lines(w, "log_lines", log_lines);
}

/* The members of the finding itself describe the nondeterminism. */
static void put_original(struct json_writer *w, const struct outcome *f) {
    struct outcome original;
    if (!outcome_original(f, &original)) return;
    json_begin_object(w, "original");
    json_put_string(w, "kind", outcome_kind_name(original.kind));
    json_put_string(w, "check", outcome_name(&original));
    finding_put_signature(w, &original);
    json_put_string(w, "text", outcome_describe(&original).message);
    if (original.kind == OUTCOME_ABORTED || original.kind == OUTCOME_HUNG) put_crash(w, &original);
    json_close(w);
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
    finding_relate_in(f->known, &f->outcome, f, &known);
    circumstances_put(w, "circumstances", &f->outcome.result.circumstances);
    circumstances_put(w, "shrunk_circumstances", &f->shrunk_circumstances);
    json_put_lines(w, "unmet_conditions", known.unmet);
    json_put_string(w, "known_line", known.line[0] != 0 ? known.line : nullptr);
}

void finding_print_json(const struct finding *f) {
    const struct violation *v = &f->outcome.result.violation;
    struct outcome_text text = outcome_describe(&f->outcome);
    struct json_writer w = json_begin_line(stdout, "finding");
    json_put_string(&w, "kind", outcome_verdict(&f->outcome));
    json_put_string(&w, "check", outcome_name(&f->outcome));
    finding_put_signature(&w, &f->outcome);
    json_put_string(&w, "section", v->is_found ? check_table[v->check].section : nullptr);
    json_put_string(&w, "text", text.message);
    json_put_string(&w, "cause", explanation_cause_name(v));
    json_put_uint(&w, "seed", f->outcome.seed);
    json_put_string(&w, "profile", f->profile);
    json_put_uint(&w, "nodes", f->outcome.nodes);
    json_put_uint(&w, "step", f->outcome.result.steps);
    json_put_digest(&w, "digest", f->outcome.result.digest);
    if (f->outcome.kind == OUTCOME_ABORTED || f->outcome.kind == OUTCOME_HUNG)
        put_crash(&w, &f->outcome);
    put_original(&w, &f->outcome);
    put_known(&w, f);
    if (finding_nondeterminism(f) != nullptr) nondeterminism_put(&w, finding_nondeterminism(f));
    const struct description *d = &f->description;
    if (d->state[0] != 0 || d->waits_for[0] != 0 || d->backtrace[0] != 0 || d->log_lines[0] != 0) {
        json_put_lines(&w, "waits_for", d->waits_for);
        json_put_lines(&w, "state", d->state);
        if (d->logs[0] != 0) json_put_lines(&w, "logs", d->logs);
        finding_put_node_output(&w, d->backtrace, d->log_lines);
    }
    if (f->trace != nullptr) trace_ring_put(f->trace, &w, "trace");
    json_put_string(&w, "node", f->impl->name);
    json_put_string(&w, "build", node_build_id(f->impl));
    put_node_options(&w, &f->node_options);
    if (f->start != nullptr) {
        json_put_string(&w, "start", f->start);
        json_put_lines(&w, "differences", f->changes);
    }
    json_put_string(&w, "artefact", f->saved_run);
    json_put_string(&w, "scenario", f->scenario);
    json_put_string(&w, "scenario_text", f->shrunk.text);
    json_put_string(&w, "shrink_again", f->shrink_again);
    json_put_string(&w, "report", f->report);
    json_put_string(&w, "again", f->again);
    json_end_line(&w);
}
