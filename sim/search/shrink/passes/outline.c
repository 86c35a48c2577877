/* outline.c - selects the statements of a span that have a lasting effect. */
#include "outline.h"

#include <string.h>

struct outline {
    struct shrinker *shrinker;
    size_t end, count;
    enum outline_detail detail;
    node_id leader;   /* After the statements so far. */
    bool has_command; /* Since the last fault or election. */
};

/* A count that reaches that of the scenario means that the candidate is too long. */
static void add(struct outline *o, struct statement s) {
    if (o->count < o->shrinker->scenario.statement_count) o->shrinker->candidate[o->count++] = s;
}

static void add_settle(struct outline *o) {
    if (o->count == 0 || o->shrinker->candidate[o->count - 1].form != FORM_SETTLE)
        add(o, (struct statement){.form = FORM_SETTLE});
}

static void elect(struct outline *o, node_id id) {
    if (id == 0 || id == o->leader) return;
    add(o, (struct statement){.form = FORM_TIMEOUT, .node = id});
    add_settle(o);
    o->leader = id;
    o->has_command = false;
}

/* A restart of a node that is up is skipped, and then removed like any such statement. */
static bool is_kept(const struct outline *o, size_t i) {
    const struct statement *all = o->shrinker->scenario.statements;
    const struct played *played = &o->shrinker->played[i];
    bool is_history = o->detail != OUTLINE_RESULT;
    switch (statement_effect(&all[i])) {
    case EFFECT_PASSING:
    case EFFECT_EVENT: return shrink_is_frame(&all[i]);
    case EFFECT_COMMAND: return is_history && played->has_led && !o->has_command;
    case EFFECT_SNAPSHOT: return is_history;
    case EFFECT_MEMBERS: return !played->is_refused;
    case EFFECT_LASTING: return true;
    case EFFECT_LINKS:
    case EFFECT_HEAL:
    case EFFECT_DOWN:
    case EFFECT_DISK:
    case EFFECT_UP: return is_history || !statement_is_undone(&all[i], all + o->end);
    }
    return false;
}

static bool is_load(const struct shrinker *k, size_t i) {
    return k->scenario.statements[i].form == FORM_PROPOSE && k->played[i].has_led;
}

/* A load takes its own snapshots. False: the statement is no part of one. */
static bool add_to_load(struct outline *o, size_t i) {
    const struct statement *s = &o->shrinker->scenario.statements[i];
    struct statement *all = o->shrinker->candidate;
    bool has_begun = o->count > 0 && all[o->count - 1].form == FORM_LOAD;
    if (!is_load(o->shrinker, i)) return has_begun && s->form == FORM_SNAPSHOT;
    if (has_begun && all[o->count - 1].node == s->node) all[o->count - 1].count++;
    else add(o, (struct statement){.form = FORM_LOAD, .node = s->node, .count = 1});
    return true;
}

/* Fewer commands may only serve to reach `compact-after`, which a statement `snapshot` shows better. */
static bool has_load(const struct shrinker *k, size_t first, size_t end) {
    constexpr int COMMANDS_MIN = 600;
    size_t commands = 0;
    for (size_t i = first; i < end; i++) commands += is_load(k, i);
    return commands >= COMMANDS_MIN;
}

static void add_statement(struct outline *o, size_t i) {
    const struct shrinker *k = o->shrinker;
    struct statement s = k->scenario.statements[i];
    const enum form_effect effect = statement_effect(&s);
    if ((o->detail == OUTLINE_LOAD && add_to_load(o, i)) || !is_kept(o, i)) return;
    if (effect == EFFECT_MEMBERS) elect(o, k->played[i].leader);
    if (s.form == FORM_CRASH_BEFORE || s.form == FORM_SYNC_FAIL)
        s = (struct statement){
            .form = FORM_CRASH, .node = s.node, .clause = s.clause, .clause_us = s.clause_us};
    add(o, s);
    if (effect == EFFECT_COMMAND || effect == EFFECT_MEMBERS) add_settle(o);
    if (effect == EFFECT_DOWN && s.node == o->leader) o->leader = 0;
    o->has_command = effect == EFFECT_COMMAND;
}

/* The statement before which the last leader of the span has taken office; SIZE_MAX if none has. */
static size_t last_election(const struct shrinker *k, size_t first, size_t end) {
    for (size_t i = end; i > first; i--)
        if (k->played[i].leader != 0 && k->played[i].leader != k->played[i - 1].leader) return i;
    return SIZE_MAX;
}

static uint64_t time_before(const struct scenario *s, size_t i) {
    while (i-- > 0)
        if (s->statements[i].clause == CLAUSE_AT) return s->statements[i].clause_us;
    return 0;
}

void outline_close_time(struct shrinker *k, size_t count, size_t first, size_t end) {
    const struct scenario *s = &k->scenario;
    const uint64_t from_us = time_before(s, first), to_us = time_before(s, end);
    for (struct statement *c = k->candidate + first; c < k->candidate + count; c++) {
        if (c->clause == CLAUSE_AT)
            c->clause_us = c->clause_us > to_us ? c->clause_us - (to_us - from_us) : from_us;
        if ((c->form == FORM_SYNC_HANG || c->form == FORM_SYNC_FULL) && c->time_us > from_us)
            c->time_us = c->time_us > to_us ? c->time_us - (to_us - from_us) : from_us + 1;
    }
}

size_t outline_span(struct shrinker *k, size_t first, size_t end, enum outline_detail detail) {
    const struct scenario *s = &k->scenario;
    if (end >= s->statement_count) end = s->statement_count - 1; /* It causes the failure. */
    if (first >= end || (detail == OUTLINE_LOAD && !has_load(k, first, end))) return 0;
    struct outline o = {.shrinker = k,
                        .end = end,
                        .count = first,
                        .detail = detail,
                        .leader = k->played[first].leader};
    size_t election = last_election(k, first, end);
    memcpy(k->candidate, s->statements, first * sizeof k->candidate[0]);
    for (size_t i = first; i < end; i++) {
        bool is_action = grammar_table[s->statements[i].form].kind != KIND_HEAD;
        if (is_action && i == first) add_settle(&o);
        add_statement(&o, i);
        bool has_changed = k->played[i + 1].leader != k->played[i].leader;
        if (i + 1 == election || (has_changed && detail != OUTLINE_RESULT))
            elect(&o, k->played[i + 1].leader);
    }
    for (size_t i = end; i < s->statement_count; i++) add(&o, s->statements[i]);
    if (detail != OUTLINE_HISTORY) outline_close_time(k, o.count, first, end);
    return o.count < s->statement_count ? o.count : 0;
}
