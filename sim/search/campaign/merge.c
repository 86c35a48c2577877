/* merge.c - adds up the results of shards, and verifies that none of them is missing. */
#include "merge.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/json_reader.h"
#include "merge_read.h"
#include "node/catalog/needs.h"
#include "results_json.h"
#include "search/campaign/migration/shard_migration.h"

static const char other_version[] = "the summary is from an incompatible version of raftsim";

static bool refuse(struct merge *m, const char *file, const char *what) {
    verdict_add(&m->verdict, EXIT_USAGE, "input", "%s: %s", file, what);
    return false;
}

static uint64_t number_member(struct json_object *record, const char *name) {
    uint64_t number = 0;
    json_number(json_member(record, name), &number);
    return number;
}

/* ---- one campaign ---- */

static struct json_object *base_of(const struct merged_shard *summary) {
    return json_member(json_member(summary->record, "base"), "build");
}

static const char *as_json(struct json_object *value) {
    return json_object_to_json_string_ext(value, JSON_C_TO_STRING_NOSLASHESCAPE);
}

static bool is_of_campaign(struct merge *m, const struct merged_shard *summary) {
    static const char *const names[] = {"build", "options", "seed_first", "seed_end", "shards"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct json_object *value = json_member(summary->record, names[i]);
        struct json_object *expected = json_member(m->shards[0].record, names[i]);
        if (json_object_equal(value, expected)) continue;
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    "%s: belongs to another campaign: %s is %s, but %s in %s", summary->file,
                    names[i], as_json(value), as_json(expected), m->shards[0].file);
        return false;
    }
    if (json_object_equal(base_of(summary), base_of(&m->shards[0]))) return true;
    verdict_add(&m->verdict, EXIT_USAGE, "input",
                "%s: belongs to another campaign: its --base differs from that of %s",
                summary->file, m->shards[0].file);
    return false;
}

static bool is_one_campaign(struct merge *m) {
    for (size_t i = 1; i < m->shard_count; i++)
        if (!is_of_campaign(m, &m->shards[i])) return false;
    for (size_t i = 0; i < m->finding_count && m->shard_count > 0; i++) {
        const char *build = m->findings[i].build;
        const char *expected = json_member_text(m->shards[0].record, "build");
        if (build != nullptr && expected != nullptr && strcmp(build, expected) == 0) continue;
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    "seed %" PRIu64 " failed in a different build than the one that wrote %s",
                    m->findings[i].seed, m->shards[0].file);
        return false;
    }
    return true;
}

/* ---- findings ---- */

/* By signature and seed; of two reports about a seed, the one with a scenario comes first. */
static int compare_findings(const void *a, const void *b) {
    const struct listed_finding *x = a, *y = b;
    int order = strcmp(x->signature, y->signature);
    if (order != 0) return order;
    if (x->seed != y->seed) return x->seed < y->seed ? -1 : 1;
    return (x->scenario_lines > y->scenario_lines) - (x->scenario_lines < y->scenario_lines);
}

/* Scripts expect the file merged-CHECK.scn, so the first signature of each check has no hash. */
static void shorten_stems(struct merge *m) {
    const char *first[CHECK_COUNT] = {0};
    for (size_t i = 0; i < m->finding_count; i++) {
        struct listed_finding *f = &m->findings[i];
        if (f->check == CHECK_COUNT) continue;
        if (first[f->check] == nullptr) first[f->check] = f->signature;
        if (strcmp(first[f->check], f->signature) == 0)
            f->stem[strlen(check_table[f->check].name)] = 0;
    }
}

/* Each shard has run the trial, and counts it. */
static bool is_of_trial(const struct merge *m, const struct listed_finding *f) {
    return m->shard_count > 0 && f->seed < number_member(m->shards[0].record, "seed_first");
}

static void sort_findings(struct merge *m) {
    size_t kept = 0;
    if (m->finding_count == 0) return;
    qsort(m->findings, m->finding_count, sizeof m->findings[0], compare_findings);
    for (size_t i = 0; i < m->finding_count; i++) {
        struct listed_finding *f = &m->findings[i],
                              *last = kept > 0 ? &m->findings[kept - 1] : nullptr;
        bool is_duplicate = last != nullptr && last->seed == f->seed &&
                            strcmp(last->signature, f->signature) == 0 && !is_of_trial(m, f);
        if (is_duplicate) listed_finding_free(f);
        else m->findings[kept++] = *f;
    }
    m->finding_count = kept;
}

