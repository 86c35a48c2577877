/* outcome.c - classifies and names the outcomes of runs. */
#include "outcome.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/common/text.h"

bool outcome_classify(struct outcome *outcome) {
    switch (outcome->result.outcome) {
    case RUN_PASSED: return false;
    case RUN_VIOLATED: outcome->kind = OUTCOME_VIOLATED; return true;
    case RUN_STALLED: outcome->kind = OUTCOME_STALLED; return true;
    case RUN_UNDECIDED: outcome->kind = OUTCOME_UNDECIDED; return true;
    case RUN_DIVERGED: outcome->kind = OUTCOME_NONDETERMINISTIC; return true;
    }
    assert(false);
    return false;
}

struct run_end outcome_run_end(const struct outcome *run, bool has_failed) {
    struct run_end end = {.steps = run->result.steps, .digest = run->result.digest};
    if (has_failed) outcome_signature(run, end.signature);
    return end;
}

bool run_end_equals(const struct run_end *a, const struct run_end *b) {
    return strcmp(a->signature, b->signature) == 0 && a->steps == b->steps &&
           a->digest == b->digest;
}

void outcome_diverge(struct outcome *first, bool has_failed, const struct outcome *second,
                     bool has_second_failed) {
    struct divergence divergence = {.is_found = true,
                                    .first = outcome_run_end(first, has_failed),
                                    .second = outcome_run_end(second, has_second_failed)};
    if (!has_failed && has_second_failed) *first = *second;
    divergence.failure_kind = first->kind;
    first->kind = OUTCOME_NONDETERMINISTIC;
    first->divergence = divergence;
}

bool outcome_original(const struct outcome *outcome, struct outcome *out) {
    const struct divergence *d = &outcome->divergence;
    if (d->first.signature[0] == 0 && d->second.signature[0] == 0) return false;
    *out = *outcome;
    out->kind = d->failure_kind;
    out->divergence = (struct divergence){0};
    return true;
}

const char *outcome_kind_name(enum outcome_kind kind) {
    static const char *const names[] = {
        [OUTCOME_VIOLATED] = "violation",  [OUTCOME_STALLED] = "stalled",
        [OUTCOME_UNDECIDED] = "undecided", [OUTCOME_NONDETERMINISTIC] = "nondeterminism",
        [OUTCOME_ABORTED] = "aborted",     [OUTCOME_HUNG] = "hung",
    };
    return names[kind];
}

const char *outcome_name(const struct outcome *outcome) {
    const struct violation *v = &outcome->result.violation;
    bool is_of_check = v->is_found && outcome->kind != OUTCOME_NONDETERMINISTIC;
    return is_of_check ? check_table[v->check].name : outcome_kind_name(outcome->kind);
}

bool outcome_signal_is_external(int signal_number) {
    switch (signal_number) {
    case 0:
    case SIGABRT:
    case SIGBUS:
    case SIGFPE:
    case SIGILL:
    case SIGSEGV:
    case SIGSYS:
    case SIGTRAP: return false;
    default: return true;
    }
}

const struct violation *outcome_violation(const struct outcome *outcome) {
    static const struct violation none;
    return outcome->kind == OUTCOME_NONDETERMINISTIC ? &none : &outcome->result.violation;
}

void outcome_signature(const struct outcome *f, char signature[OUTCOME_SIGNATURE_MAX]) {
    struct text t = text_begin(signature, OUTCOME_SIGNATURE_MAX);
    if (outcome_violation(f)->is_found) {
        violation_add_signature(&t, outcome_violation(f));
        return;
    }
    text_add(&t, "%s", outcome_kind_name(f->kind));
    if (f->kind != OUTCOME_ABORTED) return;
    if (f->signal != 0) text_add(&t, "/%s", crash_signal_name(f->signal));
    else text_add(&t, "/exit-%d", f->exit_status);
    if (f->site[0] != 0) text_add(&t, "/%s", f->site);
}

void signature_put(struct json_writer *w, const char *signature) {
    char base[OUTCOME_SIGNATURE_MAX];
    size_t length = signature_base_length(signature);
    snprintf(base, sizeof base, "%.*s", (int)length, signature);
    json_put_string(w, "signature", length > 0 ? base : nullptr);
    json_put_string(w, "variant", signature[length] != 0 ? signature + length + 1 : nullptr);
}

const char *outcome_verdict(const struct outcome *outcome) {
    return outcome->kind == OUTCOME_VIOLATED ? violation_verdict(&outcome->result.violation)
                                             : outcome_kind_name(outcome->kind);
}

/* A breach of an interface harms no client, and a hang cannot be shrunk. */
struct harm outcome_as_harm(const struct outcome *outcome) {
    const struct violation *v = &outcome->result.violation;
    const struct violation_message *m = &message_table[v->message];
    struct harm harm = {.step = outcome->result.steps};
    char signature[OUTCOME_SIGNATURE_MAX];
    if (outcome->kind == OUTCOME_ABORTED ||
        (outcome->kind == OUTCOME_VIOLATED && m->basis == BASIS_PAPER &&
         m->class != CLASS_INTERFACE))
        harm.kind = HARM_VIOLATION;
    else if (outcome->kind == OUTCOME_STALLED && !message_has(v->message, IS_MINOR))
        harm.kind = HARM_STALL;
    outcome_signature(outcome, signature);
    struct text t = text_begin(harm.signature, sizeof harm.signature);
    text_add(&t, "%s", signature);
    return harm;
}

enum exit_code exit_code_of(const struct outcome *outcome) {
    switch (outcome->kind) {
    case OUTCOME_VIOLATED:
        return violation_is_unproved(&outcome->result.violation) ? EXIT_UNREACHED : EXIT_VIOLATED;
    case OUTCOME_ABORTED:
    case OUTCOME_HUNG: return EXIT_VIOLATED;
    case OUTCOME_STALLED:
    case OUTCOME_UNDECIDED: return EXIT_UNREACHED;
    case OUTCOME_NONDETERMINISTIC: return EXIT_NONDETERMINISTIC;
    }
    return EXIT_INTERNAL;
}
