/* observables.c - the only place in the checks that knows the levels and the kinds of nodes. */
#include "observables.h"

#include "node_traits.h"

observable_set observables_of(const struct node_impl *impl, enum level level) {
    observable_set set = 0;
    if (level >= LEVEL_ROLE) set |= SEES_ROLE;
    if (level >= LEVEL_LOG) set |= SEES_LOG;
    if (level >= LEVEL_REPLICATION) set |= SEES_REPLICATION;
    if (level == LEVEL_NODE_H) set |= SEES_DISK | SEES_EVERY_STEP | SEES_APPLIED_ENTRIES;
    else set |= SEES_REPORTS;
    if (level >= LEVEL_REPLICATION && (impl->supports & NODE_HAS_NEXT)) set |= SEES_NEXT;
    if (impl->supports & NODE_IS_PROMPT) set |= SEES_PROMPT_STEPS;
    if (node_resets_timer(impl)) set |= SEES_TIMER;
    if (node_replicates_promptly(impl)) set |= SEES_PROMPT_REPLICATION;
    if (!(impl->supports & NODE_RELAYS_HEARTBEATS)) set |= SEES_DIRECT_REPLIES;
    if (impl->supports & NODE_HAS_CHECK_QUORUM) set |= SEES_CHECK_QUORUM;
    if (node_level(impl) == LEVEL_NODE_H) set |= SEES_PREVOTE_GROUNDS | SEES_FILE_FORMAT;
    return set;
}