/* A sample without the adversary's runs leaves out none. */
static bool is_rated(const struct merge *m, const struct listed_finding *f) {
    enum profile kind;
    return m->result.tally.counts[COVERAGE_ADVERSARY] == 0 || f->profile == nullptr ||
           !profile_find(f->profile, &kind) || campaign_rates_kind(&m->campaign, kind);
}

static void match_entry(const struct known_list *list, struct listed_finding *p) {
    struct merged_finding f;
    merged_finding_load(&f, p);
    p->known = known_find_signature(list, f.signature, &f.outcome.result.circumstances);
    p->is_shrunk = f.shrunk.involved != 0;
    merged_finding_free(&f);
}

/* As in a campaign, the shrunk run must agree with the entry. */
static bool is_accepted(struct merge *m, struct listed_finding *p) {
    const struct known_list *list = m->input->known;
    struct merged_finding f;
    if (p->known == nullptr || !p->is_shrunk) return p->known != nullptr;
    merged_finding_load(&f, p);
    p->has_other_cause = known_has_other_cause(list, p->known, f.signature,
                                               &f.outcome.result.circumstances, &f.shrunk);
    if (p->has_other_cause)
        verdict_add_other_cause(&m->verdict, list, p->known, &f.outcome, f.again);
    merged_finding_free(&f);
    return !p->has_other_cause;
}

/* A campaign tests only some runs of an entry too, so one tested run is enough. */
static void report_untested(struct merge *m, const struct known_entry *entry) {
    const struct known_list *list = m->input->known;
    const struct listed_finding *untested = nullptr;
    bool is_tested = false;
    for (const struct listed_finding *f = m->findings; f < m->findings + m->finding_count; f++) {
        if (f->known != entry || f->found_after != nullptr) continue;
        if (f->is_shrunk) is_tested = true;
        else if (untested == nullptr) untested = f;
    }
    if (untested != nullptr && is_tested)
        verdict_note(&m->verdict,
                     "%s:%u: the runs that no shard has shrunk, such as seed %" PRIu64
                     ", may have met its conditions by accident",
                     list->path, entry->line, untested->seed);
    else if (untested != nullptr)
        verdict_add(&m->verdict, EXIT_UNREACHED, "known-conditions",
                    "%s:%u: no shard has shrunk a run of %s, so a new bug may have met its "
                    "conditions by accident, as in seed %" PRIu64 "; give --known to the shards",
                    list->path, entry->line, entry->name, untested->seed);
}

/* REQUIRES: the findings are sorted. Returns that of the seed after which the search has found this one. */
static struct listed_finding *find_warning(const struct merge *m,
                                           const struct listed_finding *later) {
    for (struct listed_finding *f = m->findings; f < m->findings + m->finding_count; f++)
        if (f->seed == later->seed && strcmp(f->signature, later->found_after) == 0) return f;
    return nullptr;
}

void merge_mark_listed(struct merge *m) {
    for (const struct listed_finding *f = m->findings; f < m->findings + m->finding_count; f++) {
        struct listed_finding *warning = f->lists_warning ? find_warning(m, f) : nullptr;
        if (warning != nullptr) warning->is_listed = true;
    }
}

/* With the file, the campaign would have ended the run at a known warning, and would not have searched past it. */
static void accept_with_warning(const struct merge *m, struct listed_finding *later) {
    const struct listed_finding *warning = later->lists_warning ? find_warning(m, later) : nullptr;
    if (later->known != nullptr || warning == nullptr || warning->known == nullptr ||
        warning->known->is_harmless)
        return;
    later->known = warning->known;
    later->is_shrunk = false;
}

