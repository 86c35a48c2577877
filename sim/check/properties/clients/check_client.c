/* check_client.c - the commands of each client are executed once, and in its order. */
#include "check/rules/rules.h"

#include "client_report.h"
#include "cluster/world/command.h"

#include <assert.h>

/* The number of last commands of which it is known whether they were executed. */
constexpr int WINDOW = 64;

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

/* Quoted commands share the slots of client 0. */
static struct proposal *proposal_of(struct checks *k, uint64_t command) {
    return &k->proposals[client_of(command) % QUOTED_CLIENT]
                        [number_of(command) % CHECK_PROPOSALS_MAX];
}

void check_client_proposal(struct checks *k, const struct observation *o) {
    uint64_t command = o->step->command;
    if (client_of(command) > QUOTED_CLIENT || o->before->role != NODE_LEADER) return;
    *proposal_of(k, command) = (struct proposal){command, o->before->term, o->node};
}

/* A node that has led one term since before it got the command has had nobody to forward it to. */
static bool may_be_forwarded_twice(struct checks *k, const struct node_entry *entry) {
    const struct proposal *p = proposal_of(k, entry->command);
    if (sees(k, SEES_SINGLE_EXECUTION) || (entry->session != 0 && sees(k, SEES_REPETITIONS)))
        return false;
    return p->command != entry->command || !unseen_still_leads(k, p->leader, p->term);
}

static void check_once(struct checks *k, const struct observation *o, bool is_again) {
    const struct node_entry *entry = &o->fact->u.applied.entry;
    if (is_again && !is_exempt(k, EXEMPTION_FORWARDED_TWICE, MESSAGE_EXECUTED_TWICE,
                               may_be_forwarded_twice(k, entry)))
        client_report_command(k, o, MESSAGE_EXECUTED_TWICE, number_of(entry->command));
}

/* These come in any order. A scenario may also use one id twice, in its first logs or under a recorded name. */
static void check_quoted(struct checks *k, const struct observation *o) {
    const uint64_t command = o->fact->u.applied.entry.command, index = o->fact->u.applied.index;
    if (o->fact->u.applied.verdict != NODE_EXECUTED ||
        !client_checker_has_one_request(&k->outcomes, command))
        return;
    count_case(k, CASE_EXECUTION);
    check_once(k, o, chain_find_execution(&k->chain, command, index) != 0);
}

/* In the usual design, a node appends a proposal at once or never. Every log then has the commands of a client in the
 * order of their numbers, even if the client does not wait for answers or has given a command up (5.3). */
static void check_executed(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    uint64_t command = fact->u.applied.entry.command, number = number_of(command);
    struct client_shadow *s = &k->clients[client_of(command)];
    const bool is_old = number <= s->number;
    /* A command before the window may be late instead of repeated. */
    const bool is_again = is_old && s->number - number >= WINDOW
                              ? chain_find_execution(&k->chain, command, fact->u.applied.index) != 0
                              : may_be_executed(s, number);
    count_case(k, CASE_EXECUTION);
    if (sees(k, SEES_CLIENT_ORDER) && is_old && !is_again)
        client_report_command(k, o, MESSAGE_COMMAND_REORDERED, s->number);
    check_once(k, o, is_again);
    note_executed(s, number);
}

static void check_duplicate(struct checks *k, const struct observation *o) {
    uint64_t command = o->fact->u.applied.entry.command;
    const struct client_shadow *s = &k->clients[client_of(command)];
    count_case(k, CASE_DUPLICATE);
    if (!may_be_executed(s, number_of(command)))
        client_report_command(k, o, MESSAGE_FALSE_DUPLICATE, s->number);
}

void check_client_apply(struct checks *k, const struct observation *o) {
    const struct node_entry *entry = &o->fact->u.applied.entry;
    if (entry->type != NODE_COMMAND) return;
    if (client_of(entry->command) == QUOTED_CLIENT) check_quoted(k, o);
    if (client_of(entry->command) > CONFIG_CLIENTS_MAX) return;
    switch (o->fact->u.applied.verdict) {
    case NODE_EXECUTED: check_executed(k, o); return;
    case NODE_DUPLICATE: check_duplicate(k, o); return;
    case NODE_EXPIRED: return;
    }
    assert(false);
}
