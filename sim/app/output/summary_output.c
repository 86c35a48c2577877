/* summary_output.c - prints the end of a campaign: groups of findings, totals, notices and verdict. */
#include "summary_output.h"

#include <inttypes.h>
#include <string.h>

#include "base/common/json_writer.h"
#include "base/common/setting.h"
#include "base/common/text.h"
#include "differential_output.h"
#include "finding_advice.h"
#include "github.h"
#include "held_output.h"
#include "last_line.h"
#include "line_wrap.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "summary_json.h"
#include "unchecked_output.h"

/* The signature comes last, so that a long one does not push the numbers off the screen. */
void summary_print_groups(const struct finding_table *t) {
    if (t->count == 0) return;
    printf("\n%8s  first seed  finding\n", "seeds");
    for (const struct finding_row *row = t->rows; row < t->rows + t->count; row++) {
        printf("%8" PRIu64 "  %10" PRIu64, row->findings, row->first_seed);
        output_unbroken(stdout, "  ", row->signature);
    }
}

/* ---- the totals ---- */

void summary_print_coverage(FILE *out, const struct tally *t) {
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) {
        if (i >= COVERAGE_WANTED_COUNT && t->counts[i] == 0) continue;
        fprintf(out, "  %-36s", coverage_point_label((enum coverage_point)i));
        if (t->counts[i] == 0) fprintf(out, "%14s\n", "never");
        else fprintf(out, "%14" PRIu64 "\n", t->counts[i]);
    }
    for (const struct result_count *r = t->results.items; r < t->results.items + t->results.count;
         r++) {
        fprintf(out, "  %-36s%14" PRIu64, r->name, r->successes);
        if (r->failures > 0) fprintf(out, "; %" PRIu64 " failed", r->failures);
        if (r->errors[0].count > 0) fprintf(out, ", most often with: %s", r->errors[0].text);
        fputc('\n', out);
    }
}

static void print_kinds(FILE *out, const struct tally *t) {
    fprintf(out, "\n%-17s %9s %9s %9s  %s\n", "kinds of run", "seeds", "findings", "reached",
            "aim");
    for (int i = 0; i < PROFILE_COUNT; i++) {
        const struct profile_row *row = &profile_table[i];
        const struct kind_counts *k = &t->kinds[i];
        if (k->runs == 0) continue;
        fprintf(out, "  %-15s %9" PRIu64 " %9" PRIu64 " %9" PRIu64, row->name, k->runs, k->findings,
                k->reached);
        for (uint32_t p = 0, shown = 0; p < row->aim_count; p++)
            if (k->aim >> p & 1)
                fprintf(out, "%s %s", shown++ == 0 ? " " : ",", coverage_point_label(row->aim[p]));
        fputc('\n', out);
    }
}

static void print_exemptions(FILE *out, const struct exemption_counts *counts) {
    fprintf(out, "\nexemptions that were used\n");
    for (enum exemption_id i = 0; i < EXEMPTION_COUNT; i++)
        if (exemption_uses(counts, i) > 0)
            fprintf(out, "  %-36s%14" PRIu64 "\n", exemption_table[i].name,
                    exemption_uses(counts, i));
}

/* For a sequence that never completed, the table shows the first step that was not reached. */
static void print_sequences(FILE *out, const struct tally *t) {
    fprintf(out, "\nsequences\n");
    for (int i = 0; i < SEQUENCE_COUNT; i++) {
        const struct sequence *s = &sequence_table[i];
        fprintf(out, "  %-42s", s->name);
        if (t->completions[i] > 0) fprintf(out, "%8" PRIu64 "\n", t->completions[i]);
        else
            fprintf(out, "  %u of %u; never: %s\n", (unsigned)t->most[i], sequence_length(s),
                    s->conditions[t->most[i]].text);
    }
}

/* A campaign shows nothing about a declared capability that it never saw work. */
static void print_unobserved(FILE *out, const struct campaign *c, const struct tally *t) {
    const char *before = "warning: declared but never exercised: ";
    for (size_t i = 0; i < CAPABILITY_COUNT; i++) {
        const struct capability *capability = &capability_table[i];
        if (!(capability_declared(c->impl) & capability->flag)) continue;
        if (capability_has_worked(capability, t->counts)) continue;
        fprintf(out, "%s%s", before, capability->name);
        before = ", ";
    }
    if (before[0] == ',') fputc('\n', out);
}