/* Removes the known findings. A shard that stopped at one has not run its other seeds. */
static void accept_known(struct merge *m) {
    const struct known_list *list = m->input->known;
    size_t kept = 0;
    for (size_t i = 0; i < m->finding_count && list->count > 0; i++)
        match_entry(list, &m->findings[i]);
    for (size_t i = 0; i < m->finding_count; i++) accept_with_warning(m, &m->findings[i]);
    for (size_t i = 0; i < list->count && m->finding_count > 0; i++)
        if (known_needs_shrinking(&list->entries[i])) report_untested(m, &list->entries[i]);
    for (size_t i = 0; i < m->finding_count; i++) {
        struct listed_finding *f = &m->findings[i];
        if (!is_accepted(m, f)) {
            verdict_add_failure(&m->verdict, f->code);
            m->findings[kept++] = *f;
            continue;
        }
        if (f->found_after == nullptr) {
            known_count(f->known, f->seed, is_rated(m, f));
            m->result.known++;
            m->result.tally.failures -=
                m->result.tally.failures > 0; /* Its shard may be missing. */
        }
        listed_finding_free(f);
    }
    if (kept < m->finding_count && m->shard_count > 0 && !m->campaign.keep_going && kept == 0)
        verdict_add(&m->verdict, EXIT_UNREACHED, "incomplete-shard",
                    "a shard stopped at a known finding; run it again with --known");
    m->result.findings = m->finding_count = kept;
    merge_mark_listed(m);
    shorten_stems(m);
}

bool merge_has_base(const struct merge *m) {
    return m->shard_count > 0 && json_member(m->shards[0].record, "base") != nullptr;
}

size_t merge_group(const struct merge *m, size_t begin, const struct listed_finding **shortest) {
    size_t end = begin;
    *shortest = &m->findings[begin];
    for (; end < m->finding_count &&
           strcmp(m->findings[end].signature, m->findings[begin].signature) == 0;
         end++)
        if ((*shortest)->is_listed ||
            (!m->findings[end].is_listed &&
             m->findings[end].scenario_lines < (*shortest)->scenario_lines))
            *shortest = &m->findings[end];
    return end - begin;
}

/* ---- shards ---- */

static int compare_shards(const void *a, const void *b) {
    const struct merged_shard *x = a, *y = b;
    if (x->shard != y->shard) return x->shard < y->shard ? -1 : 1;
    return (x->runs < y->runs) - (x->runs > y->runs);
}

/* A shard counts once, however often it ran. The same seeds give the same digest anywhere. */
static void check_repeat(struct merge *m, const struct merged_shard *a,
                         const struct merged_shard *b) {
    if (a->runs != b->runs || a->gaps + b->gaps > 0 ||
        json_object_equal(json_member(a->record, "digest"), json_member(b->record, "digest"))) {
        m->input->warn("shard %" PRIu64 " appears twice, in %s and %s; it is counted once",
                       a->shard, a->file, b->file);
        return;
    }
    m->result.is_failed = true;
    verdict_add(&m->verdict, EXIT_NONDETERMINISTIC, "conflicting-digests",
                "shard %" PRIu64
                " appears twice, in %s and %s, with the same seeds but different digests",
                a->shard, a->file, b->file);
}

/* Reports the shards from `first` up to, but without, `end`. */
static void report_missing(struct merge *m, uint64_t first, uint64_t end) {
    constexpr int LISTED_MAX = 16; /* A longer gap is named as a range. */
    uint32_t shards = m->campaign.shards;
    if (first >= end) return;
    m->result.is_interrupted = true;
    if (end - first > LISTED_MAX) {
        verdict_add(&m->verdict, EXIT_UNREACHED, "missing-shard",
                    "shards %" PRIu64 "..%" PRIu64 " of %u are missing; run each again with "
                    "--shard I/%u",
                    first, end - 1, shards, shards);
        return;
    }
    for (uint64_t shard = first; shard < end; shard++)
        verdict_add(&m->verdict, EXIT_UNREACHED, "missing-shard",
                    "shard %" PRIu64 " of %u is missing; run it again with --shard %" PRIu64 "/%u",
                    shard, shards, shard, shards);
}

/* Verifies that each failed run of the shard has a finding record. Only the shard's own seeds
 * count, so that the records of another shard cannot hide a missing one. */
static void check_records(struct merge *m, const struct merged_shard *summary) {
    const struct campaign *c = &m->campaign;
    uint64_t records = 0;
    bool has_trial = false;
    for (size_t i = 0; i < m->finding_count; i++) {
        uint64_t seed = m->findings[i].seed;
        has_trial |= is_of_trial(m, &m->findings[i]);
        records += m->findings[i].found_after == nullptr && seed >= c->first && seed <= c->last &&
                   (seed - c->first) % c->shards == summary->shard - 1;
    }
    if (records + has_trial >= summary->failures) return;
    verdict_add(&m->verdict, EXIT_VIOLATED, "missing-findings",
                "%s: finding records are missing: shard %" PRIu64 " of %u counts %" PRIu64
                " failed runs, but only %" PRIu64 " have a record; merge its complete output",
                summary->file, summary->shard, c->shards, summary->failures, records);
}

