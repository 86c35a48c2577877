/* list_condition.c - evaluates a condition for one command, and then for a list. */
#include "list_condition.h"

#include <assert.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/common/node_set.h"
#include "check/describe/log_text.h"
#include "key_value/requests/kv_state.h"
#include "key_value/scenario/kv_commands.h"
#include "run/scenario/player_alias.h"

struct list_query {
    const struct player *player;
    const struct cluster *cluster;
    struct statement line; /* For one command of the list. */
    /* FORM_LOG_HAS: by the place of a command in the history, the first entry that holds it; 0: none. */
    uint64_t logged[CLIENT_HISTORY_COMMANDS_MAX];
};

/* ---- one command of a library ---- */

/* Returns the command if the entry holds one of the proposals that the line is about, or nullptr. */
static const struct client_history_command *command_at(const struct list_query *q, node_id id,
                                                       uint64_t index) {
    const struct node_entry entry = q->cluster->impl->entry(cluster_node(q->cluster, id), index);
    if (entry.type != NODE_COMMAND) return nullptr;
    const struct client_history_command *command =
        client_history_command_of(&q->player->history, entry.command);
    if (command == nullptr || statement_denies_all_proposals(&q->line)) return command;
    return entry.command >= command->first_counted ? command : nullptr;
}

static void read_log(struct list_query *q) {
    const struct client_history *l = &q->player->history;
    const struct node_view *v = cluster_view(q->cluster, q->line.node);
    memset(q->logged, 0, l->command_count * sizeof q->logged[0]);
    for (uint64_t index = v->last; index > v->snapshot.index; index--) {
        const struct client_history_command *command = command_at(q, q->line.node, index);
        if (command != nullptr) q->logged[command - l->commands] = index;
    }
}

/* `found` is the entry that holds the command, or 0. */
static void describe_log(const struct list_query *q, uint64_t found, struct text *is) {
    constexpr int ENTRIES_SHOWN = 6;
    const node_id id = q->line.node;
    const struct node_view *v = cluster_view(q->cluster, id);
    log_text_held(q->cluster, id, is);
    if (found != 0) {
        text_add(is, "; it is entry %llu", (unsigned long long)found);
        return;
    }
    const struct operation_names names = player_operation_names(q->player);
    const bool is_long = v->last - v->snapshot.index > ENTRIES_SHOWN;
    const uint64_t first = 1 + (is_long ? v->last - ENTRIES_SHOWN : v->snapshot.index);
    for (uint64_t i = first; i <= v->last; i++) {
        const struct node_entry entry = q->cluster->impl->entry(cluster_node(q->cluster, id), i);
        text_add(is, "%s", i > first ? ", " : is_long ? ": ..., " : ": ");
        log_text_content(&names, &entry, is);
    }
}

static const struct client_history_fate *fate_of(const struct list_query *q,
                                                 const struct client_history_command *command) {
    return statement_denies_all_proposals(&q->line) ? &command->any : &command->counted;
}

/* The entries up to history.applied need no search, because some node has applied them. */
static bool is_committed(const struct list_query *q, const struct client_history_command *command) {
    const struct cluster *c = q->cluster;
    if (fate_of(q, command)->is_applied || fate_of(q, command)->is_acknowledged) return true;
    FOR_EACH_NODE (id, c->level >= LEVEL_LOG ? cluster_ids(c) : 0) {
        if (!c->processes[id].is_alive) continue;
        const struct node_view *v = cluster_view(c, id);
        for (uint64_t i = q->player->history.applied + 1; i <= v->commit && i <= v->last; i++)
            if (i > v->snapshot.index && command_at(q, id, i) == command) return true;
    }
    return false;
}

static bool holds_for(const struct list_query *q, const struct client_history_command *command) {
    const struct client_history_fate *fate = fate_of(q, command);
    switch (q->line.form) {
    case FORM_LOG_HAS: return q->logged[command - q->player->history.commands] != 0;
    case FORM_APPLIED_HAS:
        return fate->executed != 0 && fate->executed <= q->cluster->processes[q->line.node].applied;
    case FORM_COMMITTED: return is_committed(q, command);
    case FORM_ACKNOWLEDGED: return fate->is_acknowledged;
    case FORM_REFUSED: return command->is_refused;
    case FORM_EXPIRED: return fate->is_expired;
    case FORM_LOST: return command->is_lost;
    default: assert(false); return false;
    }
}

