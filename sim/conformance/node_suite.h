/* node_suite.h - the conformance tests of `raftsim check-node`.
 *
 * Each test is an ordinary scenario in scenarios/conformance, which the build embeds. It must hold
 * for every correct Raft, so it names no packet types, and allows for optional pre-votes, leader
 * stickiness and extra heartbeats. A test that awaits a result runs in mode timed, because some nodes
 * work only on their ticks. It avoids `leader` if it can, which a node of level 0 does not reveal.
 * Its first line is a title of the form "A node that ...". A node
 * that lacks a capability which the statements need (requirement.h) is not tested, and a test whose
 * subject has not happened does not count as passed. */
#ifndef NODE_SUITE_H
#define NODE_SUITE_H

#include "embedded_text.h"
#include "nodes.h"
#include "requirement.h"
#include "scenario_job.h"

/* The tests, in the order of sim/conformance/meson.build. */
extern const struct embedded_text node_suite[];

enum node_test_verdict {
    NODE_TEST_PASSED,
    NODE_TEST_FAILED,
    NODE_TEST_UNSUPPORTED,
    NODE_TEST_VERDICT_COUNT
};

/* C compilers need not accept a string literal of more than 4095 bytes. */
enum { NODE_TEST_TEXT_MAX = 4096 + NODE_NAME_SIZE + sizeof "node \n" };

struct node_test {
    const char *name;
    const char *description;       /* The title without "A node that "; borrowed from `scenario`. */
    char text[NODE_TEST_TEXT_MAX]; /* The scenario, with a line that names the implementation. */
    struct scenario scenario;
    struct scenario_job job;
    struct scenario_job_result result;
    enum node_test_verdict verdict;
    const char
        *missing;     /* NODE_TEST_UNSUPPORTED: what the test needs; borrowed like `description`. */
    const char *hint; /* NODE_TEST_FAILED: the likely mistake (diagnosis.h), or NULL. */
    const char *difference; /* NODE_TEST_FAILED: which runs of one seed differ; NULL: none do. */
};

/* Runs one element of node_suite in a child process. Returns false after Ctrl-C, or with os_error
 * set. In either case the caller frees `out->scenario`. */
bool node_test_run(const struct embedded_text *source, const struct subject *node,
                   struct node_test *out);
/* Saves the test as DIRECTORY/check-NAME.scn, which `raftsim replay` runs without further options. */
bool node_test_save(const struct node_test *test, const char *directory, char *path, size_t size);

#endif