static void add_capabilities(struct merge *m, struct json_object *record) {
    struct json_object *declared = json_member(record, "capabilities");
    for (size_t i = 0; i < CAPABILITY_COUNT && declared != nullptr; i++) {
        uint64_t runs;
        if (!json_number(json_member(declared, capability_table[i].json_key), &runs)) continue;
        m->facts.capabilities |= capability_table[i].flag;
        m->result.tally.attempted[i] += runs;
    }
}

/* A summary omits the counts that are 0. */
static void add_exemptions(struct json_object *exempted, struct exemption_counts *counts) {
    for (int i = 0; i < EXEMPTION_COUNT; i++) {
        const struct exemption *e = &exemption_table[i];
        struct json_object *of_rules = json_member(exempted, e->name);
        for (uint32_t m = 0; m < e->message_count; m++)
            counts->uses[i][m] += number_member(of_rules, message_signature(e->messages[m]).text);
    }
}

static void add_cases(struct json_object *record, struct campaign_result *r) {
    struct json_object *cases = json_member(record, "cases");
    struct json_object *decoded = json_member(record, "decoded");
    struct case_counts counts = {0};
    for (int i = 0; i < CASE_COUNT; i++) counts.of[i] = number_member(cases, case_table[i].name);
    for (int i = 0; i < DECODED_TOTAL_COUNT; i++)
        counts.decoded[i] = number_member(decoded, decoded_total_names[i]);
    add_exemptions(json_member(record, "exempted_cases"), &counts.exemptions);
    case_counts_add(&r->tally.cases, &counts);
    for (int i = 0; i < CASE_COUNT; i++)
        r->tally.passed_cases[i] +=
            number_member(json_member(record, "passed_cases"), case_table[i].name);
    r->lacks_counts |= json_is_true(json_member(record, SHARD_LACKS_COUNTS));
}

static void add_kinds(struct json_object *record, struct tally *t) {
    struct json_object *kinds = json_member(record, "kinds");
    for (int i = 0; i < PROFILE_COUNT && kinds != nullptr; i++) {
        struct json_object *counts = json_member(kinds, profile_table[i].name);
        if (counts == nullptr) continue;
        t->kinds[i].runs += number_member(counts, "runs");
        t->kinds[i].findings += number_member(counts, "findings");
        t->kinds[i].reached += number_member(counts, "reached");
        struct json_object *aim = json_member(counts, "aim");
        for (size_t at = 0; at < json_length(aim); at++) {
            const char *name = json_text(json_element(aim, at));
            for (uint32_t p = 0; name != nullptr && p < profile_table[i].aim_count; p++)
                if (strcmp(name, coverage_point_name(profile_table[i].aim[p])) == 0)
                    t->kinds[i].aim |= 1u << p;
        }
    }
}

/* Returns false for a name that is unknown here. A missing counter is 0. */
static bool add_counts(struct json_object *record, struct tally *t) {
    struct json_object *counts = json_member(record, "sometimes"),
                       *sequences = json_member(record, "sequences");
    size_t known = 0, names = 0;
    for (struct lh_entry *at = json_members(counts); at != nullptr; at = at->next) names++;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) {
        uint64_t count;
        if (!json_number(json_member(counts, coverage_point_name((enum coverage_point)i)), &count))
            continue;
        t->counts[i] += count;
        known++;
    }
    for (int i = 0; i < SEQUENCE_COUNT && sequences != nullptr; i++) {
        struct json_object *sequence = json_member(sequences, sequence_table[i].name);
        if (sequence == nullptr) return false;
        uint64_t most = number_member(sequence, "reached");
        t->completions[i] += number_member(sequence, "told");
        if (most > t->most[i]) t->most[i] = most;
    }
    add_kinds(record, t);
    results_add_summary(&t->results, record);
    return names == known;
}

