/* narrator.h - comments of its own for a scenario: behind each statement where the story turns it
 * says how. */
#ifndef NARRATOR_H
#define NARRATOR_H

#include "scenario_play.h"
#include "text.h"

/* An observer of a play of that scenario. */
struct narrator {
    struct observer observer; /* First: the observer is the narrator. */
    struct scenario *scenario;
    const struct player *player; /* Knows the present statement. */
    size_t statement;            /* The one that `words` are about. */
    node_id committer;           /* A leader that has committed up to `commit` in it; 0: none. */
    uint64_t commit;
    struct text words;
    char text[300];
};

/* `player` is the one that will play the scenario. */
void narrator_begin(struct narrator *n, struct scenario *scenario, const struct player *player);
/* After the play. */
void narrator_end(struct narrator *n);

#endif
