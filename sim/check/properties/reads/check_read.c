/* check_read.c - the grounds on which a read is served: read-quorum (D 6.4) and leader-lease (D 6.4.1).
 *
 * A client sees a stale read only if an election, a commit, a reply and a read happen in one narrow
 * order. These checks look at the cause instead, which shows even if the value is not stale. */
#include "check/rules/rules.h"

#include "check/properties/clients/client_report.h"
#include "check/rules/round_trips.h"
#include "check/rules/witness_search.h"
#include "cluster/world/command.h"
#include "read_report.h"

/* Returns nullptr for a handle that no client can have. */
static struct read_record *record_of_read(struct checks *k, uint64_t handle) {
    if (client_of(handle) > CONFIG_CLIENTS_MAX) return nullptr;
    return &k->reads[client_of(handle)][number_of(handle) % CHECK_READS_MAX];
}

/* A retried read keeps the stamp of its first request. */
void check_read_begin(struct checks *k, const struct observation *o) {
    uint64_t handle = o->fact->u.read.handle;
    struct read_record *read = record_of_read(k, handle);
    node_id id = o->step->node;
    if (read == nullptr || read->handle >= handle) return;
    uint32_t slots = (uint32_t)(read - k->reads[client_of(handle)]) + 1;
    if (k->read_slots[client_of(handle)] < slots) k->read_slots[client_of(handle)] = slots;
    *read = (struct read_record){
        .handle = handle, .stamp = cluster_stamp(o->cluster), .step = k->found.step, .asked = id};
    if (!sees(k, SEES_LOG)) return;
    read->leader = cluster_view(o->cluster, id)->role == NODE_LEADER ? id : 0;
    const struct tree_record *committed = record_of(k, chain_at(&k->chain, k->chain.last)->record);
    read->members = read->leader != 0 ? *shadow_acting(k, id) : committed->members;
}

/* "The leader needs to make sure it hasn't been superseded by a newer leader of which it is unaware.
 * It issues a new round of heartbeats and waits for their acknowledgments from a majority of the
 * cluster" (D 6.4). The proof needs only that the other nodes cannot have elected a leader, whatever
 * the role of the server is by now. The first two conditions imply that, and need no probes. */
static bool is_confirmed(struct checks *k, const struct observation *o,
                         const struct read_record *read) {
    if (k->nodes[o->node].read.confirmed_stamp >= read->stamp) return true;
    const node_set confirming = round_trips_confirming(k, o, read->stamp);
    if (cluster_is_quorum(o->cluster, QUORUM_COMMIT, &read->members, confirming)) return true;
    const struct witness_query others = {.voters = cluster_ids(o->cluster) & ~confirming};
    return witness_find(k, others).node == 0;
}

/* A read is linearizable if it was valid at any time since it began. A node of node.h decides and serves
 * it in one step. */
static bool has_begun_after(const struct checks *k, const struct read_record *read, uint64_t step) {
    return sees(k, SEES_EVERY_STEP) || (read != nullptr && read->step > step);
}

/* The target of a leadership transfer is elected without waiting for any timeout (D 3.10). */
static void check_lease(struct checks *k, const struct observation *o,
                        const struct read_record *read) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    bool has_successor = r->successor != 0 && r->succeeded_term == o->after->term;
    k->has_lease_read = true;
    if (o->cluster->config.lease_us == 0) read_report_lease_disabled(k, o, read);
    else if (sees(k, SEES_DIRECT_REPLIES) && !is_confirmed(k, o, read))
        read_report_lease_expired(k, o, read);
    else if (has_successor && has_begun_after(k, read, r->succeeded_step))
        read_report_lease_after_transfer(k, o, read);
}

/* While the replies of a quorum give a leader its lease, nobody else is elected (D 6.4.1). A read that it
 * serves by its lease after that may miss what the new leader commits. The proof would also allow a new
 * leader that waits for the end of the lease, but a broken promise seldom leads to a commit that early. */
static void check_newer_leader(struct checks *k, const struct observation *o,
                               const struct read_record *read) {
    const struct leader_record *newest = leader_of(k, k->term_max);
    if (newest != nullptr && newest->term > o->after->term &&
        has_begun_after(k, read, newest->step))
        read_report_stale_lease(k, o, newest);
}

/* The read index covers all that was committed before the read began (D 6.4). One that does not makes
 * the read stale only if the state machine happens to be behind, too. */
void check_read_index(struct checks *k, const struct observation *o) {
    const struct client_operation *read =
        operations_find(&k->outcomes.operations, OPERATION_READ, o->fact->u.read.handle);
    uint64_t index = o->fact->u.read.read_index;
    if (index == 0 || read == nullptr) return;
    const struct client_reply *floor = client_checker_floor(&k->outcomes, read->replies);
    if (floor != nullptr) count_case(k, CASE_READ_INDEX);
    if (floor != nullptr && index < floor->position) client_report_read_index(k, o, read, floor);
}

/* A leader without a view may have reached a later term, so only its round trips are checked. */
void check_read_serve(struct checks *k, const struct observation *o) {
    const struct read_record *read = record_of_read(k, o->fact->u.read.handle);
    if (read != nullptr && read->handle != o->fact->u.read.handle) read = nullptr;
    bool is_lease = o->fact->u.read.is_lease && o->after->role == NODE_LEADER &&
                    unseen_still_leads(k, o->node, o->after->term);
    if (is_lease) count_case(k, CASE_LEASE_READ);
    if (is_lease && sees(k, SEES_CONTACT)) check_newer_leader(k, o, read);
    if (read == nullptr || !round_trips_are_known(k)) return;
    if (!is_lease && sees(k, SEES_DIRECT_REPLIES)) count_case(k, CASE_CONFIRMED_READ);
    if (is_lease) check_lease(k, o, read);
    else if (sees(k, SEES_DIRECT_REPLIES) && !is_confirmed(k, o, read))
        read_report_unconfirmed(k, o, read);
}
