/* scenario_play.h - runs a scenario: its statements one after the other, with every check. */
#ifndef SCENARIO_PLAY_H
#define SCENARIO_PLAY_H

#include "calm_script.h"
#include "ledger.h"
#include "run.h"
#include "scenario.h"
#include "setup.h"

enum play_outcome {
    PLAY_HELD,       /* All expectations were met. */
    PLAY_UNMET,      /* An expectation was not met. */
    PLAY_IMPOSSIBLE, /* The state did not allow what a statement says. */
    PLAY_VIOLATED,   /* A check found a violation that the scenario does not expect. */
    PLAY_UNDECIDED   /* The checks could not judge further. */
};

/* A statement as it was played. */
struct played {
    bool is_skipped; /* Lenient: it was passed over. */
    uint64_t since;  /* Packets that it sent have a higher `order` (network.h). */
    /* DELIVER, DROP, DUPLICATE: the two names of its packet. */
    uint32_t nth;
    struct packet_origin origin;
};

struct play_options {
    uint64_t seed;
    bool is_lenient;  /* Statements that the state does not allow are passed over, and expectations
                      * are not looked at: only the checks judge. */
    uint32_t awaited; /* Lenient: 1 + the only check that ends the run; 0: any check ends it. If not
                       * lenient, the line `expect violation` names that check. */
    struct played *played; /* By statement, all 0 at first. Then packets go by their origin, where
                            * that still is in flight. NULL: by their number. */
    uint64_t events_max;   /* The run ends undecided after so many events; 0: PLAY_EVENTS_MAX. */
};
enum { PLAY_EVENTS_MAX = 100 * 1000 * 1000 };

struct play_result {
    enum play_outcome outcome;
    size_t statement;           /* The one that failed, or at which the run ended. */
    char text[400];             /* Failed: what was expected, and what is. */
    struct violation violation; /* The violation that was found, even if it was expected. */
    uint64_t steps, clock_us, digest;
    uint32_t skipped;  /* Lenient: so many statements were passed over. */
    uint32_t deferred; /* Bit i: check i fired while another one was awaited. */
};

/* The memory of a player. REQUIRES: the simulator has the implementation that is to be tried. */
struct player {
    struct simulator *simulator;
    const struct scenario *scenario;
    const struct play_options *options;
    struct setup setup;
    struct choices choices;
    struct ledger ledger;
    struct play_result *result;
    struct calm_script calm;
    size_t deferred_at; /* The last statement that began without a deferred violation. */
    size_t next;        /* The statement that comes next. */
    bool has_ended;     /* By a check, or by the number of events. */
    node_set stopped;   /* By `stop`: the calm phase leaves them down. */
    node_set doomed;    /* They crash in the first step that gets there, and stay down. */
    /* By source and target: `settle` leaves the packets up to this `order` (network.h) in flight. */
    uint64_t held[NODE_MAX + 1][NODE_MAX + 1];
};

void scenario_play(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                   const struct play_options *options, struct play_result *out);

/* The same in parts: the statements before `count` are played that were not played yet. The
 * scenario may grow in between. Once `out` says that the run has failed, nothing more is played. */
void scenario_play_begin(struct player *p, struct simulator *simulator,
                         const struct scenario *scenario, const struct play_options *options,
                         struct play_result *out);
void scenario_play_to(struct player *p, size_t count);

/* ---- For the files of the player, and for those who drive it statement by statement. ---- */

/* Begins a run without starting it: the caller brings the cluster to its first state. */
void player_begin(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                  const struct play_options *options, struct play_result *out);

/* The node that the statement names; 0: there is no leader. */
node_id player_node(const struct player *p, node_id id);
node_set player_set(const struct player *p, node_set set);
/* The state machine gets the text of a command or a question, but not the number behind it that
 * tells two equal ones apart: "put a 1 #2". A recorded operation, such as c1.3, has a text already.
 */
void player_name(struct player *p, uint64_t operation, text_id name);
/* Performs the action now. False: the state does not allow it. */
bool player_act(struct player *p, struct action *a);
/* The cluster runs for so long, in mode timed, or until the run has ended. */
void player_run(struct player *p, uint64_t until_us);

#endif
