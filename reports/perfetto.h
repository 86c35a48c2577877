/* perfetto.h - a run as a trace for https://ui.perfetto.dev, in its protobuf format.
 *
 *     n1             a process for each node, with a track for each of:
 *       role         "leader", as long as it leads
 *       term         "term 3"
 *       disk         "2 writes pending"
 *       messages     an instant for each packet and action; a flow joins the send of a packet, or
 *                    of a copy of it, with its arrival or its loss
 *
 * The trace can be cut off after any event. */
#ifndef PERFETTO_H
#define PERFETTO_H

#include <stdio.h>

#include "event.h"

enum perfetto_track { TRACK_ROLE, TRACK_TERM, TRACK_DISK, TRACK_MESSAGES, TRACK_COUNT };

constexpr int PERFETTO_NAMES_MAX = 256;
constexpr int PERFETTO_NAME_SIZE = 48;

struct perfetto {
    FILE *out;
    bool has_begun;
    uint32_t node_count;
    uint64_t time_us, by_hand_us; /* In mode manual no time passes: steps stand in for it. */
    /* The text that each track shows; empty: nothing. */
    char shown[NODE_MAX + 1][TRACK_MESSAGES][PERFETTO_NAME_SIZE];
    /* Names that were written once, and are numbers from then on. */
    uint32_t name_count;
    char names[PERFETTO_NAMES_MAX][PERFETTO_NAME_SIZE];
};

void perfetto_begin(struct perfetto *p, FILE *out);
/* The `emit` of an event source, with a perfetto as its context. */
void perfetto_write_event(void *context, const struct cluster *c, const struct report_event *event);
/* Ends what the tracks show, and adds the verdict, unless that is nullptr. */
void perfetto_end(struct perfetto *p, const char *verdict);

#endif