static void check_end(struct merge *m, const struct merged_shard *summary, const char *ended) {
    struct json_object *covered = json_member(summary->record, "covered");
    bool is_stopped = strcmp(ended, "finding") == 0;
    if (is_stopped) m->campaign.keep_going = false;
    bool has_used_time = strcmp(ended, "time") == 0 && summary->runs > 0;
    if (!is_stopped && strcmp(ended, "seeds") != 0 && !has_used_time &&
        strcmp(ended, "covered") != 0) {
        m->result.is_interrupted = true;
        verdict_add(&m->verdict, EXIT_UNREACHED, "incomplete-shard",
                    "%s: shard %" PRIu64 " ended early (%s), after %" PRIu64
                    " runs; run it again with --shard %" PRIu64 "/%u",
                    summary->file, summary->shard, ended, summary->runs, summary->shard,
                    m->campaign.shards);
    } else if (!is_stopped && covered != nullptr && !json_is_true(covered)) {
        m->result.is_failed = true;
        verdict_add(&m->verdict, EXIT_UNREACHED, "coverage",
                    "%s: shard %" PRIu64 " had too few seeds for --until-covered", summary->file,
                    summary->shard);
    }
}

/* Adds a shard's counts for an entry. The shard's rate is used only if the merge's own file of
 * known findings lacks the entry. */
static void add_merged_entry(struct known_entry *entry, struct json_object *value) {
    struct json_object *rate = json_member(value, "rate"), *seeds = json_member(value, "seeds");
    uint64_t seed;
    entry->count += number_member(value, "runs");
    entry->is_reproduced |= json_is_true(json_member(value, "reproduced"));
    entry->unrated += number_member(value, "unrated_runs");
    for (size_t i = 0; json_number(json_element(seeds, i), &seed); i++)
        known_keep_seed(entry, seed);
    if (rate == nullptr || entry->line != 0 || entry->rate.seeds > 0) return;
    struct known_rate read = {number_member(rate, "runs"), number_member(rate, "seeds"),
                              json_member_copy(rate, "options"),
                              json_is_true(json_member(rate, "with_adversary"))};
    if (read.options != nullptr && read.seeds > 0 && read.runs <= read.seeds) entry->rate = read;
    else free(read.options);
}

/* Returns false for a malformed member. A shard that ran without --known has none. */
static bool add_known(struct merge *m, struct json_object *record) {
    struct json_object *entries = json_member(record, "known_entries");
    for (struct lh_entry *at = json_members(entries); at != nullptr; at = at->next) {
        const char *reason = json_member_text(lh_entry_v(at), "reason");
        struct known_entry *entry =
            reason != nullptr ? known_add(m->input->known, lh_entry_k(at), reason) : nullptr;
        if (entry == nullptr) return false;
        add_merged_entry(entry, lh_entry_v(at));
    }
    m->result.known += number_member(record, "known");
    return true;
}

static void add_undecided(struct campaign_result *r, struct json_object *record) {
    struct json_object *first = json_member(record, "first_undecided");
    uint64_t count = number_member(record, "undecided");
    const char *reason = count > 0 ? json_member_text(first, "reason") : nullptr;
    if (reason != nullptr &&
        (r->undecided == 0 || number_member(first, "seed") < r->undecided_seed)) {
        r->undecided_seed = number_member(first, "seed");
        snprintf(r->undecided_reason, sizeof r->undecided_reason, "%s", reason);
    }
    r->undecided += count;
}

static bool add_summary(struct merge *m, const struct merged_shard *summary) {
    struct campaign_result *r = &m->result;
    struct json_object *record = summary->record;
    const char *digest = json_member_text(record, "digest"),
               *ended = json_member_text(record, "ended");
    bool is_whole = digest != nullptr && ended != nullptr && add_counts(record, &r->tally) &&
                    add_known(m, record) &&
                    recovery_times_add_json(&r->tally.recovery, json_member(record, "recovery"));
    if (is_whole) {
        r->tally.runs += summary->runs;
        r->tally.steps += number_member(record, "steps");
        r->tally.events += number_member(record, "events");
        r->tally.failures += summary->failures;
        r->tally.digest += strtoull(digest, nullptr, 16);
        r->gaps += summary->gaps;
        r->tally.lost_track += number_member(record, "lost_track");
        r->tally.ignored_harm += number_member(record, "ignored_harm");
        r->continued += number_member(record, "continued");
        add_undecided(r, record);
        add_cases(record, r);
        r->kills += number_member(record, "killed");
        uint64_t last = number_member(record, "seed_last");
        if (summary->runs > 0 && last > r->seed_last) r->seed_last = last;
        double seconds;
        if (json_decimal(json_member(record, "seconds"), &seconds)) m->seconds += seconds;
        if (json_member(record, "sequences") != nullptr) m->campaign.has_sequences = true;
        add_capabilities(m, record);
        check_end(m, summary, ended);
    }
    return is_whole || refuse(m, summary->file, other_version);
}

