/* proposal_session.c - runs the search of proposal.h with a progress line, and prints its result. */
#include "proposal_session.h"

#include "app/output/proposal_output.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "node_check.h"

static void show_trial(void *line, const char *text) {
    if (progress_line_is_due(line)) progress_line_show(line, "%s", text);
}

enum exit_code proposal_session_run(const struct common_options *o, const struct node_impl *impl) {
    enum { SEEDS_DEFAULT = 500 };
    static struct proposal proposal;
    struct campaign campaign = o->campaign;
    struct progress_line progress;
    campaign_set_node(&campaign, impl);
    if (!o->has_seeds) campaign.last = SEEDS_DEFAULT;
    const struct trial_setup setup = {&campaign, o->observe, show_trial, &progress};
    progress_line_begin(&progress);
    const bool is_done = proposal_find(&setup, &proposal);
    progress_line_clear(&progress);
    if (is_done) proposal_print(&proposal, o->format);
    else os_error_print("try the flags");
    proposal_free(&proposal);
    if (!is_done) return interrupt_signal ? EXIT_INTERRUPTED : EXIT_INTERNAL;
    if (!proposal.is_untested) return EXIT_PASSED;
    return node_check_report_untested(
        o, &(struct last_line){0}, "most seeds fail, so no capability was tried; fix that first");
}
