/* action_text.c - prints actions in the words of scenarios. */
#include "action_text.h"

#include <assert.h>
#include <stdlib.h>

#include "command.h"
#include "text.h"

typedef unsigned long long ull; /* For printf. */

/* ---- words ---- */

static const char *const names[ACTION_TYPE_COUNT] = {
    [ACTION_DELIVER] = "deliver",
    [ACTION_TIMEOUT] = "timeout",
    [ACTION_HEARTBEAT] = "heartbeat",
    [ACTION_SYNC] = "sync",
    [ACTION_SNAPSHOT] = "snapshot",
    [ACTION_PROPOSE] = "propose",
    [ACTION_OPEN] = "open",
    [ACTION_READ] = "read",
    [ACTION_RECONFIGURE] = "reconfigure",
    [ACTION_TRANSFER] = "transfer",
    [ACTION_RESTART] = "restart",
    [ACTION_CRASH] = "crash",
    [ACTION_CRASH_BEFORE] = "crash",
    [ACTION_STOP] = "stop",
    [ACTION_WIPE] = "wipe",
    [ACTION_PAUSE] = "pause",
    [ACTION_HANG] = "sync",
    [ACTION_RESUME] = "resume",
    [ACTION_CLOCK] = "clock",
    [ACTION_JUMP] = "clock",
    [ACTION_DROP] = "drop",
    [ACTION_DROP_ALL] = "drop",
    [ACTION_DUPLICATE] = "duplicate",
    [ACTION_PARTITION] = "partition",
    [ACTION_CUT] = "cut",
    [ACTION_HEAL] = "heal",
    [ACTION_JOIN] = "heal",
    [ACTION_CALM] = "end faults",
    [ACTION_CONTINUE] = "continue",
    [ACTION_SNAPSHOT_BEGIN] = "begin snapshot",
    [ACTION_FAIL] = "disk",
    [ACTION_TEAR] = "tear",
    [ACTION_STORE] = "store",
    [ACTION_FULL] = "disk",
    [ACTION_DAMAGE] = "damage",
    [ACTION_UPGRADE] = "upgrade",
    [ACTION_INTERRUPT] = "interrupt",
};

static const char *const point_names[] = {
    [CRASH_SAVE] = "save",     [CRASH_SEND] = "send", [CRASH_APPLY] = "apply",
    [CRASH_ANSWER] = "answer", [CRASH_END] = "end",
};
enum { POINT_COUNT = sizeof point_names / sizeof point_names[0] };

static const char *const option_names[OPTION_COUNT] = {
    [OPTION_NONE] = "",
    [OPTION_PRE_VOTE] = " pre-vote",
    [OPTION_CHECK_QUORUM] = " check-quorum",
    [OPTION_LEASE] = " lease",
    [OPTION_BATCH] = " batch-max",
};

/* ---- printing ---- */

static void add_set(struct text *t, node_set set) {
    const char *separator = "{";
    for (node_set rest = set; rest != 0; rest &= rest - 1) {
        text_add(t, "%sn%u", separator, (unsigned)__builtin_ctzll(rest));
        separator = " ";
    }
    text_add(t, set == 0 ? "{}" : "}");
}

static void add_link(struct text *t, const struct action *a) {
    text_add(t, " n%u -> n%u", a->source, a->node);
    if (a->nth > 1) text_add(t, " nth %u", a->nth);
}

static void add_command(struct text *t, const struct action *a, const char *name) {
    if (name != NULL) {
        text_add(t, " n%u %s", a->node, name);
        return;
    }
    uint64_t command = a->u.request.command;
    text_add(t, " n%u c%u.%llu", a->node, client_of(command), (ull)number_of(command));
    if (a->u.request.session != 0)
        text_add(t, " session %llu serial %llu", (ull)a->u.request.session,
                 (ull)a->u.request.serial);
}

static void add_wanted(struct text *t, const struct action *a) {
    text_add(t, " ");
    add_set(t, a->u.wanted.voters);
    if (a->u.wanted.learners != 0) {
        text_add(t, " learners ");
        add_set(t, a->u.wanted.learners);
    }
    text_add(t, "%s via n%u", a->u.wanted.is_joint ? " joint" : "", a->node);
}

static void add_kept(struct text *t, const struct action *a) {
    if (a->u.crash.kept > 0) text_add(t, " keep %u", a->u.crash.kept);
}

