/* check_client.c - commands are executed once and in order, and reads see what was shown before. */
#include "rules.h"

#include <assert.h>

#include "command.h"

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

/* Every log has the commands of a client in the order of their numbers, even if the client does not
 * wait for answers or has given a command up. The client proposes in the order of its numbers, and
 * proposes copies of a command only before the next one. When a leader appends an entry, all
 * entries that come before it in any log that will ever hold it are there already (5.3): every log
 * has its entries in the order in which they were proposed. */
static void check_executed(struct checks *k, const struct fact *fact) {
    uint64_t command = fact->u.applied.entry.command, number = number_of(command);
    struct client_shadow *s = &k->clients[client_of(command)];
    bool is_old = number <= s->number, is_again = may_be_executed(s, number);
    bool is_far = is_old && s->number - number >= WINDOW;
    /* Where commands may be reordered, one before the window may be late instead of repeated. */
    if (is_far && !sees(k, SEES_CLIENT_ORDER)) is_again = false;
    /* The network duplicates forwarded proposals, and only a session can detect that. */
    if ((k->variations & HOST_FORWARDS) && fact->u.applied.entry.session == 0) is_again = false;
    if (sees(k, SEES_CLIENT_ORDER) && is_old && (is_far || !is_again))
        check_fail(&k->found, MESSAGE_COMMAND_REORDERED, .node = fact->node, .command = number,
                   .client = client_of(command), .index = fact->u.applied.index,
                   .previous = s->number);
    if (is_again)
        check_fail(&k->found, MESSAGE_EXECUTED_TWICE, .node = fact->node, .command = number,
                   .client = client_of(command), .index = fact->u.applied.index);
    note_executed(s, number);
}

static void check_duplicate(struct checks *k, const struct fact *fact) {
    uint64_t command = fact->u.applied.entry.command, number = number_of(command);
    if (may_be_executed(&k->clients[client_of(command)], number)) return;
    check_fail(&k->found, MESSAGE_FALSE_DUPLICATE, .node = fact->node, .command = number,
               .client = client_of(command), .index = fact->u.applied.index);
}

/* ---- refusals ---- */

/* Only a client without a session never sends a command twice. A scenario's commands have no client. */
void check_client_refusal(struct checks *k, const struct observation *o) {
    enum { RECENT = 64 }; /* An older command is not searched for. */
    const struct refusal *refusal = &o->fact->u.refusal;
    uint32_t client = client_of(refusal->operation);
    if (!refusal->is_definite || (client != 0 && client != CONFIG_CLIENTS_MAX + 1)) return;
    k->refusals[number_of(refusal->operation) % CHECK_REFUSALS_MAX] =
        (struct command_refusal){refusal->operation, o->node};
    k->has_refusals = true;
    uint64_t applied = k->chain.applied;
    for (uint64_t i = applied; refusal->is_late && i > 0 && applied - i < RECENT; i--)
        if (chain_at(&k->chain, i)->command == refusal->operation)
            check_fail(&k->found, MESSAGE_REFUSED_EXECUTED, .node = o->node, .index = i);
}

static void check_not_refused(struct checks *k, const struct fact *fact) {
    uint64_t command = fact->u.applied.entry.command;
    const struct command_refusal *r = &k->refusals[number_of(command) % CHECK_REFUSALS_MAX];
    if (r->command != command || fact->u.applied.verdict != NODE_EXECUTED) return;
    check_fail(&k->found, MESSAGE_REFUSED_EXECUTED, .node = r->node,
               .index = fact->u.applied.index);
}

/* ---- both ---- */

void check_client_apply(struct checks *k, const struct observation *o) {
    const struct node_entry *entry = &o->fact->u.applied.entry;
    if (k->has_refusals) check_not_refused(k, o->fact);
    if (entry->type != NODE_COMMAND || client_of(entry->command) > CONFIG_CLIENTS_MAX) return;
    switch (o->fact->u.applied.verdict) {
    case NODE_EXECUTED: check_executed(k, o->fact); return;
    case NODE_DUPLICATE: check_duplicate(k, o->fact); return;
    case NODE_EXPIRED: return;
    }
    assert(false);
}

/* ---- reads ---- */

void check_client_show(struct checks *k, uint64_t index) {
    if (k->shown < index) k->shown = index;
}

/* A client has at most one pending read: the last one that it has begun. */
void check_client_read(struct checks *k, const struct observation *o) {
    uint64_t handle = o->fact->u.read.handle;
    if (client_of(handle) > CONFIG_CLIENTS_MAX) return;
    struct client_shadow *s = &k->clients[client_of(handle)];
    if (s->read == handle) return; /* The client asks again: the read began before. */
    s->read = handle;
    s->floor = k->shown;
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
    check_client_show(k, index);
    if (index >= s->floor) return;
    check_fail(&k->found, MESSAGE_STALE_READ, .node = o->node, .client = client_of(handle),
               .index = index, .observed = s->floor);
}
