/* liveness_script.c - answers the choices about the liveness phase. */
#include "liveness_script.h"

#include "node_set.h"

/* The place of that node in the live quorum, from 0. */
static uint32_t place_in_live_quorum(const struct cluster *c, node_id id) {
    return node_set_count(c->live_quorum & (node_bit(id) - 1));
}

static uint32_t answer(const struct liveness_script *s, enum choice_label label, uint16_t subject) {
    switch (label) {
    case CHOICE_LIVE_QUORUM: return s->outside >> subject & 1;
    case CHOICE_OUTSIDE: return (uint32_t)s->places[subject];
    case CHOICE_OUTSIDE_LINK: return place_in_live_quorum(s->cluster, s->links[subject]);
    case CHOICE_STAY: return s->is_steady;
    case CHOICE_FINAL_TRANSFER: return s->target;
    case CHOICE_FINAL_RESTART: return s->restarted;
    case CHOICE_FINAL_REMOVALS: return s->removals;
    default: return 0; /* The default answer. */
    }
}

static uint32_t next(struct choices *choices, enum choice_label label, uint16_t subject,
                     uint32_t bound) {
    uint32_t value = answer((const struct liveness_script *)(void *)choices, label, subject);
    return value < bound ? value : 0;
}

void liveness_script_begin(struct liveness_script *s, const struct cluster *c) {
    *s = (struct liveness_script){.choices.next = next, .cluster = c};
}
