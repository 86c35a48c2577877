/* triggers.c - remembers for each pending write the event that led to it. */
#include "triggers.h"

uint64_t triggers_follow(struct triggers *t, const struct cluster *c, const struct performed *p) {
    const struct fact *end = p->facts + p->fact_count;
    const struct cause *cause = &c->record.cause;
    uint64_t trigger = c->steps;
    /* A step follows the syncs that wake it, so an earlier event that it names takes precedence. */
    for (const struct fact *f = p->facts; f < end; f++) {
        if (f->type == FACT_DURABLE && p->action->type == ACTION_SYNC) {
            const struct triggered_write *w = &t->writes[f->node][f->u.write % TRIGGERS_KEPT];
            if (w->write == f->u.write) trigger = w->step;
        }
        if (f->type == FACT_STEP && cause->step != 0 && cause->step < c->steps)
            trigger = cause->step;
    }
    for (const struct fact *f = p->facts; f < end; f++)
        if (f->type == FACT_WRITE)
            t->writes[f->node][f->u.write % TRIGGERS_KEPT] =
                (struct triggered_write){f->u.write, trigger};
    return trigger;
}
