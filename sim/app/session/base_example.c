/* base_example.c - copies the last finding of a session, and puts it back to show it. */
#include "base_example.h"

#include <stdlib.h>
#include <string.h>

struct base_example *base_example_new(struct run_session *s, uint64_t seed,
                                      const struct ignored *ignored) {
    const struct shrink_effort effort = {.budget = SHRINK_BUDGET, .keeps_options = true};
    struct base_example *e = exit_if_null(calloc(1, sizeof *e));
    if (!run_findings_examine(s, seed, ignored, effort, &e->shown)) {
        free(e);
        return NULL;
    }
    e->finding = s->repetition.finding;
    e->description = s->repetition.description;
    struct finding_context *about = &e->shown.about;
    about->description = &e->description;
    if (about->trace != NULL) {
        const size_t size = trace_ring_size(about->trace->capacity);
        about->trace = e->trace = memcpy(exit_if_null(malloc(size)), about->trace, size);
    }
    return e;
}

void base_example_show(struct run_session *s, struct base_example *e) {
    s->repetition.finding = e->finding;
    s->of_seed.campaign.ignored = e->finding.ignored;
    run_findings_save(s, &e->shown);
    run_findings_write_report(s, &e->shown);
    run_findings_show(s, &e->shown.about);
}

void base_example_free(struct base_example *e) {
    if (e == NULL) return;
    shown_finding_free(&e->shown);
    free(e->trace);
    free(e);
}
