/* near_run.c - appends statements to the scenario of a run, and performs them. */
#include "near_run.h"

#include <string.h>

#include "base/os/exit_code.h"
#include "run/scenario/conditions/condition.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"

/* ---- statements ---- */

bool near_has_ended(const struct near_run *r) {
    const struct play_result *play = &r->result->play;
    return r->player.has_ended || play->outcome != PLAY_PASSED || play->broken != 0 ||
           (r->written_max != 0 && r->result->written == r->written_max);
}

void near_note(struct near_run *r, const char *verb, const struct statement *s) {
    if (r->changes == nullptr) return;
    if (r->statement == r->start->body_count) text_add(r->changes, "at the end");
    else text_add(r->changes, "at line %u", r->start->body[r->statement].line);
    if (!r->cluster->is_manual) {
        text_add(r->changes, ", after ");
        text_add_seconds(r->changes, r->cluster->clock_us);
    }
    text_add(r->changes, ": %s '", verb);
    scenario_print_statement(&r->start->scenario, s, r->changes);
    text_add(r->changes, "'\n");
}

static void remove_last(struct near_run *r) {
    r->player.next = --r->start->scenario.statement_count;
}

/* A replay does not enforce requirements, so an action that they rule out must not stay in the scenario. */
bool near_do(struct near_run *r, struct statement s) {
    struct scenario *scenario = &r->start->scenario;
    const uint64_t events = r->cluster->events;
    const uint32_t skipped = r->result->play.skipped;
    if (near_has_ended(r)) return false;
    scenario_add(scenario, &s);
    if (scenario->has_failed) exit_if_null(nullptr);
    if (++r->result->written != r->written_max) {
        /* To the player, the last statement would be the end of the run. */
        const size_t count = scenario->statement_count;
        if (s.form != FORM_LIVENESS) scenario_add(scenario, &(struct statement){0});
        scenario_play_to(&r->player, count);
        scenario->statement_count = count;
    }
    const bool is_done = r->result->play.skipped == skipped;
    if (is_done && r->is_editing && s.form != FORM_NONE) near_note(r, "added", &s);
    if (!is_done && r->cluster->events == events &&
        grammar_table[s.form].action != ACTION_TYPE_COUNT)
        remove_last(r);
    return is_done;
}

/* ---- packets ---- */

/* Only a reader needs the type, which takes a call of the node for each packet on the link. */
struct statement near_packet_statement(const struct near_run *r, enum form form, uint32_t slot) {
    const struct packet *p = &r->cluster->network.packets[slot];
    struct packet_name name = {.nth = network_age(&r->cluster->network, slot)};
    if (r->changes != nullptr) name = packet_name_of(r->cluster, p);
    return (struct statement){.form = form,
                              .source = p->source,
                              .node = p->target,
                              .word = name.type,
                              .nth = name.nth > 1 ? name.nth : 0};
}

static bool is_deferred(const void *run, const struct packet *p) {
    const struct near_run *r = run;
    for (uint32_t i = 0; i < r->deferred_count; i++)
        if (r->deferred[i].order == p->order) return true;
    return false;
}

uint32_t near_find_packet(const struct near_run *r, struct packet_name name, uint64_t order) {
    uint32_t left = name.nth, slot;
    name.nth = 1;
    while ((slot = packet_find_after(r->cluster, &name, order)) != 0) {
        const struct packet *p = &r->cluster->network.packets[slot];
        if (!is_deferred(r, p) && left-- <= 1) break;
        order = p->order;
    }
    return slot;
}

/* ---- later points ---- */

bool near_defer(struct near_run *r, struct near_deferred deferred) {
    if (r->deferred_count == NEAR_DEFERRED_MAX) return false;
    r->deferred[r->deferred_count++] = deferred;
    return true;
}

void near_release(struct near_run *r, uint64_t due) {
    const struct network *n = &r->cluster->network;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < r->deferred_count; i++) {
        const struct near_deferred *d = &r->deferred[i];
        if (d->due > due) {
            r->deferred[kept++] = *d;
        } else if (d->order == 0) {
            near_do(r, d->statement);
        } else {
            const uint32_t slot = network_after(n, d->order - 1);
            if (slot != 0 && n->packets[slot].order == d->order)
                near_do(r, near_packet_statement(r, FORM_DELIVER, slot));
        }
    }
    r->deferred_count = kept;
}

/* ---- settling ---- */

/* Returns FORM_NONE if nothing is left. */
static struct statement find_step(struct near_run *r, const struct settling *g) {
    static const enum form forms[ACTION_TYPE_COUNT] = {[ACTION_CONTINUE] = FORM_CONTINUE,
                                                       [ACTION_SYNC] = FORM_SYNC,
                                                       [ACTION_DISCONNECT] = FORM_DISCONNECT};
    struct action a;
    if (!player_next_settling(&r->player, g, &a)) return (struct statement){0};
    r->next_slot = a.slot;
    if (a.type == ACTION_DELIVER) return near_packet_statement(r, FORM_DELIVER, a.slot);
    return (struct statement){.form = forms[a.type], .node = a.node, .source = a.source};
}

void near_settle(struct near_run *r, struct settling group) {
    constexpr int ACTIONS_MAX = 1000; /* The liveness phase reports an exchange that never ends. */
    const bool is_edit = r->is_editing;
    r->is_editing = false;
    group.withholds = is_deferred;
    group.context = r;
    for (int i = 0; i < ACTIONS_MAX && !near_has_ended(r); i++) {
        struct statement step = find_step(r, &group);
        if (step.form == FORM_NONE) break;
        if (i == 0 && is_edit)
            near_note(r, "added deliveries of",
                      &(struct statement){.form = FORM_SETTLE_SOME, .set = group.targets});
        const uint64_t before = r->result->written + r->edit;
        r->at_point(r);
        if (r->result->written + r->edit != before) step = find_step(r, &group);
        if ((r->is_omitted && !is_edit) || step.form == FORM_NONE || !near_do(r, step)) break;
    }
    r->is_editing = is_edit;
}

/* ---- time ---- */

uint64_t near_written_us(const struct near_run *r, uint64_t us) {
    const uint64_t own = r->player.setup.settings.config.election_us_min,
                   written = r->player.written_us;
    return us / own * written + (us % own * written + own - 1) / own;
}

/* Of several times in a row, the scenario needs only the last one. */
static void pass_time(struct near_run *r, uint64_t written_us) {
    const struct scenario *s = &r->start->scenario;
    const struct statement *last = &s->statements[s->statement_count - 1];
    if (near_has_ended(r) || player_us(&r->player, written_us) < r->cluster->clock_us) return;
    if (last->form == FORM_NONE && last->clause == CLAUSE_AT) remove_last(r);
    near_do(r, (struct statement){.clause = CLAUSE_AT, .clause_us = written_us});
}

void near_wait(struct near_run *r, uint64_t written_us, const struct statement *until) {
    const struct cluster *c = r->cluster;
    while (!c->is_manual && !near_has_ended(r)) {
        if (until != nullptr && condition_holds(&r->player, until)) return;
        r->at_point(r);
        if (c->queue.count == 0) break;
        const uint64_t due_us = queue_at(&c->queue, 0).due_us;
        if (due_us >= player_us(&r->player, written_us)) break;
        pass_time(r, near_written_us(r, due_us > c->clock_us ? due_us : c->clock_us));
    }
    pass_time(r, written_us);
}
