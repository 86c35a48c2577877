/* json_printer.c - chooses the record for each thing that a search emits. */
#include "json_printer.h"

#include <stdlib.h>

#include "app/output/claims_output.h"
#include "base/common/json_writer.h"
#include "finding_json.h"
#include "search/judge/exploration.h"
#include "search/judge/fuzz_campaign.h"
#include "search/judge/shard_merge.h"
#include "summary_json.h"
#include "test_json.h"

void json_put_notice(const struct notice *n) {
    struct json_writer w = json_begin_line(stdout, n->code == EXIT_PASSED ? "warning" : "error");
    json_put_string(&w, "kind", n->kind);
    json_put_string(&w, "text", n->text);
    json_put_uint(&w, "exit", n->code);
    json_put_bool(&w, "of_totals", n->is_of_totals);
    json_end_line(&w);
}

static void put_test(const struct test *test) {
    struct verdict own = {0};
    if (test->end != TEST_UNREADABLE) {
        test_print_json(test);
        return;
    }
    verdict_add(&own, EXIT_USAGE, "input", "%s", test->reason);
    json_put_notice(own.notices);
    verdict_free(&own);
}

/* The record of a listed warning is a part of another one. */
static void put_merged(const struct merged_group *group) {
    for (const struct listed_finding *f = group->findings; f < group->findings + group->count;
         f++) {
        if (f->is_listed) continue;
        char *line = listed_finding_line(f);
        puts(line);
        free(line);
    }
}

static void put_notes(const struct summary *s, const struct verdict *v, const char *overview) {
    (void)overview;
    if (s->kind == SUMMARY_SCENARIOS) claims_print_notes(stderr, v, true);
}

/* A person who watches the command sees only stderr. */
static void put_and_show_notice(const struct notice *n) {
    json_put_notice(n);
    fflush(stdout);
    if (n->code != EXIT_PASSED) output_line(stderr, "raftsim: ", n->text);
    else if (!n->is_shown) output_line(stderr, "raftsim: warning: ", n->text);
}

/* ---- the last record ---- */

static void put_fuzzing(const struct summary *s, const struct verdict *v) {
    const struct fuzz_summary *f = s->fuzzing;
    const struct verdict_counts *line = &v->counts;
    const struct node_impl *impl = s->campaign->impl;
    struct json_writer w = json_begin_line(stdout, "summary");
    json_put_uint(&w, "runs", line->passed + line->failed + line->known + line->skipped);
    json_put_uint(&w, "steps", line->steps);
    json_put_uint(&w, "failures", line->failed);
    json_put_uint(&w, "known", line->known);
    json_put_uint(&w, "undecided", line->skipped);
    json_put_bool(&w, "interrupted", v->code == EXIT_INTERRUPTED);
    json_put_double(&w, "seconds", line->seconds, 3);
    json_put_string(&w, "node", impl->name);
    json_put_string(&w, "build", node_build_id(impl));
    json_put_uint(&w, "seed", f->seed);
    json_put_uint(&w, "inputs", f->inputs);
    json_put_string(&w, "corpus", f->corpus);
    claims_put(&w, v, &f->cases);
    const struct omissions omissions = omissions_of(s->campaign);
    omissions_put(&w, &omissions);
    json_end_line(&w);
}

/* A single scenario has none. */
static void put_scenario_totals(const struct summary *s, const struct verdict *v) {
    const struct verdict_counts *n = &v->counts;
    const bool has_several = n->passed + n->failed + n->known + n->skipped + n->unreadable > 1;
    if (v->code != EXIT_INTERRUPTED && (s->is_empty || !has_several || printing.options->is_quiet))
        return;
    struct json_writer w = json_begin_line(stdout, "summary");
    json_put_uint(&w, "files", n->passed + n->failed + n->known);
    json_put_uint(&w, "failures", n->failed);
    json_put_uint(&w, "known", n->known);
    json_put_uint(&w, "runs", s->runs);
    json_put_uint(&w, "steps", n->steps);
    json_put_double(&w, "seconds", n->seconds, 3);
    json_put_bool(&w, "interrupted", v->code == EXIT_INTERRUPTED);
    json_put_uint(&w, "unreadable", n->unreadable);
    json_put_uint(&w, "skipped", n->skipped);
    json_end_line(&w);
}

/* These are the values of the JSON field `end`. */
static const char *json_end_of(enum explore_end end) {
    switch (end) {
    case EXPLORE_COMPLETE: return "every check held in every state within these bounds";
    case EXPLORE_DEPTH: return "every check held in every state of that depth";
    case EXPLORE_TIME: return "the time is over: not every state was reached";
    case EXPLORE_MEMORY: return "the memory is full: not every state was reached";
    case EXPLORE_INTERRUPTED: return "interrupted";
    case EXPLORE_UNDECIDED: return "the checks can judge no further";
    case EXPLORE_VIOLATED:
    case EXPLORE_DIED: return "no failure has fewer moves";
    }
    return "";
}

static void put_exploration(const struct exploration *e) {
    const struct explorer *x = e->explorer;
    struct json_writer w = json_begin_line(stdout, "exploration");
    json_put_bool(&w, "complete", e->end == EXPLORE_COMPLETE);
    json_put_uint(&w, "nodes", e->nodes);
    for (int i = 0; i < BOUND_COUNT; i++) json_put_uint(&w, bound_names[i].key, e->bounds->most[i]);
    json_put_uint(&w, "depth", x->depth);
    json_put_uint(&w, "states", x->states.count);
    json_put_uint(&w, "scenes", explore_count_without_packets(x));
    json_put_uint(&w, "moves", x->transitions);
    json_put_uint(&w, "performed", x->cache.codec.performed);
    json_put_uint(&w, "memory", explore_memory(x));
    json_put_double(&w, "seconds", x->seconds, 3);
    json_put_string(&w, "node", e->impl->name);
    json_put_string(&w, "end", json_end_of(e->end));
    json_end_line(&w);
}

static void put_last_record(const struct summary *s, const struct verdict *v) {
    if (s->kind == SUMMARY_SCENARIOS) put_scenario_totals(s, v);
    if (s->is_empty || printing.options->is_quiet) return;
    if (s->kind == SUMMARY_SEEDS || s->kind == SUMMARY_MERGE) summary_print_json(s, v);
    if (s->kind == SUMMARY_FUZZING) put_fuzzing(s, v);
    if (s->kind == SUMMARY_EXPLORATION) put_exploration(s->exploration);
}

const struct format json_format = {.test = put_test,
                                   .finding = finding_print_json,
                                   .merged = put_merged,
                                   .totals = put_notes,
                                   .notice = put_and_show_notice,
                                   .end = put_last_record};
