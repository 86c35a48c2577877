/* signature.c - compares failures. */
#include "signature.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "base/os/function_name.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/node_pair.h"
#include "node/machine/shared_object.h"
#include "run/scenario/kept/kept_test.h"
#include "search/campaign/crash_trap.h"
#include "search/campaign/known.h"

static void add_warnings(struct signature *f, const struct passed_warnings *warnings) {
    if (warnings != nullptr && warnings->count <= PASSED_WARNINGS_MAX) f->warnings = *warnings;
}

struct signature signature_of_death(int signal_number, const struct crash *crash,
                                    const struct cluster_place *place,
                                    const struct passed_warnings *warnings) {
    struct signature f = {.is_found = true, .signal_number = signal_number, .crash = *crash};
    add_warnings(&f, warnings);
    f.step = place != nullptr ? place->step : 0;
    if (place != nullptr)
        f.circumstances = circumstances_of_death(&place->circumstances, place->node);
    struct text t = text_begin(f.sentence, sizeof f.sentence);
    if (crash->assertion[0] != 0) text_add(&t, "%s", crash->assertion);
    else if (signal_number == SIGVTALRM) text_add(&t, "a node hangs");
    else text_add(&t, "a node died: %s", strsignal(signal_number));
    char function[CRASH_SITE_MAX];
    function_name_demangle(crash->site, function, sizeof function);
    if (crash->assertion[0] == 0 && crash->site[0] != 0) text_add(&t, " in %s", function);
    limit_append(f.sentence, sizeof f.sentence, crash->limit);
    return f;
}

struct signature signature_of(const struct simulator *s, const struct violation *violation,
                              int signal_number, const struct crash *crash) {
    struct signature f = {.is_found = violation->is_found};
    if (signal_number != 0)
        return signature_of_death(signal_number, crash, s->cluster->place, s->warnings);
    if (!f.is_found) return f;
    add_warnings(&f, s->warnings);
    f.step = violation->step;
    f.check = violation->check;
    f.violation = *violation;
    f.circumstances = circumstances_of(&s->cluster->circumstances, violation);
    struct text name = text_begin(f.name, sizeof f.name);
    violation_add_signature(&name, violation);
    if (violation_waiting_for(violation) != nullptr) f.waits = describe_waits(s->cluster);
    snprintf(f.sentence, sizeof f.sentence, "%s", violation->text);
    return f;
}

/* A child per trial is slow. A state machine needs one only if it is expected to crash, and so does
 * a node whose runtime reports its panics, as that of Go does. A jump out of that runtime would corrupt
 * it, so there only the parent ends a trial that takes too long. */
int signature_trap(const struct signature *expected, struct simulator *s,
                   void (*work)(void *context), void *context, unsigned seconds,
                   struct crash *crash) {
    const struct node_impl *impl = s->cluster->impl;
    bool is_violation = expected->is_found && expected->signal_number == 0;
    bool has_fault_handler = shared_runtime_handles_faults();
    if (is_violation && (!impl->is_strict || node_has_tasks(impl) || has_fault_handler))
        return crash_trap_play_unforked(s, work, context, has_fault_handler ? 0 : seconds, crash);
    return crash_trap_play(s, work, context, seconds, crash);
}

bool signature_involves_machine(const struct signature *f, const struct node_impl *impl) {
    return node_has_machine(impl) || check_table[f->check].group == CHECK_GROUP_MACHINE;
}

static struct outcome outcome_of_death(const struct signature *f) {
    struct outcome death = {.kind = f->signal_number == SIGVTALRM ? OUTCOME_HUNG : OUTCOME_ABORTED,
                            .result.circumstances = f->circumstances,
                            .signal = f->signal_number != CRASH_TRAP_EXITED ? f->signal_number : 0,
                            .exit_status = f->crash.exit_status};
    memcpy(death.site, f->crash.site, sizeof death.site - 1);
    return death;
}

enum harm signature_harm(const struct signature *f) {
    const struct outcome outcome =
        f->signal_number != 0 ? outcome_of_death(f)
                              : (struct outcome){.kind = outcome_kind_of(f->violation.message),
                                                 .result.violation = f->violation};
    return outcome_harm(&outcome);
}

char *signature_write_test(const struct signature *f, const struct passed_warnings *warnings,
                           const struct kept_origin *origin, const struct scenario *s) {
    char name[OUTCOME_SIGNATURE_MAX];
    if (f->signal_number == 0) return kept_test_text(s, f->name, warnings, origin);
    const struct outcome death = outcome_of_death(f);
    outcome_signature(&death, name);
    return kept_test_text(s, name, warnings, origin);
}

bool signature_is_known(const struct signature *f, const struct known_list *known) {
    if (known == nullptr) return false;
    for (uint32_t i = 0; i < f->warnings.count; i++)
        if (known_ends_run(known, &f->warnings.items[i])) return true;
    if (f->signal_number == 0)
        return known_find_signature(known, f->name, &f->circumstances) != nullptr;
    const struct outcome death = outcome_of_death(f);
    return known_find(known, &death) != nullptr;
}

bool signature_matches(const struct signature *a, const struct signature *b) {
    if (!a->is_found || !b->is_found || signature_is_known(a, b->known)) return false;
    if (b->least_harm != HARM_NONE)
        return passed_warnings_have(&a->warnings, b->after) && !a->warnings.items[0].is_overtaken &&
               signature_harm(a) >= b->least_harm;
    if (a->signal_number != b->signal_number) return false;
    if (a->signal_number != 0)
        return strcmp(a->crash.site, b->crash.site) == 0 && a->crash.position == b->crash.position;
    return strcmp(a->name, b->name) == 0 && (a->waits & ~b->waits) == 0;
}
