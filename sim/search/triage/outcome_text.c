/* outcome_text.c - describes an outcome in words. */
#include "outcome_text.h"

#include <string.h>

#include "base/os/function_name.h"

const char *outcome_event_name(const struct cluster_place *place) {
    static const char *const names[] = {
        [NODE_RECEIVE] = "packet",
        [NODE_TIMEOUT] = "timeout",
        [NODE_PROPOSE] = "proposal",
        [NODE_READ] = "read",
        [NODE_CHANGE] = "change",
        [NODE_TRANSFER] = "transfer",
        [NODE_SAVED] = "saved write",
        [NODE_COMPACT] = "compaction",
        [NODE_CONTINUE] = "next item",
        [NODE_FAILED] = "failed write",
        [HOSTED_DISCONNECTED] = "disconnect",
        [HOSTED_SHUTDOWN] = "shutdown",
        [HOSTED_KV_REQUEST] = "request",
        [CLUSTER_PLACE_START] = "start",
        [CLUSTER_PLACE_MACHINE] = "its state machine",
        [CLUSTER_PLACE_STOP] = "stop",
    };
    return place->event < sizeof names / sizeof names[0] ? names[place->event] : "unknown event";
}

static void add_place(struct text *t, const struct cluster_place *place) {
    if (place->node == 0) {
        text_add(t, "before any node was called");
        return;
    }
    text_add(t, "in n%u, %s", place->node, outcome_event_name(place));
    if (place->source != 0) text_add(t, " of n%u", place->source);
    if (place->is_probe)
        text_add(t, " of a probe after a power loss that would lose %s",
                 place->losses[0] != 0 ? place->losses : "nothing");
    if (place->is_in_status) text_add(t, ", within the adapter's status() or entry()");
}

static void describe_death(struct text *t, const struct outcome *f) {
    if (f->signal != 0) text_add(t, "the process was killed by %s ", crash_signal_name(f->signal));
    else text_add(t, "the process exited with status %d ", f->exit_status);
    add_place(t, &f->place);
    char function[CRASH_SITE_MAX];
    function_name_demangle(f->site, function, sizeof function);
    if (f->assertion[0] != 0) text_add(t, ": %s", f->assertion);
    else if (f->site[0] != 0) text_add(t, ", in %s", function);
    if (f->is_unrepeated)
        text_add(t, "; this happened %u times but did not reproduce, so the signal may be external",
                 CAMPAIGN_KILLS_MAX + 1);
}

static void describe_run(const struct outcome *outcome, struct text *t) {
    switch (outcome->kind) {
    case OUTCOME_VIOLATED:
    case OUTCOME_SUSPECT:
    case OUTCOME_STALLED: text_add(t, "%s", outcome->result.violation.text); return;
    case OUTCOME_UNMET:
    case OUTCOME_IMPOSSIBLE:
    case OUTCOME_UNDECIDED:
    case OUTCOME_NONDETERMINISTIC: text_add(t, "%s", outcome->result.reason); return;
    case OUTCOME_ABORTED: describe_death(t, outcome); return;
    case OUTCOME_HUNG:
        text_add(t, "a step does not return ");
        add_place(t, &outcome->place);
        return;
    }
}

static void describe(const struct outcome *outcome, struct text *t) {
    struct outcome original;
    if (!outcome->divergence.is_found) describe_run(outcome, t);
    else if (outcome_original(outcome, &original)) describe_run(&original, t);
    if (outcome->divergence.is_found) nondeterminism_add_other_run(t, &outcome->divergence);
}

struct outcome_text outcome_describe(const struct outcome *outcome) {
    struct outcome_text out = {"held", "every check held"};
    if (outcome == nullptr) return out;
    struct text o = text_begin(out.outcome, sizeof out.outcome);
    struct text t = text_begin(out.message, sizeof out.message);
    describe(outcome, &t);
    limit_append(out.message, sizeof out.message, outcome->limit);
    text_add(&o, "%s", outcome_kind_name(outcome->kind));
    if (outcome->result.violation.is_found)
        text_add(&o, " %s", check_table[outcome->result.violation.check].name);
    else if (outcome->kind == OUTCOME_ABORTED && outcome->signal != 0)
        text_add(&o, " %s", crash_signal_name(outcome->signal));
    else if (outcome->kind == OUTCOME_ABORTED) text_add(&o, " exit %d", outcome->exit_status);
    return out;
}

/* Each interface has a contract of its own, and the message names the one that was broken. A panic
 * breaks no rule of a header. */
const char *finding_section(const struct violation *v) {
    return v->is_found && v->check != CHECK_CONTRACT && v->check != CHECK_PANIC
               ? check_table[v->check].section
               : nullptr;
}
