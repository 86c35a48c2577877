/* conclusion.c - adds the notices that follow from the totals, and then the claims. */
#include "conclusion.h"

#include <inttypes.h>
#include <string.h>

#include "run/seed/capability.h"
#include "search/campaign/claims/notes.h"
#include "search/compare/differential_notices.h"
#include "search/triage/known_policy.h"

/* A merge loads no node, so only the results show that it is a store. */
static bool has_gets(const struct result_counts *results) {
    for (uint32_t i = 0; i < results->count; i++)
        if (strcmp(results->items[i].name, kv_type_names[KV_GET]) == 0) return true;
    return false;
}

/* A comparison continues past every finding, although the user has not ignored it. */
static void note_compared_harm(struct verdict *v, const struct summary *s) {
    const uint64_t runs = s->result->tally.ignored_harm;
    if (runs == 0) return;
    verdict_note(
        v, "clients were harmed in %" PRIu64 " run%s: they saw wrong results of %s findings%s",
        runs, plural(runs), s->result->known == s->differential->affected ? "old" : "old or new",
        s->campaign->ignored.count > 0 ? ", or of ignored signatures" : "");
}

static void add_notes(const struct summary *s, struct verdict *v) {
    const uint64_t enough = 1000 * 1000 * 1000; /* Seeds for weeks. */

    const struct campaign *c = s->campaign;
    notes_add_options(v, c, c->known);
    if (s->differential != nullptr) note_compared_harm(v, s);
    else notes_add_ignored_harm(v, s->result->tally.ignored_harm);
    notes_add_campaign(v, c, s->result);
    if (summary_is_out_of_seeds(s))
        verdict_note(v,
                     "the seeds ran out before the time limit; use --seeds %" PRIu64 "..%" PRIu64
                     " to continue until then",
                     c->first, c->first + enough);
}

static struct verdict_counts count_runs(const struct summary *s) {
    const struct campaign_result *r = s->result;
    struct verdict_counts n = {.failed = r->tally.failures,
                               .known = r->known,
                               .skipped = r->undecided,
                               .steps = r->tally.steps,
                               .seconds = s->seconds};
    if (s->differential != nullptr) {
        n.undecided = s->differential->runs.undecided;
        n.unexamined = s->differential->runs.unexamined;
    }
    const uint64_t others = n.failed + n.known + n.skipped + n.undecided + n.unexamined;
    n.passed = r->tally.runs > others ? r->tally.runs - others : 0;
    return n;
}

void conclusion_draw(const struct common_options *o, const struct summary *s, struct verdict *v) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    const struct tally *t = &r->tally;
    v->counts = count_runs(s);
    v->is_summing = true;
    verdict_check_capabilities(v, capability_declared(c->impl), t);
    verdict_check_decoder(v, &t->cases, t->runs - t->failures);
    known_policy_check_undecided(o, c, r, v);
    if (s->differential == nullptr) verdict_check_known(v, c, r, v->counts.passed);
    else if (!r->is_interrupted)
        differential_add_notices(s->differential, r, r->findings > 0 && !c->keep_going, c->named,
                                 v);
    add_notes(s, v);
    v->is_summing = false;
    const uint64_t passed = v->counts.passed;
    struct case_counts evidence = t->cases;
    memcpy(evidence.of, t->passed_cases, sizeof evidence.of);
    v->claims = claims_make(&(struct claimed_runs){
        .campaign = c,
        .violated = s->differential != nullptr ? differential_violated_checks(s->differential)
                                               : known_violated_checks(c->known),
        .counts = &evidence,
        .has_passed = v->code == EXIT_PASSED && passed > 0,
        .has_other_runs = passed < t->runs,
        .has_lost_track = t->lost_track > 0,
        .lacks_counts = r->lacks_counts,
        .is_store = node_is_store(c->impl) || has_gets(&t->results)});
    omissions_add(&v->claims, &r->scope.omissions, c->impl->name);
    verdict_conclude(v, o->warnings_are_errors);
}