void summary_print_disabled(FILE *out, check_set enabled) {
    /* The shorter of the two lists fits a line. */
    bool lists_enabled = __builtin_popcountll(enabled) <= CHECK_COUNT / 2;
    const char *before =
        lists_enabled ? "warning: all checks are disabled except " : "warning: disabled checks: ";
    if (enabled == CHECK_ALL) return;
    for (int i = 0; i < CHECK_COUNT; i++) {
        if (((enabled >> i & 1) != 0) != lists_enabled) continue;
        fprintf(out, "%s%s", before, check_table[i].name);
        before = ", ";
    }
    fputc('\n', out);
}

static bool is_unmatched(const struct known_entry *e) { return e->count == 0 && e->line != 0; }

/* Most entries of a library's file are too rare for a short campaign. */
static void print_unmatched(FILE *out, const struct known_list *list, bool is_verbose) {
    enum { LISTED_MAX = 5 };
    size_t count = 0;
    for (size_t i = 0; i < list->count; i++) count += is_unmatched(&list->entries[i]);
    if (count == 0) return;
    const bool lists = is_verbose || count <= LISTED_MAX;
    const char *before = "note: no finding matched line ";
    for (size_t i = 0; lists && i < list->count; i++) {
        if (!is_unmatched(&list->entries[i])) continue;
        fprintf(out, "%s%u", before, list->entries[i].line);
        before = ", ";
    }
    if (!lists) fprintf(out, "note: no finding matched %zu lines (see -v)", count);
    output_line(out, " of ", list->path);
}

void summary_print_known(FILE *out, const struct known_list *list, bool is_verbose) {
    if (list == NULL) return;
    for (size_t i = 0; i < list->count; i++) {
        const struct known_entry *e = &list->entries[i];
        if (e->count == 0) continue;
        fprintf(out, "known: %" PRIu64 " x ", e->count);
        output_printable(out, e->name);
        output_line(out, ": ", e->reason);
    }
    print_unmatched(out, list, is_verbose);
}

static void print_range(FILE *out, uint64_t first, uint64_t last) {
    if (first != last) fprintf(out, "%" PRIu64 "..", first);
    fprintf(out, "%" PRIu64, last);
}

void summary_print_ignored(FILE *out, const struct ignored *list) {
    char ignored[IGNORED_MAX * IGNORED_SIGNATURE_SIZE];
    struct text t = text_begin(ignored, sizeof ignored);
    ignored_print(list, " ", "", &t);
    if (t.length > 0) fprintf(out, "warning: ignored signatures:%s\n", ignored);
}

void summary_print_ignored_harm(FILE *out, uint64_t runs) {
    if (runs == 0) return;
    fprintf(out,
            "warning: clients were harmed in %" PRIu64
            " run%s: they saw wrong results whose signatures are ignored\n",
            runs, plural(runs));
}

/* A comparison continues past every finding, although the user has not ignored it. */
static void print_compared_harm(FILE *out, const struct summary *s) {
    const uint64_t runs = s->result->tally.ignored_harm;
    if (runs == 0) return;
    fprintf(out,
            "warning: clients were harmed in %" PRIu64
            " run%s: they saw wrong results of %s findings%s\n",
            runs, plural(runs),
            s->result->known == s->differential->affected ? "old" : "old or new",
            s->campaign->ignored.count > 0 ? ", or of ignored signatures" : "");
}

static void print_ignored_and_undecided(FILE *out, const struct summary *s) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    summary_print_ignored(out, &c->ignored);
    if (s->differential != NULL) print_compared_harm(out, s);
    else summary_print_ignored_harm(out, r->tally.ignored_harm);
    if (r->tally.lost_track > 0)
        fprintf(out,
                "note: in %" PRIu64
                " run%s the rules lost track of a node, and judged only outcomes\n",
                r->tally.lost_track, plural(r->tally.lost_track));
    if (r->continued > 0)
        fprintf(out, "note: %" PRIu64 " run%s continued past a harmless finding\n", r->continued,
                plural(r->continued));
    if (r->undecided == 0) return;
    fprintf(out,
            "note: %" PRIu64 " run%s ended undecided at a limit of raftsim, first at seed %" PRIu64,
            r->undecided, plural(r->undecided), r->undecided_seed);
    output_line(out, ": ", r->undecided_reason);
}

