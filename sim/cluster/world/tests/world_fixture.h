/* world_fixture.h - a world in which tests control everything: each node follows its script
 * (scripted_node.h), and each choice has the answer that the test sets. Every test of the suite
 * `cluster` gets a new world. At the end of a test, all incarnations must have been stopped.
 *
 *     begin_run(quiet(3));
 *     order_packet(1, 2, 5, 0);
 *     cr_assert_str_eq(facts(poke(1)), "step leave:5");
 *     run_for(LATENCY_US);
 *     cr_assert_str_eq(heard_by(2), "receive:5"); */
#ifndef WORLD_FIXTURE_H
#define WORLD_FIXTURE_H

#include "cluster/engine/engine.h"
#include "scripted_node.h"

/* ---- The nodes. ---- */

/* An event that a node got. */
struct heard {
    enum node_event_type type;
    node_id node;
    uint64_t value, at_us;
};

/* The world of the test. */
extern struct cluster *world;
/* The events that all nodes got since the run began, or since the test set the count to 0. */
extern struct heard heard[];
extern uint32_t heard_count;

/* ---- The choices. ---- */

/* The source of the run; the test may put another one in its place. */
extern struct choices forced_choices;
/* By label: the answer, which is lowered to the highest possible one; the number of choices; the
 * bound of the last choice. */
extern uint32_t forced[CHOICE_LABEL_COUNT], asked[CHOICE_LABEL_COUNT];
extern uint32_t bound_asked[CHOICE_LABEL_COUNT];
/* The answers to CHOICE_LIVE_QUORUM. */
extern node_set outside;

/* ---- The run. ---- */

/* For ten seconds nothing happens but what the test causes. */
constexpr int QUIET_US = 10 * 1000 * 1000;
constexpr int LATENCY_US = 1000;
constexpr int SYNC_US = 100;
constexpr int HEARTBEAT_US = 500;
constexpr int DOWN_US = 1000;
constexpr int RETRY_US = 20000;
/* A configuration with these times. */
struct cluster_config quiet(uint32_t nodes);

/* Begins a run; the answer to all choices is 0 until the test sets another one. */
void begin_run(struct cluster_config config);

/* The time at which the event is due, of which there may be only one; 0: it is not pending. */
uint64_t pending(enum event_type type, uint32_t id);
/* The time of the next event of any kind. */
uint64_t next_due(void);
/* Handles all events that are due within that time. */
void run_for(uint64_t us);
/* Makes the event happen now, before all pending ones. */
const struct step_record *happen_now(enum event_type type, node_id id);
/* Makes the node take a step now, with the scripted effects. */
const struct step_record *poke(node_id id);
/* Makes a fault happen now, as the choices say. */
const struct step_record *fault_now(void);
/* Makes the node crash now. */
void crash_now(node_id id);
/* Makes client 0 propose now. Returns the events that the node then gets, like heard_by(). */
const char *ask_client(node_id id);
/* Makes the client send a request now. Returns the events that all nodes then get, each after its
 * node: "2 read:7". */
const char *ask_as(uint32_t client);

/* The next step of the node issues the write with that number, which saves a new term of the same
 * number. */
void order_write(node_id id, uint64_t sequence);
/* The next step sends a packet with that word, which leaves when the write `after` is durable. */
void order_packet(node_id id, node_id target, uint64_t word, uint64_t after);
/* The log of the node ends with that configuration at `index`, and the next step writes all new
 * entries up to it. */
void order_change(node_id id, uint64_t index, struct node_members members);
/* The next step applies the entries `from` to `to`. */
void order_apply(node_id id, uint64_t from, uint64_t to);

/* ---- Facts and events as text. ---- */

/* A line of words such as "write:1 leave:7", which a test compares with the expected one. */
struct words {
    char line[6000];
    size_t length;
};
/* Adds a word, with its value unless that is 0. */
void add_word(struct words *t, const char *word, uint64_t value);
/* The facts of a step record as text; valid until the next call. */
const char *facts(const struct step_record *record);
/* The events that the node got since the run began, or since the test set the count to 0, as text;
 * valid until the next call. */
const char *heard_by(node_id id);
/* The number of packets that are in flight or held back. */
uint32_t slots_in_use(const struct network *n);

#endif