/* True if the record has that array, and the string is one of its elements. */
static bool lists(struct json_object *record, const char *array, const char *string) {
    struct json_object *list = json_member(record, array);
    for (size_t i = 0; i < json_length(list); i++) {
        const char *element = json_text(json_element(list, i));
        if (element != nullptr && strcmp(element, string) == 0) return true;
    }
    return false;
}

static void read_rules_off(struct rules_off *off, struct json_object *record) {
    off->has_messages = json_member(record, "decodes_messages") != nullptr;
    for (int i = 0; i < MESSAGE_COUNT; i++) {
        const char *check = check_table[message_table[i].check].name;
        char signature[VIOLATION_TEXT_SIZE / 2];
        snprintf(signature, sizeof signature, "%s/%s", check, message_table[i].id);
        off->is_off[i] =
            lists(record, "checks_off", check) || lists(record, "signatures_off", signature);
    }
}

/* Gives the node declarations with which the merged summary names the same faults as the shard's. A
 * shard has no list if its node can get no such fault. */
static void declare_faults(struct host_impl *host, struct json_object *record) {
    if (json_member(record, "faults_off") == nullptr) {
        host->requirements = HOST_NO_CRASHES;
        return;
    }
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        if (!lists(record, "faults_off", fault->field)) host->capabilities |= fault->capability;
}

static bool begin_campaign(struct merge *m) {
    struct json_object *record = m->shards[0].record;
    const char *file = m->shards[0].file;
    struct campaign *c = &m->campaign;
    uint64_t shards = number_member(record, "shards");
    *c = (struct campaign){
        .keep_going = true, .hang_seconds = CAMPAIGN_HANG_SECONDS, .known = m->input->known};
    char *options = json_member_copy(record, "options");
    bool is_good = options != nullptr && m->input->read_options(options, c);
    free(options);
    m->input->known->options = json_member_copy(record, "rate_options");
    m->node_name = json_member_copy(record, "node");
    m->build = json_member_copy(record, "build");
    struct host_impl declarations = {0};
    uint64_t level;
    if (json_number(json_member(record, "level"), &level) && level < LEVEL_NODE_H) {
        declarations.level = (uint32_t)level;
        declare_faults(&declarations, record);
        m->node.host = &declarations;
        m->rules_off.level = (enum level)level;
        read_rules_off(&m->rules_off, record);
        c->rules_off = &m->rules_off;
    }
    node_facts_fill(&m->node, (struct node_facts){0});
    m->facts = *m->node.facts;
    m->facts.takes_commands = true;
    m->node = (struct node_impl){.name = m->node_name, .facts = &m->facts};
    scope_read(&m->result.scope, record);
    c->impl = &m->node;
    c->shards = (uint32_t)shards;
    c->first = m->result.seed_last = number_member(record, "seed_first");
    c->last = number_member(record, "seed_end");
    if (c->enabled == 0) c->enabled = CHECK_ALL;
    is_good = is_good && m->node_name != nullptr && m->build != nullptr && c->first <= c->last &&
              shards >= 1 && shards <= UINT32_MAX;
    return is_good || refuse(m, file, other_version);
}

#define IMPOSSIBLE_SUMMARY "%s: the summary is impossible: "

