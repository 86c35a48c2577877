/* finding_known.c - explains the entries that a finding misses, and suggests one that accepts it. */
#include "finding_known.h"

/* The first of the runs is the original one. */
static void relate_runs(const struct known_list *list, const char *signature,
                        const struct circumstances *const *runs, size_t count,
                        struct finding_known *out) {
    struct text unmet = text_begin(out->unmet, sizeof out->unmet);
    struct text line = text_begin(out->line, sizeof out->line);
    known_explain(list, signature, runs[0], &unmet);
    known_suggest(signature, runs, count, &line);
}

void finding_relate(const struct known_list *list, const char *signature,
                    const struct circumstances *run, struct finding_known *out) {
    relate_runs(list, signature, &run, 1, out);
}

/* Returns the circumstances of `warning` in the scenario of the finding that lists it, or nullptr. */
static const struct circumstances *circumstances_of_listed(const struct finding *later,
                                                           const struct finding *warning) {
    const struct passed_warnings *listed = &finding_account(later).warnings->list;
    for (uint32_t i = 0; i < listed->count; i++)
        if (listed->items[i].message == warning->outcome.result.violation.message)
            return &listed->items[i].circumstances;
    return nullptr;
}

/* The campaign would still end at the warning if only the failure after it were known. */
void finding_relate_in(const struct finding *f, struct finding_known *out) {
    char signature[OUTCOME_SIGNATURE_MAX];
    const struct circumstances *of_scenario =
        f->shrunk.failure != nullptr ? &f->shrunk.failure->circumstances : nullptr;
    if (f->found_after != nullptr && f->found_after->is_listed) {
        of_scenario = circumstances_of_listed(f, f->found_after);
        f = f->found_after;
    }
    const struct passed_warning *first = f->warnings.list.items;
    const bool is_past_warning = f->test != nullptr && f->warnings.list.count > 0;
    const struct circumstances *runs[3] = {is_past_warning ? &first->circumstances
                                                           : &f->outcome.result.circumstances};
    size_t count = 1;
    if (f->shrunk_circumstances.involved != 0) runs[count++] = &f->shrunk_circumstances;
    if (of_scenario != nullptr) runs[count++] = of_scenario;
    outcome_signature(&f->outcome, signature);
    relate_runs(f->campaign.known, is_past_warning ? first->signature : signature, runs, count,
                out);
}

bool finding_has_known_file(const struct known_list *list) {
    return list != nullptr && list->path != nullptr;
}