static void print_time_use(FILE *out, const struct time_use *use) {
    static const char *const names[] = {[TIME_RUNS] = "runs",
                                        [TIME_PROBES] = "their probes",
                                        [TIME_STALLS] = "stalls",
                                        [TIME_REPETITIONS] = "repetitions",
                                        [TIME_SHRINKING] = "shrinking and reports"};
    double total = 0;
    for (int i = 0; i < TIME_PURPOSE_COUNT; i++) total += use->seconds[i];
    if (total <= 0) return;
    fprintf(out, "time of all workers: %.1f s", total);
    for (int i = 0; i < TIME_PURPOSE_COUNT; i++)
        fprintf(out, "%s %.0f %% %s", i == 0 ? ";" : ",", 100 * use->seconds[i] / total, names[i]);
    fputc('\n', out);
}

/* Nodes below level 1 show no elections, so a count of 0 is left out, except that of the writes. */
void summary_print_achieved(FILE *out, const struct tally *t) {
    static const struct {
        enum coverage_point point;
        const char *one, *many;
    } items[] = {{COVERAGE_ACKNOWLEDGED, "write", "writes"},
                 {COVERAGE_READ_SERVED, "read", "reads"},
                 {COVERAGE_ELECTION, "election", "elections"},
                 {COVERAGE_CRASH, "crash", "crashes"},
                 {COVERAGE_SNAPSHOT_INSTALLED, "installed snapshot", "installed snapshots"}};
    if (t->runs == 0) return;
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        const uint64_t count = t->counts[items[i].point];
        if (i == 0 || count > 0)
            fprintf(out, "%s %" PRIu64 " %s", i == 0 ? "achieved:" : ",", count,
                    count == 1 ? items[i].one : items[i].many);
    }
    for (uint32_t i = 0, shown = 0; i < t->results.count; i++)
        if (!result_is_warning(&t->results.items[i]))
            fprintf(out, "%s %s %" PRIu64, shown++ == 0 ? "; successes of" : ",",
                    t->results.items[i].name, t->results.items[i].successes);
    fputc('\n', out);
}

static void print_recovery(FILE *out, const struct recovery_times *r) {
    if (r->runs == 0) return;
    fputs("recovery (for information): ", out);
    if (r->runs > 1) fprintf(out, "median %.1f, worst ", recovery_times_median(r));
    fprintf(out, "%.1f election timeouts (seed %" PRIu64 ")", recovery_timeouts(r->worst),
            r->worst_seed);
    if (r->longest_wait != 0)
        fprintf(out, "; longest wait for an answer %.1f (seed %" PRIu64 ")",
                recovery_timeouts(r->longest_wait), r->longest_wait_seed);
    fputc('\n', out);
}

void summary_print_settings(FILE *out, const struct summary *s) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    const struct tally *t = &r->tally;
    if (t->runs == 0) {
        fputs("no seeds", out);
    } else {
        fprintf(out, "seed%s ", c->first == r->seed_last ? "" : "s");
        print_range(out, c->first, r->seed_last);
    }
    if (c->shards > 1) fprintf(out, ", shard %u/%u", c->shard, c->shards);
    fprintf(out, ", profile %s, node ", profile_table[c->request.profile].name);
    output_printable(out, c->impl->name);
    fputs(", ", out);
    print_range(out, c->request.nodes_min, c->request.nodes_max);
    fprintf(out, " node%s, ", plural(c->request.nodes_max));
    print_range(out, c->request.steps_min > 0 ? c->request.steps_min : c->request.steps,
                c->request.steps);
    fprintf(out, " step%s with faults", plural(c->request.steps));
    for (uint32_t i = 0; i < c->override_count; i++)
        fprintf(out, ", %s %s", c->overrides[i].field->name,
                setting_show(c->overrides[i].field, c->overrides[i].value));
    for (uint32_t i = 0; i < c->option_overrides.count; i++)
        fprintf(out, ", %s %u", c->option_overrides.items[i].name,
                c->option_overrides.items[i].value);
    for (const struct node_need *need = node_needs; need->field != NULL; need++)
        if (node_has_need(c->impl, need))
            fprintf(out, ", %s %s", need->field,
                    setting_show(config_find(need->field), need->value));
    if (needs_equal_pre_vote(c->impl))
        fputs(needs_pre_vote(c->impl) ? ", pre-vote on" : ", pre-vote equal", out);
    if (node_requires(c->impl, HOST_NO_CREATION_CRASH)) fputs(", creation-crash off", out);
    if (s->is_verbose) fprintf(out, ", digest %016" PRIx64, t->digest);
    fputc('\n', out);
}

