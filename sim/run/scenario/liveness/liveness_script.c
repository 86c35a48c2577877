/* liveness_script.c - answers the choices about the liveness phase. */
#include "liveness_script.h"

#include "base/common/node_set.h"

/* The place of that node in the live quorum, from 0. */
static uint32_t place_in_live_quorum(const struct cluster *c, node_id id) {
    return node_set_count(c->live_quorum & (node_bit(id) - 1));
}

static uint32_t answer_in_script(const struct liveness_script *s, enum choice_label label,
                                 uint16_t subject) {
    switch (label) {
    case CHOICE_LIVE_QUORUM: return s->outside >> subject & 1;
    case CHOICE_OUTSIDE: return (uint32_t)s->places[subject];
    case CHOICE_OUTSIDE_LINK: return place_in_live_quorum(s->cluster, s->links[subject]);
    case CHOICE_IDLE: return s->is_idle;
    case CHOICE_STAY: return s->agenda.has_stay || s->agenda.slow != 0;
    case CHOICE_FINAL_TRANSFER: return s->agenda.target;
    case CHOICE_FINAL_RESTART: return s->agenda.follower;
    case CHOICE_FINAL_SLOW: return s->agenda.slow;
    case CHOICE_FINAL_REMOVALS: return s->agenda.removals;
    case CHOICE_FINAL_LEADER_REMOVAL: return s->agenda.removes_leader;
    case CHOICE_FINAL_ROUNDS: return s->agenda.round_count;
    case CHOICE_FINAL_ROUND: return (uint32_t)s->agenda.rounds[subject];
    case CHOICE_FINAL_AWAY: return s->agenda.away;
    case CHOICE_FINAL_BURSTS: return s->agenda.has_bursts;
    default: return 0; /* The default answer. */
    }
}

static uint32_t next(struct choices *choices, enum choice_label label, uint16_t subject,
                     uint32_t bound) {
    uint32_t value =
        answer_in_script((const struct liveness_script *)(void *)choices, label, subject);
    return value < bound ? value : 0;
}

void liveness_script_begin(struct liveness_script *s, const struct cluster *c) {
    *s = (struct liveness_script){.choices.next = next, .cluster = c};
    choice_ask_all(&s->choices);
}

/* ---- the statements `finally` ---- */

const char *liveness_script_add(struct liveness_script *s, const struct statement *finally,
                                node_id id) {
    static_assert(GOAL_ROUNDS_MAX == 4, "the error names the limit");
    struct goal_agenda *agenda = &s->agenda;
    switch (finally->form) {
    case FORM_FINALLY_IDLE: s->is_idle = true; return nullptr;
    case FORM_FINALLY_SLOW: agenda->slow = id; return nullptr;
    case FORM_FINALLY_REMOVE: agenda->removes_leader = true; return nullptr;
    case FORM_FINALLY_AWAY: agenda->away = id; return nullptr;
    case FORM_FINALLY_BURSTS: agenda->has_bursts = true; return nullptr;
    default: break;
    }
    if (agenda->round_count == GOAL_ROUNDS_MAX) return "a liveness phase has at most 4 rounds";
    agenda->rounds[agenda->round_count++] = (enum round_kind)(finally->word - 1);
    return nullptr;
}

static void add(struct scenario *out, enum form form, node_id id, uint8_t word) {
    scenario_add(out, &(struct statement){.form = form, .node = id, .word = word});
}

void liveness_script_write(const struct goal_agenda *agenda, struct scenario *out) {
    if (agenda->slow != 0) add(out, FORM_FINALLY_SLOW, agenda->slow, 0);
    if (agenda->removes_leader) add(out, FORM_FINALLY_REMOVE, 0, 0);
    for (uint32_t i = 0; i < agenda->round_count; i++)
        add(out, FORM_FINALLY_ROUND, 0, (uint8_t)(agenda->rounds[i] + 1));
    if (agenda->away != 0) add(out, FORM_FINALLY_AWAY, agenda->away, 0);
    if (agenda->has_bursts) add(out, FORM_FINALLY_BURSTS, 0, 0);
}
