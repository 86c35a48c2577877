/* outcome.c - classifies and names the outcomes of runs. */
#include "outcome.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/common/text.h"

enum outcome_kind outcome_kind_of(enum message_id message) {
    if (message_table[message].check == CHECK_PROGRESS) return OUTCOME_STALLED;
    return message_is_suspect(message) ? OUTCOME_SUSPECT : OUTCOME_VIOLATED;
}

void outcome_name_checks(struct outcome *outcome, check_set named) {
    const struct violation *v = &outcome->result.violation;
    outcome->is_named = v->is_found && (named & check_bit(v->check));
}

bool outcome_classify(struct outcome *outcome) {
    switch (outcome->result.outcome) {
    case RUN_PASSED: return false;
    case RUN_VIOLATED:
    case RUN_STALLED:
        outcome->kind = outcome_kind_of(outcome->result.violation.message);
        return true;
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
        [OUTCOME_VIOLATED] = "violation",    [OUTCOME_STALLED] = "stalled",
        [OUTCOME_UNDECIDED] = "undecided",   [OUTCOME_NONDETERMINISTIC] = "nondeterminism",
        [OUTCOME_ABORTED] = "aborted",       [OUTCOME_HUNG] = "hung",
        [OUTCOME_SUSPECT] = "suspect",       [OUTCOME_UNMET] = "unmet",
        [OUTCOME_IMPOSSIBLE] = "impossible",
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

bool outcome_may_lead_to_harm(const struct outcome *outcome) {
    return outcome->kind == OUTCOME_SUSPECT && !outcome->is_named &&
           message_warns_early(outcome->result.violation.message);
}

/* A breach of an interface harms no client, and a hang cannot be shrunk. */
enum harm outcome_harm(const struct outcome *outcome) {
    const enum message_id message = outcome->result.violation.message;
    if (outcome->kind == OUTCOME_ABORTED) return HARM_VIOLATION;
    if (outcome->kind == OUTCOME_STALLED)
        return message_has(message, IS_MINOR) ? HARM_NONE : HARM_STALL;
    return outcome->kind == OUTCOME_VIOLATED && message_table[message].class != CLASS_INTERFACE
               ? HARM_VIOLATION
               : HARM_NONE;
}

enum exit_code exit_code_of_kind(enum outcome_kind kind, bool is_named) {
    switch (kind) {
    case OUTCOME_SUSPECT: return is_named ? EXIT_VIOLATED : EXIT_UNREACHED;
    case OUTCOME_VIOLATED:
    case OUTCOME_ABORTED:
    case OUTCOME_HUNG:
    case OUTCOME_UNMET:
    case OUTCOME_IMPOSSIBLE: return EXIT_VIOLATED;
    case OUTCOME_STALLED:
    case OUTCOME_UNDECIDED: return EXIT_UNREACHED;
    case OUTCOME_NONDETERMINISTIC: return EXIT_NONDETERMINISTIC;
    }
    return EXIT_INTERNAL;
}
