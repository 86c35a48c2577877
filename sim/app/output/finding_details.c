/* finding_details.c - writes the cited steps of a failure and of its warnings. */
#include "finding_details.h"

#include <inttypes.h>

#include "finding_advice.h"

static void add_evidence_lines(struct text *t, const struct violation *v, int indent,
                               bool is_verbose, bool has_packets) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        if (e->is_detail && !is_verbose) continue;
        text_add(t, "\n%*s", indent, "");
        evidence_add_line(t, e);
        if (!has_packets) continue;
        if (e->packet.source != 0) text_add(t, "\n%*s", indent + 2, "");
        evidence_add_packet(t, e);
    }
}

static void add_warning_lines(struct text *t, const struct cited_warnings *warnings,
                              bool is_verbose) {
    const char *last_cause = nullptr;
    if (warnings->list.count > 0) text_add(t, "\nearlier steps that may explain it:");
    for (uint32_t i = 0; i < warnings->list.count; i++) {
        const struct violation v = cited_warning(warnings, i);
        text_add(t, "\n  step %" PRIu64 ": %s %s: %s", v.step, outcome_kind_name(OUTCOME_SUSPECT),
                 warnings->list.items[i].signature, v.text);
        add_evidence_lines(t, &v, 4, is_verbose, true);
        const char *cause = advice_cause(&v);
        if (cause != nullptr && cause != last_cause) text_add(t, "\n    " CAUSE_LABEL "%s", cause);
        last_cause = cause;
    }
}

void finding_add_details(struct text *t, const struct finding *f, const struct account *run,
                         bool is_verbose) {
    const struct search_line search = search_line_of(&f->outcome, &f->search);
    /* The packets of a warning are closer to the mistake than those of a later failure. */
    add_evidence_lines(t, run->violation, 2, is_verbose,
                       is_verbose || run->warnings->list.count == 0);
    if (search.text[0] != 0) text_add(t, "\n%s", search.text);
    add_warning_lines(t, run->warnings, is_verbose);
}

const char *finding_preface(const struct finding *f) {
    return f->is_of_trial ? "this run had no faults, so check the description and the client first"
                          : nullptr;
}
