/* timed_statement.h - changes the times and the nodes of the statements of a timed scenario. */
#ifndef TIMED_STATEMENT_H
#define TIMED_STATEMENT_H

#include "run/scenario/scenario_play.h"

/* True for a fault that ends at the time `time_us`. */
bool timed_has_end(const struct statement *s);
/* Gives the statement that time. A fault that ends by itself keeps its length. */
void timed_move(struct statement *s, uint64_t at_us);

/* Lets a stall name its place instead of the number of its preemption point. It may then hit an earlier task. */
void timed_name_place(struct statement *stall);
/* It does nothing if a node is 0. */
void timed_swap_nodes(struct statement *first, const struct statement *end, node_id a, node_id b);

#endif
