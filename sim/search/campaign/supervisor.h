/* supervisor.h - connects a simulator to the child process (subprocess.h) in which it runs, and
 * turns the crash or hang of that process into a finding. */
#ifndef SUPERVISOR_H
#define SUPERVISOR_H

#include "base/os/subprocess.h"
#include "outcome.h"

/* Like subprocess_start(), for a child that calls nodes or state machines: it is confined
 * (confine.h), and libraries that do not survive a fork are reloaded first. */
[[nodiscard]] bool supervisor_start(struct subprocess *p);

/* In the child: creates a simulator that drives the heartbeat and records each call of a node in
 * `place`, which is zeroed shared memory or nullptr. Calls subprocess_fail() if memory is exhausted. */
void supervisor_simulator_new(struct simulator *s, const struct node_impl *impl, check_set enabled,
                              struct cluster_place *place);

/* Returns true if the child died of a signal that came from outside, which says nothing about the
 * node. */
bool supervisor_was_killed_externally(const struct subprocess *p);

/* Fills the fields of a finding that describe the crash or hang of the child. */
void supervisor_report(const struct subprocess *p, const struct cluster_place *place,
                       struct outcome *out);

#endif
