/* proposal_output.c - one line for each flag that was tried, and then the declaration. */
#include "proposal_output.h"

#include <inttypes.h>

#include "base/common/json_writer.h"
#include "finding_advice.h"
#include "node/catalog/declaration_code.h"
#include "node/catalog/node_facts.h"

static const struct {
    const char *label, *json;
    enum output_style style;
} answers[] = {[FLAG_PASSES] = {"ok", "passes", STYLE_GOOD},
               [FLAG_FAILS] = {"no", "fails", STYLE_PLAIN},
               [FLAG_UNEXERCISED] = {"skip", "untested", STYLE_PLAIN},
               [FLAG_HIDES] = {"hint", "hides", STYLE_PLAIN}};

static void add_trial_failure(struct text *t, const char *failure, uint64_t runs, uint64_t seeds) {
    if (seeds == 0) text_add(t, "the test \"%s\"", failure);
    else text_add(t, "%s, in %" PRIu64 " of %" PRIu64 " seeds", failure, runs, seeds);
}

static void add_reason(struct text *t, const struct flag_result *r) {
    if (r->answer == FLAG_UNEXERCISED)
        text_add(t, "too few runs have exercised it; try more seeds");
    if (r->failure[0] == 0) return;
    if (r->answer == FLAG_HIDES) text_add(t, "it would hide ");
    else text_add(t, r->seeds == 0 ? "the node fails " : "the node fails with ");
    add_trial_failure(t, r->failure, r->runs, r->seeds);
}

/* ---- JSON ---- */

static void print_result_json(const struct flag_result *r) {
    char reason[OUTPUT_TEXT_MAX];
    struct text t = text_begin(reason, sizeof reason);
    struct json_writer w = json_begin_line(stdout, "flag");
    add_reason(&t, r);
    json_put_string(&w, "flag", r->flag->json);
    json_put_string(&w, "answer", answers[r->answer].json);
    json_put_string(&w, "reason", t.length > 0 ? reason : nullptr);
    signature_put(&w, r->seeds > 0 ? r->failure : "");
    json_end_line(&w);
}

static void print_declaration_json(const struct proposal *p, const char *code) {
    struct json_writer w = json_begin_line(stdout, "declaration");
    json_begin_array(&w, "capabilities");
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++)
        if (flag->kind == FLAG_CAPABILITY && flag->json != nullptr &&
            host_flag_is_in(flag, p->flags))
            json_put_string(&w, nullptr, flag->json);
    json_close(&w);
    json_put_lines(&w, "code", code);
    json_put_uint(&w, "failures", p->bare.findings.count + p->bare.tests.count + p->erratic.count);
    json_end_line(&w);
}

/* ---- text ---- */

static void print_failures(const struct finding_table *table, uint64_t seeds) {
    constexpr int SHOWN_MAX = 5;
    for (size_t i = 0; i < table->count && i < SHOWN_MAX; i++) {
        char line[OUTPUT_TEXT_MAX];
        struct text t = text_begin(line, sizeof line);
        add_trial_failure(&t, table->rows[i].signature, table->rows[i].findings, seeds);
        output_line(stdout, "  ", line);
    }
    if (table->count > SHOWN_MAX)
        printf("  and %zu more %s\n", table->count - SHOWN_MAX, seeds > 0 ? "signatures" : "tests");
}

static void print_result(const struct flag_result *r, struct host_flag_set declared,
                         enum wording wording) {
    char line[OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    const bool is_declared = host_flag_is_in(r->flag, declared);
    text_add(&t, "%s", r->flag->name);
    if (r->answer != FLAG_PASSES) text_add(&t, is_declared ? ", which is declared: " : ": ");
    add_reason(&t, r);
    printf("%s%-4s%s", output_style(stdout, answers[r->answer].style), answers[r->answer].label,
           output_style(stdout, STYLE_PLAIN));
    advice_print_line(wording, "  ", line);
    if (is_declared && r->failure[0] != 0)
        puts("      If your Raft should keep this promise, that is a bug, and the flag should "
             "stay.");
    if (r->answer == FLAG_HIDES)
        advice_print_line(
            wording, "      Declare it only if your Raft is designed for this: ", r->flag->meaning);
}

static void print_proposal_text(const struct proposal *p, const char *code) {
    const struct flag_trial *bare = &p->bare;
    const struct campaign *c = bare->setup->campaign;
    const bool has_failures = bare->findings.count + bare->tests.count > 0;
    if (has_failures) {
        puts("The node has these failures without any of the flags that need no code:");
        print_failures(&bare->tests, 0);
        print_failures(&bare->findings, bare->tally.runs);
        putchar('\n');
    }
    for (uint32_t i = 0; i < p->count; i++)
        print_result(&p->results[i], node_facts(c->impl)->written, wording_of(c->impl->name));
    if (p->is_untested) return;
    printf("\nThis declaration %s the conformance tests and the seeds %" PRIu64 "..%" PRIu64
           ":\n\n%s",
           has_failures || p->erratic.count > 0 ? "adds no failure in" : "passes", c->first,
           c->last, code);
}

void proposal_print(const struct proposal *p, enum output_format format) {
    char code[4 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(code, sizeof code);
    declaration_code_add(&t, p->bare.setup->campaign->impl->name, p->flags);
    if (format == OUTPUT_TEXT) {
        print_proposal_text(p, code);
        return;
    }
    for (uint32_t i = 0; i < p->count; i++) print_result_json(&p->results[i]);
    if (!p->is_untested) print_declaration_json(p, code);
}