static void describe(const struct list_query *q, const struct client_history_command *command,
                     struct text *is) {
    const char *name = scenario_text(q->player->scenario, command->name);
    const struct client_history_fate *fate = fate_of(q, command);
    const enum form form = q->line.form;
    const bool holds = holds_for(q, command);
    if (form == FORM_LOG_HAS) {
        describe_log(q, q->logged[command - q->player->history.commands], is);
    } else if (form == FORM_APPLIED_HAS) {
        text_add(is, "n%u has%s executed %s", q->line.node, holds ? "" : " not", name);
    } else {
        text_add(is, "%s was%s%s%s%s", name, command->is_refused ? " refused" : " accepted",
                 fate->is_acknowledged ? ", acknowledged" : ", not acknowledged",
                 fate->is_expired ? ", expired" : "", command->is_lost ? ", lost" : "");
    }
    if (form == FORM_EXPIRED && !holds) text_add(is, ", not expired");
    if (form == FORM_LOST && !holds) text_add(is, ", not lost");
    if (form == FORM_COMMITTED) text_add(is, holds ? ", committed" : ", not committed");
}

/* ---- one command ---- */

/* Returns nullptr if no node has got the line's command. */
static const struct client_history_command *find(const struct player *p,
                                                 const struct statement *s) {
    const struct client_history_command *command =
        client_history_command(&p->history, p->scenario, s->name);
    return command != nullptr && command->proposals > 0 ? command : nullptr;
}

uint32_t list_condition_count(const struct player *p, const struct statement *s) {
    if (kv_commands_translates(p->simulator->cluster, s)) return kv_commands_count(p, s->name);
    return find(p, s) != nullptr ? find(p, s)->proposals : 0;
}

static enum truth evaluate_command(const struct list_query *q) {
    const struct statement *s = &q->line;
    bool holds;
    if (kv_commands_translates(q->cluster, s)) {
        holds = kv_commands_holds(q->player, s, nullptr);
        if (!holds && !kv_commands_has_subject(q->player, s)) return TRUTH_NO_SUBJECT;
    } else {
        const struct client_history_command *command = find(q->player, s);
        if (command == nullptr) return TRUTH_NO_SUBJECT;
        holds = holds_for(q, command);
    }
    return holds != s->is_negated ? TRUTH_TRUE : TRUTH_FALSE;
}

static void describe_command(const struct list_query *q, struct text *is) {
    const struct statement *s = &q->line;
    const uint32_t count = list_condition_count(q->player, s);
    if (s->name == 0) text_add(is, "no command was proposed");
    else if (count == 0)
        text_add(is, "%s was not proposed", scenario_text(q->player->scenario, s->name));
    else if (kv_commands_translates(q->cluster, s)) kv_commands_holds(q->player, s, is);
    else describe(q, find(q->player, s), is);
    if (count > 1)
        text_add(is,
                 "; the command was proposed %u times, and %s; a suffix, as in \"x=1 #2\", gives a "
                 "proposal a name of its own",
                 count,
                 statement_denies_all_proposals(s) ? "each of them counts"
                                                   : "no result from before the last time counts");
}

/* ---- the list ---- */

/* Leaves the cursor and the query at the first command from there on for which the line is not true. */
static enum truth search_from(struct list_query *q, const struct statement *s,
                              struct command_cursor *at) {
    for (struct command_cursor next = *at;
         (q->line.name = player_next_command(q->player, s, &next)) != 0; *at = next) {
        const enum truth truth = evaluate_command(q);
        if (truth != TRUTH_TRUE) return truth;
    }
    return TRUTH_TRUE;
}

