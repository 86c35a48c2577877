/* notes.c - derives each note from the options or the counts. */
#include "notes.h"

#include <inttypes.h>
#include <limits.h>

#include "base/common/text.h"
#include "run/seed/capability.h"
#include "search/campaign/known.h"

constexpr int LIST_SIZE = IGNORED_MAX * IGNORED_SIGNATURE_SIZE;

static void add_item(struct text *t, const char *item) {
    text_add(t, "%s%s", t->length > 0 ? ", " : "", item);
}

/* ---- options ---- */

/* The shorter of the two lists fits a line. */
static void note_disabled(struct verdict *v, check_set enabled) {
    const bool lists_enabled = __builtin_popcountll(enabled) <= CHECK_COUNT / 2;
    char names[LIST_SIZE];
    struct text t = text_begin(names, sizeof names);
    if (enabled == CHECK_ALL) return;
    for (uint32_t i = 0; i < CHECK_COUNT; i++)
        if (((enabled & check_bit(i)) != 0) == lists_enabled) add_item(&t, check_table[i].name);
    verdict_note(v, "%s %s",
                 lists_enabled ? "all checks are disabled except" : "disabled checks:", names);
}

static void note_ignored(struct verdict *v, const struct ignored *list) {
    char names[LIST_SIZE];
    struct text t = text_begin(names, sizeof names);
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->items[i].message == IGNORED_OUTSIDE_PAPER) continue;
        text_add(&t, " ");
        ignored_add_signature(&t, list->items[i]);
    }
    if (ignored_selects_paper(list))
        verdict_note(v, "only the rules that assume no design were checked; they need more seeds "
                        "to find a bug");
    if (t.length > 0) verdict_note(v, "ignored signatures:%s", names);
}

/* Most entries of a library's file are too rare for a short campaign. */
static void note_unmatched(struct verdict *v, const struct known_list *list) {
    constexpr int LISTED_MAX = 5;
    char lines[LIST_SIZE];
    struct text t = text_begin(lines, sizeof lines);
    size_t count = 0;
    for (const struct known_entry *e = list->entries; e < list->entries + list->count; e++)
        if (e->count == 0 && e->line != 0) text_add(&t, "%s%u", count++ > 0 ? ", " : "", e->line);
    text_mark_cut(&t, "...");
    if (count == 0) return;
    char text[LIST_SIZE + PATH_MAX + 40], brief[PATH_MAX + 80];
    snprintf(text, sizeof text, "no finding matched line %s of %s", lines, list->path);
    snprintf(brief, sizeof brief, "no finding matched %zu lines (see -v) of %s", count, list->path);
    verdict_note_briefly(v, text, count > LISTED_MAX ? brief : nullptr);
}

void notes_add_options(struct verdict *v, const struct campaign *c,
                       const struct known_list *known) {
    if (known != nullptr && known->count > 0) note_unmatched(v, known);
    note_disabled(v, c->enabled);
    note_ignored(v, &c->ignored);
}

void notes_add_ignored_harm(struct verdict *v, uint64_t runs) {
    if (runs > 0)
        verdict_note(v,
                     "clients were harmed in %" PRIu64
                     " run%s: they saw wrong results whose signatures are ignored",
                     runs, plural(runs));
}

/* Fewer than three nodes can never do without one. */
static bool needs_all_nodes(const struct campaign *c) {
    const struct node_facts *f = node_facts(c->impl);
    for (uint32_t n = c->request.nodes_min; n <= c->request.nodes_max; n++)
        if (n >= 3 && f->commit_quorum[n] < n && f->election_quorum[n] < n) return false;
    return c->request.nodes_max >= 3;
}

static void note_unrequired_progress(struct verdict *v, const struct campaign *c) {
    const struct campaign_override *set = campaign_override_of(c, config_find("final-requests"));
    const struct campaign_override *excess =
        campaign_override_of(c, config_find("excess-corruption"));
    if (needs_all_nodes(c))
        verdict_note(v, "with the declared quorums, no run requires progress while a node is down");
    if (set != nullptr ? set->value == 0 : campaign_turns_off(c, "client") && !c->is_lab)
        verdict_note(v, "with these settings, a run passes without a final write and read");
    else if (excess != nullptr && excess->value != 0)
        verdict_note(v,
                     "if corruption leaves no quorum, a run passes without a final write and read");
}

/* Kinds with the same need share it. Those that the node rules out are the same in each of its campaigns. */
static void write_kinds_off(const struct campaign_scope *scope, bool names_all,
                            char note[LIST_SIZE]) {
    struct text t = text_begin(note, LIST_SIZE);
    bool is_named[PROFILE_COUNT] = {0};
    for (int first = 0; first < PROFILE_COUNT; first++) {
        const struct kind_off *kind = &scope->kinds[first];
        if (kind->needs[0] == 0 || is_named[first] || !(kind->is_of_options || names_all)) continue;
        text_add(&t, "%s%s",
                 t.length > 0 ? "; " : "kinds of run that are off: ", profile_table[first].name);
        for (int i = first + 1; i < PROFILE_COUNT; i++) {
            if (strcmp(scope->kinds[i].needs, kind->needs) != 0) continue;
            text_add(&t, ", %s", profile_table[i].name);
            is_named[i] = true;
        }
        text_add(&t, " (only with %s)", kind->needs);
    }
}

