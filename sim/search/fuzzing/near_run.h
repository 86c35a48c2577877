/* near_run.h - a run near a start, and the operations from which it is built.
 *
 * The run writes its own scenario: each operation appends statements, and the ordinary player performs them
 * at once. That scenario therefore repeats the run without the fuzzer. Statements such as `settle` become
 * single actions, and an edit may intervene at the point before each of them. */
#ifndef NEAR_RUN_H
#define NEAR_RUN_H

#include "near_input.h"
#include "near_start.h"
#include "run/scenario/packets/packet_type.h"
#include "run/scenario/player_settle.h"

/* What an edit has left for a later point: a packet that it holds back, or else a statement. */
struct near_deferred {
    uint64_t due;   /* In points since the beginning. */
    uint64_t order; /* That of the packet (network.h); 0: none. */
    struct statement statement;
};
enum { NEAR_DEFERRED_MAX = 32, NEAR_VALUES_MAX = 32 /* That edits write to a store. */ };

/* It may be in shared memory, for a run in which the node ends the process. */
struct near_result {
    struct play_result play;
    uint64_t written; /* The statements that were begun. */
};

struct near_run {
    /* The caller of near_play() sets these. The last five may be 0. */
    struct simulator *simulator;
    struct near_start *start;
    const struct near_edits *edits;
    struct near_result *result;
    const struct ignored *ignored;
    void (*observe)(const struct cluster *c); /* Called at each point. */
    uint32_t *points;     /* Gets the number of points of each statement of the body. */
    struct text *changes; /* Gets a line for each difference from the start. */
    uint64_t written_max; /* This statement is written, but the run ends before it. */

    struct player player;
    struct play_options options;
    const struct cluster *cluster;
    void (*at_point)(struct near_run *r);
    uint32_t statement, point, edit; /* The next ones, as in struct near_edit. */
    uint64_t point_count;
    uint32_t next_slot; /* The packet that would be delivered next; 0: none. */
    bool is_omitted;    /* The rest of the start's present statement is left out. */
    bool is_editing;    /* The statements are not those of the start. */
    uint32_t name_count;
    uint32_t deferred_count;
    struct near_deferred deferred[NEAR_DEFERRED_MAX];
};

bool near_has_ended(const struct near_run *r);
/* Adds a line to `changes`: the place, the verb and the statement. */
void near_note(struct near_run *r, const char *verb, const struct statement *s);

/* Performs the statement. Returns false if it is impossible, or if the node's requirements rule it out. */
bool near_do(struct near_run *r, struct statement s);
/* Returns the statement that delivers, drops or duplicates the packet. */
struct statement near_packet_statement(const struct near_run *r, enum form form, uint32_t slot);

/* Like packet_find_after(), without the packets that edits hold back. */
uint32_t near_find_packet(const struct near_run *r, struct packet_name name, uint64_t order);
/* Returns false if there is no room. */
bool near_defer(struct near_run *r, struct near_deferred deferred);
/* Performs all that was deferred until that point or an earlier one. */
void near_release(struct near_run *r, uint64_t due);

/* Like `settle`, for the packets and the writes of the group. */
void near_settle(struct near_run *r, struct settling group);

/* Returns the earliest time of the scenario that is not before this time of the cluster. */
uint64_t near_written_us(const struct near_run *r, uint64_t us);
/* Runs the cluster until that time of the scenario, or until the condition holds, which may be nullptr. */
void near_wait(struct near_run *r, uint64_t written_us, const struct statement *until);

#endif
