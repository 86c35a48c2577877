/* origin.h - where a fact comes from. */
#ifndef ORIGIN_H
#define ORIGIN_H

#include "raftsim/node.h"

/* The event in which a node did something, for the evidence of a violation (provenance.h). A field is 0
 * if it is unknown, or too large. Origins are not in checkpoints. */
struct origin {
    uint32_t step;
    uint32_t delivery_step; /* Of the packet from `source`, if the node was handling one. */
    uint32_t term;          /* The node's term at the end of the event, with `role`. */
    node_id node, source;
    uint8_t role;  /* enum node_role */
    bool is_start; /* The node has started, and found this in its files. */
};

#endif
