/* picture.h - the first events of a run as a small drawing (SVG): time goes to the right, and each
 * node has a line.
 *
 *     n1 ---C===========      a candidate, a leader, the messages between the lines,
 *     n2 -----\---/---- x     and a crash
 */
#ifndef PICTURE_H
#define PICTURE_H

#include <stdio.h>

#include "event.h"

enum {
    PICTURE_ROWS_MAX = 110, /* Later rows would be too dense to be seen. */
    PICTURE_LINES_MAX = 1024
};

struct picture_line {
    uint64_t message;
    uint32_t from, to; /* Rows; `to` is 0 while the message is in flight. */
    node_id source, target;
    bool is_lost;
};

enum picture_sign : uint8_t { SIGN_DOWN, SIGN_FOLLOWS, SIGN_ASKS, SIGN_LEADS };

/* A timeline and a picture both follow a run by themselves. It has no pointers that another process
 * could not read. */
struct picture {
    struct event_source source; /* First: the observer is the picture. */
    uint32_t node_count, row_count, line_count;
    enum picture_sign signs[PICTURE_ROWS_MAX][NODE_MAX + 1]; /* By row and node. */
    struct picture_line lines[PICTURE_LINES_MAX];
};

void picture_begin(struct picture *p);

/* The colours are those of the classes `lane`, `leads`, `asks`, `message`, and `lost`. */
void picture_write(FILE *out, const struct picture *p);

#endif
