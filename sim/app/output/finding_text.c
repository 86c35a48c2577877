/* finding_text.c - describes a finding in words. */
#include "finding_text.h"

#include <string.h>

#include "base/os/function_name.h"
#include "search/campaign/known.h"

const char *finding_event_name(const struct cluster_place *place) {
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
    text_add(t, "in n%u, %s", place->node, finding_event_name(place));
    if (place->source != 0) text_add(t, " of n%u", place->source);
    if (place->is_probe)
        text_add(t, " of a probe after a power loss that would lose %s",
                 place->losses[0] != 0 ? place->losses : "nothing");
    if (place->is_in_status) text_add(t, ", within the adapter's status() or entry()");
}

static void describe_death(struct text *t, const struct finding *f) {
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

static void describe_run(const struct finding *finding, struct text *t) {
    switch (finding->kind) {
    case FINDING_VIOLATED:
    case FINDING_STALLED: text_add(t, "%s", finding->result.violation.text); return;
    case FINDING_UNDECIDED:
    case FINDING_NONDETERMINISTIC: text_add(t, "%s", finding->result.reason); return;
    case FINDING_ABORTED: describe_death(t, finding); return;
    case FINDING_HUNG:
        text_add(t, "a step does not return ");
        add_place(t, &finding->place);
        return;
    }
}

static void describe(const struct finding *finding, struct text *t) {
    struct finding original;
    if (!finding->divergence.is_found) describe_run(finding, t);
    else if (finding_original(finding, &original)) describe_run(&original, t);
    if (finding->divergence.is_found) nondeterminism_add_other_run(t, &finding->divergence);
}

struct finding_text finding_describe(const struct finding *finding) {
    struct finding_text out = {"held", "every check held"};
    if (finding == NULL) return out;
    struct text o = text_begin(out.outcome, sizeof out.outcome);
    struct text t = text_begin(out.message, sizeof out.message);
    describe(finding, &t);
    limit_append(out.message, sizeof out.message, finding->limit);
    text_add(&o, "%s", finding_kind_name(finding->kind));
    if (finding->result.violation.is_found)
        text_add(&o, " %s", check_table[finding->result.violation.check].name);
    else if (finding->kind == FINDING_ABORTED && finding->signal != 0)
        text_add(&o, " %s", crash_signal_name(finding->signal));
    else if (finding->kind == FINDING_ABORTED) text_add(&o, " exit %d", finding->exit_status);
    return out;
}

/* Each interface has a contract of its own, and the message names the one that was broken. A panic
 * breaks no rule of a header. */
const char *finding_section(const struct violation *v) {
    return v->is_found && v->check != CHECK_CONTRACT && v->check != CHECK_PANIC
               ? check_table[v->check].section
               : NULL;
}

void finding_add_evidence(struct text *t, const struct violation *v) {
    for (uint32_t i = 0; i < v->evidence_count; i++) {
        text_add(t, "\n  ");
        evidence_add_line(t, &v->evidence[i]);
        if (v->evidence[i].packet.source != 0) text_add(t, "\n    ");
        evidence_add_packet(t, &v->evidence[i]);
    }
    const struct consequence_lines lines = violation_consequence(v);
    for (uint32_t i = 0; i < lines.count; i++) text_add(t, "\n  %s", lines.texts[i]);
}

void finding_relate(const struct known_list *list, const char *signature,
                    const struct circumstances *run, const struct signature *shrunk,
                    struct finding_known *out) {
    struct text unmet = text_begin(out->unmet, sizeof out->unmet);
    struct text line = text_begin(out->line, sizeof out->line);
    known_explain(list, signature, run, &unmet);
    known_suggest(signature, run, shrunk != NULL ? &shrunk->circumstances : NULL, &line);
}

void finding_relate_in(const struct finding *finding, const struct finding_context *context,
                       struct finding_known *out) {
    char signature[FINDING_SIGNATURE_MAX];
    finding_signature(finding, signature);
    finding_relate(context->known, signature, &finding->result.circumstances,
                   context->scenario_failure, out);
}

bool finding_has_known_file(const struct known_list *list) {
    return list != NULL && list->path != NULL;
}
