/* summary_json.c - writes the record of a summary. */
#include "summary_json.h"

#include "app/output/claims_output.h"
#include "base/common/json_writer.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/known.h"
#include "search/campaign/results_json.h"
#include "search/compare/differential_json.h"

static const char *end_name(const struct campaign *c, const struct campaign_result *r) {
    if (r->is_interrupted) return "interrupted";
    if (r->is_failed) return "failed";
    if (r->findings > 0 && !c->keep_going) return "finding";
    if (r->has_invalid_seed) return "setting";
    if (r->is_covered) return "covered";
    return r->tally.runs - r->has_trial >= campaign_seeds(c) ? "seeds" : "time";
}

static void put_kinds(struct json_writer *w, const struct tally *t) {
    json_begin_object(w, "kinds");
    for (int i = 0; i < PROFILE_COUNT; i++) {
        if (t->kinds[i].runs == 0) continue;
        json_begin_object(w, profile_table[i].name);
        json_put_uint(w, "runs", t->kinds[i].runs);
        json_put_uint(w, "findings", t->kinds[i].findings);
        json_put_uint(w, "reached", t->kinds[i].reached);
        json_begin_array(w, "aim");
        for (uint32_t p = 0; p < profile_table[i].aim_count; p++)
            if (t->kinds[i].aim >> p & 1)
                json_put_string(w, nullptr, coverage_point_name(profile_table[i].aim[p]));
        json_close(w);
        json_close(w);
    }
    json_close(w);
}

static void put_coverage(struct json_writer *w, const struct campaign *c, const struct tally *t) {
    json_begin_object(w, "sometimes");
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++)
        json_put_uint(w, coverage_point_name((enum coverage_point)i), t->counts[i]);
    json_close(w);
    put_kinds(w, t);
    json_begin_object(w, "capabilities");
    for (size_t i = 0; i < CAPABILITY_COUNT; i++)
        if (capability_declared(c->impl) & capability_table[i].flag)
            json_put_uint(w, capability_table[i].json_key, t->attempted[i]);
    json_close(w);
    if (!c->has_sequences) return;
    json_begin_object(w, "sequences");
    for (int i = 0; i < SEQUENCE_COUNT; i++) {
        json_begin_object(w, sequence_table[i].name);
        json_put_uint(w, "told", t->completions[i]);
        json_put_uint(w, "reached", t->most[i]);
        json_put_uint(w, "of", sequence_length(&sequence_table[i]));
        json_close(w);
    }
    json_close(w);
}

static void put_exempted_cases(struct json_writer *w, const struct exemption_counts *counts) {
    json_begin_object(w, "exempted_cases");
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++) {
        const struct exemption *e = &exemption_table[i];
        if (exemption_uses(counts, i) == 0) continue;
        json_begin_object(w, e->name);
        for (uint32_t m = 0; m < e->message_count; m++)
            if (counts->uses[i][m] > 0)
                json_put_uint(w, message_signature(e->messages[m]).text, counts->uses[i][m]);
        json_close(w);
    }
    json_close(w);
    json_begin_array(w, "signatures_partly_off");
    FOR_EACH_MESSAGE (i)
        if (exemption_cases_of(counts, i, EFFECT_OFF).count > 0)
            json_put_string(w, nullptr, message_signature(i).text);
    json_close(w);
}

static void put_exemptions(struct json_writer *w, const struct case_counts *cases) {
    const struct exemption_counts *counts = &cases->exemptions;
    json_begin_object(w, "exemptions");
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++)
        if (exemption_uses(counts, i) > 0)
            json_put_uint(w, exemption_table[i].name, exemption_uses(counts, i));
    json_close(w);
    put_exempted_cases(w, counts);
    json_begin_object(w, "rule_cases");
    FOR_EACH_MESSAGE (i)
        if (exemption_covers(i) && case_count_of(cases, i) > 0)
            json_put_uint(w, message_signature(i).text, case_count_of(cases, i));
    json_close(w);
}

static void put_entry(struct json_writer *w, const struct known_entry *e) {
    json_begin_object(w, e->name);
    json_put_string(w, "reason", e->reason);
    json_put_uint(w, "runs", e->count);
    json_put_uint(w, "unrated_runs", e->unrated);
    if (e->is_reproduced) json_put_bool(w, "reproduced", true);
    json_begin_array(w, "seeds");
    for (uint32_t i = 0; i < e->seed_count; i++) json_put_uint(w, nullptr, e->seeds[i]);
    json_close(w);
    if (e->rate.seeds > 0) {
        json_begin_object(w, "rate");
        json_put_uint(w, "runs", e->rate.runs);
        json_put_uint(w, "seeds", e->rate.seeds);
        json_put_string(w, "options", e->rate.options);
        json_put_bool(w, "with_adversary", e->rate.has_adversary);
        json_close(w);
    }
    json_close(w);
}

static void put_known_counts(struct json_writer *w, const struct known_list *list, uint64_t runs) {
    json_put_uint(w, "known", runs);
    json_begin_object(w, "known_entries");
    for (size_t i = 0; list != nullptr && i < list->count; i++) put_entry(w, &list->entries[i]);
    json_close(w);
    json_put_string(w, "rate_options", list != nullptr ? list->options : nullptr);
}

