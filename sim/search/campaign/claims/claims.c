/* claims.c - compares each property with its cases. What is switched on only explains why a property has none. */
#include "claims.h"

#include <stdlib.h>

#include "unchecked.h"

static const struct property {
    const char *name;
    enum message_id rule;
    const char *absence;
    enum { NEEDS_ANY, NEEDS_ALL } needs;
    const enum case_id *cases; /* The last one is CASE_COUNT. */
} properties[PROPERTY_COUNT] = {
#define PROPERTY(id, number, name, rule, absence, needs, ...)                                      \
    [number] = {name, MESSAGE_##rule, absence, NEEDS_##needs,                                      \
                (const enum case_id[]){__VA_ARGS__, CASE_COUNT}},
#include "check/properties/properties.def"
};

static uint64_t count_cases(const struct property *p, const struct case_counts *counts) {
    uint64_t sum = 0;
    for (const enum case_id *id = p->cases; *id != CASE_COUNT; id++) {
        if (counts->of[*id] == 0 && p->needs == NEEDS_ALL) return 0;
        sum += counts->of[*id];
    }
    return sum;
}

static bool is_ignored(const struct ignored *list, enum check_id check) {
    for (const struct ignored_signature *s = list->items; s < list->items + list->count; s++)
        if (s->message != IGNORED_OUTSIDE_PAPER && message_table[s->message].check == check)
            return true;
    return false;
}

/* Returns why a violation of the rule need not have failed a run, or nullptr. */
static const char *find_excuse(const struct claimed_runs *runs, enum message_id rule) {
    const struct campaign *c = runs->campaign;
    const enum check_id check = message_table[rule].check;
    if (!(c->enabled & check_bit(check)) || ignored_is_outside_paper(&c->ignored, rule))
        return "left out by --check";
    if (is_ignored(&c->ignored, check)) return "a signature is ignored";
    if (runs->violated & check_bit(check)) return "a known finding occurred";
    if (runs->has_lost_track && message_level(rule) > LEVEL_CALLS)
        return "the rules lost track of a node";
    return nullptr;
}

static const char *explain_off(enum message_id rule) {
    const observable_set needs = message_table[rule].needs;
    if (needs & SEES_VOTERS) return "the description has the key voters";
    if (needs & SEES_SYNCS) return "the description rules out power losses";
    return needs & SEES_LOG ? "logs are hidden" : "roles are hidden";
}

/* Unless the nodes show their leaders or logs, a decoder's properties take the place of those about them. */
static bool applies(const struct property *p, const struct claimed_runs *runs,
                    const struct rules_off *off) {
    const struct violation_message *rule = &message_table[p->rule];
    if (rule->check == CHECK_KEY_VALUE) return runs->is_store;
    if (message_is_of_wire(p->rule)) return off->has_messages;
    return !off->has_messages || !(rule->needs & (SEES_LEADERS | SEES_LOG)) ||
           count_cases(p, runs->counts) > 0;
}

static struct claim judge(const struct property *p, const struct claimed_runs *runs,
                          const struct rules_off *off) {
    struct claim claim = {.name = p->name, .is_of_messages = message_is_of_wire(p->rule)};
    const bool is_off = off->is_off[p->rule];
    if (!applies(p, runs, off) || (!is_off && !runs->has_passed)) return claim;
    claim.cases = count_cases(p, runs->counts);
    claim.reason = is_off ? explain_off(p->rule) : find_excuse(runs, p->rule);
    if (claim.reason == nullptr && claim.cases == 0)
        claim.reason = runs->lacks_counts ? "a shard did not count its cases" : p->absence;
    claim.status = claim.reason == nullptr ? CLAIM_HELD : CLAIM_UNCHECKED;
    return claim;
}

struct claims claims_make(const struct claimed_runs *runs) {
    const struct rules_off off = campaign_rules_off(runs->campaign);
    struct claims claims = {.has_other_runs = runs->has_other_runs,
                            .others = unchecked_list(runs->campaign),
                            .details =
                                unchecked_details(runs->campaign, &runs->counts->exemptions)};
    for (int i = 0; i < PROPERTY_COUNT; i++) claims.of[i] = judge(&properties[i], runs, &off);
    return claims;
}

void claims_free(struct claims *claims) {
    free(claims->others);
    free(claims->details);
}