/* Fewer than three nodes can never do without one. */
static bool needs_all_nodes(const struct campaign *c) {
    const struct host_impl *host = node_declarations(c->impl);
    for (uint32_t n = c->request.nodes_min; n <= c->request.nodes_max; n++)
        if (n >= 3 && host->commit_quorum[n] < n && host->election_quorum[n] < n) return false;
    return c->request.nodes_max >= 3;
}

static void print_unrequired_progress(FILE *out, const struct campaign *c) {
    const struct campaign_override *set = campaign_override_of(c, config_find("final-requests"));
    const struct campaign_override *excess =
        campaign_override_of(c, config_find("excess-corruption"));
    if (needs_all_nodes(c))
        fputs("note: with the declared quorums, no run requires progress while a node is down\n",
              out);
    if (set != NULL ? set->value == 0 : campaign_turns_off(c, "client") && !c->is_lab)
        fputs("note: with these settings, a run passes without a final write and read\n", out);
    else if (excess != NULL && excess->value != 0)
        fputs("note: if corruption leaves no quorum, a run passes without a final write and read\n",
              out);
}

void summary_print_caveats(FILE *out, const struct summary *s) {
    const struct campaign *c = s->campaign;
    const struct campaign_result *r = s->result;
    const struct tally *t = &r->tally;
    const uint64_t enough = 1000 * 1000 * 1000; /* Seeds for weeks. */
    unchecked_print(out, c, &t->exemptions, s->is_verbose);
    if (campaign_rules_off(c).has_messages && t->runs > 0 && t->failures == 0 &&
        t->counts[COVERAGE_SNAPSHOT_SENT] == 0)
        fputs("note: no snapshot was ever sent; make the server compact its log sooner to test "
              "that\n",
              out);
    print_unrequired_progress(out, c);
    summary_print_disabled(out, c->enabled);
    print_ignored_and_undecided(out, s);
    if (t->runs > 0 && t->failures == 0) print_unobserved(out, c, t);
    if (r->gaps > 0)
        fprintf(out,
                "note: %" PRIu64 " of these seeds did not finish, and neither passed nor failed\n",
                r->gaps);
    if (r->kills > 0)
        fprintf(out, "note: %" PRIu64 " worker%s killed externally; those seeds were run again\n",
                r->kills, r->kills == 1 ? " was" : "s were");
    if (r->is_covered)
        fprintf(out, "note: every coverage point was hit, and %u more seed%s added no coverage\n",
                c->until_covered, plural(c->until_covered));
    if (summary_is_out_of_seeds(s))
        fprintf(out,
                "note: the seeds ran out before the time limit; use --seeds %" PRIu64 "..%" PRIu64
                " to continue until then\n",
                c->first, c->first + enough);
}

/* A merge loads no node, so only the results show that it is a store. */
static bool has_gets(const struct result_counts *results) {
    for (uint32_t i = 0; i < results->count; i++)
        if (strcmp(results->items[i].name, kv_type_names[KV_GET]) == 0) return true;
    return false;
}

static void print_held(FILE *out, const struct summary *s, const struct verdict *v) {
    const struct tally *t = &s->result->tally;
    const uint64_t passed = summary_last_line(s, v).passed;
    if (v->code != EXIT_PASSED || passed == 0) return;
    held_print(out, &(struct held_runs){.campaign = s->campaign,
                                        .known = s->campaign->known,
                                        .is_store = has_gets(&t->results),
                                        .has_lost_track = t->lost_track > 0,
                                        .has_other_runs = passed < t->runs});
}

