/* check_client.c - commands are executed once and in order, and reads see what was shown before. */
#include "rules.h"

#include <assert.h>

#include "command.h"
#include "history_cite.h"
#include "provenance.h"

typedef unsigned long long ull; /* For printf. */

/* ---- commands ---- */

/* The number of last commands of which it is known whether they were executed. */
enum { WINDOW = 64 };

/* True also for commands before the window: they may have been executed. */
static bool may_be_executed(const struct client_shadow *s, uint64_t number) {
    if (number > s->number) return false;
    uint64_t back = s->number - number;
    return back >= WINDOW || (s->executed >> back & 1);
}

static void note_executed(struct client_shadow *s, uint64_t number) {
    if (number > s->number) {
        uint64_t more = number - s->number;
        s->executed = more < WINDOW ? s->executed << more : 0;
        s->number = number;
    }
    uint64_t back = s->number - number;
    if (back < WINDOW) s->executed |= (uint64_t)1 << back;
}

/* Returns the last index below `end` at which the command was executed, or 0 if none is known. */
static uint64_t find_execution(const struct checks *k, uint64_t command, uint64_t end) {
    for (uint64_t i = end - 1; i > 0 && end - i < TREE_INDEXES_MAX / 2; i--)
        if (chain_at(&k->chain, i)->command == command) return i;
    return 0;
}

static void cite_execution(struct checks *k, uint64_t index) {
    if (index > k->tree.base && index <= k->chain.last)
        cite_created(k, chain_at(&k->chain, index)->record);
    cite_first_applied(k, index);
}

/* Reports the applied command, which contradicts the execution of the client's command `earlier`. A node
 * that has restarted or restored a snapshot in between may have lost its sessions. */
REPORTER void report_command(struct checks *k, const struct observation *o, enum message_id message,
                             uint64_t earlier) {
    uint64_t command = o->fact->u.applied.entry.command, index = o->fact->u.applied.index;
    uint64_t earlier_command = command_of(client_of(command), earlier);
    uint64_t first = earlier != 0 ? find_execution(k, earlier_command, index) : 0;
    struct origin executed = first != 0 ? chain_at(&k->chain, first)->applied : (struct origin){0};
    check_fail(&k->found, message, .node = o->node, .command = number_of(command),
               .client = client_of(command), .entry = operation_text(k, command).text,
               .index = index, .previous = earlier,
               .other_entry = operation_text(k, earlier_command).text, .first = first,
               .other = executed.node, .other_step = executed.step);
    cite_execution(k, first);
    if (executed.step != 0) history_cite_crash(k, o->node, executed.step);
    if (first != 0) cite_restore(k, o->node, first, index);
    cite_execution(k, index);
}

/* Every log has the commands of a client in the order of their numbers, even if the client does not
 * wait for answers or has given a command up. The client proposes in the order of its numbers, and
 * proposes copies of a command only before the next one. When a leader appends an entry, all
 * entries that come before it in any log that will ever hold it are there already (5.3): every log
 * has its entries in the order in which they were proposed. */
static void check_executed(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    uint64_t command = fact->u.applied.entry.command, number = number_of(command);
    struct client_shadow *s = &k->clients[client_of(command)];
    bool is_old = number <= s->number, is_again = may_be_executed(s, number);
    bool is_far = is_old && s->number - number >= WINDOW;
    /* Where commands may be reordered, one before the window may be late instead of repeated. */
    if (is_far && !sees(k, SEES_CLIENT_ORDER)) is_again = false;
    /* The network duplicates forwarded proposals, and only a session can detect that. */
    if ((k->variations & HOST_FORWARDS) && fact->u.applied.entry.session == 0) is_again = false;
    if (sees(k, SEES_CLIENT_ORDER) && is_old && (is_far || !is_again))
        report_command(k, o, MESSAGE_COMMAND_REORDERED, s->number);
    if (is_again) report_command(k, o, MESSAGE_EXECUTED_TWICE, number);
    note_executed(s, number);
}

static void check_duplicate(struct checks *k, const struct observation *o) {
    uint64_t command = o->fact->u.applied.entry.command;
    const struct client_shadow *s = &k->clients[client_of(command)];
    if (!may_be_executed(s, number_of(command)))
        report_command(k, o, MESSAGE_FALSE_DUPLICATE, s->number);
}

/* ---- refusals ---- */

REPORTER void report_refusal(struct checks *k, const struct command_refusal *r, uint64_t index) {
    struct origin executed = chain_at(&k->chain, index)->applied;
    check_fail(&k->found, MESSAGE_REFUSED_EXECUTED, .node = r->origin.node,
               .entry = operation_text(k, r->command).text, .node_step = r->origin.step,
               .index = index, .other = executed.node, .other_step = executed.step);
    cite_execution(k, index);
    cite_origin(k, r->origin, "refused %s, which tells its client that it will never be executed",
                operation_text(k, r->command).text);
}

/* Only a client without a session never sends a command twice. A scenario's commands have no client. */
void check_client_refusal(struct checks *k, const struct observation *o) {
    enum { RECENT = 64 }; /* An older command is not searched for. */
    const struct refusal *refusal = &o->fact->u.refusal;
    uint32_t client = client_of(refusal->operation);
    if (!refusal->is_definite || (client != 0 && client != CONFIG_CLIENTS_MAX + 1)) return;
    struct command_refusal *r = &k->refusals[number_of(refusal->operation) % CHECK_REFUSALS_MAX];
    *r = (struct command_refusal){refusal->operation, origin_now(k, o)};
    k->has_refusals = true;
    uint64_t applied = k->chain.applied;
    for (uint64_t i = applied; refusal->is_late && i > 0 && applied - i < RECENT; i--)
        if (chain_at(&k->chain, i)->command == refusal->operation) report_refusal(k, r, i);
}

