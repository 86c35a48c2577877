/* commenter.h - generates the comments of a scenario. A statement gets one if it changes the
 * leader, commits entries or loses data. */
#ifndef COMMENTER_H
#define COMMENTER_H

#include "scenario_play.h"
#include "text.h"

/* An observer of a play of that scenario. */
struct commenter {
    struct observer observer; /* First: the observer is the commenter. */
    struct scenario *scenario;
    const struct player *player; /* Knows the present statement. */
    size_t statement;            /* The one that `words` are about. */
    node_id committer;           /* A leader that has committed up to `commit` in it; 0: none. */
    uint64_t commit;
    struct text words;
    char text[300];
};

/* `player` is the one that will play the scenario. */
void commenter_begin(struct commenter *n, struct scenario *scenario, const struct player *player);
/* After the play. */
void commenter_end(struct commenter *n);

#endif