static void print_totals(const struct summary *s, const struct verdict *v) {
    const struct campaign_result *r = s->result;
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    if (s->differential != NULL) differential_print(out, s->differential, s->is_verbose);
    else if (r->findings > 0 || s->has_counts || s->campaign->has_sequences) fputc('\n', out);
    summary_print_settings(out, s);
    summary_print_achieved(out, &r->tally);
    print_recovery(out, &r->tally.recovery);
    if (r->time_use != NULL) print_time_use(out, r->time_use);
    summary_print_known(out, s->campaign->known, s->is_verbose);
    print_held(out, s, v);
    summary_print_caveats(out, s);
    output_buffer_print(&lines, stdout);
}

/* ---- the verdict ---- */

static void print_notice(const struct notice *n, const struct summary_options *o) {
    bool is_warning = n->code == EXIT_PASSED;
    if (o->format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, is_warning ? "warning" : "error");
        json_put_string(&w, "kind", n->kind);
        json_put_string(&w, "text", n->text);
        json_put_uint(&w, "exit", n->code);
        json_end_line(&w);
    }
    fflush(stdout);
    if (!is_warning) output_line(stderr, "raftsim: ", n->text);
    else if (o->format == OUTPUT_JSON) output_line(stderr, "raftsim: warning: ", n->text);
    else output_line(stdout, "warning: ", n->text);
    if (o->is_github) github_show_notice(o->format, n);
}

/* The summary reports an interruption, which after a closed pipe must not print anything. */
static void print_notices(const struct verdict *v, const struct summary_options *o) {
    for (size_t i = 0; i < v->notice_count; i++)
        if (v->notices[i].code != EXIT_INTERRUPTED) print_notice(&v->notices[i], o);
}

/* The top of a finding has usually left the screen. Several signatures have their table instead. */
static void repeat_headline(const struct summary *s) {
    if (s->groups->table.count != 1 || line_wrap_width(stdout) == SIZE_MAX) return;
    const char *message = s->groups->examples[0].message;
    if (message != NULL)
        advice_print_line(wording_of(s->campaign->impl->name), "failed: ", message);
}

/* The line shows a failure, an error or an interruption if and only if the exit code is not 0. */
struct last_line summary_last_line(const struct summary *s, const struct verdict *v) {
    struct last_line line = {0};
    if (s != NULL) {
        const struct tally *t = &s->result->tally;
        struct affected_runs compared = {0};
        if (s->differential != NULL) compared = differential_affected_runs(s->differential);
        uint64_t others = t->failures + s->result->known + s->result->undecided +
                          compared.undecided + compared.unexamined;
        line = (struct last_line){.passed = t->runs > others ? t->runs - others : 0,
                                  .failed = t->failures,
                                  .known = s->result->known,
                                  .skipped = s->result->undecided,
                                  .undecided = compared.undecided,
                                  .unexamined = compared.unexamined,
                                  .steps = t->steps,
                                  .seconds = s->seconds};
    }
    for (size_t i = 0; i < v->notice_count; i++)
        line.errors += v->notices[i].code != EXIT_PASSED && v->notices[i].code != EXIT_INTERRUPTED;
    line.is_interrupted = v->code == EXIT_INTERRUPTED;
    if (v->code != EXIT_PASSED && !line.is_interrupted && line.failed + line.errors == 0)
        line.errors = 1;
    return line;
}

void summary_print(const struct summary *s, const struct verdict *v,
                   const struct summary_options *o) {
    bool has_totals = s != NULL && !o->is_quiet;
    if (o->is_github && s != NULL && s->differential != NULL)
        github_show_differential(s->differential);
    if (o->format == OUTPUT_JSON) {
        print_notices(v, o);
        if (has_totals) summary_print_json(s); /* It must be the last line. */
    } else {
        if (has_totals && s->has_counts) {
            puts("\ncoverage points");
            summary_print_coverage(stdout, &s->result->tally);
            print_kinds(stdout, &s->result->tally);
            print_exemptions(stdout, &s->result->tally.exemptions);
        }
        if (has_totals && s->campaign->has_sequences) print_sequences(stdout, &s->result->tally);
        if (has_totals) print_totals(s, v);
        print_notices(v, o);
        if (has_totals) repeat_headline(s);
        const struct last_line line = summary_last_line(s, v);
        if (!o->is_quiet) last_line_print(&line);
    }
    fflush(stdout);
}
