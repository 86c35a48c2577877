/* play.h - a run that a reader goes through and takes over: back and forth statement by statement,
 * and from any of them on with other actions.
 *
 *     scenario, or a seed --> play --> enabled actions, state of all nodes, verdict, scenario
 *
 * The run is a scenario in mode manual; any other is recorded as one first. A place is a number of
 * its statements, which have been played. Going back plays again from the beginning. Every function
 * that answers leaves text in `answer`. */
#ifndef PLAY_H
#define PLAY_H

#include "run/scenario/scenario_play.h"
#include "run/seed/trace.h"

struct play {
    struct simulator simulator;
    struct scenario scenario;
    struct play_options options;
    struct play_result result;
    struct trace trace; /* The trace of the last statement. */
    char *answer;       /* Owned; valid until the next answer; nullptr: there was no memory. */
    size_t answer_size;
    struct json_writer json; /* Its file writes the answer, which need not be JSON. */
    char *before;            /* Owned: the nodes before the last statement, in JSON. */
    char *events;            /* Owned: what happened in the last statement, one object a line. */
    size_t events_size;
    struct player player;
};

/* All fields are 0 before the first call. False: `answer` says what is wrong, and the play keeps
 * the run that it has. */
[[nodiscard]] bool play_open(struct play *p, const char *text, size_t size);
/* Records the run of a seed: "SEED PROFILE NODES NODE", such as "42 swarm 3..7 raft". Answers with
 * the request, the number of steps and the digest, as tests/digests/digests-256.golden has them. */
[[nodiscard]] bool play_open_seed(struct play *p, const char *request);
/* Answers the same without a recording. There is no run afterwards. */
bool play_digest(struct play *p, const char *request);

/* Plays up to that place, or to where the run ends before. */
void play_go(struct play *p, size_t place);
/* Gives up what comes after the present place, and does what the line says. False: `answer` says
 * why that is not possible, and the run is as it was. */
[[nodiscard]] bool play_take(struct play *p, const char *line);

/* These answer in JSON. */
void play_lines(struct play *p);   /* All statements. */
void play_enabled(struct play *p); /* The enabled actions, as lines for play_take. */
void play_state(struct play *p);   /* The nodes, the network, the verdict, the last events. */

/* The scenario up to the present place, as text. */
void play_text(struct play *p);

#endif
