/* player.h - the state of a running scenario, and the primitive operations on it.
 *
 * The player has nine layers, and calls only go down:
 *
 *     scenario_play   the loop over the statements, and the verdict
 *     player_elect    the statement `elect`
 *     player_action   the actions of one statement
 *     player_settle   the actions of `settle`, which the fuzzer also takes one by one
 *     empty_wait      the lines that have nothing to wait for
 *     condition       the conditions of `expect` and `run until`
 *     list_condition  those that apply to each command of a list
 *     player_alias    the nodes and commands for which roles, names and lists stand
 *     player          one action or one event, followed by the checks */
#ifndef PLAYER_H
#define PLAYER_H

#include "check/describe/performed_text.h"
#include "client_history.h"
#include "cluster/world/guarantee.h"
#include "played.h"
#include "run/scenario/conditions/condition_state.h"
#include "run/scenario/liveness/liveness_script.h"
#include "run/scenario/packets/planned_faults.h"
#include "run/seed/run.h"
#include "scenario.h"
#include "setup.h"

enum play_outcome {
    PLAY_PASSED,     /* All expectations were met. */
    PLAY_UNMET,      /* An expectation was not met. */
    PLAY_IMPOSSIBLE, /* A statement was not enabled in that state. */
    PLAY_VIOLATED,   /* A check found a violation that the scenario does not expect. */
    PLAY_UNDECIDED   /* The checks could not continue. */
};

struct play_options {
    uint64_t seed;
    bool is_lenient;  /* Statements that are not enabled are skipped, and expectations are
                      * ignored. Only the checks can fail the run. */
    uint32_t awaited; /* Lenient: 1 + the only check that ends the run; 0: any check ends it. If not
                       * lenient, the line `expect violation` names that check. */
    /* By statement, all 0 at first. Packets are then found by their origin, if it is still in flight.
     * nullptr: they are found by their number. */
    struct played *played;
    uint64_t events_max; /* The run ends undecided after so many events; 0: PLAY_EVENTS_MAX. */
    uint32_t observe;    /* Replaces the setting `observe`, unless it is OBSERVE_ALL. */
    const struct ignored *ignored; /* In addition to the lines `ignore`; may be nullptr. */
    guarantee_set enforced; /* A statement whose one action breaks one of these is not enabled. */
    bool checks_requests;   /* GUARANTEES_OF_REQUESTS can be broken, too. */
    bool is_varied; /* The seed varies the scenario as if it were a kept test (variation.h). */
    /* Measures the heap of this process; nullptr: it cannot, or an observer also allocates. */
    uint64_t (*allocated_bytes)(void);
};
constexpr int PLAY_EVENTS_MAX = 100 * 1000 * 1000;

struct play_result {
    enum play_outcome outcome;
    size_t statement;           /* The one that failed, or at which the run ended. */
    char text[512];             /* Failed: what was expected, and what is. */
    struct violation violation; /* The violation that was found, even if it was expected. */
    uint64_t steps, clock_us, digest;
    uint32_t skipped;    /* Lenient: the number of skipped statements. */
    check_set postponed; /* Bit i: check i fired while another one was awaited. */
    guarantee_set in_force, broken;
    size_t broken_at; /* The first statement that broke a guarantee. */
};

constexpr int PLAYER_KV_NAMES_MAX = CLIENT_HISTORY_COMMANDS_MAX + CLIENT_HISTORY_READS_MAX;

/* REQUIRES: the simulator has the implementation under test. */
struct player {
    struct simulator *simulator;
    const struct scenario *scenario;
    const struct play_options *options;
    struct setup setup;
    /* The election timeout for which the times of the scenario were written. */
    uint32_t written_us;
    struct choices choices;
    struct client_history history;
    struct play_result *result;
    struct liveness_script liveness;
    struct planned_faults planned;
    struct played_log log;
    struct symptom_watch symptom;
    size_t postponed_at; /* The last statement that began without a postponed violation. */
    size_t next;         /* The statement that comes next. */
    uint64_t loaded;     /* The commands that `load` has proposed. */
    /* The last named commands and reads that a store has got (kv_commands.h). */
    struct kv_name {
        text_id name;
        kv_id operation;
        uint32_t previous; /* The number of the request before it in its bucket; 0: none. */
        bool starts_over;  /* An earlier proposal of its command had already succeeded. */
    } kv_names[PLAYER_KV_NAMES_MAX];
    uint32_t kv_name_count;                /* These requests have numbers from 1. */
    uint32_t kv_buckets[SCENARIO_BUCKETS]; /* The newest one in each. */
    struct list_memory list;
    struct empty_waits waits;
    void (*after_step)(struct player *p); /* player_observe() ends with it, unless it is nullptr. */
    guarantee_set enforced;
    bool is_varied; /* See variation.h. */
    bool is_reproducer, is_regression_test;
    bool is_portable; /* It has a set-up or describes a known bug, so it is meant for any node. */
    bool has_ended;   /* By a check, or by the number of events. */
    bool has_totals;  /* The steps, the time and the digest of the result are final. */
    node_set stopped; /* By `stop`: the liveness phase leaves them down. */
    node_set doomed;  /* They crash in the first step that gets there, and stay down. */
    /* The last node whose timers have fired without a statement in manual mode, or 0, and in which line. */
    node_id overdue_node;
    uint32_t overdue_line;
    char refusals[400];                 /* Why the last `elect` has failed. */
    alias_set given;                    /* The names whose `let` has been performed. */
    node_set named[SCENARIO_NAMES_MAX]; /* Their nodes. */
    /* By source and target: `settle` leaves the packets up to this `order` (network.h) in flight. */
    uint64_t held[NODE_MAX + 1][NODE_MAX + 1];
};

/* Initialises the player. The caller then brings the cluster into its initial state. */
void player_begin(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                  const struct play_options *options, struct play_result *out);

/* The guarantees that the action would break if it were performed now. */
guarantee_set player_broken_by(const struct player *p, const struct action *a);
/* Converts a time of the scenario. All times stretch with the election timeout of a node that declares
 * its own. */
uint64_t player_us(const struct player *p, uint64_t us);
/* Gives the state machine the text of a command or a query, without the suffix that distinguishes
 * equal texts ("put a 1 #2"). A recorded operation, such as c1.3, already has a text. */
void player_name(struct player *p, uint64_t operation, text_id name);

/* The names that the scenario has given to operations. They borrow from the player. */
struct operation_names player_operation_names(const struct player *p);

/* Passes the last step of the cluster to the checks and the client history, and updates `has_ended`. */
void player_observe(struct player *p);
/* Looks for the symptom of the scenario in that step. player_observe() includes this. */
void player_observe_symptom(struct player *p);
/* Performs the action now, unless the result says why it is not enabled. */
enum action_status player_act(struct player *p, struct action *a);
/* Fires the node's timers until it starts an election, also if other timers send packets before. */
enum action_status player_time_out(struct player *p, node_id id);
/* Makes the node's writes durable, unless its disk hangs, and lets a hosted node finish its event. */
void player_finish_event(struct player *p, node_id id);
/* The same for all nodes, in manual mode without a manual disk. player_act() ends with it. */
void player_finish_events(struct player *p);
/* Mode timed: runs one event. Returns false if the run has ended, or if no event is due by
 * `until_us`, in which case the clock advances to that time. */
[[nodiscard]] bool player_run_event(struct player *p, uint64_t until_us);
/* Mode timed: runs all events that are due by `until_us`, or until the run ends. */
void player_run(struct player *p, uint64_t until_us);

#endif
