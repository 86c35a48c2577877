/* command_check_node.c - raftsim check-node: opens the node, and starts the session that the
 * options select. */
#include "app/session/conformance_session.h"
#include "app/session/known_bug_session.h"
#include "app/session/node_check.h"
#include "app/session/proposal_session.h"
#include "base/os/interrupt.h"
#include "commands.h"
#include "node/catalog/node_facts.h"
#include "search/triage/known_policy.h"

static bool check_options(const struct options *o) {
    if (o->proposes && o->common.campaign.has_known_bugs)
        return output_fail("--known-bugs cannot be used with --propose");
    if (!o->proposes && o->common.has_seeds) return output_fail("--seeds needs --propose");
    return true;
}

static enum exit_code run_session(const struct options *o, const struct node_impl *impl,
                                  struct known_list *known) {
    struct common_options common = o->common;
    common.campaign.known = known;
    if (common.campaign.has_known_bugs) return known_bug_session_run(&common, impl, o->file);
    if (!o->proposes) return conformance_session_run(&common, impl);
    if (!node_facts(impl)->has_declarations) {
        output_remark("--propose: '%s' is no node of host.h, so it has no flags", o->file);
        return EXIT_USAGE;
    }
    return proposal_session_run(&common, impl);
}

enum exit_code command_check_node(const struct options *o) {
    struct node_problem problem;
    if (!check_options(o)) return EXIT_USAGE;
    const struct node_impl *impl = node_open_argument(o->file, &problem);
    if (impl == NULL) {
        fprintf(stderr, "raftsim: node '%s': %s\n", o->file, problem.text);
        return EXIT_USAGE;
    }
    interrupt_catch();
    struct known_list known;
    if (!known_policy_load(&o->common, &known)) return EXIT_USAGE;
    enum exit_code code = known_policy_verify(&o->common, &known, impl);
    if (code == EXIT_PASSED) code = run_session(o, impl, &known);
    known_free(&known);
    return code;
}