static void add_point(struct text *t, const struct action *a) {
    text_add(t, " n%u before %s", a->node, point_names[a->u.crash.point]);
    if (a->nth > 1) text_add(t, " nth %u", a->nth);
    add_kept(t, a);
}

static void add_until(struct text *t, const struct action *a) {
    const char *what = a->type == ACTION_HANG ? " hang" : a->type == ACTION_FULL ? " full" : "";
    text_add(t, " n%u%s", a->node, what);
    if (a->u.until_us != UINT64_MAX) text_add(t, " until %lluus", (ull)a->u.until_us);
}

static void add_sector(struct text *t, const struct action *a) {
    text_add(t, " n%u sector %u", a->node, a->nth);
    if (a->u.sector.bit != 0) text_add(t, " bit %u", a->u.sector.bit);
    if (a->u.sector.from != 0) text_add(t, " gets %u", a->u.sector.from);
    if (a->u.sector.is_foreign) text_add(t, " foreign");
}

static void add_links(struct text *t, const struct action *a, const char *between) {
    text_add(t, " ");
    add_set(t, a->u.links.side);
    text_add(t, "%s", between);
    add_set(t, a->u.links.other);
}

static void add_action(struct text *t, const struct action *a, const char *name) {
    assert(a->type < ACTION_TYPE_COUNT);
    text_add(t, "%s", names[a->type]);
    switch (a->type) {
    case ACTION_DELIVER:
    case ACTION_DROP:
    case ACTION_DUPLICATE: add_link(t, a); return;
    case ACTION_TIMEOUT:
    case ACTION_HEARTBEAT:
    case ACTION_SNAPSHOT:
    case ACTION_SNAPSHOT_BEGIN:
    case ACTION_RESTART:
    case ACTION_RESUME:
    case ACTION_CONTINUE:
    case ACTION_STORE:
    case ACTION_WIPE: text_add(t, " n%u", a->node); return;
    case ACTION_SYNC: text_add(t, " n%u %u", a->node, a->u.count); return;
    case ACTION_DAMAGE:
        if (a->nth != 0) add_sector(t, a);
        else if (a->u.index == 0) text_add(t, " n%u vote", a->node);
        else text_add(t, " n%u entry %llu", a->node, (ull)a->u.index);
        return;
    case ACTION_PROPOSE:
    case ACTION_OPEN:
    case ACTION_READ: add_command(t, a, name); return;
    case ACTION_RECONFIGURE: add_wanted(t, a); return;
    case ACTION_TRANSFER: text_add(t, " n%u -> n%u", a->source, a->node); return;
    case ACTION_CRASH:
    case ACTION_STOP:
        text_add(t, " n%u", a->node);
        add_kept(t, a);
        return;
    case ACTION_CRASH_BEFORE: add_point(t, a); return;
    case ACTION_TEAR: text_add(t, " n%u %u", a->node, a->nth); return;
    case ACTION_UPGRADE: text_add(t, " n%u%s", a->node, option_names[a->u.option]); return;
    case ACTION_INTERRUPT:
        text_add(t, " n%u write %u %s", a->node, a->nth,
                 a->u.is_power_loss ? "power-loss" : "kill");
        return;
    case ACTION_FAIL: text_add(t, " n%u fail", a->node); return;
    case ACTION_PAUSE:
    case ACTION_FULL:
    case ACTION_HANG: add_until(t, a); return;
    case ACTION_CLOCK:
        text_add(t, a->u.slow < 0 ? " n%u fast %d" : " n%u slow %d", a->node, abs(a->u.slow));
        return;
    case ACTION_JUMP: text_add(t, " n%u jump %lluus", a->node, (ull)a->u.jump_us); return;
    case ACTION_DROP_ALL: text_add(t, " all"); return;
    case ACTION_PARTITION: add_links(t, a, " "); return;
    case ACTION_CUT: add_links(t, a, " -> "); return;
    case ACTION_JOIN: text_add(t, " n%u -- n%u", a->source, a->node); return;
    case ACTION_HEAL:
    case ACTION_CALM: return;
    case ACTION_TYPE_COUNT: break;
    }
    assert(false);
}

void action_text_named(const struct action *a, const char *name, char *text, size_t size) {
    struct text t = text_begin(text, size);
    add_action(&t, a, name);
}

void action_text(const struct action *a, char *text, size_t size) {
    action_text_named(a, NULL, text, size);
}
