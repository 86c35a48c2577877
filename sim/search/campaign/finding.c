/* finding.c - classifies and names findings. */
#include "finding.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/common/text.h"

bool finding_classify(struct finding *finding) {
    switch (finding->result.outcome) {
    case RUN_PASSED: return false;
    case RUN_VIOLATED: finding->kind = FINDING_VIOLATED; return true;
    case RUN_STALLED: finding->kind = FINDING_STALLED; return true;
    case RUN_UNDECIDED: finding->kind = FINDING_UNDECIDED; return true;
    case RUN_DIVERGED: finding->kind = FINDING_NONDETERMINISTIC; return true;
    }
    assert(false);
    return false;
}

struct run_end finding_run_end(const struct finding *run, bool has_failed) {
    struct run_end end = {.steps = run->result.steps, .digest = run->result.digest};
    if (has_failed) finding_signature(run, end.signature);
    return end;
}

bool run_end_equals(const struct run_end *a, const struct run_end *b) {
    return strcmp(a->signature, b->signature) == 0 && a->steps == b->steps &&
           a->digest == b->digest;
}

void finding_diverge(struct finding *first, bool has_failed, const struct finding *second,
                     bool has_second_failed) {
    struct divergence divergence = {.is_found = true,
                                    .first = finding_run_end(first, has_failed),
                                    .second = finding_run_end(second, has_second_failed)};
    if (!has_failed && has_second_failed) *first = *second;
    divergence.failure_kind = first->kind;
    first->kind = FINDING_NONDETERMINISTIC;
    first->divergence = divergence;
}

bool finding_original(const struct finding *finding, struct finding *out) {
    const struct divergence *d = &finding->divergence;
    if (d->first.signature[0] == 0 && d->second.signature[0] == 0) return false;
    *out = *finding;
    out->kind = d->failure_kind;
    out->divergence = (struct divergence){0};
    return true;
}

const char *finding_kind_name(enum finding_kind kind) {
    static const char *const names[] = {
        [FINDING_VIOLATED] = "violation",  [FINDING_STALLED] = "stalled",
        [FINDING_UNDECIDED] = "undecided", [FINDING_NONDETERMINISTIC] = "nondeterminism",
        [FINDING_ABORTED] = "aborted",     [FINDING_HUNG] = "hung",
    };
    return names[kind];
}

const char *finding_name(const struct finding *finding) {
    const struct violation *v = &finding->result.violation;
    bool is_of_check = v->is_found && finding->kind != FINDING_NONDETERMINISTIC;
    return is_of_check ? check_table[v->check].name : finding_kind_name(finding->kind);
}

bool finding_signal_is_external(int signal_number) {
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

const struct violation *finding_violation(const struct finding *finding) {
    static const struct violation none;
    return finding->kind == FINDING_NONDETERMINISTIC ? &none : &finding->result.violation;
}

void finding_signature(const struct finding *f, char signature[FINDING_SIGNATURE_MAX]) {
    struct text t = text_begin(signature, FINDING_SIGNATURE_MAX);
    if (finding_violation(f)->is_found) {
        violation_add_signature(&t, finding_violation(f));
        return;
    }
    text_add(&t, "%s", finding_kind_name(f->kind));
    if (f->kind != FINDING_ABORTED) return;
    if (f->signal != 0) text_add(&t, "/%s", crash_signal_name(f->signal));
    else text_add(&t, "/exit-%d", f->exit_status);
    if (f->site[0] != 0) text_add(&t, "/%s", f->site);
}

void signature_put(struct json_writer *w, const char *signature) {
    char base[FINDING_SIGNATURE_MAX];
    size_t length = signature_base_length(signature);
    snprintf(base, sizeof base, "%.*s", (int)length, signature);
    json_put_string(w, "signature", length > 0 ? base : NULL);
    json_put_string(w, "variant", signature[length] != 0 ? signature + length + 1 : NULL);
}
