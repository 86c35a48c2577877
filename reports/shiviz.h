/* shiviz.h - a run as a log with vector clocks, which ShiViz (https://bestchai.bitbucket.io/shiviz)
 * draws.
 *
 *     n1 {"n1":4} step=13 time=0.023 send vote last 0/0 term 2 to n2
 *     n2 {"n2":2,"n1":4} step=14 time=0.024 receive vote last 0/0 term 2 from n1
 *
 * ShiViz knows no messages: it draws a line where a clock has learnt of another node's event. A
 * step that receives and sends is therefore several events. What happens to the network itself is
 * at the host "network". */
#ifndef SHIVIZ_H
#define SHIVIZ_H

#include <stdio.h>

#include "event.h"

/* clock[i] counts the events of node i that the holder knows of; 0 stands for the network. */
struct vector_clock {
    uint32_t counts[NODE_MAX + 1];
};

struct shiviz {
    FILE *out;
    struct vector_clock clocks[NODE_MAX + 1];
    struct vector_clock sent[NETWORK_PACKETS_MAX + 1]; /* The send of the packet in each slot. */
};

/* Writes the two lines that tell ShiViz how to read the log. */
void shiviz_begin(struct shiviz *s, FILE *out);
/* The `emit` of an event source, with a shiviz as its context. */
void shiviz_write_event(void *context, const struct cluster *c, const struct report_event *event);

#endif
