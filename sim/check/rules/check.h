/* check.h - the invariants, as observers of every step.
 *
 *     cluster_step() --> step record --> checks_observe() --> violation, or none
 *
 * A check reads the cluster and the facts of a step, and keeps a state of its own (shadow.h). It
 * applies to any implementation that offers the facts which it needs (observable.h). Each property is
 * meant to hold in every legal execution, with crashes between effects and asynchronous writes.
 * dispatch.c has the order of the rules. */
#ifndef CHECK_H
#define CHECK_H

#include "base/common/case_counts.h"
#include "cluster/world/cluster.h"
#include "findings.h"

struct checks;
struct machine_impl;
struct operation_names;
struct replica_states;
struct stall_report;

/* nullptr when there is no memory. Nothing is allocated after. */
struct checks *checks_new(void);
void checks_free(struct checks *k);
/* Each node gets such a state machine, and a reference judges them. `is_own`: in every run; else
 * only in runs with a node-seed, from which the commands are drawn. `model` may be nullptr. False: no
 * memory. */
[[nodiscard]] bool checks_add_machine(struct checks *k, const struct machine_impl *machine,
                                      const struct machine_impl *model, bool is_own);
size_t checks_size(void); /* Bytes. */

/* Begins a run. `enabled` has bit i for the check i. */
void checks_reset(struct checks *k, check_set enabled, const struct cluster_config *config);
/* Until the next reset only this check ends the run. Violations of the others are postponed. */
void checks_await(struct checks *k, enum check_id check);
/* Until the next reset, the run continues past its first early warning, which goes to `out`. */
void checks_pass_warnings(struct checks *k, struct passed_warnings *out);

/* Gives a command or a question of the run its text, for the state machine. */
void checks_name(struct checks *k, uint64_t operation, const char *text);
/* Until the next reset, messages call operations by these names, as the trace does. */
void checks_use_names(struct checks *k, const struct operation_names *names);
/* The text of an operation; false: the run has no state machine, or draw() broke its contract. */
[[nodiscard]] bool checks_text(const struct checks *k, uint64_t operation, bool is_question,
                               char *text, size_t size);
/* Writes the reply to an operation that has a name, in quotes. False: there is none. */
[[nodiscard]] bool checks_reply(const struct checks *k, uint64_t operation, char *text,
                                size_t size);
/* Describes the state machines, if one of them has caused a violation (replicas.h). */
void checks_describe_machines(const struct checks *k, struct replica_states *out);
/* Calls stop() of all state machines, at the end of a run. */
void checks_stop_machines(struct checks *k);

/* Judges a step of the cluster. The cost is proportional to what the step changed; every 1,024
 * steps all logs are compared with their shadows, which follow the declared changes. */
void checks_observe(struct checks *k, const struct cluster *c, const struct step_record *record);
/* The comparison of all logs. */
void checks_compare(struct checks *k, const struct cluster *c);
void checks_compare_node(struct checks *k, const struct cluster *c, node_id id);
/* The liveness phase has reached its goal. A minor violation becomes the result only now. */
void checks_conclude(struct checks *k, const struct cluster *c);
/* True if a command is acknowledged, and no node has executed it yet. */
bool checks_await_execution(const struct checks *k);
/* True if a leader has committed its own removal or demotion, and has yet to step down. The caller then ends the faults, so all time counts from now on. */
bool checks_await_handover(struct checks *k);
/* The scenario of a finding, or its regression test, has ended. Checks the acknowledgements whose commands are
 * not executed yet. Unless a check is awaited, such a command or a commit without an effect leaves the run undecided. */
void checks_end_reproducer(struct checks *k);
/* The liveness phase did not reach its goal. The stall replaces a limit of raftsim that the run has
 * reached. */
void checks_stalled(struct checks *k, const struct cluster *c, const struct stall_report *stall);

/* Tells how far the checks have looked since the last call. */
enum check_reach checks_reach(struct checks *k);

const struct violation *checks_violation(const struct checks *k);
/* The first postponed violation, or nullptr; and all checks that had one, as bit i for the check i. */
const struct violation *checks_postponed(const struct checks *k);
check_set checks_postponed_set(const struct checks *k);
/* nullptr, or why the checks can judge no further: the run ends undecided. */
const char *checks_undecided(const struct checks *k);
/* True if that is a limit of raftsim, which a correct node can reach too. */
bool checks_are_at_limit(const struct checks *k);
/* Returns why the run has continued with the rules of level 0 alone; nullptr: it has not. */
const char *checks_lost_track(const struct checks *k);
/* True if the reason is a warning that the user ignores. */
bool checks_lost_track_on_request(const struct checks *k);
/* True if a client has seen a wrong result whose signature is ignored. */
bool checks_have_ignored_harm(const struct checks *k);
/* True if the remaining stages of the liveness phase cannot be judged, as after an ignored stall. The
 * final requests must follow, and their stall is never ignored. */
bool checks_skip_stages(const struct checks *k);
check_set checks_enabled(const struct checks *k);
/* The cases and the exemptions of the run so far. */
const struct case_counts *checks_cases(const struct checks *k);

#endif
