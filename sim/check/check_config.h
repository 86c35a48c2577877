/* check_config.h - configuration (6, D 4): one configuration change at a time, quorums that meet,
 * and no leader without a vote for longer than needed. */
#ifndef CHECK_CONFIG_H
#define CHECK_CONFIG_H

#include "observation.h"
#include "shadow.h"

/* After the log and the commit of the step: a leader that commits and then appends a configuration,
 * in one step, does so in that order. */
void check_config_step(struct checks *k, const struct observation *o);
/* The node acts on the configuration that its log says. */
void check_config_compare(struct checks *k, const struct observation *o);
/* Finds the index of the configuration that a node with NODE_APPLIES_MEMBERS reports to be in force.
 * Returns true if that is another one than before. */
bool check_config_follow(struct checks *k, const struct observation *o);

#endif
