/* test_node_suite.c - the embedded conformance tests are the files of scenarios/conformance, and
 * their verdicts follow from the behaviour and the capabilities of a node. */
#include "search/conformance/node_suite.h"

#include <criterion/criterion.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>

static bool keep_verdict(void *context, struct node_test *test) {
    *(enum node_test_verdict *)context = test->verdict;
    return true;
}

static enum node_test_verdict run_test(const char *name, const struct node_impl *impl) {
    enum node_test_verdict verdict = NODE_TEST_VERDICT_COUNT;
    const struct embedded_text *source = node_suite;
    while (source->name != nullptr && strcmp(source->name, name) != 0) source++;
    cr_assert_not_null(source->name, "no test %s", name);
    const struct embedded_text sources[] = {*source, {0}};
    const struct subject node = {.impl = impl, .must_be_tested = true};
    cr_assert(
        node_tests_run(sources, &node, &(struct campaign){.workers = 1}, keep_verdict, &verdict));
    return verdict;
}

/* Goal: no file is missing from the list in meson.build, and embedding changes no byte. */
Test(node_suite, embeds_every_file) {
    size_t count = 0;
    for (; node_suite[count].name != nullptr; count++) {
        char path[1000], text[NODE_TEST_TEXT_MAX] = "";
        snprintf(path, sizeof path, "%s/conformance/%s.scn", SCENARIOS, node_suite[count].name);
        FILE *file = fopen(path, "rb");
        cr_assert(file != nullptr && fread(text, 1, sizeof text - 1, file) > 0, "%s", path);
        fclose(file);
        cr_expect_str_eq(node_suite[count].text, text);
    }
    glob_t files;
    cr_assert_eq(glob(SCENARIOS "/conformance/*.scn", 0, nullptr, &files), 0);
    cr_expect_eq(files.gl_pathc, count, "%zu files, %zu tests", files.gl_pathc, count);
    globfree(&files);
}

/* Goal: a test runs if and only if the node declares the capability that the test is about. */
Test(node_suite, follows_capabilities) {
    static const struct {
        const char *name;
        uint32_t capability;
    } cases[] = {{"session", NODE_HAS_SESSIONS},        {"read", NODE_HAS_READS},
                 {"transfer", NODE_HAS_TRANSFERS},      {"spare", NODE_HAS_CHANGES},
                 {"failed-write", NODE_HEARS_FAILURES}, {"torn-writes", NODE_SURVIVES_TEARS},
                 {"own-store", NODE_HAS_STORE},         {"repeated-read", NODE_REPEATS_READS},
                 {"lost-entries", NODE_HAS_RECOVERY},   {"lost-snapshot", NODE_HAS_RECOVERY}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct node_impl without = node_raft;
        without.supports &= ~cases[i].capability;
        cr_expect_eq(run_test(cases[i].name, &node_raft), NODE_TEST_PASSED, "%s", cases[i].name);
        cr_expect_eq(run_test(cases[i].name, &without), NODE_TEST_UNSUPPORTED, "%s", cases[i].name);
    }
}

static void start_with_pre_vote(void *node, const struct node_config *config,
                                const struct disk *disk, struct node_effects *out) {
    struct node_config changed = *config;
    changed.pre_vote = true;
    node_raft.start(node, &changed, disk, out);
}

/* Goal: the same files fit a node that cannot disable pre-vote. */
Test(node_suite, allows_for_pre_vote) {
    static const char *const names[] = {
        "election", "one-vote",      "late-vote",   "lost-packets", "old-log", "conflict",
        "restart",  "slow-snapshot", "re-election", "single",       "install", "follower-snapshot"};
    struct node_impl impl = node_raft;
    impl.start = start_with_pre_vote;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        cr_expect_eq(run_test(names[i], &impl), NODE_TEST_PASSED, "%s", names[i]);
}