/* A merged summary that lacks a shard counts the known findings of that shard, but not its runs. */
[[nodiscard]] static bool has_valid_counts(struct merge *m, const struct merged_shard *s) {
    static const struct {
        const char *name;
        bool counts_runs;
    } counts[] = {{"failures", true},   {"known", true},       {"undecided", true},
                  {"continued", false}, {"unfinished", false}, {"killed", false},
                  {"steps", false},     {"events", false}};
    const bool is_interrupted = json_is_true(json_member(s->record, "interrupted"));
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        struct json_object *value = json_member(s->record, counts[i].name);
        uint64_t count = 0;
        if (value != nullptr && !json_number(value, &count))
            verdict_add(&m->verdict, EXIT_USAGE, "input",
                        IMPOSSIBLE_SUMMARY "%s is %s, which is not a count", s->file,
                        counts[i].name, as_json(value));
        else if (counts[i].counts_runs && count > s->runs && !is_interrupted)
            verdict_add(&m->verdict, EXIT_USAGE, "input",
                        IMPOSSIBLE_SUMMARY "%s is %" PRIu64 ", but it counts only %" PRIu64 " runs",
                        s->file, counts[i].name, count, s->runs);
        else continue;
        return false;
    }
    return true;
}

/* Each seed has one run. The trial of an executable adds another, and so does a worker that dies after its last seed. A merged
 * summary has the trials of all its shards. Only one of these runs can pass without a finding. */
static bool exceeds_seeds(const struct merged_shard *s, uint64_t seeds) {
    if (s->runs <= seeds) return false;
    const uint64_t surplus = s->runs - seeds - 1;
    uint64_t with_findings = s->failures;
    return surplus > seeds ||
           (!ckd_add(&with_findings, with_findings, number_member(s->record, "known")) &&
            !ckd_add(&with_findings, with_findings, number_member(s->record, "continued")) &&
            surplus > with_findings);
}

[[nodiscard]] static bool fits_its_seeds(struct merge *m, const struct merged_shard *s) {
    struct campaign own = m->campaign;
    own.shard = (uint32_t)s->shard;
    const uint64_t seeds = campaign_seeds(&own), last = number_member(s->record, "seed_last");
    const char *ended = json_member_text(s->record, "ended");
    if (exceeds_seeds(s, seeds))
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    IMPOSSIBLE_SUMMARY "it counts %" PRIu64 " runs, but its shard has %" PRIu64
                                       " seed%s",
                    s->file, s->runs, seeds, plural(seeds));
    else if (s->runs < seeds && ended != nullptr && strcmp(ended, "seeds") == 0)
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    IMPOSSIBLE_SUMMARY "it counts %" PRIu64
                                       " run%s, but claims to have run all %" PRIu64
                                       " seeds of its shard",
                    s->file, s->runs, plural(s->runs), seeds);
    else if (last > own.last)
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    IMPOSSIBLE_SUMMARY "its last seed is %" PRIu64
                                       ", but the campaign ends at seed %" PRIu64,
                    s->file, last, own.last);
    else return true;
    return false;
}

[[nodiscard]] static bool fits_the_totals(struct merge *m, const struct merged_shard *s) {
    const struct tally *t = &m->result.tally;
    const struct {
        const char *name;
        uint64_t sum;
    } totals[] = {{"runs", t->runs}, {"steps", t->steps}, {"events", t->events}};
    for (size_t i = 0; i < sizeof totals / sizeof totals[0]; i++) {
        uint64_t sum;
        if (!ckd_add(&sum, totals[i].sum, number_member(s->record, totals[i].name))) continue;
        verdict_add(&m->verdict, EXIT_USAGE, "input",
                    "%s: the sum of %s over the shards does not fit in 64 bits", s->file,
                    totals[i].name);
        return false;
    }
    return true;
}

static bool add_shards(struct merge *m) {
    uint64_t next = 1;
    qsort(m->shards, m->shard_count, sizeof m->shards[0], compare_shards);
    if (!begin_campaign(m)) return false;
    for (size_t i = 0; i < m->shard_count; i++) {
        const struct merged_shard *summary = &m->shards[i];
        if (summary->shard < 1 || summary->shard > m->campaign.shards)
            return refuse(m, summary->file, "the shard number is out of range for this campaign");
        if (!has_valid_counts(m, summary) || !fits_its_seeds(m, summary)) return false;
        if (!merge_has_base(m)) check_records(m, summary);
        if (summary->shard < next) {
            check_repeat(m, summary - 1, summary);
            continue;
        }
        report_missing(m, next, summary->shard);
        next = summary->shard + 1;
        if (!fits_the_totals(m, summary) || !add_summary(m, summary)) return false;
    }
    report_missing(m, next, (uint64_t)m->campaign.shards + 1);
    m->campaign.shard = m->campaign.shards = 1;
    if (!m->campaign.keep_going && m->shard_count > 1)
        m->input->warn("each shard stopped at its first finding; use --keep-going for totals that "
                       "do not depend on sharding");
    return true;
}

