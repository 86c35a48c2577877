/* action_text.c - prints actions in the words of scenarios. */
#include "action_text.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/world/command.h"

typedef unsigned long long ull; /* For printf. */

const char *const action_point_names[] = {"", "save", "send", "apply", "answer", "end", nullptr};
const char *const action_option_names[] = {"",      "pre-vote",  "check-quorum",
                                           "lease", "batch-max", nullptr};

void action_text_nodes(node_set set, struct text *t) {
    for (node_set rest = set; rest != 0; rest &= rest - 1)
        text_add(t, "%sn%u", rest == set ? "" : " ", (unsigned)__builtin_ctzll(rest));
}

void action_text_set(node_set set, struct text *t) {
    text_add(t, "{");
    action_text_nodes(set, t);
    text_add(t, "}");
}

static bool is_word(const char *at, size_t length, const char *word) {
    return strlen(word) == length && memcmp(at, word, length) == 0;
}

static void add_words(struct text *t, const struct action *a, const char *at) {
    while (*at != 0) {
        size_t length = strcspn(at, " ");
        if (is_word(at, length, "NODE")) text_add(t, "n%u", a->node);
        else if (is_word(at, length, "SOURCE")) text_add(t, "n%u", a->source);
        else if (is_word(at, length, "SIDE")) action_text_set(a->u.links.side, t);
        else if (is_word(at, length, "OTHER")) action_text_set(a->u.links.other, t);
        else text_add(t, "%.*s", (int)length, at);
        at += length;
        if (*at != 0) text_add(t, "%c", *at++);
    }
}

static void add_nth(struct text *t, const struct action *a) {
    if (a->nth > 1) text_add(t, " nth %u", a->nth);
}

static void add_kept(struct text *t, const struct action *a) {
    if (a->u.crash.kept > 0) text_add(t, " keep %u", a->u.crash.kept);
}

static void add_request(struct text *t, const struct action *a, const char *name) {
    if (name != nullptr) {
        text_add(t, " %s", name);
        return;
    }
    uint64_t command = a->u.request.command;
    text_add(t, " c%u.%llu", client_of(command), (ull)number_of(command));
    if (a->u.request.session != 0)
        text_add(t, " session %llu serial %llu", (ull)a->u.request.session,
                 (ull)a->u.request.serial);
}

static void add_members(struct text *t, const struct action *a) {
    text_add(t, " ");
    action_text_set(a->u.wanted.voters, t);
    if (a->u.wanted.learners != 0) {
        text_add(t, " learners ");
        action_text_set(a->u.wanted.learners, t);
    }
    text_add(t, "%s via n%u", a->u.wanted.is_joint ? " joint" : "", a->node);
}

static void add_corruption(struct text *t, const struct action *a) {
    if (a->nth == 0) {
        if (a->u.index == 0) text_add(t, " vote");
        else text_add(t, " entry %llu", (ull)a->u.index);
        return;
    }
    text_add(t, " sector %u", a->nth);
    if (a->u.sector.bit != 0) text_add(t, " bit %u", a->u.sector.bit);
    if (a->u.sector.from != 0) text_add(t, " gets %u", a->u.sector.from);
    if (a->u.sector.is_foreign) text_add(t, " foreign");
}

static void add_store_crash(struct text *t, const struct directory_crash *crash) {
    text_add(t, crash->is_power_loss ? " power-loss" : " kill");
    if (crash->undone > 0) text_add(t, " undo %u", crash->undone);
    if (crash->seed > 0) text_add(t, " seed %u", crash->seed);
    if (crash->is_short) text_add(t, " short");
}

static void add_tear(struct text *t, const struct action *a) {
    const enum files_tear_kind kind = a->u.tear.kind;
    const bool is_rest = kind == FILES_TEAR_END || kind == FILES_TEAR_KILL;
    if (kind == FILES_TEAR_KILL) text_add(t, " in progress");
    else text_add(t, " %u", a->nth);
    if (is_rest) text_add(t, " from");
    if (is_rest || a->u.tear.sector != 0) text_add(t, " sector %u", a->u.tear.sector);
    if (kind == FILES_TEAR_GARBAGE) text_add(t, " garbage");
}

static void add_operand(struct text *t, const struct action *a, const char *name) {
    switch (action_table[a->type].operand) {
    case OPERAND_NONE:
    case OPERAND_LINKS: return;
    case OPERAND_PACKET: add_nth(t, a); return;
    case OPERAND_NTH: text_add(t, " %u", a->nth); return;
    case OPERAND_COUNT: text_add(t, " %u", a->u.count); return;
    case OPERAND_UNTIL:
        if (a->u.until_us != UINT64_MAX) text_add(t, " until %lluus", (ull)a->u.until_us);
        if (a->type == ACTION_PAUSE && a->u.stops_machine) text_add(t, " machine");
        if (a->type == ACTION_FULL && a->nth > 0) text_add(t, " free %u", a->nth);
        return;
    case OPERAND_REQUEST: add_request(t, a, name); return;
    case OPERAND_KV: kv_add_request(t, a->node, &a->u.kv); return;
    case OPERAND_MEMBERS: add_members(t, a); return;
    case OPERAND_KEPT: add_kept(t, a); return;
    case OPERAND_POINT:
        text_add(t, " %s", action_point_names[a->u.crash.point]);
        add_nth(t, a);
        add_kept(t, a);
        return;
    case OPERAND_RATE:
        text_add(t, " %s %d", a->u.slow < 0 ? "fast" : "slow", abs(a->u.slow));
        return;
    case OPERAND_JUMP: text_add(t, " %lluus", (ull)a->u.jump_us); return;
    case OPERAND_STALL:
        text_add(t, " %lluus", (ull)a->u.stall_us);
        if (a->u.place != nullptr) text_add(t, " in \"%s\"", a->u.place);
        else add_nth(t, a);
        return;
    case OPERAND_SILENCE:
        add_nth(t, a);
        if (a->u.silence_us != 0) text_add(t, " for %lluus", (ull)a->u.silence_us);
        return;
    case OPERAND_WALL:
        text_add(t, " %s %lldus", a->u.wall_us < 0 ? "back" : "forward", llabs(a->u.wall_us));
        return;
    case OPERAND_STORE: add_store_crash(t, &a->u.store); return;
    case OPERAND_CORRUPTION: add_corruption(t, a); return;
    case OPERAND_TEAR: add_tear(t, a); return;
    case OPERAND_OPTION:
        if (a->u.option != OPTION_NONE) text_add(t, " %s", action_option_names[a->u.option]);
        return;
    case OPERAND_INTERRUPT:
        text_add(t, " %u %s", a->nth, a->u.is_power_loss ? "power-loss" : "kill");
        return;
    }
    assert(false);
}

void action_text_named(const struct action *a, const char *name, char *text, size_t size) {
    assert(a->type < ACTION_TYPE_COUNT);
    struct text t = text_begin(text, size);
    add_words(&t, a, action_table[a->type].text);
    add_operand(&t, a, name);
}

void action_text(const struct action *a, char *text, size_t size) {
    action_text_named(a, nullptr, text, size);
}