/* The commands before the cursor come last, because they have met the line before. */
static enum truth search(const struct player *p, const struct statement *s,
                         struct command_cursor *at, struct text *is) {
    struct list_query q; /* Only read_log() clears the part of its large array that is needed. */
    q.player = p;
    q.cluster = p->simulator->cluster;
    q.line = player_for_command(s, 0);
    if (s->form == FORM_LOG_HAS) read_log(&q);
    const bool resumes = at->line != 0 || at->item != 0;
    enum truth truth = resumes ? search_from(&q, s, at) : TRUTH_TRUE;
    if (truth == TRUTH_TRUE) {
        *at = (struct command_cursor){0};
        truth = search_from(&q, s, at);
    }
    if (truth == TRUTH_TRUE && at->item == 0) truth = TRUTH_NO_SUBJECT; /* The list is empty. */
    if (truth == TRUTH_TRUE) *at = (struct command_cursor){0};
    else if (is != nullptr) describe_command(&q, is);
    return truth;
}

/* Entries of equal index and term are equal, so the last one stands for the whole log. */
static uint64_t mark_node(const struct cluster *c, node_id id, uint64_t mark) {
    const struct node_view *v = cluster_view(c, id);
    uint64_t words[] = {
        c->processes[id].is_alive, c->processes[id].applied, v->commit, v->last, v->last_term,
        v->snapshot.index};
    return hash_words(mark, words, sizeof words / sizeof words[0]);
}

/* Only a statement proposes commands. What a client of a store has seen stays true, apart from the copies of a node that crashes. */
static uint64_t mark_of(const struct player *p, const struct statement *s, enum truth truth) {
    const struct cluster *c = p->simulator->cluster;
    uint64_t words[] = {p->next, 0, 0};
    node_set nodes = s->node != 0 ? node_bit(s->node) : cluster_ids(c);
    if (kv_commands_translates(c, s)) {
        words[1] = c->kv->crashed_at[s->node];
        words[2] = truth == TRUTH_TRUE && !s->is_negated ? 0 : c->kv_history.ticks;
        nodes = 0;
    } else if (s->node == 0) {
        words[1] = p->history.replies;
    }
    uint64_t mark = hash_words(0, words, sizeof words / sizeof words[0]);
    FOR_EACH_NODE (id, nodes) mark = mark_node(c, id, mark);
    return mark | 1;
}

/* The first command is a text of its own line, so it identifies the list. `all` has none. */
static const struct list_result *update_result(struct player *p, const struct statement *s) {
    const struct list_line *last = &p->list.line;
    if (last->form != s->form || last->is_negated != s->is_negated || last->name != s->name)
        p->list = (struct list_memory){.line = {s->form, s->is_negated, s->name}};
    struct list_result *r = &p->list.nodes[s->node];
    if (r->mark == mark_of(p, s, r->truth)) return r;
    r->truth = search(p, s, &r->unmet, nullptr);
    r->mark = mark_of(p, s, r->truth);
    return r;
}

enum truth list_condition_evaluate(struct player *p, const struct statement *s, struct text *is) {
    return is != nullptr ? search(p, s, &(struct command_cursor){0}, is)
                         : update_result(p, s)->truth;
}

/* Returns false if the command still lacks a copy or a commit. */
static bool poll_command(struct player *p, const struct statement *s, text_id name) {
    const struct statement one = player_for_command(s, name);
    return kv_commands_poll(p, &one);
}

/* While a node lacks one command of a list, the later ones matter only to a line with `not`. */
void list_condition_poll(struct player *p, const struct statement *s) {
    struct command_cursor at = {0};
    if (s->is_negated) {
        for (text_id name; (name = player_next_command(p, s, &at)) != 0;) poll_command(p, s, name);
        return;
    }
    for (const struct list_result *r; (r = update_result(p, s))->truth == TRUTH_FALSE;) {
        at = r->unmet;
        if (!poll_command(p, s, player_next_command(p, s, &at))) return;
    }
}

void list_condition_note_met(struct player *p, const struct statement *s) {
    if (s->form != FORM_REFUSED || s->is_negated) return;
    struct command_cursor at = {0};
    for (text_id name; (name = player_next_command(p, s, &at)) != 0;) {
        if (kv_commands_translates(p->simulator->cluster, s)) kv_commands_count_all(p, name);
        else client_history_count_all(&p->history, p->scenario, name);
    }
}
