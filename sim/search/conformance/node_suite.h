/* node_suite.h - the conformance tests of `raftsim check-node`.
 *
 * Each test is an ordinary scenario in scenarios/conformance, which the build embeds. Its first line is
 * a title of the form "A node that ...". It must hold for every correct Raft:
 *
 *   - It names no packet types, and allows for pre-votes, leader stickiness and extra heartbeats.
 *   - It gets its leader from `elect`. A node may ignore candidates after each start, or start an
 *     election at once, so no request is pending when a node restarts.
 *   - It awaits results in timed mode, because some nodes work only on their ticks.
 *   - It assumes no no-op. After an election, it proposes a command before it awaits a commit, and
 *     before it makes another kind of request.
 *   - A request that a correct leader may always refuse, such as a promotion, is part of a set-up.
 *   - It avoids `leader` if it can, which a node of level 0 does not reveal.
 *   - What it needs, but Raft does not require, lies between `setup` and `end setup`.
 *
 * A test is skipped if the node lacks a capability (requirement.h), does not get through its set-up
 * or another one (other_setups.h), or does not do what the test is about.
 * A violation or a crash fails it even in the set-up. */
#ifndef NODE_SUITE_H
#define NODE_SUITE_H

#include <limits.h>

#include "activity.h"
#include "base/common/embedded_text.h"
#include "node/catalog/nodes.h"
#include "run/scenario/requirement.h"
#include "search/campaign/confirmation.h"
#include "search/campaign/job.h"

/* The tests, in the order of sim/search/conformance/meson.build. */
extern const struct embedded_text node_suite[];

enum node_test_verdict {
    NODE_TEST_PASSED,
    NODE_TEST_FAILED,
    NODE_TEST_UNSUPPORTED,
    NODE_TEST_VERDICT_COUNT
};

enum node_test_setup {
    NODE_SETUP_NONE, /* The test has none, or has not run. */
    NODE_SETUP_PASSED,
    NODE_SETUP_FAILED /* This is why the test is skipped. */
};

/* C compilers need not accept a string literal of more than 4095 bytes. */
enum { NODE_TEST_TEXT_MAX = 4096 + NODE_NAME_SIZE + sizeof "node \n" };

struct node_test {
    const char *name;
    const char *description;       /* The title without "A node that "; borrowed from `scenario`. */
    char text[NODE_TEST_TEXT_MAX]; /* The scenario, with a line that names the implementation. */
    struct scenario scenario;
    struct job job;
    struct job_result result;
    struct activity activity;
    enum node_test_verdict verdict;
    enum node_test_setup setup;
    /* NODE_TEST_UNSUPPORTED: what the test needs; borrowed like `description`. */
    const char *missing;
    const char *hint; /* The causes of `difference`, or the mistake of diagnosis.h, or nullptr. */
    const char *difference; /* NODE_TEST_FAILED: which runs of one seed differ; nullptr: none do. */
    char unconfirmed[CONFIRMATION_TEXT_SIZE]; /* The text of one such difference. */
};

/* Gets each test with its verdict, in their order. Returns false after Ctrl-C, or with os_error set. */
typedef bool node_test_handler(void *context, struct node_test *test);
/* Runs elements of node_suite, up to one without a name, with the campaign's workers and known findings. Returns false like the handler. */
[[nodiscard]] bool node_tests_run(const struct embedded_text *sources, const struct subject *node,
                                  const struct campaign *c, node_test_handler *handler,
                                  void *context);
/* Saves the test as DIRECTORY/check-NAME.scn, which `raftsim replay` runs without further options. */
[[nodiscard]] bool node_test_save(const struct node_test *test, const char *directory,
                                  char path[PATH_MAX]);

#endif
