/* node_suite.c - runs an embedded scenario against an implementation, and derives the verdict. */
#include "node_suite.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "diagnosis.h"
#include "os_error.h"
#include "programs.h"
#include "scenario_parse.h"
#include "shared_memory.h"
#include "store.h"

static const char title_prefix[] = "A node that ";

/* Inserts the name of the implementation after the title, and parses the result. */
static bool parse_test(const struct embedded_text *source, const char *node,
                       struct node_test *out) {
    struct scenario_errors errors;
    struct text t = text_begin(out->text, sizeof out->text);
    const char *body = strchr(source->text, '\n') + 1;
    text_add(&t, "%.*snode %s\n%s", (int)(body - source->text), source->text, node, body);
    assert(!t.is_cut);
    if (!scenario_parse(out->text, t.length, &out->scenario, &errors)) {
        scenario_begin(&out->scenario);
        errno = EINVAL;
        return os_fail("%s.scn:%u: %s", source->name, errors.items[0].line, errors.items[0].text);
    }
    const char *title =
        scenario_text(&out->scenario, scenario_find(&out->scenario, FORM_TITLE)->name);
    assert(strncmp(title, title_prefix, strlen(title_prefix)) == 0);
    out->description = title + strlen(title_prefix);
    return true;
}

/* Runs the failed test again, with an observer. A panic or a crash explains itself. */
static bool diagnose(struct node_test *test) {
    static struct scenario_job_result again;
    const struct host_impl *host = test->job.impl->host;
    const struct violation *v = &test->result.play.violation;
    if (host == NULL || test->result.has_died || (v->is_found && v->check == CHECK_PANIC))
        return true;
    struct evidence *evidence = shared_memory_new(sizeof *evidence);
    if (evidence == NULL) return false;
    evidence_begin(evidence);
    struct scenario_job job = test->job;
    job.observer = &evidence->observer;
    job.is_quiet = true;
    bool is_done = scenario_job_run(&job, &again);
    test->hint = diagnosis_find(evidence, host, v);
    shared_memory_free(evidence, sizeof *evidence);
    return is_done;
}

bool node_test_run(const struct embedded_text *source, const struct subject *node,
                   struct node_test *out) {
    out->name = source->name;
    out->verdict = NODE_TEST_UNSUPPORTED;
    out->hint = NULL;
    if (!parse_test(source, node->impl->name, out)) return false;
    out->missing = requirement_missing(&out->scenario, node);
    bool finds_leaks = strcmp(out->name, "memory") == 0;
    if (finds_leaks && program_build(node->impl) != NULL) /* Its heap is in another process. */
        out->missing = "a node in a shared library";
    if (out->missing != NULL) return true;
    out->job = (struct scenario_job){.scenario = &out->scenario,
                                     .impl = node->impl,
                                     .observe = node->observe,
                                     .first = 1,
                                     .last = 1,
                                     .finds_leaks = finds_leaks,
                                     .hang_seconds = CAMPAIGN_HANG_SECONDS};
    if (!scenario_job_run(&out->job, &out->result)) return false;
    if (!out->result.has_died)
        out->missing = requirement_unmet(&out->scenario, node, &out->result.play);
    if (out->missing != NULL) return true;
    bool has_failed = scenario_job_has_failed(&out->result);
    out->verdict = has_failed || out->result.leaked_bytes > 0 ? NODE_TEST_FAILED : NODE_TEST_PASSED;
    bool is_random =
        scenario_find(&out->scenario, FORM_FAULTS) != NULL; /* It shows no single cause. */
    return !has_failed || is_random || diagnose(out);
}

bool node_test_save(const struct node_test *test, const char *directory, char *path, size_t size) {
    struct store_error error;
    snprintf(path, size, "%s/check-%s.scn", directory, test->name);
    if (mkdir(directory, 0777) != 0 && errno != EEXIST) return false;
    return store_file(path, test->text, strlen(test->text), &error);
}
