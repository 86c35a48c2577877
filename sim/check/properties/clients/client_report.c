/* client_report.c - builds the findings of the checks of clients, with their evidence. */
#include "client_report.h"

#include "base/common/clue.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"
#include "cluster/world/command.h"

typedef unsigned long long ull; /* For printf. */

static void cite_execution(struct checks *k, uint64_t index) {
    if (index > k->tree.base && index <= k->chain.last)
        cite_created(k, chain_at(&k->chain, index)->record);
    cite_first_applied(k, index);
}

/* Reports the applied command, which contradicts the execution of the client's command `earlier`. A node
 * that has restarted or restored a snapshot in between may have lost its sessions. */
void client_report_command(struct checks *k, const struct observation *o, enum message_id message,
                           uint64_t earlier) {
    uint64_t command = o->fact->u.applied.entry.command, index = o->fact->u.applied.index;
    static const char forwarding[] =
        "with HOST_ORDERED_LINKS or HOST_AT_MOST_ONCE, forwarding must not repeat a command";
    bool is_forwarded = sees(k, SEES_SINGLE_EXECUTION) && !sees(k, SEES_LOCAL_PROPOSALS);
    uint64_t earlier_command = command_of(client_of(command), earlier);
    uint64_t first = earlier != 0 ? chain_find_execution(&k->chain, earlier_command, index) : 0;
    struct origin executed = first != 0 ? chain_at(&k->chain, first)->applied : (struct origin){0};
    check_fail(&k->found, message, .node = o->node, .command = number_of(command),
               .client = client_of(command), .entry = operation_text(k, command).text,
               .index = index, .previous = earlier,
               .other_entry = operation_text(k, earlier_command).text, .first = first,
               .other = executed.node, .other_step = executed.step,
               .rule = is_forwarded ? forwarding : nullptr);
    cite_execution(k, first);
    if (executed.step != 0) history_cite_crash(k, o->node, executed.step);
    if (first != 0) cite_restore(k, o->node, first, index);
    cite_execution(k, index);
}

void client_report_refusal(struct checks *k, const struct client_operation *command) {
    const uint64_t index = command->position;
    struct origin executed = chain_at(&k->chain, index)->applied;
    check_fail(&k->found, MESSAGE_REFUSED_EXECUTED, .node = command->origin.node,
               .entry = operation_text(k, command->id).text, .node_step = command->origin.step,
               .index = index, .other = executed.node, .other_step = executed.step);
    cite_execution(k, index);
    cite_origin(k, command->origin,
                "refused %s, which tells its client that it will never be executed",
                operation_text(k, command->id).text);
}

void client_cite_overtaking(struct checks *k, const struct client_operation *command) {
    check_cite(&k->found, command->origin.step, command->origin.node,
               "a client proposed %s at n%u, after that acknowledgement",
               operation_text(k, command->id).text, command->origin.node);
    cite_first_applied(k, command->position);
}

static enum variant_id classify_stale_read(const struct checks *k, const struct observation *o,
                                           uint64_t index, const struct client_reply *floor) {
    if (!sees(k, SEES_LOG)) return VARIANT_NONE;
    const struct node_members *m = shadow_acting(k, o->node);
    uint64_t term = o->after->term;
    bool is_in_chain = floor->position > k->tree.base && floor->position <= k->chain.last;
    if (node_set_count(members_voting(m)) == 1) return VARIANT_STALE_ONLY_VOTER;
    if (o->fact->u.read.is_lease) return VARIANT_STALE_LEASE;
    if (floor->origin.term > term ||
        (is_in_chain && chain_at(&k->chain, floor->position)->term > term))
        return VARIANT_STALE_DEPOSED;
    if (!leaders_has(k, term, o->node)) return VARIANT_STALE_FOLLOWER;
    return index <= leader_of(k, term)->last ? VARIANT_STALE_NEW_LEADER : VARIANT_STALE_OTHER;
}

/* The usual causes are a leader that was deposed, and a new one that has yet to catch up, so the
 * evidence has the election of the later term. */
