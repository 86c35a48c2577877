/* finding_json.c - writes the record of a finding. */
#include "finding_json.h"

#include <stdlib.h>

#include "backtrace_places.h"
#include "base/common/json_writer.h"
#include "explanation.h"
#include "search/campaign/circumstances_json.h"

/* Writes how the process died, and the call of a node that was in progress. */
static void put_crash(struct json_writer *w, const struct finding *f) {
    json_put_string(w, "signal", f->signal != 0 ? crash_signal_name(f->signal) : NULL);
    if (f->kind == FINDING_ABORTED && f->signal == 0) json_put_raw(w, "exit", "%d", f->exit_status);
    json_put_uint(w, "at_node", f->place.node);
    json_put_string(w, "at_event", f->place.node != 0 ? finding_event_name(&f->place) : NULL);
    json_put_string(w, "assertion", f->assertion[0] != 0 ? f->assertion : NULL);
}

void finding_put_signature(struct json_writer *w, const struct finding *f) {
    char signature[FINDING_SIGNATURE_MAX] = "";
    if (f != NULL) finding_signature(f, signature);
    signature_put(w, signature);
    if (f != NULL) violation_put_fields(w, "fields", finding_violation(f));
    else json_put_string(w, "fields", NULL);
    if (f != NULL) violation_put_evidence(w, "evidence", finding_violation(f));
    else json_put_string(w, "evidence", NULL);
}

void finding_put_node_output(struct json_writer *w, const char *backtrace, const char *log_lines) {
    char *located = backtrace_with_places(backtrace);
    if (located[0] != 0) json_put_lines(w, "backtrace", located);
    free(located);
    if (log_lines != NULL && log_lines[0] != 0) json_put_lines(w, "log_lines", log_lines);
}

/* The members of the finding itself describe the nondeterminism. */
static void put_original(struct json_writer *w, const struct finding *f) {
    struct finding original;
    if (!finding_original(f, &original)) return;
    json_begin_object(w, "original");
    json_put_string(w, "kind", finding_kind_name(original.kind));
    json_put_string(w, "check", finding_name(&original));
    finding_put_signature(w, &original);
    json_put_string(w, "text", finding_describe(&original).message);
    if (original.kind == FINDING_ABORTED || original.kind == FINDING_HUNG) put_crash(w, &original);
    json_close(w);
}

static void put_node_options(struct json_writer *w, const struct option_values *options) {
    if (options == NULL || options->count == 0) return;
    json_begin_object(w, "node_options");
    for (uint32_t i = 0; i < options->count; i++)
        json_put_uint(w, options->items[i].name, options->items[i].value);
    json_close(w);
}

static void put_known(struct json_writer *w, const struct finding *f,
                      const struct finding_context *context) {
    struct finding_known known;
    finding_relate_in(f, context, &known);
    circumstances_put(w, "circumstances", &f->result.circumstances);
    json_put_lines(w, "unmet_conditions", known.unmet);
    json_put_string(w, "known_line", known.line[0] != 0 ? known.line : NULL);
}

static void put_confirmation(struct json_writer *w, const struct finding_context *context) {
    if (context->scenario_failure == NULL) return;
    const struct violation *v = &context->scenario_failure->violation;
    if (v->confirmation == CONFIRMATION_UNTRIED) return;
    json_put_bool(w, "confirmed", v->confirmation == CONFIRMED);
    json_put_string(w, "harm", v->confirmation == CONFIRMED ? v->harm : NULL);
    json_put_string(w, "continuation", context->continuation);
}

void finding_print_json(const struct finding *f, const struct finding_context *context) {
    const struct violation *v = &f->result.violation;
    struct finding_text text = finding_describe(f);
    struct json_writer w = json_begin_line(stdout, "finding");
    json_put_string(&w, "kind", finding_kind_name(f->kind));
    json_put_string(&w, "check", finding_name(f));
    finding_put_signature(&w, f);
    json_put_string(&w, "section", v->is_found ? check_table[v->check].section : NULL);
    json_put_string(&w, "text", text.message);
    json_put_string(&w, "cause", explanation_cause_name(v));
    json_put_uint(&w, "seed", f->seed);
    json_put_string(&w, "profile", context->profile);
    json_put_uint(&w, "nodes", f->nodes);
    json_put_uint(&w, "step", f->result.steps);
    json_put_digest(&w, "digest", f->result.digest);
    if (v->witness != WITNESS_UNKNOWN) json_put_bool(&w, "witness", v->witness != WITNESS_NONE);
    if (f->kind == FINDING_ABORTED || f->kind == FINDING_HUNG) put_crash(&w, f);
    put_confirmation(&w, context);
    put_original(&w, f);
    put_known(&w, f, context);
    if (context->nondeterminism != NULL) nondeterminism_put(&w, context->nondeterminism);
    if (context->description != NULL) {
        json_put_lines(&w, "waits_for", context->description->waits_for);
        json_put_lines(&w, "state", context->description->state);
        if (context->description->logs[0] != 0)
            json_put_lines(&w, "logs", context->description->logs);
        finding_put_node_output(&w, context->description->backtrace,
                                context->description->log_lines);
    }
    if (context->trace != NULL) trace_ring_put(context->trace, &w, "trace");
    json_put_string(&w, "node", context->node);
    json_put_string(&w, "build", context->build);
    put_node_options(&w, context->node_options);
    if (context->start != NULL) {
        json_put_string(&w, "start", context->start);
        json_put_lines(&w, "differences", context->changes);
    }
    json_put_string(&w, "artefact", context->saved_run);
    json_put_string(&w, "scenario", context->scenario);
    json_put_string(&w, "scenario_text", context->scenario_text);
    json_put_string(&w, "shrink_again", context->shrink_again);
    json_put_string(&w, "report", context->report);
    json_put_string(&w, "again", context->again);
    json_end_line(&w);
}