static void put_level(struct json_writer *w, const struct campaign *c) {
    const struct rules_off off = campaign_rules_off(c);
    check_set checks = rules_off_checks(&off);
    if (off.level == LEVEL_NODE_H) return;
    json_put_uint(w, "level", off.level);
    if (off.has_messages) json_put_bool(w, "decodes_messages", true);
    json_begin_array(w, "checks_off");
    for (uint32_t i = 0; i < CHECK_COUNT; i++)
        if (checks & check_bit(i)) json_put_string(w, nullptr, check_table[i].name);
    json_close(w);
    json_begin_array(w, "signatures_off");
    FOR_EACH_MESSAGE (i)
        if (off.is_off[i] && rules_off_applies(&off, i) &&
            !(checks & check_bit(message_table[i].check)))
            json_put_string(w, nullptr, message_signature(i).text);
    json_close(w);
}

static void put_faults(struct json_writer *w, const struct campaign *c) {
    if (!node_facts(c->impl)->has_own_files || !node_may_crash(c->impl)) return;
    json_begin_array(w, "faults_off");
    for (const struct opt_in_fault *fault = opt_in_faults; fault->field != nullptr; fault++)
        if (campaign_omits_fault(c, fault)) json_put_string(w, nullptr, fault->field);
    json_close(w);
}

static void put_slow_seeds(struct json_writer *w, const struct campaign_result *r) {
    json_begin_array(w, "slow_seeds");
    for (uint32_t i = 0; i < r->slow_seed_count; i++)
        json_put_uint(w, nullptr, r->slow_seeds[i].seed);
    json_close(w);
}

static void put_undecided(struct json_writer *w, const struct campaign_result *r) {
    json_put_uint(w, "undecided", r->undecided);
    if (r->undecided == 0) {
        json_put_string(w, "first_undecided", nullptr);
        return;
    }
    json_begin_object(w, "first_undecided");
    json_put_uint(w, "seed", r->undecided_seed);
    json_put_string(w, "reason", r->undecided_reason);
    json_close(w);
}

static void put_time_use(struct json_writer *w, const struct time_use *use) {
    static const char *const keys[] = {[TIME_RUNS] = "runs",
                                       [TIME_PROBES] = "probes",
                                       [TIME_STALLS] = "stalls",
                                       [TIME_REPETITIONS] = "repetitions",
                                       [TIME_SHRINKING] = "shrinking"};
    json_begin_object(w, "time_use");
    for (int i = 0; i < TIME_PURPOSE_COUNT; i++) json_put_double(w, keys[i], use->seconds[i], 3);
    json_close(w);
}

void summary_print_json(const struct summary *s, const struct verdict *v) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    const struct tally *t = &r->tally;
    struct json_writer w = json_begin_line(stdout, "summary");
    json_put_uint(&w, "runs", t->runs);
    json_put_uint(&w, "seed_first", c->first);
    json_put_uint(&w, "seed_last", r->seed_last);
    json_put_uint(&w, "unfinished", r->gaps);
    put_slow_seeds(&w, r);
    json_put_uint(&w, "steps", t->steps);
    json_put_uint(&w, "events", t->events);
    json_put_uint(&w, "findings", r->findings);
    json_put_uint(&w, "failures", t->failures);
    put_known_counts(&w, c->known, r->known);
    json_put_uint(&w, "lost_track", r->tally.lost_track);
    json_put_uint(&w, "ignored_harm", r->tally.ignored_harm);
    json_put_uint(&w, "continued", r->continued);
    put_undecided(&w, r);
    recovery_times_put(&w, &t->recovery);
    json_put_uint(&w, "steps_per_failure", t->failures > 0 ? t->steps / t->failures : 0);
    json_put_digest(&w, "digest", t->digest);
    json_put_bool(&w, "interrupted", r->is_interrupted);
    json_put_double(&w, "seconds", s->seconds, 3);
    if (r->time_use != nullptr) put_time_use(&w, r->time_use);
    json_put_uint(&w, "killed", r->kills);
    json_put_bool(&w, "out_of_seeds", summary_is_out_of_seeds(s));
    if (c->until_covered > 0) json_put_bool(&w, "covered", r->is_covered);
    json_put_string(&w, "ended", end_name(c, r));
    json_put_string(&w, "build", s->build);
    json_put_string(&w, "options", s->options);
    json_put_uint(&w, "shard", c->shard);
    json_put_uint(&w, "shards", c->shards);
    json_put_uint(&w, "seed_end", c->last);
    json_put_string(&w, "profile", profile_table[c->request.profile].name);
    json_put_string(&w, "node", c->impl->name);
    json_begin_object(&w, "set");
    for (uint32_t i = 0; i < c->override_count; i++)
        json_put_uint(&w, c->overrides[i].field->name, c->overrides[i].value);
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        json_put_uint(&w, c->option_overrides.items[i].name, c->option_overrides.items[i].value);
    json_close(&w);
    if (s->differential != nullptr) differential_put(&w, s->differential);
    put_level(&w, c);
    put_faults(&w, c);
    put_coverage(&w, c, t);
    scope_put(&w, &r->scope);
    put_exemptions(&w, &t->cases);
    claims_put(&w, v, &t->cases);
    json_put_uint(&w, "own_notes", v->own_note_count);
    json_begin_object(&w, "passed_cases");
    for (int i = 0; i < CASE_COUNT; i++)
        if (t->passed_cases[i] > 0) json_put_uint(&w, case_table[i].name, t->passed_cases[i]);
    json_close(&w);
    results_put(&w, &t->results);
    json_end_line(&w);
}