static void check_not_refused(struct checks *k, const struct fact *fact) {
    uint64_t command = fact->u.applied.entry.command;
    const struct command_refusal *r = &k->refusals[number_of(command) % CHECK_REFUSALS_MAX];
    if (r->command != command || fact->u.applied.verdict != NODE_EXECUTED) return;
    report_refusal(k, r, fact->u.applied.index);
}

/* ---- both ---- */

void check_client_apply(struct checks *k, const struct observation *o) {
    const struct node_entry *entry = &o->fact->u.applied.entry;
    if (k->has_refusals) check_not_refused(k, o->fact);
    if (entry->type != NODE_COMMAND || client_of(entry->command) > CONFIG_CLIENTS_MAX) return;
    switch (o->fact->u.applied.verdict) {
    case NODE_EXECUTED: check_executed(k, o); return;
    case NODE_DUPLICATE: check_duplicate(k, o); return;
    case NODE_EXPIRED: return;
    }
    assert(false);
}

/* ---- reads ---- */

void check_client_show(struct checks *k, const struct observation *o, uint64_t index) {
    if (index <= k->shown.index) return;
    bool is_read = o->fact->type == FACT_SERVE;
    uint64_t operation = is_read ? o->fact->u.read.handle : o->fact->u.applied.entry.command;
    k->shown = (struct shown){index, operation, origin_now(k, o), is_read};
}

/* A client has at most one pending read: the last one that it has begun. */
void check_client_read(struct checks *k, const struct observation *o) {
    uint64_t handle = o->fact->u.read.handle;
    if (client_of(handle) > CONFIG_CLIENTS_MAX) return;
    struct client_shadow *s = &k->clients[client_of(handle)];
    if (s->read == handle) return; /* The client asks again: the read began before. */
    s->read = handle;
    s->floor = k->shown;
    s->read_step = k->has_history ? k->found.step : 0;
    s->asked = o->step->node;
}

static enum variant_id classify_stale_read(const struct checks *k, const struct observation *o,
                                           uint64_t index, const struct shown *floor) {
    if (!sees(k, SEES_LOG)) return VARIANT_NONE;
    const struct node_members *m = shadow_acting(k, o->node);
    uint64_t term = o->after->term;
    bool is_in_chain = floor->index > k->tree.base && floor->index <= k->chain.last;
    if (node_set_count(m->voters | m->outgoing) == 1) return VARIANT_STALE_ONLY_VOTER;
    if (o->fact->u.read.is_lease) return VARIANT_STALE_LEASE;
    if (floor->origin.term > term ||
        (is_in_chain && chain_at(&k->chain, floor->index)->term > term))
        return VARIANT_STALE_DEPOSED;
    if (!leaders_has(k, term, o->node)) return VARIANT_STALE_FOLLOWER;
    return index <= leader_of(k, term)->last ? VARIANT_STALE_NEW_LEADER : VARIANT_STALE_OTHER;
}

/* The usual causes are a leader that was deposed, and a new one that has yet to catch up, so the
 * evidence has the election of the later term. */
REPORTER void report_stale_read(struct checks *k, const struct observation *o, uint64_t index) {
    uint64_t handle = o->fact->u.read.handle;
    const struct client_shadow *s = &k->clients[client_of(handle)];
    const struct shown *floor = &s->floor;
    check_fail(&k->found, MESSAGE_STALE_READ, .node = o->node, .client = client_of(handle),
               .request = operation_text(k, handle).text, .index = index, .observed = floor->index,
               .other = floor->origin.node, .other_step = floor->origin.step,
               .node_step = s->read_step);
    check_variant(&k->found, classify_stale_read(k, o, index, floor));
    uint64_t term = floor->origin.term > o->after->term ? floor->origin.term : o->after->term;
    if (floor->origin.term != o->after->term && leader_of(k, term) != NULL)
        history_cite_victory(k, leader_of(k, term)->leader, term);
    if (floor->is_read) {
        cite_first_applied(k, floor->index);
        cite_origin(k, floor->origin, "served the read %s at index %llu",
                    operation_text(k, floor->operation).text, (ull)floor->index);
    } else {
        cite_origin(k, floor->origin, "acknowledged %s, at index %llu, to its client",
                    operation_text(k, floor->operation).text, (ull)floor->index);
    }
    history_cite_crash(k, o->node, floor->origin.step);
    cite_machine_move(k, o->node, o->fact->u.read.index);
    if (s->read_step != 0)
        check_cite(&k->found, s->read_step, s->asked, "client %u began the read %s at n%u",
                   client_of(handle), operation_text(k, handle).text, s->asked);
    cite_origin(k, origin_now(k, o), "served the read %s%s at index %llu",
                operation_text(k, handle).text, o->fact->u.read.is_lease ? " under its lease" : "",
                (ull)index);
}

/* "Linearizability requires the results of a read to reflect a state of the system sometime after
 * the read was initiated" (D 6.4). A reply to a read that its client has given up is ignored. */
void check_client_serve(struct checks *k, const struct observation *o) {
    uint64_t handle = o->fact->u.read.handle, index = o->fact->u.read.index;
    if (handle == 0 || client_of(handle) > CONFIG_CLIENTS_MAX) return;
    struct client_shadow *s = &k->clients[client_of(handle)];
    if (s->read != handle) return;
    s->read = 0;
    /* Nodes that report may skip other entries than commands, so those do not count. */
    if (!sees(k, SEES_APPLIED_ENTRIES))
        index =
            chain_at(&k->chain, index < k->chain.applied ? index : k->chain.applied)->executed_at;
    check_client_show(k, o, index);
    if (index < s->floor.index) report_stale_read(k, o, index);
}
