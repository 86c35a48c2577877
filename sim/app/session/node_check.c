/* node_check.c - accepts known findings, and reports progress and an untested node. */
#include "node_check.h"

#include "app/output/summary_output.h"
#include "search/triage/known_policy.h"

struct subject node_check_subject(const struct common_options *o, const struct node_impl *impl) {
    return (struct subject){.impl = impl,
                            .observe = o->observe,
                            .ignored = &o->campaign.ignored,
                            .must_be_tested = true};
}

const struct known_entry *node_check_accept_known(const struct common_options *o,
                                                  const struct job_result *r) {
    if (!r->has_finding) return NULL;
    struct known_entry *entry = known_find(o->campaign.known, &r->outcome);
    if (entry != NULL) entry->count++;
    return entry;
}

/* A result without failures must mean that something was tested. */
enum exit_code node_check_report_untested(const struct common_options *o, struct last_line *line,
                                          const char *text) {
    struct verdict v = {0};
    verdict_add(&v, EXIT_UNREACHED, "untested", "%s", text);
    fflush(stdout);
    summary_print(NULL, &v, &(struct summary_options){.format = o->format, .is_quiet = true});
    verdict_free(&v);
    line->errors++;
    return EXIT_UNREACHED;
}

/* Passed tests are not printed, and those of a slow node take a minute in all. */
void node_check_show_progress(struct progress_line *p, const struct last_line *line) {
    const uint64_t count = line->passed + line->failed + line->known + line->skipped;
    if (progress_line_is_due(p))
        progress_line_show(p, "tests done: %llu", (unsigned long long)count);
}

enum exit_code known_policy_verify(const struct common_options *o, const struct known_list *list,
                                   const struct node_impl *impl) {
    struct verdict v = {0};
    enum exit_code code = known_policy_replay(o, list, impl, &v);
    verdict_conclude(&v, o->warnings_are_errors);
    summary_print(NULL, &v, &(struct summary_options){.format = o->format, .is_quiet = true});
    code = exit_code_worse(code, v.code);
    verdict_free(&v);
    return code;
}
