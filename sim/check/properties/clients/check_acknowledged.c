/* check_acknowledged.c - a command that is acknowledged before its execution must be committed (8), even if
 * no view has shown that commit yet. This only reports sooner what client_checker.h would find once the
 * command is lost. */
#include "check/rules/rules.h"

#include "check/properties/apply/apply_report.h"
#include "check/properties/commit/inferred_commit.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/witness_search.h"

/* True if a view shows the command at an index beyond the chain that can be committed. */
static bool has_possible_commit(struct checks *k, uint64_t command) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster)) {
        const struct log_shadow *log = &k->nodes[id].memory;
        for (uint64_t i = log->last; i > k->chain.last && i > log->base; i--)
            if (record_of(k, shadow_at(log, i))->command == command &&
                inferred_commit_is_possible(k, (struct inferred_commit){id, i, 0}))
                return true;
    }
    return false;
}

static bool are_all_logs_known(const struct checks *k) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster))
        if (unseen_lacks_view(k, id)) return false;
    return true;
}

/* A log that no view shows may hold the command, and then only probes can show that it is unsafe. */
static bool may_be_safe(struct checks *k, uint64_t command) {
    if (has_possible_commit(k, command)) return true;
    const struct witness_query query = {.voters = cluster_ids(k->cluster), .command = command};
    return !are_all_logs_known(k) && witness_find(k, query).node == 0;
}

void check_acknowledged_answer(struct checks *k, const struct observation *o) {
    const uint64_t command = o->fact->u.applied.entry.command;
    uint64_t term;
    if (!client_checker_is_open(&k->outcomes, command) || shadow_find_unapplied(k, command) != 0)
        return;
    if (!is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_ACK_UNEXECUTED,
                   unseen_may_have_committed(k, o, k->chain.last + 1, &term)) ||
        !may_be_safe(k, command))
        apply_report_unexecuted_answer(k, command, origin_now(k, o));
}

void check_acknowledged_unfinished(struct checks *k) {
    const struct client_reply *open = client_checker_conclude(&k->outcomes).reply;
    if (open == nullptr || !(k->found.enabled & check_bit(CHECK_ACKNOWLEDGED))) return;
    if (!sees(k, SEES_LOG))
        k->found.undecided = "the scenario ends before an acknowledged command is applied; add "
                             "statements that let it be applied or lost";
    else if (shadow_find_unapplied(k, open->operation) == 0 && !may_be_safe(k, open->operation))
        apply_report_unexecuted_answer(k, open->operation, open->origin);
}
