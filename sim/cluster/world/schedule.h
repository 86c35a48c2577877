/* schedule.h - puts events into the queue of the cluster. Part of the cluster: only its files use
 * it. A cluster that is driven by actions alone has no queue: then nothing is scheduled. */
#ifndef SCHEDULE_H
#define SCHEDULE_H

#include "cluster.h"

/* Schedules an event of the node after a delay. */
void schedule_event(struct cluster *c, node_id id, enum event_type type, uint64_t delay_us);
/* Schedules an event with an item: the slot of a packet or the number of a client. */
void schedule_item(struct cluster *c, node_id id, enum event_type type, uint32_t item,
                   uint64_t delay_us);
/* Schedules an event, or moves it if it is pending already. */
void schedule_again(struct cluster *c, node_id id, enum event_type type, uint64_t delay_us);
/* Sets the timer of the node on the node's own clock. If the node has not chosen the length, which
 * is then 0, that of an election timeout is chosen here, by CHOICE_TIMEOUT. */
void schedule_timer(struct cluster *c, node_id id, enum node_timer timer, uint64_t own_us);

/* The longest election timeout of the liveness phase, in which a narrow range is widened. */
uint64_t schedule_longest_election_us(const struct cluster *c);

#endif