static void cite_floor(struct checks *k, const struct observation *o,
                       const struct client_reply *floor) {
    uint64_t term = floor->origin.term > o->after->term ? floor->origin.term : o->after->term;
    if (floor->origin.term != o->after->term && leader_of(k, term) != nullptr)
        history_cite_victory(k, leader_of(k, term)->leader, term);
    if (floor->kind == OPERATION_READ) {
        cite_first_applied(k, floor->position);
        cite_origin(k, floor->origin, "served the read %s with the commands up to index %llu",
                    operation_text(k, floor->operation).text,
                    (ull)cluster_own_index(k->cluster, floor->position));
    } else if (floor->position == 0) {
        cite_origin(k, floor->origin, "acknowledged %s to its client",
                    operation_text(k, floor->operation).text);
    } else {
        cite_origin(k, floor->origin, "acknowledged %s, at index %llu, to its client",
                    operation_text(k, floor->operation).text,
                    (ull)cluster_own_index(k->cluster, floor->position));
    }
}

/* A follower that waits for no read index may only be relaying what its leader has read. */
static void cite_leader_ahead(struct checks *k, const struct observation *o, uint64_t position) {
    const node_id source = origin_now(k, o).source;
    if (!leaders_has(k, o->after->term, source) || k->nodes[source].applied < position ||
        o->fact->u.read.read_index != 0)
        return;
    check_clue(&k->found, CLUE_LEADER_AHEAD, true);
    check_cite(&k->found, 0, source, "the state machine of its leader n%u has reached index %llu",
               source, (ull)cluster_own_index(k->cluster, k->nodes[source].applied));
}

void client_report_stale_read(struct checks *k, const struct observation *o, uint64_t index,
                              struct client_verdict verdict) {
    uint64_t handle = o->fact->u.read.handle;
    const struct origin request = verdict.operation->origin;
    struct client_reply shown = *verdict.reply, *floor = &shown;
    if (shown.position == 0) shown.position = shadow_find_unapplied(k, shown.operation);
    check_fail(&k->found, MESSAGE_STALE_READ, .node = o->node, .client = client_of(handle),
               .request = operation_text(k, handle).text, .index = index,
               .observed = floor->position, .other = floor->origin.node,
               .other_step = floor->origin.step, .node_step = request.step,
               .entry = shown.position == 0 ? operation_text(k, shown.operation).text : nullptr);
    check_variant(&k->found, classify_stale_read(k, o, index, floor));
    const struct leader_record *own = leader_of(k, o->after->term);
    check_clue(&k->found, CLUE_NO_OWN_COMMIT,
               own != nullptr && sees(k, SEES_COMMIT) && unseen_has_view(k, o->node) &&
                   o->after->commit <= own->last);
    cite_floor(k, o, floor);
    history_cite_crash(k, o->node, floor->origin.step);
    if (sees(k, SEES_LOG)) history_cite_members(k, o->node);
    cite_machine_move(k, o->node, o->fact->u.read.index);
    if (request.step != 0)
        check_cite(&k->found, request.step, request.node, "client %u began the read %s at n%u",
                   client_of(handle), operation_text(k, handle).text, request.node);
    cite_origin(k, origin_now(k, o), "served the read %s%s with the commands up to index %llu",
                operation_text(k, handle).text, o->fact->u.read.is_lease ? " under its lease" : "",
                (ull)cluster_own_index(k->cluster, index));
    cite_leader_ahead(k, o, floor->position);
}

void client_report_read_index(struct checks *k, const struct observation *o,
                              const struct client_operation *read,
                              const struct client_reply *floor) {
    uint64_t index = o->fact->u.read.read_index;
    check_fail(&k->found, MESSAGE_OLD_READ_INDEX, .node = o->node, .client = client_of(read->id),
               .index = index, .observed = floor->position);
    cite_floor(k, o, floor);
    check_cite(&k->found, read->origin.step, read->origin.node, "the read %s began at n%u",
               operation_text(k, read->id).text, read->origin.node);
    cite_origin(k, origin_now(k, o), "served that read with the read index %llu",
                (ull)cluster_own_index(k->cluster, index));
}
