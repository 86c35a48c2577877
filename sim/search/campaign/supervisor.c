/* supervisor.c - the part of process supervision that knows simulators and findings. */
#include "supervisor.h"

#include <stdio.h>

#include "base/os/address_space.h"
#include "base/os/confinement/confine.h"
#include "base/os/process_group.h"
#include "node/catalog/library.h"

/* A child must start its own processes for nodes that are programs, and reload the libraries that
 * do not survive a fork. */
static void renew(void) {
    process_groups_disown();
    confine_enter();
    libraries_renew();
}

bool supervisor_start(struct subprocess *p) {
    p->prepare = renew;
    return subprocess_start(p);
}

void supervisor_simulator_new(struct simulator *s, const struct node_impl *impl, check_set enabled,
                              struct cluster_place *place) {
    address_space_keep_heap();
    if (!simulator_new(s, impl, enabled)) {
        os_fail_allocation();
        subprocess_fail();
    }
    s->heartbeat = subprocess_heartbeat();
    s->place = place;
}

bool supervisor_was_killed_externally(const struct subprocess *p) {
    return p->state == SUBPROCESS_DIED && outcome_signal_is_external(p->signal);
}

void supervisor_report(const struct subprocess *p, const struct cluster_place *place,
                       struct outcome *out) {
    const struct crash *crash = &p->progress->crash;
    out->kind = p->state == SUBPROCESS_HUNG ? OUTCOME_HUNG : OUTCOME_ABORTED;
    out->place = *place;
    out->result.steps = place->step;
    out->result.circumstances = circumstances_of_death(&place->circumstances, place->node);
    out->signal = p->signal;
    out->exit_status = p->exit_status;
    /* The node may have overwritten the terminators in shared memory. */
    snprintf(out->assertion, sizeof out->assertion, "%.*s", ASSERTION_TEXT_MAX - 1,
             crash->assertion);
    snprintf(out->site, sizeof out->site, "%.*s", CRASH_SITE_MAX - 1, crash->site);
    snprintf(out->limit, sizeof out->limit, "%.*s", LIMIT_TEXT_SIZE - 1, crash->limit);
}