/* ---- notices and notes ---- */

/* REQUIRES: the shards are sorted. */
static bool is_repeat(const struct merge *m, const struct merged_shard *s) {
    return s > m->shards && s[-1].shard == s->shard;
}

static bool is_of_repeat(const struct merge *m, size_t notice) {
    for (size_t i = 0; i < m->shard_count; i++)
        if (notice >= m->shards[i].notice_first && notice < m->shards[i].notice_end)
            return is_repeat(m, &m->shards[i]);
    return false;
}

static size_t count_notices(const struct merge *m, const char *text) {
    size_t count = 0;
    for (size_t i = 0; i < json_length(m->notices); i++)
        count += strcmp(json_member_text(json_element(m->notices, i), "text"), text) == 0;
    return count;
}

/* All shards load the same node, so many of their notices are the same. A declared fault has never happened only if
 * every shard says so. Running a shard again settles its errors, except for those that blame the node. */
static void keep_notices(struct merge *m) {
    for (size_t i = 0; i < json_length(m->notices); i++) {
        struct json_object *record = json_element(m->notices, i);
        const char *kind = json_member_text(record, "kind"),
                   *text = json_member_text(record, "text");
        uint64_t code =
            strcmp(json_member_text(record, "type"), "error") == 0 ? EXIT_UNREACHED : EXIT_PASSED;
        json_number(json_member(record, "exit"), &code);
        if (code > EXIT_INTERNAL) code = EXIT_VIOLATED;
        if (code != EXIT_PASSED && code != EXIT_VIOLATED && code != EXIT_NONDETERMINISTIC &&
            is_of_repeat(m, i))
            continue;
        if (strcmp(kind, "fault") == 0 && count_notices(m, text) < m->shard_count) continue;
        if (!verdict_has_notice(&m->verdict, text))
            verdict_add(&m->verdict, (enum exit_code)code, kind, "%s", text);
    }
}

/* A note that some shard lacks may be untrue of the whole campaign, so it names its shard. */
static void keep_notes(struct merge *m, const struct merged_shard *s) {
    struct json_object *notes = json_member(s->record, "notes");
    for (size_t i = 0; i < json_length(notes) && i < number_member(s->record, "own_notes"); i++) {
        const char *text = json_text(json_element(notes, i));
        bool is_common = true;
        if (text == nullptr) continue;
        for (size_t other = 0; other < m->shard_count; other++)
            is_common &= lists(m->shards[other].record, "notes", text);
        if (is_common) verdict_note(&m->verdict, "%s", text);
        else verdict_note(&m->verdict, "shard %" PRIu64 ": %s", s->shard, text);
    }
}

bool merge_read(struct merge *m, const struct merge_input *input) {
    *m = (struct merge){.input = input, .notices = exit_if_null(json_object_new_array())};
    for (size_t i = 0; i < input->file_count; i++)
        if (!merge_read_file(m, input->files[i])) return false;
    if (!is_one_campaign(m)) return false;
    sort_findings(m);
    bool is_valid = m->shard_count == 0 || add_shards(m);
    keep_notices(m);
    for (size_t i = 0; i < m->shard_count; i++)
        if (!is_repeat(m, &m->shards[i])) keep_notes(m, &m->shards[i]);
    if (m->shard_count == 0)
        verdict_add(&m->verdict, m->finding_count > 0 ? EXIT_UNREACHED : EXIT_USAGE,
                    "missing-shard", "all shards are missing: no file has a summary");
    if (merge_has_base(m)) shorten_stems(m);
    else accept_known(m);
    return is_valid;
}

void merge_free(struct merge *m) {
    for (size_t i = 0; i < m->finding_count; i++) listed_finding_free(&m->findings[i]);
    for (size_t i = 0; i < m->shard_count; i++) json_object_put(m->shards[i].record);
    json_object_put(m->notices);
    free(m->findings);
    free(m->shards);
    free(m->node_name);
    free(m->build);
    verdict_free(&m->verdict);
}
