/* command_check_node.c - raftsim check-node: opens the node, and starts the tests that the
 * options select. */
#include <stdlib.h>

#include "app/output/proposal_output.h"
#include "app/output/results.h"
#include "base/os/interrupt.h"
#include "commands.h"
#include "node/catalog/node_facts.h"
#include "search/judge/node_check.h"
#include "search/triage/known_policy.h"

static bool check_options(const struct options *o) {
    if (o->proposes && o->common.campaign.has_known_bugs)
        return output_fail("--known-bugs cannot be used with --propose");
    if (!o->proposes && o->common.has_seeds) return output_fail("--seeds needs --propose");
    return true;
}

/* The declaration is the last record of JSON, while errors belong at the end of a text. */
static void propose(const struct common_options *o, struct verdict *v) {
    static struct proposal proposal;
    const bool is_done = node_check_propose(o, v, &proposal);
    if (printing.format == OUTPUT_JSON) results_add_notices(v);
    if (is_done) proposal_print(&proposal, printing.format);
    if (printing.format == OUTPUT_TEXT) results_add_notices(v);
    proposal_free(&proposal);
}

static enum exit_code check(const struct options *o, const struct node_impl *impl,
                            struct known_list *known) {
    struct common_options common = o->common;
    common.campaign.known = known;
    campaign_set_node(&common.campaign, impl);
    struct verdict v = {0};
    enum exit_code code = known_policy_replay(&common, known, impl, &v);
    if (code == EXIT_PASSED) {
        if (o->proposes) propose(&common, &v);
        else if (common.campaign.has_known_bugs) node_check_known_bugs(&common, o->file, &v);
        else node_check_conformance(&common, &v);
        code = v.code;
    }
    verdict_free(&v);
    return code;
}

enum exit_code command_check_node(const struct options *o) {
    struct node_problem problem;
    if (!check_options(o)) return EXIT_USAGE;
    const struct node_impl *impl = node_open_argument(o->file, &problem);
    if (impl == nullptr) {
        fprintf(stderr, "raftsim: node '%s': %s\n", o->file, problem.text);
        return EXIT_USAGE;
    }
    if (o->proposes && !node_facts(impl)->has_declarations) {
        output_remark("--propose: '%s' is no node of host.h, so it has no flags", o->file);
        return EXIT_USAGE;
    }
    interrupt_catch();
    struct known_list known;
    if (!known_policy_load(&o->common, &known)) return EXIT_USAGE;
    const enum exit_code code = check(o, impl, &known);
    known_free(&known);
    return code;
}
