/* commenter.h - generates the comments of a scenario. A statement gets one if it changes the leader,
 * commits entries, replaces a log or a state machine, or loses data, and if a violation cites one of its
 * steps:
 *
 *     settle  # n2 leads term 3, n1 steps down, n2 commits up to 4; includes step 87; fails at step 99
 *
 * The notes stand in the order in which they became true. A `stall` gets the place of the task that it
 * has delayed, from the line that the node logs. */
#ifndef COMMENTER_H
#define COMMENTER_H

#include "base/common/text.h"
#include "check/describe/passed_warnings.h"
#include "scenario_play.h"

constexpr int COMMENTER_NOTES_MAX = 8;
constexpr int COMMENTER_NOTE_SIZE = 160;

/* An observer of a play of that scenario. */
struct commenter {
    struct observer observer; /* First: the observer is the commenter. */
    struct scenario *scenario;
    const struct player *player; /* Knows the present statement. */
    bool has_action;
    size_t statement; /* That of the last action. The notes are about it. */
    uint64_t steps;   /* The steps of the run up to that action. */
    uint32_t note_count;
    bool has_gap; /* Notes in the middle were dropped. */
    struct note {
        enum note_kind { NOTE_TEXT, NOTE_COMMIT, NOTE_APPLY } kind;
        node_id node; /* NOTE_COMMIT, NOTE_APPLY: the node has reached `index`. */
        uint64_t index;
        char text[COMMENTER_NOTE_SIZE];
    } notes[COMMENTER_NOTES_MAX];
    size_t stalls[NODE_MAX + 1]; /* The node's last `stall` without that line, plus 1; 0: none. */
    node_set delayed;            /* The nodes that have logged that line, until the delay ends. */
    /* By statement; nullptr: there was no memory. */
    struct step_span {
        uint64_t before, last; /* It has the steps above `before`, up to `last`. */
        node_set interrupted;  /* The nodes that crash or start in it before any step. */
        node_id last_node;     /* The node that takes the step `last`. */
    } *spans;
};

/* `player` is the one that will play the scenario. */
void commenter_begin(struct commenter *n, struct scenario *scenario, const struct player *player);
/* After the play: names the steps that its violation cites, and the one that fails. */
void commenter_cite(struct commenter *n, const struct violation *violation,
                    const struct cited_warnings *warnings);
/* Must be called last. */
void commenter_end(struct commenter *n);

#endif