static void note_kinds_off(struct verdict *v, const struct campaign_scope *scope, bool is_lab) {
    char text[LIST_SIZE], brief[LIST_SIZE];
    write_kinds_off(scope, !is_lab, text);
    write_kinds_off(scope, false, brief);
    if (text[0] != 0) verdict_note_briefly(v, text, brief);
}

/* ---- counts ---- */

/* A campaign shows nothing about a declared capability that it never saw work. */
static void note_unexercised(struct verdict *v, const struct campaign *c,
                             const struct tally *tally) {
    char names[LIST_SIZE];
    struct text t = text_begin(names, sizeof names);
    for (const struct capability *one = capability_table; one < capability_table + CAPABILITY_COUNT;
         one++)
        if ((capability_declared(c->impl) & one->flag) &&
            !capability_has_worked(one, tally->counts))
            add_item(&t, one->name);
    if (t.length > 0) verdict_note(v, "declared but never exercised: %s", names);
    if (campaign_rules_off(c).has_messages && tally->counts[COVERAGE_SNAPSHOT_INSTALLED] == 0)
        verdict_note(v, "no follower installed a snapshot; make the server compact its log sooner, "
                        "and keep fewer entries, to test that");
}

/* A correct node may need an exemption in every case. */
static void note_exemptions(struct verdict *v, const struct case_counts *counts) {
    constexpr int CASES_MIN = 100;
    constexpr int PERCENT_MIN = 95;
    FOR_EACH_MESSAGE (m) {
        const uint64_t cases = case_count_of(counts, m);
        const struct exempted_cases exempted =
            exemption_cases_of(&counts->exemptions, m, EFFECT_SAFE);
        if (cases < CASES_MIN || exempted.count * 100 < cases * PERCENT_MIN) continue;
        char fact[200], text[LIST_SIZE], brief[LIST_SIZE];
        snprintf(fact, sizeof fact,
                 "the rule %s was exempted in nearly all of its %" PRIu64 " cases",
                 message_signature(m).text, cases);
        snprintf(text, sizeof text, "%s, most often by %s; see 'raftsim list exemptions'", fact,
                 exempted.most_used->name);
        snprintf(brief, sizeof brief, "%s (see -v)", fact);
        verdict_note_briefly(v, text, brief);
    }
}

static void note_missed_aims(struct verdict *v, const struct tally *tally) {
    constexpr int RUNS_MIN = 10;
    char names[LIST_SIZE];
    struct text t = text_begin(names, sizeof names);
    for (int i = 0; i < PROFILE_COUNT; i++) {
        const struct kind_counts *k = &tally->kinds[i];
        if (k->aim == 0 || k->reached > 0 || k->runs - k->findings < RUNS_MIN) continue;
        add_item(&t, profile_table[i].name);
        text_add(&t, " (%" PRIu64 " seeds)", k->runs);
    }
    if (t.length > 0)
        verdict_note(v, "kinds of run that never reached their aim: %s; see --coverage", names);
}

static void note_incomplete_runs(struct verdict *v, const struct campaign_result *r) {
    if (r->tally.lost_track > 0)
        verdict_note(
            v, "in %" PRIu64 " run%s the rules lost track of a node, and judged only outcomes",
            r->tally.lost_track, plural(r->tally.lost_track));
    if (r->continued > 0)
        verdict_note(v, "%" PRIu64 " run%s continued past a harmless finding", r->continued,
                     plural(r->continued));
    if (r->undecided > 0)
        verdict_note(v,
                     "%" PRIu64
                     " run%s ended undecided at a limit of raftsim, first at seed %" PRIu64 ": %s",
                     r->undecided, plural(r->undecided), r->undecided_seed, r->undecided_reason);
    if (r->gaps > 0)
        verdict_note(v, "%" PRIu64 " of these seeds did not finish, and neither passed nor failed",
                     r->gaps);
    if (r->kills > 0)
        verdict_note(v, "%" PRIu64 " worker%s killed externally; those seeds were run again",
                     r->kills, r->kills == 1 ? " was" : "s were");
}

void notes_add_campaign(struct verdict *v, const struct campaign *c,
                        const struct campaign_result *r) {
    note_unrequired_progress(v, c);
    note_kinds_off(v, &r->scope, c->is_lab);
    note_incomplete_runs(v, r);
    if (r->tally.runs > 0 && r->tally.failures == 0) note_unexercised(v, c, &r->tally);
    note_missed_aims(v, &r->tally);
    if (!c->is_lab) note_exemptions(v, &r->tally.cases);
    if (r->is_covered)
        verdict_note(v, "every coverage point was hit, and %u more seed%s added no coverage",
                     c->until_covered, plural(c->until_covered));
}
